// The start settings of a pod decide whether it gets a node and its image: the node selector, the node affinity, the tolerations, the
// pull Secrets and the registry. A change to them can be the fix for an incident, and it does not affect how a server works. A pod that a
// plan derives from the running servers therefore gets the start settings of the new input.
#pragma once

#include "operations/stages.h"
#include "plan/rollout.h"

namespace pvg {

// Copies the start settings from one pod spec to another.
void adopt_start_settings(const Value& wanted, Value& pod);

// Gives each Job of the stages the start settings that the input has for the Job's servers.
void update_job_start_settings(const RolloutInput& input, Stages& stages);

}  // namespace pvg

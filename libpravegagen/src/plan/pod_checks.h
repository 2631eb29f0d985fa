// Adds the preconditions that an executor checks before it stops each pod (execution/pod_stop.h).
#pragma once

#include "health/live_state.h"
#include "operations/stages.h"
#include "plan/rollout.h"

namespace pvg {

// It also marks a stage as disruptive if the servers that remain during a restart are too few for writes.
void add_pod_checks(const RolloutInput& input, const LiveState& live, Stages& stages);

}  // namespace pvg

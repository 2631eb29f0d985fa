// Workloads that a plan creates again instead of updating them.
#pragma once

#include <vector>

#include "health/live_state.h"
#include "operations/stages.h"
#include "plan/rollout.h"

namespace pvg {

// Treats a workload that is being deleted as absent. Its creation waits for the deletion.
void omit_terminating(RolloutInput& input, const LiveState& live);

// Makes the rollout create a StatefulSet that an earlier stage deletes together with its pods.
void omit_with_pods(const ComparedObject& set, RolloutInput& input);

// Segment stores hand containers to each other, so a rolling update would use the old and the new location of the data at once. This
// treats the StatefulSets of RolloutInput::moved_storage as absent, and returns them.
[[nodiscard]] std::vector<ComparedObject> omit_moved_stores(RolloutInput& input);
// Adds the stage that deletes these StatefulSets with their pods, before their configuration changes.
void stop_moved_stores(const std::vector<ComparedObject>& sets, Stages& stages);

}  // namespace pvg

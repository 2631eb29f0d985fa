// A new placement is meant for the pods that remain after a scale-down. The departing pods might not fit it: for example, the anti-affinity
// becomes required once there are no more bookies than nodes. The scale-down therefore comes first.
#pragma once

#include "health/live_state.h"
#include "plan/rollout.h"

namespace pvg {

// Whether the change can leave a pod unschedulable.
[[nodiscard]] bool changes_placement(const ObjectDifference& workload);

// Whether the old pods of a StatefulSet have a required anti-affinity that the new template drops. That rule also keeps new pods off their
// nodes, so a scale-up must follow the rolling update.
[[nodiscard]] bool repels_new_pods(const ComparedObject& before, const ComparedObject& after, const LiveState& live);

// Bookies are removed only after their clients are updated, and those can depend on the other changes to the bookies. This function
// therefore takes only the placement out of `input`. It returns the input for a second rollout, which applies that placement.
[[nodiscard]] RolloutInput postpone_bookie_placement(RolloutInput& input, const LiveState& live);

}  // namespace pvg

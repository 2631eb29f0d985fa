// Derives the checks and the impact of a plan from its operations, so that no stage can omit them. For each action that stops pods, it
// asks whether that destroys the last copy of any data, and whether the cluster can spare the server. What the plan's input already shows
// becomes a blocker. The rest becomes preconditions, which execution/pod_stop.h reads directly before the write.
#pragma once

#include "health/live_state.h"
#include "operations/stages.h"
#include "plan/rollout.h"

namespace pvg {

// For a teardown that keeps the data, `input.after` is empty. The blockers include those that `input.accepted` acknowledges.
void add_pod_checks(const RolloutInput& input, const LiveState& live, Stages& stages);

}  // namespace pvg

// Ends the changes that an earlier plan began and that the input no longer requests. These stages come first in a plan.
#pragma once

#include <vector>

#include "health/live_state.h"
#include "plan/rollout.h"

namespace pvg {

// A departing bookie that the input requests again keeps its data and becomes writable. If its cookie can already be deleted, its removal
// is completed instead, and the rest of the plan creates it with new PVCs.
//
// The function changes `input` to the state after the added stages, so `live` must not refer to it. It returns the stages for bookies
// that are not ready. Those follow the update of the bookies, which can be their fix.
[[nodiscard]] std::vector<Stage> abandon_changes(RolloutInput& input, const LiveState& live, Stages& out);

// Adds a first stage that deletes the running checks of an earlier plan that this plan does not use.
void stop_unused_jobs(const RolloutInput& input, const LiveState& live, Stages& out);

// Adds a note to the stage with the first irreversible action.
void name_irreversible_step(Stages& out);

}  // namespace pvg

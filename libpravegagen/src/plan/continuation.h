// Ties the stages of a plan to the objects that a cluster has, so that the first of them goes on where an earlier plan was left.
#pragma once

#include "health/live_state.h"
#include "operations/stages.h"

namespace pvg {

// Tells of which object each step is, by its uid. A Job of the first stage that is at work already, or was just now, is not made again.
void continue_from(const LiveState& live, Stages& stages);

}  // namespace pvg

// A rollout replaces the pods that are down before it stops a ready one, and it then waits for the other zones. If several zones have such
// pods, all of them therefore get the new pod template first.
#pragma once

#include "plan/group_stages.h"

namespace pvg {

// Adds the repair of the group's StatefulSets to the stage. Returns false if none is needed.
bool add_zone_repair(const Group& group, const RolloutState& state, Stage& stage);

}  // namespace pvg

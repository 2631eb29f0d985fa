// A rollout replaces the pods that are down before it stops a ready one. Two changes would wait for such pods before they reach them: the
// rollout of one zone waits for the other zones, and Kubernetes removes a ZooKeeper member only while all lower ones are ready. In these
// cases, the pods that are down get the new pod template in an earlier stage.
#pragma once

#include "plan/group_stages.h"

namespace pvg {

// Adds the repair of the group's StatefulSets to the stage. Returns false if none is needed.
bool add_early_repair(const Group& group, const RolloutState& state, Stage& stage);

}  // namespace pvg

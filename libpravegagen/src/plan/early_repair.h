// A rollout replaces the pods that are down before it stops a ready one. Two changes would wait for such pods before they reach them: the
// rollout of one zone waits for the other zones, and a resize of ZooKeeper needs the members that remain. In these
// cases, the pods that are down get the new pod template in an earlier stage.
#pragma once

#include "plan/group_stages.h"

namespace pvg {

[[nodiscard]] bool needs_early_repair(const Group& group, const LiveState& live);

// `stage` has the actions for the supporting objects of the group.
[[nodiscard]] Stage early_repair_stage(const Group& group, const LiveState& live, Stage stage);

}  // namespace pvg

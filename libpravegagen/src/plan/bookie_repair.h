// Updates crash-looping bookies before the others, because the new pod template can be their fix. For example, it frees a full journal
// volume. The StatefulSet uses the OnDelete strategy meanwhile, so that Kubernetes does not stop a working bookie. The same order
// applies to a bookie or segment store that broke in the middle of a rollout.
#pragma once

#include "plan/group_stages.h"

namespace pvg {

// Adds the repair of the group's StatefulSets to the stage. Returns false if no bookie needs it.
bool add_bookie_repair(const Group& group, const RolloutState& state, Stage& stage);

}  // namespace pvg

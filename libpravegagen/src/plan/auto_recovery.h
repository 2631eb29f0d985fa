// The parts of a plan that move AutoRecovery out of the bookies, and that keep its workload from holding up a fix.
#pragma once

#include "plan/group_stages.h"

namespace pvg {

// Returns the Deployment that belongs to this group of bookies, or nullptr.
[[nodiscard]] const ComparedObject* rendered_auto_recovery(const Group& bookies, const RolloutState& state);

// Whether the group turns off the AutoRecovery of running bookies, although the Deployment has never started.
[[nodiscard]] bool replaces_embedded_recovery(const Group& bookies, const RolloutState& state);

// Adds a stage that applies the supporting objects of the bookies, which the Deployment needs, but leaves their AutoRecovery enabled. Only
// the ConfigMap remains in the group.
void keep_embedded_recovery(Group& bookies, RolloutState& state);

// With missing-pods, the stages from `first` on do not wait for the pod. One damaged ledger can keep it from running.
void skip_recovery_waits(std::size_t first, RolloutState& state);

}  // namespace pvg

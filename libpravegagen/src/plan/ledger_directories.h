// A bookie does not start with more ledger directories than its cookie lists, unless BK_allowStorageExpansion is set. Pods read their
// ConfigMap only when they start, so a plan sets it for one rollout and then removes it.
#pragma once

#include "plan/group_stages.h"

namespace pvg {

[[nodiscard]] bool adds_ledger_directories(const Group& group, const RolloutState& state);
// Whether an interrupted plan has left the setting enabled. It must remain enabled until all bookies have restarted.
[[nodiscard]] bool continues_expansion(const Group& group, const RolloutState& state);

void allow_expansion(const Group& group, const RolloutState& state, Stage& stage);
void forbid_expansion(const Group& group, RolloutState& state);

}  // namespace pvg

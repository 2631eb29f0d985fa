// Segment stores without the agent need 11 requests to long-term storage for each ledger that a segment container has written since its
// last start (java/JournalScan.java). A rolling update would move the containers to such stores, and each move can take hours.
#pragma once

#include <cstdint>

#include "plan/group_stages.h"

namespace pvg {

// If the update gives several segment stores the agent, makes the stage stop them together. The stage must have written the new template.
void restart_scanning_stores(const Change& change, std::int64_t replicas, const RolloutState& state, Stage& stage);

}  // namespace pvg

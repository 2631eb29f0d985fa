// The changes that cut off the clients of a running cluster. guard/policies.cc and bundle/chart_checks.cc check the same conditions.
#pragma once

#include "compare/object_difference.h"

namespace pvg::change {

// Whether an existing Service starts to select the label of external access, which its running pods lack.
[[nodiscard]] bool gains_external_label(const ComparedObject* before, const ComparedObject& after);

// Segment stores without the agent need 11 requests to long-term storage for each ledger that a segment container has written since its
// last start (java/JournalScan.java). A rolling update would move the containers to such stores, and each move can take hours.
// Returns whether these rendered stores avoid those requests. `objects` contains their configuration.
[[nodiscard]] bool skips_epochs(const ComparedObject& stores, const ObjectIndex& objects);

// Whether this StatefulSet has several segment stores without the agent.
[[nodiscard]] bool has_scanning_stores(const ComparedObject& stores);

}  // namespace pvg::change

// Decides the next writes of one action. shell/plan-functions.sh is the same logic for scripts.
#pragma once

#include <cstdint>
#include <string>

#include "execution/cluster.h"

namespace pvg::execution {

struct Cursor {
  std::int64_t next_ordinal = 0;  // An action that ascends has handled the pods below this ordinal.
  bool has_answers = false;       // The servers have answered a query of this action.
  bool skips_stage = false;       // SkipIfGone sets it.
  std::string restart_record;     // The annotation of a restart, as this action last read it.
};

// A deletion stores the UID in the action, to distinguish its object from a replacement with the same name. With `precedes_restart`, a
// later action restarts the same workload.
[[nodiscard]] Outcome perform(Action& action, bool precedes_restart, Cursor& cursor, Cluster& cluster, const Policy& policy);

}  // namespace pvg::execution

// Decides the next writes of one action. The files shell/plan-*.sh have the same logic for scripts.
#pragma once

#include <cstdint>
#include <string>

#include "execution/cluster.h"
#include "execution/cursor.h"

namespace pvg::execution {

// A deletion stores the UID in the action, to distinguish its object from a replacement with the same name. With `precedes_restart`, a
// later action restarts the same workload.
[[nodiscard]] Outcome perform(Action& action, bool precedes_restart, Cursor& cursor, Cluster& cluster, const Policy& policy);

}  // namespace pvg::execution

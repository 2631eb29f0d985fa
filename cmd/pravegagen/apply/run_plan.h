// The flow that `apply` and `teardown --apply` share: name the cluster, read it, show the plan, ask for confirmation, and run the stages.
#pragma once

#include <cstdint>

#include "cli/command.h"

namespace cli {

enum class Goal : std::uint8_t { update, teardown };

// Returns the exit code. Throws UsageError.
[[nodiscard]] int plan_and_run(const Arguments& arguments, Goal goal = Goal::update);

}  // namespace cli

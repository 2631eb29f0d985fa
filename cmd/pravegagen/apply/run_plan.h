// The flow that `apply` and `teardown --apply` share: name the cluster, read it, show the plan, ask for confirmation, and run the stages.
#pragma once

#include <functional>
#include <vector>

#include "cli/command.h"
#include "pravegagen/pravegagen.hpp"

namespace cli {

using Teardown = std::function<pravegagen::Result(const std::vector<pravegagen::Input>& live, const std::vector<pravegagen::Input>& inputs,
                                                  const pravegagen::Options& options)>;

// Runs the teardown, or without one the plan that updates the cluster. Returns the exit code. Throws UsageError.
[[nodiscard]] int plan_and_run(const Arguments& arguments, const Teardown& teardown = {});

}  // namespace cli

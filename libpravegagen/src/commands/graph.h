// The plan page, which includes the diagram of a run.
#pragma once

#include <string>

#include "commands/compile.h"
#include "topology/plan_page.h"

namespace pvg {

[[nodiscard]] std::string page_of(Run& run, const topology::ReviewedPlan& plan);

}  // namespace pvg

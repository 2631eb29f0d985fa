// Compares a plan with what a tool does when it merely applies the manifests.
#pragma once

#include <set>

#include "model/platform.h"
#include "plan/rollout.h"

namespace pvg {

// Warns of the steps and orderings of the plan that the tool would omit. A change rule already recommends a plan for the `reported`
// clusters.
void report_omitted_steps(const RolloutInput& input, Tool tool, const std::set<ClusterName>& reported, Diagnostics& diagnostics);

// Warns of the objects that a plan would delete, unless the tool prunes them.
void report_remaining_objects(const RolloutInput& input, Tool tool, Diagnostics& diagnostics);

}  // namespace pvg

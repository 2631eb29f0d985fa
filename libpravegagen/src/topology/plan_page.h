// The page of `plan -o html`: the verdict, the stages, the warnings and the manifest changes, followed by the diagram.
#pragma once

#include <string>
#include <vector>

#include "compare/object_difference.h"
#include "operations/stages.h"
#include "text/diagnostic.h"
#include "text/source.h"
#include "topology/topology.h"

namespace pvg::topology {

struct ReviewedPlan {
  const Stages& stages;
  const std::vector<ObjectDifference>& differences;
  const Diagnostics& warnings;
  const std::vector<Source>& sources;
  bool accepts_data_loss = false;  // The plan would be blocked without --accept.
};

// The topology and the stacks describe the state after the plan.
[[nodiscard]] std::string plan_page(const ReviewedPlan& plan, Topology topology, const std::vector<survival::NamedStack>& stacks);

}  // namespace pvg::topology

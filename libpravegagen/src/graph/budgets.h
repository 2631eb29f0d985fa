// Computes from the final objects how many evictions each PodDisruptionBudget allows.
#pragma once

#include <vector>

#include "graph/graph.h"
#include "graph/lint.h"
#include "schema/context.h"

namespace pvg {

// Warns of a budget that blocks every drain, or that lets a drain stop the cluster.
void check_budgets(const Graph& graph, Mode mode, Diagnostics& diagnostics);
// Returns the findings of the lint rule L07.
[[nodiscard]] std::vector<LintFinding> lint_budgets(const Graph& graph);

}  // namespace pvg

// What the tool that applies the objects would refuse of them, or change. What it would merely take for done too early
// is L08.
#pragma once

#include <vector>

#include "graph/graph.h"
#include "graph/lint.h"
#include "model/platform.h"
#include "text/diagnostic.h"

namespace pvg {

[[nodiscard]] std::vector<LintFinding> lint_for_tool(const std::vector<Value>& objects, Tool tool);

// Warns of a PVC for long-term storage that the deployment tool would prune.
void check_guards(const Platform& platform, const Graph& graph, Diagnostics& diagnostics);

}  // namespace pvg

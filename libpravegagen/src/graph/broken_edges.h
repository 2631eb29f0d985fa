// Finds the edges that overlays have broken.
#pragma once

#include <vector>

#include "graph/changed_map.h"
#include "graph/graph.h"

namespace pvg {

// Reports each generated object that is still needed after its removal, and each selector that has lost its workload.
[[nodiscard]] std::vector<MapProblem> broken_edges(const Graph& generated, const Graph& overlaid);

}  // namespace pvg

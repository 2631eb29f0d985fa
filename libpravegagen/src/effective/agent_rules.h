// Checks that each controller and segment store of hardened mode starts with the generated Java agent (docs/patches.md).
#pragma once

#include "effective/checked_server.h"
#include "effective/rendered_servers.h"
#include "graph/graph.h"

namespace pvg::effective {

// `before_overlays` is nullptr if no overlay was applied.
void check_agents(const RunFacts& run, const Graph& graph, const RenderedServers& servers, const Graph* before_overlays);

}  // namespace pvg::effective

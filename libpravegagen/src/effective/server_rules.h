// Runs the server rules on the effective configuration of each rendered server. Never run them on the old or live side of a comparison,
// or a user could not plan the way out of a bad configuration.
#pragma once

#include "effective/checked_server.h"
#include "effective/rendered_servers.h"
#include "graph/graph.h"

namespace pvg::effective {

// `before_overlays` is nullptr if no overlay was applied.
void check_server_rules(const RunFacts& run, RenderedServers& servers, const Graph* before_overlays);

}  // namespace pvg::effective

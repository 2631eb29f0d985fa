// Rules that compare the pods' required placement with the nodes and zones that the RenderConfig declares.
#pragma once

#include "graph/graph.h"
#include "model/platform.h"
#include "program/render_config_read.h"
#include "text/diagnostic.h"

namespace pvg::survival {

void check_placement(const RunConfig& config, const Platform& platform, const Graph& graph, Diagnostics& diagnostics);

}  // namespace pvg::survival

// Completes and checks the relations between the final objects, whether a field, a pod template or an overlay has shaped them.
#pragma once

#include <vector>

#include "effective/policies.h"
#include "schema/context.h"

namespace pvg::effective {

// Binds the generated roles to the ServiceAccount that the pods really use, unless an overlay has edited the binding.
void bind_used_accounts(Graph& graph, const RenderedServers& servers);

// Each finding is a warning, because objects outside the input can supply what is missing.
void check_graph(const Graph& graph, RenderedServers& servers, const std::vector<BlockedFlow>& blocked, Mode mode,
                 Diagnostics& diagnostics);

}  // namespace pvg::effective

// The connections of the rendered workloads, followed through the rendered Services to their pods.
#pragma once

#include <vector>

#include "effective/rendered_servers.h"
#include "graph/edges.h"
#include "graph/pod_index.h"

namespace pvg::effective {

// The first zone of a BookkeeperCluster stands for all of its zones.
struct Flow {
  const Node* from;
  Connection connection;          // If the target is rendered, the port is that of its pods.
  const Node* service = nullptr;  // These two are null for a target outside the graph.
  const Node* to = nullptr;       // It is also null if the Service lacks the port.
};

[[nodiscard]] std::vector<Flow> flows_of(const Graph& graph, const PodIndex& pods, RenderedServers& servers);

// Returns the Services that each workload connects to, for edges_of().
[[nodiscard]] UsedServices used_services(const Graph& graph, RenderedServers& servers);

}  // namespace pvg::effective

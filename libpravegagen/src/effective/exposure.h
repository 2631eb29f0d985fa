// Finds the ports of the servers that Services expose outside the Kubernetes cluster.
#pragma once

#include <cstdint>
#include <vector>

#include "graph/graph.h"

namespace pvg::effective {

struct Exposure {
  const Node* service;
  const Node* workload;
  std::int64_t port;  // The port of the pods.
  // Source ranges limit the clients to a particular network. A NetworkPolicy does not count: it might not be enforced, and a node or a
  // proxy can replace the source address.
  bool is_restricted;
};

// A Service is external if its type is LoadBalancer or NodePort, or if it has externalIPs.
[[nodiscard]] std::vector<Exposure> exposures_of(const Graph& graph);

}  // namespace pvg::effective

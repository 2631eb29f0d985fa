// The edges of the object graph: which objects an object uses, and which workloads it selects. They are computed from the final objects.
#pragma once

#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "graph/graph.h"
#include "graph/references.h"

namespace pvg {

struct Edge {
  const Node* from;
  std::string to;      // The ID of the target.
  const Node* target;  // It is null if the target is not rendered, such as a Secret of the user or a PVC of a StatefulSet.
  EdgeType type;
};

// An ID is "KIND/NAMESPACE/NAME", or "KIND/NAME" for an object without a namespace.
[[nodiscard]] std::string object_id(std::string_view kind, std::string_view namespace_, std::string_view name);
[[nodiscard]] std::string object_id(const Node& node);

[[nodiscard]] std::string_view edge_type_text(EdgeType type);

// The Services that each workload connects to. They follow from its effective configuration.
using UsedServices = std::multimap<const Node*, const Node*>;

// The edges are in the order of their sources, and then sorted by target and type.
[[nodiscard]] std::vector<Edge> edges_of(const Graph& graph, const UsedServices& used = {});

}  // namespace pvg

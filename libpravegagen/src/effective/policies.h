// Compares the NetworkPolicies with the connections that the servers really make.
#pragma once

#include <vector>

#include "effective/flows.h"

namespace pvg::effective {

struct BlockedFlow {
  Flow flow;
  const Node* policy;  // It is null if the Service lacks the port.
  bool is_ingress = false;
};

// Adds the missing rules to the generated policies. Returns the connections that stay blocked, for example because an overlay has edited
// the policy.
[[nodiscard]] std::vector<BlockedFlow> admit_flows(Graph& graph, RenderedServers& servers);

}  // namespace pvg::effective

// Compares the NetworkPolicies with the connections that the servers really make.
#pragma once

#include <vector>

#include "effective/flows.h"
#include "model/model.h"
#include "model/platform.h"

namespace pvg::effective {

struct BlockedFlow {
  Flow flow;
  const Node* policy;  // It is null if the Service lacks the port.
  bool is_ingress = false;
  const Node* on_host_network = nullptr;  // It is set if the policy lacks the addresses of the nodes of this workload.
};

// Whether the policy is generated with inactive_policy_spec().
[[nodiscard]] bool is_inactive_policy(const Node& policy);

// Appends a rule to the list `ingress` or `egress` of a generated policy, unless the list already covers it.
void add_rule(const NetworkRuleModel& rule, std::string_view list, Node& policy);

// Adds the missing rules to the generated policies. Returns the connections that stay blocked, for example because an overlay has edited
// the policy.
[[nodiscard]] std::vector<BlockedFlow> admit_flows(const std::vector<Flow>& flows, const PodIndex& pods, const Platform& platform,
                                                   Graph& graph);

}  // namespace pvg::effective

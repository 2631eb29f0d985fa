#include "effective/policies.h"

#include <algorithm>

#include "components/components.h"
#include "model/placement.h"
#include "program/address.h"
#include "resolve/network.h"
#include "resources/object_names.h"
#include "resources/ports.h"
#include "resources/spec_access.h"
#include "text/kubernetes_names.h"

namespace pvg::effective {

namespace {

constexpr std::string_view kNamespaceLabel = "kubernetes.io/metadata.name";

const std::string& namespace_of(const Node& node) { return kube::metadata(node.object).namespace_; }

const Value& policy_spec(const Node& policy) {
  return policy.overlaid.is_null() ? std::get<kube::OtherObject>(policy.object).spec : at(policy.overlaid, "spec");
}

// Only a pod template or an overlay can set this field.
bool uses_host_network(const Node& workload) {
  const kube::PodTemplate* pod = pod_template_of(workload);
  const Value& written = workload.overlaid.is_null() && pod != nullptr ? pod->merged : at(workload.overlaid, {"spec", "template"});
  return at(written, {"spec", "hostNetwork"}) == Value(true);
}

// One direction of a flow, as the policies of the pod at that end see it.
class FlowEnd {
 public:
  FlowEnd(const Flow& flow, bool is_ingress, const PodIndex& pods, const std::optional<TextList>& nodes)
      : connection_(flow.connection),
        is_ingress_(is_ingress),
        peer_(is_ingress ? flow.from : flow.to),
        here_(namespace_of(is_ingress ? *flow.to : *flow.from)),
        pods_(pods),
        nodes_(nodes),
        has_node_address_(peer_ != nullptr && uses_host_network(*peer_) && (!nodes || !nodes->empty())) {
    if (peer_ != nullptr) {
      // A server without a namespace has a short address, which works only in the namespace of its client.
      there_ = namespace_of(*flow.to).empty() && !is_ingress ? here_ : namespace_of(*peer_);
    } else if (const std::optional<ServiceName> service = service_of(connection_.host)) {
      if (!dns_label_problem(service->namespace_.empty() ? service->name : service->namespace_)) there_ = service->namespace_;
    }
  }

  [[nodiscard]] bool is_restricted_by(const Node& policy) const {
    const Value::List& types = items(at(policy_spec(policy), "policyTypes"));
    if (types.empty()) return is_ingress_ || !at(policy_spec(policy), "egress").empty();
    return std::ranges::count(types, Value(is_ingress_ ? "Ingress" : "Egress")) > 0;
  }

  // The addresses of hosts and the labels of namespaces are not known. A user's rule about them is trusted, and a generated one is not.
  [[nodiscard]] bool is_allowed_by(const Node& policy) const {
    const bool is_trusted = !policy.overlaid.is_null();
    if (connection_.purpose == Purpose::api_server && !is_trusted) return true;  // The RenderConfig has the address for that rule.
    return std::ranges::any_of(items(at(policy_spec(policy), rules_key())), [&](const Value& rule) {
      const Value::List& ports = items(at(rule, "ports"));
      if (!ports.empty() && std::ranges::none_of(ports, [&](const Value& port) { return has_port(port, is_trusted); })) return false;
      const Value::List& peers = items(at(rule, peers_key()));
      return peers.empty() || std::ranges::any_of(peers, [&](const Value& peer) { return has_peer(peer, is_trusted); });
    });
  }

  // A rule cannot name the namespace of a client that has none.
  [[nodiscard]] bool can_be_allowed() const {
    return has_node_address_ ? nodes_.has_value() : peer_ == nullptr || here_.empty() || there_ != "";
  }

  [[nodiscard]] const Node* peer_without_addresses() const { return has_node_address_ && !nodes_ ? peer_ : nullptr; }

  void allow_in(Node& policy, const std::vector<NetworkPortModel>& tunnels) const {
    if (!is_allowed_by(policy)) {
      NetworkRuleModel rule{peers(), {}};
      if (connection_.port != 0) rule.ports.push_back({connection_.port, std::string(connection_.protocol)});
      if (connection_.port != 0 && there_) rule.ports.insert(rule.ports.end(), tunnels.begin(), tunnels.end());
      add_rule(rule, rules_key(), policy);
    }
    // A policy sees the port of a pod, which can differ from the port of its Service. All ports of that namespace are therefore allowed.
    const bool has_usual_port = connection_.purpose == Purpose::awaited_server || connection_.port == kZookeeperClientPort;
    if (peer_ == nullptr && there_ && !has_usual_port) add_rule({{peer_with({})}, {}}, rules_key(), policy);
  }

 private:
  [[nodiscard]] std::string_view rules_key() const { return is_ingress_ ? "ingress" : "egress"; }
  [[nodiscard]] std::string_view peers_key() const { return is_ingress_ ? "from" : "to"; }

  [[nodiscard]] bool has_port(const Value& port, bool is_trusted) const {
    const std::string_view protocol = port.text_at("protocol");
    if ((protocol.empty() ? "TCP" : protocol) != connection_.protocol) return false;
    const Value& first = at(port, "port");
    if (first.kind() != Kind::integer || connection_.port == 0) return first.is_null() || is_trusted;
    const Value& last = at(port, "endPort").kind() == Kind::integer ? at(port, "endPort") : first;
    const bool is_openshift_dns = connection_.purpose == Purpose::dns && first.integer() == kOpenshiftDnsPort;
    // A policy sees the port behind the Service `kubernetes`, which is usually 443, 6443 or 8443.
    const bool is_api_server = connection_.purpose == Purpose::api_server && first.integer() % 1000 == connection_.port;
    return is_openshift_dns || is_api_server || (first.integer() <= connection_.port && connection_.port <= last.integer());
  }

  [[nodiscard]] bool has_namespace(const Value& selector, const std::string& name, bool is_trusted) const {
    if (selector.is_null()) return name == here_;
    const auto is_other_label = [](const Member& label) { return label.key != kNamespaceLabel; };
    const bool needs_labels =
        !at(selector, "matchExpressions").empty() || std::ranges::any_of(members(at(selector, "matchLabels")), is_other_label);
    if (needs_labels || (name.empty() && !selector.empty())) return is_trusted;
    return placement::selects(selector, Value::map({{kNamespaceLabel, name}}));
  }

  [[nodiscard]] bool has_peer(const Value& peer, bool is_trusted) const {
    if (peer.find("ipBlock") != nullptr || connection_.purpose == Purpose::dns) return is_trusted;
    if (has_node_address_ || !there_ || !has_namespace(at(peer, "namespaceSelector"), *there_, is_trusted)) return false;
    if (peer_ == nullptr) return is_trusted;
    const Value& selector = at(peer, "podSelector");
    return selector.is_null() || placement::selects(selector, pods_.labels_of(*peer_));
  }

  [[nodiscard]] NetworkPeerModel peer_with(TextMap labels) const {
    return {there_ == here_ ? "" : there_.value_or(""), false, std::move(labels), {}};
  }

  // The Jobs of a plan make the same connections as their servers.
  [[nodiscard]] std::vector<NetworkPeerModel> peers() const {
    if (peer_ == nullptr) return {};
    TextMap labels;
    for (const std::string_view key : {"app", "app.kubernetes.io/name", "component", "pravega_cluster"}) {
      if (const std::string_view value = pods_.labels_of(*peer_).text_at(key); !value.empty()) labels.set(key, value);
    }
    std::vector<NetworkPeerModel> out = {peer_with(std::move(labels))};
    if (has_node_address_) {
      for (const std::string& range : value_or_empty(nodes_)) out.push_back({"", false, {}, normal_cidr(range)});
    }
    const auto add_job = [&](std::string_view job) { out.push_back(peer_with({{"app.kubernetes.io/component", job}})); };
    const bool is_for_zookeeper = is_ingress_ && connection_.purpose == Purpose::zookeeper;
    if (is_ingress_ && peer_->component == Component::bookie) add_job(names::kBookieDecommissionJob);
    if (is_for_zookeeper && peer_->component == Component::bookie) add_job(names::kBookieCopiesJob);
    if (is_for_zookeeper && peer_->component == Component::segment_store) add_job(names::kMetadataRemovalJob);
    if (is_ingress_ && peer_->component == Component::segment_store) {
      out.push_back(peer_with({{"app.kubernetes.io/component", names::kAdminPod},
                               {"app.kubernetes.io/instance", at(peer_->origin->root, "metadata").text_at("name")},
                               {"app.kubernetes.io/name", "pravega"}}));
    }
    return out;
  }

  const Connection& connection_;
  bool is_ingress_;
  const Node* peer_;
  const std::string& here_;
  std::optional<std::string> there_;  // The namespace of the peer. It is not set for a host that cannot be a Service.
  const PodIndex& pods_;
  const std::optional<TextList>& nodes_;
  bool has_node_address_;  // Most network plugins do not apply a podSelector to a pod on the host network.
};

// Returns the policies that select the pods of each workload.
std::map<const Node*, std::vector<Node*>> policies_by_workload(Graph& graph, const PodIndex& pods) {
  std::map<const Node*, std::vector<Node*>> out;
  for (Node& node : graph.nodes) {
    if (node.role != Role::network_policy || kube::api_version(node.object) != "networking.k8s.io/v1") continue;
    const Value policy =
        Value::map({{"kind", "NetworkPolicy"}, {"metadata", Value::map({{"namespace", namespace_of(node)}})}, {"spec", policy_spec(node)}});
    for (const Node* workload : pods.selected_by(policy)) out[workload].push_back(&node);
  }
  return out;
}

// Returns a policy that still blocks this end, or nullptr.
const Node* admit(const FlowEnd& end, const std::vector<Node*>& policies, const std::vector<NetworkPortModel>& tunnels) {
  Node* generated = nullptr;
  const Node* restricting = nullptr;
  for (Node* policy : policies) {
    if (!end.is_restricted_by(*policy)) continue;
    if (!policy->overlaid.is_null() && end.is_allowed_by(*policy)) return nullptr;
    if (policy->overlaid.is_null()) generated = policy;
    restricting = policy;
  }
  if (generated == nullptr) return restricting;
  if (!end.can_be_allowed()) return end.is_allowed_by(*generated) ? nullptr : generated;
  end.allow_in(*generated, tunnels);
  return nullptr;
}

}  // namespace

bool is_inactive_policy(const Node& policy) {
  return policy.role == Role::network_policy && at(policy_spec(policy), "podSelector") == at(inactive_policy_spec(), "podSelector");
}

void add_rule(const NetworkRuleModel& rule, std::string_view list, Node& policy) {
  Value written = policy_rule(rule, list == "ingress" ? "from" : "to");
  Value& spec = std::get<kube::OtherObject>(policy.object).spec;
  if (spec.find(list) == nullptr) spec.set(list, Value::List());
  Value& rules = *spec.find(list);
  const auto covers = [&](const Value& other) { return other.empty() || other == written; };
  if (std::ranges::none_of(items(rules), covers)) rules.push_back(std::move(written));
}

std::vector<BlockedFlow> admit_flows(const std::vector<Flow>& flows, const PodIndex& pods, const Platform& platform, Graph& graph) {
  const std::vector<NetworkPortModel> tunnels = tunnel_ports(platform);
  std::map<const Node*, std::vector<Node*>> policies = policies_by_workload(graph, pods);
  std::vector<BlockedFlow> out;
  for (const Flow& flow : flows) {
    if (flow.service != nullptr && flow.to == nullptr) {
      out.push_back({flow, nullptr});
      continue;
    }
    for (const bool is_ingress : {false, true}) {
      if (is_ingress && flow.to == nullptr) continue;
      const FlowEnd end(flow, is_ingress, pods, platform.node_ranges);
      if (const Node* policy = admit(end, policies[is_ingress ? flow.to : flow.from], tunnels))
        out.push_back({flow, policy, is_ingress, end.peer_without_addresses()});
    }
  }
  return out;
}

}  // namespace pvg::effective

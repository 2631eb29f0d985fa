#include "components/components.h"
#include "components/pod.h"
#include "model/placement.h"

namespace pvg {

namespace {

Value peer(const NetworkPeerModel& model) {
  if (!model.verbatim.is_null()) return model.verbatim;
  if (!model.cidr.empty()) return Value::map({{"ipBlock", Value::map({{"cidr", model.cidr}})}});
  Value out{Value::Map()};
  if (model.any_namespace) {
    out.set("namespaceSelector", Value(Value::Map()));
  } else if (!model.namespace_.empty()) {
    out.set("namespaceSelector", Value::map({{"matchLabels", Value::map({{"kubernetes.io/metadata.name", model.namespace_}})}}));
  }
  if (!model.pods.empty()) out.set("podSelector", placement::label_selector(model.pods));
  if (out.empty()) out.set("podSelector", Value(Value::Map()));
  return out;
}

Value policy_rules(const std::vector<NetworkRuleModel>& models, std::string_view peers_key) {
  Value::List out;
  for (const NetworkRuleModel& model : models) out.push_back(policy_rule(model, peers_key));
  return Value(std::move(out));
}

}  // namespace

Value policy_rule(const NetworkRuleModel& model, std::string_view peers_key) {
  Value rule{Value::Map()};
  Value::List peers;
  for (const NetworkPeerModel& one : model.peers) peers.push_back(peer(one));
  if (!peers.empty()) rule.set(peers_key, Value(std::move(peers)));
  Value::List ports;
  for (const NetworkPortModel& port : model.ports) ports.push_back(Value::map({{"port", port.number}, {"protocol", port.protocol}}));
  if (!ports.empty()) rule.set("ports", Value(std::move(ports)));
  return rule;
}

Value inactive_policy_spec() {
  return Value::map(
      {{"podSelector", placement::label_selector({{"pravegagen.io/inactive-policy", "true"}})}, {"policyTypes", Value::list({"Ingress"})}});
}

void add_network_policy(const WorkloadModel& workload, Component component, Graph& graph) {
  if (!workload.network_policy) return;
  const NetworkPolicyModel& model = *workload.network_policy;
  kube::OtherObject policy;
  policy.api_version = "networking.k8s.io/v1";
  policy.kind = "NetworkPolicy";
  policy.metadata = build::metadata(model.name, workload, workload.labels.object);
  const bool restricts_egress = !model.egress.empty();
  if (restricts_egress) policy.spec.set("egress", policy_rules(model.egress, "to"));
  // The API server drops an empty list. Without rules, the policy admits no connection.
  if (!model.ingress.empty()) policy.spec.set("ingress", policy_rules(model.ingress, "from"));
  policy.spec.set("podSelector", placement::label_selector(workload.labels.target));
  policy.spec.set("policyTypes", restricts_egress ? Value::list({"Ingress", "Egress"}) : Value::list({"Ingress"}));
  if (model.is_inactive) policy.spec = inactive_policy_spec();
  graph.add(component, Role::network_policy, workload.origin, std::move(policy));
}

}  // namespace pvg

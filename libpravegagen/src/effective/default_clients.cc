#include "effective/default_clients.h"

#include <map>
#include <set>
#include <string>
#include <utility>

#include "components/tool_annotations.h"
#include "model/labels.h"
#include "model/placement.h"

namespace pvg::effective {

namespace {

bool is_generated_pravega_policy(const Node& node) {
  return node.role == Role::network_policy && node.overlaid.is_null() &&
         (node.component == Component::controller || node.component == Component::segment_store);
}

bool is_client_service(const Node& node) {
  return (node.component == Component::controller && node.role == Role::service) ||
         (node.component == Component::segment_store && node.role == Role::headless_service);
}

// The first rule of a generated policy admits the clients. It has no peers with external access.
Value* client_peers(Node& policy) { return std::get<kube::OtherObject>(policy.object).spec.find("ingress")->items().front().find("from"); }

}  // namespace

bool requires_login(const Document* resource, RenderedServers& servers) {
  return servers.settings(resource, Component::controller).has_authentication &&
         servers.settings(resource, Component::segment_store).has_authentication;
}

bool has_default_clients(const Node& node) {
  if (node.overlaid.is_null()) return kube::metadata(node.object).labels.contains(labels::kDefaultClients);
  return !at(node.overlaid, {"metadata", "labels", labels::kDefaultClients}).is_null();
}

void apply_default_clients(const Platform& platform, RenderedServers& servers, Graph& graph) {
  if (platform.client_peers) return;
  std::map<std::pair<const Document*, Component>, std::string> services;
  for (const Node& node : graph.nodes) {
    if (is_client_service(node)) services.emplace(std::pair(node.origin, node.component), kube::metadata(node.object).name);
  }
  for (Node& policy : graph.nodes) {
    Value* peers = is_generated_pravega_policy(policy) ? client_peers(policy) : nullptr;
    if (peers == nullptr) continue;
    TextMap& own = metadata_of(policy.object).labels;
    if (requires_login(policy.origin, servers)) {
      *peers = Value::list({Value::map({{"namespaceSelector", Value(Value::Map())}})});
      if (const auto mark = own.find(labels::kDefaultClients); mark != own.end()) own.erase(mark);
    } else if (const auto service = services.find({policy.origin, policy.component}); service != services.end()) {
      own.emplace(labels::kDefaultClients, service->second);
    }
  }
  if (platform.network_policies != NetworkPolicies::by_default) return;
  // Policies add up, so one that admits everyone would open a port that the user's own policy closes.
  std::erase_if(graph.nodes, [](const Node& node) { return is_generated_pravega_policy(node) && !has_default_clients(node); });
}

void label_closed_services(Graph& graph) {
  std::set<std::pair<const Document*, std::string>> closed;
  for (const Node& node : graph.nodes) {
    if (node.role != Role::network_policy || !has_default_clients(node)) continue;
    closed.emplace(node.origin, node.overlaid.is_null() ? std::string_view(kube::metadata(node.object).labels.at(labels::kDefaultClients))
                                                        : at(node.overlaid, {"metadata", "labels"}).text_at(labels::kDefaultClients));
  }
  for (Node& service : graph.nodes) {
    const std::string& name = kube::metadata(service.object).name;
    if (!is_client_service(service) || !closed.contains({service.origin, name})) continue;
    metadata_of(service.object).labels.set(labels::kDefaultClients, name);
    if (!service.overlaid.is_null()) placement::object_at(*service.overlaid.find("metadata"), "labels").set(labels::kDefaultClients, name);
  }
}

}  // namespace pvg::effective

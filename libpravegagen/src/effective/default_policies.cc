#include "effective/default_policies.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>

#include "components/components.h"
#include "effective/policies.h"
#include "graph/write_node.h"
#include "program/address.h"
#include "program/metadata.h"
#include "resolve/network.h"
#include "resources/object_names.h"
#include "resources/spec_access.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

using Resources = std::set<const Document*>;

// The relations between the custom resources, from their address fields and from the effective configurations of their servers.
class ResourceUsers {
 public:
  explicit ResourceUsers(const KnownConnections& known) {
    for (std::size_t i = 0; i < known.program.bookkeeper.size(); ++i) {
      add_link(known.program.bookkeeper[i], known.links.bookkeeper[i].zookeeper, Component::zookeeper);
    }
    for (std::size_t i = 0; i < known.program.pravega.size(); ++i) {
      add_link(known.program.pravega[i], known.links.pravega[i].zookeeper, Component::zookeeper);
      add_link(known.program.pravega[i], known.links.pravega[i].bookkeeper, Component::bookie);
    }
    for (const Flow& flow : known.flows) {
      if (flow.to == nullptr || flow.to->origin == flow.from->origin) continue;
      const bool writes_ledgers = flow.from->component == Component::segment_store && flow.to->component == Component::bookie;
      if (writes_ledgers || flow.to->component == Component::zookeeper) add(flow.from->origin, flow.to->origin, flow.to->component);
      // A policy cannot name the namespace of a client that has none.
      if (kube::metadata(flow.from->object).namespace_.empty() && !kube::metadata(flow.to->object).namespace_.empty())
        with_unknown_users_.insert(flow.to->origin);
    }
  }

  [[nodiscard]] bool has_writers(const Document* bookies) const {
    return partners_.contains(bookies) && !with_unknown_users_.contains(bookies);
  }

  // Bookies and their segment stores use the same ensemble, so a user's partner that is not in the input is another user.
  [[nodiscard]] bool has_all_users(const Document* ensemble) const {
    const auto users = ensemble_users_.find(ensemble);
    if (users == ensemble_users_.end() || with_unknown_users_.contains(ensemble)) return false;
    return std::ranges::all_of(users->second, [&](const Document* user) {
      const auto partners = partners_.find(user);
      return partners != partners_.end() &&
             std::ranges::all_of(partners->second, [&](const Document* partner) { return with_ensemble_.contains(partner); });
    });
  }

 private:
  template <typename Client, typename Server>
  void add_link(const Client& client, const Server* server, Component component) {
    if (server != nullptr) add(client.document, server->document, component);
  }

  void add(const Document* client, const Document* server, Component component) {
    if (component == Component::zookeeper) {
      ensemble_users_[server].insert(client);
      with_ensemble_.insert(client);
    } else {
      partners_[server].insert(client);
      partners_[client].insert(server);
    }
  }

  std::map<const Document*, Resources> ensemble_users_;
  std::map<const Document*, Resources> partners_;  // The writers of each BookkeeperCluster, and the bookies of each PravegaCluster.
  Resources with_ensemble_;
  Resources with_unknown_users_;
};

struct DeclaredPort {
  std::int32_t number;
  std::string_view name;
  bool is_of_server;  // Otherwise, a sidecar declares it.
};

std::vector<DeclaredPort> declared_ports(const Value& workload) {
  std::vector<DeclaredPort> out;
  for (const std::string_view list : {"containers", "initContainers"}) {
    for (const Value& container : items(at(workload, {"spec", "template", "spec", list}))) {
      const std::string_view name = container.text_at("name");
      const bool is_of_server = is_server_container(name) || name == row_of(Component::auto_recovery).container;
      for (const Value& port : items(at(container, "ports"))) {
        const auto number = static_cast<std::int32_t>(integer_at(port, {"containerPort"}));
        if (number > 0 && port.text_at("protocol") != "UDP") out.push_back({number, port.text_at("name"), is_of_server});
      }
    }
  }
  return out;
}

bool exposes_client_port(const Value& service, const Node& workload) {
  const Value tree = tree_of(workload);
  return std::ranges::any_of(declared_ports(tree), [&](const DeclaredPort& own) {
    return (own.name == "client" || own.name == "bookie") &&
           std::ranges::any_of(items(at(service, {"spec", "ports"})), [&](const Value& port) {
             const Value& target = at(port, port.find("targetPort") == nullptr ? "port" : "targetPort");
             return target == Value(own.number) || target == Value(own.name);
           });
  });
}

// Returns the resources whose client port is reachable through a load balancer or a node port.
Resources exposed_resources(const Graph& graph, const PodIndex& pods) {
  Resources out;
  for (const Node& node : graph.nodes) {
    const auto* service = std::get_if<kube::Service>(&node.object);
    if (service == nullptr) continue;
    const std::string_view type = node.overlaid.is_null() ? service->type : at(node.overlaid, "spec").text_at("type");
    if (type != "LoadBalancer" && type != "NodePort") continue;
    const Value tree = tree_of(node);
    for (const Node* workload : pods.selected_by(tree)) {
      if (exposes_client_port(tree, *workload)) out.insert(workload->origin);
    }
  }
  return out;
}

bool is_named_for_metrics(std::string_view name) {
  return std::ranges::any_of(std::array{"metric", "prom", "exporter"}, [&](const char* word) { return name.find(word) != name.npos; });
}

// A ConfigMap outside the input can enable the metrics of the bookies.
std::string_view shared_metrics_port(const Node& workload, RenderedServers& servers) {
  if (workload.component == Component::controller)
    return servers.settings(workload.origin, Component::controller).exports_prometheus ? names::kRestPort : "";
  if (workload.component != Component::bookie && workload.component != Component::auto_recovery) return "";
  const EffectiveSettings& bookies = servers.settings(workload.origin, Component::bookie);
  return bookies.exports_prometheus || bookies.unread_sources.value_or(0) > 0 ? "http" : "";
}

// The purpose of a port that a user has added is not known, so only the name of a sidecar's port shows that it serves only metrics.
std::map<std::int32_t, MetricsPort> metrics_ports(const Node& workload, RenderedServers& servers) {
  const Value tree = tree_of(workload);
  const std::vector<DeclaredPort> ports = declared_ports(tree);
  const std::string_view shared = shared_metrics_port(workload, servers);
  std::map<std::int32_t, MetricsPort> out;
  for (const DeclaredPort& port : ports) {
    const auto is_same_of_server = [&](const DeclaredPort& other) { return other.is_of_server && other.number == port.number; };
    const bool is_generated = workload.component == Component::zookeeper && port.is_of_server && port.name == "metrics";
    if (is_generated) continue;  // It already has its rule.
    if (std::ranges::none_of(ports, is_same_of_server)) {
      out.emplace(port.number, is_named_for_metrics(port.name) ? MetricsPort::harmless : MetricsPort::sensitive);
    } else if (is_named_for_metrics(port.name) || (!shared.empty() && port.name == shared)) {
      out.emplace(port.number, MetricsPort::sensitive);
    }
  }
  const std::string_view annotated = at(tree, {"spec", "template", "metadata", "annotations"}).text_at("prometheus.io/port");
  for (const Address& address : parse_addresses(concat({"pod:", annotated}))) {
    if (address.port > 0 && address.port <= 65535) out.emplace(*address.port, MetricsPort::sensitive);
  }
  return out;
}

bool is_generated_policy(const Node& node) { return node.role == Role::network_policy && node.overlaid.is_null(); }

}  // namespace

void omit_policies_of_shared_servers(const KnownConnections& known, const Platform& platform, Graph& graph) {
  const ResourceUsers users(known);
  const Resources exposed = exposed_resources(graph, known.pods);
  Resources shared;
  for (const ZookeeperResource& ensemble : known.program.zookeeper) {
    const auto& listed = ensemble.spec.network_policy_peers;
    const bool knows_users =
        exposed.contains(ensemble.document) ? !value_or_empty(listed).empty() : listed || users.has_all_users(ensemble.document);
    if (!knows_users) shared.insert(ensemble.document);
  }
  for (const BookkeeperResource& bookies : known.program.bookkeeper) {
    if (exposed.contains(bookies.document) || !users.has_writers(bookies.document)) shared.insert(bookies.document);
  }
  for (Node& node : graph.nodes) {
    const bool is_protected = platform.protects_servers() && node.component != Component::auto_recovery;
    if (is_protected && is_generated_policy(node) && shared.contains(node.origin))
      std::get<kube::OtherObject>(node.object).spec = inactive_policy_spec();
  }
  std::erase_if(graph.nodes,
                [&](const Node& node) { return is_generated_policy(node) && shared.contains(node.origin) && !is_inactive_policy(node); });
}

void omit_replaced_policies(Graph& graph) {
  const auto name_of = [](const Node& node) {
    return concat({kube::metadata(node.object).namespace_, "/", kube::metadata(node.object).name});
  };
  std::set<std::string> from_overlays;
  for (const Node& node : graph.nodes) {
    if (node.role == Role::network_policy && !is_generated_policy(node)) from_overlays.insert(name_of(node));
  }
  std::erase_if(graph.nodes, [&](const Node& node) { return is_generated_policy(node) && from_overlays.contains(name_of(node)); });
}

void admit_scrapers(const Platform& platform, RenderedServers& servers, Graph& graph) {
  for (Node& policy : graph.nodes) {
    if (!is_generated_policy(policy) || is_inactive_policy(policy)) continue;
    const std::vector<const Node*> workloads = servers.workloads_of(policy.origin, policy.component);
    if (workloads.empty()) continue;
    for (const auto& [number, kind] : metrics_ports(*workloads.front(), servers)) {
      const NetworkRuleModel rule{scrapers(platform, kind), {{number, "TCP"}}};
      if (!rule.peers.empty()) add_rule(rule, "ingress", policy);  // A rule without peers would allow everyone.
    }
  }
}

}  // namespace pvg::effective

#include "topology/topology.h"

#include <algorithm>
#include <map>
#include <optional>
#include <set>
#include <utility>
#include <variant>

#include "catalog/secrets.h"
#include "effective/default_clients.h"
#include "kubernetes/encode.h"
#include "resources/object_names.h"
#include "resources/operator_values.h"
#include "resources/spec_access.h"
#include "survival/placement_facts.h"
#include "survival/survival_text.h"

namespace pvg::topology {

namespace {

constexpr std::size_t kNone = static_cast<std::size_t>(-1);

std::string in_namespace(const std::string& namespace_, const std::string& name) {
  return namespace_.empty() ? name : namespace_ + "/" + name;
}

void add_text(std::string& list, const std::string& item) { list.append(list.empty() ? "" : ", ").append(item); }

std::string ports_text(const std::vector<NetworkPortModel>& ports) {
  std::string out;
  for (const NetworkPortModel& port : ports) add_text(out, std::to_string(port.number) + (port.protocol == "UDP" ? "/UDP" : ""));
  return out;
}

// What pods of a namespace are chosen by.
std::string selection(const std::string& namespace_, const TextMap& labels) {
  std::string out = namespace_;
  for (const auto& [key, text] : labels) out.append("\n").append(key).append("=").append(text);
  return out;
}

// The StatefulSets of one resource that do the same: several where each is bound to a zone.
struct Group {
  Component component = Component::pravega;
  const Document* origin = nullptr;
  std::vector<const WorkloadModel*> sets;
};

class TopologyMaker {
 public:
  explicit TopologyMaker(const Run& run) : run_(run) {
    for (const Node& node : run.graph.nodes) nodes_[node.origin].push_back(&node);
    for (const Edge& edge : run.edges) {
      if (edge.type != EdgeType::selects || edge.target->role != pvg::Role::workload || kube::kind(edge.from->object) != "Service")
        continue;
      std::vector<const Node*>& services = services_[{edge.target->origin, edge.target->component}];
      if (services.empty() || services.back() != edge.from) services.push_back(edge.from);
    }
    for_each_resource(run.program,
                      [&](const auto& resource) { names_.emplace(resource.document, in_namespace(resource.namespace_, resource.name)); });
  }

  Topology make() {
    const bool is_exposed = std::ranges::count(run_.graph.nodes, pvg::Role::external_service, &Node::role) > 0;
    const char* clients = is_exposed ? "also outside the cluster" : "in any namespace";
    if (std::ranges::any_of(run_.graph.nodes, effective::has_default_clients)) clients = "in the same namespace";
    if (run_.has_listed_clients) clients = "in networkPolicy.clients";
    topology_.parts.push_back({Role::clients, "Clients", clients, "", "", "", "", {}, {}, {}});
    groups_.emplace_back();
    for (const PravegaModel& pravega : run_.model.pravega) {
      add(Role::controller, "Controllers", Component::controller, pravega.controller.workload);
      add(Role::segment_store, "Segment stores", Component::segment_store, pravega.segment_store.workload);
    }
    for (const BookieModel& set : run_.model.bookkeeper) add(Role::bookie, "Bookies", Component::bookie, set.workload);
    for (const ZookeeperModel& ensemble : run_.model.zookeeper) add(Role::zookeeper, "ZooKeeper", Component::zookeeper, ensemble.workload);
    for (const BookieModel& set : run_.model.bookkeeper) {
      if (set.auto_recovery) add(Role::auto_recovery, "AutoRecovery", Component::auto_recovery, *set.auto_recovery);
    }
    for (std::size_t i = 0; i < run_.stacks.size(); ++i) add_placement(i);
    for (std::size_t part = 1; part < groups_.size(); ++part) connect(part);
    for (std::size_t i = 0; i < run_.program.pravega.size(); ++i) connect_pravega(i);
    for (std::size_t i = 0; i < run_.program.bookkeeper.size(); ++i) {
      const BookkeeperResource& resource = run_.program.bookkeeper[i];
      if (run_.links.bookkeeper[i].zookeeper != nullptr) continue;
      for (const Role role : {Role::bookie, Role::auto_recovery}) {
        const auto part = parts_.find({resource.document, role});
        if (part != parts_.end()) link(part->second, outside(Role::zookeeper, "ZooKeeper", resource.spec.zookeeper_uri), "");
      }
    }
    std::sort(topology_.links.begin(), topology_.links.end(),
              [](const Link& a, const Link& b) { return std::pair(a.from, a.to) < std::pair(b.from, b.to); });
    if (std::none_of(topology_.links.begin(), topology_.links.end(), [](const Link& l) { return l.from == 0; })) drop_clients();
    return std::move(topology_);
  }

 private:
  void add(Role role, std::string title, Component component, const WorkloadModel& workload) {
    const auto [place, is_new] = parts_.try_emplace({workload.origin, role}, groups_.size());
    const std::size_t part = place->second;
    if (is_new) {
      Part made;
      made.role = role;
      made.title = std::move(title);
      made.name = names_.at(workload.origin);
      made.image = workload.image.reference;
      topology_.parts.push_back(std::move(made));
      groups_.push_back({component, workload.origin, {}});
      add_services(part);
    }
    groups_[part].sets.push_back(&workload);
    selected_.emplace(selection(workload.namespace_, workload.labels.target), part);
    add_pods(topology_.parts[part], component, workload);
  }

  void add_pods(Part& part, Component component, const WorkloadModel& workload) {
    for (const Node* made : nodes_[workload.origin]) {
      const Node& node = *made;
      if (node.component != component || kube::metadata(node.object).name != workload.name) continue;
      if (const auto* set = std::get_if<kube::StatefulSet>(&node.object)) {
        const Value pod = set->pod.merged.is_null() ? kube::pod_template_value(set->pod) : set->pod.merged;
        const std::string zone = survival::placement_facts(pod).zone;
        part.workload = kube::StatefulSet::kKind;
        for (std::int32_t i = 0; i < workload.replicas; ++i) part.pods.push_back({names::pod(workload.name, i), zone});
        if (part.volumes.empty()) add_volumes(part, *set);
      } else if (std::holds_alternative<kube::Deployment>(node.object)) {
        part.workload = kube::Deployment::kKind;
        for (std::int32_t i = 0; i < workload.replicas; ++i) part.pods.push_back({workload.name + "-*", ""});
      }
    }
  }

  static void add_volumes(Part& part, const kube::StatefulSet& set) {
    for (const kube::ClaimTemplate& claim : set.claim_templates) {
      const Value* size = storage_request(claim.spec);
      part.volumes.push_back({claim.metadata.name, size != nullptr && size->is_string() ? size->string() : ""});
    }
  }

  // Those that lead to one pod each stand as one.
  void add_services(std::size_t index) {
    std::vector<Service>& services = topology_.parts[index].services;
    std::size_t external = 0;
    for (const Node* node : services_[{groups_[index].origin, groups_[index].component}]) {
      const auto* service = std::get_if<kube::Service>(&node->object);
      if (service == nullptr) continue;
      if (node->role == pvg::Role::external_service && ++external > 1) continue;
      std::string ports;
      for (const kube::ServicePort& port : service->ports) add_text(ports, std::to_string(port.port));
      const bool is_inside = service->type.empty() || service->type == "ClusterIP";
      services.push_back({service->metadata.name, is_inside ? "" : service->type, std::move(ports)});
    }
    if (external < 2) return;
    for (Service& service : services) {
      if (!service.type.empty()) service.name += " and " + std::to_string(external - 1) + " more";
    }
  }

  void add_placement(std::size_t stack_index) {
    const survival::Stack& stack = run_.stacks[stack_index].stack;
    const PravegaLinks& linked = run_.links.pravega[stack_index];
    const auto add = [&](const auto* resource, Role role, const std::optional<survival::Pods>& pods) {
      if (resource != nullptr && pods) topology_.parts[parts_.at({resource->document, role})].placement = survival::places_text(*pods);
    };
    add(&run_.program.pravega[stack_index], Role::controller, stack.controllers);
    add(&run_.program.pravega[stack_index], Role::segment_store, stack.segment_stores);
    add(linked.bookkeeper, Role::bookie, stack.bookies);
    add(linked.zookeeper, Role::zookeeper, stack.zookeeper);
  }

  // What the pods of a part may reach, by the rules of their network policy; all else in these is outside, or a name
  // server.
  void connect(std::size_t from) {
    for (const WorkloadModel* workload : groups_[from].sets) {
      if (!workload->network_policy) continue;
      for (const NetworkRuleModel& rule : workload->network_policy->egress) {
        for (const NetworkPeerModel& peer : rule.peers) {
          const std::size_t to = part_with(peer, *workload);
          if (to == from) {
            topology_.parts[from].own_ports = ports_text(rule.ports);
          } else if (to != kNone) {
            link(from, to, ports_text(rule.ports));
          }
        }
      }
    }
  }

  [[nodiscard]] std::size_t part_with(const NetworkPeerModel& peer, const WorkloadModel& seen_from) const {
    const auto found = selected_.find(selection(peer.namespace_.empty() ? seen_from.namespace_ : peer.namespace_, peer.pods));
    return peer.pods.empty() || found == selected_.end() ? kNone : found->second;
  }

  void connect_pravega(std::size_t i) {
    const PravegaResource& resource = run_.program.pravega[i];
    const PravegaModel& model = run_.model.pravega[i];
    const std::size_t controller = parts_.at({resource.document, Role::controller});
    const std::size_t store = parts_.at({resource.document, Role::segment_store});
    link(0, controller, std::to_string(model.controller.grpc_port) + ", " + std::to_string(model.controller.rest_port));
    link(0, store, std::to_string(model.segment_store.port));
    // With external access by way of its address there, which no rule about pods has.
    link(controller, store, std::to_string(model.segment_store.port));
    if (run_.links.pravega[i].zookeeper == nullptr) {
      const std::size_t ensemble = outside(Role::zookeeper, "ZooKeeper", resource.spec.zookeeper_uri);
      link(controller, ensemble, "");
      link(store, ensemble, "");
    }
    if (run_.links.pravega[i].bookkeeper == nullptr) {
      link(store, outside(Role::bookie, "Bookies", resource.spec.bookkeeper_uri), "");
    }
    const effective::IndexedServer* stores = run_.servers.indexed(resource.document, Component::segment_store);
    link(store, outside(Role::storage, "Long-term storage", stores == nullptr ? "" : stores->storage.written), "");
  }

  // What this run does not make; two that use the same have it in common.
  std::size_t outside(Role role, std::string title, const std::optional<std::string>& name) {
    const std::string& given = value_or_empty(name);
    const auto [place, is_new] = outside_.try_emplace({role, given}, topology_.parts.size());
    if (is_new) topology_.parts.push_back({role, std::move(title), masked_message(given), "", "", "", "", {}, {}, {}});
    return place->second;
  }

  // What is said first of two parts holds.
  void link(std::size_t from, std::size_t to, std::string ports) {
    if (linked_.emplace(from, to).second) topology_.links.push_back({from, to, std::move(ports)});
  }

  void drop_clients() {
    topology_.parts.erase(topology_.parts.begin());
    for (Link& link : topology_.links) {
      --link.from;
      --link.to;
    }
  }

  const Run& run_;
  std::map<const Document*, std::vector<const Node*>> nodes_;                           // by their resources
  std::map<const Document*, std::string> names_;                                        // of the resources
  std::map<std::pair<const Document*, Component>, std::vector<const Node*>> services_;  // By the servers that they select.
  Topology topology_;
  std::vector<Group> groups_;  // parallel to the parts that are made here, which come first
  std::map<std::pair<const Document*, Role>, std::size_t> parts_;
  std::map<std::string, std::size_t> selected_;  // the part that a selection finds
  std::map<std::pair<Role, std::string>, std::size_t> outside_;
  std::set<std::pair<std::size_t, std::size_t>> linked_;
};

}  // namespace

std::string_view role_name(Role role) {
  switch (role) {
    case Role::clients: return "clients";
    case Role::controller: return "controller";
    case Role::segment_store: return "segmentStore";
    case Role::auto_recovery: return "autoRecovery";
    case Role::bookie: return "bookie";
    case Role::zookeeper: return "zookeeper";
    case Role::storage: return "longTermStorage";
  }
  return {};
}

Topology topology_of(const Run& run) { return TopologyMaker(run).make(); }

std::string title_of(const Topology& topology) {
  const auto has = [&](Role role) {
    return std::ranges::any_of(topology.parts, [&](const Part& part) { return part.role == role && !part.workload.empty(); });
  };
  if (has(Role::controller)) return "Pravega deployment";
  return has(Role::bookie) ? "BookKeeper cluster" : "ZooKeeper ensemble";
}

Value value_of(const Topology& topology) {
  Value::List parts;
  for (const Part& part : topology.parts) {
    Value::List pods;
    for (const Pod& pod : part.pods) pods.push_back(Value::map({{"name", pod.name}, {"zone", pod.zone}}));
    Value::List volumes;
    for (const Volume& volume : part.volumes) volumes.push_back(Value::map({{"name", volume.name}, {"size", volume.size}}));
    Value::List services;
    for (const Service& service : part.services) {
      services.push_back(Value::map({{"name", service.name}, {"type", service.type}, {"ports", service.ports}}));
    }
    parts.push_back(Value::map({{"role", role_name(part.role)},
                                {"name", part.name},
                                {"workload", part.workload},
                                {"image", part.image},
                                {"placement", part.placement},
                                {"pods", Value(std::move(pods))},
                                {"volumes", Value(std::move(volumes))},
                                {"services", Value(std::move(services))}}));
  }
  Value::List links;
  for (const Link& link : topology.links) {
    links.push_back(
        Value::map({{"from", static_cast<std::int64_t>(link.from)}, {"to", static_cast<std::int64_t>(link.to)}, {"ports", link.ports}}));
  }
  return Value::map({{"parts", Value(std::move(parts))}, {"links", Value(std::move(links))}});
}

}  // namespace pvg::topology

#include "survival/survival_stack.h"

#include <algorithm>
#include <map>
#include <numeric>

#include "effective/rendered_servers.h"
#include "kubernetes/encode.h"
#include "survival/placement_facts.h"

namespace pvg::survival {

namespace {

// One StatefulSet or Deployment: its pods, and how they are placed.
struct Set {
  std::int32_t count = 0;
  PlacementFacts placement;
};

Value pod_template_of(const kube::PodTemplate& pod) { return pod.merged.is_null() ? kube::pod_template_value(pod) : pod.merged; }

// By the resources that they are made of.
using Workloads = std::multimap<const Document*, const Node*>;

Workloads workloads_by_resource(const Graph& graph) {
  Workloads out;
  for (const Node& node : graph.nodes) {
    if (node.role == Role::workload) out.emplace(node.origin, &node);
  }
  return out;
}

// The workload's object, which holds the user's partial template too.
Set set_of(const WorkloadModel& workload, Component component, const Workloads& workloads, const Platform& platform) {
  const auto [begin, end] = workloads.equal_range(workload.origin);
  for (auto at = begin; at != end; ++at) {
    const Node& node = *at->second;
    if (node.component != component || kube::metadata(node.object).name != workload.name) continue;
    // An overlay may have written another number than the resource has.
    const auto scheduled = [&](const std::optional<std::int32_t>& written, const kube::PodTemplate& pod) {
      Set out{node.overlaid.is_null() ? fewest_replicas(workload) : written.value_or(fewest_replicas(workload)),
              placement_facts(pod_template_of(pod), platform.zones)};
      if (out.placement.apart_in_zones && out.placement.zones > 0) out.count = std::min(out.count, out.placement.zones);
      return out;
    };
    if (const auto* set = std::get_if<kube::StatefulSet>(&node.object)) {
      return scheduled(set->replicas, set->pod);
    }
    if (const auto* deployment = std::get_if<kube::Deployment>(&node.object)) {
      return scheduled(deployment->replicas, deployment->pod);
    }
  }
  return {};
}

using Sets = std::vector<Set>;

std::int32_t count_of(const Sets& sets) {
  return std::accumulate(sets.begin(), sets.end(), 0, [](std::int32_t sum, const Set& set) { return sum + set.count; });
}

template <typename Test>
bool all(const Sets& sets, Test test) {
  return !sets.empty() && std::all_of(sets.begin(), sets.end(), test);
}

bool are_apart(const Sets& sets) {
  return all(sets, [](const Set& set) { return set.placement.apart_on_hosts; });
}

// How many are in each zone: sets that are bound to one each, or one set that is spread over the zones that it may use.
std::vector<std::int32_t> zones_of(const Sets& sets) {
  if (sets.size() == 1 && sets.front().placement.even_over_zones && sets.front().placement.zones > 0) {
    return spread_evenly(sets.front().count, sets.front().placement.zones);
  }
  if (!all(sets, [](const Set& set) { return !set.placement.zone.empty(); })) return {};
  std::vector<std::string> names;
  std::vector<std::int32_t> out;
  for (const Set& set : sets) {
    const auto found = std::find(names.begin(), names.end(), set.placement.zone);
    if (found == names.end()) {
      names.push_back(set.placement.zone);
      out.push_back(set.count);
    } else {
      out[static_cast<std::size_t>(found - names.begin())] += set.count;
    }
  }
  return out;
}

// An even spread says something only when the number of nodes is known, at least from below.
Pods pods_of(const Sets& sets, std::int32_t nodes) {
  Pods out;
  out.count = count_of(sets);
  out.zones = zones_of(sets);
  out.one_per_zone = all(sets, [](const Set& set) { return set.placement.apart_in_zones; });
  if (sets.size() == 1) out.allowed_zones = sets.front().placement.zones;
  out.per_node = out.count;
  if (!out.zones.empty()) out.per_node = *std::max_element(out.zones.begin(), out.zones.end());
  if (are_apart(sets)) out.per_node = std::min(out.count, 1);
  const bool even = sets.size() == 1 && sets.front().placement.even_over_hosts;
  if (even && nodes > 0) out.per_node = std::min(out.per_node, (out.count + nodes - 1) / nodes);
  out.has_node_rule = even || are_apart(sets);
  return out;
}

struct Parts {
  Sets bookies;
  Sets zookeeper;
  Sets segment_stores;
  Sets controllers;
};

// Nodes that must be there for all pods to run.
std::int32_t nodes_of(const Platform& platform, const Parts& parts) {
  if (platform.nodes) return *platform.nodes;
  std::int32_t out = 0;
  for (const Sets* sets : {&parts.bookies, &parts.zookeeper, &parts.segment_stores, &parts.controllers}) {
    if (are_apart(*sets)) out = std::max(out, count_of(*sets));
  }
  return out;
}

Stack stack_of(const Platform& platform, const Parts& parts) {
  Stack out;
  const auto declared = static_cast<std::int32_t>(platform.zones.size());
  const std::int32_t nodes = nodes_of(platform, parts);
  out.nodes = platform.nodes;
  out.zones = declared;
  out.segment_stores = pods_of(parts.segment_stores, nodes);
  out.controllers = pods_of(parts.controllers, nodes);
  if (!parts.zookeeper.empty()) out.zookeeper = pods_of(parts.zookeeper, nodes);
  if (parts.bookies.empty()) return out;
  out.bookies = pods_of(parts.bookies, nodes);
  out.racks_known = parts.bookies.size() > 1 && !out.bookies->zones.empty();
  if (out.racks_known) out.zones = std::max(declared, static_cast<std::int32_t>(out.bookies->zones.size()));
  return out;
}

}  // namespace

std::vector<NamedStack> stacks_of(const Program& program, const Links& links, const Platform& platform, const Model& model,
                                  const Graph& graph) {
  const Workloads workloads = workloads_by_resource(graph);
  std::multimap<const Document*, const BookieModel*> sets_of_bookies;
  for (const BookieModel& set : model.bookkeeper) sets_of_bookies.emplace(set.workload.origin, &set);
  effective::RenderedServers servers(graph);
  std::vector<NamedStack> out;
  for (std::size_t i = 0; i < model.pravega.size(); ++i) {
    const PravegaModel& pravega = model.pravega[i];
    const PravegaLinks& linked = links.pravega[i];
    NamedStack named{program.pravega[i].name, program.pravega[i].namespace_, "", "", {}};
    Parts parts;
    parts.segment_stores.push_back(set_of(pravega.segment_store.workload, Component::segment_store, workloads, platform));
    parts.controllers.push_back(set_of(pravega.controller.workload, Component::controller, workloads, platform));
    if (linked.bookkeeper != nullptr) {
      named.bookkeeper = linked.bookkeeper->name;
      const auto [begin, end] = sets_of_bookies.equal_range(linked.bookkeeper->document);
      for (auto set = begin; set != end; ++set)
        parts.bookies.push_back(set_of(set->second->workload, Component::bookie, workloads, platform));
    }
    const ZookeeperModel* zookeeper = nullptr;
    if (linked.zookeeper != nullptr) {
      named.zookeeper = linked.zookeeper->name;
      zookeeper = &model.zookeeper[static_cast<std::size_t>(linked.zookeeper - program.zookeeper.data())];
      parts.zookeeper.push_back(set_of(zookeeper->workload, Component::zookeeper, workloads, platform));
    }
    named.stack = stack_of(platform, parts);
    named.stack.ledgers = servers.settings(program.pravega[i].document, Component::segment_store).ledgers;
    named.stack.lasting_zookeeper = zookeeper == nullptr || zookeeper->claim.has_value();
    out.push_back(std::move(named));
  }
  return out;
}

std::vector<NamedStack> standalone_ensembles(const Program& program, const Links& links, const Platform& platform, const Model& model,
                                             const Graph& graph) {
  const Workloads workloads = workloads_by_resource(graph);
  std::vector<NamedStack> out;
  for (std::size_t i = 0; i < model.zookeeper.size(); ++i) {
    const ZookeeperResource& resource = program.zookeeper[i];
    const auto uses_it = [&](const auto& linked) { return linked.zookeeper == &resource; };
    if (std::ranges::any_of(links.bookkeeper, uses_it) || std::ranges::any_of(links.pravega, uses_it)) continue;
    Parts parts;
    parts.zookeeper.push_back(set_of(model.zookeeper[i].workload, Component::zookeeper, workloads, platform));
    Stack stack = stack_of(platform, parts);
    stack.is_standalone = true;
    stack.lasting_zookeeper = model.zookeeper[i].claim.has_value();
    out.push_back({resource.name, resource.namespace_, "", resource.name, std::move(stack)});
  }
  return out;
}

}  // namespace pvg::survival

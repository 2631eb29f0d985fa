#include "graph/edges.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "graph/pod_index.h"
#include "graph/write_node.h"
#include "resources/limits.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

using Targets = std::set<std::pair<std::string, EdgeType>>;

void add_claims(const kube::StatefulSet& set, Targets& targets) {
  const std::int64_t pods = std::min<std::int64_t>(set.replicas.value_or(0), limits::kReplicas);
  for (const kube::ClaimTemplate& claim : set.claim_templates) {
    for (std::int32_t ordinal = 0; ordinal < pods; ++ordinal) {
      const std::string name = concat({claim.metadata.name, "-", names::pod(set.metadata.name, ordinal)});
      targets.emplace(object_id("PersistentVolumeClaim", set.metadata.namespace_, name), EdgeType::mounts);
    }
  }
}

}  // namespace

std::string object_id(std::string_view kind, std::string_view namespace_, std::string_view name) {
  return namespace_.empty() || is_cluster_scoped(kind) ? concat({kind, "/", name}) : concat({kind, "/", namespace_, "/", name});
}

std::string object_id(const Node& node) {
  const kube::ObjectMeta& meta = kube::metadata(node.object);
  return object_id(kube::kind(node.object), meta.namespace_, meta.name);
}

std::string_view edge_type_text(EdgeType type) {
  constexpr auto kNames = std::to_array<std::string_view>(
      {"mounts", "reads", "runsAs", "governedBy", "connectsTo", "binds", "grantsTo", "issues", "scales", "selects"});
  return kNames.at(static_cast<std::size_t>(type));
}

std::vector<Edge> edges_of(const Graph& graph, const UsedServices& used) {
  std::map<std::string, const Node*> by_id;
  for (const Node& node : graph.nodes) by_id.emplace(object_id(node), &node);
  const PodIndex pods(graph);
  std::vector<Edge> out;
  for (const Node& node : graph.nodes) {
    const Value tree = tree_of(node);
    const std::string& namespace_ = kube::metadata(node.object).namespace_;
    Targets targets;
    for_each_reference(tree, namespace_, [&](const Reference& one) {
      std::string id = object_id(one.kind, one.namespace_, one.name);
      if (one.type != EdgeType::connects_to || by_id.contains(id)) targets.emplace(std::move(id), one.type);
    });
    if (const auto* set = std::get_if<kube::StatefulSet>(&node.object)) add_claims(*set, targets);
    for (const Node* workload : pods.selected_by(tree)) targets.emplace(object_id(*workload), EdgeType::selects);
    for (auto [next, end] = used.equal_range(&node); next != end; ++next) targets.emplace(object_id(*next->second), EdgeType::connects_to);
    for (const auto& [id, type] : targets) {
      const auto target = by_id.find(id);
      out.push_back({&node, id, target == by_id.end() ? nullptr : target->second, type});
    }
  }
  return out;
}

}  // namespace pvg

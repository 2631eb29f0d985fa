#include "graph/broken_edges.h"

#include <map>
#include <set>
#include <string>
#include <utility>

#include "graph/edges.h"
#include "graph/write_node.h"
#include "text/trim.h"

namespace pvg {

namespace {

// Maps each ID to the object that provides it. A Certificate also provides its Secret.
std::map<std::string, const Node*> providers_in(const Graph& graph, const std::vector<Edge>& edges) {
  std::map<std::string, const Node*> out;
  for (const Node& node : graph.nodes) out.emplace(object_id(node), &node);
  for (const Edge& edge : edges) {
    if (edge.type == EdgeType::issues) out.emplace(edge.to, edge.from);
  }
  return out;
}

}  // namespace

std::vector<MapProblem> broken_edges(const Graph& generated, const Graph& overlaid) {
  const std::vector<Edge> before = edges_of(generated);
  const std::vector<Edge> after = edges_of(overlaid);
  const auto had = providers_in(generated, before);
  const auto has = providers_in(overlaid, after);
  std::vector<MapProblem> out;
  std::set<const Node*> reported;
  const auto report_removal = [&](const Node& removed, const Node& user) {
    if (!reported.insert(&removed).second) return;
    out.push_back({concat({"an overlay removes ", node_title(removed), ", but ", node_title(user), " still needs it"}),
                   "keep the object; if you create it separately, waive this warning in spec.lint.waivers of the RenderConfig"});
  };
  for (const Node& node : overlaid.nodes) {
    for_each_reference(tree_of(node), kube::metadata(node.object).namespace_, [&](const Reference& one) {
      const auto removed = had.find(object_id(one.kind, one.namespace_, one.name));
      // The audit reports a missing headless Service, with or without overlays.
      if (removed == had.end() || has.contains(removed->first) || one.is_optional || one.type == EdgeType::governed_by) return;
      report_removal(*removed->second, node);
    });
  }
  std::set<std::pair<std::string, std::string>> remaining;  // A binding can have any name, so its kind stands for it.
  const auto key = [](const Edge& edge) {
    return std::pair(edge.type == EdgeType::grants_to ? std::string(kube::kind(edge.from->object)) : object_id(*edge.from), edge.to);
  };
  for (const Edge& edge : after) remaining.insert(key(edge));
  for (const Edge& edge : before) {
    if (edge.target == nullptr || !has.contains(edge.to) || remaining.contains(key(edge))) continue;
    // A segment store reads its published address from its own Service, with the permissions of its ServiceAccount.
    const bool publishes = edge.from->role == Role::external_service && edge.from->component == Component::segment_store;
    // A controller finds its peers through this Service, before it restarts for a renewed certificate.
    const bool lists_peers = edge.from->role == Role::headless_service && edge.from->component == Component::controller;
    if (!has.contains(object_id(*edge.from))) {
      if (publishes || lists_peers || edge.type == EdgeType::grants_to) report_removal(*edge.from, *edge.target);
    } else if (edge.type == EdgeType::selects) {
      out.push_back(
          {concat({"after applying the overlays, ", node_title(*edge.from), " no longer selects the pods of ", node_title(*edge.target)}),
           "change the selector and the pod labels together"});
    }
  }
  return out;
}

}  // namespace pvg

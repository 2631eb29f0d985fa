#include "graph/edges.h"

#include <algorithm>
#include <array>
#include <map>
#include <set>
#include <utility>

#include "graph/write_node.h"
#include "model/placement.h"
#include "resources/limits.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

// Returns the LabelSelector with which an object selects pods, or null.
Value pod_selector(const Value& object) {
  const std::string_view kind = object.text_at("kind");
  const Value& selector = at(object, {"spec", kind == "NetworkPolicy" ? "podSelector" : "selector"});
  if (kind == "Service") return selector.empty() ? Value() : Value::map({{"matchLabels", selector}});
  return kind == "NetworkPolicy" || kind == "PodDisruptionBudget" || kind == "PodMonitor" ? selector : Value();
}

// The workloads of a graph by the labels of their pods.
class PodIndex {
 public:
  void add(const Node& workload, const Value& labels) {
    const std::string& namespace_ = kube::metadata(workload.object).namespace_;
    labels_.emplace(&workload, labels);
    by_label_[namespace_].push_back(&workload);
    for (const Member& label : members(labels)) by_label_[key(namespace_, label)].push_back(&workload);
  }

  [[nodiscard]] std::vector<const Node*> selected(Value selector, const std::string& namespace_) {
    // Kubernetes adds this label to the pods of a StatefulSet.
    constexpr std::string_view kPodName = "statefulset.kubernetes.io/pod-name";
    const std::string pod(at(selector, "matchLabels").text_at(kPodName));
    if (!pod.empty()) selector.find("matchLabels")->erase(kPodName);
    const std::vector<const Node*>* fewest = &by_label_[namespace_];
    for (const Member& label : members(at(selector, "matchLabels"))) {
      const std::vector<const Node*>& candidates = by_label_[key(namespace_, label)];
      if (candidates.size() < fewest->size()) fewest = &candidates;
    }
    std::vector<const Node*> out;
    for (const Node* workload : *fewest) {
      const bool has_pod = pod.empty() || pod.substr(0, pod.rfind('-')) == kube::metadata(workload->object).name;
      if (has_pod && placement::selects(selector, labels_.at(workload))) out.push_back(workload);
    }
    return out;
  }

 private:
  static std::string key(std::string_view namespace_, const Member& label) {
    return concat({namespace_, " ", label.key, "=", label.value.is_string() ? label.value.string() : ""});
  }

  std::map<const Node*, Value> labels_;
  std::map<std::string, std::vector<const Node*>> by_label_;
};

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

std::vector<Edge> edges_of(const Graph& graph) {
  std::map<std::string, const Node*> by_id;
  PodIndex pods;
  for (const Node& node : graph.nodes) {
    by_id.emplace(object_id(node), &node);
    if (node.role == Role::workload || node.role == Role::size_job)
      pods.add(node, at(tree_of(node), {"spec", "template", "metadata", "labels"}));
  }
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
    if (Value selector = pod_selector(tree); selector.is_map()) {
      for (const Node* workload : pods.selected(std::move(selector), namespace_)) targets.emplace(object_id(*workload), EdgeType::selects);
    }
    for (const auto& [id, type] : targets) {
      const auto target = by_id.find(id);
      out.push_back({&node, id, target == by_id.end() ? nullptr : target->second, type});
    }
  }
  return out;
}

}  // namespace pvg

#include "graph/budgets.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <optional>
#include <utility>

#include "graph/audit_pod.h"
#include "graph/pod_index.h"
#include "graph/write_node.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg {

namespace {

struct Budget {
  const Node* node;
  std::vector<const Node*> workloads;  // It is not empty.
  std::int64_t pods = 0;               // An autoscaled workload counts with its minimum.
  std::int64_t evictions = 0;          // The count while all pods are ready.
};

// The disruption controller rounds both kinds of percentage up.
std::int64_t pods_in(const Value& amount, std::int64_t pods) {
  if (amount.kind() == Kind::integer) return std::max<std::int64_t>(amount.integer(), 0);
  std::int16_t percent = 0;
  if (amount.is_string()) std::from_chars(amount.string().data(), amount.string().data() + amount.string().size(), percent);
  return (pods * percent + 99) / 100;
}

std::int64_t allowed_evictions(const Node& node, std::int64_t pods) {
  if (const auto* generated = std::get_if<kube::PodDisruptionBudget>(&node.object)) return generated->max_unavailable;
  const Value& least = at(node.overlaid, {"spec", "minAvailable"});
  return least.is_null() ? pods_in(at(node.overlaid, {"spec", "maxUnavailable"}), pods) : pods - pods_in(least, pods);
}

std::optional<std::int32_t> stated_replicas(const Node& workload) {
  if (const auto* set = std::get_if<kube::StatefulSet>(&workload.object)) return set->replicas;
  const auto* deployment = std::get_if<kube::Deployment>(&workload.object);
  return deployment != nullptr ? deployment->replicas : 0;
}

struct BudgetRule {
  std::int64_t most;  // The number of pods that the component can spare.
  FieldPath field;
  std::string effect;
};

BudgetRule rule_for(Component component, const Budget& budget) {
  if (component == Component::zookeeper) {
    return {std::max<std::int64_t>((budget.pods - 1) / 2, 1),
            {"spec", "maxUnavailableReplicas"},
            concat({"ZooKeeper loses quorum if ", std::to_string(budget.evictions), " of its ", std::to_string(budget.pods),
                    " servers are evicted at the same time"})};
  }
  if (component == Component::bookie) {
    return {1,
            {"spec", "maxUnavailableBookkeeperReplicas"},
            "if more than one bookie is evicted at a time, entries stored only on those bookies are unreadable until one of them returns"};
  }
  return {
      std::max<std::int64_t>(budget.pods - 1, 1),
      {"spec", "pravega", component == Component::controller ? "maxUnavailableControllerReplicas" : "maxUnavailableSegmentStoreReplicas"},
      concat({"the PodDisruptionBudget allows all ", row_of(component).title,
              " to be evicted at the same time, so a node drain can stop Pravega"})};
}

std::string overlay_hint(const detail::Findings& findings, std::int64_t most) {
  return concat({"in ", findings.object_text(), ", set maxUnavailable to ", std::to_string(most), ", and do not set minAvailable"});
}

void report_no_evictions(const Budget& budget, detail::Findings& findings) {
  const Component component = budget.node->component;
  const bool is_single_server = budget.pods == 1 && (component == Component::controller || component == Component::segment_store);
  if (!budget.node->overlaid.is_null() || !is_single_server) {
    return findings.warning(Code::eviction_impossible, {"spec"},
                            findings.object_text() + " allows no evictions, so node drains block indefinitely", overlay_hint(findings, 1));
  }
  // pravega-operator allows no eviction of a single pod.
  const bool is_controller = component == Component::controller;
  const FieldPath field{"spec", "pravega", is_controller ? "controllerReplicas" : "segmentStoreReplicas"};
  findings.warning(Code::eviction_impossible, field,
                   concat({"with a single ", is_controller ? "controller" : "segment store",
                           ", the PodDisruptionBudget allows no evictions, so node drains block indefinitely"}),
                   set_hint_at(field, "2") + " or more");
}

void check_spare_pods(const Budget& budget, detail::Findings& findings) {
  const Component component = budget.workloads.front()->component;
  if (!row_of(component).is_server) return;
  BudgetRule rule = rule_for(component, budget);
  if (budget.evictions <= rule.most) return;
  findings.warning(
      Code::budget_above_quorum, rule.field, std::move(rule.effect),
      budget.node->overlaid.is_null() ? set_hint_at(rule.field, std::to_string(rule.most)) : overlay_hint(findings, rule.most));
}

// A budget that selects no rendered pod is omitted.
std::vector<Budget> budgets_of(const Graph& graph) {
  std::map<std::pair<const Document*, Component>, std::vector<const Node*>> workloads;
  std::map<std::pair<const Document*, Component>, std::int64_t> minimums;
  std::optional<PodIndex> pods;  // Without overlays, each budget belongs to the workloads of its component.
  for (const Node& node : graph.nodes) {
    if (!pods && !node.overlaid.is_null()) pods.emplace(graph);
    if (node.role == Role::workload) workloads[{node.origin, node.component}].push_back(&node);
    if (node.role == Role::autoscaler) minimums[{node.origin, node.component}] = pods_in(at(tree_of(node), {"spec", "minReplicas"}), 0);
  }
  std::vector<Budget> out;
  for (const Node& node : graph.nodes) {
    if (node.role != Role::disruption_budget) continue;
    Budget budget{&node, pods ? pods->selected_by(tree_of(node)) : std::move(workloads[{node.origin, node.component}])};
    for (const Node* workload : budget.workloads) {
      const std::optional<std::int32_t> stated = stated_replicas(*workload);
      budget.pods += stated ? *stated : std::clamp<std::int64_t>(minimums[{workload->origin, workload->component}], 1, INT32_MAX);
    }
    budget.evictions = allowed_evictions(node, budget.pods);
    if (budget.pods > 0) out.push_back(std::move(budget));
  }
  return out;
}

}  // namespace

std::vector<LintFinding> lint_budgets(const Graph& graph) {
  std::vector<LintFinding> out;
  for (const Budget& budget : budgets_of(graph)) {
    if (budget.evictions > 0) continue;
    const bool has_minimum = !at(budget.node->overlaid, {"spec", "minAvailable"}).is_null();
    out.push_back({"L07", node_title(*budget.node), has_minimum ? "spec.minAvailable" : "spec.maxUnavailable",
                   concat({has_minimum ? "minAvailable covers every pod" : "maxUnavailable is 0",
                           ", so the nodes that run these pods cannot be drained"})});
  }
  return out;
}

void check_budgets(const Graph& graph, Mode mode, Diagnostics& diagnostics) {
  std::map<const Node*, const Node*> first_budgets;
  for (const Budget& budget : budgets_of(graph)) {
    detail::Findings findings(*budget.node, mode, diagnostics);
    if (budget.evictions < 1) report_no_evictions(budget, findings);
    if (budget.evictions > 1) check_spare_pods(budget, findings);
    for (const Node* workload : budget.workloads) {
      const Node* first = first_budgets.emplace(workload, budget.node).first->second;
      if (first == budget.node) continue;
      findings.warning(Code::eviction_impossible, {"spec"},
                       concat({findings.object_text(), " selects the same pods as ", node_title(*first),
                               ", so Kubernetes rejects every eviction of them"}),
                       "remove one of the two PodDisruptionBudgets");
    }
  }
}

}  // namespace pvg

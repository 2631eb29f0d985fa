#include "plan/plain_apply.h"

#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "compare/workload_change.h"
#include "live/ownership.h"
#include "live/views.h"
#include "operations/steps.h"
#include "plan/references.h"
#include "plan/rollout_state.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

Diagnostic omission(const ComparedObject& object, std::string message) {
  return diagnostic_at(*object.node->origin, Severity::warning, Code::omitted_step, {"metadata", "name"}, std::move(message),
                       "run `pravegagen apply`, or use the operator or the Argo CD hook");
}

// Returns the consequence of omitting the step, or an empty text if Kubernetes takes that step itself. It replaces the pods of a held
// StatefulSet, unless they need new PVCs.
std::string_view omission_effect(const Action& action, const ComparedObject* before, const ComparedObject& after) {
  const Stops& stops = action.stops;
  constexpr std::string_view kOutdated = "the running pods keep their previous configuration";
  const auto* deletion = std::get_if<op::DeleteBrokenPods>(&action.operation);
  if (deletion != nullptr && deletion->includes_ready) return "";  // A change rule reports the joint restart.
  if (action.is<op::ReplacePods>()) {
    const bool needs_claims = before != nullptr && claim_templates(*before) != claim_templates(after);
    return WorkloadView(after).updates_on_delete() || needs_claims ? kOutdated : "";
  }
  if (stops.pods == Pods::surplus && stops.shrinks() && *stops.from - *stops.to > 1)
    return "several pods stop at the same time, and their clients wait longer";
  return stops.replaces_in_turn() ? kOutdated : "";
}

// Returns an empty text for an object that does no harm.
std::string_view lasting_effect(const ComparedObject& object) {
  const std::string_view type = at(object.tree, "spec").text_at("type");
  if (type == "LoadBalancer" || type == "NodePort") return "the Services keep their external addresses";
  if (object.kind == ObjectKind::autoscaler) return "the autoscalers keep overriding the replica counts";
  if (object.kind == ObjectKind::network_policy) return "the NetworkPolicies keep blocking connections";
  if (object.kind.ends_with("RoleBinding")) return "the RBAC permissions stay granted";
  return is_workload(object) ? "the pods keep running" : "";
}

// An object without marks belongs to the workload that references it. A cluster-scoped one starts with the namespace of its resource.
ClusterName owner_of_manifest(const ComparedObject& object, const RolloutInput& input) {
  const ClusterName marked = cluster_of(object);
  if (marked.kind.empty()) {
    for (const ComparedObject& user : input.before) {
      std::vector<const ComparedObject*> candidates = {&object};
      if (is_workload(user) && !take_referenced(candidates, {&user}).empty()) return cluster_of(user);
    }
  }
  const std::vector<ClusterName>& clusters = input.clusters;
  const auto found = std::ranges::find_if(clusters, [&](const ClusterName& one) {
    return one.kind == marked.kind && one.name == marked.name && object.namespace_.empty() && object.name.starts_with(one.namespace_ + "-");
  });
  return found == clusters.end() ? marked : *found;
}

}  // namespace

// A finished Job expires, and the change rules report stored data and removed custom resources.
void report_remaining_objects(const RolloutInput& input, Tool tool, Diagnostics& diagnostics) {
  if (!is_plain_apply(tool)) return;
  std::vector<const ComparedObject*> gone;
  for (const ObjectDifference& difference : input.differences) {
    const ComparedObject& object = difference.object;
    if (difference.kind == ChangeKind::removed && object.kind != ObjectKind::job && !is_data(object)) gone.push_back(&object);
  }
  if (gone.empty()) return;
  std::vector<const ComparedObject*> users;
  std::map<ClusterName, const ComparedObject*> clusters;
  for (const ComparedObject& object : input.after) clusters.emplace(cluster_of(object), users.emplace_back(&object));
  static_cast<void>(take_referenced(gone, std::move(users)));
  std::map<const Document*, ClusterName> owners;  // A cluster-scoped object lacks the namespace of its resource.
  for (const ComparedObject& object : input.before) {
    if (is_workload(object) && object.node != nullptr) owners.emplace(object.node->origin, cluster_of(object));
  }
  std::map<ClusterName, std::vector<const ComparedObject*>> remaining;
  for (const ComparedObject* object : gone)
    remaining[object->node == nullptr ? owner_of_manifest(*object, input) : owners[object->node->origin]].push_back(object);
  for (const auto& [cluster, objects] : remaining) {
    if (!clusters.contains(cluster)) continue;
    std::vector<std::string> titles;
    std::string effects;
    for (const ComparedObject* object : objects) {
      titles.push_back(title_of(*object));
      if (const std::string_view effect = lasting_effect(*object); effects.find(effect) == std::string::npos)
        effects.append("; ").append(effect);
    }
    Diagnostic warning = omission(*clusters.at(cluster), concat({"a plain apply does not delete ", join(titles, ", "), effects}));
    warning.hint = "run `pravegagen apply`, or delete these objects afterward; if your tool prunes them, name it with --for";
    diagnostics.add(std::move(warning));
  }
}

void report_omitted_steps(const RolloutInput& input, Tool tool, const std::set<ClusterName>& reported, Diagnostics& diagnostics) {
  const auto report = [&](const ComparedObject& object, std::string message) {
    if (!reported.contains(cluster_of(object))) diagnostics.add(omission(object, std::move(message)));
  };
  const ObjectIndex before(input.before);
  const ObjectIndex after(input.after);
  std::map<const ComparedObject*, bool> restarts;
  for (const ObjectDifference& difference : input.differences) {
    const ComparedObject* object = after.find(difference.object);
    restarts[object] = is_workload(difference.object) && changes_field(difference, "spec.template");
    constexpr std::string_view kDelay = "BK_lostBookieRecoveryDelay";
    if (changes_field(difference, concat({"data.", kDelay})) && !at(object->tree, {"data", kDelay}).is_null())
      report(*object, "a new lostBookieRecoveryDelay has no effect without a plan, because BookKeeper keeps it in ZooKeeper");
  }
  const bool has_order = tool == Tool::argocd || tool == Tool::kpt;
  std::map<std::string, const ComparedObject*> latest;  // The workload that has restarted last, by namespace.
  std::set<const ComparedObject*> with_omitted_step;
  Stages plan = rollout(input).stages;
  for (Stage& stage : plan.stages) {
    for (const Action* step : stage.steps()) {
      const Action& action = *step;
      const ComparedObject* object = after.find(action.object);
      if (object == nullptr) continue;
      const std::string_view effect = omission_effect(action, before.find(*object), *object);
      if (!effect.empty() && with_omitted_step.insert(object).second)
        report(*object, concat({"a plain apply omits this step of the plan: ", action.what, "; as a result, ", effect}));
      if (!action.is<op::Change>() || !std::exchange(restarts[object], false)) continue;
      if (object->node->component == Component::auto_recovery) continue;  // No client depends on it.
      const ComparedObject* first = std::exchange(latest[object->namespace_], object);
      if (first == nullptr || first->node->component == object->node->component) continue;
      if (has_order && first->node->component < object->node->component) continue;
      report(*object,
             concat({title_of(*first), " should restart before ", title_of(*object), ", but a plain apply restarts them ",
                     has_order ? "in the opposite order" : "at the same time", ", so clients can fail until both have restarted"}));
    }
  }
}

}  // namespace pvg

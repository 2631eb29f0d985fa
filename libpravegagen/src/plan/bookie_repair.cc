#include "plan/bookie_repair.h"

#include <algorithm>

#include "compare/workload_change.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/gates.h"
#include "plan/server_jobs.h"
#include "plan/workload_steps.h"

namespace pvg {

namespace {

// The new pod template must work in the existing StatefulSet, with its existing PVCs.
bool is_repairable(const Change& change) {
  if (change.before == nullptr || updates_on_delete(change.after->tree) || !replicas_of(*change.after)) return false;
  const bool is_parallel = change.before->kind == "StatefulSet" && !is_ordered(*change.before);
  if (change.after->node->component != Component::bookie && !is_parallel) return false;
  const ObjectDifference& difference = *change.difference;
  return !changes_field(difference, "spec.selector") && !changes_field(difference, "spec.serviceName") &&
         claim_templates(*change.before) == claim_templates(*change.after) &&
         at(change.before->tree, {"metadata", "labels"}).text_at("app.kubernetes.io/managed-by") == "pravegagen";
}

bool cannot_start(const Value& pod) {
  return std::ranges::any_of(items(at(pod, {"status", "containerStatuses"})), [](const Value& container) {
    const std::string_view reason = at(container, {"state", "waiting"}).text_at("reason");
    return !reason.empty() && reason != "ContainerCreating" && reason != "PodInitializing";
  });
}

bool needs_repair(const Change& change, const LiveState& live) {
  const ComparedObject* set = is_repairable(change) ? live.find(*change.before) : nullptr;
  const bool is_on_hold = is_held(change);
  const bool has_fix = changes_field(*change.difference, "spec.template");
  if (set == nullptr || (!is_on_hold && !has_fix)) return false;
  const bool has_two_revisions = at(set->tree, {"status", "currentRevision"}) != at(set->tree, {"status", "updateRevision"});
  bool follows_ready_pod = false;
  for (std::int64_t i = replicas_of(*set).value_or(1) - 1; i >= 0; --i) {
    const ServerPod server{*set, i};
    follows_ready_pod = follows_ready_pod || server.is_ready(live);
    if (server.is_ready(live)) continue;
    const ComparedObject* pod = server.live_pod(live);
    if (pod == nullptr) continue;
    // The check before a rollout tolerates the pods that the previous one broke. With RollingUpdate, no higher pod may be ready.
    const bool is_updated = has_latest_revision(pod->tree, set->tree) && live.is_between_revisions(*set);
    if (is_updated && has_fix && (is_on_hold ? !has_two_revisions : follows_ready_pod)) return true;
    if (is_on_hold && !is_updated && (has_fix || !has_latest_revision(pod->tree, set->tree)) && cannot_start(pod->tree)) return true;
    if (is_updated || (change.after->node->component != Component::bookie && !is_on_hold)) continue;
    for (const Value& container : items(at(pod->tree, {"status", "containerStatuses"}))) {
      const Value& restarts = at(container, "restartCount");
      if (restarts.kind() == Kind::integer && restarts.integer() > 0) return true;
    }
  }
  return false;
}

}  // namespace

bool add_bookie_repair(const Group& group, const RolloutState& state, Stage& stage) {
  bool repairs = false;
  for (const Change& change : group.workloads) {
    if (!needs_repair(change, state.live)) continue;
    repairs = true;
    const ComparedObject& set = *change.after;
    const WorkloadChange what = workload_change(*change.difference, *change.before, set);
    const std::int64_t replicas = what.replicas_before.value_or(1);
    grow_claims(set, what, stage);
    if (what.pods) {
      Value held = held_copy(set).tree;
      Value& spec = *held.find("spec");
      spec.set("replicas", replicas);
      spec.set("updateStrategy", Value::map({{"type", "OnDelete"}}));
      for (const std::string_view field : {"podManagementPolicy", "volumeClaimTemplates"}) {
        if (const Value* immutable = at(change.before->tree, "spec").find(field)) spec.set(field, *immutable);
      }
      stage.actions.emplace_back(steps::change(set, std::move(held))).preconditions.replicas = {replicas};
    }
    stage.actions.push_back(steps::delete_broken(set, replicas));
    stage.gates.push_back(steps::none_missing(set.namespace_, {set.name, replicas, true}));
  }
  if (!repairs) return false;
  stage.title = "Update the crash-looping pods among " + group_title(group.component, *group.origin);
  stage.risk = std::max(stage.risk, Risk::rolling);
  stage.notes.emplace_back("The pods keep their PVCs. Ready pods keep running until the next stage.");
  stage.rollback.clear();
  return true;
}

}  // namespace pvg

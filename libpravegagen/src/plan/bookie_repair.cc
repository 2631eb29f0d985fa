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

bool needs_repair(const Change& change, const LiveState& live) {
  const ComparedObject* set = is_repairable(change) ? live.find(*change.before) : nullptr;
  const bool is_held = is_held_for_repair(change);
  if (set == nullptr || (!is_held && !changes_field(*change.difference, "spec.template"))) return false;
  bool follows_ready_pod = false;
  for (std::int64_t i = replicas_of(*set).value_or(1) - 1; i >= 0; --i) {
    const ServerPod server{*set, i};
    follows_ready_pod = follows_ready_pod || server.is_ready(live);
    if (server.is_ready(live)) continue;
    if (is_held) return true;
    const ComparedObject* pod = server.live_pod(live);
    if (pod == nullptr) continue;
    // A rolling update starts at the highest ordinal. It replaces a pod that the previous update broke first only if no higher pod is
    // ready.
    const bool is_updated = has_latest_revision(pod->tree, set->tree) && live.is_between_revisions(*set);
    if (is_updated && follows_ready_pod) return true;
    if (is_updated || change.after->node->component != Component::bookie) continue;
    for (const Value& container : items(at(pod->tree, {"status", "containerStatuses"}))) {
      const Value& restarts = at(container, "restartCount");
      if (restarts.kind() == Kind::integer && restarts.integer() > 0) return true;
    }
  }
  return false;
}

}  // namespace

bool is_held_for_repair(const Change& workload) { return is_repairable(workload) && updates_on_delete(workload.before->tree); }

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
      Value held = set.tree;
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

#include "plan/bookie_repair.h"

#include <algorithm>

#include "compare/workload_change.h"
#include "plan/gates.h"
#include "plan/kubectl.h"
#include "plan/server_jobs.h"
#include "plan/workload_steps.h"

namespace pvg {

namespace {

bool updates_on_delete(const ComparedObject& set) { return at(set.tree, {"spec", "updateStrategy"}).text_at("type") == "OnDelete"; }

// The new pod template must work in the existing StatefulSet, with its existing PVCs.
bool is_repairable(const Change& change) {
  if (change.before == nullptr || change.after->node->component != Component::bookie || updates_on_delete(*change.after)) return false;
  const ObjectDifference& difference = *change.difference;
  return !changes_field(difference, "spec.selector") && !changes_field(difference, "spec.serviceName") &&
         claim_templates(*change.before) == claim_templates(*change.after) &&
         at(change.before->tree, {"metadata", "labels"}).text_at("app.kubernetes.io/managed-by") == "pravegagen";
}

bool needs_repair(const Change& change, const LiveState& live) {
  const ComparedObject* set = is_repairable(change) ? live.find(*change.before) : nullptr;
  const bool is_held = is_held_for_repair(change);
  if (set == nullptr || (!is_held && !changes_field(*change.difference, "spec.template"))) return false;
  for (std::int64_t i = 0; i < replicas_of(*set).value_or(1); ++i) {
    const ServerPod server{*set, i};
    if (server.is_ready(live)) continue;
    if (is_held) return true;
    const ComparedObject* pod = server.live_pod(live);
    if (pod == nullptr) continue;
    // A rolling update starts with the pod that the previous update broke, so that pod needs no special order.
    const bool is_updated =
        at(pod->tree, {"metadata", "labels", "controller-revision-hash"}) == at(set->tree, {"status", "updateRevision"});
    if (is_updated && live.is_between_revisions(*set)) continue;
    for (const Value& container : items(at(pod->tree, {"status", "containerStatuses"}))) {
      const Value& restarts = at(container, "restartCount");
      if (restarts.kind() == Kind::integer && restarts.integer() > 0) return true;
    }
  }
  return false;
}

}  // namespace

bool is_held_for_repair(const Change& workload) { return is_repairable(workload) && updates_on_delete(*workload.before); }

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
      stage.actions.push_back(kubectl::change(set, std::move(held)));
    }
    stage.actions.push_back(kubectl::delete_broken(set, replicas));
    wait_for_all_pods(set, replicas, stage.gates);
  }
  if (!repairs) return false;
  stage.title = "Update the crash-looping pods among " + group_title(group.component, *group.origin);
  stage.risk = std::max(stage.risk, Risk::rolling);
  stage.notes.emplace_back("The bookies keep their PVCs. Ready bookies keep running until the next stage.");
  stage.rollback.clear();
  return true;
}

}  // namespace pvg

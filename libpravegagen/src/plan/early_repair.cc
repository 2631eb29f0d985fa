#include "plan/early_repair.h"

#include <algorithm>

#include "compare/workload_change.h"
#include "health/server_settings.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/gates.h"
#include "plan/server_jobs.h"
#include "plan/workload_steps.h"

namespace pvg {

namespace {

// The new pod template must work in the existing StatefulSet, with its existing PVCs.
bool needs_repair(const Change& change, const LiveState& live) {
  if (change.before == nullptr || change.after->kind != "StatefulSet" || !live.has_down_pod(*change.after)) return false;
  const ObjectDifference& difference = *change.difference;
  const bool replaces_pods = is_held(change) || changes_field(difference, "spec.template");
  return replaces_pods && !changes_field(difference, "spec.selector") && !changes_field(difference, "spec.serviceName") &&
         claim_templates(*change.before) == claim_templates(*change.after);
}

std::int64_t lasting_members(const Change& ensemble) {
  return std::min(desired_replicas(ensemble.before->tree), desired_replicas(ensemble.after->tree));
}

bool resizes_broken_ensemble(const Change& change, const LiveState& live) {
  const ComparedObject& set = *change.after;
  if (!needs_repair(change, live)) return false;
  const std::int64_t current = desired_replicas(change.before->tree);
  // The quorum can depend on members that another program has stopped, and only the resize starts them.
  const bool has_stopped_members = live.pods_with_claims(set, current) > current;
  if (current == desired_replicas(set.tree) || has_stopped_members || live.never_ran(set)) return false;
  for (ServerPod member{set, 0}; member.ordinal < lasting_members(change); ++member.ordinal) {
    if (const ComparedObject* pod = member.live_pod(live); pod != nullptr && is_stuck(pod->tree)) return true;
  }
  return false;
}

}  // namespace

bool needs_early_repair(const Group& group, const LiveState& live) {
  if (group.component == Component::zookeeper)
    return std::ranges::any_of(group.workloads, [&](const Change& one) { return resizes_broken_ensemble(one, live); });
  return std::ranges::count_if(group.workloads, [&](const Change& one) { return is_bookies(*one.after) && needs_repair(one, live); }) > 1;
}

Stage early_repair_stage(const Group& group, const LiveState& live, Stage stage) {
  for (const Change& change : group.workloads) {
    if (!needs_repair(change, live)) continue;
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
    if (group.component == Component::zookeeper)
      stage.gates.push_back(steps::none_missing(set.namespace_, {set.name, lasting_members(change), true}));
  }
  stage.title = "Update the pods that are down among " + group_title(group.component, *group.origin);
  stage.notes.emplace_back("The pods keep their PVCs. Ready pods keep running until the next stage.");
  stage.rollback.clear();
  return stage;
}

}  // namespace pvg

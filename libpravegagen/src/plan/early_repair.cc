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

bool shrinks_broken_ensemble(const Change& change, const LiveState& live) {
  if (change.after->node->component != Component::zookeeper || !needs_repair(change, live) || live.never_ran(*change.after)) return false;
  const std::int64_t remaining = desired_replicas(change.after->tree);
  if (remaining >= desired_replicas(change.before->tree)) return false;
  for (ServerPod member{*change.after, 0}; member.ordinal < remaining; ++member.ordinal) {
    if (const ComparedObject* pod = member.live_pod(live); pod != nullptr && is_stuck(pod->tree)) return true;
  }
  return false;
}

}  // namespace

bool add_early_repair(const Group& group, const RolloutState& state, Stage& stage) {
  const auto is_broken_zone = [&](const Change& one) { return is_bookies(*one.after) && needs_repair(one, state.live); };
  if (std::ranges::count_if(group.workloads, is_broken_zone) < 2 && !shrinks_broken_ensemble(group.workloads.front(), state.live))
    return false;
  for (const Change& change : group.workloads) {
    if (!needs_repair(change, state.live)) continue;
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
  }
  stage.title = "Update the pods that are down among " + group_title(group.component, *group.origin);
  stage.notes.emplace_back("The pods keep their PVCs. Ready pods keep running until the next stage.");
  stage.rollback.clear();
  return true;
}

}  // namespace pvg

#include "plan/rollout.h"

#include <algorithm>
#include <set>
#include <utility>

#include "change/volumes.h"
#include "compare/object_shapes.h"
#include "compare/server_defaults.h"
#include "compare/workload_change.h"
#include "health/live_state.h"
#include "health/server_settings.h"
#include "live/views.h"
#include "operations/steps.h"
#include "plan/bookie_removal.h"
#include "plan/replacement.h"
#include "plan/rollout_state.h"
#include "plan/server_jobs.h"
#include "plan/stream_stages.h"
#include "text/trim.h"

namespace pvg {

namespace {

void treat_as_absent(const ComparedObject& workload, RolloutInput& input) {
  const auto is_same = [&](const ComparedObject& object) { return object_key(object) == object_key(workload); };
  std::erase_if(input.before, is_same);
  std::erase_if(input.state, is_same);
  std::erase_if(input.differences, [&](const ObjectDifference& one) { return is_same(one.object); });
  input.differences.push_back({ChangeKind::added, workload, {}, {}});
}

// Treats a workload that is being deleted as absent. Its creation waits for the deletion.
void omit_terminating(RolloutInput& input, const LiveState& live) {
  for (const ComparedObject& workload : input.after) {
    const ComparedObject* same = is_workload(workload) ? live.find(workload) : nullptr;
    if (same != nullptr && ObjectView(same).is_being_deleted()) treat_as_absent(workload, input);
  }
}

// Segment stores hand containers to each other, so a rolling update would use the old and the new location of the data at once. This
// treats the StatefulSets of RolloutInput::moved_storage as absent, and returns them.
std::vector<ComparedObject> omit_moved_stores(RolloutInput& input) {
  std::vector<ComparedObject> out;
  for (const ComparedObject& set : input.after) {
    const bool is_store = set.kind == ObjectKind::stateful_set && set.node->component == Component::segment_store;
    if (!is_store || std::ranges::count(input.moved_storage, cluster_of(set)) == 0 || ObjectIndex(input.before).find(set) == nullptr)
      continue;
    omit_with_pods(set, input);
    out.push_back(set);
  }
  return out;
}

// Adds the stage that deletes these StatefulSets with their pods, before their configuration changes.
void stop_moved_stores(const std::vector<ComparedObject>& sets, Stages& stages) {
  if (sets.empty()) return;
  Stage stage = new_stage(Component::segment_store, "Stop all segment stores before their data moves");
  stage.disrupt(
      "Clients cannot connect until the new segment stores run. Data that reaches the old location after your copy is lost, so copy it "
      "while the segment stores are stopped.");
  for (const ComparedObject& set : sets) {
    stage.actions.push_back(steps::remove_with_pods(set));
    stages.forget_expected(set);
  }
  stages.stages.insert(std::ranges::find(stages.stages, stage.component, &Stage::component), stage);
}

// A new placement is meant for the pods that remain after a scale-down. The departing pods might not fit it: for example, the anti-affinity
// becomes required once there are no more bookies than nodes. The scale-down therefore comes first.

void keep_placement(const Value& old_pod, Value& pod) {
  for (const std::string_view field : kPlacementFields) {
    pod.erase(field);
    if (const Value* old = old_pod.find(field)) pod.set(field, *old);
  }
  for (Value& container : pod.find("containers")->items()) {
    for (const Value& old : items(at(old_pod, "containers"))) {
      if (old.text_at("name") != container.text_at("name")) continue;
      for (const Member& request : members(at(old, {"resources", "requests"}))) {
        if (!is_growth({ChangeKind::changed, {}, {}, request.value, at(container, {"resources", "requests", request.key})})) continue;
        member_at(container, "resources.requests")->set(request.key, request.value);
      }
    }
  }
}

// The new placement can be the fix for such a pod.
bool has_unschedulable_pod(const ComparedObject& set, std::int64_t replicas, const LiveState& live) {
  for (std::int64_t i = 0; i < replicas; ++i) {
    const ComparedObject* pod = ServerPod{set, i}.live_pod(live);
    if (PodView(pod).is_unschedulable()) return true;
  }
  return false;
}

// Bookies are removed only after their clients are updated, and those can depend on the other changes to the bookies. This function
// therefore takes only the placement out of `input`. It returns the input for a second rollout, which applies that placement.
RolloutInput postpone_bookie_placement(RolloutInput& input, const LiveState& live) {
  const ObjectIndex before(input.before);
  const ObjectIndex after(input.after);
  std::set<std::string> shrinking;
  for (const ComparedObject& old : input.before) {
    const ComparedObject* set = after.find(old);
    // A bookie that another program has stopped can have to start again for its removal.
    if (is_bookies(old) && (set == nullptr ? 0 : WorkloadView(set).replicas()) < live.pods_with_claims(old, WorkloadView(old).replicas()))
      shrinking.insert(peer_key(old));
  }
  RolloutInput second;
  for (ComparedObject& set : input.after) {
    if (!is_bookies(set) || !shrinking.contains(peer_key(set))) continue;
    second.after.push_back(set);
    const ComparedObject* old = before.find(set);
    std::vector<ObjectDifference> own;
    if (old != nullptr) compare_again(*old, set, own);
    // The old rules can select pods by labels that a new selector replaces.
    if (old != nullptr && std::ranges::any_of(own, changes_placement) && !changes_field(own.front(), "spec.selector") &&
        !has_unschedulable_pod(set, std::min(WorkloadView(set).replicas(), WorkloadView(old).replicas()), live)) {
      keep_placement(at(old->tree, {"spec", "template", "spec"}), *member_at(set.tree, "spec.template.spec"));
      compare_again(*old, set, input.differences);
      compare_again(set, second.after.back(), second.differences);
    }
    second.before.push_back(set);
  }
  return second;
}

}  // namespace

void compare_again(const ComparedObject& before, const ComparedObject& after, std::vector<ObjectDifference>& differences) {
  const std::string key = object_key(after);
  auto place = std::ranges::find_if(differences, [&](const ObjectDifference& one) { return object_key(one.object) == key; });
  if (place != differences.end()) place = differences.erase(place);
  std::vector<ObjectDifference> found = filled_differences({before}, {after});
  if (!found.empty()) differences.insert(place, std::move(found.front()));
}

// Each preparation takes its work out of `rest`, so that the stages of the components see a cluster without that complication.
Rollout rollout(const RolloutInput& input) {
  const LiveState live(input.state);
  Stages out;
  RolloutInput rest = input;
  out.accepts_missing_pods = std::ranges::count(input.accepted, kAcceptMissingPods) > 0;
  omit_terminating(rest, live);
  std::vector<Stage> streams = take_stream_stages(rest, live);
  const std::vector<ComparedObject> stopped = omit_moved_stores(rest);
  add_replacements(rest, live, out);
  const std::vector<Stage> after_bookies = abandon_changes(rest, live, out);
  const RolloutInput placement = postpone_bookie_placement(rest, live);
  prepare_replacements(input, rest.after, live, out);
  out = plan_components(rest, std::move(out), after_bookies);
  if (!placement.differences.empty()) out = plan_components(placement, std::move(out), {});
  add_orphan_replacements(input, live, out);
  stop_moved_stores(stopped, out);
  // Only the first expectation of an object describes the state in which a script starts.
  std::set<std::string> expected;
  std::erase_if(out.expected, [&](const Expected& one) { return !expected.insert(object_key(one.object)).second; });
  return {std::move(out), std::move(streams)};
}

bool changes_placement(const ObjectDifference& workload) {
  const auto is_changed = [&](std::string_view field) { return changes_field(workload, concat({"spec.template.spec.", field})); };
  return std::ranges::any_of(kPlacementFields, is_changed) || std::ranges::any_of(workload.fields, [](const FieldChange& field) {
           return field.path.starts_with("spec.template.") && field.path.find(".resources.requests") != std::string::npos &&
                  is_growth(field);
         });
}

void omit_with_pods(const ComparedObject& set, RolloutInput& input) {
  treat_as_absent(set, input);
  std::erase_if(input.state, [&](const ComparedObject& pod) {
    return pod.kind == ObjectKind::pod && pod.namespace_ == set.namespace_ && change::has_numbered_name(pod, set.name);
  });
}

}  // namespace pvg

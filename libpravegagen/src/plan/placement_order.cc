#include "plan/placement_order.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>

#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "health/server_settings.h"
#include "operations/live_fields.h"
#include "plan/gates.h"
#include "plan/server_jobs.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::array<std::string_view, 4> kPlacementFields = {"affinity", "nodeSelector", "tolerations", "topologySpreadConstraints"};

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
    if (pod != nullptr && condition_of(pod->tree, "PodScheduled").text_at("status") == "False") return true;
  }
  return false;
}

}  // namespace

bool changes_placement(const ObjectDifference& workload) {
  const auto is_changed = [&](std::string_view field) { return changes_field(workload, concat({"spec.template.spec.", field})); };
  return std::ranges::any_of(kPlacementFields, is_changed) || std::ranges::any_of(workload.fields, [](const FieldChange& field) {
           return field.path.starts_with("spec.template.") && field.path.find(".resources.requests") != std::string::npos &&
                  is_growth(field);
         });
}

bool repels_new_pods(const ComparedObject& before, const ComparedObject& after, const LiveState& live) {
  const auto rules = [](const Value& pod) {
    return at(pod, {"spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"});
  };
  if (after.kind != "StatefulSet") return false;
  const Value wanted = rules(at(after.tree, {"spec", "template"}));
  const Value old = rules(at(before.tree, {"spec", "template"}));
  // An interrupted rolling update replaces the first pod last.
  const ComparedObject* first = live.is_between_revisions(after) ? ServerPod{after, 0}.live_pod(live) : nullptr;
  return (!old.empty() && !(old == wanted)) || (first != nullptr && wanted.empty() && !rules(first->tree).empty());
}

RolloutInput postpone_bookie_placement(RolloutInput& input, const LiveState& live) {
  const ObjectIndex before(input.before);
  const ObjectIndex after(input.after);
  std::set<std::string> shrinking;
  for (const ComparedObject& old : input.before) {
    const ComparedObject* set = after.find(old);
    // A bookie that another program has stopped can have to start again for its removal.
    if (is_bookies(old) && (set == nullptr ? 0 : desired_replicas(set->tree)) < live.pods_with_claims(old, desired_replicas(old.tree)))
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
        !has_unschedulable_pod(set, std::min(desired_replicas(set.tree), desired_replicas(old->tree)), live)) {
      keep_placement(at(old->tree, {"spec", "template", "spec"}), *member_at(set.tree, "spec.template.spec"));
      compare_again(*old, set, input.differences);
      compare_again(set, second.after.back(), second.differences);
    }
    second.before.push_back(set);
  }
  return second;
}

}  // namespace pvg

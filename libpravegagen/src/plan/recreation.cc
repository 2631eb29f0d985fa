#include "plan/recreation.h"

#include <algorithm>
#include <utility>

#include "change/volumes.h"
#include "compare/ownership.h"
#include "operations/live_fields.h"
#include "operations/steps.h"

namespace pvg {

namespace {

void treat_as_absent(const ComparedObject& workload, RolloutInput& input) {
  const auto is_same = [&](const ComparedObject& object) { return object_key(object) == object_key(workload); };
  std::erase_if(input.before, is_same);
  std::erase_if(input.state, is_same);
  std::erase_if(input.differences, [&](const ObjectDifference& one) { return is_same(one.object); });
  input.differences.push_back({ChangeKind::added, workload, {}, {}});
}

}  // namespace

void omit_terminating(RolloutInput& input, const LiveState& live) {
  for (const ComparedObject& workload : input.after) {
    const ComparedObject* same = is_workload(workload) ? live.find(workload) : nullptr;
    if (same != nullptr && is_being_deleted(same->tree)) treat_as_absent(workload, input);
  }
}

void omit_with_pods(const ComparedObject& set, RolloutInput& input) {
  treat_as_absent(set, input);
  std::erase_if(input.state, [&](const ComparedObject& pod) {
    return pod.kind == "Pod" && pod.namespace_ == set.namespace_ && change::has_numbered_name(pod, set.name);
  });
}

std::vector<ComparedObject> omit_moved_stores(RolloutInput& input) {
  std::vector<ComparedObject> out;
  for (const ComparedObject& set : input.after) {
    const bool is_store = set.kind == "StatefulSet" && set.node->component == Component::segment_store;
    if (!is_store || std::ranges::count(input.moved_storage, cluster_of(set)) == 0 || ObjectIndex(input.before).find(set) == nullptr)
      continue;
    omit_with_pods(set, input);
    out.push_back(set);
  }
  return out;
}

void stop_moved_stores(const std::vector<ComparedObject>& sets, Stages& stages) {
  if (sets.empty()) return;
  Stage stage;
  stage.title = "Stop all segment stores before their data moves";
  stage.component = component_text(Component::segment_store);
  stage.disrupt(
      "Clients cannot connect until the new segment stores run. Data that reaches the old location after your copy is lost, so copy it "
      "while "
      "the segment stores are stopped.");
  for (const ComparedObject& set : sets) {
    stage.actions.push_back(steps::remove_with_pods(set));
    std::erase_if(stages.expected, [&](const Expected& one) { return object_key(named_object(one.object)) == object_key(set); });
  }
  stages.stages.insert(std::ranges::find(stages.stages, stage.component, &Stage::component), stage);
}

}  // namespace pvg

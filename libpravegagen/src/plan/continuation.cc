#include "plan/continuation.h"

#include <set>
#include <string>
#include <utility>

namespace pvg {

namespace {

ComparedObject object_of(const Step& step, Value tree = {}) {
  return {step.api_version, step.kind, step.namespace_, step.name, nullptr, std::move(tree)};
}

// kubectl::run_job's: one of an earlier time goes, then it is made, then it is waited for.
void keep_jobs(const LiveState& live, std::vector<Action>& actions) {
  for (std::size_t i = 0; i + 1 < actions.size(); ++i) {
    const Step& step = actions[i].step;
    const Action& next = actions[i + 1];
    const bool is_made_anew = step.operation == Operation::remove && step.kind == "Job" && next.step.operation == Operation::apply;
    if (!is_made_anew || !live.is_under_way(object_of(step, next.manifests.front()))) continue;
    const auto at = actions.begin() + static_cast<std::ptrdiff_t>(i);
    actions.erase(at, at + 2);
  }
}

// Without this, a client that stops after every write would repeat the annotation and never reach the next action.
bool sets_existing_annotation(const LiveState& live, const Step& step) {
  const Value::Map& annotations = members(at(step.details, {"patch", "metadata", "annotations"}));
  const ComparedObject* object = annotations.size() == 1 ? live.find(object_of(step)) : nullptr;
  return object != nullptr && !annotations.front().value.is_null() &&
         at(object->tree, {"metadata", "annotations", annotations.front().key}) == annotations.front().value;
}

}  // namespace

void continue_from(const LiveState& live, Stages& stages) {
  if (!stages.stages.empty()) {
    std::vector<Action>& actions = stages.stages.front().actions;
    keep_jobs(live, actions);
    std::erase_if(actions, [&](const Action& action) { return sets_existing_annotation(live, action.step); });
  }
  std::set<std::string> gone;  // who has the name later is another one
  for (Stage& stage : stages.stages) {
    for (std::vector<Action>* actions : {&stage.actions, &stage.gates}) {
      for (Action& action : *actions) {
        const ComparedObject object = object_of(action.step);
        const std::string key = object_key(object);
        // An earlier stage can replace a pod, so its UID would be outdated.
        if (!gone.contains(key) && object.kind != "Pod") action.step.uid = live.uid_of(object);
        if (action.step.operation == Operation::remove || action.step.operation == Operation::orphan) gone.insert(key);
      }
    }
  }
}

}  // namespace pvg

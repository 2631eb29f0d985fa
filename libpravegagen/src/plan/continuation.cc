#include "plan/continuation.h"
#include "operations/steps.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

namespace pvg {

namespace {

// steps::run_job() deletes a previous Job and then creates it. Both actions are dropped if the live Job does the same work.
void keep_jobs(const LiveState& live, std::vector<Action>& actions) {
  for (std::size_t i = 0; i + 1 < actions.size(); ++i) {
    if (!actions[i].is<op::Delete>() || actions[i].object.kind != "Job" || !actions[i + 1].is<op::Apply>()) continue;
    ComparedObject job = named_object(actions[i].object);
    job.tree = actions[i + 1].manifests()->objects.front();
    if (!live.is_under_way(job)) continue;
    const auto at = actions.begin() + static_cast<std::ptrdiff_t>(i);
    actions.erase(at, at + 2);
  }
}

// Without this, a client that stops after every write would repeat the annotation and never reach the next action.
bool sets_existing_annotations(const LiveState& live, const Action& action) {
  const auto* patch = std::get_if<op::Patch>(&action.operation);
  const ComparedObject* object = live.find(named_object(action.object));
  if (patch == nullptr || object == nullptr) return false;
  const Value::Map& annotations = members(at(patch->patch, {"metadata", "annotations"}));
  return !annotations.empty() && std::ranges::all_of(annotations, [&](const Member& one) {
    return !one.value.is_null() && at(object->tree, {"metadata", "annotations", one.key}) == one.value;
  });
}

}  // namespace

void continue_from(const LiveState& live, Stages& stages) {
  if (!stages.stages.empty()) {
    std::vector<Action>& actions = stages.stages.front().actions;
    std::erase_if(actions, [&](const Action& action) { return sets_existing_annotations(live, action); });
    keep_jobs(live, actions);
  }
  std::set<std::string> gone;  // who has the name later is another one
  for (Stage& stage : stages.stages) {
    for (std::vector<Action>* actions : {&stage.actions, &stage.gates}) {
      for (Action& action : *actions) {
        const ComparedObject object = named_object(action.object);
        const std::string key = object_key(object);
        for (const Value& created : action.is<op::Apply>() ? action.manifests()->objects : Value::List()) {
          ObjectRef name = reference_of(created);
          name.namespace_ = object.namespace_;
          gone.insert(object_key(named_object(name)));
        }
        // An earlier stage can replace a pod, so its UID would be outdated.
        if (!gone.contains(key) && object.kind != "Pod") action.object.uid = live.uid_of(object);
        // The new count is accepted only for a resumed script that cannot recognize the new StatefulSet by its UID.
        if (action.is<op::Orphan>() && !action.object.uid.empty() && action.preconditions.replicas.size() > 1)
          action.preconditions.replicas.pop_back();
        if (action.is<op::Delete>() || action.is<op::Orphan>()) gone.insert(key);
      }
    }
  }
}

}  // namespace pvg

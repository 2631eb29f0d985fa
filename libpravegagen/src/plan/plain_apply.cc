#include "plan/plain_apply.h"

#include <map>
#include <string>
#include <utility>

#include "compare/workload_change.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/group_stages.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

Diagnostic omission(const ComparedObject& object, std::string message) {
  return diagnostic_at(*object.node->origin, Severity::warning, Code::omitted_step, {"metadata", "name"}, std::move(message),
                       "run `pravegagen apply`, or use the operator or the Argo CD hook");
}

// Kubernetes replaces the pods of a held StatefulSet itself, unless they need new PVCs.
bool is_extra_step(const Action& action, const ComparedObject* before, const ComparedObject& after) {
  if (action.is<op::ReplacePods>())
    return updates_on_delete(after.tree) || (before != nullptr && claim_templates(*before) != claim_templates(after));
  return action.is<op::Restart>() || (action.is<op::Scale>() && action.preconditions.replicas.size() > 1);
}

}  // namespace

std::optional<Diagnostic> omitted_by_plain_apply(const RolloutInput& input, Tool tool) {
  const ObjectIndex before(input.before);
  const ObjectIndex after(input.after);
  std::map<const ComparedObject*, bool> restarts;
  for (const ObjectDifference& difference : input.differences) {
    const ComparedObject* object = after.find(difference.object);
    restarts[object] = is_workload(difference.object) && changes_field(difference, "spec.template");
    constexpr std::string_view kDelay = "BK_lostBookieRecoveryDelay";
    if (changes_field(difference, concat({"data.", kDelay})) && !at(object->tree, {"data", kDelay}).is_null())
      return omission(*object, "a new lostBookieRecoveryDelay has no effect without a plan, because BookKeeper keeps it in ZooKeeper");
  }
  const bool has_order = tool == Tool::argocd || tool == Tool::kpt;
  std::map<std::string, const ComparedObject*> latest;  // The workload that has restarted last, by namespace.
  const Stages plan = rollout(input);
  for (const Stage& stage : plan.stages) {
    for (const std::vector<Action>* actions : {&stage.actions, &stage.gates}) {
      for (const Action& action : *actions) {
        const ComparedObject* object = after.find(named_object(action.object));
        if (object == nullptr) continue;
        if (is_extra_step(action, before.find(*object), *object))
          return omission(*object, "a plain apply omits this step of the plan: " + action.what);
        if (!action.is<op::Change>() || !std::exchange(restarts[object], false)) continue;
        if (object->node->component == Component::auto_recovery) continue;  // No client depends on it.
        const ComparedObject* first = std::exchange(latest[object->namespace_], object);
        if (first == nullptr || first->node->component == object->node->component) continue;
        if (has_order && first->node->component < object->node->component) continue;
        return omission(*object, concat({title_of(*first), " should restart before ", title_of(*object),
                                         ", but a plain apply restarts them ", has_order ? "in the opposite order" : "at the same time"}));
      }
    }
  }
  return std::nullopt;
}

}  // namespace pvg

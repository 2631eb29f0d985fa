#include "plan/guard_permits.h"

#include <string>
#include <string_view>
#include <utility>

#include "plan/kubectl.h"
#include "value/json_writer.h"

namespace pvg::guard {

namespace {

constexpr std::string_view kPermitReplicas = "pravegagen.io/permit-replicas";
constexpr std::string_view kPermitDeletion = "pravegagen.io/permit-deletion";

// A null value removes the annotation.
Value annotation_patch(std::string_view key, Value value) {
  return Value::map({{"metadata", Value::map({{"annotations", Value::map({{key, std::move(value)}})}})}});
}

Action merge_patch_action(std::string what, const ComparedObject& set, const Value& patch) {
  return {std::move(what),
          kubectl::command(set.namespace_, {"patch", kubectl::name_of(set), "--type=merge", "-p", compact_json(patch)}),
          {},
          {},
          {Operation::patch, set.api_version, set.kind, set.namespace_, set.name, {}, Value::map({{"patch", patch}})}};
}

}  // namespace

void scale_down(const ComparedObject& set, std::int64_t replicas, std::vector<Action>& actions) {
  const std::string count = std::to_string(replicas);
  const std::string title = kubectl::title_of(set);
  actions.push_back(
      merge_patch_action("Annotate " + title + " to permit the scale-down", set, annotation_patch(kPermitReplicas, Value(count))));
  Value patch = annotation_patch(kPermitReplicas, Value());
  patch.set("spec", Value::map({{"replicas", replicas}}));
  actions.push_back(merge_patch_action("Scale " + title + " to " + count + (replicas == 1 ? " pod" : " pods"), set, patch));
}

Action mark(std::string what, const ComparedObject& object, std::string_view annotation) {
  Action action = merge_patch_action(std::move(what), object, annotation_patch(annotation, Value("true")));
  action.shown = action.command;
  // The result is assigned first, so that a failure of kubectl ends the script.
  action.command = "found=$(" + kubectl::command(object.namespace_, {"get", kubectl::name_of(object), "--ignore-not-found", "-o", "name"}) +
                   ")\n[ -z \"$found\" ] || " + action.shown;
  return action;
}

Action permit_deletion(const ComparedObject& set) {
  return mark("Annotate " + kubectl::title_of(set) + " to permit its deletion", set, kPermitDeletion);
}

}  // namespace pvg::guard

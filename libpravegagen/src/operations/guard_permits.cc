#include "operations/guard_permits.h"

#include <string>

#include "operations/steps.h"

namespace pvg::guard {

namespace {

Value permit_patch(const Value& from, const Value& to) {
  return Value::map({{"metadata", Value::map({{"annotations", Value::map({{kPermitReplicas, to}, {kPermitFromReplicas, from}})}})}});
}

}  // namespace

void scale_down(const ComparedObject& set, std::int64_t from, std::int64_t to, std::vector<Action>& actions) {
  actions.push_back({"Annotate " + title_of(set) + " to permit the scale-down",
                     op::Patch{permit_patch(std::to_string(from), std::to_string(to)), to},
                     reference_of(set),
                     {.replicas = {from}}});
  Value patch = permit_patch({}, {});
  patch.set("spec", Value::map({{"replicas", to}}));
  Action& scale = actions.emplace_back(steps::scale(set, to));
  scale.operation = op::Patch{patch, to};
  scale.preconditions.replicas = {from};
}

Action revoke_permit(const ComparedObject& set) {
  return {"Remove the unused scale-down permit from " + title_of(set), op::Patch{permit_patch({}, {})}, reference_of(set)};
}

Action permit_deletion(const ComparedObject& set) {
  return steps::annotate("Annotate " + title_of(set) + " to permit its deletion", set, "pravegagen.io/permit-deletion", "true");
}

}  // namespace pvg::guard

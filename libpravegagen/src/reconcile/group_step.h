// The decisions of an operator for one group of linked custom resources (docs/operator.md).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "reconcile/next_step.h"
#include "reconcile/resource_groups.h"

namespace pvg::reconcile {

struct NamespaceState {
  Answers& answers;
  std::string name;
  std::string_view now;
  Value config;  // The spec of the RenderConfig.
  std::string config_problem;
  bool is_terminating = false;
  const std::vector<ComparedObject>& objects;  // The objects that every group needs, even an invalid one.
};

[[nodiscard]] inline std::string group_id(const ResourceGroup& group) { return resource_title(group.front().resource); }

// The writes of the step include the status of each resource.
[[nodiscard]] NextStep group_step(const ResourceGroup& group, const NamespaceState& space);

}  // namespace pvg::reconcile

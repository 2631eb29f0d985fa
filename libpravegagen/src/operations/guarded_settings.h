// The settings of ConfigMaps that `pravegagen guard` keeps from changing. Its policy and the permits of a plan use the same table.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "graph/graph.h"

namespace pvg::guard {

struct GuardedSetting {
  Component component;
  // Keys of the ConfigMap, or the text before "=" in a word of JAVA_OPTS or a line of zoo.cfg or env.sh. Earlier names take precedence.
  std::vector<std::string> names;
  std::string_view otherwise = {};
  std::string_view ends = {};  // The value is compared only up to the first of these characters.
};

[[nodiscard]] std::vector<GuardedSetting> guarded_settings();

// Whether the policy can reject this update of a ConfigMap or a workload unless it has a permit.
[[nodiscard]] bool needs_permit(Component component, const Value& before, const Value& after);

}  // namespace pvg::guard

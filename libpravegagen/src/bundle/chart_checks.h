// The template of a chart that compares a release with the live cluster.
#pragma once

#include <string>

#include "bundle/chart.h"

namespace pvg {

// Returns a template that renders nothing. It fails, with every reason, if the release would lose data or cut off clients.
// `lookup` finds nothing during `helm template`.
[[nodiscard]] std::string chart_checks(const ChartContent& content, const ChartFacts& facts);

// Returns the condition under which the NetworkPolicies of a state are rendered. Without the chart value, it is "true" or "false".
[[nodiscard]] std::string policy_condition(PolicyState state, const ChartContent& content, const ChartFacts& facts);

// Returns the object's namespace, or an empty string if the object is in the namespace of the release.
[[nodiscard]] std::string fixed_namespace(const BundleObject& object, const ChartContent& content);

}  // namespace pvg

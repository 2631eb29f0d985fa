// Evaluates wait conditions and preconditions on live objects. Each function returns Verdict::finished if its condition is met.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "execution/cluster.h"

namespace pvg::execution {

[[nodiscard]] inline bool is_met(const Outcome& outcome) { return outcome.verdict == Verdict::finished; }
[[nodiscard]] Outcome wait_for(const ObjectRef& object, std::string_view state);
[[nodiscard]] Outcome missing_object(const ObjectRef& object);
[[nodiscard]] Outcome unexpected_count(const Value& workload);

// The workload's controller has seen its latest spec.
[[nodiscard]] Outcome check_observed(const Value& workload);
[[nodiscard]] Outcome check_rollout(const Value& workload);
[[nodiscard]] Outcome check_count(const Value& workload, std::string_view field, std::string_view adjective, std::int64_t count);
[[nodiscard]] Outcome check_job(const Value& job);
[[nodiscard]] Outcome check_pods(const std::string& namespace_, const ReadyPods& required, Cluster& cluster, const Policy& policy);
// The StatefulSet of an absent pod is going to create it.
[[nodiscard]] Outcome check_pod_is_wanted(const ObjectRef& pod, Cluster& cluster);
// `object` is the live object of the action.
[[nodiscard]] Outcome check_preconditions(const Action& action, const Value& object, Cluster& cluster, const Policy& policy);

}  // namespace pvg::execution

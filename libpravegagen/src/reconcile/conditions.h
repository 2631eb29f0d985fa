// Evaluates the wait conditions of a plan (docs/plan.schema.json) on live objects.
#pragma once

#include <cstdint>
#include <functional>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "value/value.h"

namespace pvg::reconcile {

// Returns the integer at a path of keys, or 0.
[[nodiscard]] std::int64_t integer_at(const Value& value, std::initializer_list<std::string_view> keys);

[[nodiscard]] bool is_being_deleted(const Value& object);
[[nodiscard]] bool is_pod_ready(const Value& pod);
[[nodiscard]] std::string_view pod_revision(const Value& pod);

// The next two functions describe what is missing. They return an empty string if the condition is met.

// The condition is that the workload's controller has seen its latest spec.
[[nodiscard]] std::string observation_state(const Value& workload);

// Evaluates any condition except "deleted" on the existing object of a wait action. `pods` returns the pods of a StatefulSet.
[[nodiscard]] std::string unmet_condition(const Value& action, const Value& object, const std::function<std::vector<Value>()>& pods);

}  // namespace pvg::reconcile

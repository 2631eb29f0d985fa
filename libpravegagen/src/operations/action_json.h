// Converts actions to and from the form of docs/plan.schema.json, without the field `command`.
#pragma once

#include <optional>

#include "operations/operation.h"

namespace pvg {

[[nodiscard]] Value action_value(Action action);
// Returns nothing for an unknown operation or wait condition.
[[nodiscard]] std::optional<Action> action_from(const Value& value);

}  // namespace pvg

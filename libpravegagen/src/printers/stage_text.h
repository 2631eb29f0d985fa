// Stages as text for people and as JSON.
#pragma once

#include <string>
#include <string_view>

#include "operations/stages.h"

namespace pvg {

[[nodiscard]] std::string stages_text(const Stages& stages);

// docs/plan.schema.json describes the result.
[[nodiscard]] Value stages_value(const Stages& stages);

}  // namespace pvg

// Stages as text for people and as JSON.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "operations/stages.h"

namespace pvg {

[[nodiscard]] std::string stages_text(const Stages& stages);

// docs/plan.schema.json describes the result.
[[nodiscard]] Value stages_value(const Stages& stages, bool with_stages = true);
// Visits the items of its member `stages`.
void for_each_stage_value(const Stages& stages, const std::function<void(Value)>& visit);

}  // namespace pvg

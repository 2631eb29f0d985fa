// An admission webhook or policy can rewrite an object in every update. A dry run shows that result, and where the live object already
// equals it, an update would change nothing.
#pragma once

#include <string_view>

#include "value/value.h"

namespace pvg {

// A live object can carry the result of a dry run of its update in this member.
inline constexpr std::string_view kAdmittedMember = "admitted";

// Gives the live object the rendered values wherever it equals the admitted one.
void undo_admission(Value& live, const Value& admitted, const Value& rendered);

}  // namespace pvg

// An object as a template of Helm: its YAML, with an expression in each slot.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "bundle/chart_values.h"
#include "bundle/slots.h"

namespace pvg {

[[nodiscard]] std::string template_text(const Value& object, const Slots& slots, const std::vector<ChartValue>& values);

// Returns the template expression, without braces, for an integer of an object.
[[nodiscard]] std::string count_expression(const Value& count, const Slots& slots, const std::vector<ChartValue>& values);

// Text that Helm is to print as it is.
[[nodiscard]] std::string literal_text(std::string_view text);

// The helper that templates call for checksums: what was computed, as long as the values are what they were then.
[[nodiscard]] std::string_view checksum_helper();

}  // namespace pvg

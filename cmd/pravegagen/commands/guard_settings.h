// The admission policies of `pravegagen guard` for versions and immutable settings.
#pragma once

#include <string>

namespace cli {

// Returns YAML documents, each of which starts with a separator.
[[nodiscard]] std::string settings_policies();

}  // namespace cli

// Reads objects that only add detail to a report, so that a failure is no error.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "compare/object_difference.h"
#include "io/connection.h"

namespace cli {

// Runs `kubectl get WORDS`. Returns nothing if kubectl fails, takes more than a few seconds, or prints anything other than objects.
[[nodiscard]] std::optional<std::vector<pvg::ComparedObject>> try_get(const Connection& connection, std::string_view namespace_,
                                                                      std::vector<std::string> words);

}  // namespace cli

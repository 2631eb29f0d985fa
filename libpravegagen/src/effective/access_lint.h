// The lint rules that depend on whether a Pravega server requires authentication.
#pragma once

#include <vector>

#include "graph/lint.h"

namespace pvg::effective {

[[nodiscard]] std::vector<LintFinding> lint_access(const std::vector<Value>& objects);

}  // namespace pvg::effective

// Prints a plan as a bash script that contains every manifest that it applies.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "operations/stages.h"

namespace pvg {

// The script stops at the first failure and says how to resume. It asks for confirmation before it deletes data.
[[nodiscard]] std::string stages_script(const Stages& stages, std::string_view purpose);

// Returns the script of one stage for an Argo Workflow. The script of the first stage also verifies Stages::expected.
[[nodiscard]] std::string workflow_script(const Stages& stages, const Stage& stage);

}  // namespace pvg

// Renders the environments of a RenderMatrix that are not selected, to find their conflicts with the selected one.
#pragma once

#include <vector>

#include "commands/commands.h"

namespace pvg {

// The sources have no settings yet. The function renders the environments at its first call, each with only its own settings.
[[nodiscard]] OtherEnvironments other_environments(std::vector<Source> sources, CompileOptions options);

}  // namespace pvg

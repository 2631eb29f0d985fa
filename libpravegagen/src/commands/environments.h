// Renders the environments of a RenderMatrix that are not selected, to find their conflicts with the selected one.
#pragma once

#include <vector>

#include "commands/commands.h"

namespace pvg {

// The sources have no settings yet. The function renders the environments at its first call, each with only its own settings.
[[nodiscard]] OtherEnvironments other_environments(std::vector<Source> sources, CompileOptions options);

// Changes the hints about settings of the base that have no effect in the selected environment, if another environment can depend on them.
void protect_shared_settings(const std::vector<Source>& sources, const CompileOptions& options, Diagnostics& diagnostics);

}  // namespace pvg

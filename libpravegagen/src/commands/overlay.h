// Applies the overlays of a run, and checks their result.
#pragma once

#include <vector>

#include "commands/passes.h"

namespace pvg {

// Returns the overlays of the RenderConfig, followed by those of the options.
[[nodiscard]] std::vector<Overlay> overlays_of(const DecodedInput& input, const CompileOptions& options);

// Returns whether overlays have run successfully.
[[nodiscard]] bool apply_overlays(Run& run, const Compilation& compilation);

void check_overlay_edges(const Run& run, const Compilation& compilation);

// Warns if both sides of a comparison read an overlay from the same file.
void check_shared_overlays(const Run& before, const Run& now, Diagnostics& diagnostics);

}  // namespace pvg

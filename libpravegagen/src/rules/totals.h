// Limits on the products of counts, which the range of a single field cannot bound (resources/limits.h).
#pragma once

#include "resources/render_config.h"
#include "resources/resource.h"
#include "text/diagnostic.h"

namespace pvg {

// Returns whether the objects and the PVCs are few enough to build them.
[[nodiscard]] bool check_totals(const Program& program, const RenderConfigSpec& config, Diagnostics& diagnostics);

void check_directory_counts(const Program& program, Diagnostics& diagnostics);

}  // namespace pvg

// Rules about the metadata of the custom resources, and about the owner of the rendered objects.
#pragma once

#include "program/render_config_read.h"
#include "resources/resource.h"
#include "schema/context.h"

namespace pvg {

void check_metadata(const Program& program, Mode mode, bool is_mode_set, bool has_default_namespace, Diagnostics& diagnostics);

// Checks spec.owner of the RenderConfig.
void check_owner(const Program& program, const RunConfig& config, Diagnostics& diagnostics);

}  // namespace pvg

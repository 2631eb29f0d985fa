// The rules for spec.autoscaling.bookie of the RenderConfig.
#pragma once

#include <optional>

#include "program/link.h"
#include "program/render_config_read.h"
#include "text/diagnostic.h"

namespace pvg {

// The RenderConfig must have that field. `without_operator` is the member of CompileOptions.
void check_bookie_autoscaling(const Program& program, const RunConfig& config, std::optional<Severity> without_operator,
                              Diagnostics& diagnostics);

}  // namespace pvg

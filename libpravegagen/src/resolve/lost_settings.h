// Warnings for settings that are lost where the user's input is combined with the generated pod template in hardened mode.
#pragma once

#include "model/model.h"
#include "program/render_config_read.h"
#include "text/diagnostic.h"

namespace pvg {

void check_lost_settings(const Model& model, const RunConfig& config, Diagnostics& diagnostics);

}  // namespace pvg

// What each image's start script and each server's configuration loader make of the container's environment and files.
#pragma once

#include "settings/server_config.h"

namespace pvg::effective {

// Fills in `jvm_options`, `properties` and `overridden`. The image and the environment must be known already.
void run_start_script(ServerConfig& server, const FindObject& find);

// A bookie reads its properties from -D options only on request, and its configuration file overrides them.
[[nodiscard]] bool reads_system_properties(const ServerConfig& bookie);

}  // namespace pvg::effective

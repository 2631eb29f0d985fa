// Evaluates Jsonnet: the overlays of every command that compiles, and the file of `pravegagen jsonnet`.
#pragma once

#include <string>
#include <vector>

#include "cli/command.h"
#include "cli/request.h"
#include "pravegagen/pravegagen.hpp"

namespace cli {

// Applies overlays by Jsonnet, in a process of its own. What a RenderConfig names is looked for from the folder of its file on.
[[nodiscard]] pvg::OverlayFunction overlay_function(const Arguments& arguments);

// Evaluates a file, or standard input if the path is "-", and prints its value as JSON. Returns the exit code.
[[nodiscard]] int print_jsonnet_value(const std::string& path, const Arguments& arguments);

}  // namespace cli

// What the commands have in common that read resources, have them compiled and print what came of it.
#pragma once

#include <string_view>

#include "cli/command.h"
#include "cli/request.h"
#include "pravegagen/pravegagen.hpp"

namespace cli {

// Messages go to standard error, the output to standard output when there was no error. The exit code is kDifferences when
// something was found.
[[nodiscard]] int print_result(const pravegagen::Result& result, const Arguments& arguments);

// Likewise, with colours for changes and troubles (colored_lines.h) where --color and the terminal want them.
[[nodiscard]] int print_colored(const pravegagen::Result& result, const Arguments& arguments);

// Performs an action of the library on the operands, and prints the result.
[[nodiscard]] int print_action(const Arguments& arguments, std::string_view action);
[[nodiscard]] int print_action(const Arguments& arguments, std::string_view action, const Request& request);

}  // namespace cli

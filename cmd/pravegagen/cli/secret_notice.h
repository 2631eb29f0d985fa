// Patches and runnable plans keep their secret values, so the command says when it has printed one.
#pragma once

#include <string_view>

#include "cli/command.h"

namespace cli {

// The notice is not a diagnostic, so --strict and the exit code ignore it.
void note_secrets(std::string_view output, const Arguments& arguments);

}  // namespace cli

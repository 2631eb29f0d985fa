// Patches and runnable plans keep their secret values, so the command says when it has printed one.
#pragma once

#include "cli/command.h"
#include "value/value.h"

namespace cli {

// The notice is not a diagnostic, so --strict and the exit code ignore it.
void note_secrets(const pvg::Value::List& printed, const Arguments& arguments);

}  // namespace cli

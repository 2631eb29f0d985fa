// Removes secrets from diagnostics before they leave the library, so that a rule does not need to know whether it quotes one.
#pragma once

#include <vector>

#include "text/diagnostic.h"

namespace pvg {

// Masks paths, messages and hints, and sets Diagnostic::secret if the source line contains a secret.
[[nodiscard]] Diagnostics masked_diagnostics(const std::vector<Source>& sources, const Diagnostics& diagnostics);

}  // namespace pvg

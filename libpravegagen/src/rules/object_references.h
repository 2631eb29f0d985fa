// The rule about fields that reference a Kubernetes object by its name.
#pragma once

#include "resources/render_config.h"
#include "resources/resource.h"
#include "text/diagnostic.h"

namespace pvg {

// Rejects a required name that is empty, and a name with whitespace around it. Decoding has checked the other characters.
void check_object_references(const Program& program, const Document* config, Diagnostics& diagnostics);

}  // namespace pvg

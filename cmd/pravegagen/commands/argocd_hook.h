// The Argo CD hook: a pod that runs `pravegagen apply` before Argo CD applies the generated objects.
#pragma once

#include <string>

#include "io/inputs.h"

namespace cli {

// Returns the manifests of an Application together with the objects of the hook. Throws InvalidInput if the hook cannot apply the input.
[[nodiscard]] std::string with_hook(const Arguments& arguments, const Inputs& inputs, const pravegagen::Result& application);

}  // namespace cli

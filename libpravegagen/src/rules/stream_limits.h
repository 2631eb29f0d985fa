// Reports stream policies that are valid for Pravega's API, but that a cluster cannot serve or that are almost certainly mistakes.
#pragma once

#include "resources/resource.h"
#include "text/diagnostic.h"

namespace pvg {

void check_stream_limits(const Program& program, Diagnostics& diagnostics);

}  // namespace pvg

// Rules between the resources of a run, over the links between them.
#pragma once

#include "program/link.h"
#include "resources/resource.h"
#include "schema/context.h"
#include "text/diagnostic.h"

namespace pvg {

// With a single node nothing is said of copies.
void check_links(const Program& program, const Links& links, Mode mode, Diagnostics& diagnostics, bool one_node = false);

[[nodiscard]] std::int64_t bookie_ensemble_size(const PravegaResource& resource);

}  // namespace pvg

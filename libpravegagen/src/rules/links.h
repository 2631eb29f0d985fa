// Rules between the resources of a run, over the links between them.
#pragma once

#include "program/link.h"
#include "resources/resource.h"
#include "schema/context.h"
#include "text/diagnostic.h"

namespace pvg {

// `skips_spare_bookie` omits the warning that no bookie is spare. A single node needs none, and autoscaled bookies have their own rule.
void check_links(const Program& program, const Links& links, Mode mode, Diagnostics& diagnostics, bool skips_spare_bookie = false);

[[nodiscard]] std::int64_t bookie_ensemble_size(const PravegaResource& resource);

}  // namespace pvg

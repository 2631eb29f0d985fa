// Rules between the resources of a run, over the links between them.
#pragma once

#include "program/link.h"
#include "resources/resource.h"
#include "schema/context.h"
#include "text/diagnostic.h"

namespace pvg {

void check_links(const Program& program, const Links& links, Mode mode, Diagnostics& diagnostics);

// Returns the linked BookkeeperCluster, or nullptr. In operator mode, an omitted address is meant to reach the only one in the namespace.
[[nodiscard]] const BookkeeperResource* bookies_used_by(const Program& program, const Links& links, std::size_t pravega, Mode mode);

}  // namespace pvg

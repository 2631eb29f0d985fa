// Known defects of ZooKeeper releases.
#pragma once

#include "resources/resource.h"
#include "text/diagnostic.h"

namespace pvg {

// Warns about each ensemble whose spec.image can lose acknowledged writes.
void check_zookeeper_defects(const Program& program, Diagnostics& diagnostics);

}  // namespace pvg

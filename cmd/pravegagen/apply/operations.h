// Performs the operations of a plan with kubectl. docs/plan.schema.json defines them. The library decides which operations to perform and
// in which order, so this file knows nothing about Pravega, BookKeeper or ZooKeeper.
#pragma once

#include "apply/session.h"
#include "value/value.h"

namespace cli {

// Performs one action and waits until it is complete. Returns false if the rest of the stage must be skipped. Throws Stopped.
[[nodiscard]] bool perform_action(Session& session, const pvg::Value& action);

}  // namespace cli

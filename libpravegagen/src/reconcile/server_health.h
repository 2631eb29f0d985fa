// The condition Serving of the resources in a group. The servers are queried about once a minute, and whenever a pod changes.
#pragma once

#include "commands/compile.h"
#include "reconcile/group_pass.h"

namespace pvg::reconcile {

// Updates pass.health, whose member `resources` has the condition of each resource. Returns the queries that have no answer yet.
[[nodiscard]] Value::List update_health(GroupPass& pass, const Run& run);

[[nodiscard]] bool stops_writes(const Value& health);

}  // namespace pvg::reconcile

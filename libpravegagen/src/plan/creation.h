// Creates a workload. If an interrupted plan has deleted the StatefulSet in order to recreate it, its pods are still running, and the new
// StatefulSet must not stop them without the checks of an update.
#pragma once

#include <cstdint>

#include "plan/group_stages.h"

namespace pvg {

// Returns one more than the highest ordinal of the live pods of a StatefulSet, or 0.
[[nodiscard]] std::int64_t live_pod_count(const ComparedObject& set, const LiveState& live);

// Completes the stage, which already applies the supporting objects, and adds it to the plan.
void add_creation(const Group& group, const ComparedObject& workload, Stage stage, RolloutState& state);

}  // namespace pvg

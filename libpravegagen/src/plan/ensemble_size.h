// Stores the size of an ensemble in ZooKeeper before its replica count changes. A member whose ID exceeds that size leaves the ensemble
// when it stops.
#pragma once

#include <string_view>
#include <vector>

#include "plan/group_stages.h"

namespace pvg {

// The StatefulSet has this annotation while the stored size can differ from its replica count. The value is the size that is being stored.
inline constexpr std::string_view kResizingAnnotation = "pravegagen.io/resizing";

// Whether an interrupted or reverted change can have stored another size.
[[nodiscard]] bool doubts_stored_size(const ComparedObject& ensemble, const RolloutState& state);

// Runs the rendered Job, or in operator mode a command in the first member. A resumed plan reuses a completed Job.
void store_size(const ComparedObject& ensemble, const RolloutState& state, std::vector<Action>& actions);

// Like store_size(), but it stops the Jobs of other sizes and never reuses the Job of an earlier change. Returns the action that must
// follow the update of the StatefulSet.
[[nodiscard]] Action begin_resize(const ComparedObject& ensemble, RolloutState& state, std::vector<Action>& actions);

}  // namespace pvg

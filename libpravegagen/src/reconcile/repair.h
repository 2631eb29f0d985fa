// Restores missing objects and replicas while the plan of a group waits or is blocked. No change rule checks a repair, so it relies on an
// inventory of the objects that have already run. The inventory is stored in status.pravegagen.objects.
#pragma once

#include <string>
#include <vector>

#include "reconcile/group_pass.h"

namespace pvg::reconcile {

// Returns the new inventory of a resource. `is_done` means that all live objects match the rendered ones.
[[nodiscard]] Value inventory_of(const Value& resource, const std::vector<ComparedObject>& rendered,
                                 const std::vector<ComparedObject>& live, bool is_done);

// Puts the repairs before the writes of the step. A settled group has matched its current input before.
void add_repairs(const GroupPass& pass, const std::vector<ComparedObject>& rendered, bool is_settled, NextStep& step);

// Describes a user's HorizontalPodAutoscaler that has changed a replica count of the spec, or returns an empty string.
[[nodiscard]] std::string competing_autoscaler(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live);

}  // namespace pvg::reconcile

// An admission webhook can change an object in every write, and planning that difference again would never end. A difference is tolerated
// only if a plan has just tried to remove it and the object still is as the API server stored it.
#pragma once

#include <string>
#include <vector>

#include "compare/object_difference.h"
#include "execution/cluster.h"

namespace pvg::reconcile {

// Both functions keep their state in the progress. The second one belongs to the call that follows the writes.
void note_writes(const std::vector<execution::Write>& writes, Value& progress);
void note_stored_content(const std::vector<ComparedObject>& live, Value& progress);

struct Tolerated {
  std::string description = {};   // It describes one of the differences.
  bool is_replica_count = false;  // That difference cannot be tolerated, so it blocks the plan.
};

// Removes the tolerated fields from the differences, and stores their digests in progress.tolerated. The digests in `recorded` count too.
[[nodiscard]] Tolerated remove_tolerated(std::vector<ObjectDifference>& differences, const std::vector<ComparedObject>& rendered,
                                         const std::vector<ComparedObject>& live, const Value& recorded, Value& progress);

}  // namespace pvg::reconcile

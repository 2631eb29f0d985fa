// The way from the objects that there are to others: in which order, with which waits, at which risk. ZooKeeper comes first, then
// bookies, segment stores and controllers, then the bookies that leave, then what is not made any more. The rules that reject a
// change are in change/.
#pragma once

#include <string>
#include <vector>

#include "compare/live_objects.h"
#include "compare/object_difference.h"
#include "operations/stages.h"

namespace pvg {

struct RolloutInput {
  std::vector<ComparedObject> before;         // as written, or as a cluster has them without what servers add
  std::vector<ComparedObject> after;          // rendered, in the order of their application
  std::vector<ComparedObject> done_jobs;      // rendered too; they were there once, and are not missed
  std::vector<ComparedObject> state;          // what a cluster has, as it is (live_state.h)
  std::vector<ClusterName> clusters;          // of the new resources, and those that they replace (bookie_heirs.h)
  std::vector<ObjectDifference> differences;  // Between `before` and `after`, with the API server's defaults filled in.
  std::vector<std::string> restart;           // The values of --restart.
  std::vector<std::string> replace;           // The values of --replace.
  std::vector<std::string> accepted;          // The values of --accept.
  std::vector<ClusterName> moved_storage;     // The PravegaClusters whose data is at another location after the plan.
};

// Replaces the difference of one object after a planning step has changed one of its sides.
void compare_again(const ComparedObject& before, const ComparedObject& after, std::vector<ObjectDifference>& differences);

[[nodiscard]] Stages rollout(const RolloutInput& input);

}  // namespace pvg

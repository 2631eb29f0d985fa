// Autoscaled bookies are checked and rendered at their minimum count. The current count then changes only the replicas of their
// StatefulSets, so an autoscaler can neither invalidate the input nor restart a pod.
#pragma once

#include <cstdint>
#include <vector>

#include "commands/compile.h"

namespace pvg {

// While it exists, each autoscaled BookkeeperCluster of the run has the minimum count. Its destructor also updates the graph.
class FewestBookies {
 public:
  explicit FewestBookies(Run& run);
  FewestBookies(const FewestBookies&) = delete;
  FewestBookies& operator=(const FewestBookies&) = delete;
  ~FewestBookies();

 private:
  Run& run_;
  std::vector<std::int32_t> counts_;
};

[[nodiscard]] inline bool autoscales_bookies(const Run& run) { return run.mode == Mode::hardened && run.platform.bookie_scaler; }

}  // namespace pvg

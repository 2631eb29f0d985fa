// Autoscaled bookies are checked and rendered at their minimum count. The current count then changes only the replicas of their
// StatefulSets, so an autoscaler can neither invalidate the input nor restart a pod.
#pragma once

#include <cstdint>
#include <vector>

#include "commands/passes.h"

namespace pvg {

using BookieCounts = std::vector<std::int32_t>;

// Gives each autoscaled BookkeeperCluster the minimum count, and returns the current counts.
BookieCounts use_fewest_bookies(DecodedInput& input);
void restore_bookie_counts(const BookieCounts& counts, Run& run);

[[nodiscard]] inline bool autoscales_bookies(const DecodedInput& input) {
  return input.mode == Mode::hardened && input.platform.bookie_scaler;
}

}  // namespace pvg

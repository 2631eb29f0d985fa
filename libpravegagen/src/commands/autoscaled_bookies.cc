#include "commands/autoscaled_bookies.h"

#include <algorithm>

#include "resolve/hardened_racks.h"
#include "resources/spec_access.h"

namespace pvg {

BookieCounts use_fewest_bookies(DecodedInput& input) {
  const std::int32_t least = value_or_empty(input.platform.bookie_scaler).min.value_or(0);
  BookieCounts counts;
  if (!autoscales_bookies(input) || least < 1) return counts;
  for (BookkeeperResource& resource : input.program.bookkeeper) {
    counts.push_back(std::max(least, resource.spec.replicas.value_or(0)));
    resource.spec.replicas = least;
  }
  return counts;
}

void restore_bookie_counts(const BookieCounts& counts, Run& run) {
  for (std::size_t i = 0; i < counts.size(); ++i) {
    BookkeeperResource& resource = run.program.bookkeeper[i];
    resource.spec.replicas = counts[i];
    for (Node& node : run.graph.nodes) {
      auto* set = node.origin == resource.document ? std::get_if<kube::StatefulSet>(&node.object) : nullptr;
      if (set != nullptr) set->replicas = hardened::bookies_in(set->metadata.name, resource);
    }
  }
}

}  // namespace pvg

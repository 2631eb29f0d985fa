#include "commands/autoscaled_bookies.h"

#include <algorithm>

#include "resolve/hardened_racks.h"
#include "resources/spec_access.h"

namespace pvg {

FewestBookies::FewestBookies(Run& run) : run_(run) {
  const std::int32_t least = value_or_empty(run.platform.bookie_scaler).min.value_or(0);
  if (!autoscales_bookies(run) || least < 1) return;
  for (BookkeeperResource& resource : run.program.bookkeeper) {
    counts_.push_back(std::max(least, resource.spec.replicas.value_or(0)));
    resource.spec.replicas = least;
  }
}

FewestBookies::~FewestBookies() {
  for (std::size_t i = 0; i < counts_.size(); ++i) {
    BookkeeperResource& resource = run_.program.bookkeeper[i];
    resource.spec.replicas = counts_[i];
    for (Node& node : run_.graph.nodes) {
      auto* set = node.origin == resource.document ? std::get_if<kube::StatefulSet>(&node.object) : nullptr;
      if (set != nullptr) set->replicas = hardened::bookies_in(set->metadata.name, resource);
    }
  }
}

}  // namespace pvg

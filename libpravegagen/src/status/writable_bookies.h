// Decides whether enough bookies are writable for the clusters that use them.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <tuple>
#include <vector>

#include "status/cluster_status.h"

namespace pvg {

using ClusterKey = std::tuple<std::string, std::string, std::string>;  // The kind, the namespace and the name.

// What belongs to one cluster, in the order of its names.
struct ClusterMembers {
  std::vector<const ObservedObject*> objects;
  std::vector<const ExpectedWorkload*> expected;
  std::vector<Finding> shared;        // Findings that concern both a BookkeeperCluster and the PravegaCluster that uses it.
  bool has_writable_bookies = false;  // The bookies have confirmed that enough of them are writable.
  bool lacks_bookies = false;         // Too few would be writable even if all pods were ready.
  bool is_orphaned = false;           // The namespace has no workload, and no PVC of ZooKeeper or bookies that will remain.
};

// The fields of the upstream operators' status count only the servers.
[[nodiscard]] inline bool counts_as_server(std::optional<Component> component) { return component != Component::auto_recovery; }

// Returns how many pods of the servers do not return without a user.
[[nodiscard]] std::int64_t blocked_pods(const ClusterMembers& members);

// Sets `has_writable_bookies` of each cluster, and adds a shared finding if a ledger needs more bookies.
void check_writable_bookies(std::map<ClusterKey, ClusterMembers>& clusters);

}  // namespace pvg

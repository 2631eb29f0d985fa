// Decides whether the cluster can spare a pod now. stop_pod in shell/plan-functions.sh is the same logic for scripts.
#pragma once

#include <string>
#include <vector>

#include "execution/cluster.h"
#include "execution/perform.h"

namespace pvg::execution {

// Deletes a pod, unless Kubernetes would then complete the deletion of one of its PVCs.
[[nodiscard]] Outcome stop_pod(const Action& action, const Value& pod, Cluster& cluster);

struct ReadyPodStop {
  std::vector<Value> pods;              // All pods of the action's StatefulSet.
  std::vector<std::string> candidates;  // The names of the outdated ones, in the preferred order.
  bool is_in_order = false;             // Only the first candidate may stop.
};

// Deletes the first candidate that the servers can spare.
[[nodiscard]] Outcome stop_ready_pod(const Action& action, ReadyPodStop stop, Cursor& cursor, Cluster& cluster, const Policy& policy);

// Waits until the servers of the precondition `ready_pods` serve, except the one that the action deletes.
[[nodiscard]] Outcome check_servers(const Action& action, Cursor& cursor, Cluster& cluster, const Policy& policy);

}  // namespace pvg::execution

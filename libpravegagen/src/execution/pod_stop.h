// Every action that stops a pod asks two questions here: does that destroy the last copy of any data, and can the cluster spare the
// server? Only the second one obeys missing-pods. plan/pod_checks.h sets the preconditions, and shell/plan-pod-stop.sh has the same logic.
#pragma once

#include <string>
#include <vector>

#include "execution/cluster.h"
#include "execution/cursor.h"

namespace pvg::execution {

// Fails if stopping this pod, or the pods of this workload, would complete the deletion of a PVC.
[[nodiscard]] Outcome check_claims(const Action& action, const Value& object, Cluster& cluster);

// Whether an outcome of the following functions deletes a pod. Their other writes only record a failure.
[[nodiscard]] inline bool deletes_pod(const Outcome& outcome) {
  return !outcome.writes.empty() && outcome.writes.back().verb == Write::Verb::remove;
}

// Deletes one of the pods of the action's StatefulSet, unless that destroys data or the server could not start again.
[[nodiscard]] Outcome stop_pod(const Action& action, const Value& pod, const std::vector<Value>& pods, KnownLogs& known, Cluster& cluster,
                               const Policy& policy);

struct ReadyPodStop {
  std::vector<Value> pods;              // All pods of the action's StatefulSet.
  std::vector<std::string> candidates;  // The names of the outdated ones, in the preferred order.
  bool is_in_order = false;             // Only the first candidate may stop.
};

// Deletes the first candidate that the servers can spare.
[[nodiscard]] Outcome stop_ready_pod(const Action& action, ReadyPodStop stop, KnownPods& known, Cluster& cluster, const Policy& policy);

// Waits until the servers of the precondition `ready_pods` serve, except the one that the action deletes.
[[nodiscard]] Outcome check_servers(const Action& action, KnownLogs& known, Cluster& cluster, const Policy& policy);

// Returns the pods of the precondition `ready_pods`, with a null value for each absent one.
[[nodiscard]] std::vector<Value> required_pods(const Action& action, Cluster& cluster);

// Queries the servers of an action ahead of time. Returns a sentence if only the readiness of pods is going to decide.
[[nodiscard]] std::string readiness_notice(const Action& action, Cluster& cluster);

}  // namespace pvg::execution

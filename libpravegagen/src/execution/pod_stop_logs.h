// The checks that read the logs of the segment stores. The kubelet can rotate a log at any time, and errors leave the queried period, so
// the absence of an error in one read proves nothing. shell/plan-pod-stop.sh has the same logic.
#pragma once

#include <cstdint>
#include <string>

#include "execution/cluster.h"

namespace pvg::execution {

// What the earlier reads of an execution have shown. The keys of the maps are the results of process_key().
struct KnownLogs {
  Value reported = {};             // The segment stores that have listed their containers at least once.
  Value offline = {};              // The offline containers of each segment store.
  std::int64_t watched_since = 0;  // The first read since the last write that lacked such a list.
  std::int64_t now = 0;            // It is 0 if the client has no clock.
};

// Identifies the process of a segment store. Its segment containers end with it.
[[nodiscard]] std::string process_key(const Value& pod);

// If a log lacks the list of the containers, this waits until each failing container would have logged its error again.
[[nodiscard]] Outcome watch_logs(bool lacks_report, KnownLogs& known);

// Checks Preconditions::needs_snapshots. The outcome can be a write that records a failure on its pod, or removes that record.
[[nodiscard]] Outcome check_snapshots(const Action& action, KnownLogs& known, Cluster& cluster);

}  // namespace pvg::execution

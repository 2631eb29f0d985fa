// Decommissions bookies one at a time. Each bookie keeps running until the others have copies of its ledgers, and it keeps its cookie
// until the stage that deletes its PVCs. Annotations on its last PVC record the progress, because that PVC is deleted last.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "plan/server_jobs.h"

namespace pvg {

struct BookieRemoval {
  ComparedObject set;                 // The StatefulSet before the first bookie is removed.
  std::int64_t from = 0;              // One more than the highest ordinal that has a pod or a PVC.
  std::int64_t to = 0;                // The number of bookies that remain.
  std::int64_t pods = 0;              // The current value of spec.replicas.
  std::optional<Action> settled;      // The final update of the StatefulSet.
  std::vector<ReadyPods> peers = {};  // The remaining bookies of the other zones.
};

// Stores lostBookieRecoveryDelay in ZooKeeper. The auditor uses the option only if ZooKeeper has no value (Auditor.initialize).
void set_recovery_delay(const ComparedObject& set, std::string_view seconds, Stage& stage);

// Adds one stage for each bookie, highest ordinal first, and then one stage that deletes the cookies and the PVCs.
void add_bookie_removal(const BookieRemoval& removal, const LiveState& live, Stages& stages);

// Whether the cookie of the bookie can have been deleted. Such a bookie cannot start with its volumes again.
[[nodiscard]] bool is_retired(const ServerPod& pod, const LiveState& live);
// Deletes the Jobs of a removal that is not retired yet. Returns whether the bookie can be read-only and needs writable_stage().
[[nodiscard]] bool stop_removal(const ServerPod& pod, const LiveState& live, std::vector<Action>& actions);
// The Job uses the pod template of `client`.
[[nodiscard]] Stage writable_stage(const ServerPod& pod, const ComparedObject& client, const LiveState& live);

}  // namespace pvg

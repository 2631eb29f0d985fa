// Decommissions bookies one at a time. Each bookie keeps running until the others have copies of its ledgers. rollout.h decides which
// bookies are removed.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>
#include <vector>

#include "compare/object_difference.h"
#include "plan/live_state.h"
#include "plan/stages.h"

namespace pvg {

struct BookieRemoval {
  ComparedObject set;             // The StatefulSet before the first bookie is removed.
  std::int64_t from = 0;          // The number of bookies that have PVCs. After an interrupted plan, some of them have no pod.
  std::int64_t to = 0;            // The number of bookies that remain.
  std::int64_t pods = 0;          // The current value of spec.replicas.
  std::optional<Action> settled;  // The final update of the StatefulSet.
};

// The Job that runs after the bookie has stopped. It exists until the PVCs are deleted. Returns nullopt if the pods run no bookie.
[[nodiscard]] std::optional<ComparedObject> decommission_job(const ComparedObject& set, std::int64_t ordinal);

// Stores lostBookieRecoveryDelay in ZooKeeper. The auditor uses the option only if ZooKeeper has no value (Auditor.initialize).
void set_recovery_delay(const ComparedObject& set, std::string_view seconds, Stage& stage);

// Waits until no ledger is under-replicated.
void see_copies(const ComparedObject& set, std::vector<Action>& actions);
// Deletes the Job of see_copies. This comes after the step that needed the result, so that a resumed plan still finds the result.
void forget_copies(const ComparedObject& set, std::vector<Action>& actions);

// Adds one stage for each bookie, highest ordinal first, and then one stage that deletes the PVCs.
void add_bookie_removal(const BookieRemoval& removal, const LiveState& live, Stages& stages);

// Returns whether a plan has recorded on the last PVC of a bookie that the bookie is decommissioned.
[[nodiscard]] bool is_marked_decommissioned(const ComparedObject& set, std::int64_t ordinal, const LiveState& live);

}  // namespace pvg

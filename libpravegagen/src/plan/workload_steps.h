// The titles, steps and waits that several kinds of stages use for one workload.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "compare/workload_change.h"
#include "health/live_state.h"
#include "operations/stages.h"

namespace pvg {

inline constexpr std::string_view kExpansionNote =
    "A volume expansion cannot be undone. The StorageClass of the PVCs must have allowVolumeExpansion: true.";

// The title of a stage that changes a workload. The subject is the result of group_title.
[[nodiscard]] std::string change_title(const std::string& subject, const WorkloadChange& what, bool is_stepwise);
// Whether the new image has a higher version.
[[nodiscard]] bool is_upgrade(const WorkloadChange& what);

// Lowers the count of bookies or ZooKeeper members, with the guard's permit. Returns the step that stops them.
Action& remove_servers(const ComparedObject& set, std::int64_t from, std::int64_t to, std::vector<Action>& actions);

// Returns one more than the highest ordinal of the live pods of a StatefulSet, or 0.
[[nodiscard]] std::int64_t live_pod_count(const ComparedObject& set, const LiveState& live);
// Returns the PVC that reveals a scale-up by another program, even one that was reverted. It is empty without live PVCs.
[[nodiscard]] std::string next_claim(const ComparedObject& set, std::int64_t replicas, const LiveState& live);

void grow_claims(const ComparedObject& workload, const WorkloadChange& what, Stage& stage);

// Whether its controller waits for each pod before it replaces the next.
[[nodiscard]] bool is_ordered(const ComparedObject& workload);
// Waits for the pods of a workload, and stops none.
void add_gate(const ComparedObject& workload, std::optional<std::int64_t> replicas, Stage& stage);
// Replaces the outdated pods of a StatefulSet with the update strategy OnDelete. For other workloads, it waits for their controller.
void add_rollout_gate(const ComparedObject& workload, std::optional<std::int64_t> replicas, Stage& stage);

// These return the states that a script accepts for a workload before it starts. `uid` is empty without live objects.
[[nodiscard]] Expected expected_new(const ComparedObject& workload);
[[nodiscard]] Expected expected_change(const ComparedObject& workload, const WorkloadChange& what, std::string_view uid);
[[nodiscard]] Expected expected_counts(const ComparedObject& workload, std::string_view uid, std::int64_t from, std::int64_t to);

}  // namespace pvg

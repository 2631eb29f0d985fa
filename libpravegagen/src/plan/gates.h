// The checks that must pass before a plan takes a pod of a StatefulSet down. Upgrades, restarts and scale-downs share them.
#pragma once

#include <cstdint>
#include <string>

#include "plan/group_stages.h"

namespace pvg {

// Equal for the StatefulSets that store replicas of the same data, which are the bookies of one cluster in different zones. Empty for
// other objects.
[[nodiscard]] std::string peer_key(const ComparedObject& set);

// The number of pods that a rendered workload has at this point of the plan. Departing bookies count until they are decommissioned.
[[nodiscard]] std::int64_t current_replicas(const ComparedObject& workload, const RolloutState& state);

// Makes the actions of the stage that stop pods of the StatefulSet wait for these pods.
void require_ready(const ComparedObject& set, const ReadyPods& pods, Stage& stage);

// Returns the bookies of the other zones, which must be ready while this StatefulSet replaces its pods.
[[nodiscard]] std::vector<ReadyPods> awaited_peers(const ComparedObject& set, const RolloutState& state);

// Makes the actions that replace the pods of a rendered StatefulSet wait for the bookies of the other zones. The stage must be complete.
void gate_rollout(const ComparedObject& set, const RolloutState& state, Stage& stage);
// Makes the whole stage wait for the first `replicas` pods of a StatefulSet, for a write after which Kubernetes itself stops pods.
void gate_write(const ComparedObject& set, std::optional<std::int64_t> replicas, const RolloutState& state, Stage& stage);

// The controller of a StatefulSet checks only the readiness of some pods. A plan therefore sets the update strategy OnDelete, replaces the
// pods itself, and then restores the strategy. If the plan is interrupted, any apply of the manifest restores it too.
//
// Returns the workload with that strategy. A Deployment, and a StatefulSet with a partition, are returned unchanged.
[[nodiscard]] ComparedObject held_copy(ComparedObject workload);
// Whether an interrupted plan has updated the pod template, and has not restored the strategy.
[[nodiscard]] bool is_held(const Change& workload);
// Restores the strategy of a StatefulSet that has `from` replicas, and waits for its controller.
void release_hold(const ComparedObject& set, std::optional<std::int64_t> from, const RolloutState& state, Stage& stage);

// Whether later stages must wait for the live pods of a workload. A pod that is merely down delays nothing, because each operation that
// stops a server checks the servers that it needs. Such a workload is awaited after all changes.
[[nodiscard]] bool delays_others(const ComparedObject& workload, const RolloutState& state);

// Returns the bookies of the other zones that remain after the plan.
[[nodiscard]] std::vector<ReadyPods> remaining_peers(const ComparedObject& set, const RolloutState& state);

// Even with missing-pods, the rollout of ZooKeeper ends at a member that stays down. Returns whether such an ensemble still serves, and
// its clients can change first.
[[nodiscard]] bool would_hold_up_clients(const ComparedObject& workload, const RolloutState& state);

}  // namespace pvg

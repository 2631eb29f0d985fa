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

// Adds the checks for replacing the pods of a rendered StatefulSet. The Job that checks the ledgers uses the pod template of `client`.
// The stage must be complete, because its writes repeat the checks of the pods as preconditions.
void gate_rollout(const ComparedObject& set, const ComparedObject& client, std::optional<std::int64_t> replicas, RolloutState& state,
                  Stage& stage);

// The controller of a StatefulSet checks only the readiness of some pods. A plan therefore sets the update strategy OnDelete, replaces the
// pods itself, and then restores the strategy. If the plan is interrupted, any apply of the manifest restores it too.
//
// Returns the workload with that strategy. A Deployment, and a StatefulSet with a partition, are returned unchanged.
[[nodiscard]] ComparedObject held_copy(ComparedObject workload);
// Whether an interrupted plan has updated the pod template, and has not restored the strategy.
[[nodiscard]] bool is_held(const Change& workload);
// Restores the strategy of a StatefulSet that has `from` replicas, and waits for its controller.
void release_hold(const ComparedObject& set, std::optional<std::int64_t> from, Stage& stage);

// Blocks a plan that stops pods of this StatefulSet while one of them keeps a deleted PVC alive. --replace handles the PVCs of its own pod.
void protect_deleted_claims(const ComparedObject& set, RolloutState& state);

// Marks the stage as disruptive if it restarts the only pod of a component.
void note_only_pod(const ComparedObject& workload, std::int64_t replicas, const RolloutState& state, Stage& stage);

// Returns the bookies of the other zones that remain after the plan.
[[nodiscard]] std::vector<ReadyPods> remaining_peers(const ComparedObject& set, const RolloutState& state);

}  // namespace pvg

// The checks that must pass before a plan takes a pod of a StatefulSet down. Upgrades, restarts and scale-downs share them.
#pragma once

#include <cstdint>
#include <string>

#include "plan/group_stages.h"

namespace pvg {

// Appends a wait for every pod of the StatefulSet. Unlike kubectl::none_missing, it tolerates no broken pod.
void wait_for_all_pods(const ComparedObject& set, std::int64_t replicas, std::vector<Action>& actions);

// Equal for the StatefulSets that store replicas of the same data, which are the bookies of one cluster in different zones. Empty for
// other objects.
[[nodiscard]] std::string peer_key(const ComparedObject& set);

// The number of pods that a rendered workload has at this point of the plan. Departing bookies count until they are decommissioned.
[[nodiscard]] std::int64_t current_replicas(const ComparedObject& workload, const RolloutState& state);

// Prepends the checks for replacing the pods of a rendered StatefulSet. The Job that checks the ledgers uses the pod template of `client`.
void gate_rollout(const ComparedObject& set, const ComparedObject& client, std::int64_t replicas, const RolloutState& state, Stage& stage);

// Marks the stage as disruptive if it restarts the only pod of a component.
void note_only_pod(const ComparedObject& workload, std::int64_t replicas, const RolloutState& state, Stage& stage);

// Prepends a wait for the bookies of the other zones that remain after the plan.
void gate_removal(const ComparedObject& set, const RolloutState& state, Stage& stage);

}  // namespace pvg

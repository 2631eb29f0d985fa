// Stores the size of an ensemble in ZooKeeper before its replica count changes. A member whose ID exceeds that size leaves the ensemble
// when it stops.
#pragma once

#include <vector>

#include "plan/group_stages.h"

namespace pvg {

// Whether an interrupted or reverted change can have stored another size.
[[nodiscard]] bool doubts_stored_size(const ComparedObject& ensemble, const RolloutState& state);

// Runs the rendered Job, or in operator mode a command in the first member. A resumed plan reuses a completed Job.
void store_size(const ComparedObject& ensemble, const RolloutState& state, std::vector<Action>& actions);

// Like store_size(), but it stops the Jobs of other sizes and never reuses the Job of an earlier change. Returns the action that must
// follow the update of the StatefulSet.
[[nodiscard]] Action begin_resize(const ComparedObject& ensemble, RolloutState& state, std::vector<Action>& actions);

// In operator mode, the preStop hook can spend the whole grace period waiting for clients. The member then stops but keeps its vote.
// The stage that deletes left-over PVCs removes such members. This function removes them from an ensemble without PVCs.
void remove_stopped_members(const ComparedObject& ensemble, const RolloutState& state, std::vector<Action>& actions);

// An ensemble that is down cannot store its size. For such an ensemble, the first function records the resize and returns true. The
// second adds the stage that stores the size after the rollout.
[[nodiscard]] bool postpone_resize(const ComparedObject& ensemble, RolloutState& state, std::vector<Action>& actions);
void add_postponed_resize(const ComparedObject& ensemble, RolloutState& state);

// Retained PVCs can contain another size, and members above that size would leave the ensemble whenever they stop. The stage must end with
// the wait for the new StatefulSet, which is repeated.
void store_size_on_retained_claims(const ComparedObject& ensemble, const RolloutState& state, Stage& stage);

}  // namespace pvg

// Adapts a plan to PVCs that differ from their manifests, because they were restored, expanded or never bound.
#pragma once

#include <string>
#include <vector>

#include "health/live_state.h"
#include "plan/rollout.h"

namespace pvg {

// Removes the differences of generated PVCs that a plan must not undo: the source of their data, and a larger size. A PVC that must be
// replaced is removed from `before`.
void accept_live_claims(std::vector<ComparedObject>& before, std::vector<ComparedObject>& after, const LiveState& live,
                        std::vector<std::string>& notes);

// Replaces the PVCs that were never bound and differ from the input, and drops the expansion of PVCs that are already large enough.
void adapt_to_live_claims(const RolloutInput& input, const LiveState& live, Stages& stages);

// Kubernetes copies the labels, the annotations and the VolumeAttributesClass of a volumeClaimTemplate only to new PVCs. `before` is null
// if the StatefulSet does not exist.
void update_claims(const ComparedObject* before, const ComparedObject& set, const LiveState& live, Stage& stage);

// Whether existing bookies get another ledger volume. `before` is null if the StatefulSet does not exist.
[[nodiscard]] bool adds_ledger_volume(const ComparedObject* before, const ComparedObject& set, const LiveState& live);

}  // namespace pvg

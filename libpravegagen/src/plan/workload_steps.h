// What a stage does to one workload: text, notes, commands and waits. In which stage, and whether at all, rollout.h decides.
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

// The update of a StatefulSet requires the planned replica count, because it would otherwise stop the pods that another program has added.
[[nodiscard]] Action change_from(const ComparedObject& workload, std::optional<std::int64_t> from);

// Returns the PVC that reveals a scale-up by another program, even one that was reverted. It is empty without live PVCs.
[[nodiscard]] std::string next_claim(const ComparedObject& set, std::int64_t replicas, const LiveState& live);

// A recreated workload loses the fields of other programs. If they are in the pod template, the change replaces the pods.
void note_foreign_fields(const ComparedObject& live, const ComparedObject& rendered, WorkloadChange& what, Stage& stage);
void add_notes(const WorkloadChange& what, bool has_way_back, Stage& stage);
void grow_claims(const ComparedObject& workload, const WorkloadChange& what, Stage& stage);
// The pods stay; where the new selector asks for other labels, they get them, so that the new set takes them over.
void take_down(const ComparedObject& workload, const WorkloadChange& what, Stage& stage);
// Whether its controller waits for each pod before it replaces the next.
[[nodiscard]] bool is_ordered(const ComparedObject& workload);
// Waits for the pods of a workload, and stops none.
void add_gate(const ComparedObject& workload, std::optional<std::int64_t> replicas, Stage& stage);
// Replaces the outdated pods of a StatefulSet with the update strategy OnDelete. For other workloads, it waits for their controller.
void add_rollout_gate(const ComparedObject& workload, std::optional<std::int64_t> replicas, Stage& stage);
// Takes away the claims of members that left, the last first, when there were so many: the others have all that these had. One that did not
// hear that it is out would not start on its old volume.
[[nodiscard]] Stage left_claims(const ComparedObject& ensemble, std::int64_t members, const std::string& subject);
void wait_for_fewer(const ComparedObject& workload, const WorkloadChange& what, Stage& stage);

}  // namespace pvg

// Decides what a teardown must leave alone: the objects of other applications, and ours while something outside the input uses them.
#pragma once

#include <string>
#include <vector>

#include "health/live_state.h"
#include "live/ownership.h"
#include "plan/teardown.h"

namespace pvg {

// Removes the objects that must remain from the input. Returns a plan with only blockers and notes.
[[nodiscard]] Stages check_teardown(TeardownInput& input, const Ownership& ownership);

// Adds a blocker if the bookies of a StatefulSet could not start on their PVCs again, because a change is unfinished.
void check_finished(const ComparedObject& set, const LiveState& live, Stages& out);

// Returns the metadata that may be deleted. It adds a note for a cluster that has never run, and a blocker if it has used other metadata.
[[nodiscard]] std::vector<ClusterMetadata> used_metadata(const TeardownInput& input, Stages& out);

// Returns the value of --accept that deletes a StatefulSet of ZooKeeper members or bookies despite its users.
[[nodiscard]] std::string still_used_key(const ComparedObject& servers);

[[nodiscard]] std::string unproven_note(const ComparedObject& object);

// Deletes the metadata of a cluster. The Job fails while a bookie of the cluster is still registered. It also fails while the optional
// ConfigMap `witness` exists. The teardown deletes that ConfigMap, and every apply recreates it, so an abandoned Job is harmless.
[[nodiscard]] ComparedObject metadata_job(const ClusterMetadata& metadata, const ComparedObject* witness, const Platform& platform);

enum class GuardedStep : std::uint8_t { deletion, first_policy };

// Returns one Job for each ensemble. It fails if the ensemble has the metadata of a Pravega cluster that is not in the input.
[[nodiscard]] std::vector<ComparedObject> other_clusters_jobs(const std::vector<const ComparedObject*>& ensembles,
                                                              const TeardownInput& input, GuardedStep step = GuardedStep::deletion);

}  // namespace pvg

// Deletes the Jobs of plans and teardowns that a user has abandoned. Such a Job can still run, or a restore can start it again.
#pragma once

#include <vector>

#include "live/ownership.h"
#include "operations/stages.h"

namespace pvg {

// Inserts a first stage if the clusters have such Jobs. A Job that one of the stages refers to belongs to the plan.
void delete_abandoned_jobs(const std::vector<ClusterName>& clusters, const std::vector<ComparedObject>& live, Stages& stages);

}  // namespace pvg

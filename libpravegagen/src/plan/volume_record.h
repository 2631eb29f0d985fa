// Writes the records that outlive a cluster's workloads on its PVCs. change/retained_rules.cc checks a later installation against them.
#pragma once

#include <vector>

#include "compare/object_difference.h"
#include "operations/stages.h"

namespace pvg {

// Returns the patches that bring the records up to date with the live counterparts of the rendered workloads, at most one for each PVC.
// The patches are correct in any state of the cluster.
[[nodiscard]] std::vector<Action> record_volumes(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live);

// Returns the patches that tell ZooKeeper's PVCs that the metadata of the rendered PravegaClusters is deleted.
[[nodiscard]] std::vector<Action> forget_volumes(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live);

// Adds patches to the stages that change a record. They write only to the PVC that takes precedence, which keeps a plan short. A
// note lists the records with which stopped workloads were compared.
void add_records(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live, Stages& stages);

}  // namespace pvg

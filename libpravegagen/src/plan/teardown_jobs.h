// The Jobs with which a teardown reads and deletes metadata in ZooKeeper.
#pragma once

#include "plan/teardown.h"

namespace pvg {

// Deletes the metadata of a cluster. The Job fails while a bookie of the cluster is still registered.
[[nodiscard]] ComparedObject metadata_job(const ClusterMetadata& metadata, const Platform& platform);

// Returns one Job for each ensemble. It fails if the ensemble has the metadata of a Pravega cluster that the teardown does not delete.
[[nodiscard]] std::vector<ComparedObject> other_clusters_jobs(const std::vector<const ComparedObject*>& ensembles,
                                                              const TeardownInput& input);

}  // namespace pvg

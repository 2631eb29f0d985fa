// The Jobs with which a teardown reads and deletes metadata in ZooKeeper.
#pragma once

#include "plan/teardown.h"

namespace pvg {

// Deletes the metadata of a cluster. The Job fails while a bookie of the cluster is still registered.
[[nodiscard]] ComparedObject metadata_job(const ClusterMetadata& metadata, const Platform& platform);

// The Job fails if the ensemble has the metadata of a Pravega cluster that the teardown does not delete.
[[nodiscard]] ComparedObject other_clusters_job(const ComparedObject& ensemble, const TeardownInput& input);

}  // namespace pvg

// Recognizes the Jobs that outlast the change that created them.
#pragma once

#include <optional>

#include "live/ownership.h"

namespace pvg {

// Whether Kubernetes or Helm deletes the rendered Job after its success, so that its absence is not a difference.
[[nodiscard]] bool is_deleted_when_done(const ComparedObject& object);

// Returns the cluster of a Job that a plan or a teardown has created, which both its name and its labels must prove.
[[nodiscard]] std::optional<ClusterName> cluster_of_plan_job(const ComparedObject& object);

}  // namespace pvg

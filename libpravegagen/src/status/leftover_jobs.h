// Finds the Jobs that a later input has replaced. A plain apply deletes nothing, so a Job that cannot start would remain indefinitely.
#pragma once

#include <set>
#include <string>

#include "status/observed_object.h"
#include "status/writable_bookies.h"

namespace pvg {

// Records what leftover_jobs() needs of a workload, a rendered Job or one of its pods.
void observe_job_facts(const ComparedObject& object, ObservedObject& out);

// Returns an observation of the first ConfigMap with the streams, or of a plan's Job that has failed.
[[nodiscard]] std::optional<ObservedObject> observed_job_record(const ComparedObject& object);

// Returns the names of the unfinished Jobs whose result no longer matters.
[[nodiscard]] std::set<std::string> leftover_jobs(const ClusterMembers& members);

}  // namespace pvg

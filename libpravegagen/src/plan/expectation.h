// What a plan takes the workloads for that it changes, so that a script can see whether they still are that.
#pragma once

#include <string_view>

#include "compare/workload_change.h"
#include "operations/stages.h"

namespace pvg {

// `uid`: of the one that a cluster has; empty where that is not known.
[[nodiscard]] Expected expected_new(const ComparedObject& workload);
[[nodiscard]] Expected expected_change(const ComparedObject& workload, const WorkloadChange& what, std::string_view uid);
[[nodiscard]] Expected expected_counts(const ComparedObject& workload, std::string_view uid, std::int64_t from, std::int64_t to);

}  // namespace pvg

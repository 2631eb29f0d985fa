#include "plan/expectation.h"

#include <algorithm>
#include <string>

#include "operations/steps.h"
#include "text/trim.h"

namespace pvg {

// An absent workload is accepted too, because a resumed script can have deleted it.
Expected expected_counts(const ComparedObject& workload, std::string_view uid, std::int64_t from, std::int64_t to) {
  Expected out{reference_of(workload), {""}};
  for (std::int64_t i = std::min(from, to); i <= std::max(from, to); ++i) {
    out.states.push_back(concat({uid.empty() ? "*" : uid, " ", std::to_string(i)}));
  }
  return out;
}

Expected expected_new(const ComparedObject& workload) { return {reference_of(workload), {""}, true}; }

Expected expected_change(const ComparedObject& workload, const WorkloadChange& what, std::string_view uid) {
  if (what.recreate) uid = {};
  if (what.replicas_before && what.replicas_after) return expected_counts(workload, uid, *what.replicas_before, *what.replicas_after);
  return {reference_of(workload), {"", concat({uid.empty() ? "*" : uid, " *"})}};
}

}  // namespace pvg

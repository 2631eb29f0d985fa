// One-time requests: restarts and replacements. The status records the value of each request that was carried out, and the operator never
// removes an annotation, because a GitOps tool would add it again and repeat the request.
#pragma once

#include <string>
#include <vector>

#include "compare/object_difference.h"
#include "value/value.h"

namespace pvg::reconcile {

// Returns the requests in the annotations and the spec of a resource.
[[nodiscard]] Value written_requests(const Value& resource);

// Adds the values of the options `restart` and `replace` for the requests that differ from the recorded ones.
void add_pending_requests(const Value& resource, const Value& requests, std::vector<std::string>& restart,
                          std::vector<std::string>& replace);

// Returns the writes that store the requested restarts in the workloads, where every plan finds them. A restart starts only after these
// writes and the status that follows them, so it happens exactly once even if the operator is killed.
[[nodiscard]] Value::List restart_marks(const std::vector<std::string>& restart, const std::vector<ComparedObject>& rendered,
                                        const std::vector<ComparedObject>& live);

// Returns the requests to record. A replacement counts when it is complete, and a restart when no mark is missing.
[[nodiscard]] Value handled_requests(const Value& resource, const Value& requests, bool are_restarts_marked, bool is_replaced);

}  // namespace pvg::reconcile

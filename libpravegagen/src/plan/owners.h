// Recognizes the operators and other owners of live objects.
#pragma once

#include <string_view>
#include <vector>

#include "compare/object_difference.h"

namespace pvg {

// Returns who created the live counterparts of the rendered workloads: "none", "pravegagen", "operator" or "upstream".
[[nodiscard]] std::string_view find_origin(const std::vector<ComparedObject>& live, const std::vector<ComparedObject>& rendered);

// Copies the owner references of live objects to rendered objects that set none, so that an update keeps them. A migration does remove
// the references of an upstream operator, because deleting its custom resources would otherwise delete the cluster.
void keep_owners(const std::vector<ComparedObject>& live, std::vector<ComparedObject>& rendered);

}  // namespace pvg

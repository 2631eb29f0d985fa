// What an API server makes of an object that it is given: fields that it fills in, and empty ones that it leaves out. With it on
// both sides, two objects that mean the same compare as equal. What a cluster chooses (addresses, ports of nodes, the class of a
// claim) or adds is live_objects.h's.
#pragma once

#include <vector>

#include "compare/object_difference.h"
#include "value/value.h"

namespace pvg {

// Of Kubernetes' own kinds, as of Kubernetes 1.35 (pkg/apis/*/v1/defaults.go): a kind that it does not know stays as it is.
void fill_server_defaults(Value& object);

// Returns the differences that remain after both sides get these defaults. It fills one object at a time, to keep memory low, so the
// object of each difference is the unfilled one.
[[nodiscard]] std::vector<ObjectDifference> filled_differences(const std::vector<ComparedObject>& before,
                                                               const std::vector<ComparedObject>& after);

}  // namespace pvg

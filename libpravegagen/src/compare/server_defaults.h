// What an API server makes of an object that it is given: fields that it fills in, and empty ones that it leaves out. With it on
// both sides, two objects that mean the same compare as equal. What a cluster chooses (addresses, ports of nodes, the class of a
// claim) or adds is live_objects.h's.
#pragma once

#include <vector>

#include "compare/object_difference.h"
#include "value/value.h"

namespace pvg {

// Returns the differences that remain after both sides get the defaults of Kubernetes 1.35 (pkg/apis/*/v1/defaults.go). Unknown kinds get
// none. Only the parts that differ are filled, one object at a time, so the object of each difference is the unfilled one.
[[nodiscard]] std::vector<ObjectDifference> filled_differences(const std::vector<ComparedObject>& before,
                                                               const std::vector<ComparedObject>& after);

}  // namespace pvg

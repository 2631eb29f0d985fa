// A written object as the typed one, as far as the audit and the arithmetic of losses look: names, labels, selectors, ports, data,
// claims and the whole pod template. It is not for writing. What is missing or of another type is left out.
#pragma once

#include "kubernetes/objects.h"
#include "value/value.h"

namespace pvg {

[[nodiscard]] kube::Object object_view(const Value& object);

// Returns whether the object is a StatefulSet or Deployment with more than limits::kReplicas replicas.
[[nodiscard]] bool exceeds_replica_limit(const Value& object);

}  // namespace pvg

// Warns about IP addresses and ranges that the API server rejects from Kubernetes 1.36 on (the feature gate StrictIPCIDRValidation).
#pragma once

#include "graph/audit_pod.h"

namespace pvg {

// Checks the values that pass through unchanged: those of overlays, pod templates and the annotations of Services.
void audit_addresses(const Node& node, detail::Findings& findings);

}  // namespace pvg

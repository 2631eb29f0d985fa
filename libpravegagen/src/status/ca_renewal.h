// Reports a CA that cert-manager manages and that will not remain valid for the clients that have a copy of it.
#pragma once

#include <string_view>
#include <vector>

#include "compare/object_difference.h"
#include "status/observed_object.h"

namespace pvg {

// cert-manager reads the Secret of a ClusterIssuer from this namespace, unless it is configured differently.
inline constexpr std::string_view kClusterIssuerNamespace = "cert-manager";

// `cert_manager` contains live Certificates, Issuers and ClusterIssuers. A chain with a missing link causes no finding.
void observe_ca_renewal(const std::vector<ComparedObject>& cert_manager, ObservedObjects& objects);

}  // namespace pvg

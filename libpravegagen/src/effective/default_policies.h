// Completes the default NetworkPolicies. A user has not asked for them, so they must not block anything that the input cannot show.
#pragma once

#include <vector>

#include "effective/flows.h"
#include "model/platform.h"
#include "program/link.h"

namespace pvg::effective {

struct KnownConnections {
  const Program& program;
  const Links& links;
  const PodIndex& pods;
  const std::vector<Flow>& flows;
};

// Removes or deactivates the generated policies of the ensembles and bookies that have users outside the input.
void omit_policies_of_shared_servers(const KnownConnections& known, const Platform& platform, Graph& graph);

// Removes the generated policies whose name an overlay has given to a policy of its own.
void omit_replaced_policies(Graph& graph);

// Opens the ports on which the final pods serve metrics, including those of sidecars.
void admit_scrapers(const Platform& platform, RenderedServers& servers, Graph& graph);

}  // namespace pvg::effective

// Decides who can reach Pravega if the input lists no clients: its own namespace, unless the servers require a login.
#pragma once

#include "effective/rendered_servers.h"
#include "model/platform.h"

namespace pvg::effective {

// Whether both the controllers and the segment stores of this PravegaCluster authenticate their clients.
[[nodiscard]] bool requires_login(const Document* resource, RenderedServers& servers);

// Whether the object has the label labels::kDefaultClients.
[[nodiscard]] bool has_default_clients(const Node& node);

// Removes or opens the generated policies of the clusters that require a login, and labels the policies that stay closed.
void apply_default_clients(const Platform& platform, RenderedServers& servers, Graph& graph);

// Copies that label to the Services. It runs after the overlays, which can remove or replace a policy.
void label_closed_services(Graph& graph);

}  // namespace pvg::effective

// Network policies from the graph of who talks to whom: each component admits the connections it needs and makes no others.
// Probes need no rule, since they come from the node that a pod is on.
#pragma once

#include "model/model.h"
#include "model/platform.h"
#include "program/link.h"
#include "resources/resource.h"

namespace pvg {

// Gives every workload a policy with all of its connections. The model must be that of the program, in its order.
void resolve_network(const Program& program, const Links& links, const Platform& platform, Model& model);

// Gives the workloads the policies that the RenderConfig selects. effective/default_policies.h completes the default ones.
void resolve_policies(const Program& program, const Links& links, const Platform& platform, Model& model);

// A service mesh carries the connections to all ports of a pod through these ports, so only a server's peers may reach them.
[[nodiscard]] std::int32_t tunnel_port(Mesh mesh);
[[nodiscard]] std::vector<NetworkPortModel> tunnel_ports(const Platform& platform);

enum class MetricsPort : std::uint8_t { harmless, sensitive };

// Returns the pods that can connect to a metrics port. A sensitive port can delete data, or shows the names of the streams.
[[nodiscard]] std::vector<NetworkPeerModel> scrapers(const Platform& platform, MetricsPort port);

}  // namespace pvg

// The configuration that a server really runs with, computed from final Kubernetes objects. It does not matter whether the objects were
// just rendered (after podTemplate and overlays) or read from a cluster, or whether an operator created them.
#pragma once

#include <optional>
#include <string_view>

#include "graph/graph.h"
#include "settings/server_config.h"

namespace pvg::effective {

// Returns the first container of a pod or a pod template that runs one of the four servers, or nullptr. A later one is a sidecar.
[[nodiscard]] const Value* pod_server_container(const Value& pod);

// Returns the container of a StatefulSet or Deployment that runs one of the four servers, or nullptr.
[[nodiscard]] const Value* server_container(const Value& workload);

// Whether a pod or a pod template mounts the Java agent.
[[nodiscard]] bool has_agent(const Value& pod_spec);

// Returns nullopt if the workload runs none of the servers. The result points into `workload`. The namespace can be empty.
[[nodiscard]] std::optional<ServerConfig> server_config(const Value& workload, std::string_view namespace_, const FindObject& find);

}  // namespace pvg::effective

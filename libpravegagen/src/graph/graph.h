// The objects of a run, each with the component and the role it plays, so that overlays and plans name objects by what they
// are for and never by their place in a list.
#pragma once

#include <cstdint>
#include <list>
#include <string>
#include <string_view>
#include <utility>

#include "kubernetes/objects.h"
#include "resources/component.h"

namespace pvg {

enum class Role : std::uint8_t {
  service_account,
  permission,
  permission_binding,
  config_map,
  variables,  // the input's own ConfigMap that `envVars` names
  logging,
  agent,
  topology,
  users,
  streams,  // The ConfigMap that records the declared scopes and streams.
  secret,
  volume,
  claim,
  service,  // what clients of the component connect to
  headless_service,
  admin_service,
  external_service,  // one for each pod
  disruption_budget,
  network_policy,
  self_signed_issuer,  // It signs the generated CA.
  ca,                  // The Certificate of the generated CA.
  issuer,              // It signs the servers' certificates with the generated CA.
  certificate,
  autoscaler,
  size_job,
  workload,  // the StatefulSet or Deployment
  streams_job,
  pod_monitor,
  alerts,
  dashboard,
};

[[nodiscard]] std::string_view role_text(Role role);  // "headlessService"

struct Node {
  Component component;
  Role role;
  const Document* origin;                 // the resource it is made of
  kube::Object object;                    // of one that an overlay changed: what the checks need to know of it
  Value overlaid = {};                    // what is written in its place; null: no overlay changed it
  const Document* overlaid_by = nullptr;  // the RenderConfig that names the overlays, when there is one
};

// Returns "Kind/name".
[[nodiscard]] std::string node_title(const Node& node);

struct Graph {
  std::list<Node> nodes;  // a node is large, and is put in order without being moved
  // The ConfigMaps and Secrets before overlays. If an overlay removes one, the user is assumed to create it with that content.
  std::list<Node> generated_sources;

  template <typename Object>
  void add(Component component, Role role, const Document* origin, Object&& object) {
    nodes.emplace_back(component, role, origin, std::forward<Object>(object));
  }
};

// Puts the nodes into the order in which they can be applied one by one: what others refer to first, then ZooKeeper, bookies,
// segment stores, controllers; within that by namespace and name. The order is total.
void order(Graph& graph);

}  // namespace pvg

// What the placement of a pod template enforces: only what the scheduler must obey counts, preferences do not. It reads
// the template as it is rendered, the user's own affinity and partial template included.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "value/value.h"

namespace pvg::survival {

struct PlacementFacts {
  bool apart_on_hosts = false;   // no two pods on one node
  bool even_over_hosts = false;  // as many on each node, but for one
  bool even_over_zones = false;
  std::string zone;              // the only zone that the pods run in; empty: any
  bool apart_in_zones = false;   // Each zone runs at most one pod.
  std::int32_t zones = 0;        // The number of zones that the node selector and node affinity allow.
  std::int64_t min_domains = 1;  // Of the even spread over zones.
};

// A PodTemplateSpec as a value.
[[nodiscard]] PlacementFacts placement_facts(const Value& pod_template, const std::vector<std::string>& declared_zones = {});

struct PlacedPods {
  std::string title;
  std::string namespace_;
  Value pod_template;
  std::int64_t replicas = 0;
};

// Workloads that cannot share any node with each other, and the number of nodes that they need together.
struct SeparateWorkloads {
  std::vector<std::string> titles;
  std::int64_t nodes = 0;
};

// Returns the group that needs the most nodes, among those that a user's anti-affinity creates. It is empty if there is none.
[[nodiscard]] SeparateWorkloads separate_workloads(const std::vector<PlacedPods>& workloads);

}  // namespace pvg::survival

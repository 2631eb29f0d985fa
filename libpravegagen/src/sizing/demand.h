// What the objects of a run ask of a Kubernetes cluster: room for their pods, volumes, load balancers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "effective/capacity.h"
#include "resources/resource.h"
#include "value/value.h"

namespace pvg {

// A number that no later change of the resources can change.
struct Containers {
  std::string cluster;  // of Pravega
  std::int64_t count = 0;
  effective::Capacity capacity = {};
};

struct Demand {
  std::int64_t milli_cpu = 0;
  std::int64_t memory = 0;  // bytes
  std::int64_t nodes = 1;   // at least, since some pods may not share one
  std::int64_t volumes = 0;
  std::int64_t storage = 0;         // bytes
  std::int64_t shared_volumes = 0;  // that pods on several nodes mount
  std::int64_t load_balancers = 0;
  std::vector<Containers> containers;
};

// Of all pods at once, with what autoscalers begin with. Jobs come and go, and do not count.
[[nodiscard]] Demand demand_of(const std::vector<Value>& objects, const Program& program);

[[nodiscard]] std::string demand_text(const Demand& demand);
// {"cpu", "memory", "nodes", "volumes", "storage", "sharedVolumes", "loadBalancers", "clusters": [{"name", "segmentContainers"}]}
[[nodiscard]] Value demand_value(const Demand& demand);

}  // namespace pvg

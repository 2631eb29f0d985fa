// Finds the workloads whose pods an object selects.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "graph/graph.h"

namespace pvg {

// Returns nullptr unless the object is a StatefulSet, a Deployment or a Job.
[[nodiscard]] const kube::PodTemplate* pod_template_of(const Node& node);

class PodIndex {
 public:
  explicit PodIndex(const Graph& graph);

  // The result is empty unless the object is a Service, a PodDisruptionBudget, a NetworkPolicy or a PodMonitor.
  [[nodiscard]] std::vector<const Node*> selected_by(const Value& object) const;
  [[nodiscard]] const Value& labels_of(const Node& workload) const { return labels_.at(&workload); }

 private:
  std::map<const Node*, Value> labels_;
  std::map<std::string, std::vector<const Node*>> by_label_;  // The key of a namespace alone lists all of its workloads.
};

}  // namespace pvg

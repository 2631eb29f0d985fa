// What the platform puts on every object, whatever it is: common annotations, owners, the switches of the tool that applies
// them. It runs when the graph is complete.
#pragma once

#include <map>

#include "components/tool_annotations.h"
#include "graph/graph.h"
#include "model/platform.h"

namespace pvg {

// Who owns the objects of each resource.
using Owners = std::map<const Document*, kube::OwnerReference>;

void finish(const Platform& platform, const Owners& owners, const Foundations& foundations, Graph& graph);

// What the operators have in the claims of bookies and of the cache, in place of all this: they go with the resource
// (bookkeeper-operator controllers/bookkeepercluster_controller.go deployBookie, pravega-operator
// controllers/pravegacluster_controller.go deploySegmentStore). Its uid only a live resource has.
void own_claims(const Owners& owners, Graph& graph);

}  // namespace pvg

// The objects of a run by what they are for, so that people patch them by name: {"controller": {"deployment": …}, …}.
//
// A cluster's objects are at COMPONENT.ROLE. What a component has several of, one for each pod or zone, is at the plural of the
// role by the objects' names, also when there is only one: segmentStore.externalServices["pv-pravega-segment-store-0"]. The parts
// of a kind of which the run has several clusters are under clusters.NAME in the same shape; clusters of the same kind and name
// are told apart as clusters["NAMESPACE/NAME"]. So a place depends on what is deployed and never on how many pods it has.
#pragma once

#include <string>
#include <vector>

#include "graph/graph.h"
#include "value/value.h"

namespace pvg {

// The keys that lead to an object: {"controller", "deployment"}.
using ObjectPlace = std::vector<std::string>;

// "clusters.a.controller.deployment", as messages write paths.
[[nodiscard]] std::string place_text(const ObjectPlace& place);

// Returns the place as a JSON Pointer (RFC 6901).
[[nodiscard]] std::string place_pointer(const ObjectPlace& place);

// Of each node, in the order of the graph. No two are the same.
[[nodiscard]] std::vector<ObjectPlace> object_places(const Graph& graph);

[[nodiscard]] Value object_map(const Graph& graph);

}  // namespace pvg

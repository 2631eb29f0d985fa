// What the tool that applies the objects is told by their annotations: order, what it may leave out, what it must not
// touch. Guards of claims stand on these whatever the tool is (resolve/hardened_storage.cc).
#pragma once

#include <map>

#include "graph/graph.h"
#include "model/platform.h"

namespace pvg {

// To be changed.
[[nodiscard]] kube::ObjectMeta& metadata_of(kube::Object& object);

// For a resource the one whose servers its own need: bookies for Pravega, ZooKeeper for bookies.
using Foundations = std::map<const Document*, const Document*>;

void add_tool_annotations(const Platform& platform, const Foundations& foundations, Graph& graph);

// Returns the annotations that keep Flux from pruning, rejecting or altering the object.
[[nodiscard]] TextMap flux_annotations(const Node& node);

}  // namespace pvg

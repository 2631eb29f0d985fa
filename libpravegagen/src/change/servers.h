// Reads the servers of rendered or live objects. The objects that a workload references are looked up in the indexes, in order.
#pragma once

#include <initializer_list>
#include <vector>

#include "compare/object_difference.h"
#include "effective/server_index.h"

namespace pvg::change {

using effective::Match;
using Indexes = std::initializer_list<const ObjectIndex*>;

[[nodiscard]] effective::ServerConfig server_config(const ComparedObject& workload, Indexes indexes);
[[nodiscard]] effective::IndexedServer indexed_server(const ComparedObject& workload, const effective::ServerConfig& config);
// Indexes the workloads of one component.
[[nodiscard]] effective::ServerIndex server_index(const std::vector<ComparedObject>& objects, Component component, Indexes indexes);

// These return nullptr if no index has the StatefulSet.
[[nodiscard]] const ComparedObject* find_set(const ServiceName& name, Indexes indexes);
[[nodiscard]] const ComparedObject* find_ensemble(const effective::ServerConfig& client, Indexes indexes);

}  // namespace pvg::change

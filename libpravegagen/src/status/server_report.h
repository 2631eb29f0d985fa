// Reads what a server itself reports: its log and the usage of its volumes. The CLI passes them as a document of the kind ServerHealth.
// The servers have no other interface for a full volume or for a segment container that cannot start.
#pragma once

#include "status/observed_object.h"
#include "value/value.h"

namespace pvg {

// Returns the ContainerStateTerminated of the last run of the Pod's server, or null.
[[nodiscard]] Value last_server_exit(const Value& pod);

// Adds what the last exit of the server's container shows. `tree` is the Pod.
void observe_last_exit(const Value& tree, ObservedObject& pod);

void observe_server_report(const Value& report, ObservedObject& pod);

}  // namespace pvg

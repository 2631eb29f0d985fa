// Reads what a server itself reports: its state, its log and the usage of its volumes. They arrive as a document of the kind ServerHealth.
#pragma once

#include <optional>
#include <string_view>

#include "status/observed_object.h"
#include "value/value.h"

namespace pvg {

// Returns the ContainerStateTerminated of the last run of the Pod's server, or null.
[[nodiscard]] Value last_server_exit(const Value& pod);

// Returns the finding if the last run of the Pod's server has refused to start. Its reason is IdentityMismatch, MetadataMissing or
// PatchFailed.
[[nodiscard]] std::optional<Trouble> refused_start(const Value& pod);

// Adds what the last exit of the server's container shows. `tree` is the Pod.
void observe_last_exit(const Value& tree, ObservedObject& pod);

// Requests the line that a controller or segment store logs once a minute while it runs without some of its patches (java/Patches.java).
// The result belongs in the field `patches` of the pod's ServerHealth.
[[nodiscard]] health::Query missing_patches_query(std::string pod, std::string_view container);

// Returns the component whose servers answer for a cluster.
[[nodiscard]] Component queried_component(const ClusterName& cluster);
// Returns the documents of the kinds BookieHealth and ServerHealth for the answers of these servers.
[[nodiscard]] Value::List health_documents(const ClusterName& cluster, const health::Health& health);

// If the document has the kind ServerHealth, adds it to its pod and returns true.
bool observe_answer(const ComparedObject& document, ObservedObjects& objects);

}  // namespace pvg

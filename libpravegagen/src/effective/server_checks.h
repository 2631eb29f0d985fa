// The groups of rules that run on each rendered server.
#pragma once

#include <span>
#include <vector>

#include "catalog/property_value.h"
#include "effective/capacity.h"
#include "effective/checked_server.h"
#include "effective/rendered_servers.h"

namespace pvg::effective {

// A catalog property that has an effect on the server, with its cause.
struct ActiveProperty {
  const Setting* setting;
  Cause cause;
};

// Both Pravega servers receive all options, but most properties are read by only one of them.
[[nodiscard]] inline bool is_read_by(const Property& property, Component component) {
  if (property.reader == PropertyReader::controller) return component == Component::controller;
  return property.reader != PropertyReader::segment_store || component == Component::segment_store;
}

// Checks each property that the user set, and returns all active properties (property_rules.cc).
[[nodiscard]] std::vector<ActiveProperty> check_properties(const CheckedServer& server);

// Reports at the cause of a property, and names the property if the input line does not (property_rules.cc).
void report_property(const RunFacts& run, const ActiveProperty& active, Severity severity, Code code, std::string_view message,
                     std::string hint);

// Reports a setting that loses data in normal operation (property_rules.cc). Hardened mode reports an error with a code of its own, so that
// the waiver of a lesser risk does not accept it. Operator mode reports a warning with the code `warning`.
void report_certain_loss(const RunFacts& run, const Cause& cause, Code warning, std::string message, std::string hint);

// Returns the property if the user has set it to a value that can be printed, and otherwise nullptr (property_rules.cc).
[[nodiscard]] const ActiveProperty* given_property(std::span<const ActiveProperty> properties, std::string_view key);

// Reports what is wrong with the value of a property, as `rules` defines it (property_rules.cc).
void check_property_value(const CheckedServer& server, const ActiveProperty& active, Property rules);

// Checks the relations in the catalog's column `needs` (property_relations.cc).
void check_relations(const CheckedServer& server, std::span<const ActiveProperty> properties);

// Checks catalog/simple_rules.h on the properties of all servers of one resource (property_relations.cc). `config` is one of these servers.
void check_simple_rules(const RunFacts& run, std::span<const ActiveProperty> properties, const ServerConfig& config,
                        bool can_compare_servers = true);

// Checks the settings that must agree with the resource or the image (setting_rules.cc).
void check_settings(const CheckedServer& server, std::span<const ActiveProperty> properties);

// These check the settings that must agree with replica counts or with another resource (cluster_rules.cc). `properties` omits the servers
// that have only generated values.
void check_pravega_cluster(const RunFacts& run, std::size_t index, std::span<const ActiveProperty> properties, RenderedServers& servers);
void check_bookkeeper_clusters(const RunFacts& run, RenderedServers& servers);

// A relation that starts with this word states when the server reads the property, so that its value must be valid.
inline constexpr std::string_view kTyped = "typed";

// Checks that Java starts, and that its memory fits into the container (jvm_rules.cc).
void check_jvm(const CheckedServer& server);
void check_auto_recovery_memory(const RunFacts& run, const Node& workload);

// Checks the quorums, the session timeouts and the DNS cache (stall_rules.cc). `zookeeper` is the server's ensemble, or nullptr.
void check_stalls(const CheckedServer& server, std::span<const ActiveProperty> properties, const ZookeeperResource* zookeeper);

// Checks a segment store's settings against the limits of its long-term storage (storage_rules.cc).
void check_storage_limits(const CheckedServer& server, std::span<const ActiveProperty> properties);

// Checks that the location of long-term storage is not a placeholder of `init` (storage_rules.cc).
void check_placeholders(const RunFacts& run, const PravegaResource& pravega, RenderedServers& servers);

// Checks the data directories, the network namespace and the variables of the start scripts (pod_rules.cc).
void check_pod(const CheckedServer& server);

// These check a segment store (connection_rules.cc). `certificate` is its generated Certificate, or null.
void check_published_address(const CheckedServer& server, const Value& certificate, bool has_policy);
void check_credentials_plugin(const CheckedServer& server);
// Checks that a controller with users of the input also reads the file of passwordAuthSecret (connection_rules.cc).
void check_password_file(const CheckedServer& server);

// These check that the files of a server fit on its volumes (capacity_rules.cc).
void check_capacity(const RunFacts& run, const Document& bookkeeper, const Capacity& capacity);
void check_zookeeper_capacity(const CheckedServer& server);

}  // namespace pvg::effective

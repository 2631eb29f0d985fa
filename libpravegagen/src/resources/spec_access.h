// How the specs are looked at: members that may be missing, their paths in a document, and the options that are properties of the servers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "resources/resource.h"
#include "schema/table.h"

namespace pvg {

// The path of a member below spec: field_path<&PravegaClusterSpec::pravega, &PravegaSpec::options>().
template <auto... Members>
[[nodiscard]] FieldPath field_path() {
  return FieldPath(std::vector<PathPart>{std::string("spec"), std::string(row<Members>().name)...});
}

// Paths are made only when there is something to say.
using PathMaker = FieldPath (*)();

inline constexpr std::string_view kContainerCountOption = "pravegaservice.container.count";
inline constexpr std::string_view kTrustStoreOption = "autoScale.controller.connect.security.tls.truststore.location";
inline constexpr std::string_view kDefaultTrustStore = "/etc/secret-volume/ca-cert";

// What rules of PravegaCluster look at most, and where it stands.
[[nodiscard]] inline const PravegaSpec& pravega_of(const PravegaResource& resource) { return value_or_empty(resource.spec.pravega); }
[[nodiscard]] inline const TextMap& options_of(const PravegaResource& resource) { return value_or_empty(pravega_of(resource).options); }
template <auto... Members>
[[nodiscard]] FieldPath pravega_path() {
  return field_path<&PravegaClusterSpec::pravega, Members...>();
}
[[nodiscard]] inline FieldPath pravega_options_path() { return pravega_path<&PravegaSpec::options>(); }
[[nodiscard]] inline FieldPath bookkeeper_options_path() { return field_path<&BookkeeperClusterSpec::options>(); }

[[nodiscard]] inline bool is_set(const std::optional<std::string>& text) { return !value_or_empty(text).empty(); }

// An option, also when it is empty; nullopt when it is not there.
[[nodiscard]] std::optional<std::string_view> option(const TextMap& options, std::string_view key);

// Returns the name that Pravega has for the type of the storage. It is empty for custom storage.
[[nodiscard]] std::string_view storage_type(const LongTermStorage& storage);

// Adds the options of custom storage. Of two values for one name, the JVM uses the later one in alphabetical order.
void add_custom_storage_options(const LongTermStorage& storage, TextMap& options);

// Whether a property of Pravega, or a variable of its containers, has a secret written beside it, and not just a variable's name.
[[nodiscard]] bool is_inline_secret(std::string_view name, std::string_view value);

// What the servers take for true: TypedProperties.parseBoolean.
[[nodiscard]] bool is_true(std::optional<std::string_view> value);

// The number that an option begins with, or the other one.
[[nodiscard]] std::int64_t number_in(const TextMap& options, std::string_view key, std::int64_t otherwise);

// The variables by which a bookie's image keeps its ledgers under that path, /A/B/C/ledgers; empty for another one.
[[nodiscard]] TextMap ledger_path_variables(std::string_view path);

// Whether all segment stores are sure to be on one node, where each can mount a volume that only one node may (ReadWriteOnce).
[[nodiscard]] bool is_on_one_node(const PravegaSpec& pravega, std::optional<std::int32_t> nodes, bool has_autoscaler);

// Whether the segment stores ask MetalLB for one address. With the traffic policy Local, it shares one only between equal selectors.
[[nodiscard]] bool shares_metallb_address(const PravegaSpec& pravega);

}  // namespace pvg

// The record of a workload: the part of its configuration that its data depends on. docs/change-checks.md describes the format.
#pragma once

#include <initializer_list>
#include <string_view>

#include "compare/object_difference.h"
#include "effective/server_config.h"

namespace pvg::change {

// Returns the configuration of a workload's server without reading any Secret, so that no record can depend on one.
[[nodiscard]] effective::ServerConfig public_config(const ComparedObject& workload, std::initializer_list<const ObjectIndex*> indexes);

[[nodiscard]] Value record_of(const ComparedObject& workload, const effective::ServerConfig& config);
// Returns null unless the text is a complete record in a known format.
[[nodiscard]] Value parse_record(std::string_view text);
// Turns a workload and its configuration into those that the record describes. Everything else stays, so it does not count as a change.
void restore_record(const Value& record, ComparedObject& workload, effective::ServerConfig& config);

// A plain apply updates the ConfigMap even if the API server rejects the StatefulSet. The ConfigMap then lists directories that the pods
// never had. This function corrects the live configuration from the mounts. `desired` is the new configuration, if there is one.
// `is_same_template` means that the pod templates have the same checksum of their configuration.
void use_mounted_directories(effective::ServerConfig& live, const effective::ServerConfig* desired, bool is_same_template = false);

}  // namespace pvg::change

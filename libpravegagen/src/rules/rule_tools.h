// The rules, declared by the lists that they stand in, and what they share.
#pragma once

#include <cstdint>
#include <initializer_list>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "resources/probes.h"
#include "resources/spec_access.h"
#include "rules/cel_rules.h"
#include "schema/context.h"
#include "schema/table.h"
#include "schema/value_text.h"
#include "settings/user_settings.h"
#include "value/quantity.h"

namespace pvg::rules {

// Where a rule applies. What the operators do to an input is of no interest to a mode that does otherwise. `admission` is operator mode
// for what their webhooks are yet to see: neither what runs nor resources of the first API, which has none of these webhooks.
// `new_hardened` is hardened mode, except for the input of a cluster that already runs.
enum class Modes : std::uint8_t { both, operators, hardened, admission, new_hardened };

template <typename Spec>
struct Rule {
  void (*check)(const Resource<Spec>& resource, DecodeContext& context);
  Modes modes = Modes::both;
  const ServerCheck* server = nullptr;  // of every rule that can find an error in hardened mode
};

#define PVG_RULE(name, modes, server) void name(const PravegaResource& resource, DecodeContext& context);
#include "rules/pravega.def"
#undef PVG_RULE
#define PVG_RULE(name, modes, server) void name(const BookkeeperResource& resource, DecodeContext& context);
#include "rules/bookkeeper.def"
#undef PVG_RULE
#define PVG_RULE(name, modes, server) void name(const ZookeeperResource& resource, DecodeContext& context);
#include "rules/zookeeper.def"
#undef PVG_RULE

// Whether segment stores are reached through ports of the nodes, when they are reached from outside.
[[nodiscard]] bool has_node_ports(const PravegaClusterSpec& spec);

[[gnu::cold]] void ignored(DecodeContext& context, FieldPath path, std::string message, std::string hint = "remove this field");

// An error where the outcome cannot work, which operator mode, bound to do what the operators do, says as a warning.
[[nodiscard]] Severity harm_severity(const DecodeContext& context);
[[gnu::cold]] void harm(DecodeContext& context, Code code, FieldPath path, std::string message, std::string hint = {});

// The version, or what the mode takes where none is given; of a field `version`.
[[nodiscard]] std::string_view version_or_default(const std::optional<std::string>& version, const Facts& facts, Mode mode);

// What the resource's release calls an option of Pravega that has this name today.
[[nodiscard]] std::string option_in_release(std::string_view today, const PravegaResource& resource, Mode mode);

// "request version is not in valid format": ValidatePravegaVersion, ValidateBookkeeperVersion.
void check_version(const std::optional<std::string>& version, PathMaker path, DecodeContext& context);

// Numbers that the operators replace: 0 where their Go type cannot tell it from "not set", all below one in places.
void check_replaced_numbers(const Table& table, const void* object, const Path& path, DecodeContext& context);

// The operators fill a probe only when it is left out whole.
void check_partial_probe(const std::optional<Probe>& probe, const Probe& otherwise, PathMaker path, DecodeContext& context);

// An affinity without pod anti-affinity takes away what keeps the pods on different nodes.
void check_affinity(const std::optional<Value>& affinity, PathMaker path, DecodeContext& context);

// The options that ask for volumes: malformed ones crash the generators, names that are there twice make an illegal
// pod.
void check_text_volumes(const TextMap& options, PathMaker path, DecodeContext& context);

// The image is repository:version, whatever the repository ends with.
void check_repository(const std::optional<std::string>& repository, PathMaker path, DecodeContext& context);

}  // namespace pvg::rules

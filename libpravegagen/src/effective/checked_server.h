// A rendered server together with its input. It traces each effective value back to the input line that caused it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "effective/server_config.h"
#include "model/platform.h"
#include "program/link.h"
#include "program/render_config_read.h"
#include "resources/resource.h"
#include "schema/context.h"
#include "text/diagnostic.h"

namespace pvg::effective {

// The route by which a value reached the server. It converts to false for a value that pravegagen or the image supplies.
struct Cause {
  enum class Route : std::uint8_t {
    generated,
    option,    // An entry of `options` or `additionalConfig`.
    jvm_list,  // An item of a list of JVM options.
    field,     // A typed field, or a part of podTemplate.
    variable,  // An environment variable: an item of an `env` list, or an entry of a ConfigMap.
    overlay,
  };
  Route route = Route::generated;
  const Document* document = nullptr;
  const Value* node = nullptr;  // The value in the document.
  std::string subject = {};     // What an overlay changed, such as "BK_gcWaitTime in ConfigMap/bookie".

  explicit operator bool() const { return route != Route::generated; }
  // The rules of rules/properties.cc check the names that are written on these two routes.
  [[nodiscard]] bool has_checked_name() const { return route == Route::option || route == Route::jvm_list; }
  [[nodiscard]] FieldPath path() const;
};

// The parts of a resource's document that configure one server. A part that is not written is null.
struct ServerInput {
  static const Value kNotWritten;

  const Document& document;
  const Value& options = kNotWritten;
  const Value& custom_storage = kNotWritten;
  const Value& jvm_lists = kNotWritten;  // One list, or a mapping of lists.
  const Value& env = kNotWritten;
  const Value& env_vars = kNotWritten;
  const Value& resources = kNotWritten;
  const Value& pod_template = kNotWritten;
  const Value& typed_config = kNotWritten;
  const Value& mounts = kNotWritten;
  const Value& storage = kNotWritten;
};
[[nodiscard]] ServerInput server_input(const Document& document, Component component);

// What the checks of all servers share.
struct RunFacts {
  const Program& program;
  const Links& links;
  const RunConfig& config;
  const Platform& platform;
  Mode mode;
  std::vector<std::string> overlays;
  const Document* overlay_config;  // The RenderConfig, if it lists overlays.
  Diagnostics& diagnostics;

  // Operator mode renders what the operators render, so it only warns about a configuration that cannot work.
  [[nodiscard]] Severity harm() const { return mode == Mode::hardened ? Severity::error : Severity::warning; }
};

struct CheckedServer {
  const ServerConfig& config;
  const ServerConfig* before_overlays;  // It is nullptr if the run has no overlays.
  const Node& workload;
  const ServerInput& input;
  const RunFacts& run;

  // The setting must be an element of the matching list in `config`.
  [[nodiscard]] Cause cause_of_property(const Setting& property) const;
  [[nodiscard]] Cause cause_of_option(const Setting& option) const;
  [[nodiscard]] Cause cause_of_variable(const Setting& variable) const;
  [[nodiscard]] Cause cause_of_limit() const;
  [[nodiscard]] Cause cause_of_pod_field(std::string_view field) const;
  [[nodiscard]] Cause cause_of_volume(const DataDirectory& directory) const;

  [[nodiscard]] bool is_hardened() const { return run.mode == Mode::hardened; }
  [[nodiscard]] Severity harm() const { return run.harm(); }
};

[[gnu::cold]] void report(const RunFacts& run, const Cause& cause, Severity severity, Code code, std::string message, std::string hint,
                          bool secret = false);

// Returns a hint that gives the property another value, in the syntax of the route that set it.
[[nodiscard]] std::string value_hint(const Cause& cause, const Setting& property, std::string_view value);

}  // namespace pvg::effective

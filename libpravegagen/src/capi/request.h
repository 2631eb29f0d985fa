// The request through which the C functions, pvg_call() and the CLI all reach the compiler.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "capi/call.h"
#include "commands/commands.h"
#include "pravegagen/pravegagen.h"
#include "text/source.h"

namespace pvg::capi {

// What a caller set, checked.
struct Request {
  pvg::CompileOptions options;
  std::vector<std::string> settings;
  std::vector<std::string> old_settings;
  std::size_t source_count = 0;  // without those of the old input
  pvg::OldState old_state = pvg::OldState::resources;
  std::int32_t format = PVG_FORMAT_YAML;
  // What single actions are asked beside that.
  CallOptions given;
  std::vector<std::string> arguments;
};

// Fills the result, whose sources are those of the request.
using Perform = std::function<pvg_status(Request &request, pvg_result &made)>;

// Applies the settings to the sources, runs the action, and masks the secrets in its diagnostics. `old` is the other side of a comparison.
pvg_status perform(Request &request, std::vector<Source> sources, std::vector<Source> old, pvg_result **result, const Perform &run);

// Returns the request for the options of options.def, which must be valid. Its format is YAML.
[[nodiscard]] Request request_of(CallOptions given);

// The caller's options as this version knows them: members that the caller does not have are 0, and those that this
// version does not have must be.
[[nodiscard]] pvg_status known_options(const pvg_options *given, pvg_options &known);
[[nodiscard]] pvg_status read_request(const pvg_options *given, Request &request);
[[nodiscard]] pvg::OutputFormat output_format(std::int32_t format);
[[nodiscard]] pvg::OldState old_state_of(std::int32_t state);
[[nodiscard]] pvg_status copy_inputs(const pvg_input *inputs, std::size_t count, std::vector<pvg::Source> &sources);

}  // namespace pvg::capi

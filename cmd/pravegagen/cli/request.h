// Turns the command line into a request to the library, and performs it.
#pragma once

#include <string_view>
#include <vector>

#include "capi/request.h"
#include "cli/command.h"
#include "commands/status.h"
#include "io/files.h"
#include "pravegagen/pravegagen.hpp"

namespace cli {

using pvg::capi::Request;

// Reads every flag that the library declares. With the name of an action, the format is the one that --output selects for it. Throws
// UsageError. The arguments must outlive the request.
[[nodiscard]] Request request_of(const Arguments& arguments, std::string_view action = {});

// Performs an action of capi/actions.cc. `old` is the previous input or the live objects. `unmasked` receives
// CompileResult::unmasked.
[[nodiscard]] pravegagen::Result call(std::string_view action, Request request, const std::vector<pravegagen::Input>& inputs = {},
                                      const std::vector<pravegagen::Input>& old = {}, pvg::OldState state = pvg::OldState::resources,
                                      pvg::Value::List* unmasked = nullptr);

// These are the two halves of the action live_status, between which the caller passes the live objects to pvg::read_live().
[[nodiscard]] pravegagen::Result open_watch(Request request, const std::vector<pravegagen::Input>& inputs, pvg::Watched& watched);
[[nodiscard]] pravegagen::Result watch_status(const pvg::Watched& watched, std::int32_t format);

// Reads the file of --image-lock and adds its digests as settings, for both sides of a comparison with --old. Prints any errors and returns
// their exit code. It is called once, before the command runs, because the file can be a pipe.
[[nodiscard]] ExitCode expand_image_lock(Arguments& arguments);

// Returns whether the format is a set of files, which --output=NAME=PATH writes to a directory.
[[nodiscard]] bool is_directory_format(std::int32_t format);

}  // namespace cli

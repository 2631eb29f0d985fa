// --mode, --unknown-fields, --namespace and --strict as options of the library.
#pragma once

#include "cli/command.h"
#include "io/files.h"
#include "pravegagen/pravegagen.hpp"

namespace cli {

// Throws UsageError. The arguments must outlive the options.
[[nodiscard]] pravegagen::Options compile_options(const Arguments& arguments);

// Reads the file of --image-lock and adds its digests as settings, for both sides of a comparison with --old. Prints any errors and returns
// their exit code. It is called once, before the command runs, because the file can be a pipe.
[[nodiscard]] ExitCode expand_image_lock(Arguments& arguments);

// Returns the format that --output selects for an action of the library, or the action's default. Throws UsageError if the action does not
// support that format.
[[nodiscard]] pravegagen::Format format_of(const Arguments& arguments, std::string_view function);

// Returns whether the format is a set of files, which --output=NAME=PATH writes to a directory.
[[nodiscard]] bool is_directory_format(pravegagen::Format format);

}  // namespace cli

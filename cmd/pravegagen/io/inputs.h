// The operands of a command become inputs: files, the manifests of directories, standard input.
#pragma once

#include <deque>
#include <string>
#include <string_view>
#include <vector>

#include "cli/command.h"
#include "io/files.h"
#include "pravegagen/pravegagen.hpp"

namespace cli {

struct Inputs {
  std::deque<std::string> texts;  // keep their place as more come
  std::vector<pravegagen::Input> list;
};

// Whether a file of a directory is read, by its name.
[[nodiscard]] bool is_manifest(std::string_view name);

// One more input, named by its path.
[[nodiscard]] Failure add_file(const std::string& path, Inputs& inputs);

// "-" is standard input, and so is no operand at all when standard input is not a terminal. Of a directory the files *.yaml,
// *.yml and *.json are taken, in any case of letters, sorted bytewise. Throws UsageError for an operand list that makes no sense.
// The RenderConfig that --config names comes last.
[[nodiscard]] Failure read_inputs(const Arguments& arguments, Inputs& inputs);

// What --old names, read likewise, with the same RenderConfig.
[[nodiscard]] Failure read_old_inputs(const Arguments& arguments, Inputs& inputs);

// What an option names, read likewise, without one.
[[nodiscard]] Failure read_option(const Arguments& arguments, std::string_view option, Inputs& inputs);

// What --live names, and the operands, which may be left out.
[[nodiscard]] Failure read_live_inputs(const Arguments& arguments, Inputs& live, Inputs& inputs);

// Reads every file of a directory, except the records that pravegagen writes there.
[[nodiscard]] Failure read_all_files(const std::string& directory, Inputs& inputs);

}  // namespace cli

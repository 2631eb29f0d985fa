// Splits a command line into options and operands. The native command uses Boost.ProgramOptions, which needs exceptions, so the WebAssembly
// build has its own definition in wasm/split_options.cc. tests/cli/cases/option-syntax.case checks that the two agree.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "cli/command.h"

namespace cli {

struct GivenOption {
  std::string name;  // The long name without dashes. It is empty for an operand.
  std::string value;
};

// Throws UsageError for an unknown option, a missing value, or a value after an option that takes none.
[[nodiscard]] std::vector<GivenOption> split_options(const Command& command, const std::vector<std::string>& words);

// Throws a UsageError that suggests a similar option.
[[noreturn]] void reject_unknown_option(const Command& command, std::string_view word);

}  // namespace cli

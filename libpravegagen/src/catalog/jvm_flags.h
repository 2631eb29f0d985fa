// Whether java starts with a list of options. What options there are is in jvm_options.tsv, which scripts/generate/jvm-options makes
// of real JVMs.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

namespace pvg {

struct JvmProblem {
  std::size_t option = 0;  // its place in the list
  std::string message;
  std::string hint;
};

// Pravega's images have the first, those of ZooKeeper's and BookKeeper's own projects the second.
enum class Java : std::uint8_t { v11, v17 };

// What keeps it from starting; the options as single_jvm_options() gives them, in the order of the command line.
[[nodiscard]] std::vector<JvmProblem> jvm_problems(const std::vector<std::string>& options, Java java = Java::v11);

// The file that -Xlog or -Xloggc writes; empty for another option, and for stdout and stderr.
[[nodiscard]] std::string_view jvm_log_file(std::string_view option);

}  // namespace pvg

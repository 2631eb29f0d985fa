// Reads the syntax that Boost.ProgramOptions reads in the native command, and reports errors in the same words.
#include "cli/split_options.h"

#include <algorithm>

#include "cli/options.h"

namespace cli {

std::vector<GivenOption> split_options(const Command& command, const std::vector<std::string>& words) {
  std::vector<GivenOption> given;
  auto next = words.begin();
  const auto row_of = [&](std::string_view OptionRow::* key, const std::string& name, const std::string& word) -> const OptionRow& {
    const auto row = std::ranges::find(command.options, name, key);
    if (row == command.options.end()) reject_unknown_option(command, word);
    return *row;
  };
  // In `-n $UNSET -o json`, the value is missing; it is not "-o".
  const auto is_next = [&](const OptionRow& row) { return !row.short_name.empty() && *next == "-" + std::string(row.short_name); };
  const auto add = [&](const OptionRow& row, std::string value) {
    const std::string name(row.name);
    if (row.value_name.empty() && !value.empty()) throw UsageError("option '--" + name + "' does not take any arguments");
    if (!row.value_name.empty() && value.empty()) {
      if (next == words.end() || std::ranges::any_of(command.options, is_next)) {
        throw UsageError("the required argument for option '--" + name + "' is missing");
      }
      value = *next++;
    }
    given.push_back({name, std::move(value)});
  };
  for (bool has_options = true; next != words.end();) {
    const std::string& word = *next++;
    if (!has_options || word.size() < 2 || word.front() != '-') {
      given.push_back({"", word});
    } else if (word == "--") {
      has_options = false;
    } else if (word.starts_with("--")) {
      const std::size_t equals = std::min(word.find('='), word.size());
      if (equals + 1 == word.size()) {
        throw UsageError("the argument for option '" + word.substr(0, equals) + "' should follow immediately after the equal sign");
      }
      add(row_of(&OptionRow::name, word.substr(2, equals - 2), word), word.substr(std::min(equals + 1, word.size())));
    } else {
      // A group such as -wf FILE or -ojson ends with the first option that takes a value.
      for (std::size_t i = 1; i < word.size(); ++i) {
        const OptionRow& row = row_of(&OptionRow::short_name, word.substr(i, 1), word);
        add(row, row.value_name.empty() ? "" : word.substr(i + 1));
        if (!row.value_name.empty()) break;
      }
    }
  }
  return given;
}

}  // namespace cli

#include "model/java_options.h"

#include <algorithm>

#include "catalog/jvm_options.h"
#include "catalog/shell_text.h"
#include "text/trim.h"

namespace pvg {

TextList java_options(std::string_view cluster, const TextList& jvm_options, std::initializer_list<const TextMap*> properties) {
  TextList all = merge_jvm_options({"-Dpravegaservice.clusterName=" + std::string(cluster)}, jvm_options);
  for (const TextMap* map : properties) {
    all.reserve(all.size() + map->size());
    for (const auto& [name, value] : *map) all.push_back(concat({"-D", name, "=", value}));
  }
  std::sort(all.begin(), all.end());
  return all;
}

std::string start_script_text(std::string_view value) {
  std::string out;
  while (!value.empty()) {
    const std::size_t variable = std::min(find_variable(value), value.size());
    const std::string_view literal = value.substr(0, variable);
    if (find_shell_sign(literal) == std::string_view::npos) {
      out += literal;
    } else {
      // The script splits at blanks and looks for files before it reads the quotes: no name of a file has these in it.
      const bool has_wildcards = literal.find_first_of("*?[") != std::string_view::npos;
      out += '\'';
      for (const char c : literal) out += c == '\'' ? "'\\''" : c == ' ' && has_wildcards ? " ''" : std::string(1, c);
      out += '\'';
    }
    const std::size_t end = variable == value.size() ? variable : value.find('}', variable) + 1;
    out += value.substr(variable, end - variable);
    value.remove_prefix(end);
  }
  return out;
}

std::string start_script_text(TextList options) {
  std::stable_partition(options.begin(), options.end(), [](const std::string& option) { return unlocks_others(option); });
  std::string out;
  for (const std::string& option : options) {
    if (!out.empty()) out += ' ';
    if (find_shell_sign(option) == std::string::npos) {
      out += option;
      continue;
    }
    // The name in front of a value stays readable.
    const std::size_t value = option.find('=') + 1;
    const bool plain_name = find_shell_sign(option.substr(0, value)) == std::string::npos;
    out += plain_name ? option.substr(0, value) + start_script_text(std::string_view(option).substr(value)) : start_script_text(option);
  }
  return out;
}

}  // namespace pvg

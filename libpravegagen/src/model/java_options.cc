#include "model/java_options.h"

#include <algorithm>
#include <iterator>

#include "catalog/jvm_options.h"
#include "catalog/shell_text.h"
#include "text/trim.h"

namespace pvg {

TextList java_options(std::string_view cluster, const TextList& jvm_options, std::initializer_list<const TextMap*> properties) {
  return sorted_java_options(merge_jvm_options({concat({"-Dpravegaservice.clusterName=", cluster})}, jvm_options), properties);
}

TextList sorted_java_options(TextList merged, std::initializer_list<const TextMap*> properties) {
  // Properties first, which is nearly the order.
  TextList all;
  for (const TextMap* map : properties) {
    all.reserve(all.size() + map->size() + merged.size());
    for (const auto& [name, value] : *map) all.push_back(concat({"-D", name, "=", value}));
  }
  std::move(merged.begin(), merged.end(), std::back_inserter(all));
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
  if (std::ranges::any_of(options, unlocks_others)) std::ranges::stable_partition(options, unlocks_others);
  for (std::string& option : options) {
    if (find_shell_sign(option) == std::string::npos) continue;
    // The name in front of a value stays readable.
    const std::size_t value = option.find('=') + 1;
    const bool plain_name = find_shell_sign(option.substr(0, value)) == std::string::npos;
    option = plain_name ? option.substr(0, value) + start_script_text(std::string_view(option).substr(value)) : start_script_text(option);
  }
  return join(options, " ");
}

}  // namespace pvg

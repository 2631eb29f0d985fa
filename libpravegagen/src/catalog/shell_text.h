// What the shell of the images' start scripts does to a text in JAVA_OPTS.
#pragma once

#include <array>
#include <string_view>

#include "text/ascii.h"

namespace pvg {

// Where the first sign stands that it takes for its own; npos: nowhere.
[[nodiscard]] inline std::size_t find_shell_sign(std::string_view text) {
  static constexpr auto kIsSign = [] {
    std::array<bool, 256> table{};
    for (const char c : std::string_view(" \t\n\r\v\f\"'`$&;()<>|\\")) table[static_cast<unsigned char>(c)] = true;
    return table;
  }();
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (kIsSign[static_cast<unsigned char>(text[at])]) return at;
  }
  return std::string_view::npos;
}

// Where the first ${NAME} begins, which is a variable of the container; npos: nowhere.
[[nodiscard]] constexpr std::size_t find_variable(std::string_view text) {
  for (std::size_t at = text.find("${"); at != std::string_view::npos; at = text.find("${", at + 1)) {
    std::size_t end = at + 2;
    while (end < text.size() && (is_letter(text[end]) || text[end] == '_' || (end > at + 2 && is_digit(text[end])))) ++end;
    if (end > at + 2 && end < text.size() && text[end] == '}') return at;
  }
  return std::string_view::npos;
}

// Whether no quotes keep it as it is: blanks that follow one another become one.
[[nodiscard]] constexpr bool is_lost_on_shell(std::string_view text) {
  return text.find_first_of("\t\n\r\v\f") != std::string_view::npos || text.find("  ") != std::string_view::npos;
}

}  // namespace pvg

// Recognizes a comma-separated list that was written with other separators.
#pragma once

#include <string>
#include <string_view>

namespace pvg {

inline constexpr std::string_view kWrongSeparator = "only commas separate the items of this list, so several items are read as one";

// Returns the list with commas, or an empty string if it has no other separator. A colon separates only absolute paths.
inline std::string with_commas(std::string_view list) {
  if (list.find('$') != std::string_view::npos) return {};
  std::string out;
  std::string gap;
  bool is_wrong = false;
  for (std::size_t i = 0; i < list.size(); ++i) {
    if (std::string_view(",;| \t\r\n").find(list[i]) != std::string_view::npos || (out.starts_with('/') && list.substr(i, 2) == ":/")) {
      gap += list[i];
      continue;
    }
    if (!gap.empty() && !out.empty()) {
      is_wrong = is_wrong || gap.find(',') == std::string::npos;
      out += ',';
    }
    gap.clear();
    out += list[i];
  }
  return is_wrong ? out : std::string();
}

}  // namespace pvg

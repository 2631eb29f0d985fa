// Text inside of XML and HTML, and the style that picture and page share.
#pragma once

#include <string>
#include <string_view>

namespace pvg::topology {

// For text and for attributes in quotes. What neither may hold, control characters and bytes that are not UTF-8, is
// shown as messages show it.
[[nodiscard]] std::string escaped(std::string_view text);

// Wraps markup in an element. `tag` can include attributes.
[[nodiscard]] std::string tagged(std::string_view tag, std::string_view content);

extern const std::string_view kStyle;

}  // namespace pvg::topology

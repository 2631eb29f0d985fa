// Text eight bytes at a time, for the writers.
#pragma once

#include <cstddef>

#include <cstdint>
#include <cstring>
#include <string_view>
#include "text/ascii.h"

namespace pvg {

inline constexpr std::uint64_t kOnes = 0x0101010101010101U;
inline constexpr std::uint64_t kHighBits = kOnes * 0x80U;

template <typename Word>
[[nodiscard]] Word word_at(const char* bytes) {
  Word word = 0;
  std::memcpy(&word, bytes, sizeof word);
  return word;
}

// From the offset on: where a byte comes that is no printable ASCII, or a quote or backslash; or the end.
[[nodiscard]] inline std::size_t skip_unescaped(std::string_view text, std::size_t offset) {
  for (; offset + 8 <= text.size(); offset += 8) {
    const auto bytes = word_at<std::uint64_t>(text.data() + offset);
    const std::uint64_t unprintable = (bytes - kOnes * ' ') | (bytes + kOnes);
    const std::uint64_t quotes = ((bytes ^ (kOnes * '"')) - kOnes) | ((bytes ^ (kOnes * '\\')) - kOnes);
    if (((unprintable | quotes) & kHighBits) != 0) break;
  }
  while (offset < text.size() && is_printable_ascii(text[offset]) && text[offset] != '"' && text[offset] != '\\') ++offset;
  return offset;
}

}  // namespace pvg

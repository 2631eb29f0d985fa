// How a text stands in YAML: plain, in double quotes, or as a literal block. Where it stands is the writer's business.
#pragma once

#include <cstddef>
#include <cstdint>
#include <cstring>
#include <string_view>

#include "text/ascii.h"
#include "value/text_appender.h"
#include "value/words.h"

namespace pvg {

// High bits that are set when one of eight bytes is a blank, a colon or not printable, and for some other signs: what is below '-', is
// ':' or is not below DEL. Carries and borrows reach other bytes only from one of those.
[[nodiscard]] inline std::uint64_t marks(std::uint64_t bytes) {
  const std::uint64_t below = bytes - kOnes * '-';
  const std::uint64_t colon = (bytes ^ (kOnes * ':')) - kOnes;
  const std::uint64_t above = bytes + kOnes;  // but for 0xFF, which the others find
  return (below | colon | above) & kHighBits;
}

// Copies the text, which takes that room at `to`, and says whether it is sure to be a plain scalar; most texts are
// found to be one here. Where it says no, what it copied is of no use and needs_quotes() decides.
[[nodiscard, gnu::always_inline]] inline bool copy_if_plain(char* to, std::string_view text) {
  const std::size_t size = text.size();
  const char* const from = text.data();
  if (size < 4 || !(is_letter(from[0]) || from[0] == '/')) return false;
  if (size < 8) {
    const auto low = word_at<std::uint32_t>(from);
    const auto high = word_at<std::uint32_t>(from + size - 4);
    std::memcpy(to, &low, sizeof low);
    std::memcpy(to + size - 4, &high, sizeof high);
    const std::uint32_t word = low | 0x20202020U;
    const bool is_keyword =
        word == word_at<std::uint32_t>("true") || word == word_at<std::uint32_t>("null") || word == word_at<std::uint32_t>("fals");
    return !is_keyword && marks(low | (std::uint64_t{high} << 32U)) == 0;
  }
  for (std::size_t i = 0; i + 8 < size; i += 8) {
    const auto bytes = word_at<std::uint64_t>(from + i);
    std::memcpy(to + i, &bytes, sizeof bytes);
    if (marks(bytes) != 0) return false;
  }
  const auto bytes = word_at<std::uint64_t>(from + size - 8);
  std::memcpy(to + size - 8, &bytes, sizeof bytes);
  return marks(bytes) == 0;
}

// Whether a literal block gives the text back as it was.
[[nodiscard]] bool fits_block(std::string_view text);

// In double quotes, on one line.
void add_quoted(TextAppender& out, std::string_view text);

}  // namespace pvg

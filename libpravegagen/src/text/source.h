// Source text and places in it. Offsets are bytes; lines and columns are worked out only when a message needs them.
// Nothing here reads files.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>
#include <string_view>
#include <vector>

namespace pvg {

// A half-open range of bytes in one source.
struct Span {
  std::uint32_t begin = 0;
  std::uint32_t end = 0;

  friend bool operator==(const Span&, const Span&) = default;
};

struct Document;

// One input: the name is what the user called it ("cluster.yaml", "<stdin>"), the text its bytes, unchanged.
struct Source {
  std::string name;
  std::string text;
  // What is set over it (program/settings.h), where that begins behind its own text, and in which source it is shown; 0: nothing is.
  std::vector<std::string> settings = {};
  std::size_t settings_begin = 0;
  std::uint32_t settings_source = 0;
  bool makes_config = false;  // of the source of nothing but settings: no RenderConfig of the input takes them
  // If this is set, program/settings.h uses these documents and does not parse the text again.
  std::shared_ptr<const std::vector<Document>> parsed = {};

  [[nodiscard]] bool has_settings() const { return settings_begin != 0; }
  [[nodiscard]] bool is_in_settings(Span span) const { return has_settings() && span.begin >= settings_begin; }
};

// Both count from 1; a column is a code point of the line, a tab is one.
struct Position {
  std::size_t line = 1;
  std::size_t column = 1;

  friend bool operator==(const Position&, const Position&) = default;
};

// An offset behind the text is taken as its end.
[[nodiscard]] Position position_of(std::string_view text, std::size_t offset);

// The whole line that holds the offset, without its line break.
[[nodiscard]] std::string_view line_at(std::string_view text, std::size_t offset);

}  // namespace pvg

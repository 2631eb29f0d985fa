// The JSON we write: UTF-8, keys as the caller gives them; Pretty puts each member on a line of its own, two spaces
// deep, Compact writes one line; neither ends with a line break. Text that is not UTF-8 is written with U+FFFD in place
// of each bad byte, a number that is not finite as null.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>

#include "value/text_appender.h"

namespace pvg {

class Value;

class JsonWriter {
 public:
  enum class Style : std::uint8_t { compact, pretty };

  // Appends to out, which must outlive the writer. A value stands there when it is complete, not before.
  explicit JsonWriter(std::string& out, Style style = Style::pretty) : out_(out), style_(style) {}

  void begin_map();
  void key(std::string_view name);
  void plain_key(std::string_view name);
  void end_map();
  void begin_list();
  void end_list();
  void null();
  void boolean(bool value);
  void integer(std::int64_t value);
  void number(double value);  // as Go's encoding/json writes a float64
  void string(std::string_view value);
  // Leaves the text so far in the string, from which the caller may remove it.
  void flush() { out_.finish(); }

 private:
  void before_value();
  void after_key();
  void after_value();
  void literal(std::string_view text);
  void open(char bracket);
  void close(char bracket);
  void new_line();

  TextAppender out_;
  Style style_;
  std::size_t depth_ = 0;     // open brackets
  bool has_members_ = false;  // the innermost of them
  bool after_key_ = false;
};

inline void write_text(JsonWriter& json, std::string_view key, std::string_view text) {
  json.key(key);
  json.string(text);
}

// The tree on one line, in its own order.
[[nodiscard]] std::string compact_json(const Value& value);

}  // namespace pvg

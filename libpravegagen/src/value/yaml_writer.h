// The YAML we write: block style, two spaces, keys as the caller gives them, quotes only where a YAML 1.1 or 1.2 reader
// would take a plain string for something else, block scalars for text of several lines. Its bytes are the product:
// they change only with a line in the CHANGELOG. What is written reads back equal in yaml-cpp, PyYAML and Go's
// sigs.k8s.io/yaml. A document ends with a line break; the lines between documents ("---") are the caller's. Text that
// is not UTF-8 is written with U+FFFD in place of each bad byte.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "value/text_appender.h"
#include "value/text_map.h"

namespace pvg {

class YamlWriter {
 public:
  // Appends to out, which must outlive the writer and keep what that wrote. A document stands there when its root is complete, not before.
  explicit YamlWriter(std::string& out);

  void begin_map();
  void key(std::string_view name);
  void plain_key(std::string_view name);
  void end_map();
  void begin_list();
  void end_list();
  void null();
  void boolean(bool value);
  void integer(std::int64_t value);
  void number(double value);  // always with a point or exponent, so that it stays a float: 2.0, 1.0e+21, .inf
  void string(std::string_view value);
  // A mapping that is not empty, behind its key. Labels are those of many objects: what a writer has made of them it copies.
  void texts(const TextMap& map);

 private:
  // Where the next text stands.
  enum class Place : std::uint8_t {
    line_start,
    after_key,   // behind "key:", with nothing between
    after_dash,  // behind "- ", where the first entry of a mapping or list goes on in the same line
  };
  enum class Holder : std::uint8_t { document, list, map };
  struct Level {
    Holder holder = Holder::document;
    bool empty = true;       // nothing written yet
    std::size_t indent = 0;  // of its entries
  };

  struct Written {
    TextMap map;
    std::size_t indent = 0;
    std::size_t begin = 0;
    std::size_t size = 0;
  };

  void open(Holder holder);
  void close(std::string_view empty_form);
  // Of an entry with that many bytes and the signs around them; the three below need it.
  [[nodiscard]] std::size_t room_for(std::size_t bytes) const { return level_.indent + bytes + 8; }
  char* begin_entry();
  char* begin_item();
  char* begin_scalar();
  void make_room_for(void (YamlWriter::*write)(std::string_view), std::string_view text);
  void end_line(char* at);
  void plain(std::string_view text);
  void block(std::string_view text);
  void unusual_key(char* at, std::string_view name);
  void unusual_string(char* at, std::string_view text);

  TextAppender out_;
  Level level_;                 // that entries are written to
  std::vector<Level> outside_;  // the levels around it, the document first
  Place place_ = Place::line_start;
  std::array<Written, 16> written_;  // the last ones
  std::size_t count_written_ = 0;
};

// Whether a plain scalar of this text would be read as something else, or not at all, by any reader of YAML 1.1 or 1.2.
[[nodiscard]] bool needs_quotes(std::string_view text);

}  // namespace pvg

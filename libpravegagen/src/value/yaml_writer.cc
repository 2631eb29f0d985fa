#include "value/yaml_writer.h"

#include <algorithm>
#include <charconv>
#include <cmath>
#include <cstring>

#include "value/go_number.h"
#include "value/sink.h"
#include "value/yaml_scalar.h"

namespace pvg {

namespace {

// YAML readers look for the ':' of a simple key within 1024 characters; a longer key takes the explicit form.
constexpr std::size_t kLongestSimpleKey = 1000;

// Of the objects of Kubernetes: a document needs no more room than this for its levels.
constexpr std::size_t kUsualDepth = 16;

}  // namespace

YamlWriter::YamlWriter(std::string& out) : out_(out) { outside_.reserve(kUsualDepth); }

void YamlWriter::begin_map() { open(Holder::map); }
void YamlWriter::end_map() { close("{}"); }
void YamlWriter::begin_list() { open(Holder::list); }
void YamlWriter::end_list() { close("[]"); }

// Keys and strings are most of what is written. What they call comes last, so that they need to save no registers.
void YamlWriter::key(std::string_view name) {
  if (!out_.has(room_for(name.size()))) return make_room_for(&YamlWriter::key, name);
  char* const at = begin_entry();
  place_ = Place::after_key;
  if (!copy_if_plain(at, name) || name.size() > kLongestSimpleKey) return unusual_key(at, name);
  at[name.size()] = ':';
  out_.move_to(at + name.size() + 1);
}

void YamlWriter::plain_key(std::string_view name) {
  if (!out_.has(room_for(name.size()))) return make_room_for(&YamlWriter::plain_key, name);
  char* const at = begin_entry();
  place_ = Place::after_key;
  at[name.size()] = ':';
  out_.move_to(at + name.size() + 1);
  std::memcpy(at, name.data(), name.size());
}

void YamlWriter::null() { plain("null"); }
void YamlWriter::boolean(bool value) { plain(value ? "true" : "false"); }

void YamlWriter::integer(std::int64_t value) {
  constexpr std::size_t kLongest = 20;
  out_.need(room_for(kLongest));
  char* const at = begin_scalar();
  end_line(std::to_chars(at, at + kLongest, value).ptr);
}

void YamlWriter::number(double value) {
  if (std::isnan(value)) return plain(".nan");
  if (std::isinf(value)) return plain(value < 0 ? "-.inf" : ".inf");
  std::string text = go_json_number(value);
  // YAML 1.1 wants a point in every float.
  if (text.find('.') == std::string::npos) text.insert(std::min(text.find('e'), text.size()), ".0");
  plain(text);
}

void YamlWriter::string(std::string_view value) {
  if (!out_.has(room_for(value.size()))) return make_room_for(&YamlWriter::string, value);
  char* const at = begin_scalar();
  if (!copy_if_plain(at, value)) return unusual_string(at, value);
  end_line(at + value.size());
}

void YamlWriter::texts(const TextMap& map) {
  for (const Written& before : written_) {
    if (before.map.begin() != map.begin() || before.indent != level_.indent) continue;
    out_.repeat(before.begin, before.size);
    place_ = Place::line_start;
    return;
  }
  const std::size_t begin = out_.size();
  write_texts(*this, map);
  written_[count_written_++ % written_.size()] = {map, level_.indent, begin, out_.size() - begin};
}

void YamlWriter::plain(std::string_view text) {
  out_.need(room_for(text.size()));
  char* const at = begin_scalar();
  end_line(at + text.copy(at, text.size()));
}

[[gnu::noinline]] void YamlWriter::make_room_for(void (YamlWriter::*write)(std::string_view), std::string_view text) {
  out_.need(room_for(text.size()));
  (this->*write)(text);
}

inline void YamlWriter::open(Holder holder) {
  Level level{holder, true, level_.indent};
  if (level_.holder == Holder::list) {
    out_.need(room_for(0));
    out_.move_to(begin_item());
    place_ = Place::after_dash;
    level.indent += 2;
  } else if (level_.holder == Holder::map && holder == Holder::map) {
    level.indent += 2;
  }
  outside_.push_back(level_);
  level_ = level;
}

inline void YamlWriter::close(std::string_view empty_form) {
  const bool empty = level_.empty;
  level_ = outside_.back();
  outside_.pop_back();
  if (empty) {
    if (place_ == Place::after_key) out_.add(" ");
    out_.need(empty_form.size() + 1);
    out_.put(empty_form);
    end_line(out_.cursor());
  } else if (level_.holder == Holder::document) {
    out_.finish();
  }
}

// Where a key or a dash begins. The cursor is handed on and not kept in out_: a compiler must read a member anew after each byte that is
// written.
inline char* YamlWriter::begin_entry() {
  const std::size_t indent = level_.indent;
  const Place place = place_;
  level_.empty = false;
  char* at = out_.cursor();
  if (place == Place::after_key) *at++ = '\n';
  return place == Place::after_dash ? at : TextAppender::blanks(at, indent);
}

inline char* YamlWriter::begin_item() { return std::copy_n("- ", 2, begin_entry()); }

inline char* YamlWriter::begin_scalar() {
  if (level_.holder == Holder::list) return begin_item();
  char* at = out_.cursor();
  if (level_.holder == Holder::map) *at++ = ' ';
  return at;
}

inline void YamlWriter::end_line(char* at) {
  *at = '\n';
  out_.move_to(at + 1);
  place_ = Place::line_start;
  if (level_.holder == Holder::document) out_.finish();
}

// A key that copy_if_plain is not sure of.
[[gnu::noinline]] void YamlWriter::unusual_key(char* at, std::string_view name) {
  out_.move_to(at);
  std::string quoted;
  if (needs_quotes(name)) {
    TextAppender to(quoted);
    add_quoted(to, name);
  }
  const std::string_view text = quoted.empty() ? name : quoted;
  const bool simple = text.size() <= kLongestSimpleKey;
  if (!simple) out_.add("? ");
  out_.add(text);
  out_.need(level_.indent + 8);
  if (!simple) {
    out_.put('\n');
    out_.blanks(level_.indent);
  }
  out_.put(':');
}

// Likewise a string.
[[gnu::noinline]] void YamlWriter::unusual_string(char* at, std::string_view text) {
  out_.move_to(at);
  if (!needs_quotes(text)) {
    out_.put(text);
  } else if (fits_block(text)) {
    block(text);
  } else {
    add_quoted(out_, text);
  }
  out_.need(1);
  end_line(out_.cursor());
}

void YamlWriter::block(std::string_view text) {
  const std::size_t columns = level_.indent + 2;
  out_.need(4);
  out_.put('|');
  // A reader finds the indentation by the first line that is not empty, unless it is told.
  const char first = text[text.find_first_not_of('\n')];
  if (first == ' ' || first == '\t') out_.put('2');
  if (text.back() != '\n') {
    out_.put('-');
  } else {
    if (text[text.size() - 2] == '\n') out_.put('+');
    text.remove_suffix(1);
  }
  for (std::size_t begin = 0; begin <= text.size();) {
    const std::size_t end = std::min(text.find('\n', begin), text.size());
    out_.need(1 + columns + end - begin);
    out_.put('\n');
    if (end > begin) {
      out_.blanks(columns);
      out_.put(text.substr(begin, end - begin));
    }
    begin = end + 1;
  }
}

}  // namespace pvg

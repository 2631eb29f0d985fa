#include "value/json_reader.h"

#include <algorithm>
#include <charconv>
#include <iterator>
#include <limits>
#include <utility>

#define JSON_NO_IO
#include <nlohmann/json.hpp>

namespace pvg {

namespace {

// Returns the offset of the first escape sequence that is only half of a surrogate pair, or npos.
std::size_t find_half_surrogate(std::string_view token) {
  constexpr unsigned kHigh = 0xD800;
  constexpr unsigned kLow = 0xDC00;
  constexpr std::size_t kEscapeSize = 6;
  const auto block_at = [token](std::size_t at) {
    const std::string_view escape = token.substr(at, kEscapeSize);
    unsigned unit = 0;
    if (escape.starts_with("\\u")) std::from_chars(escape.data() + 2, escape.data() + escape.size(), unit, 16);
    return unit & 0xFC00U;
  };
  for (std::size_t at = token.find('\\'); at != std::string_view::npos; at = token.find('\\', at + 2)) {
    const unsigned block = block_at(at);
    if (block == kLow || (block == kHigh && block_at(at + kEscapeSize) != kLow)) return at;
    if (block == kHigh) at += kEscapeSize;
  }
  return std::string_view::npos;
}

constexpr std::string_view kJsonWhitespace = " \t\r\n";

// The parser's input. It records the position that the parser last read, because the parser's events have no locations.
struct JsonCursor {
  using iterator_category = std::input_iterator_tag;
  using value_type = char;
  using difference_type = std::ptrdiff_t;
  using pointer = const char*;
  using reference = const char&;

  const char* next;
  const char* end;
  const char** last_read;

  reference operator*() const { return *next; }
  // The parser compares its position with the end before each read, and also when it tries to read past the end.
  bool operator==(const JsonCursor& other) const {
    *last_read = next;
    return next == other.next;
  }
  JsonCursor& operator++() {
    // Half of kubectl's output is indentation, which the parser reads slowly. A string never contains a line break.
    if (*next++ == '\n') next = std::find_if(next, end, [](char c) { return c != ' '; });
    return *this;
  }
};

// Passes the events of nlohmann/json's SAX parser to a DocumentBuilder, each with the bytes of its token. One object reads one value.
class JsonEvents {
 public:
  JsonEvents(std::string_view text, std::size_t offset, DocumentBuilder& builder)
      : text_(text), start_(offset), end_(offset), builder_(builder) {}

  JsonOutcome read(std::size_t& offset, JsonProblem& problem) {
    const char* const end = text_.data() + text_.size();
    const JsonCursor first{text_.data() + end_, end, &last_read_};
    if (nlohmann::json::sax_parse(first, JsonCursor{end, end, &last_read_}, this, nlohmann::json::input_format_t::json, false)) {
      offset = end_;
      return JsonOutcome::value;
    }
    builder_.abandon();
    problem = std::move(problem_);
    return problem.message.empty() ? JsonOutcome::stopped : JsonOutcome::not_json;
  }

  bool null() { return builder_.value(Value(), token()); }
  bool boolean(bool value) { return builder_.value(Value(value), token()); }
  bool number_integer(std::int64_t value) { return builder_.value(Value(value), number_token()); }
  bool number_unsigned(std::uint64_t value) {
    const bool fits = value <= std::numeric_limits<std::int64_t>::max();
    return fits ? number_integer(static_cast<std::int64_t>(value)) : number_float(static_cast<double>(value), {});
  }
  bool number_float(double value, const std::string& /*text*/) { return builder_.value(Value(value), number_token()); }
  // Strings are copied, so that the parser can reuse its buffer.
  bool string(const std::string& value) { return builder_.value(Value(value), token()); }
  bool key(const std::string& key) {
    key_end_ = last_offset() + 1;
    return builder_.key(std::string(key), token());
  }
  static bool binary(const nlohmann::json::binary_t& /*bytes*/) { return false; }
  bool start_object(std::size_t /*size*/) { return builder_.begin_map(token()); }
  bool start_array(std::size_t /*size*/) { return builder_.begin_list(token()); }
  bool end_array() { return end_object(); }
  bool end_object() {
    end_ = last_offset() + 1;
    builder_.end(DocumentBuilder::Ending::bracket, static_cast<std::uint32_t>(end_));
    return true;
  }

  // The parser reports a number that a double cannot hold with this type.
  bool parse_error(std::size_t /*position*/, const std::string& /*token*/, const nlohmann::json::out_of_range& /*error*/) {
    static_cast<void>(builder_.number_out_of_range(number_token()));
    return false;
  }
  bool parse_error(std::size_t /*position*/, const std::string& /*token*/, const nlohmann::json::exception& error) {
    // The library's text is "CONTEXT - REASON; last read: 'TOKEN'". The token can be a password.
    std::string_view reason = error.what();
    reason = reason.substr(0, reason.find("; last read"));
    reason.remove_prefix(std::min(reason.find(" - "), reason.size() - 3) + 3);
    problem_ = locate_problem();
    problem_.message = std::string("invalid JSON: ").append(reason);
    return false;
  }

 private:
  [[nodiscard]] std::size_t last_offset() const { return static_cast<std::size_t>(last_read_ - text_.data()); }

  // Commas and colons cause no events.
  [[nodiscard]] std::size_t token_begin() const {
    const auto is_skipped = [](char c) { return c == ' ' || c == '\n' || c == ',' || c == ':' || c == '\t' || c == '\r'; };
    std::size_t begin = end_;
    while (begin < text_.size() && is_skipped(text_[begin])) ++begin;
    return begin;
  }

  Span token() { return token_until(last_offset() + 1); }

  // The parser finds the end of a number by reading past it.
  Span number_token() { return token_until(last_offset()); }

  Span token_until(std::size_t end) {
    const std::size_t begin = token_begin();
    end_ = end;
    return {static_cast<std::uint32_t>(begin), static_cast<std::uint32_t>(end)};
  }

  // Returns the location of a syntax error and a hint. They follow from the text between the last event and the last byte read.
  [[nodiscard]] JsonProblem locate_problem() const {
    const std::size_t begin = token_begin();
    const std::size_t last = last_offset();
    const std::string_view gap = text_.substr(end_, begin - end_);
    if (begin == text_.size()) return {begin, {}, "add the missing value or closing bracket, or check whether the input was cut off"};
    if (last < begin) return {last, {}, "put one colon after each key, and one comma between items"};
    const char first = text_[begin];
    if (const std::size_t half = find_half_surrogate(text_.substr(begin, last + 1 - begin)); half != std::string_view::npos) {
      return {begin + half, {}, "add the other half of the surrogate pair, or replace the escape sequence with the character itself"};
    }
    if (first == '"' && text_.substr(last, 1) != "\"") {
      if (last == text_.size()) return {begin, {}, "add the closing quote"};
      return {last, {}, R"(close the string, or use an escape sequence such as \n, \t or \\)"};
    }
    if (first == '}' || first == ']') {
      const bool has_comma = gap.find(',') != std::string_view::npos;
      return {begin, {}, has_comma ? "remove the comma before it" : "add the missing value or closing bracket before it"};
    }
    const bool follows_item = end_ > start_ && text_[end_ - 1] != '{' && text_[end_ - 1] != '[';
    if (follows_item && gap.find_first_not_of(kJsonWhitespace) == std::string_view::npos) {
      return {begin, {}, end_ == key_end_ ? "add a colon before it" : "add a comma before it"};
    }
    return {begin, {}, "remove it, or put it in double quotes if it is a key or a string"};
  }

  std::string_view text_;
  std::size_t start_;
  std::size_t end_;  // The end of the last event's token
  std::size_t key_end_ = 0;
  const char* last_read_ = nullptr;
  DocumentBuilder& builder_;
  JsonProblem problem_;
};

}  // namespace

JsonOutcome read_json_value(std::string_view text, std::size_t& offset, DocumentBuilder& builder, JsonProblem& problem) {
  if (text.find_first_not_of(kJsonWhitespace, offset) != std::string_view::npos)
    return JsonEvents(text, offset, builder).read(offset, problem);
  offset = text.size();
  return JsonOutcome::end;
}

}  // namespace pvg

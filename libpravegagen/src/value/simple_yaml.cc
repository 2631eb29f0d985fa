#include "value/simple_yaml.h"

#include <algorithm>
#include <string>

#include "text/ascii.h"
#include "text/utf8.h"
#include "value/scalar_resolve.h"

namespace pvg {

namespace {

using What = YamlPiece::What;

// libyaml looks for the ':' of a key within 1024 characters.
constexpr std::size_t kLongestLine = 1000;
// No resource is as long; the pieces of what is would take more memory than libyaml does.
constexpr std::size_t kLongestText = 1U << 20U;
constexpr std::size_t kUsualPiece = 6;  // bytes

bool is_letter_or_digit(char c) { return is_letter(c) || is_digit(c); }

// Of a key without quotes, as far as keys are simple here.
bool is_key_character(char c) { return is_letter_or_digit(c) || c == '.' || c == '-' || c == '_' || c == '/'; }

class SimpleReader {
 public:
  explicit SimpleReader(std::string_view text) : text_(text) {}

  std::optional<std::vector<YamlPiece>> read() {
    if (text_.size() > kLongestText || skip_plain_lines(text_, 0) < text_.size()) return std::nullopt;
    pieces_.reserve(text_.size() / kUsualPiece);
    while (line_begin_ < text_.size()) {
      line_end_ = std::min(text_.find('\n', line_begin_), text_.size());
      if (!read_line()) return std::nullopt;
      line_begin_ = line_end_ + 1;
    }
    if (awaits_value_ || open_.empty()) return std::nullopt;
    while (!open_.empty()) close();
    return std::move(pieces_);
  }

 private:
  struct Collection {
    std::size_t column;
    bool is_list;
  };

  [[nodiscard]] bool is_at(std::size_t at, char c) const { return at < line_end_ && text_[at] == c; }
  // Whether nothing but a comment follows in the line.
  [[nodiscard]] bool is_over(std::size_t at) const {
    const std::size_t next = std::min(text_.find_first_not_of(' ', at), line_end_);
    return next == line_end_ || (text_[next] == '#' && (next > at || next == line_begin_));
  }
  [[nodiscard]] bool begins_item(std::size_t at) const { return is_at(at, '-') && is_at(at + 1, ' '); }

  void add(What what, std::size_t begin, std::size_t end) {
    pieces_.push_back({what, static_cast<std::uint32_t>(begin), static_cast<std::uint32_t>(end)});
  }
  void open(bool is_list, std::size_t column, std::size_t at) {
    open_.push_back({column, is_list});
    add(is_list ? What::begin_list : What::begin_map, at, at);
    awaits_value_ = false;
  }
  void close() {
    add(What::end, 0, 0);
    open_.pop_back();
  }

  bool read_line() {
    if (line_end_ - line_begin_ > kLongestLine) return false;
    if (is_over(line_begin_)) return true;
    std::size_t at = text_.find_first_not_of(' ', line_begin_);
    if (text_.substr(line_begin_, 3) == "---" || text_.substr(line_begin_, 3) == "...") return false;
    if (!awaits_value_ && !open_.empty() && !leave_to(at - line_begin_, begins_item(at))) return false;
    for (; begins_item(at); at = text_.find_first_not_of(' ', at + 1)) {
      if (!enter(true, at)) return false;
      awaits_value_ = true;
      if (is_over(at + 1)) return false;
    }
    return read_entry(at);
  }

  // Closes what ends before a line that begins in that column; false when nothing there goes on.
  bool leave_to(std::size_t column, bool is_item) {
    while (!open_.empty() && (open_.back().column > column || (open_.back().column == column && open_.back().is_list && !is_item))) {
      close();
    }
    return !open_.empty() && open_.back().column == column && open_.back().is_list == is_item;
  }

  // Goes on with the collection that an entry at this place belongs to, or begins it.
  bool enter(bool is_list, std::size_t at) {
    const std::size_t column = at - line_begin_;
    if (!awaits_value_ && !open_.empty()) return true;
    // The items of a mapping's list may stand in the column of its keys.
    const bool is_inside =
        open_.empty() || column > open_.back().column || (is_list && column == open_.back().column && !open_.back().is_list);
    if (is_inside) open(is_list, column, at);
    return is_inside;
  }

  // A key with what follows it, or the scalar of an item.
  bool read_entry(std::size_t at) {
    std::size_t end = at;
    while (end < line_end_ && is_key_character(text_[end])) ++end;
    const bool is_key = end > at && is_letter_or_digit(text_[at]) && is_at(end, ':') && (end + 1 == line_end_ || text_[end + 1] == ' ');
    if (!is_key) return awaits_value_ && open_.back().is_list && read_value(at);
    if (!enter(false, at)) return false;
    add(What::plain, at, end);
    awaits_value_ = true;
    return is_over(end + 1) || read_value(text_.find_first_not_of(' ', end + 1));
  }

  bool read_value(std::size_t at) {
    awaits_value_ = false;
    const char c = text_[at];
    if (c == '\'' || c == '"') return read_quoted(at);
    if ((c == '{' && is_at(at + 1, '}')) || (c == '[' && is_at(at + 1, ']'))) {
      add(c == '{' ? What::empty_map : What::empty_list, at, at + 2);
      return is_over(at + 2);
    }
    const bool is_option = c == '-' && at + 1 < line_end_ && is_letter_or_digit(text_[at + 1]);
    if (!is_letter_or_digit(c) && c != '/' && !is_option) return false;
    std::size_t end = at;
    for (std::size_t i = at; i < line_end_ && !(text_[i] == '#' && text_[i - 1] == ' '); ++i) {
      if (text_[i] == ':' && (i + 1 == line_end_ || text_[i + 1] == ' ')) return false;
      if (text_[i] != ' ') end = i + 1;
    }
    add(What::plain, at, end);
    return true;
  }

  bool read_quoted(std::size_t at) {
    const std::size_t end = text_.find(text_[at], at + 1);
    if (end >= line_end_ || !is_over(end + 1)) return false;
    if (text_[at] == '"' && text_.substr(at, end - at).find('\\') != std::string_view::npos) return false;
    add(What::quoted, at, end + 1);
    return true;
  }

  std::string_view text_;
  std::size_t line_begin_ = 0;
  std::size_t line_end_ = 0;
  bool awaits_value_ = false;  // behind a key or a dash
  std::vector<Collection> open_;
  std::vector<YamlPiece> pieces_;
};

}  // namespace

std::optional<std::vector<YamlPiece>> simple_yaml(std::string_view text) { return SimpleReader(text).read(); }

bool build_simple_yaml(std::string_view text, const std::vector<YamlPiece>& pieces, std::uint32_t base, DocumentBuilder& builder) {
  using Ending = DocumentBuilder::Ending;
  for (const YamlPiece& piece : pieces) {
    const Span span{base + piece.begin, base + piece.end};
    const std::string_view written = text.substr(piece.begin, piece.end - piece.begin);
    const Span begin{span.begin, span.begin};
    bool goes_on = true;
    switch (piece.what) {
      case What::plain: goes_on = builder.scalar(resolve_plain(written), span); break;
      case What::quoted: goes_on = builder.scalar(std::string(written.substr(1, written.size() - 2)), span); break;
      case What::begin_map: goes_on = builder.begin_map(begin); break;
      case What::begin_list: goes_on = builder.begin_list(begin); break;
      case What::end: builder.end(Ending::last_child, 0); break;
      case What::empty_map:
      case What::empty_list:
        goes_on = piece.what == What::empty_map ? builder.begin_map(begin) : builder.begin_list(begin);
        if (goes_on) builder.end(Ending::bracket, span.end);
        break;
    }
    if (!goes_on) return false;
  }
  return true;
}

}  // namespace pvg

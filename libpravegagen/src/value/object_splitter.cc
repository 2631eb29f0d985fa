#include "value/object_splitter.h"

#include "text/trim.h"
#include "text/utf8.h"

namespace pvg {

namespace {

bool is_json_whitespace(char c) { return c == ' ' || c == '\n' || c == '\r' || c == '\t'; }

}  // namespace

void ObjectSplitter::feed(std::string_view piece, std::vector<TextPart>& parts) {
  for (const char c : piece) {
    if (text_.empty() || text_ == kByteOrderMark) {
      if (is_json_whitespace(c)) {
        indent_ += c;
        if (c == '\n') {
          indent_.clear();
          ++line_;
        }
        continue;
      }
      first_line_ = line_;
      is_json_ = c == '{';
      text_ += indent_;
    }
    if (is_json_) {
      feed_json(c, parts);
    } else {
      feed_yaml(c, parts);
    }
    if (c == '\n') ++line_;
  }
}

void ObjectSplitter::finish(std::vector<TextPart>& parts) {
  if (!text_.empty() && text_ != kByteOrderMark) emit(parts);
  text_.clear();
}

void ObjectSplitter::feed_json(char c, std::vector<TextPart>& parts) {
  if (in_string_) {
    text_ += c;
    if (escaped_) {
      escaped_ = false;
    } else if (c == '\\') {
      escaped_ = true;
    } else if (c == '"') {
      in_string_ = false;
    }
    return;
  }
  if (in_items_ && depth_ == 2 && is_json_whitespace(c)) return;
  if (c == ',' && drops_comma_) {
    drops_comma_ = false;
    return;
  }
  if (c == '[' && depth_ == 1 && opens_items()) {
    in_items_ = true;
    header_ = text_.size() + 1;
  }
  if (c == '{' && in_items_ && depth_ == 2) {
    item_ = text_.size();
    item_line_ = line_;
  }
  text_ += c;
  if (c == '"') {
    in_string_ = true;
  } else if (c == '{' || c == '[') {
    ++depth_;
  } else if (c == '}' || c == ']') {
    if (depth_ > 0) --depth_;
    close_json(parts);
  }
}

void ObjectSplitter::close_json(std::vector<TextPart>& parts) {
  if (depth_ == 0) {
    emit(parts);
    return;
  }
  if (!in_items_) return;
  if (depth_ == 1) {
    in_items_ = false;
    drops_comma_ = false;
    return;
  }
  if (depth_ != 2 || text_.back() != '}') return;
  const std::string_view header = std::string_view(text_).substr(0, header_);
  const bool names_kind = header.find("\"kind\"") != std::string_view::npos;
  const std::string_view item = std::string_view(text_).substr(item_);
  parts.push_back({names_kind ? std::string(header).append(item).append("]}") : std::string(item), item_line_});
  text_.resize(item_);
  drops_comma_ = true;
}

// Whether the list that begins here is the member `items` of the object.
bool ObjectSplitter::opens_items() const {
  std::string_view before = trim(text_);
  if (!before.ends_with(':')) return false;
  before.remove_suffix(1);
  return trim(before).ends_with("\"items\"");
}

void ObjectSplitter::feed_yaml(char c, std::vector<TextPart>& parts) {
  text_ += c;
  constexpr std::string_view kSeparator = "\n---\n";
  if (c != '\n' || !text_.ends_with(kSeparator)) return;
  text_.resize(text_.size() - kSeparator.size() + 1);
  emit(parts);
}

void ObjectSplitter::emit(std::vector<TextPart>& parts) {
  parts.push_back({std::move(text_), first_line_});
  *this = ObjectSplitter(line_);
}

}  // namespace pvg

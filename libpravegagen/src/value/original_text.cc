#include "value/original_text.h"

#include <algorithm>
#include <optional>
#include <vector>

#include "text/diagnostic.h"
#include "text/utf8.h"
#include "value/reader.h"
#include "value/sink.h"
#include "value/source_split.h"
#include "value/yaml_writer.h"

namespace pvg {

namespace {

constexpr std::string_view kSeparator = "\n---";  // of documents, with the end of the line before it

std::optional<Value> read_one(const std::string& text) {
  std::vector<Document> documents;
  Diagnostics problems;
  read_documents({"", text}, 0, documents, problems);
  if (problems.has_errors() || documents.size() != 1) return std::nullopt;
  return std::move(documents.front().root);
}

std::string verified(std::string text, const Value& root) {
  // The text can follow other documents, where a parser treats the mark as part of the first key.
  if (text.starts_with(kByteOrderMark)) text.erase(0, kByteOrderMark.size());
  if (!text.empty() && text.back() != '\n') text += '\n';
  const std::optional<Value> read = read_one(text);
  return read && *read == root ? text : written_anew(root);
}

std::size_t line_begin(std::string_view text, std::size_t offset) {
  const std::size_t before = offset == 0 ? std::string_view::npos : text.rfind('\n', offset - 1);
  return before == std::string_view::npos ? 0 : before + 1;
}

// How far a line is to the right; more than that of any other for one that is blank.
std::size_t indent_of(std::string_view line) {
  const bool is_blank = line.find_first_not_of(" \r\n") == std::string_view::npos;
  return is_blank ? std::string_view::npos : line.find_first_not_of(' ');
}

// The line without its first `indent` columns, which are blank wherever the text can be cut.
void append_line(std::string& out, std::string_view line, std::size_t indent) {
  line.remove_prefix(std::min({indent, line.find_first_not_of(' '), line.size()}));
  out += line;
}

// Adds the comments of an item that stand before its first line. Those right of the dash are the item's own or, before
// another dash, those of the item before.
void add_comments(std::string_view text, std::size_t line, std::size_t indent, ItemText& item) {
  constexpr std::string_view kBlank = " -";
  bool dash = text.substr(line, indent).find('-') != std::string_view::npos;
  while (line > 0) {
    const std::size_t before = line_begin(text, line - 1);
    const std::string_view whole = text.substr(before, line - before);
    const std::size_t first = std::min(whole.find_first_not_of(kBlank), whole.size() - 1);
    if (whole[first] != '#' || (dash && first >= indent)) break;
    (dash ? item.above : item.text).insert(0, whole.substr(first));
    dash = dash || whole.substr(0, first).find('-') != std::string_view::npos;
    line = before;
  }
}

// Whether another item of a list in flow style stands behind the value, on its lines or on those that look like its own.
bool is_before_comma(std::string_view text, const Value& item) {
  const std::size_t next = text.find_first_not_of(" \t\r\n", item.span().end);
  return text[item.span().begin] == '{' && next != std::string_view::npos && text[next] == ',';
}

// Where a line can be added before a key in block style: nothing but blanks stand before it.
std::optional<std::string> indent_before(std::string_view text, Span key) {
  const std::string_view before = text.substr(line_begin(text, key.begin), key.begin - line_begin(text, key.begin));
  if (before.find_first_not_of(' ') != std::string_view::npos) return std::nullopt;
  return std::string(before);
}

// The text with the annotation as a line of its own, when it is in block style.
std::optional<std::string> annotated_in_place(std::string text, const Value& metadata, const std::string& entry) {
  const Value* annotations = metadata.find("annotations");
  const bool has_some = annotations != nullptr && annotations->is_map() && !annotations->empty();
  if ((annotations != nullptr && !has_some) || !metadata.is_map() || metadata.empty()) return std::nullopt;
  const Span key = (has_some ? *annotations : metadata).members().begin()->key_span;
  const std::optional<std::string> indent = indent_before(text, key);
  if (!indent) return std::nullopt;
  const std::string head = has_some ? std::string() : "annotations:\n" + *indent + "  ";
  text.insert(key.begin, head + entry + "\n" + *indent);
  return text;
}

}  // namespace

std::string written_anew(const Value& root) {
  std::string out;
  YamlWriter writer(out);
  write_in_order(writer, root);
  return out;
}

std::string original_document(const Source& source, const Value& root) {
  const std::string_view text = source.text;
  const Span span = root.span();
  if (begins_like_json(text)) return verified(std::string(text.substr(span.begin, span.end - span.begin)), root);
  const std::size_t before = text.rfind(kSeparator, span.begin);
  std::size_t begin = before == std::string_view::npos ? 0 : next_line(text, before + 1);
  if (begin == 0 && text.starts_with(kSeparator.substr(1))) begin = next_line(text, 0);
  const std::size_t end = std::min(text.find(kSeparator, span.begin), text.size());
  return verified(std::string(text.substr(begin, end - begin)), root);
}

ItemText original_item(const Source& source, const Value& item) {
  const std::string_view text = source.text;
  const std::size_t begin = item.span().begin;
  const std::size_t first_line = line_begin(text, begin);
  const std::size_t indent = begin - first_line;
  if (text.substr(first_line, indent).find_first_not_of(" -") != std::string_view::npos) return {"", written_anew(item)};
  ItemText out;
  add_comments(text, first_line, indent, out);
  if (is_before_comma(text, item)) return {out.above, written_anew(item)};
  out.text += text.substr(begin, next_line(text, begin) - begin);
  for (std::size_t line = next_line(text, begin); line < text.size(); line = next_line(text, line)) {
    const std::string_view whole = text.substr(line, next_line(text, line) - line);
    if (indent_of(whole) < indent) break;
    append_line(out.text, whole, indent);
  }
  out.text = verified(std::move(out.text), item);
  return out;
}

std::string with_annotation(std::string text, std::string_view key, std::string_view value) {
  std::optional<Value> root = read_one(text);
  if (!root) return text;
  const std::string entry = std::string(key) + ": \"" + std::string(value) + "\"";
  const Value* metadata = root->find("metadata");
  std::optional<std::string> out;
  if (metadata != nullptr) out = annotated_in_place(std::move(text), *metadata, entry);
  if (root->find("metadata") == nullptr) root->set("metadata", Value());
  Value& changed = *root->find("metadata");
  if (changed.find("annotations") == nullptr) changed.set("annotations", Value());
  changed.find("annotations")->set(key, Value(value));
  return out ? verified(std::move(*out), *root) : written_anew(*root);
}

}  // namespace pvg

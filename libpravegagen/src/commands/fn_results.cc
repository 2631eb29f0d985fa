#include "commands/fn_results.h"

#include <algorithm>
#include <charconv>
#include <string>
#include <string_view>
#include <utility>

#include "catalog/masked_diagnostics.h"

namespace pvg {

namespace {

Value reference_to(const Value& root) {
  Value out = Value::map({{"apiVersion", root.text_at("apiVersion")}, {"kind", root.text_at("kind")}, {"name", name_of(root)}});
  const Value* metadata = root.find("metadata");
  const std::string_view namespace_ = metadata == nullptr ? std::string_view() : metadata->text_at("namespace");
  if (!namespace_.empty()) out.set("namespace", namespace_);
  return out;
}

Value field_of(const Diagnostic& diagnostic, const Value& root) {
  Value out = Value::map({{"path", diagnostic.path.text()}});
  const Found found = locate(root, diagnostic.path);
  const bool is_plain = found.whole && !found.value->is_map() && !found.value->is_list() && !found.value->is_null();
  if (is_plain && !diagnostic.secret) out.set("currentValue", *found.value);
  return out;
}

Value file_value(std::string_view path, std::int64_t index) { return Value::map({{"path", path}, {"index", index}}); }

std::int64_t index_of(const Value& root) {
  const std::string_view text = annotation_of(root, kIndexAnnotation);
  std::int64_t index = 0;
  std::from_chars(text.data(), text.data() + text.size(), index);
  return index;
}

// The document that holds the place: an item of what was handed over, the function's configuration, a document of a
// file.
const Document* document_at(const Handed& handed, const Location& location) {
  const auto found = std::find_if(handed.documents.begin(), handed.documents.end(), [&](const Document& document) {
    const Span whole = document.root.span();
    return document.source == location.source && whole.begin <= location.span.begin && location.span.begin < whole.end;
  });
  return found == handed.documents.end() ? nullptr : &*found;
}

Value result_of(const Diagnostic& diagnostic, const Handed& handed, const std::vector<Source>& sources) {
  std::string message = diagnostic.message;
  if (!diagnostic.hint.empty()) message += "; " + diagnostic.hint;
  Value out = Value::map({{"message", std::move(message)}, {"severity", severity_text(diagnostic.severity)}});
  const Document* document = diagnostic.location ? document_at(handed, *diagnostic.location) : nullptr;
  if (document != nullptr) {
    const Value& root = document->root;
    if (!name_of(root).empty()) {
      out.set("resourceRef", reference_to(root));
      if (!diagnostic.path.empty()) out.set("field", field_of(diagnostic, root));
    }
    if (document->source != 0) {
      out.set("file", file_value(sources[document->source].name, document->index));
    } else if (!file_of(root).empty()) {
      out.set("file", file_value(file_of(root), index_of(root)));
    }
  }
  out.set("tags", Value::map({{"code", code_text(diagnostic.code)}}));
  return out;
}

}  // namespace

Value::List function_results(const Diagnostics& diagnostics, const Handed& handed, const std::vector<Source>& sources) {
  Value::List out;
  const Diagnostics masked = masked_diagnostics(sources, diagnostics);
  for (const Diagnostic& diagnostic : masked.all()) out.push_back(result_of(diagnostic, handed, sources));
  return out;
}

}  // namespace pvg

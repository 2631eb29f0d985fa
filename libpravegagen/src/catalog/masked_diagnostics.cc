#include "catalog/masked_diagnostics.h"

#include <algorithm>
#include <string>
#include <utility>

#include "catalog/secrets.h"
#include "text/ascii.h"
#include "text/source_lines.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::size_t kSecretContext = 4096;  // The number of bytes around a line that can show that it is secret.

// Whether the text from `begin` to `end` has the key data or stringData, in a document with a Secret.
bool is_data_of_secret(std::string_view text, std::size_t begin, std::size_t end) {
  const auto has = [](std::string_view part, std::initializer_list<std::string_view> words) {
    return std::ranges::any_of(words, [&](std::string_view word) { return part.find(word) != std::string_view::npos; });
  };
  const std::string_view lines = text.substr(begin, end - begin);
  if (!lines.starts_with("data:") && !has(lines, {"\ndata:", " data:", "{data:", "\"data\":", "stringData"})) return false;
  const std::size_t first = begin - std::min(begin, kSecretContext);
  text = text.substr(first, end - first + kSecretContext);
  text = text.substr(0, text.find("\n---", end - first));
  return has(text.substr(text.rfind("\n---") + 1), {"kind: Secret", "\"Secret\""});
}

// Returns the secrets that reach into a line. Their names can be on the parent line, or on the next line for an environment variable.
std::vector<SecretInText> secrets_on_line(SourceLines& lines, std::uint32_t source, Span line) {
  const std::string_view text = lines.text(source);
  const auto indent = [&](std::size_t begin) { return text.find_first_not_of(' ', begin) - begin; };
  std::size_t begin = line.begin;
  while (begin > 0 && line.begin - begin < kSecretContext) {
    begin = lines.line(source, begin - 1).begin;
    if (indent(begin) < std::max<std::size_t>(indent(line.begin), 1)) break;
  }
  if (is_data_of_secret(text, begin, line.end)) return {SecretInText()};
  std::vector<SecretInText> out = find_secrets(text.substr(begin, text.find('\n', line.end + 2) - begin), TextKind::source);
  std::erase_if(out, [&](const SecretInText& secret) {
    const auto first = static_cast<std::size_t>(secret.value.data() - text.data());
    return first >= line.end || first + secret.value.size() <= line.begin;
  });
  return out;
}

// A message can quote a value without its name, and can shorten it.
void mask_quotations(std::string& message, std::string_view value) {
  value.remove_prefix(std::min(value.find_first_not_of("\"' *&!"), value.size()));
  value = trim(value.substr(0, std::min<std::size_t>(value.find_first_of("\"'\\#,]}\r\n"), 16)));
  if (value.size() < 4) return;
  for (std::size_t at = message.find(value, 1); at != std::string::npos; at = message.find(value, at + kSecretMask.size())) {
    // A word of the sentence itself stays, because masking it would reveal a password such as "secret".
    const bool is_quoted = std::ranges::count(std::string_view(message).substr(0, at), '"') % 2 == 1;
    const bool is_number_or_anchor = is_digit(value.front()) || message[at - 1] == '&' || message[at - 1] == '*';
    if ((!is_quoted && !is_number_or_anchor) || is_letter(message[at - 1]) || message[at - 1] == '.') continue;
    std::size_t end = at;
    while (end < message.size() && message[end] != (is_quoted ? '"' : ' ')) end += message[end] == '\\' ? 2U : 1U;
    message.replace(at, end - at, kSecretMask);
  }
}

}  // namespace

Diagnostics masked_diagnostics(const std::vector<Source>& sources, const Diagnostics& diagnostics) {
  Diagnostics out;
  SourceLines lines(sources);
  Location scanned;  // A line can be as long as the input and have many diagnostics, so it is scanned once.
  std::vector<SecretInText> secrets;
  for (Diagnostic one : diagnostics.all()) {
    if (one.location) {
      const auto [source, span] = *one.location;
      const Span line = lines.line(source, span.begin);
      if (source != scanned.source || line != scanned.span) secrets = secrets_on_line(lines, source, line);
      scanned = {source, line};
      if (!secrets.empty()) {
        one.secret = true;
        // A flow-style line can have further secrets after the first.
        const std::string_view marked = lines.text(source).substr(std::min(span.begin, line.end), span.end - span.begin);
        const auto* key = one.path.empty() ? nullptr : std::get_if<std::string>(&one.path.parts().back());
        const bool marks_secret = key != nullptr && is_secret_name(*key, true) && marked.find(*key) == std::string_view::npos;
        for (std::string* text : {&one.message, &one.hint}) mask_quotations(*text, marks_secret ? marked : secrets.front().value);
      }
    }
    FieldPath path;
    for (const PathPart& part : one.path.parts()) {
      const auto* key = std::get_if<std::string>(&part);
      path = key == nullptr ? path / std::get<std::size_t>(part) : path / std::string_view(SecretMasker().text(*key, TextKind::value));
    }
    one.path = std::move(path);
    one.message = masked_message(one.message);
    one.hint = masked_message(one.hint);
    out.add(std::move(one));
  }
  return out;
}

}  // namespace pvg

#include <algorithm>
#include <array>
#include <functional>
#include <utility>

#include "graph/audit_pod.h"
#include "resources/text_volumes.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg::detail {

namespace {

// The path of the first node that the test accepts; the test sees the key, empty for items of lists.
bool find_path(const Value& value, const std::function<bool(std::string_view, const Value&)>& test, FieldPath& path) {
  if (value.is_map()) {
    for (const Member& member : value.members()) {
      FieldPath deeper = path / std::string_view(member.key);
      if (test(member.key, member.value) || find_path(member.value, test, deeper)) {
        path = std::move(deeper);
        return true;
      }
    }
  } else if (value.is_list()) {
    for (std::size_t i = 0; i < value.items().size(); ++i) {
      FieldPath deeper = path / i;
      if (test({}, value.items()[i]) || find_path(value.items()[i], test, deeper)) {
        path = std::move(deeper);
        return true;
      }
    }
  }
  return false;
}

}  // namespace

bool is_ours(const Value& value) {
  if (value.span() != Span{}) return false;
  if (value.is_list()) return std::all_of(value.items().begin(), value.items().end(), is_ours);
  if (!value.is_map()) return true;
  const Value::Map& inner = value.members();
  return std::all_of(inner.begin(), inner.end(), [](const Member& member) { return is_ours(member.value); });
}

std::string Findings::object_text() const { return node_title(node_); }

void Findings::error(Code code, FieldPath path, std::string message, std::string hint) {
  add(Severity::error, code, std::move(path), std::move(message), std::move(hint));
}

void Findings::harm(Code code, FieldPath path, std::string message, std::string hint) {
  const Severity severity = mode_ == Mode::operators ? Severity::warning : Severity::error;
  add(severity, code, std::move(path), std::move(message), std::move(hint));
}

void Findings::warning(Code code, FieldPath path, std::string message, std::string hint) {
  add(Severity::warning, code, std::move(path), std::move(message), std::move(hint));
}

void Findings::refused(const Value& value, std::string_view member, std::string message, std::string hint) {
  error(Code::refused_value, path_to(value, member), std::move(message), std::move(hint));
}

FieldPath Findings::path_to_text(std::string_view key, std::string_view text) const {
  FieldPath path;
  const auto same = [&](std::string_view k, const Value& v) { return k == key && v.is_string() && v.string() == text; };
  return find_path(node_.origin->root, same, path) ? path : FieldPath{"metadata", "name"};
}

bool Findings::has_text(std::string_view key, std::string_view text) const { return path_to_text(key, text).text() != "metadata.name"; }

FieldPath Findings::path_to_key(std::string_view key) const {
  FieldPath path;
  return find_path(node_.origin->root, [&](std::string_view k, const Value&) { return k == key; }, path) ? path : FieldPath{"spec"};
}

FieldPath Findings::path_to_volume(std::string_view name_or_path) const {
  FieldPath path;
  const auto matches = [&](const TextVolume& volume) { return volume.name == name_or_path || volume.mount_path == name_or_path; };
  const auto asks = [&](std::string_view key, const Value& value) {
    using enum TextVolume::Source;
    return value.is_string() && std::ranges::any_of(std::array{host_path, empty_dir, config_map}, [&](TextVolume::Source source) {
             return key == text_volumes_option(source) && std::ranges::any_of(parse_text_volumes(value.string(), source).volumes, matches);
           });
  };
  const auto lists_directory = [&](std::string_view key, const Value& value) {
    return key.ends_with("Directories") && value.is_string() && std::ranges::count(split(value.string(), ','), name_or_path) > 0;
  };
  const Value& root = node_.origin->root;
  return find_path(root, asks, path) || find_path(root, lists_directory, path) ? path : FieldPath{"spec"};
}

FieldPath Findings::path_to(const Value& value, std::string_view member) const {
  // A member that the user wrote into something of ours.
  if (value.span() == Span{} && !member.empty()) return path_to(at(value, member));
  FieldPath path;
  const Span span = value.span();
  // A list and its only item can have the same place; an amount that was written as a number has become a text.
  const auto same = [&](std::string_view, const Value& v) {
    return v.span() == span && v.is_list() == value.is_list() && v.is_map() == value.is_map();
  };
  if (span == Span{} || !find_path(node_.origin->root, same, path)) return {"spec"};
  return member.empty() ? path : path / member;
}

void Findings::add(Severity severity, Code code, FieldPath path, std::string message, std::string hint) {
  const Document* document = node_.origin;
  if (!node_.overlaid.is_null()) {
    message += " (after applying the overlays)";
    if (node_.overlaid_by != nullptr) document = node_.overlaid_by;
    path = node_.overlaid_by != nullptr ? FieldPath{"spec", "overlays"} : FieldPath{"metadata", "name"};
  }
  const Found found = locate(document->root, path);
  diagnostics_.add({code,
                    severity,
                    std::move(path),
                    Location{document->source, found.span},
                    std::move(message),
                    std::move(hint),
                    {},
                    false,
                    resource_title(*node_.origin)});
}

}  // namespace pvg::detail

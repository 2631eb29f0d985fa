#include "program/settings.h"

#include <algorithm>
#include <array>
#include <iterator>
#include <optional>
#include <string_view>
#include <utility>

#include "catalog/secrets.h"
#include "program/render_config_read.h"
#include "program/typed_text.h"
#include "value/reader.h"
#include "value/value.h"

namespace pvg {

namespace {

constexpr std::array<std::string_view, 4> kKinds = {"PravegaCluster", "BookkeeperCluster", "ZookeeperCluster", kRenderConfigKind};
constexpr std::string_view kGroupEnd = "pravega.io/";
constexpr std::size_t kLongestList = 1000;

struct Setting {
  std::string_view text;  // as it was given
  std::string_view kind;
  std::string_view name;  // empty: all of the kind
  std::vector<PathPart> path;
  Value value;
  // Both among all settings, one a line.
  Span path_span;
  Span value_span;
};

Span moved(Span span, std::size_t by) { return {static_cast<std::uint32_t>(span.begin + by), static_cast<std::uint32_t>(span.end + by)}; }

// Moves the spans of everything inside a value, so that a diagnostic about one item points at that item and quotes only it.
void move_inner_spans(Value& value, std::size_t by) {
  const auto move_item = [by](Value& item) {
    item.set_span(moved(item.span(), by));
    move_inner_spans(item, by);
  };
  if (value.is_list()) {
    for (Value& item : value.items()) move_item(item);
  } else if (value.is_map()) {
    for (Member& member : value.members()) {
      member.key_span = moved(member.key_span, by);
      move_item(member.value);
    }
  }
}

void report(const Setting& setting, std::string message, std::string hint, Diagnostics& diagnostics) {
  Diagnostic problem;
  problem.code = Code::bad_setting;
  problem.message = "the setting '" + SecretMasker().text(setting.text, TextKind::source) + "' " + std::move(message);
  problem.hint = std::move(hint);
  diagnostics.add(std::move(problem));
}

// The first '=' outside of quotes ends the path.
std::size_t end_of_path(std::string_view text) {
  bool quoted = false;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '"') quoted = !quoted;
    if (text[i] == '=' && !quoted) return i;
  }
  return std::string_view::npos;
}

bool is_kind(std::string_view kind) { return kind == "*" || std::find(kKinds.begin(), kKinds.end(), kind) != kKinds.end(); }

std::optional<Value> parse_value(std::string_view text) {
  std::vector<Document> documents;
  Diagnostics problems;
  read_documents({"", std::string(text)}, 0, documents, problems);
  if (problems.has_errors() || documents.size() > 1) return std::nullopt;
  return documents.empty() ? Value() : std::move(documents.front().root);
}

std::optional<Setting> parse(std::string_view text, std::size_t offset, Diagnostics& diagnostics) {
  Setting setting;
  setting.text = text;
  const std::string_view form = "use the form KIND.path=value, such as PravegaCluster.spec.pravega.controllerReplicas=3";
  const std::size_t equals = end_of_path(text);
  std::string_view path = text.substr(0, equals);
  const std::size_t dot = std::min(path.find('.'), path.size());
  const std::string_view target = path.substr(0, dot);
  const std::size_t slash = std::min(target.find('/'), target.size());
  setting.kind = target.substr(0, slash);
  if (slash < target.size()) setting.name = target.substr(slash + 1);
  path.remove_prefix(dot);
  const std::optional<FieldPath> parsed = parse_field_path(path);
  if (parsed) setting.path = parsed->parts();
  const bool far = std::any_of(setting.path.begin(), setting.path.end(), [](const PathPart& part) {
    const auto* index = std::get_if<std::size_t>(&part);
    return index != nullptr && *index >= kLongestList;
  });
  if (equals == std::string_view::npos || !parsed || parsed->empty() || far || !is_kind(setting.kind)) {
    std::string_view near;
    if (!is_kind(setting.kind)) near = nearest(setting.kind, {kKinds.begin(), kKinds.end()});
    report(setting, "cannot be parsed", std::string(near.empty() ? form : "did you mean " + std::string(near) + "?"), diagnostics);
    return std::nullopt;
  }
  std::optional<Value> value = parse_value(text.substr(equals + 1));
  if (!value) {
    report(setting, "has a value that is not valid YAML", "put the value in double quotes if it is a string", diagnostics);
    return std::nullopt;
  }
  setting.value = std::move(*value);
  setting.path_span = moved({0, static_cast<std::uint32_t>(equals)}, offset);
  setting.value_span = moved({static_cast<std::uint32_t>(equals + 1), static_cast<std::uint32_t>(text.size())}, offset);
  return setting;
}

bool fits(const Setting& setting, const Value& root) {
  if (setting.kind == kRenderConfigKind) return is_render_config(root);
  const std::string_view kind = root.text_at("kind");
  const std::string_view version = root.text_at("apiVersion");
  if (version.find(kGroupEnd) == std::string_view::npos) return false;
  if (std::find(kKinds.begin(), kKinds.end(), kind) == kKinds.end()) return false;
  if (setting.kind != "*" && setting.kind != kind) return false;
  const Value* metadata = root.find("metadata");
  return setting.name.empty() || (metadata != nullptr && metadata->text_at("name") == setting.name);
}

// What the path leads to, made where it is not there; nullptr when something else is in its way. What is made, here or before, has the
// span of the first setting that leads through it.
Value* reach(Value& root, const std::vector<PathPart>& path, Span span) {
  Value* at = &root;
  for (const PathPart& part : path) {
    if (at->span() == Span{}) at->set_span(span);
    if (const auto* key = std::get_if<std::string>(&part)) {
      if (!at->is_null() && !at->is_map()) return nullptr;
      if (at->find(*key) == nullptr) {
        at->set(*key, Value());
        for (Member& member : at->members()) {
          if (member.key == *key) member.key_span = span;
        }
      }
      at = at->find(*key);
      continue;
    }
    const std::size_t index = std::get<std::size_t>(part);
    if (at->is_null()) *at = Value(Value::List());
    if (!at->is_list() || index > at->items().size()) return nullptr;
    if (index == at->items().size()) at->push_back(Value());
    at = &at->items()[index];
  }
  return at;
}

// The resources of a document: itself, or the items of a list and what configures a function that is given the list.
template <typename Action>
void for_each_object(Value& root, Action action) {
  if (Value* config = root.find("functionConfig")) action(*config);
  Value* items = root.find("items");
  if (items == nullptr || !items->is_list()) {
    action(root);
    return;
  }
  for (Value& item : items->items()) action(item);
}

// To whatever the setting fits in the documents; whether there is such.
bool apply(const Setting& setting, std::size_t settings_begin, std::vector<Document>& documents, Diagnostics& diagnostics) {
  bool found = false;
  for (Document& document : documents) {
    for_each_object(document.root, [&](Value& object) {
      if (!fits(setting, object)) return;
      found = true;
      Value* target = reach(object, setting.path, moved(setting.path_span, settings_begin));
      if (target == nullptr) {
        report(setting,
               "cannot be applied: a parent field has the wrong type (such as a number instead of an object), or a list index is too large",
               "check the path, or set the whole parent field", diagnostics);
        return;
      }
      *target = setting.value;
      target->set_span(moved(setting.value_span, settings_begin));
      move_inner_spans(*target, target->span().begin);
    });
  }
  return found;
}

void read_own_text(const Source& source, std::uint32_t index, std::vector<Document>& documents, Diagnostics& diagnostics) {
  if (source.parsed) {
    documents.insert(documents.end(), source.parsed->begin(), source.parsed->end());
  } else if (source.has_settings()) {
    read_documents({source.name, source.text.substr(0, source.settings_begin - 1)}, index, documents, diagnostics);
  } else {
    read_documents(source, index, documents, diagnostics);
  }
}

}  // namespace

std::vector<Source> with_settings(std::vector<Source> sources, const std::vector<std::string>& settings, Diagnostics& diagnostics) {
  if (settings.empty()) return sources;
  if (!sources.empty() && sources.back().has_settings()) {
    std::vector<std::string> all = std::move(sources.back().settings);
    all.insert(all.end(), settings.begin(), settings.end());
    sources.pop_back();
    return with_settings(as_written(std::move(sources)), all, diagnostics);
  }
  std::vector<std::vector<Document>> documents(sources.size());
  bool complete = true;
  for (std::size_t i = 0; i < sources.size(); ++i) {
    Diagnostics problems;
    read_own_text(sources[i], 0, documents[i], problems);
    if (!problems.has_errors()) continue;
    documents[i].clear();
    complete = false;
  }
  sources.push_back({"<settings>", ""});
  std::vector<bool> changed(sources.size());
  std::string lines;
  for (const std::string& text : settings) {
    const std::optional<Setting> setting = parse(text, lines.size(), diagnostics);
    lines += text + "\n";
    if (!setting) continue;
    bool found = false;
    for (std::size_t i = 0; i < documents.size(); ++i) {
      if (!apply(*setting, 0, documents[i], diagnostics)) continue;
      found = true;
      changed[i] = true;
    }
    if (found) continue;
    changed.back() = changed.back() || setting->kind == kRenderConfigKind;
    // What cannot be read may have it; the compiler says what is wrong with that.
    if (complete && setting->kind != kRenderConfigKind)
      report(*setting, "matches no resource in the input", "check the kind and the name", diagnostics);
  }
  for (std::size_t i = 0; i < sources.size(); ++i) {
    if (!changed[i] && i + 1 < sources.size()) continue;
    sources[i].settings = settings;
    sources[i].settings_begin = sources[i].text.size() + 1;
    sources[i].settings_source = static_cast<std::uint32_t>(sources.size() - 1);
    sources[i].text += "\n" + lines;
  }
  sources.back().makes_config = changed.back();
  return sources;
}

void read_with_settings(const Source& source, std::uint32_t index, std::vector<Document>& documents, Diagnostics& diagnostics) {
  if (!source.has_settings()) return read_own_text(source, index, documents, diagnostics);
  std::vector<Document> own;
  read_own_text(source, index, own, diagnostics);
  // What is wrong with a setting was said when it was added.
  Diagnostics unheard;
  std::size_t offset = 0;
  for (const std::string& text : source.settings) {
    const std::optional<Setting> setting = parse(text, offset, unheard);
    offset += text.size() + 1;
    if (!setting) continue;
    if (own.empty() && source.makes_config && setting->kind == kRenderConfigKind) {
      own.push_back({index, 0, Value::map({{"apiVersion", kRenderConfigVersion}, {"kind", kRenderConfigKind}, {"spec", Value()}}), {}});
    }
    apply(*setting, source.settings_begin, own, unheard);
  }
  for (Document& document : own) for_each_object(document.root, [&](Value& object) { quote_settings(object, source); });
  std::move(own.begin(), own.end(), std::back_inserter(documents));
}

Location written_at(const std::vector<Source>& sources, const Location& location) {
  const Source& source = sources[location.source];
  if (!source.is_in_settings(location.span)) return location;
  const auto begin = static_cast<std::uint32_t>(source.settings_begin);
  return {source.settings_source, {location.span.begin - begin, location.span.end - begin}};
}

Diagnostics as_written(const std::vector<Source>& sources, const Diagnostics& diagnostics) {
  Diagnostics out;
  for (Diagnostic one : diagnostics.all()) {
    if (one.location) one.location = written_at(sources, *one.location);
    for (Related& related : one.related) related.location = written_at(sources, related.location);
    out.add(std::move(one));
  }
  out.sort();
  return out;
}

std::vector<Source> as_written(std::vector<Source> sources) {
  for (Source& source : sources) {
    if (source.settings_begin == 1) {
      source.text.erase(0, 1);
    } else if (source.has_settings()) {
      source.text.resize(source.settings_begin - 1);
    }
    source.settings_begin = 0;
  }
  return sources;
}

}  // namespace pvg

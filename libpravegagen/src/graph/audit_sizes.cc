#include "graph/audit_sizes.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "graph/write_node.h"
#include "text/ascii.h"
#include "text/kubernetes_names.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

// MAX_ARG_STRLEN of Linux applies to each argument and to each "NAME=value", including the final zero byte.
constexpr std::size_t kMostArgumentBytes = (128 << 10) - 1;
// This is the default of etcd's --max-request-bytes.
constexpr std::size_t kMostObjectBytes = 1536 << 10;

struct Excess {
  std::string problem;
  Value text;  // The part of the object that is too large.
  std::string_view alternative = {};
  bool is_rejected = true;  // Some ways of applying the object work if this is false.
};

std::size_t string_bytes(const Value& value) { return value.is_string() ? value.string().size() : 0; }

std::string in_kibibytes(std::size_t bytes) { return std::to_string((bytes + 1023) >> 10U) + " KiB"; }

std::size_t data_bytes(const Value& object) {
  std::size_t bytes = 0;
  const bool is_secret = object.text_at("kind") == "Secret";
  for (const Member& one : members(at(object, is_secret ? "stringData" : "data"))) bytes += string_bytes(one.value);
  for (const Member& one : members(at(object, is_secret ? "data" : "binaryData"))) bytes += string_bytes(one.value) / 4 * 3;
  return bytes;
}

void for_each_container(const Value& object, const std::function<void(const Value&)>& visit) {
  const Value& pod = object.text_at("kind") == "Pod" ? at(object, "spec") : at(object, {"spec", "template", "spec"});
  for (const char* list : {"initContainers", "containers"}) std::ranges::for_each(items(at(pod, list)), visit);
}

// Whether a container gets this key of the ConfigMap or Secret as an environment variable.
bool is_read_as_variable(const Value& source, std::string_view key, const Graph& graph) {
  const std::string kind = source.text_at("kind") == "Secret" ? "secret" : "configMap";
  const Value& metadata = at(source, "metadata");
  bool is_read = false;
  for (const Node& node : graph.nodes) {
    if (kube::metadata(node.object).namespace_ != metadata.text_at("namespace")) continue;
    for_each_container(tree_of(node), [&](const Value& container) {
      for (const Value& all : items(at(container, "envFrom"))) is_read = is_read || at(all, {kind + "Ref", "name"}) == at(metadata, "name");
      for (const Value& variable : items(at(container, "env"))) {
        const Value& one = at(at(variable, "valueFrom"), kind + "KeyRef");
        is_read = is_read || (at(one, "name") == at(metadata, "name") && one.text_at("key") == key);
      }
    });
  }
  return is_read;
}

std::optional<Excess> long_argument(const Value& object, const std::string& title, const Graph& graph) {
  std::optional<Excess> out;
  const auto check = [&](std::string_view variable, const Value& value) {
    const std::size_t bytes = string_bytes(value) + (variable.empty() ? 0 : variable.size() + 1);
    if (bytes <= kMostArgumentBytes) return;
    out = {concat({variable.empty() ? "an argument" : "the environment variable ", variable, " in ", title, " would have ",
                   in_kibibytes(bytes), ", so its container could not start; the limit of Linux is 128 KiB"}),
           value};
  };
  for_each_container(object, [&](const Value& container) {
    for (const char* list : {"command", "args"}) {
      for (const Value& word : items(at(container, list))) check("", word);
    }
    for (const Value& variable : items(at(container, "env"))) check(variable.text_at("name"), at(variable, "value"));
  });
  for (const Member& one : members(at(object, object.text_at("kind") == "Secret" ? "stringData" : "data"))) {
    if (one.key.size() + string_bytes(one.value) >= kMostArgumentBytes && is_read_as_variable(object, one.key, graph))
      check(one.key, one.value);
  }
  return out;
}

std::optional<Excess> excess_of(const Node& node, std::size_t json_bytes, const Graph& graph, Tool tool) {
  const Value object = tree_of(node);
  const std::string title = node_title(node);
  if (data_bytes(object) > kMostDataBytes) return Excess{title + " would exceed the API server's size limit of 1 MiB", object};
  if (json_bytes > kMostObjectBytes && data_bytes(object) == 0)
    return Excess{concat({title, " would have ", in_kibibytes(json_bytes), ", but etcd stores at most 1.5 MiB"}), object};
  if (std::optional<Excess> argument = long_argument(object, title, graph)) return argument;
  const bool is_server_side =
      at(object, {"metadata", "annotations"}).text_at("argocd.argoproj.io/sync-options").contains("ServerSideApply=true");
  const bool is_client_side = tool == Tool::kubectl || tool == Tool::kpt || (tool == Tool::argocd && !is_server_side);
  if (!is_client_side || fits_client_side_apply(object)) return std::nullopt;
  return Excess{concat({title, " would have ", in_kibibytes(json_bytes),
                        ", so a client-side apply could not store its copy in the annotations, whose limit is 256 KiB"}),
                object,
                tool == Tool::argocd ? "; or add the sync option ServerSideApply=true to the object's annotations"
                                     : "; or, if you use only server-side apply, set `for: server-side` in the RenderConfig",
                false};
}

// Attributes a rendered text to the fields of the input, by the words that both contain. The largest field can be unrelated to the text.
class Attribution {
 public:
  explicit Attribution(const Value& text) {
    for_each_word(text, [&](std::string_view word) { ++unclaimed_[word]; });
  }

  struct Cause {
    FieldPath path;
    std::size_t bytes = 0;
  };

  // Returns the deepest field that has most of the words which the value contributes.
  Cause cause_in(const Value& value, const FieldPath& path = {}) {
    Cause own{path};
    Cause largest;
    const auto add = [&](Cause part) {
      own.bytes += part.bytes;
      if (part.bytes > largest.bytes) largest = std::move(part);
    };
    if (value.is_string()) for_each_word(value, [&](std::string_view word) { own.bytes += claim(word); });
    for (std::size_t i = 0; const Value& item : items(value)) add(cause_in(item, path / i++));
    for (const Member& member : members(value)) {
      // The keys of a long object are the user's text too.
      if (value.members().size() > kMostFields) words_of(member.key, [&](std::string_view word) { own.bytes += claim(word); });
      add(cause_in(member.value, path / std::string_view(member.key)));
    }
    if (largest.bytes * 2 > own.bytes) own.path = std::move(largest.path);
    return own;
  }

 private:
  using TakeWord = std::function<void(std::string_view)>;
  static constexpr std::size_t kMostFields = 64;

  static void words_of(std::string_view text, const TakeWord& take) {
    for (std::size_t begin = 0, end = 0; begin < text.size(); begin = ++end) {
      while (end < text.size() && (is_letter(text[end]) || is_digit(text[end]) || static_cast<unsigned char>(text[end]) > 127)) ++end;
      if (end > begin) take(text.substr(begin, end - begin));
    }
  }

  static void for_each_word(const Value& value, const TakeWord& take) {
    if (value.is_string()) words_of(value.string(), take);
    for (const Value& item : items(value)) for_each_word(item, take);
    for (const Member& member : members(value)) {
      words_of(member.key, take);
      for_each_word(member.value, take);
    }
  }

  std::size_t claim(std::string_view word) {
    const auto found = unclaimed_.find(word);
    if (found == unclaimed_.end() || found->second == 0) return 0;
    --found->second;
    return word.size();
  }

  std::map<std::string_view, std::size_t> unclaimed_;
};

Diagnostic size_diagnostic(const Node& node, const Excess& excess, const Document* config, Severity severity) {
  constexpr std::size_t kSmallestShare = 32;
  const Document* document = node.origin;
  Attribution::Cause cause = Attribution(excess.text).cause_in(document->root);
  if (config != nullptr) {
    Attribution::Cause shared = Attribution(excess.text).cause_in(config->root);
    if (shared.bytes > cause.bytes) {
      cause = std::move(shared);
      document = config;
    }
  }
  std::string hint = "shorten this field, which contributes most of the text";
  if (cause.bytes * kSmallestShare < compact_json(excess.text).size()) {
    const bool is_overlaid = !node.overlaid.is_null();
    const bool lists_overlays = is_overlaid && node.overlaid_by != nullptr;
    document = lists_overlays ? node.overlaid_by : node.origin;
    cause.path = lists_overlays ? FieldPath{"spec", "overlays"} : FieldPath{"metadata", "name"};
    const FieldPath part = largest_part(excess.text);
    hint = concat({is_overlaid ? "shorten what the overlays add to " : "reduce the counts and lists that produce ",
                   part.empty() ? "this text" : part.text()});
  }
  return diagnostic_at(*document, severity, Code::refused_value, std::move(cause.path), excess.problem, hint.append(excess.alternative));
}

}  // namespace

FieldPath largest_part(const Value& value, const FieldPath& path) {
  const std::size_t half = compact_json(value).size() / 2;
  for (std::size_t i = 0; const Value& item : items(value)) {
    if (compact_json(item).size() > half) return largest_part(item, path / i);
    ++i;
  }
  for (const Member& member : members(value)) {
    if (compact_json(member.value).size() > half) return largest_part(member.value, path / std::string_view(member.key));
  }
  return path;
}

bool fits_client_side_apply(const Value& object) {
  // The tool adds the key of the annotation, the namespace and its own tracking.
  constexpr std::size_t kAddedBytes = 1024;
  const std::string json = compact_json(object);
  // Go writes each of these characters as a sequence of six.
  const auto escaped = static_cast<std::size_t>(std::ranges::count_if(json, [](char c) { return c == '<' || c == '>' || c == '&'; }));
  std::size_t bytes = json.size() + 5 * escaped + kAddedBytes;
  for (const Member& one : members(at(object, {"metadata", "annotations"}))) bytes += one.key.size() + string_bytes(one.value);
  return bytes <= kMostAnnotationBytes;
}

void audit_sizes(const Graph& graph, const Document* config, Tool tool, Mode mode, Diagnostics& diagnostics) {
  // No smaller object reaches a limit, even if all its characters need escapes.
  constexpr std::size_t kHarmlessBytes = 40 << 10;
  std::set<std::pair<const Document*, Role>> reported;
  std::string json;
  for (const Node& node : graph.nodes) {
    json.clear();
    JsonWriter writer(json, JsonWriter::Style::compact);
    write_node(writer, node);
    if (json.size() <= kHarmlessBytes || reported.contains({node.origin, node.role})) continue;
    const std::optional<Excess> excess = excess_of(node, json.size(), graph, tool);
    if (!excess) continue;
    reported.emplace(node.origin, node.role);
    // Operator mode ignores `for`, so the way of applying is unknown.
    diagnostics.add(
        size_diagnostic(node, *excess, config, excess->is_rejected || mode == Mode::hardened ? Severity::error : Severity::warning));
  }
}

}  // namespace pvg

#include "evaluate.h"

#include <algorithm>
#include <cmath>
#include <cstring>
#include <memory>

#include "error_text.h"
#include "shared_library.h"
#include "text/ascii.h"
#include "text/diagnostic.h"
#include "text/field_path.h"
#include "value/json_writer.h"
#include "value/reader.h"
#include "value/sink.h"

namespace pravegagen::jsonnet {

namespace {

struct FreeVm {
  void operator()(JsonnetVm* vm) const { JSONNET(jsonnet_destroy)(vm); }
};
using Vm = std::unique_ptr<JsonnetVm, FreeVm>;

constexpr const char* kMissingLibrary = "Jsonnet requires the shared library libjsonnet.so.0: install it (libjsonnet0 on Debian)";
constexpr unsigned kMostFrames = 500;                 // as the command jsonnet has it
constexpr double kFirstInexact = 9007199254740992.0;  // 2^53: the next whole number has no double of its own
// By default, libjsonnet collects garbage from 1,000 heap objects on, which takes a quarter of an overlay's time.
constexpr unsigned kObjectsBeforeCollection = 50000;

// What the callbacks get.
struct Context {
  JsonnetVm* vm;
  const Host& host;
};

char* owned(JsonnetVm* vm, std::string_view text) {
  char* copy = JSONNET(jsonnet_realloc)(vm, nullptr, text.size() + 1);
  std::memcpy(copy, text.data(), text.size());
  copy[text.size()] = '\0';
  return copy;
}

char* import_file(void* given, const char* folder, const char* name, char** found_here, int* success) {
  const auto* context = static_cast<const Context*>(given);
  Import found;
  *success = context->host.import(folder, name, found) ? 1 : 0;
  // libjsonnet takes a text to end at its first NUL, and would evaluate half a file.
  if (*success == 1 && found.text.find('\0') != std::string::npos) {
    *success = 0;
    found.text = "the file contains a NUL byte, so it is not a text file";
  }
  if (*success == 1) *found_here = owned(context->vm, found.path);
  return owned(context->vm, found.text);
}

// The same callback with the signature that libjsonnet 0.19 introduced. Overload resolution picks the one that the header declares.
[[maybe_unused]] int import_file(void* given, const char* folder, const char* name, char** found_here, char** text, std::size_t* size) {
  int success = 0;
  *text = import_file(given, folder, name, found_here, &success);
  *size = std::strlen(*text);
  return success == 1 ? 0 : 1;
}

JsonnetJsonValue* render(void* given, const JsonnetJsonValue* const* arguments, int* success) {
  const auto* context = static_cast<const Context*>(given);
  const char* resources = JSONNET(jsonnet_json_extract_string)(context->vm, arguments[0]);
  std::string text = "the custom resources must be passed as a JSON string; call pravega.render() instead";
  *success = resources != nullptr && context->host.render(resources, text) ? 1 : 0;
  return JSONNET(jsonnet_json_make_string)(context->vm, text.c_str());
}

// Returns the path of the first number that Jsonnet may have rounded.
std::optional<pvg::FieldPath> find_inexact(const pvg::Value& value, const pvg::Path& path) {
  for (const pvg::Member& member : pvg::members(value)) {
    if (auto found = find_inexact(member.value, path / std::string_view(member.key))) return found;
  }
  for (std::size_t i = 0; i < pvg::items(value).size(); ++i) {
    if (auto found = find_inexact(value.items()[i], path / i)) return found;
  }
  const double number = value.kind() == pvg::Kind::integer  ? static_cast<double>(value.integer())
                        : value.kind() == pvg::Kind::number ? value.number()
                                                            : 0;
  return std::abs(number) < kFirstInexact ? std::nullopt : std::optional(path.own());
}

std::string indented_json(const pvg::Value& value) {
  std::string out;
  pvg::JsonWriter writer(out);
  pvg::write_value(writer, value);
  return out + '\n';
}

// Writes the member "value" of a JSON object again, because Jsonnet writes 0.1 as 0.10000000000000001. The value is wrapped in an object,
// since the reader treats a text as JSON only if it begins with a brace.
Outcome with_short_numbers(std::string wrapped, std::string (*write)(const pvg::Value&)) {
  std::vector<pvg::Document> documents;
  pvg::Diagnostics problems;
  pvg::read_documents({"<result>", std::move(wrapped)}, 0, documents, problems);
  if (problems.has_errors()) return {false, "invalid Jsonnet result: " + problems.all().front().message};
  const pvg::Value& value = pvg::at(documents.front().root, "value");
  if (const std::optional<pvg::FieldPath> path = find_inexact(value, {})) {
    const std::string place = path->empty() ? "the result" : path->text();
    return {false, place + " is 2^53 or larger, so Jsonnet may have rounded it: write it as a string"};
  }
  return {true, write(value)};
}

// The compiler parses the objects anyway. They are parsed here only if the result is not an object, or if a number has at least 16 digits
// and so can be 2^53 or larger.
Outcome checked_objects(std::string_view wrapped) {
  constexpr std::string_view kStart = R"({"value": {)";
  const bool has_long_number = !std::ranges::search_n(wrapped, 16, true, {}, pvg::is_digit).empty();
  if (has_long_number || !wrapped.starts_with(kStart)) return with_short_numbers(std::string(wrapped), pvg::compact_json);
  return {true, std::string(wrapped.substr(kStart.size() - 1, wrapped.size() - kStart.size()))};
}

struct ExchangeContext {
  JsonnetVm* vm;
  const Exchange& exchange;
};

JsonnetJsonValue* exchange_objects(void* given, const JsonnetJsonValue* const* arguments, int* success) {
  const auto* context = static_cast<const ExchangeContext*>(given);
  const char* result = JSONNET(jsonnet_json_extract_string)(context->vm, arguments[0]);
  const bool is_wrapped = result != nullptr && *result == '{';
  const std::optional<std::string> next = context->exchange(checked_objects(is_wrapped ? result : "{}"));
  *success = 1;
  return next ? JSONNET(jsonnet_json_make_string)(context->vm, next->c_str()) : JSONNET(jsonnet_json_make_null)(context->vm);
}

Outcome run(const Vm& vm, const std::string& name, const std::string& text, const Host& host) {
  if (text.find('\0') != std::string::npos) return {false, name + " contains a NUL byte, so it is not a text file"};
  Context context{vm.get(), host};
  JSONNET(jsonnet_max_stack)(vm.get(), kMostFrames);
  JSONNET(jsonnet_import_callback)(vm.get(), import_file, &context);
  const char* const parameters[] = {"resources", nullptr};
  JSONNET(jsonnet_native_callback)(vm.get(), "pravegagen.render", render, &context, parameters);
  int failed = 0;
  char* output = JSONNET(jsonnet_evaluate_snippet)(vm.get(), name.c_str(), text.c_str(), &failed);
  std::string said = output;
  JSONNET(jsonnet_realloc)(vm.get(), output, 0);
  if (failed != 0) return {false, error_text(said)};
  return with_short_numbers("{\"value\": " + std::move(said) + "}", indented_json);
}

// A text in single quotes of Jsonnet that hold everything as it is but themselves.
std::string quoted(std::string_view text) {
  std::string out = "@'";
  for (const char c : text) out.append(c == '\'' ? 2 : 1, c);
  return out + "'";
}

}  // namespace

Outcome evaluate(const std::string& name, const std::string& text, const Host& host, const std::vector<Parameter>& parameters) {
  if (!load_library()) return {false, kMissingLibrary};
  const Vm vm(JSONNET(jsonnet_make)());
  for (const Parameter& one : parameters) {
    const auto bind_code = one.is_top_level ? JSONNET(jsonnet_tla_code) : JSONNET(jsonnet_ext_code);
    const auto bind_string = one.is_top_level ? JSONNET(jsonnet_tla_var) : JSONNET(jsonnet_ext_var);
    (one.is_code ? bind_code : bind_string)(vm.get(), one.name.c_str(), one.value.c_str());
  }
  return run(vm, name, text, host);
}

Outcome apply_overlays(const std::string& objects, const std::vector<std::string>& names, const Host& host, const Exchange& exchange) {
  if (!load_library()) return {false, kMissingLibrary};
  std::string program =
      "local apply(objects, entry) =\n"
      "  if std.isFunction(entry.overlay) then entry.overlay(objects)\n"
      "  else if std.isObject(entry.overlay) then objects + entry.overlay\n"
      "  else error entry.name + ' must be a function or an object, but its type is ' + std.type(entry.overlay);\n"
      "local overlays = [";
  for (std::size_t i = 0; i < names.size(); ++i) {
    program += "{name: " + quoted(names[i]) + ", overlay: import '" + std::to_string(i) + "'}, ";
  }
  program +=
      "];\n"
      "local result(objects) = '' + {value: std.foldl(apply, overlays, std.parseJson(objects))};\n"
      "local serve(objects) = if objects != null then serve(std.native('pravegagen.exchange')(result(objects))) tailstrict;\n"
      "serve(std.extVar('objects'))\n";
  const Vm vm(JSONNET(jsonnet_make)());
  JSONNET(jsonnet_gc_min_objects)(vm.get(), kObjectsBeforeCollection);
  ExchangeContext context{vm.get(), exchange};
  const char* const parameters[] = {"result", nullptr};
  JSONNET(jsonnet_native_callback)(vm.get(), "pravegagen.exchange", exchange_objects, &context, parameters);
  JSONNET(jsonnet_ext_var)(vm.get(), "objects", objects.c_str());
  return run(vm, std::string(kOverlayFolder) + "apply", program, host);
}

}  // namespace pravegagen::jsonnet

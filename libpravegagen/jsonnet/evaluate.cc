#include "evaluate.h"

#include <cmath>
#include <cstring>
#include <memory>

#include "error_text.h"
#include "shared_library.h"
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

// The place of the first number that Jsonnet may have rounded; false when there is none.
bool find_inexact(const pvg::Value& value, const pvg::FieldPath& path, std::string& place) {
  if (value.is_map()) {
    for (const pvg::Member& member : value.members()) {
      if (find_inexact(member.value, path / std::string_view(member.key), place)) return true;
    }
  } else if (value.is_list()) {
    for (std::size_t i = 0; i < value.items().size(); ++i) {
      if (find_inexact(value.items()[i], path / i, place)) return true;
    }
  }
  const double number = value.kind() == pvg::Kind::integer  ? static_cast<double>(value.integer())
                        : value.kind() == pvg::Kind::number ? value.number()
                                                            : 0;
  if (std::abs(number) < kFirstInexact) return false;
  place = path.text();
  return true;
}

// Jsonnet writes 0.1 as 0.10000000000000001.
Outcome with_short_numbers(std::string json) {
  std::vector<pvg::Document> documents;
  pvg::Diagnostics problems;
  // As a member, since the reader takes only what begins with a brace for JSON.
  pvg::read_documents({"<result>", "{\"value\": " + std::move(json) + "}"}, 0, documents, problems);
  if (problems.has_errors()) return {false, "invalid Jsonnet result: " + problems.all().front().message};
  const pvg::Value& value = *documents.front().root.find("value");
  std::string place;
  if (find_inexact(value, {}, place)) {
    return {false, (place.empty() ? "the result" : place) + " is 2^53 or larger, so Jsonnet may have rounded it: write it as a string"};
  }
  Outcome outcome{true, {}};
  pvg::JsonWriter writer(outcome.text);
  pvg::write_value(writer, value);
  outcome.text += '\n';
  return outcome;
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
  return with_short_numbers(std::move(said));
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

Outcome apply_overlays(const std::string& objects, const std::vector<std::string>& names, const Host& host) {
  if (!load_library()) return {false, kMissingLibrary};
  std::string program =
      "local apply(objects, entry) =\n"
      "  if std.isFunction(entry.overlay) then entry.overlay(objects)\n"
      "  else if std.isObject(entry.overlay) then objects + entry.overlay\n"
      "  else error entry.name + ' must be a function or an object, but its type is ' + std.type(entry.overlay);\n"
      "std.foldl(apply, [";
  for (std::size_t i = 0; i < names.size(); ++i) {
    program += "{name: " + quoted(names[i]) + ", overlay: import '" + std::to_string(i) + "'}, ";
  }
  program += "], std.parseJson(std.extVar('objects')))\n";
  const Vm vm(JSONNET(jsonnet_make)());
  JSONNET(jsonnet_ext_var)(vm.get(), "objects", objects.c_str());
  return run(vm, std::string(kOverlayFolder) + "apply", program, host);
}

}  // namespace pravegagen::jsonnet

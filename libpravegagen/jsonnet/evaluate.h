// Jsonnet for those who write resources or overlays in it. This is the only code that knows libjsonnet, in a library of its own, so
// that who embeds the compiler does not carry it. It reads no files: imports and the compiler itself are functions of the caller.
//
// libjsonnet cannot be stopped, and ends the process when memory runs out: whoever evaluates what strangers wrote does so in a process
// of its own, with limits.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace pravegagen::jsonnet {

struct Import {
  std::string path;  // what the file is called in messages; its folder is that of the imports in it
  std::string text;  // of the file, or what is wrong
};

// What `import` and `importstr` name: `folder` is that of the importing file, with '/' at its end, or empty. False: there is a problem.
using Importer = std::function<bool(const std::string& folder, const std::string& name, Import& found)>;

// The text of std.native('pravegagen.render')(resources): resources as JSON to the map of objects as JSON, or what is wrong.
using Renderer = std::function<bool(std::string_view resources, std::string& text)>;

// An external variable or a top-level argument.
struct Parameter {
  bool is_top_level;
  bool is_code;
  std::string name;
  std::string value;
};

struct Host {
  Importer import;
  Renderer render;
};

struct Outcome {
  bool ok = false;
  std::string text;  // JSON as Kubernetes' tools write it; else "FILE:LINE:COLUMN: what is wrong", and where it was called from
};

// The value of a program. A number that Jsonnet may have rounded (2^53 and beyond) is an error: it must be a string.
[[nodiscard]] Outcome evaluate(const std::string& name, const std::string& text, const Host& host,
                               const std::vector<Parameter>& parameters = {});

// Receives the result for one map of objects, and returns the next map, if there is one.
using Exchange = std::function<std::optional<std::string>(const Outcome& result)>;

// Applies the overlays in order to `objects`, and then to each map that `exchange` returns. All maps share one evaluation, because
// libjsonnet needs longer to start than to apply an overlay. The outcome is an error if the evaluation fails before the last map is done.
// Each file is imported by its index, "0", "1", …, from the folder kOverlayFolder. It is a function of the objects, or an object that is
// added to them.
inline constexpr std::string_view kOverlayFolder = "<overlays>/";
[[nodiscard]] Outcome apply_overlays(const std::string& objects, const std::vector<std::string>& names, const Host& host,
                                     const Exchange& exchange);

// A file of our own library, "pravega.libsonnet"; nullptr when it has none of that name. As a path it is in kLibraryFolder.
inline constexpr std::string_view kLibraryFolder = "<pravegagen>/";
[[nodiscard]] const char* library_file(std::string_view name);

}  // namespace pravegagen::jsonnet

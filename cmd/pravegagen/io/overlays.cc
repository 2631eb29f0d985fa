#include "io/overlays.h"

#include <unistd.h>

#include <set>
#include <utility>

#include "cli/messages.h"
#include "cli/request.h"
#include "evaluate.h"
#include "io/files.h"
#include "io/imports.h"
#include "io/limited_process.h"

namespace cli {

namespace {

using pravegagen::jsonnet::Import;
namespace jsonnet = pravegagen::jsonnet;

// The overlay's text. What the user names may be anywhere; what a RenderConfig names is below its folder, as an import would be.
bool read_overlay(const pvg::Overlay& overlay, ImportFolders& folders, Import& program) {
  const std::string name(overlay.name);
  const std::string config(overlay.config);
  if (config.empty()) {
    folders.allow(folder_of(name));
    return read_program(name, program);
  }
  const std::string folder = config.front() == '<' ? std::string() : folder_of(config);
  folders.allow(folder);
  return folders.import(folder, name, program);
}

// Implements std.native('pravegagen.render'). Sets `text` to the rendered objects as a map, or to the errors. Each warning is printed once.
bool render_resources(std::string_view resources, const Arguments& arguments, std::string& text) {
  Request request = request_of(arguments);
  request.format = PVG_FORMAT_MAP;
  // An overlay may call this, and must not be what is applied to what it gets.
  request.options.overlay = nullptr;
  request.options.overlays.clear();
  const pravegagen::Result result = call("render", request, {{"<resources>", resources}});
  text = "the custom resources are invalid\n";
  static std::set<std::string, std::less<>> told;
  for (const pravegagen::Diagnostic& diagnostic : result.diagnostics()) {
    const bool error = diagnostic.severity == pravegagen::Severity::error;
    if (error) text.append(diagnostic.rendered);
    if (error || !told.emplace(diagnostic.rendered).second) continue;
    static_cast<void>(write_all(STDERR_FILENO, diagnostic.rendered, "<stderr>"));
  }
  if (result.ok()) text = result.output();
  return result.ok();
}

Evaluation evaluate_program(const Import& program, const Arguments& arguments) {
  ImportFolders folders(arguments.list("jpath"));
  folders.allow(folder_of(program.path));
  const auto import = [&](const std::string& folder, const std::string& name, Import& found) {
    return folders.import(folder, name, found);
  };
  const auto render = [&](std::string_view resources, std::string& text) { return render_resources(resources, arguments, text); };
  pravegagen::jsonnet::Outcome outcome = pravegagen::jsonnet::evaluate(program.path, program.text, {import, render});
  return {outcome.ok, std::move(outcome.text)};
}

Evaluation apply(std::string_view objects, const std::vector<pvg::Overlay>& overlays, const Arguments& arguments) {
  ImportFolders folders(arguments.list("jpath"));
  std::vector<Import> programs;
  std::vector<std::string> names;
  for (const pvg::Overlay& overlay : overlays) {
    names.emplace_back(overlay.name);
    if (!read_overlay(overlay, folders, programs.emplace_back())) return {false, names.back() + ": " + programs.back().text};
  }
  const auto import = [&](const std::string& folder, const std::string& name, Import& found) {
    if (folder != jsonnet::kOverlayFolder) return folders.import(folder, name, found);
    found = programs.at(static_cast<std::size_t>(std::stoul(name)));
    return true;
  };
  const auto render = [&](std::string_view resources, std::string& text) { return render_resources(resources, arguments, text); };
  jsonnet::Outcome outcome = jsonnet::apply_overlays(std::string(objects), names, {import, render});
  return {outcome.ok, std::move(outcome.text)};
}

}  // namespace

pvg::OverlayFunction overlay_function(const Arguments& arguments) {
  return [&arguments](std::string_view objects, const std::vector<pvg::Overlay>& overlays, std::string& answer) {
    Evaluation outcome = run_limited([&] { return apply(objects, overlays, arguments); });
    answer = std::move(outcome.text);
    return outcome.ok;
  };
}

int print_jsonnet_value(const std::string& path, const Arguments& arguments) {
  Import program;
  if (!read_program(path, program)) return io_failure(program.text);
  const Evaluation outcome = run_limited([&] { return evaluate_program(program, arguments); });
  if (!outcome.ok) {
    print_note(outcome.text);
    return kInvalidInput;
  }
  const Failure failure = write_all(STDOUT_FILENO, outcome.text, "<stdout>");
  return failure ? io_failure(*failure) : kSuccess;
}

}  // namespace cli

#include "io/overlays.h"

#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <memory>
#include <optional>
#include <set>
#include <utility>

#include "cli/messages.h"
#include "cli/options.h"
#include "cli/request.h"
#include "evaluate.h"
#include "io/files.h"
#include "io/imports.h"
#include "io/limited_process.h"
#include "text/trim.h"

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
  request.options.environment.reset();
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

// As in the jsonnet command, a name without a value takes the value of that environment variable.
std::vector<jsonnet::Parameter> parameters_of(const Arguments& arguments) {
  std::vector<jsonnet::Parameter> out;
  for (const std::string_view flag : {"ext-str", "ext-code", "tla-str", "tla-code"}) {
    for (const std::string& word : arguments.list(flag)) {
      const std::size_t equals = word.find('=');
      const char* value = equals == std::string::npos ? std::getenv(word.c_str()) : word.c_str() + equals + 1;
      if (value == nullptr || equals == 0)
        throw UsageError(pvg::concat({"--", flag, " must be NAME=VALUE, or the name of an environment variable, got '", word, "'"}));
      out.push_back({flag.starts_with("tla"), flag.ends_with("code"), word.substr(0, equals), value});
    }
  }
  return out;
}

// Later directories take precedence, so --jpath overrides JSONNET_PATH, in which the first directory does.
std::vector<std::string> search_path(const Arguments& arguments) {
  std::vector<std::string> out = arguments.list("jpath");
  const char* variable = std::getenv("JSONNET_PATH");
  for (const std::string_view directory : pvg::split(variable == nullptr ? "" : variable, ':')) {
    if (!directory.empty()) out.emplace(out.begin(), directory);
  }
  return out;
}

Outcome evaluate_program(const Import& program, const std::vector<jsonnet::Parameter>& parameters, const Arguments& arguments) {
  ImportFolders folders(search_path(arguments));
  folders.allow(folder_of(program.path));
  const auto import = [&](const std::string& folder, const std::string& name, Import& found) {
    return folders.import(folder, name, found);
  };
  const auto render = [&](std::string_view resources, std::string& text) { return render_resources(resources, arguments, text); };
  return jsonnet::evaluate(program.path, program.text, {import, render}, parameters);
}

Outcome apply(const std::string& objects, const std::vector<pvg::Overlay>& overlays, const Arguments& arguments,
              const jsonnet::Exchange& exchange) {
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
  return jsonnet::apply_overlays(objects, names, {import, render}, exchange);
}

// Keeps the process of the latest overlays, because `explain --why` and `-o chart` apply them hundreds of times.
class OverlayProcess {
 public:
  explicit OverlayProcess(const Arguments& arguments) : arguments_(arguments) {}

  Outcome apply_to(std::string_view objects, const std::vector<pvg::Overlay>& overlays) {
    const auto is_same = [](const pvg::Overlay& a, const pvg::Overlay& b) { return a.name == b.name && a.config == b.config; };
    if (!process_ || !std::ranges::equal(overlays, overlays_, is_same)) {
      overlays_ = overlays;
      process_.emplace([&](const std::string& first, const auto& exchange) { return apply(first, overlays, arguments_, exchange); });
    }
    Outcome outcome = process_->ask(objects);
    if (!outcome.ok) process_.reset();
    return outcome;
  }

 private:
  const Arguments& arguments_;
  std::vector<pvg::Overlay> overlays_;
  std::optional<LimitedProcess> process_;
};

}  // namespace

pvg::OverlayFunction overlay_function(const Arguments& arguments) {
  const auto process = std::make_shared<OverlayProcess>(arguments);
  return [process](std::string_view objects, const std::vector<pvg::Overlay>& overlays, std::string& answer) {
    Outcome outcome = process->apply_to(objects, overlays);
    answer = std::move(outcome.text);
    return outcome.ok;
  };
}

int print_jsonnet_value(const std::string& path, const Arguments& arguments) {
  const std::vector<jsonnet::Parameter> parameters = parameters_of(arguments);
  Import program;
  if (!read_program(path, program)) return io_failure(program.text);
  LimitedProcess process(
      [&](const auto& /*request*/, const auto& /*exchange*/) { return evaluate_program(program, parameters, arguments); });
  const Outcome outcome = process.ask("");
  if (!outcome.ok) {
    print_note(outcome.text);
    return kInvalidInput;
  }
  const Failure failure = write_all(STDOUT_FILENO, outcome.text, "<stdout>");
  return failure ? io_failure(*failure) : kSuccess;
}

}  // namespace cli

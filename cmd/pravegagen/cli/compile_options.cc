#include "cli/compile_options.h"

#include <algorithm>
#include <optional>
#include <sstream>

#include "capi/interface.h"
#include "cli/input_checks.h"
#include "cli/messages.h"
#include "cli/options.h"
#include "io/overlays.h"

namespace cli {

namespace {

std::vector<std::string> settings(const Arguments& arguments) {
  const std::vector<std::string> owners = arguments.list("owner-uid");
  for (const std::string& owner : owners) {
    if (!pvg::capi::is_owner_uid(owner)) throw UsageError("--owner-uid must be UID or KIND=UID, got '" + owner + "'");
  }
  const auto given = [&](std::string_view name) { return arguments.has(name) ? std::optional(arguments.value(name)) : std::nullopt; };
  return pvg::capi::settings_of(given("kube-version"), given("for"), owners, arguments.list("set"));
}

// As the library has it (graph/images.cc), which cannot name the line of the lock file.
bool is_digest(std::string_view text) {
  const std::size_t digits = text.starts_with("sha256:") ? 64 : text.starts_with("sha512:") ? 128 : 0;
  const std::string_view hex = text.substr(std::min(text.size(), std::size_t{7}));
  return digits > 0 && hex.size() == digits && hex.find_first_not_of("0123456789abcdef") == std::string_view::npos;
}

pravegagen::Mode mode_of(std::string_view word) {
  if (word == "hardened") return pravegagen::Mode::hardened;
  return word == "operator" ? pravegagen::Mode::operators : pravegagen::Mode::standard;
}

}  // namespace

pravegagen::Options compile_options(const Arguments& arguments) {
  pravegagen::Options options;
  options.mode = mode_of(arguments.value("mode"));
  options.old_mode = mode_of(arguments.value("old-mode"));

  const std::string_view unknown = arguments.value("unknown-fields");
  if (unknown == "error") options.unknown_fields = pravegagen::UnknownFields::error;
  if (unknown == "warn") options.unknown_fields = pravegagen::UnknownFields::warn;
  if (unknown == "prune") options.unknown_fields = pravegagen::UnknownFields::prune;
  if (unknown == "keep") options.unknown_fields = pravegagen::UnknownFields::keep;

  options.default_namespace = arguments.value("namespace");
  options.strict = arguments.has("strict");
  options.overlay = overlay_function(arguments);
  options.overlays = arguments.list("overlay");
  options.settings = settings(arguments);
  options.old_settings = arguments.list("old-set");
  options.accepted = arguments.list("accept");
  options.restart = arguments.list("restart");
  options.replace = arguments.list("replace");
  return options;
}

ExitCode expand_image_lock(Arguments& arguments) {
  if (!arguments.has("image-lock")) return kSuccess;
  const std::string path(arguments.value("image-lock"));
  std::string text;
  if (const Failure failure = read_file(path, PVG_INPUT_SIZE_LIMIT, text)) {
    print_note(*failure);
    return kCannotReadOrWrite;
  }
  require_content(path, text);
  std::istringstream lines(text);
  std::size_t number = 0;
  ExitCode code = kSuccess;
  for (std::string line; std::getline(lines, line);) {
    ++number;
    std::istringstream words(line);
    std::string image;
    std::string digest;
    std::string more;
    if (!(words >> image) || image.front() == '#') continue;
    if (!(words >> digest) || words >> more || !is_digest(digest) || image.find('"') != std::string::npos) {
      print_messages(path + ":" + std::to_string(number) + ": error: expected 'IMAGE sha256:DIGEST' with a digest of 64 lowercase " +
                     "hexadecimal digits, got '" + line + "'\n");
      code = kInvalidInput;
    }
    const std::string setting = "RenderConfig.spec.images.digests[\"" + image + "\"]=" + pvg::capi::yaml_quoted(digest);
    arguments.lists["set"].push_back(setting);
    if (arguments.has("old")) arguments.lists["old-set"].push_back(setting);
  }
  return code;
}

pravegagen::Format format_of(const Arguments& arguments, std::string_view function) {
  const std::string_view name = arguments.value("output").substr(0, arguments.value("output").find('='));
  std::vector<std::string_view> names;
  for (const pvg::capi::Output& output : pvg::capi::outputs_of(function)) {
    if (name.empty() || output.name == name) return static_cast<pravegagen::Format>(output.format);
    names.push_back(output.name);
  }
  throw UsageError("with these options, --output must be " + pvg::capi::alternatives(names) + ", got '" + std::string(name) + "'");
}

bool is_directory_format(pravegagen::Format format) {
  using pravegagen::Format;
  return format == Format::objects || format == Format::chart || format == Format::kustomization;
}

}  // namespace cli

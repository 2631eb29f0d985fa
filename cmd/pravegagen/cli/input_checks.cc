#include "cli/input_checks.h"

#include <algorithm>
#include <vector>

#include "pravegagen/version.h"
#include "program/lists.h"
#include "text/diagnostic_text.h"
#include "value/diagnostic_json.h"
#include "value/diagnostic_sarif.h"
#include "value/reader.h"

namespace cli {

namespace {

[[noreturn]] void reject(std::string_view name, std::string message, std::string hint) {
  const std::vector<pvg::Source> sources = {{std::string(name), {}}};
  pvg::SourceLines lines(sources);
  pvg::Diagnostic diagnostic;
  diagnostic.code = pvg::Code::nothing_to_render;
  diagnostic.message = std::move(message);
  diagnostic.hint = std::move(hint);
  const std::string text = pvg::diagnostic_text(diagnostic, lines) + "pravegagen: 1 error\n";
  // The text has no source line to show, but code scanning tools need a location to attach the result to.
  diagnostic.location = pvg::Location();
  pvg::Diagnostics all;
  all.add(std::move(diagnostic));
  throw RejectedFile(text, pvg::diagnostics_json(all, lines), pvg::diagnostics_sarif(all, lines, PVG_VERSION));
}

// Any version of the API group counts, because the library has a more precise diagnostic for an unsupported version.
bool declares_render_config(const pvg::Document& document) {
  const pvg::Value& root = document.root;
  return root.is_map() && root.text_at("kind") == "RenderConfig" && root.text_at("apiVersion").starts_with("pravegagen.io/");
}

}  // namespace

void require_content(std::string_view name, std::string_view text) {
  if (text.find_first_not_of(" \t\r\n") != std::string_view::npos) return;
  reject(name, "the input '" + std::string(name) + "' is empty", "check whether the command that produces this input failed");
}

void reject_jsonnet(std::string_view name, std::string_view text) {
  if (!name.ends_with(".jsonnet") && !name.ends_with(".libsonnet")) return;
  std::vector<pvg::Document> documents;
  pvg::Diagnostics problems;
  pvg::read_documents({std::string(name), std::string(text)}, 0, documents, problems);
  const auto has_kind = [](const pvg::Document& document) { return document.root.is_map() && !document.root.text_at("kind").empty(); };
  if (!problems.has_errors() && std::any_of(documents.begin(), documents.end(), has_kind)) return;
  reject(name, "the input '" + std::string(name) + "' is Jsonnet, but this command reads only YAML and JSON",
         "evaluate it first, as in `pravegagen jsonnet FILE | pravegagen render`, or pass it with --overlay if it is an overlay");
}

void require_render_config(std::string_view name, std::string_view text) {
  require_content(name, text);
  reject_jsonnet(name, text);
  const std::vector<pvg::Source> sources = {{std::string(name), std::string(text)}};
  std::vector<pvg::Document> documents;
  pvg::Diagnostics problems;
  pvg::read_documents(sources.front(), 0, documents, problems);
  documents = pvg::with_lists_opened(std::move(documents), sources, problems);
  if (problems.has_errors() || std::any_of(documents.begin(), documents.end(), declares_render_config)) return;
  reject(name, "the --config file '" + std::string(name) + "' does not contain a RenderConfig",
         "add a document with `apiVersion: pravegagen.io/v1alpha1` and `kind: RenderConfig`, or pass the file without --config");
}

}  // namespace cli

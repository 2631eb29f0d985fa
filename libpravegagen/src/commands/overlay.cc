#include "commands/overlay.h"

#include <algorithm>
#include <iterator>
#include <optional>
#include <string>
#include <utility>

#include "graph/broken_edges.h"
#include "graph/changed_map.h"
#include "graph/object_fields.h"
#include "graph/object_map.h"
#include "value/diagnostic_at.h"
#include "value/json_writer.h"
#include "value/reader.h"
#include "value/sink.h"

namespace pvg {

namespace {

void report(const Run& run, Severity severity, Code code, std::string message, std::string hint, Diagnostics& diagnostics) {
  if (run.config.document != nullptr && run.config.spec.overlays) {
    diagnostics.add(diagnostic_at(*run.config.document, severity, code, {"spec", "overlays"}, std::move(message), std::move(hint)));
  } else {
    diagnostics.add({code, severity, {}, {}, std::move(message), std::move(hint), {}, false});
  }
}

bool report_failure(const Run& run, std::string message, std::string hint, Diagnostics& diagnostics) {
  report(run, Severity::error, Code::bad_overlay, std::move(message), std::move(hint), diagnostics);
  return false;
}

// A misspelled field is reported in an overlay as it is in a custom resource.
void check_overlaid_objects(const Run& run, const Graph& graph, const Source& answer, Diagnostics& diagnostics) {
  for (const Node& node : graph.nodes) {
    if (node.overlaid.is_null()) continue;
    const Document document{0, 0, node.overlaid, {}};
    Diagnostics found;
    DecodeContext context(document, answer, Mode::hardened, UnknownFields::standard, found, run.platform.kubernetes.minor);
    check_object_fields(node.overlaid, context);
    const std::string object = std::string(kube::kind(node.object)) + "/" + kube::metadata(node.object).name;
    for (const Diagnostic& problem : found.all()) {
      report(run, problem.severity, problem.code, object + ": " + problem.path.text() + ": " + problem.message, problem.hint, diagnostics);
    }
  }
}

}  // namespace

std::vector<Overlay> overlays_of(const DecodedInput& input, const CompileOptions& options) {
  std::vector<Overlay> out;
  for (const std::string& name : value_or_empty(input.config.spec.overlays)) out.push_back({name, input.config.source});
  for (const std::string& name : options.overlays) out.push_back({name, {}});
  return out;
}

bool apply_overlays(Run& run, const Compilation& compilation) {
  const auto& [sources, options, diagnostics] = compilation;
  const std::vector<Overlay> overlays = overlays_of(run, options);
  if (overlays.empty() || diagnostics.has_errors()) return false;
  if (!options.overlay) {
    return report_failure(
        run, "overlays are configured, but this application cannot evaluate them, so the rendered manifests would be incomplete",
        "render with the pravegagen CLI, pass an overlay function, or remove the overlays", diagnostics);
  }
  std::string text;
  if (!options.overlay(compact_json(object_map(run.graph)), overlays, text)) return report_failure(run, std::move(text), "", diagnostics);

  const Source answer{"<overlays>", std::move(text)};
  std::vector<Document> documents;
  Diagnostics problems;
  read_documents(answer, 0, documents, problems);
  if (problems.has_errors() || documents.size() > 1) {
    return report_failure(run, "the output of the overlays is not a single valid JSON document", "", diagnostics);
  }
  const Value map = documents.empty() ? Value() : documents.front().root;
  if (!options.runs) run.before_overlays = run.graph;
  std::list<Node> generated;
  std::ranges::copy_if(run.graph.nodes, std::back_inserter(generated),
                       [](const Node& node) { return kube::kind(node.object) == "ConfigMap" || kube::kind(node.object) == "Secret"; });
  std::vector<MapProblem> wrong = take_object_map(map, run.config.document, run.graph);
  run.graph.generated_sources = std::move(generated);
  for (MapProblem& problem : wrong) report_failure(run, "after applying the overlays, " + problem.message, problem.hint, diagnostics);
  if (wrong.empty()) check_overlaid_objects(run, run.graph, answer, diagnostics);
  return wrong.empty();
}

void check_overlay_edges(const Run& run, const Compilation& compilation) {
  if (!run.before_overlays) return;
  for (MapProblem& problem : broken_edges(*run.before_overlays, run.graph)) {
    report(run, Severity::warning, Code::broken_edge, std::move(problem.message), std::move(problem.hint), compilation.diagnostics);
  }
}

}  // namespace pvg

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
#include "resources/spec_access.h"
#include "schema/value_text.h"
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
    const std::string object = node_title(node);
    for (const Diagnostic& problem : found.all()) {
      report(run, problem.severity, problem.code, object + ": " + problem.path.text() + ": " + problem.message, problem.hint, diagnostics);
    }
  }
}

// Returns the labels and annotations that all objects have.
kube::ObjectMeta shared_metadata(const Graph& graph) {
  kube::ObjectMeta out;
  if (graph.nodes.empty()) return out;
  for (const auto entries : {&kube::ObjectMeta::labels, &kube::ObjectMeta::annotations}) {
    for (const auto& entry : kube::metadata(graph.nodes.front().object).*entries) {
      const auto has_entry = [&](const Node& node) { return option(kube::metadata(node.object).*entries, entry.first) == entry.second; };
      if (std::ranges::all_of(graph.nodes, has_entry)) (out.*entries).set(entry.first, entry.second);
    }
  }
  return out;
}

// Overlays do not see the Jobs of plans. Those Jobs get the labels and annotations that an overlay has added to every object.
void extend_common_metadata(const kube::ObjectMeta& before, Run& run) {
  const kube::ObjectMeta after = shared_metadata(run.graph);
  for (const auto& [key, value] : after.labels) {
    if (option(before.labels, key) != value) run.platform.common_labels.set(key, value);
  }
  for (const auto& [key, value] : after.annotations) {
    if (option(before.annotations, key) != value) run.platform.common_annotations.set(key, value);
  }
}

// The overlays of an input from a pipe are in the working directory.
std::string_view overlay_directory(std::string_view source) {
  if (source.starts_with("./")) source.remove_prefix(2);
  return source.substr(0, source.rfind('/') + 1);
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
    const std::string reason = problems.has_errors() ? ": " + problems.all().front().message : "";
    return report_failure(run, "the output of the overlays is not a single valid JSON document" + reason, "", diagnostics);
  }
  const Value map = documents.empty() ? Value() : documents.front().root;
  if (!options.runs) run.before_overlays = run.graph;
  std::list<Node> generated;
  std::ranges::copy_if(run.graph.nodes, std::back_inserter(generated),
                       [](const Node& node) { return kube::kind(node.object) == "ConfigMap" || kube::kind(node.object) == "Secret"; });
  const kube::ObjectMeta shared = shared_metadata(run.graph);
  run.read_servers.reset();
  run.blocked_flows.clear();
  std::vector<MapProblem> wrong = take_object_map(map, run.config.document, run.graph);
  extend_common_metadata(shared, run);
  run.graph.generated_sources = std::move(generated);
  for (MapProblem& problem : wrong) report_failure(run, "after applying the overlays, " + problem.message, problem.hint, diagnostics);
  if (wrong.empty()) check_overlaid_objects(run, run.graph, answer, diagnostics);
  return wrong.empty();
}

void check_shared_overlays(const Run& before, const Run& now, Diagnostics& diagnostics) {
  const std::string& source = now.config.source;
  if (before.config.source == source || overlay_directory(before.config.source) != overlay_directory(source)) return;
  for (const std::string& name : value_or_empty(now.config.spec.overlays)) {
    if (std::ranges::count(value_or_empty(before.config.spec.overlays), name) == 0) continue;
    report(now, Severity::warning, Code::old_input_unusable,
           "the previous input reads the current version of the overlay " + quoted(name) + ", so changes to that file are not compared",
           "pass a copy of the whole previous directory to --old, for example from `git archive`", diagnostics);
  }
}

void check_overlay_edges(const Run& run, const Compilation& compilation) {
  if (!run.before_overlays) return;
  for (MapProblem& problem : broken_edges(*run.before_overlays, run.graph)) {
    report(run, Severity::warning, Code::broken_edge, std::move(problem.message), std::move(problem.hint), compilation.diagnostics);
  }
}

}  // namespace pvg

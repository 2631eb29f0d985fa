#include "commands/compile.h"

#include <algorithm>
#include <utility>

#include "commands/autoscaled_bookies.h"
#include "commands/checks.h"
#include "commands/default_zookeeper.h"
#include "commands/environments.h"
#include "graph/object_map.h"
#include "rules/totals.h"

namespace pvg {

Run compile(DecodedInput input, const Compilation& compilation, Build when, std::string_view only_kind) {
  const bool fits = check_totals(input.program, input.config.spec, compilation.diagnostics);
  const BookieCounts counts = use_fewest_bookies(input);
  choose_zookeeper_image(input);
  check_resources(input, compilation);

  LinkedInput linked = link(std::move(input), compilation);
  check_links(linked, compilation);
  apply_defaults(linked);

  const bool is_trial = when == Build::trial;
  const bool explains_input = !compilation.options.runs && !is_trial;
  const bool is_allowed = when == Build::despite_rules || (when != Build::never && is_readable(compilation.diagnostics));
  Run run;
  if (fits && is_allowed) {
    run = build(resolve(std::move(linked), only_kind), compilation);
    if (!is_trial) check_objects(run, compilation);
    run.before_overlays.reset();
    run.read_servers.reset();
    order(run.graph);
  } else {
    if (explains_input) check_valid_fields(linked, compilation);
    static_cast<LinkedInput&>(run) = std::move(linked);
  }
  if (explains_input) protect_shared_settings(compilation.sources, compilation.options, compilation.diagnostics);
  restore_bookie_counts(counts, run);
  return run;
}

Run compile(const Compilation& compilation, std::size_t begin, std::size_t end) {
  Run run = compile(decode(parse(compilation, begin, end), compilation), compilation);
  compilation.diagnostics.drop_waived();
  return run;
}

bool is_readable(const Diagnostics& diagnostics) {
  return std::ranges::all_of(diagnostics.all(), [](const Diagnostic& one) {
    return one.severity != Severity::error || one.code == Code::unknown_field || one.code == Code::unknown_property;
  });
}

void finalize_diagnostics(const CompileOptions& options, Diagnostics& diagnostics) {
  diagnostics.drop_waived();
  if (options.strict) diagnostics.escalate();
  diagnostics.sort();
}

Stacks stacks_of(const Run& run) { return survival::stacks_of(run.program, run.links, run.platform, run.model, run.graph); }

std::vector<RenderedObject> rendered_objects(const Graph& graph) {
  std::vector<RenderedObject> out;
  out.reserve(graph.nodes.size());
  for (std::vector<ObjectPlace> places = object_places(graph); const Node& node : graph.nodes) {
    const kube::ObjectMeta& meta = kube::metadata(node.object);
    RenderedObject& object = out.emplace_back();
    object.api_version.append(kube::api_version(node.object));
    object.kind.append(kube::kind(node.object));
    object.namespace_ = meta.namespace_;
    object.name = meta.name;
    object.component = component_text(node.component);
    object.role = role_text(node.role);
    object.map_path = std::move(places[out.size() - 1]);
    object.map_pointer = place_pointer(object.map_path);
  }
  return out;
}

}  // namespace pvg

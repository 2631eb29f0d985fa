// The topology of a run, drawn.
#include "commands/graph.h"

#include "commands/compile.h"
#include "commands/tree_text.h"
#include "resolve/network.h"
#include "topology/drawing.h"
#include "topology/topology.h"

namespace pvg {

namespace {

// Connections come from the rules that network policies are made of, whether these are rendered or not.
topology::Topology topology_of(Run& run, const Stacks& stacks) {
  resolve_network(run.program, run.links, run.platform, run.model);
  const bool has_listed_clients = run.mode == Mode::hardened && run.platform.network_policies && run.platform.client_peers;
  return topology::topology_of({run.program, run.links, run.model, run.graph, stacks, has_listed_clients});
}

}  // namespace

std::string page_of(Run& run, const topology::ReviewedPlan& plan) {
  const Stacks stacks = stacks_of(run);
  return topology::plan_page(plan, topology_of(run, stacks), stacks);
}

CompileResult draw_topology(const std::vector<Source>& sources, const CompileOptions& options, OutputFormat format) {
  CompileResult result;
  Run run = compiled(sources, options, result.diagnostics);
  conclude(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  const Stacks stacks = stacks_of(run);
  const topology::Topology topology = topology_of(run, stacks);
  switch (format) {
    case OutputFormat::html: result.output = topology::html_of(topology, stacks, {}); break;
    case OutputFormat::dot: result.output = topology::dot_of(topology); break;
    case OutputFormat::mermaid: result.output = topology::mermaid_of(topology); break;
    case OutputFormat::svg: result.output = topology::svg_of(topology); break;
    default: result.output = tree_text(topology::value_of(topology), format);
  }
  return result;
}

}  // namespace pvg

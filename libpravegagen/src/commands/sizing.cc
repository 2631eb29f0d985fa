// How large clusters are: a file to start from, and what resources ask of a Kubernetes cluster.
#include "commands/compile.h"
#include "commands/tree_text.h"
#include "effective/server_rules.h"
#include "graph/write_node.h"
#include "sizing/demand.h"
#include "sizing/starter.h"
#include "text/trim.h"

namespace pvg {

CompileResult starter_file(std::string_view size, std::string_view storage, std::string_view zones, std::string_view only,
                           std::string_view name, std::string_view namespace_) {
  CompileResult result;
  const StarterChoice choice{size, storage, zones.empty() ? std::vector<std::string_view>() : split(zones, ','), only, name, namespace_};
  result.output = starter(choice, result.diagnostics);
  return result;
}

CompileResult summarize(const std::vector<Source>& sources, const CompileOptions& options, OutputFormat format) {
  CompileResult result;
  const Run run = compile({sources, options, result.diagnostics});
  finalize_diagnostics(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  std::vector<Value> objects;
  for (const Node& node : run.graph.nodes) objects.push_back(tree_of(node));
  Demand demand = demand_of(objects, run.program);
  const std::vector<effective::Capacity> capacities = effective::capacities(run.program, run.links, run.graph);
  for (std::size_t i = 0; i < capacities.size(); ++i) demand.containers[i].write_rate = capacities[i].write_rate();
  result.output = format == OutputFormat::text ? demand_text(demand) : tree_text(demand_value(demand), format);
  return result;
}

}  // namespace pvg

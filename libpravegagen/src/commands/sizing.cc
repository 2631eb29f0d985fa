// The sizes of clusters: a file to start from, the resources that an input needs, and replica counts for more load.
#include <algorithm>
#include <utility>

#include "catalog/masked_diagnostics.h"
#include "catalog/secrets.h"
#include "commands/compile.h"
#include "commands/plan.h"
#include "commands/tree_text.h"
#include "effective/rendered_servers.h"
#include "effective/secret_references.h"
#include "effective/server_rules.h"
#include "graph/write_node.h"
#include "plan/scale_advice.h"
#include "program/settings.h"
#include "schema/value_text.h"
#include "sizing/demand.h"
#include "sizing/starter.h"
#include "text/trim.h"

namespace pvg {

namespace {

// Returns why `plan` rejects the change that the settings make, or an empty string.
std::string rejection_of(const TextList& settings, const std::vector<Source>& sources, CompileOptions options) {
  options.strict = false;
  Diagnostics ignored;
  std::vector<Source> sides = with_settings(sources, settings, ignored);
  const std::size_t new_count = sides.size();
  sides.insert(sides.end(), sources.begin(), sources.end());
  const Diagnostics problems = plan_problems(sides, new_count, options);
  const auto error = std::ranges::find(problems.all(), Severity::error, &Diagnostic::severity);
  return error == problems.all().end() ? "" : concat({masked_message(error->message), " [", code_text(error->code), "]"});
}

// Returns the values of a server's properties, which include the paths of the files that it reads.
std::vector<std::string> property_values(const Node& node, effective::RenderedServers& servers) {
  std::vector<std::string> out;
  const auto server = node.role == Role::workload ? servers.read(node) : nullptr;
  if (server == nullptr) return out;
  for (const effective::Setting& property : server->config.properties) {
    if (!property.secret) out.push_back(property.value);
  }
  return out;
}

// `objects` are the trees of the graph's nodes. The result omits the Secrets that are rendered, or that cert-manager creates.
SecretKeys required_secrets(const Graph& graph, const std::vector<Value>& objects) {
  effective::RenderedServers servers(graph);
  SecretKeys out;
  auto node = graph.nodes.begin();
  for (const Value& object : objects) {
    const std::string namespace_(at(object, "metadata").text_at("namespace"));
    const Value& pod = at(object, {"spec", "template", "spec"});
    for (const effective::SecretReference& one : effective::secret_references(pod, property_values(*node++, servers))) {
      std::set<std::string>& keys = out[{namespace_, one.secret}];
      if (!one.key.empty()) keys.insert(one.key);
    }
  }
  for (const Value& object : objects) {
    const Value& metadata = at(object, "metadata");
    const std::string namespace_(metadata.text_at("namespace"));
    if (object.text_at("kind") == "Secret") out.erase({namespace_, std::string(metadata.text_at("name"))});
    if (object.text_at("kind") == "Certificate") out.erase({namespace_, std::string(at(object, "spec").text_at("secretName"))});
  }
  return out;
}

void reject_advice(Code code, std::string message, std::string hint, Diagnostics& diagnostics) {
  diagnostics.add({code, Severity::error, {}, {}, std::move(message), std::move(hint), {}, false});
}

}  // namespace

CompileResult starter_file(std::string_view size, std::string_view storage, std::string_view zones, std::string_view only,
                           std::string_view name, std::string_view namespace_) {
  CompileResult result;
  const StarterChoice choice{size, storage, zones.empty() ? std::vector<std::string_view>() : split(zones, ','), only, name, namespace_};
  result.output = starter(choice, result.diagnostics);
  return result;
}

CompileResult summarize(const std::vector<Source>& sources, const CompileOptions& options, OutputFormat format) {
  CompileResult result;
  result.diagnostics.waive({Code::placeholder, {}});  // The totals of a starter file do not depend on its storage location.
  const Run run = compile({sources, options, result.diagnostics});
  finalize_diagnostics(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  std::vector<Value> objects;
  for (const Node& node : run.graph.nodes) objects.push_back(tree_of(node));
  Demand demand = demand_of(objects, run.program);
  demand.secrets = required_secrets(run.graph, objects);
  const std::vector<effective::Capacity> capacities = effective::capacities(run.program, run.links, run.graph);
  for (std::size_t i = 0; i < capacities.size(); ++i) demand.containers[i].capacity = capacities[i];
  result.output = format == OutputFormat::text ? demand_text(demand) : tree_text(demand_value(demand), format);
  return result;
}

CompileResult advise_scale(const std::vector<Source>& sources, const CompileOptions& options, std::string_view target,
                           OutputFormat format) {
  CompileResult result;
  const std::optional<ScaleTarget> wanted = parse_scale_target(target);
  if (!wanted) {
    reject_advice(Code::unknown_question, quoted(target) + " is not a valid scaling target",
                  "specify a node count, such as 9, or a write throughput in bytes, such as 200MB/s or 600MiB/s", result.diagnostics);
    return result;
  }
  const Run run = compile({sources, options, result.diagnostics});
  const Stacks stacks = result.diagnostics.has_errors() ? Stacks() : stacks_of(run);
  if (stacks.empty() && !result.diagnostics.has_errors()) {
    reject_advice(Code::promise_unclear, "scaling advice requires a PravegaCluster, but the input has none",
                  "add the PravegaCluster to the input, together with its BookkeeperCluster and ZookeeperCluster", result.diagnostics);
  }
  finalize_diagnostics(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  const std::vector<effective::Capacity> capacities = effective::capacities(run.program, run.links, run.graph);
  const DeploymentSettings settings = effective::settings_of(run.program, run.servers());
  const SurvivesConfig& survives = value_or_empty(value_or_empty(run.config.spec.assert_).survives);
  ScaleReport report;
  for (std::size_t i = 0; i < stacks.size(); ++i) {
    report.clusters.push_back(scale_advice(stacks[i], settings.segment_stores[i].segment_containers, *wanted, capacities[i], survives));
  }
  report.settings = advised_settings(report.clusters, *wanted, run.config.spec.nodes);
  if (!report.settings.empty()) report.rejection = rejection_of(report.settings, sources, options);
  if (!report.rejection.empty()) report.settings.clear();
  result.output = format == OutputFormat::text ? advice_text(report) : tree_text(advice_value(report), format);
  return result;
}

}  // namespace pvg

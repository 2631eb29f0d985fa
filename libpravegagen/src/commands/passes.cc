#include "commands/passes.h"

#include <algorithm>
#include <map>
#include <string>
#include <tuple>
#include <utility>

#include "commands/overlay.h"
#include "components/components.h"
#include "components/finish.h"
#include "components/overlaid_auto_recovery.h"
#include "effective/address_lookup.h"
#include "effective/default_clients.h"
#include "effective/default_policies.h"
#include "effective/graph_rules.h"
#include "graph/lint_text.h"
#include "program/defaults.h"
#include "program/documents.h"
#include "program/lists.h"
#include "program/settings.h"
#include "resolve/resolve.h"
#include "resources/spec_access.h"
#include "text/trim.h"

namespace pvg {

namespace {

// Hardened mode can omit the namespace, because its names resolve in any namespace. The upstream operators always write one.
void assign_namespaces(DecodedInput& input, const CompileOptions& options) {
  std::string name = options.default_namespace.empty() ? value_or_empty(input.config.spec.namespace_) : options.default_namespace;
  if (name.empty() && input.mode == Mode::operators) name = "default";
  const auto assign = [&](auto& object) {
    if (object.namespace_.empty()) object.namespace_ = name;
  };
  std::ranges::for_each(input.program.config_maps, assign);
  for_each_resource(input.program, assign);
}

void attach_variables(Program& program) {
  const ResourceIndex<InputConfigMap> config_maps(program.config_maps);
  const auto attach = [&](auto& resource, const std::optional<std::string>& name) {
    if (const InputConfigMap* map = config_maps.find(resource.namespace_, trim(value_or_empty(name)))) resource.variables = map->data;
  };
  for (BookkeeperResource& resource : program.bookkeeper) attach(resource, resource.spec.env_vars);
  for (PravegaResource& resource : program.pravega) attach(resource, value_or_empty(resource.spec.pravega).segment_store_env_vars);
}

Owners owners_of(const Run& run) {
  Owners owners;
  const std::optional<OwnerConfig>& given = run.config.spec.owner;
  if (run.mode == Mode::hardened && !given && !run.config.spec.owner_references.value_or(false)) return owners;
  for_each_resource(run.program, [&](const auto& resource) {
    const Value& root = resource.document->root;
    kube::OwnerReference& owner = owners[resource.document];
    if (given && run.mode == Mode::hardened) {
      owner = {value_or_empty(given->api_version), value_or_empty(given->kind), value_or_empty(given->name), value_or_empty(given->uid)};
    } else {
      owner = {std::string(root.text_at("apiVersion")), std::string(root.text_at("kind")), resource.name, resource.uid};
    }
  });
  for (const BookkeeperResource& resource : run.program.bookkeeper) {
    if (run.mode == Mode::operators) owners[resource.document].blocks_deletion = resource.spec.block_owner_deletion.value_or(true);
  }
  return owners;
}

// Only kpt needs to know which resources a resource depends on.
Foundations foundations_of(const Run& run) {
  Foundations out;
  if (run.platform.tool != Tool::kpt) return out;
  const auto add = [&](const auto& resource, const auto* below) {
    if (below != nullptr) out.emplace(resource.document, below->document);
  };
  for (std::size_t i = 0; i < run.program.bookkeeper.size(); ++i) add(run.program.bookkeeper[i], run.links.bookkeeper[i].zookeeper);
  for (std::size_t i = 0; i < run.program.pravega.size(); ++i) {
    add(run.program.pravega[i], run.links.pravega[i].bookkeeper);
    add(run.program.pravega[i], run.links.pravega[i].zookeeper);
  }
  return out;
}

std::optional<DeploymentSettings> monitored_settings(const Run& run) {
  const auto& wanted = run.platform.monitoring;
  if (run.mode != Mode::hardened || (!wanted.pod_monitor && !wanted.rules && !wanted.dashboard)) return std::nullopt;
  return effective::settings_of(run.program, run.servers());
}

// An overlay can change the settings that the monitoring objects depend on. The objects that it has edited itself stay as they are, and so
// do all objects if it has moved a configuration out of sight.
void update_monitoring(const DeploymentSettings& generated, Run& run) {
  const DeploymentSettings settings = effective::settings_of(run.program, run.servers());
  for (const auto list : {&DeploymentSettings::zookeeper, &DeploymentSettings::bookies, &DeploymentSettings::segment_stores,
                          &DeploymentSettings::controllers}) {
    if (!std::ranges::equal(generated.*list, settings.*list, {}, &EffectiveSettings::unread_sources, &EffectiveSettings::unread_sources))
      return;
  }
  Graph current;
  add_monitoring(resolve_monitoring(run.program, run.links, run.platform, run.model, settings), current);
  std::map<std::tuple<const Document*, Component, Role>, kube::Object*> by_role;
  for (Node& node : current.nodes) by_role[{node.origin, node.component, node.role}] = &node.object;
  std::erase_if(run.graph.nodes, [&](const Node& node) {
    return node.role >= Role::pod_monitor && node.overlaid.is_null() && !by_role.contains({node.origin, node.component, node.role});
  });
  for (Node& node : run.graph.nodes) {
    if (node.role < Role::pod_monitor || !node.overlaid.is_null()) continue;
    kube::Object& object = *by_role.at({node.origin, node.component, node.role});
    metadata_of(object) = kube::metadata(node.object);
    node.object = std::move(object);
  }
}

// The generated bindings and NetworkPolicies follow the final pods. Operator mode has neither.
void follow_workloads(Run& run, bool has_overlays) {
  effective::bind_used_accounts(run.graph, run.servers());
  const NetworkPolicies policies = run.mode == Mode::hardened ? run.platform.network_policies : NetworkPolicies::none;
  if (policies == NetworkPolicies::none && !has_overlays) return;
  if (has_overlays && policies != NetworkPolicies::complete) effective::omit_replaced_policies(run.graph);
  const PodIndex pods(run.graph);
  const std::vector<effective::Flow> flows = effective::flows_of(run.graph, pods, run.servers());
  if (policies != NetworkPolicies::none) effective::apply_default_clients(run.platform, run.servers(), run.graph);
  if (policies == NetworkPolicies::by_default) {
    effective::omit_policies_of_shared_servers({run.program, run.links, pods, flows}, run.platform, run.graph);
    effective::admit_scrapers(run.platform, run.servers(), run.graph);
  }
  run.blocked_flows = effective::admit_flows(flows, pods, run.platform, run.graph);
}

}  // namespace

effective::RenderedServers& Run::servers() const {
  if (!read_servers) read_servers = std::make_unique<effective::RenderedServers>(graph);
  return *read_servers;
}

ClaimedObjects Run::claimed_objects() const { return {program, graph, servers(), config.spec}; }

std::vector<Document> parse(const Compilation& compilation, std::size_t begin, std::size_t end) {
  std::vector<Document> documents;
  for (std::size_t i = begin; i < std::min(end, compilation.sources.size()); ++i) {
    read_with_settings(compilation.sources[i], static_cast<std::uint32_t>(i), documents, compilation.diagnostics);
  }
  return documents;
}

DecodedInput decode(std::vector<Document> documents, const Compilation& compilation) {
  const auto& [sources, options, diagnostics] = compilation;
  DecodedInput out;
  out.documents = with_lists_opened(std::move(documents), sources, diagnostics);
  out.config = read_render_config(sources, out.documents, diagnostics);
  read_waivers(out.config, diagnostics);
  out.mode = options.mode.value_or(out.config.spec.mode == "operator" ? Mode::operators : Mode::hardened);
  out.platform = resolve_platform(out.config.spec);
  const auto server = out.mode == Mode::hardened ? std::optional(out.platform.kubernetes) : std::nullopt;
  out.program = decode_program(sources, out.documents, out.mode, options.unknown_fields, diagnostics, server);
  assign_namespaces(out, options);
  attach_variables(out.program);
  if (!out.program.has_resources() && !diagnostics.has_errors()) {
    Diagnostic nothing;
    nothing.code = Code::nothing_to_render;
    nothing.message = "the input contains no PravegaCluster, BookkeeperCluster or ZookeeperCluster";
    nothing.hint = sources.empty() ? "pass a file, a directory, or - for standard input" : "";
    diagnostics.add(std::move(nothing));
  }
  return out;
}

LinkedInput link(DecodedInput input, const Compilation& compilation) {
  Links links = link(input.program, input.mode, input.platform.cluster_domain, compilation.diagnostics, input.platform.uses_cert_manager);
  return {std::move(input), std::move(links)};
}

void apply_defaults(LinkedInput& input) {
  for_each_resource(input.program, [&](auto& resource) { apply_defaults(resource, input.mode); });
}

ResolvedInput resolve(LinkedInput input, std::string_view only_kind) {
  Model model = resolve(input.program, input.links, input.platform, input.mode, only_kind);
  return {std::move(input), std::move(model), !only_kind.empty()};
}

Run build(ResolvedInput input, const Compilation& compilation) {
  Graph graph = build_graph(input.model);
  if (effective::omit_unused_lookups(graph, input.model)) graph = build_graph(input.model);
  Run run{std::move(input), std::move(graph), {}};
  const std::optional<DeploymentSettings> settings = run.is_partial ? std::nullopt : monitored_settings(run);
  if (settings) add_monitoring(resolve_monitoring(run.program, run.links, run.platform, run.model, *settings), run.graph);
  if (run.mode == Mode::operators) {
    own_claims(owners_of(run), run.graph);
  } else {
    finish(run.platform, owners_of(run), foundations_of(run), run.graph);
  }
  if (run.is_partial) return run;
  follow_workloads(run, false);
  if (apply_overlays(run, compilation)) {
    for (BookieModel& bookies : run.model.bookkeeper) update_auto_recovery(bookies, run.graph);
    if (settings) update_monitoring(*settings, run);
    run.read_servers.reset();
    follow_workloads(run, true);
  }
  effective::label_closed_services(run.graph);
  return run;
}

}  // namespace pvg

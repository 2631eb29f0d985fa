#include "commands/checks.h"

#include <span>
#include <string>
#include <utility>

#include "commands/default_zookeeper.h"
#include "commands/overlay.h"
#include "effective/access_rules.h"
#include "effective/address_lookup.h"
#include "effective/agent_rules.h"
#include "effective/certificate_namespace.h"
#include "effective/graph_rules.h"
#include "effective/server_rules.h"
#include "graph/audit.h"
#include "graph/audit_sizes.h"
#include "graph/images.h"
#include "graph/lint_tool.h"
#include "graph/plain_secrets.h"
#include "graph/pod_security.h"
#include "resolve/lost_settings.h"
#include "resources/spec_access.h"
#include "rules/authentication.h"
#include "rules/bookie_autoscaling.h"
#include "rules/links.h"
#include "rules/metadata_rules.h"
#include "rules/monitoring.h"
#include "rules/object_references.h"
#include "rules/operator_status.h"
#include "rules/platform.h"
#include "rules/rules.h"
#include "rules/stream_limits.h"
#include "rules/totals.h"
#include "rules/zookeeper_clients.h"
#include "rules/zookeeper_defects.h"
#include "survival/placement_rules.h"
#include "survival/survival_assert.h"

namespace pvg {

namespace {

// A check of new inputs never runs on the old side of a comparison, so that a user can always plan the way out of a bad configuration.
enum class Inputs : std::uint8_t { all, new_only };

template <typename Input>
struct Check {
  std::optional<Mode> mode;  // If it is not set, the check runs in both modes.
  Inputs inputs;
  void (*run)(const Input& in, const Compilation& c);
};

void check_assertions(const Run& run, const Compilation& compilation) {
  if (!run.config.spec.assert_) return;
  const bool has_only_zookeeper = run.program.pravega.empty() && run.program.bookkeeper.empty();
  const auto subjects = has_only_zookeeper ? &survival::standalone_ensembles : &survival::stacks_of;
  survival::check_promises(run.config, subjects(run.program, run.links, run.platform, run.model, run.graph), compilation.diagnostics);
}

void check_conflicts(const Run& run, const Compilation& compilation) {
  const auto& [sources, options, diagnostics] = compilation;
  const Severity severity = run.mode == Mode::hardened ? Severity::error : Severity::warning;
  check_claims(run.claimed_objects(), severity, diagnostics);
  if (options.other_environments && !run.program.pravega.empty() && !diagnostics.has_errors())
    check_environments(run.claimed_objects(), value_or_empty(options.environment), options.other_environments(), severity, diagnostics);
}

void check_overlay_secrets(const Run& run, const Compilation& compilation) {
  if (run.before_overlays) check_secrets_of_overlays(run.graph, *run.before_overlays, compilation.diagnostics);
}

// Another error can be the reason for an object's size.
void check_sizes(const Run& run, const Compilation& compilation) {
  if (!compilation.diagnostics.has_errors())
    audit_sizes(run.graph, run.config.document, run.platform.tool, run.mode, compilation.diagnostics);
}

void check_metadata(const DecodedInput& input, const Compilation& compilation) {
  const CompileOptions& options = compilation.options;
  check_metadata(input.program, input.mode, options.mode || input.config.spec.mode,
                 !options.default_namespace.empty() || !value_or_empty(input.config.spec.namespace_).empty(), compilation.diagnostics);
}

void check_fields(const DecodedInput& input, const Compilation& compilation) {
  check_rules(input.program, compilation.sources, input.mode, compilation.options.unknown_fields, compilation.diagnostics,
              {.runs = compilation.options.runs, .one_node = input.platform.nodes == 1});
}

void check_environment(const DecodedInput& input, const Compilation& compilation) {
  if (input.program.matrix == nullptr || compilation.options.environment) return;
  if (compilation.options.requires_environment) {
    compilation.diagnostics.add(
        diagnostic_at(*input.program.matrix, Severity::error, Code::no_environment, {"kind"},
                      "no environment of this RenderMatrix is selected, and the base can use the storage of another environment",
                      "pass --environment=NAME, or set the Argo CD plugin parameter `environment`; to deploy the base, add an environment "
                      "without settings"));
    return;
  }
  compilation.diagnostics.add(diagnostic_at(*input.program.matrix, Severity::warning, Code::passed_over, {"kind"},
                                            "no environment of this RenderMatrix is selected, so its settings are not applied",
                                            "pass --environment=NAME"));
}

// An environment that relied on this field would share its namespace with the other environments.
void check_default_namespace(const DecodedInput& input, const Compilation& compilation) {
  const std::string& name = value_or_empty(input.config.spec.namespace_);
  bool is_used = name.empty() || !compilation.options.default_namespace.empty() || !input.program.has_resources();
  for_each_resource(input.program, [&](const auto& resource) { is_used = is_used || resource.namespace_ == name; });
  if (is_used) return;
  compilation.diagnostics.add(diagnostic_at(*input.config.document, Severity::warning, Code::ignored_value, {"spec", "namespace"},
                                            "this namespace is not used, because each resource sets another metadata.namespace",
                                            "remove this field; or, for a new cluster, remove metadata.namespace from the resources"));
}

// clang-format off
constexpr Check<DecodedInput> kResourceChecks[] = {
    {{}, Inputs::all, check_metadata},
    {{}, Inputs::all, check_fields},
    {{}, Inputs::all, check_environment},
    {{}, Inputs::new_only, check_default_namespace},
    {Mode::hardened, Inputs::new_only, [](auto& in, auto& c) { check_authentication_switch(in.program, c.diagnostics); }},
    {Mode::hardened, Inputs::new_only, [](auto& in, auto& c) { check_object_references(in.program, in.config.document, c.diagnostics); }},
    {{}, Inputs::new_only, [](auto& in, auto& c) { check_directory_counts(in.program, c.diagnostics); }},
    {Mode::hardened, Inputs::new_only, [](auto& in, auto& c) { check_stream_limits(in.program, c.diagnostics); }},
    {Mode::hardened, Inputs::new_only, [](auto& in, auto& c) { check_zookeeper_defects(in.program, c.diagnostics); }},
    {Mode::hardened, Inputs::new_only, [](auto& in, auto& c) { check_plain_secrets(in.program, in.config.document, c.diagnostics); }},
    {Mode::operators, Inputs::new_only, [](auto& in, auto& c) { check_admission_by_status(in.program, c.diagnostics); }},
};

constexpr Check<LinkedInput> kLinkChecks[] = {
    {{}, Inputs::all, [](auto& in, auto& c) { check_links(in.program, in.links, in.mode, c.diagnostics); }},
    {Mode::operators, Inputs::all, [](auto& in, auto& c) { check_ignored_platform(in.config, c.diagnostics); }},
    {Mode::hardened, Inputs::all, [](auto& in, auto& c) { check_platform(in.program, in.config, c.diagnostics); }},
    {Mode::hardened, Inputs::all, [](auto& in, auto& c) { check_owner(in.program, in.config, c.diagnostics); }},
    {Mode::hardened, Inputs::all, [](auto& in, auto& c) { check_digests(in.config, c.diagnostics); }},
    {Mode::hardened, Inputs::new_only, [](auto& in, auto& c) { check_registry(in.config, c.diagnostics); }},
    {Mode::hardened, Inputs::all, [](auto& in, auto& c) { check_monitoring(in.program, in.config.spec, in.mode, c.diagnostics); }},
    {Mode::hardened, Inputs::all,
     [](auto& in, auto& c) { check_zookeeper_clients(in.program, in.links, in.platform.network_policies, c.diagnostics); }},
    {Mode::hardened, Inputs::all,
     [](auto& in, auto& c) { check_bookie_autoscaling(in.program, in.config, c.options.without_operator, c.diagnostics); }},
};

constexpr Check<Run> kObjectChecks[] = {
    {Mode::hardened, Inputs::all, [](auto& in, auto& c) { check_lost_settings(in.model, in.config, c.diagnostics); }},
    {Mode::hardened, Inputs::new_only, check_default_zookeeper},
    {{}, Inputs::new_only, check_servers},
    {{}, Inputs::new_only, check_overlay_edges},
    {Mode::hardened, Inputs::new_only, check_overlay_secrets},
    {{}, Inputs::all, [](auto& in, auto& c) { audit(in.graph, in.mode, c.diagnostics); }},
    {{}, Inputs::new_only, check_sizes},
    {{}, Inputs::new_only, [](auto& in, auto& c) { check_graph(in.graph, in.servers(), in.blocked_flows, in.mode, c.diagnostics); }},
    {Mode::hardened, Inputs::all, [](auto& in, auto& c) { check_pod_security(in.graph, in.config, in.platform, c.diagnostics); }},
    {Mode::hardened, Inputs::all, [](auto& in, auto& c) { check_pinned(in.config, in.graph, c.diagnostics); }},
    {Mode::hardened, Inputs::all, [](auto& in, auto& c) { check_guards(in.platform, in.graph, c.diagnostics); }},
    {{}, Inputs::new_only, check_conflicts},
    {{}, Inputs::new_only,
     [](auto& in, auto& c) { effective::check_access({in.program, in.links, in.config, in.graph, in.servers(), in.mode}, c.diagnostics); }},
    {Mode::hardened, Inputs::new_only, [](auto& in, auto& c) { check_external_addresses(in.graph, in.config, in.servers(), c.diagnostics); }},
    {Mode::hardened, Inputs::new_only,
     [](auto& in, auto& c) { check_certificate_namespaces(in.program, in.config, in.servers(), c.diagnostics); }},
    {{}, Inputs::new_only, [](auto& in, auto& c) { survival::check_placement(in.config, in.platform, in.graph, c.diagnostics); }},
    {{}, Inputs::new_only, check_assertions},
};
// clang-format on

template <typename Input>
void run_checks(std::span<const Check<Input>> checks, const Input& input, const Compilation& compilation) {
  for (const Check<Input>& check : checks) {
    if (check.mode.value_or(input.mode) == input.mode && (check.inputs == Inputs::all || !compilation.options.runs))
      check.run(input, compilation);
  }
}

}  // namespace

void check_resources(const DecodedInput& input, const Compilation& compilation) {
  run_checks<DecodedInput>(kResourceChecks, input, compilation);
}

void check_links(const LinkedInput& input, const Compilation& compilation) { run_checks<LinkedInput>(kLinkChecks, input, compilation); }

void check_objects(const Run& run, const Compilation& compilation) { run_checks<Run>(kObjectChecks, run, compilation); }

void check_servers(const Run& run, const Compilation& compilation) {
  std::vector<std::string> names;
  for (Overlay& overlay : overlays_of(run, compilation.options)) names.push_back(std::move(overlay.name));
  const Document* config = run.config.spec.overlays ? run.config.document : nullptr;
  const effective::RunFacts facts{run.program, run.links,        run.config, run.platform,
                                  run.mode,    std::move(names), config,     compilation.diagnostics};
  const Graph* before_overlays = run.before_overlays ? &*run.before_overlays : nullptr;
  effective::check_server_rules(facts, run.servers(), before_overlays);
  effective::check_agents(facts, run.graph, run.servers(), before_overlays);
}

}  // namespace pvg

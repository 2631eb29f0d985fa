#include "commands/compile.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>

#include "commands/autoscaled_bookies.h"
#include "commands/overlay.h"
#include "components/components.h"
#include "components/finish.h"
#include "effective/server_rules.h"
#include "graph/audit.h"
#include "graph/images.h"
#include "graph/lint_text.h"
#include "graph/pod_security.h"
#include "program/defaults.h"
#include "program/documents.h"
#include "program/lists.h"
#include "program/settings.h"
#include "resolve/lost_settings.h"
#include "resolve/resolve.h"
#include "resources/operator_values.h"
#include "rules/bookie_autoscaling.h"
#include "rules/links.h"
#include "rules/monitoring.h"
#include "rules/operator_status.h"
#include "rules/platform.h"
#include "rules/rules.h"
#include "rules/zookeeper_clients.h"
#include "schema/value_text.h"
#include "survival/placement_rules.h"
#include "survival/survival_assert.h"
#include "text/kubernetes_names.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

constexpr Mode kDefaultMode = Mode::hardened;

// The namespace that operator mode gives to what has none, as the recordings of the operators do.
constexpr std::string_view kOperatorNamespace = "default";

// A flag wins over the RenderConfig.
Mode mode_of(const CompileOptions& options, const RenderConfigSpec& config) {
  if (options.mode) return *options.mode;
  if (config.mode) return *config.mode == "operator" ? Mode::operators : Mode::hardened;
  return kDefaultMode;
}

// The namespace of what has none; empty when none is given for such.
std::string given_namespace(const Run& run, const CompileOptions& options) {
  return !options.default_namespace.empty() ? options.default_namespace : run.config.spec.namespace_.value_or("");
}

// A ConfigMap of the input is applied as the resources are, so it is in the namespace that they are in.
void settle_namespace(InputConfigMap& map, const Run& run, const CompileOptions& options) {
  if (!map.namespace_.empty()) return;
  map.namespace_ = given_namespace(run, options);
  if (map.namespace_.empty() && run.mode == Mode::operators) map.namespace_ = kOperatorNamespace;
}

// What is written but cannot be read has a diagnostic of its own.
bool names_namespace(const Document& document) {
  const Value* written = member_of(document.root.find("metadata"), "namespace");
  return written != nullptr && !written->is_null() && *written != Value("");
}

template <typename Spec>
void settle_namespace(Resource<Spec>& resource, const Run& run, const CompileOptions& options, Diagnostics& diagnostics) {
  if (!resource.namespace_.empty()) return;
  resource.namespace_ = given_namespace(run, options);
  if (!resource.namespace_.empty()) {
    if (const auto problem = dns_label_problem(resource.namespace_)) {
      diagnostics.add(diagnostic_at(*resource.document, Severity::error, Code::bad_name, {"metadata", "namespace"},
                                    "the default namespace " + quoted(resource.namespace_) + " " + *problem,
                                    "pass a valid name with --namespace, or correct spec.namespace in the RenderConfig"));
    }
  }
  // Hardened mode writes none: its names resolve within any namespace.
  if (!resource.namespace_.empty() || run.mode == Mode::hardened) return;
  resource.namespace_ = kOperatorNamespace;
  if (names_namespace(*resource.document)) return;
  diagnostics.add(diagnostic_at(*resource.document, Severity::warning, Code::no_namespace, {"metadata", "namespace"},
                                "no namespace is set, so \"default\" is used", "set metadata.namespace or pass --namespace"));
}

// A live cluster rendered in the wrong mode by accident would move its bookies to empty volumes.
template <typename Spec>
void refuse_live(const Resource<Spec>& resource, Diagnostics& diagnostics) {
  if (!resource.live) return;
  diagnostics.add(diagnostic_at(
      *resource.document, Severity::error, Code::live_object, {"metadata", "name"},
      quoted(resource.name) +
          " is managed by an operator (it has an operator finalizer or a status), so the rendering mode must be set explicitly",
      "pass --mode operator to render the objects that the operator created, or --mode hardened for a new cluster"));
}

// What kubectl printed of one cluster is taken to another too, and there nobody has this uid.
void warn_of_owner(const BookkeeperResource& resource, Diagnostics& diagnostics) {
  if (resource.uid.empty()) return;
  diagnostics.add(diagnostic_at(*resource.document, Severity::warning, Code::live_object, {"metadata", "uid"},
                                "the PersistentVolumeClaims of " + quoted(resource.name) +
                                    " get an ownerReference to this uid, as they do with the operator; Kubernetes deletes them if that "
                                    "resource is deleted or does not exist in the target cluster",
                                "remove metadata.uid, unless you are updating objects that the operator created"));
}

void report_nothing(const std::vector<Source>& sources, Diagnostics& diagnostics) {
  Diagnostic nothing;
  nothing.code = Code::nothing_to_render;
  nothing.message = "the input contains no PravegaCluster, BookkeeperCluster or ZookeeperCluster";
  nothing.hint = sources.empty() ? "pass a file, a directory, or - for standard input" : "";
  diagnostics.add(std::move(nothing));
}

void decode(const std::vector<Source>& sources, const CompileOptions& options, Run& run, Diagnostics& diagnostics) {
  const bool readable = !diagnostics.has_errors();
  run.documents = with_lists_opened(std::move(run.documents), sources, diagnostics);
  run.config = read_render_config(sources, run.documents, diagnostics);
  read_waivers(run.config, diagnostics);
  run.mode = mode_of(options, run.config.spec);
  run.platform = resolve_platform(run.config.spec);
  run.is_running = options.runs;
  run.overlay = options.overlay;
  run.overlays = options.overlays;
  std::optional<KubernetesVersion> server;
  if (run.mode == Mode::hardened) server = run.platform.kubernetes;
  run.program = decode_program(sources, run.documents, run.mode, options.unknown_fields, diagnostics, server);
  if (readable && !run.program.has_resources() && !diagnostics.has_errors()) report_nothing(sources, diagnostics);
}

Owners owners_of(const Run& run) {
  Owners owners;
  for_each_resource(run.program, [&](const auto& resource) {
    const Value& root = resource.document->root;
    owners[resource.document] = {std::string(root.text_at("apiVersion")), std::string(root.text_at("kind")), resource.name, resource.uid};
  });
  return owners;
}

Foundations foundations_of(const Run& run) {
  Foundations out;
  if (run.platform.tool != Tool::kpt) return out;  // no other is told of them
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

Owners owners_of_claims(const Run& run) {
  Owners owners = owners_of(run);
  for (const BookkeeperResource& resource : run.program.bookkeeper) {
    owners[resource.document].blocks_deletion = resource.spec.block_owner_deletion.value_or(true);
  }
  return owners;
}

void check_rendered_servers(const Run& run, const Graph& graph, const Graph* before_overlays, Diagnostics& diagnostics) {
  std::vector<std::string> overlays = run.config.spec.overlays.value_or(TextList());
  const Document* config = overlays.empty() ? nullptr : run.config.document;
  overlays.insert(overlays.end(), run.overlays.begin(), run.overlays.end());
  effective::check_server_rules({run.program, run.links, run.mode, run.platform.nodes == 1, std::move(overlays), config, diagnostics},
                                graph, before_overlays);
}

// Errors about the meaning of valid fields, about properties and about references (PVG1501 to PVG1799) leave objects that can be built.
bool prevents_building(const Diagnostic& one) {
  const bool is_about_meaning = one.code >= Code::memory_sizes && static_cast<int>(one.code) < 1800 && one.code != Code::rack_zones;
  return one.severity == Severity::error && !is_about_meaning && one.code != Code::unknown_field;
}

// The start offsets of the errors in one source, in ascending order.
using ErrorOffsets = std::vector<std::uint32_t>;

bool has_error_in(Span span, const ErrorOffsets& errors) {
  const auto first = std::ranges::lower_bound(errors, span.begin);
  return first != errors.end() && *first < span.end;
}

// Removes the innermost members that contain an error, and returns whether there were any. A list is removed entirely, so that no item
// changes its index.
bool remove_invalid_members(Value& value, const ErrorOffsets& errors) {
  if (!value.is_map()) return false;
  Value::Map kept;
  bool is_changed = false;
  for (const Member& member : std::as_const(value).members()) {
    Member copy = member;
    const bool is_invalid = has_error_in(member.key_span, errors) || has_error_in(member.value.span(), errors);
    if (!is_invalid || remove_invalid_members(copy.value, errors)) kept.push_back(std::move(copy));
    is_changed = is_changed || is_invalid;
  }
  value.members() = std::move(kept);
  return is_changed;
}

// Removes the invalid fields of each spec. A document whose error is elsewhere is removed entirely.
std::vector<Document> without_errors(const std::vector<Document>& documents, const Diagnostics& diagnostics, bool removes_fields) {
  std::map<std::uint32_t, ErrorOffsets> by_source;
  for (const Diagnostic& one : diagnostics.all()) {
    if (prevents_building(one) && one.location) by_source[one.location->source].push_back(one.location->span.begin);
  }
  for (auto& entry : by_source) std::ranges::sort(entry.second);
  std::vector<Document> out;
  for (Document document : documents) {
    const ErrorOffsets& errors = by_source[document.source];
    Value* spec = document.root.find("spec");
    if (!has_error_in(document.root.span(), errors) || (removes_fields && spec != nullptr && remove_invalid_members(*spec, errors))) {
      out.push_back(std::move(document));
    }
  }
  return out;
}

}  // namespace

Run read(const std::vector<Source>& sources, const CompileOptions& options, Diagnostics& diagnostics, std::size_t begin, std::size_t end) {
  Run run;
  for (std::size_t i = begin; i < std::min(end, sources.size()); ++i) {
    read_with_settings(sources[i], static_cast<std::uint32_t>(i), run.documents, diagnostics);
  }
  decode(sources, options, run, diagnostics);
  return run;
}

Run read_again(std::vector<Document> documents, const std::vector<Source>& sources, const CompileOptions& options,
               Diagnostics& diagnostics) {
  Run run;
  run.documents = std::move(documents);
  decode(sources, options, run, diagnostics);
  return run;
}

void complete(const std::vector<Source>& sources, const CompileOptions& options, Run& run, Diagnostics& diagnostics) {
  const FewestBookies at_minimum(run);
  const bool explicit_mode = options.mode || run.config.spec.mode;
  for (InputConfigMap& map : run.program.config_maps) settle_namespace(map, run, options);
  for_each_resource(run.program, [&](auto& resource) {
    settle_namespace(resource, run, options, diagnostics);
    if (!explicit_mode) refuse_live(resource, diagnostics);
  });
  if (run.mode == Mode::operators) {
    for (const BookkeeperResource& resource : run.program.bookkeeper) warn_of_owner(resource, diagnostics);
    if (!options.runs) check_admission_by_status(run.program, diagnostics);
  }
  const bool one_node = run.platform.nodes == 1;
  check_rules(run.program, sources, run.mode, options.unknown_fields, diagnostics, {.runs = options.runs, .one_node = one_node});
  run.links = link(run.program, run.mode, run.platform.cluster_domain, diagnostics, !run.platform.issuer.empty());
  check_links(run.program, run.links, run.mode, diagnostics, one_node || autoscales_bookies(run));
  if (run.mode == Mode::hardened) {
    check_platform(run.program, run.config, diagnostics);
    check_zookeeper_clients(run.program, run.links, run.platform.network_policies, diagnostics);
    if (autoscales_bookies(run)) check_bookie_autoscaling(run.program, run.links, run.config, options.without_operator, diagnostics);
    check_digests(run.config, diagnostics);
  } else {
    check_ignored_platform(run.config, diagnostics);
  }
  check_monitoring(run.program, run.config.spec, run.mode, diagnostics);
  for_each_resource(run.program, [&](auto& resource) { apply_defaults(resource, run.mode); });
  if (!is_readable(diagnostics)) check_servers_only(sources, options, run, diagnostics);
}

void check_servers_only(const std::vector<Source>& sources, const CompileOptions& options, const Run& run, Diagnostics& diagnostics) {
  if (options.runs) return;
  CompileOptions lenient = options;
  lenient.mode = run.mode;
  lenient.runs = true;
  // Removing a field can cause another error. The last attempt removes whole documents.
  constexpr int kAttempts = 5;
  std::vector<Document> documents = run.documents;
  for (int attempt = 1; attempt <= kAttempts && !documents.empty(); ++attempt) {
    Diagnostics problems;
    Run rest = read_again(std::move(documents), sources, lenient, problems);
    complete(sources, lenient, rest, problems);
    if (std::ranges::none_of(problems.all(), prevents_building)) {
      rest.platform.network_policies = false;  // They need valid addresses, and do not affect the servers.
      rest.model = resolve(rest.program, rest.links, rest.platform, rest.mode);
      return check_rendered_servers(rest, build_graph(rest.model), nullptr, diagnostics);
    }
    documents = without_errors(rest.documents, problems, attempt + 1 < kAttempts);
  }
}

void compile(Run& run, Diagnostics& diagnostics) {
  const FewestBookies at_minimum(run);
  run.model = resolve(run.program, run.links, run.platform, run.mode);
  if (run.mode == Mode::hardened) check_lost_settings(run.model, run.config, diagnostics);
  run.graph = build_graph(run.model);
  if (run.mode == Mode::operators) {
    own_claims(owners_of_claims(run), run.graph);
  } else {
    finish(run.platform, run.config.spec.owner_references.value_or(false) ? owners_of(run) : Owners(), foundations_of(run), run.graph);
  }
  const bool has_overlays = !run.overlays.empty() || run.config.spec.overlays;
  const Graph before_overlays = has_overlays && !run.is_running ? run.graph : Graph();
  apply_overlays(run, diagnostics);
  if (!run.is_running) check_rendered_servers(run, run.graph, has_overlays ? &before_overlays : nullptr, diagnostics);
  audit(run.graph, run.mode, diagnostics);
  if (run.mode == Mode::hardened) check_pod_security(run.graph, run.config, run.platform, diagnostics);
  if (run.mode == Mode::hardened) check_pinned(run.config, run.graph, diagnostics);
  order(run.graph);
  if (run.mode == Mode::hardened) check_guards(run.platform, run.graph, diagnostics);
  check_claims(run.program, run.platform, run.graph, run.mode, diagnostics);
  if (run.is_running) return;
  survival::check_placement(run.config, run.platform, run.graph, diagnostics);
  if (!run.config.spec.assert_) return;
  const bool has_only_zookeeper = run.program.pravega.empty() && run.program.bookkeeper.empty();
  const auto subjects = has_only_zookeeper ? &survival::standalone_ensembles : &survival::stacks_of;
  survival::check_promises(run.config, subjects(run.program, run.links, run.platform, run.model, run.graph), diagnostics);
}

bool is_readable(const Diagnostics& diagnostics) {
  return std::all_of(diagnostics.all().begin(), diagnostics.all().end(), [](const Diagnostic& one) {
    return one.severity != Severity::error || one.code == Code::unknown_field || one.code == Code::unknown_property;
  });
}

void conclude(const CompileOptions& options, Diagnostics& diagnostics) {
  diagnostics.drop_waived();
  if (options.strict) diagnostics.escalate();
  diagnostics.sort();
}

void conclude(const CompileOptions& options, Run& run, Diagnostics& diagnostics) {
  conclude(options, diagnostics);
  if (diagnostics.has_errors()) run.graph.nodes.clear();
}

Run compiled(const std::vector<Source>& sources, const CompileOptions& options, Diagnostics& diagnostics, std::size_t begin,
             std::size_t end) {
  Run run = read(sources, options, diagnostics, begin, end);
  complete(sources, options, run, diagnostics);
  if (is_readable(diagnostics)) compile(run, diagnostics);
  diagnostics.drop_waived();
  return run;
}

Stacks stacks_of(const Run& run) { return survival::stacks_of(run.program, run.links, run.platform, run.model, run.graph); }

std::vector<RenderedObject> rendered_objects(const Graph& graph) {
  std::vector<RenderedObject> out;
  out.reserve(graph.nodes.size());
  for (const Node& node : graph.nodes) {
    const kube::ObjectMeta& meta = kube::metadata(node.object);
    RenderedObject& object = out.emplace_back();
    object.api_version.append(kube::api_version(node.object));
    object.kind.append(kube::kind(node.object));
    object.namespace_ = meta.namespace_;
    object.name = meta.name;
    object.component = component_text(node.component);
    object.role = role_text(node.role);
  }
  return out;
}

}  // namespace pvg

#include "commands/status.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <utility>

#include "commands/diff.h"
#include "commands/tree_text.h"
#include "compare/workload_change.h"
#include "effective/rendered_servers.h"
#include "live/ownership.h"
#include "program/documents.h"
#include "resolve/hardened_pravega.h"
#include "resources/object_names.h"
#include "resources/spec_access.h"
#include "schema/value_text.h"
#include "status/admin_pod.h"
#include "status/cluster_status_text.h"
#include "status/needed_secrets.h"
#include "status/server_report.h"
#include "status/stream_check.h"
#include "text/trim.h"

namespace pvg {

namespace {

ClusterName cluster_of(const Document& origin, const std::string& namespace_) {
  const Value* metadata = origin.root.find("metadata");
  return {std::string(origin.root.text_at("kind")), namespace_, std::string(metadata == nullptr ? "" : metadata->text_at("name"))};
}

// The input describes a running cluster, so a rule for new inputs must not reject it.
Run compiled_as_running(const std::vector<Source>& sources, CompileOptions options, Diagnostics& diagnostics) {
  options.runs = true;
  return compile({sources, options, diagnostics});
}

void observe_live_object(const ComparedObject& object, bool is_deleted, ObservedObjects& objects) {
  if (object.kind == ObjectKind::event) {
    const std::string_view name = at(object.tree, "involvedObject").text_at("name");
    // observe_event() compares the UID, which distinguishes objects that have the same name.
    for (const ObjectKind kind : {ObjectKind::claim, ObjectKind::pod, ObjectKind::stateful_set, ObjectKind::job}) {
      const auto involved = objects.find(object_key({kind, object.namespace_, name}));
      if (involved != objects.end()) observe_event(object.tree, involved->second);
    }
  }
  if (observe_answer(object, objects) || observe_secret_keys(object, objects)) return;
  if (is_deleted) {
    objects.erase(object_key(object));
  } else if (std::optional<ObservedObject> observed = observed_object(object)) {
    objects.insert_or_assign(object_key(object), std::move(*observed));
  }
}

// What is rendered without a namespace is where the cluster of its name is.
void settle_namespaces(const ObservedObjects& objects, std::vector<ExpectedWorkload>& expected, Diagnostics& diagnostics) {
  for (ExpectedWorkload& workload : expected) {
    if (!workload.cluster.namespace_.empty()) continue;
    std::set<std::string> found;
    for (const auto& [key, object] : objects) {
      if (object.cluster.kind == workload.cluster.kind && object.cluster.name == workload.cluster.name)
        found.insert(object.cluster.namespace_);
    }
    if (found.size() == 1) workload.cluster.namespace_ = *found.begin();
    if (found.size() < 2) continue;
    Diagnostic problem;
    problem.code = Code::no_namespace;
    problem.message = "a " + workload.cluster.kind + " named " + quoted(workload.cluster.name) + " exists in several namespaces (" +
                      *found.begin() + ", " + *std::next(found.begin()) + "), but the input does not specify one";
    problem.hint = "set metadata.namespace or pass --namespace";
    diagnostics.add(std::move(problem));
  }
}

void report_nothing(std::string message, std::string hint, Diagnostics& diagnostics) {
  Diagnostic nothing;
  nothing.code = Code::nothing_to_render;
  nothing.message = std::move(message);
  nothing.hint = std::move(hint);
  diagnostics.add(std::move(nothing));
}

std::string spoken_names(const std::vector<ClusterStatus>& clusters) {
  std::set<std::string> names;
  for (const ClusterStatus& one : clusters) names.insert(one.cluster.name);
  return join({names.begin(), names.end()}, ", ");
}

// The result is empty if a ConfigMap or Secret outside the input can change the setting.
std::optional<bool> controller_tls(const Node& controllers, effective::RenderedServers& servers) {
  const auto server = servers.read(controllers);
  return server != nullptr && (server->config.tls || server->config.unread.empty()) ? std::optional(server->config.tls) : std::nullopt;
}

std::vector<Value> admin_pods_of(const Run& run) {
  const std::vector<ComparedObject> objects = compared_objects(run.graph);
  effective::RenderedServers servers(run.graph);
  std::map<std::tuple<const Document*, Component, Role>, const ComparedObject*> by_role;
  for (const ComparedObject& one : objects) by_role.emplace(std::tuple(one.node->origin, one.node->component, one.node->role), &one);
  std::vector<Value> pods;
  for (std::size_t i = 0; i < run.model.pravega.size(); ++i) {
    const PravegaResource& resource = run.program.pravega[i];
    const ComparedObject* stores = by_role[{resource.document, Component::segment_store, Role::workload}];
    const ComparedObject* controllers = by_role[{resource.document, Component::controller, Role::workload}];
    const ComparedObject* service = by_role[{resource.document, Component::controller, Role::service}];
    if (stores == nullptr) continue;
    const bool tls = controllers != nullptr && controller_tls(*controllers->node, servers).value_or(false);
    const std::string rest_url = service == nullptr ? "" : controller_rest_url(*service, tls);
    Value pod = admin_pod(resource.name, *stores, run.model.pravega[i].segment_store.workload, rest_url, run.platform);
    if (!pod.is_null()) pods.push_back(std::move(pod));
  }
  return pods;
}

CompileResult printed_for_pravega(std::string_view what, std::vector<Value> (*objects_of)(const Run&), const std::vector<Source>& sources,
                                  const CompileOptions& options, OutputFormat format) {
  CompileResult result;
  const Run run = compiled_as_running(sources, options, result.diagnostics);
  const std::vector<Value> objects = result.diagnostics.has_errors() ? std::vector<Value>() : objects_of(run);
  if (objects.empty() && !result.diagnostics.has_errors())
    report_nothing(concat({what, " requires a PravegaCluster, but the input has none"}), "", result.diagnostics);
  finalize_diagnostics(options, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  if (format == OutputFormat::yaml) {
    for (const Value& object : objects) result.output.append(result.output.empty() ? "" : "---\n").append(tree_text(object, format));
  } else {
    Value::List items;
    for (const Value& object : objects) items.push_back(object);
    result.output = tree_text(Value::map({{"apiVersion", "v1"}, {"kind", "List"}, {"items", Value(std::move(items))}}), format);
  }
  return result;
}

}  // namespace

std::vector<ExpectedWorkload> workloads_of(const Run& run) {
  effective::RenderedServers servers(run.graph);
  std::map<const Document*, std::string> jobs;
  for (const Node& node : run.graph.nodes) {
    if (node.role == Role::size_job || node.role == Role::streams_job) jobs.emplace(node.origin, kube::metadata(node.object).name);
  }
  std::vector<ExpectedWorkload> out;
  for (const ComparedObject& object : compared_objects(run.graph)) {
    if (object.node->role != Role::workload) continue;
    out.push_back(
        {cluster_of(*object.node->origin, object.namespace_), object.node->component, object.kind, object.name, replicas_of(object)});
    out.back().checksum = template_checksum(object);
    out.back().job = jobs[object.node->origin];
    if (object.node->component == Component::controller) out.back().tls = controller_tls(*object.node, servers);
    if (object.node->component != Component::segment_store) continue;
    const effective::IndexedServer* stores = servers.indexed(object.node->origin, Component::segment_store);
    if (stores == nullptr) continue;
    for (const effective::IndexedServer* bookies : servers.index().bookies_of(*stores).servers)
      out.back().bookie_services.push_back(bookies->bookie_services.front());
    out.back().ensemble_size = stores->quorums.value_or(LedgerModel()).ensemble;
  }
  return out;
}

Watched watch(const std::vector<Source>& sources, const CompileOptions& options, Diagnostics& diagnostics) {
  Watched out;
  if (!sources.empty()) {
    out.expected = workloads_of(compiled_as_running(sources, options, diagnostics));
  }
  finalize_diagnostics(options, diagnostics);
  return out;
}

void read_live(Watched& watched, std::string_view stream, std::string_view bytes) {
  const auto observe = [&](const ComparedObject& object, bool is_deleted) { observe_live_object(object, is_deleted, watched.objects); };
  watched.streams.try_emplace(std::string(stream), std::string(stream)).first->second.read(bytes, observe, watched.diagnostics);
}

CompileResult status(const Watched& watched, OutputFormat format, StatusCounts& counts) {
  CompileResult result;
  result.diagnostics = watched.diagnostics;
  std::vector<ExpectedWorkload> expected = watched.expected;
  settle_namespaces(watched.objects, expected, result.diagnostics);
  if (result.diagnostics.has_errors()) return result;
  std::vector<ClusterStatus> clusters = cluster_statuses(watched.objects, expected);
  for (const std::string& name : watched.names) {
    const auto has_it = [&](const ClusterStatus& one) { return one.cluster.name == name; };
    if (clusters.empty() || std::any_of(clusters.begin(), clusters.end(), has_it)) continue;
    report_nothing("no cluster named " + quoted(name) + " was found", "specify one of these clusters: " + spoken_names(clusters),
                   result.diagnostics);
    return result;
  }
  std::erase_if(clusters, [&](const ClusterStatus& one) {
    return !watched.names.empty() && std::find(watched.names.begin(), watched.names.end(), one.cluster.name) == watched.names.end();
  });
  if (clusters.empty() || watched.objects.empty()) {
    report_nothing("the live state contains no objects that belong to a PravegaCluster, BookkeeperCluster or ZookeeperCluster",
                   "check the namespace; with --live, pass the output of `kubectl get sts,deploy,pods,pvc,svc,pdb,job -o json`",
                   result.diagnostics);
    return result;
  }
  for (const ClusterStatus& one : clusters) {
    if (!one.is_ready()) ++counts.unready;
    if (one.is_blocked()) ++counts.blocked;
  }
  result.output = format == OutputFormat::text ? cluster_statuses_text(clusters) : tree_text(cluster_statuses_value(clusters), format);
  return result;
}

std::vector<Value> stream_check_jobs(const Run& run) {
  const std::vector<ComparedObject> objects = compared_objects(run.graph);
  std::map<std::pair<const Document*, Role>, const ComparedObject*> of_controllers;
  for (const ComparedObject& object : objects) {
    const Node& node = *object.node;
    if (node.component == Component::controller) of_controllers.emplace(std::pair(node.origin, node.role), &object);
  }
  std::vector<Value> jobs;
  for (const PravegaResource& resource : run.program.pravega) {
    const auto with_role = [&](Role role) { return of_controllers.at({resource.document, role}); };
    const PravegaAuthentication authentication = resource.spec.authentication.value_or(PravegaAuthentication());
    StreamCheck check{resource.name, with_role(Role::workload), with_role(Role::service), hardened::controller_has_tls(resource.spec)};
    if (authentication.enabled.value_or(false)) {
      const PravegaSpec& pravega = value_or_empty(resource.spec.pravega);
      const bool has_inline_token = !option(value_or_empty(pravega.options), "pravega.client.auth.token").value_or("").empty();
      check.credentials = authentication.segment_store_token_secret.value_or(resource.name + "-client");
      if (has_inline_token && run.mode == Mode::hardened) check.inline_secret = names::inline_secrets(resource.name);
      check.config_map = names::segment_store_config(resource.name);
      check.user = hardened::server_user(resource.spec);
      check.has_plugin = hardened::has_segment_store_plugins(pravega);
    }
    jobs.push_back(stream_check_job(check, run.platform));
  }
  return jobs;
}

CompileResult stream_checks(const std::vector<Source>& sources, const CompileOptions& options, OutputFormat format) {
  return printed_for_pravega("the stream check", stream_check_jobs, sources, options, format);
}

CompileResult admin_pods(const std::vector<Source>& sources, const CompileOptions& options, OutputFormat format) {
  return printed_for_pravega("the admin pod", admin_pods_of, sources, options, format);
}

}  // namespace pvg

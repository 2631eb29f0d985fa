#include "change/comparison.h"

#include <algorithm>
#include <array>
#include <utility>

#include "change/stored_config.h"
#include "change/volumes.h"
#include "model/checksum.h"
#include "program/metadata.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

bool runs_server(const ComparedObject& object) { return is_workload(object) && effective::server_container(object.tree) != nullptr; }

std::string_view container_name(const ComparedObject& workload) { return effective::server_container(workload.tree)->text_at("name"); }

std::string_view config_checksum(const ComparedObject& workload) {
  return at(workload.tree, {"spec", "template", "metadata", "annotations"}).text_at(kChecksumAnnotation);
}

// Each old workload is compared with the new one of the same name. If no workload of a component keeps its name, as when bookies are
// split into zones, the first new one stands for the replacement.
void check_servers(const Cluster& cluster, Comparison& comparison) {
  for (const ComparedObject* old : cluster.before) {
    const ComparedObject* same = comparison.after.find(*old);
    const bool is_in_place = same != nullptr && runs_server(*same);
    const auto replaces = [&](const ComparedObject* other) { return container_name(*other) == container_name(*old); };
    const auto replacement = std::find_if(cluster.after.begin(), cluster.after.end(), replaces);
    if (!is_in_place && replacement == cluster.after.end()) continue;
    Server before = comparison.old_server(*old);
    const Server after = comparison.new_server(is_in_place ? *same : **replacement);
    if (old->node == nullptr)
      use_mounted_directories(before.config, &after.config, config_checksum(*old) == config_checksum(after.workload));
    check_server(before, after, is_in_place, comparison);
  }
}

// Returns an object that the previous manifests of a cluster must contain but do not, or an empty text. AutoRecovery is optional.
std::string missing_manifest(const Cluster& cluster, const Comparison& comparison) {
  for (const ComparedObject* workload : cluster.after) {
    const auto runs_same_server = [&](const ComparedObject* old) { return container_name(*old) == container_name(*workload); };
    if (workload->node->component == Component::auto_recovery) continue;
    if (std::ranges::none_of(cluster.before, runs_same_server)) return title(*workload);
    if (comparison.has_unknown_config(*workload)) return "the ConfigMap of " + title(*workload);
  }
  return {};
}

// The other rules would treat a missing workload as new, and a missing ConfigMap as unchanged.
void check_manifests(const Cluster& cluster, Comparison& comparison) {
  const auto is_manifest = [&](const ComparedObject* old) { return old->node == nullptr && comparison.old_context.find(*old) == nullptr; };
  const std::string missing = std::ranges::any_of(cluster.before, is_manifest) ? missing_manifest(cluster, comparison) : "";
  if (missing.empty()) return;
  comparison.report_cluster(*cluster.after.front(),
                            {Verdict::data_loss, Code::old_input_unusable, "",
                             concat({"the previous manifests lack ", missing, ", so a change that loses data would not be detected"}),
                             "pass all previous manifests, or the previous input too, with another --old"});
}

}  // namespace

std::string_view verdict_text(Verdict verdict) {
  constexpr auto kTexts =
      std::to_array<std::string_view>({"notCompared", "uncertain", "prefersPlan", "needsPlan", "dataLoss", "forbidden"});
  return kTexts.at(static_cast<std::size_t>(verdict));
}

std::string Finding::key() const { return accept_key(code, object); }

bool Finding::is_same(const Finding& other) const {
  return code == other.code && verdict == other.verdict && object == other.object && subject == other.subject && cluster == other.cluster;
}

std::string title(const ComparedObject& object) { return concat({object.kind, "/", object.name}); }

Comparison::Comparison(const Input& compared)
    : input(compared),
      before(input.before.objects),
      after(input.after.objects),
      old_context(input.before.context),
      new_context(input.after.context) {
  for (const ComparedObject& object : input.before.objects) {
    if (runs_server(object)) clusters[cluster_of(object)].before.push_back(&object);
  }
  for (const ComparedObject& object : input.after.objects) {
    if (runs_server(object)) clusters[cluster_of(object)].after.push_back(&object);
  }
  // A server can read any ConfigMap or Secret of its namespace. Only those that the user provides can belong to another resource.
  bool has_changed_variables = !input.after.context.empty();
  for (const ObjectDifference& difference : input.differences) {
    const ComparedObject* now = after.find(difference.object);
    const ComparedObject& object = now == nullptr ? difference.object : *now;
    const auto owner = clusters.find(cluster_of(object));
    if (owner != clusters.end()) owner->second.is_changed = true;
    has_changed_variables = has_changed_variables || owner == clusters.end();
  }
  for (auto& [name, cluster] : clusters) {
    cluster.name = name;
    cluster.is_changed = cluster.is_changed || has_changed_variables || input.mode == Mode::operators;
  }
}

std::vector<ComparedObject> Comparison::missing_config(const ComparedObject& workload) const {
  std::vector<ComparedObject> out;
  const Value* container = workload.node == nullptr ? effective::server_container(workload.tree) : nullptr;
  if (container == nullptr) return out;
  const auto check = [&](const Value& reference) {
    const ComparedObject* map = after.find({"v1", "ConfigMap", workload.namespace_, reference.text_at("name")});
    if (map != nullptr && map->node->role == Role::config_map && before.find(*map) == nullptr) out.push_back(*map);
  };
  for (const Value& source : items(at(*container, "envFrom"))) check(at(source, "configMapRef"));
  for (const Value& volume : items(at(workload.tree, {"spec", "template", "spec", "volumes"}))) check(at(volume, "configMap"));
  return out;
}

bool Comparison::has_unknown_config(const ComparedObject& workload) const {
  const ComparedObject* live = before.find(workload);
  return live != nullptr && !missing_config(*live).empty() &&
         (config_checksum(workload).empty() || config_checksum(*live) != config_checksum(workload));
}

// The rendered ConfigMap stands in for a deleted one. check_retained_volumes() then compares it with the record.
Server Comparison::old_server(const ComparedObject& workload) const {
  const std::vector<ComparedObject> missing = missing_config(workload);
  const ObjectIndex stand_ins(missing);
  return {workload, server_config(workload, {&before, &old_context, &stand_ins})};
}

// An object that the new input no longer has still exists in the cluster.
Server Comparison::new_server(const ComparedObject& workload) const {
  return {workload, server_config(workload, {&after, &new_context, &old_context, &before})};
}

const effective::ServerIndex& Comparison::old_writers() {
  if (!old_writers_) {
    const bool is_live = std::ranges::any_of(input.before.context, is_workload);
    old_writers_ =
        server_index(is_live ? input.before.context : input.before.objects, Component::segment_store, {&before, &old_context, &after});
  }
  return *old_writers_;
}

bool Comparison::exists(const ComparedObject& object) const {
  const ComparedObject* live = old_context.find(object);
  return live != nullptr && metadata_text(live->tree, "deletionTimestamp").empty();
}

bool Comparison::never_ran(const ComparedObject& workload) const {
  const auto cluster = clusters.find(cluster_of(workload));
  if (cluster == clusters.end() || cluster->second.before.empty()) return false;
  return std::ranges::all_of(cluster->second.before, [&](const ComparedObject* one) {
    const ComparedObject* live = old_context.find(*one);
    if (live == nullptr) return false;
    const Value& ready = at(live->tree, {"status", "readyReplicas"});
    return (ready.is_null() || ready == Value(0)) && has_never_started(*live, old_context);
  });
}

void Comparison::report_object(const ComparedObject& object, Finding finding) {
  finding.cluster = cluster_of(object);
  if (finding.object.empty()) finding.object = title(object);
  const auto cluster = clusters.find(finding.cluster);
  const bool remains = cluster != clusters.end() && !cluster->second.after.empty();
  const Node* node = remains ? cluster->second.after.front()->node : object.node;
  finding.resource = node == nullptr ? nullptr : node->origin;
  finding.aliases.push_back(accept_key(finding.code, title(object)));
  finding.aliases.push_back(accept_key(finding.code, concat({finding.cluster.kind, "/", finding.cluster.name})));
  const std::string identity =
      concat({finding.key(), " ", finding.cluster.namespace_, " ", verdict_text(finding.verdict), finding.subject});
  const auto [place, is_new] = reported_.emplace(identity, findings.size());
  if (is_new) return findings.push_back(std::move(finding));
  std::vector<std::string>& aliases = findings[place->second].aliases;
  aliases.insert(aliases.end(), finding.aliases.begin(), finding.aliases.end());
}

void Comparison::report_cluster(const ComparedObject& object, Finding finding) {
  const ClusterName cluster = cluster_of(object);
  finding.object = concat({cluster.kind, "/", cluster.name});
  if (const auto found = clusters.find(cluster); found != clusters.end()) {
    for (const ComparedObject* workload : found->second.after) finding.aliases.push_back(accept_key(finding.code, title(*workload)));
  }
  report_object(object, std::move(finding));
}

std::vector<Finding> findings(const Input& input) {
  Comparison comparison(input);
  if (!input.before.objects.empty()) check_identities(comparison);
  for (const auto& [name, cluster] : comparison.clusters) {
    check_manifests(cluster, comparison);
    if (cluster.is_changed) check_servers(cluster, comparison);
  }
  check_replicas(comparison);
  check_objects(comparison);
  check_clients(comparison);
  check_issuers(comparison);
  check_startup_inputs(comparison);
  check_retained_volumes(comparison);
  check_streams(comparison);
  return std::move(comparison.findings);
}

}  // namespace pvg::change

// The rules for custom resources that are renamed, moved to another namespace or removed.
#include <algorithm>
#include <map>
#include <set>
#include <utility>

#include "change/comparison.h"
#include "program/kinds.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

// The old workloads that the new input lacks, and whether they served one of its clusters. A live state also contains unrelated
// clusters, which other inputs manage.
class RemovedClusters {
 public:
  explicit RemovedClusters(const Comparison& comparison) : comparison_(comparison) {
    std::set<std::pair<std::string, std::string>> added;  // By kind and name.
    std::set<std::string> namespaces;
    for (const auto& [name, cluster] : comparison.clusters) {
      if (cluster.after.empty()) {
        all_.emplace(name, cluster.before.front());
        continue;
      }
      if (cluster.before.empty()) added.emplace(name.kind, name.name);
      namespaces.insert(name.namespace_);
      for (const ComparedObject* workload : cluster.before) remember(comparison.old_server(*workload));
      for (const ComparedObject* workload : cluster.after) remember(comparison.new_server(*workload));
    }
    for (const ComparedObject& object : comparison.input.before.context) {
      if (!is_workload(object) || effective::server_container(object.tree) == nullptr) continue;
      const ClusterName name = cluster_of(object);
      if (name.name.empty() || comparison.clusters.contains(name)) continue;
      const bool is_left_behind = added.contains({name.kind, name.name}) && namespaces.contains(name.namespace_);
      if (is_left_behind || serves_input(object)) all_.emplace(name, &object);
    }
  }

  [[nodiscard]] const std::map<ClusterName, const ComparedObject*>& all() const { return all_; }

 private:
  void remember(const Server& server) {
    if (const ComparedObject* ensemble = find_ensemble(server.config, {&comparison_.old_context})) ensembles_.insert(ensemble);
    kept_.add(indexed_server(server.workload, server.config));
  }

  [[nodiscard]] bool serves_input(const ComparedObject& workload) const {
    const effective::IndexedServer server = indexed_server(workload, comparison_.old_server(workload).config);
    return ensembles_.contains(&workload) || kept_.bookies_of(server).is_certain || kept_.writers_of(server).is_certain;
  }

  const Comparison& comparison_;
  std::map<ClusterName, const ComparedObject*> all_;
  std::set<const ComparedObject*> ensembles_;
  effective::ServerIndex kept_;  // The servers of the input, before and after the change.
};

Finding renamed_finding(const ClusterName& before, const ClusterName& after, bool moves_ledgers) {
  constexpr std::string_view kEffect = " creates a new, empty cluster; the existing data is not migrated";
  if (before.name == after.name) {
    const std::string place = before.namespace_.empty() ? "its current namespace" : "namespace \"" + before.namespace_ + "\"";
    return {Verdict::data_loss,
            Code::resource_gone,
            "",
            concat({"moving the cluster out of ", place, kEffect}),
            "restore the previous metadata.namespace",
            {"metadata", "namespace"}};
  }
  std::string hint = "set metadata.name back to \"" + before.name + "\"";
  if (moves_ledgers) hint += "; or run `pravegagen apply`, which moves the ledgers to the new bookies";
  return {moves_ledgers ? Verdict::needs_plan : Verdict::data_loss,
          Code::resource_gone,
          "",
          concat({"renaming \"", before.name, "\" to \"", after.name, "\"", kEffect}),
          std::move(hint),
          {"metadata", "name"}};
}

}  // namespace

void check_identities(Comparison& comparison) {
  std::map<std::string, std::vector<const Cluster*>> added;  // By kind.
  bool has_removed = false;
  for (const auto& [name, cluster] : comparison.clusters) {
    if (cluster.before.empty()) added[name.kind].push_back(&cluster);
    has_removed = has_removed || cluster.after.empty();
  }
  if (!has_removed && (added.empty() || comparison.input.before.context.empty())) return;
  const RemovedClusters removed(comparison);
  std::map<std::string, std::size_t> removed_count;
  for (const auto& [name, workload] : removed.all()) ++removed_count[name.kind];
  const std::vector<ClusterName>& replaced = comparison.input.replaced_bookies;
  for (const auto& entry : removed.all()) {
    const ClusterName& name = entry.first;
    const std::vector<const Cluster*>& candidates = added[name.kind];
    auto successor = std::find_if(candidates.begin(), candidates.end(), [&](const Cluster* one) { return one->name.name == name.name; });
    if (candidates.size() == 1 && removed_count[name.kind] == 1) successor = candidates.begin();
    const bool moves_ledgers = std::find(replaced.begin(), replaced.end(), name) != replaced.end();
    if (successor != candidates.end()) {
      Finding finding = renamed_finding(name, (*successor)->name, moves_ledgers);
      finding.aliases.push_back(accept_key(finding.code, concat({name.kind, "/", name.name})));  // A live plan asks for the old name.
      comparison.report_cluster(*(*successor)->after.front(), std::move(finding));
    } else if (comparison.old_context.find(*entry.second) == nullptr) {
      // Only previous files show that a resource was removed. In a live state, it can belong to another input.
      comparison.report_cluster(
          *entry.second,
          {moves_ledgers ? Verdict::prefers_plan : Verdict::uncertain,
           Code::resource_gone,
           "",
           concat({name.kind, " \"", name.name,
                   "\" is missing from the new input, so its objects will become unmanaged; if you prune them, their data can be deleted"}),
           "add the resource to the new input; or, to uninstall it, run `pravegagen teardown` on its previous manifest",
           {"metadata", "name"}});
    }
  }
}

}  // namespace pvg::change

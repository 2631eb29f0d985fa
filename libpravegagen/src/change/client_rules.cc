#include "change/client_rules.h"

#include <algorithm>
#include <array>
#include <string>

#include "change/comparison.h"
#include "compare/workload_change.h"
#include "live/views.h"
#include "model/labels.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

bool template_has_agent(const ComparedObject& workload) { return effective::has_agent(at(workload.tree, {"spec", "template", "spec"})); }

// The first rule of a generated policy admits the clients.
bool admits_all_clients(const ComparedObject& policy) {
  const Value::List& rules = items(at(policy.tree, {"spec", "ingress"}));
  if (rules.empty()) return false;
  const Value::List& peers = items(at(rules.front(), "from"));
  return peers.empty() || std::ranges::any_of(peers, [](const Value& peer) {
           const Value& namespaces = at(peer, "namespaceSelector");
           return at(peer, "ipBlock").text_at("cidr").ends_with("/0") ||
                  (namespaces.is_map() && namespaces.empty() && at(peer, "podSelector").empty());
         });
}

// The user's own policies make no difference, because the default policy would then admit more clients than they do.
void check_default_clients(const ComparedObject& policy, Comparison& comparison) {
  const std::string_view name = ObjectView(policy).label(labels::kDefaultClients);
  if (name.empty()) return;
  const ComparedObject* service = comparison.before.find({"v1", "Service", policy.namespace_, name});
  const auto cluster = comparison.clusters.find(cluster_of(policy));
  const auto is_old_server = [&](const ComparedObject* workload) {
    return workload->node->component == policy.node->component && comparison.before.find(*workload) != nullptr;
  };
  const bool is_installed =
      service != nullptr || (cluster != comparison.clusters.end() && std::ranges::any_of(cluster->second.after, is_old_server));
  if (!is_installed || !ObjectView(service).label(labels::kDefaultClients).empty()) return;
  if (const ComparedObject* old = comparison.before.find(policy); old != nullptr && !admits_all_clients(*old)) return;
  comparison.report_cluster(
      policy, {Verdict::forbidden, Code::closed_to_clients, "",
               "without authentication, the default NetworkPolicies admit only Pravega's own namespace, so they would cut off the clients "
               "of this running cluster in other namespaces",
               "set spec.networkPolicy.clients in the RenderConfig: `[{podSelector: {}}]` admits this namespace, and an item with "
               "namespaceSelector admits another one"});
}

void check_joint_restart(const ComparedObject& before, const ComparedObject& stores, Comparison& comparison) {
  if (stores.node->component != Component::segment_store || WorkloadView(stores).updates_on_delete()) return;
  if (!has_scanning_stores(before) || !skips_epochs(stores, comparison.after)) return;
  comparison.report_cluster(
      stores, {Verdict::needs_plan, Code::long_pause, "agent",
               concat({"a rolling update of ", title(stores),
                       " can pause reads and writes for hours, because segment containers move to segment stores without the agent, "
                       "which start them slowly after a long uptime"}),
               "run `pravegagen apply`, which restarts all segment stores together and pauses them for about a minute"});
}

std::string label_command(const ComparedObject& workload) {
  std::vector<std::string> selector;
  for (const Member& label : members(WorkloadView(workload).selector()))
    selector.push_back(concat({label.key, "=", label.value.is_string() ? label.value.string() : ""}));
  const std::string scope = workload.namespace_.empty() ? "" : " -n " + workload.namespace_;
  return concat({"kubectl", scope, " label pods -l ", join(selector, ","), " ", labels::kExternalAccess, "=", labels::kEnabled});
}

void report_unlabeled_pods(const ComparedObject& service, Comparison& comparison) {
  const auto cluster = comparison.clusters.find(cluster_of(service));
  if (cluster == comparison.clusters.end()) return;
  for (const ComparedObject* workload : cluster->second.after) {
    if (workload->node->component != service.node->component) continue;
    comparison.report_cluster(*workload,
                              {Verdict::needs_plan, Code::long_pause, title(*workload),
                               concat({"after a plain apply, external clients cannot reach the pods of ", title(*workload),
                                       " until they have restarted, because the external Services select a new pod label"}),
                               concat({"run `pravegagen apply`; or, before a plain apply, run `", label_command(*workload), "`"})});
  }
}

}  // namespace

bool gains_external_label(const ComparedObject* before, const ComparedObject& after) {
  const auto has_label = [](const ComparedObject& service) {
    return !at(service.tree, {"spec", "selector", labels::kExternalAccess}).is_null();
  };
  return after.kind == ObjectKind::service && before != nullptr && has_label(after) && !has_label(*before);
}

// The agent lists only these types of storage (java/ContainerFiles.java), and the rolling layout has no journals.
bool skips_epochs(const ComparedObject& stores, const ObjectIndex& objects) {
  constexpr auto kListed = std::to_array<std::string_view>({"FILESYSTEM", "HDFS", "S3", "EXTENDEDS3", "AZURE", "GCP"});
  if (!template_has_agent(stores) || effective::server_container(stores.tree) == nullptr) return false;
  const effective::ServerConfig config = server_config(stores, {&objects});
  return std::ranges::count(kListed, config.storage.type) > 0 && config.text(effective::kStorageLayoutOption) != effective::kRollingStorage;
}

// Without a replica count, an autoscaler can have added stores.
bool has_scanning_stores(const ComparedObject& stores) { return !template_has_agent(stores) && replicas_of(stores).value_or(2) > 1; }

void check_clients(Comparison& comparison) {
  for (const ObjectDifference& difference : comparison.input.differences) {
    if (difference.kind == ChangeKind::removed) continue;
    const ComparedObject& object = *comparison.after.find(difference.object);
    const ComparedObject* before = comparison.before.find(object);
    if (object.kind == ObjectKind::network_policy) check_default_clients(object, comparison);
    if (object.kind == ObjectKind::stateful_set && before != nullptr) check_joint_restart(*before, object, comparison);
    if (gains_external_label(before, object)) report_unlabeled_pods(object, comparison);
  }
}

}  // namespace pvg::change

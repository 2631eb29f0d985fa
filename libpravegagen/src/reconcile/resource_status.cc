#include "reconcile/resource_status.h"

#include <algorithm>
#include <array>
#include <string>
#include <utility>

#include "operations/live_fields.h"
#include "program/metadata.h"
#include "reconcile/resource_groups.h"
#include "resources/object_names.h"
#include "status/cluster_status.h"
#include "status/cluster_status_text.h"
#include "status/server_report.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

ClusterStatus health_of(const Value& resource, const std::vector<ComparedObject>& live) {
  const ClusterName cluster{std::string(resource.text_at("kind")), {}, std::string(metadata_text(resource, "name"))};
  const std::string_view namespace_ = metadata_text(resource, "namespace");
  // The resource itself is among the objects, so that the cluster has a status before it has workloads.
  ObservedObjects objects;
  objects[""].cluster = cluster;
  for (const ComparedObject& object : live) {
    if (!namespace_.empty() && object.namespace_ != namespace_) continue;
    std::optional<ObservedObject> observed = observed_object(object);
    if (!observed || observed->cluster.kind != cluster.kind || observed->cluster.name != cluster.name) continue;
    observed->cluster = cluster;
    objects.emplace(object_key(object), std::move(*observed));
  }
  return std::move(cluster_statuses(objects, {}).front());
}

std::int64_t timeout_minutes(const Value& resource) {
  constexpr std::int64_t kDefault = 10;
  const std::int64_t minutes =
      std::max({integer_at(resource, {"spec", "upgradeTimeout"}), integer_at(resource, {"spec", "pravega", "rollbacktimeout"}),
                integer_at(resource, {"spec", "pravega", "rollbackTimeout"})});
  return minutes > 0 ? minutes : kDefault;
}

// A client discards the progress of a failed step, so the condition Reconciling records since when the writes have failed.
bool has_failed_for_long(const Value& resource, std::string_view now) {
  const Value& reconciling = condition_of(resource, "Reconciling");
  if (reconciling.text_at("reason") != "WriteFailed") return condition_of(resource, "Stalled").text_at("reason") == "WriteFailed";
  const std::int64_t time = seconds_of(now).value_or(0);
  return time - seconds_of(reconciling.text_at("lastTransitionTime")).value_or(time) >= timeout_minutes(resource) * 60;
}

const Finding* finding_with_reason(const ClusterStatus& health, std::string_view reason) {
  for (const Finding& finding : health.findings) {
    if (finding.trouble.reason == reason) return &finding;
  }
  return nullptr;
}

// Pods often fail to start for a while, for example until an autoscaler has added a node. A rollout is therefore stalled only after the
// timeout. Returns whether the step concerns the resource.
bool describe_step(const NextStep& step, const Value& resource, std::string_view now, ClusterStatus& health) {
  if (step.state == State::done && health.conditions[0].holds && !step.message.empty()) health.conditions[0].message = step.message;
  const auto affects_it = [&](const std::string& component) { return affects(component, resource); };
  if (const std::string_view shortfall = step.shortfalls.text_at(resource_title(resource));
      step.state != State::done && !shortfall.empty()) {
    health.conditions[0] = {"Ready", false, "Updating", std::string(shortfall)};
  }
  // The next plan replaces the outdated pods, so they need no user.
  if (const Condition pods = health.conditions[2]; pods.reason == "OnDelete" && (step.state == State::wait || step.state == State::write)) {
    health.conditions[1] = {"Reconciling", true, "Waiting", pods.message};
    health.conditions[2] = {"Stalled"};
  }
  if (step.state == State::done || (!step.components.empty() && std::ranges::none_of(step.components, affects_it))) return false;
  const bool is_current = step.components.empty() || affects_it(step.components.front());
  const std::string_view title = step.action.text_at("title");
  const Condition pods = health.conditions.back();
  bool is_stalled = step.state == State::blocked && step.reason != "Paused";
  std::string reason = is_current || is_stalled ? step.reason : "Waiting";
  std::string message = is_current ? std::string(title) : concat({"Waiting for this stage of a linked resource: ", title});
  // A message for every write would cause twice as many writes.
  if (step.state != State::write || step.reason == "WriteFailed") message += (message.empty() ? "" : ". ") + step.message;
  if (step.state == State::wait && is_current) {
    if (pods.holds) message += ". " + pods.message;
    const Finding* claim = finding_with_reason(health, "Unbound");
    if (claim != nullptr && pods.reason != "Unbound") message += concat({". ", claim->object, ": ", claim->trouble.message});
    is_stalled = step.waited_seconds >= timeout_minutes(resource) * 60;
    if (is_stalled && !pods.holds && !health.unready_pods.empty())
      message += ". Pods that are not ready: " + join(health.unready_pods, ", ");
    if (is_stalled && reason != "Conflict") reason = pods.holds && !pods.reason.empty() ? pods.reason : "Timeout";
  }
  // A server that has refused to start needs a user, so the resource does not wait for its timeout.
  for (const std::string_view refusal : {kIdentityMismatch, kMetadataMissing}) {
    const Finding* pod = step.state == State::wait ? finding_with_reason(health, refusal) : nullptr;
    if (pod == nullptr) continue;
    is_stalled = true;
    reason = refusal;
    message = concat({pod->object, ": ", pod->trouble.message});
  }
  if (reason == "WriteFailed") is_stalled = has_failed_for_long(resource, now);
  // A cluster that only waits for an approval runs what its resource specifies.
  if (step.reason != "ApprovalRequired") health.conditions[0] = {"Ready", false, reason, message};
  health.conditions[1] = is_stalled ? Condition{"Reconciling"} : Condition{"Reconciling", true, reason, message};
  health.conditions[2] = is_stalled ? Condition{"Stalled", true, reason, message} : Condition{"Stalled"};
  return true;
}

// The pods show an upgrade only while an old one remains, so the previous status supplies the running version. Returns whether a rollback
// is in progress.
bool describe_versions(const Value& resource, bool is_changing, ClusterStatus& health) {
  const std::string_view running = at(resource, "status").text_at("currentVersion");
  if (health.target_version.empty()) health.target_version = health.current_version;
  // A version becomes current when its upgrade is complete, or with the first ready pod. Until then, the CRD admits a correction.
  if (running.empty() ? health.ready_pods.empty() : is_changing) health.current_version = running;
  if (health.target_version == health.current_version) health.target_version.clear();
  if (running.empty() || !is_changing) return false;
  if (health.target_version.empty()) {
    const std::string_view target = at(resource, "status").text_at("targetVersion");
    return (!target.empty() && target != running) || is_condition_true(resource, "RollbackInProgress");
  }
  if (health.own_conditions[1].holds) return false;
  health.own_conditions[1] = {"Upgrading", true, "Updating"};
  for (const std::string_view reason : {"CrashLoopBackOff", "ImagePullBackOff"}) {
    if (const Finding* pod = finding_with_reason(health, reason))
      health.own_conditions[2] = {"Error", true, "UpgradeFailed", concat({pod->object, " update failed because of ", reason})};
  }
  return false;
}

// An election or a restart stops writes briefly, so the resource is stalled only after its timeout.
void describe_serving(const Value& serving, const Value& resource, std::string_view now, ClusterStatus& health) {
  if (serving.text_at("status") != "False" || !health.conditions[0].holds) return;
  const Value& old = condition_of(resource, "Serving");
  const std::int64_t time = seconds_of(now).value_or(0);
  const std::int64_t since = old.text_at("status") == "False" ? seconds_of(old.text_at("lastTransitionTime")).value_or(time) : time;
  health.conditions[0] = {"Ready", false, std::string(serving.text_at("reason")), std::string(serving.text_at("message"))};
  Condition& cause = health.conditions[time - since >= timeout_minutes(resource) * 60 ? 2 : 1];
  if (!health.conditions[2].holds) cause = {cause.type, true, health.conditions[0].reason, health.conditions[0].message};
}

// These have the form that zookeeper-operator reports.
void add_endpoints(const Value& resource, const std::vector<ComparedObject>& live, Value& status) {
  const std::string name = names::zookeeper_client(metadata_text(resource, "name"));
  const std::string_view namespace_ = metadata_text(resource, "namespace");
  for (const ComparedObject& service : live) {
    if (service.kind != "Service" || service.name != name || (!namespace_.empty() && service.namespace_ != namespace_)) continue;
    const Value::List& ports = items(at(service.tree, {"spec", "ports"}));
    const std::string port = ports.empty() ? "" : ":" + std::to_string(integer_at(ports.front(), {"port"}));
    status.set("internalClientEndpoint", concat({at(service.tree, "spec").text_at("clusterIP"), port}));
    status.set("externalClientEndpoint", "N/A");
    for (const Value& ingress : items(at(service.tree, {"status", "loadBalancer", "ingress"}))) {
      status.set("externalClientEndpoint", concat({ingress.text_at(ingress.find("ip") == nullptr ? "hostname" : "ip"), port}));
    }
  }
}

}  // namespace

bool has_our_status(const Value& resource) { return !condition_of(resource, "Reconciling").is_null(); }

bool affects(std::string_view component, const Value& resource) {
  const ComponentRow* row = find_component(&ComponentRow::key, component);
  return row == nullptr || resource.text_at("kind") == row->owner_kind;
}

Value resource_status(const Value& resource, const NextStep& step, const std::vector<ComparedObject>& live, std::string_view now) {
  ClusterStatus health = health_of(resource, live);
  const bool is_changing = describe_step(step, resource, now, health);
  const bool is_rollback = describe_versions(resource, is_changing, health);
  Value serving = at(step.serving, resource_title(resource));
  describe_serving(serving, resource, now, health);
  // Programs that were written for the upstream operators do not know the condition Stalled.
  if (const Condition& stalled = health.conditions[2];
      is_changing && stalled.holds && step.reason != "ApprovalRequired" && !health.own_conditions[2].holds) {
    health.own_conditions[2] = {"Error", true, stalled.reason, stalled.message};
  }
  health.own_conditions.insert(health.own_conditions.end(), health.conditions.begin(), health.conditions.end());
  if (resource.text_at("kind") != "ZookeeperCluster") health.own_conditions.push_back({"RollbackInProgress", is_rollback});
  Value status = operator_status(health);
  erase_if(status.find("members")->members(), [](const Member& member) { return member.value.is_null(); });
  if (serving.is_null()) serving = Value::map({{"type", "Serving"}, {"status", "Unknown"}, {"reason", "NotQueried"}});
  if (!step.serving.is_null()) status.find("conditions")->push_back(std::move(serving));
  for (Value& one : status.find("conditions")->items()) {
    const Value& old = condition_of(resource, one.text_at("type"));
    const bool starts_failing =
        one.text_at("type") == "Reconciling" && one.text_at("reason") == "WriteFailed" && old.text_at("reason") != "WriteFailed";
    const std::string_view time =
        old.text_at("status") == one.text_at("status") && !starts_failing ? old.text_at("lastTransitionTime") : "";
    if (!time.empty() || !now.empty()) one.set("lastTransitionTime", time.empty() ? now : time);
  }
  if (const std::int64_t generation = integer_at(resource, {"metadata", "generation"})) status.set("observedGeneration", generation);
  if (resource.text_at("kind") == "ZookeeperCluster") {
    add_endpoints(resource, live, status);
    return status;
  }
  if (!health.controller_uri.empty()) status.set("controllerUri", health.controller_uri);
  Value::List history = items(at(resource, {"status", "versionHistory"}));
  const Value& version = at(status, "currentVersion");
  if (!version.is_null() && (history.empty() || !(history.back() == version))) history.push_back(version);
  if (!history.empty()) status.set("versionHistory", std::move(history));
  return status;
}

}  // namespace pvg::reconcile

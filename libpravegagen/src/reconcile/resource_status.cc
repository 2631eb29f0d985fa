#include "reconcile/resource_status.h"

#include <algorithm>
#include <string>
#include <utility>

#include "program/metadata.h"
#include "reconcile/resource_groups.h"
#include "resources/object_names.h"
#include "status/cluster_status.h"
#include "status/cluster_status_text.h"
#include "status/server_report.h"
#include "text/timestamp.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

ClusterStatus health_of(const Value& resource, const std::vector<ComparedObject>& live) {
  const ClusterName cluster{std::string(resource.text_at("kind")), {}, std::string(ObjectView(resource).name())};
  const std::string_view namespace_ = ObjectView(resource).namespace_name();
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

std::int64_t timeout_seconds(const Value& resource) {
  constexpr std::int64_t kDefault = 10;
  const std::int64_t minutes =
      std::max({integer_at(resource, {"spec", "upgradeTimeout"}), integer_at(resource, {"spec", "pravega", "rollbacktimeout"}),
                integer_at(resource, {"spec", "pravega", "rollbackTimeout"})});
  return (minutes > 0 ? minutes : kDefault) * 60;
}

// A client discards the progress of a failed step, so the condition Reconciling records since when the writes have failed.
bool has_failed_for_long(const Value& resource, std::string_view now) {
  const ConditionView reconciling = ObjectView(resource).condition("Reconciling");
  if (reconciling.reason() == Reason::write_failed) return seconds_in(reconciling, now) >= timeout_seconds(resource);
  return ObjectView(resource).condition("Stalled").reason() == Reason::write_failed;
}

const Finding* finding_with_reason(const ClusterStatus& health, Reason reason) {
  for (const Finding& finding : health.findings) {
    if (finding.trouble.reason == reason) return &finding;
  }
  return nullptr;
}

// The cause of a step, as the conditions Reconciling and Stalled report it.
struct StepCause {
  ReportedReason reason;
  std::string message;
  bool is_stalled = false;
};

// Pods often fail to start for a while, for example until an autoscaler has added a node. A wait is therefore stalled only after the
// timeout.
void explain_wait(const ClusterStatus& health, bool has_timed_out, StepCause& cause) {
  const Condition& pods = health.stalled;
  if (pods.holds) cause.message += ". " + pods.message;
  const Finding* claim = finding_with_reason(health, Reason::unbound);
  if (claim != nullptr && pods.reason != Reason::unbound) cause.message += concat({". ", claim->object, ": ", claim->trouble.message});
  if (!has_timed_out) return;
  cause.is_stalled = true;
  if (!pods.holds && !health.unready_pods.empty()) cause.message += ". Pods that are not ready: " + join(health.unready_pods, ", ");
  if (cause.reason != Reason::conflict) cause.reason = pods.holds && !pods.reason.empty() ? pods.reason : Reason::timeout;
}

StepCause cause_of(const NextStep& step, const Value& resource, std::string_view now, const ClusterStatus& health) {
  // A server that has refused to start needs a user, so the resource does not wait for its timeout.
  for (const Reason refusal : {Reason::metadata_missing, Reason::identity_mismatch, Reason::patch_failed}) {
    const Finding* pod = step.state == State::wait ? finding_with_reason(health, refusal) : nullptr;
    if (pod != nullptr) return {refusal, concat({pod->object, ": ", pod->trouble.message}), true};
  }
  const bool is_current = step.components.empty() || affects(step.components.front(), resource);
  const bool is_blocked = step.state == State::blocked && step.reason != Reason::paused;
  StepCause cause{is_current || is_blocked ? step.reason : Reason::waiting,
                  concat({is_current ? "" : "Waiting for this stage of a linked resource: ", step.action.text_at("title")}), is_blocked};
  // A message for every write would cause twice as many writes.
  if (step.state != State::write || step.reason == Reason::write_failed)
    cause.message += (cause.message.empty() ? "" : ". ") + step.message;
  if (step.state == State::wait && is_current) explain_wait(health, step.waited_seconds >= timeout_seconds(resource), cause);
  if (cause.reason == Reason::write_failed) cause.is_stalled = has_failed_for_long(resource, now);
  return cause;
}

// Sets the conditions Ready, Reconciling and Stalled. Returns whether the step concerns the resource.
bool describe_step(const NextStep& step, const Value& resource, std::string_view now, ClusterStatus& health) {
  if (step.state == State::done) {
    if (health.ready.holds && !step.message.empty()) health.ready.message = step.message;
    return false;
  }
  if (const std::string_view shortfall = step.shortfalls.text_at(resource_title(resource)); !shortfall.empty())
    health.ready = {"Ready", false, Reason::updating, std::string(shortfall)};
  // The next plan replaces the outdated pods, so they need no user.
  if (health.stalled.reason == Reason::on_delete && (step.state == State::wait || step.state == State::write)) {
    health.reconciling = {"Reconciling", true, Reason::waiting, health.stalled.message};
    health.stalled = {"Stalled"};
  }
  const auto affects_it = [&](const std::string& component) { return affects(component, resource); };
  if (!step.components.empty() && std::ranges::none_of(step.components, affects_it)) return false;
  const StepCause cause = cause_of(step, resource, now, health);
  // A cluster that only waits for an approval runs what its resource specifies.
  if (step.reason != Reason::approval_required) health.ready = {"Ready", false, cause.reason, cause.message};
  health.reconciling = cause.is_stalled ? Condition{"Reconciling"} : Condition{"Reconciling", true, cause.reason, cause.message};
  health.stalled = cause.is_stalled ? Condition{"Stalled", true, cause.reason, cause.message} : Condition{"Stalled"};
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
  if (health.upgrading.holds) return false;
  health.upgrading = {"Upgrading", true, Reason::updating};
  for (const Reason reason : {Reason::crash_loop_back_off, Reason::image_pull_back_off}) {
    if (const Finding* pod = finding_with_reason(health, reason))
      health.error = {"Error", true, Reason::upgrade_failed, concat({pod->object, " update failed because of ", reason_text(reason)})};
  }
  return false;
}

// An election or a restart stops writes briefly, so the resource is stalled only after its timeout.
void describe_serving(const ConditionView& serving, const Value& resource, std::string_view now, ClusterStatus& health) {
  if (!serving.is_false() || !health.ready.holds) return;
  const ConditionView old = ObjectView(resource).condition("Serving");
  health.ready = {"Ready", false, serving.reason(), std::string(serving.message())};
  Condition& cause = old.is_false() && seconds_in(old, now) >= timeout_seconds(resource) ? health.stalled : health.reconciling;
  if (!health.stalled.holds) cause = {cause.type, true, health.ready.reason, health.ready.message};
}

// A condition keeps its time while its status is the same, unless the writes start to fail.
void set_transition_time(const Value& resource, std::string_view now, Value& condition) {
  const Value& old = condition_of(resource, condition.text_at("type"));
  const auto reports_failure = [](const Value& one) { return ConditionView(one).reason() == Reason::write_failed; };
  const bool starts_failing = condition.text_at("type") == "Reconciling" && reports_failure(condition) && !reports_failure(old);
  const std::string_view time = old.text_at("status") == condition.text_at("status") && !starts_failing ? ConditionView(old).since() : "";
  if (!time.empty() || !now.empty()) condition.set("lastTransitionTime", time.empty() ? now : time);
}

// These have the form that zookeeper-operator reports.
void add_endpoints(const Value& resource, const std::vector<ComparedObject>& live, Value& status) {
  const std::string name = names::zookeeper_client(ObjectView(resource).name());
  const std::string_view namespace_ = ObjectView(resource).namespace_name();
  for (const ComparedObject& service : live) {
    if (service.kind != ObjectKind::service || service.name != name || (!namespace_.empty() && service.namespace_ != namespace_)) continue;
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

std::int64_t seconds_in(const ConditionView& condition, std::string_view now) {
  const std::int64_t time = parse_timestamp(now).value_or(0);
  return time - parse_timestamp(condition.since()).value_or(time);
}

bool affects(std::string_view component, const Value& resource) {
  const ComponentRow* row = find_component(&ComponentRow::key, component);
  return row == nullptr || resource.text_at("kind") == row->owner_kind;
}

Value resource_status(const Value& resource, const NextStep& step, const std::vector<ComparedObject>& live, std::string_view now) {
  ClusterStatus health = health_of(resource, live);
  const bool is_changing = describe_step(step, resource, now, health);
  const bool is_rollback = describe_versions(resource, is_changing, health);
  Value serving = at(step.serving, resource_title(resource));
  describe_serving(ConditionView(serving), resource, now, health);
  // Programs that were written for the upstream operators do not know the condition Stalled.
  if (const Condition& stalled = health.stalled;
      is_changing && stalled.holds && step.reason != Reason::approval_required && !health.error.holds) {
    health.error = {"Error", true, stalled.reason, stalled.message};
  }
  std::vector<Condition> conditions = {health.ready, health.reconciling, health.stalled};
  if (resource.text_at("kind") != ObjectKind::zookeeper_cluster) conditions.push_back({"RollbackInProgress", is_rollback});
  Value status = operator_status(health, std::move(conditions));
  erase_if(status.find("members")->members(), [](const Member& member) { return member.value.is_null(); });
  if (serving.is_null()) serving = Value::map({{"type", "Serving"}, {"status", "Unknown"}, {"reason", "NotQueried"}});
  if (!step.serving.is_null()) status.find("conditions")->push_back(std::move(serving));
  for (Value& condition : status.find("conditions")->items()) set_transition_time(resource, now, condition);
  if (const std::int64_t generation = ObjectView(resource).generation()) status.set("observedGeneration", generation);
  if (resource.text_at("kind") == ObjectKind::zookeeper_cluster) {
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

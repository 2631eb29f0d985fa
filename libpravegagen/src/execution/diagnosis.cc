#include "execution/diagnosis.h"

#include <algorithm>

#include "catalog/secrets.h"
#include "execution/conditions.h"
#include "execution/writes.h"
#include "model/checksum.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "status/observed_object.h"
#include "status/server_report.h"
#include "text/trim.h"

namespace pvg::execution {

namespace {

std::string pod_problem(const Value& pod) {
  if (is_on_lost_node(pod)) return "NodeLost: " + lost_node_advice(pod);
  if (const std::optional<Trouble> refusal = refused_start(pod); refusal && !is_pod_ready(pod))
    return concat({refusal->reason, ": ", refusal->message});
  const Value& scheduled = condition_of(pod, "PodScheduled");
  if (scheduled.text_at("status") == "False") return concat({scheduled.text_at("reason"), ": ", scheduled.text_at("message")});
  for (const std::string_view list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Value& container : items(at(pod, {"status", list}))) {
      const std::string_view reason = at(container, {"state", "waiting"}).text_at("reason");
      if (!reason.empty()) return std::string(reason);
    }
  }
  return {};
}

std::string content_key(const Value& object) { return concat({metadata_text(object, "namespace"), "/", reference_of(object).title()}); }

// Restarts and other programs annotate the pod template, so only the checksum among its annotations counts.
Value revertible_content(const Value& object) {
  const Value& pod = at(object, {"spec", "template"});
  return Value::list({at(object, "data"), at(pod, "spec"), annotation_text(pod, kChecksumAnnotation)});
}

}  // namespace

Obstacle find_obstacle(const Action& action, Cluster& cluster, const std::function<std::vector<Value>(const std::string&)>& events) {
  const ObjectRef& target = action.object;
  if (target.name.empty()) return {};  // The action selects its objects by their labels.
  if (target.kind == "Pod") return {pod_problem(cluster.find(target))};
  const Value owner = target.has_pods() ? cluster.find(target) : Value();
  const Value& selector = at(owner, {"spec", "selector", "matchLabels"});
  if (selector.empty() || is_being_deleted(owner)) return {};
  if (is_condition_true(owner, "ReplicaFailure"))
    return {concat({"FailedCreate: ", masked_message(condition_of(owner, "ReplicaFailure").text_at("message"))}), true};
  const std::vector<Value> pods = cluster.list({"v1", "Pod", target.namespace_}, selector);
  for (const Value& pod : pods) {
    std::string problem = pod_problem(pod);
    if (problem.empty()) continue;
    if (problem == "ContainerCreating" || problem == "PodInitializing") {
      const std::vector<Value> warnings = events(concat({"type=Warning,involvedObject.uid=", metadata_text(pod, "uid")}));
      if (!warnings.empty())
        problem = concat({warnings.back().text_at("reason"), ": ", masked_message(warnings.back().text_at("message"))});
    }
    return {concat({metadata_text(pod, "name"), ": ", problem})};
  }
  // An Event outlives its cause, so it counts only while the controller has no other reason to omit a pod.
  if (std::ssize(pods) >= (target.kind == "Job" ? 1 : desired_replicas(owner)) || !std::ranges::all_of(pods, is_pod_ready)) return {};
  const std::vector<Value> failures = events(concat({"reason=FailedCreate,involvedObject.uid=", metadata_text(owner, "uid")}));
  return failures.empty() ? Obstacle() : Obstacle{concat({"FailedCreate: ", masked_message(failures.back().text_at("message"))}), true};
}

Stages waits_for_failed_pods(const std::vector<Task>& tasks, Cluster& cluster) {
  Stage stage;
  stage.title = "Wait for the pods that failed during the plan";
  for (const Task& task : tasks) {
    if (!task.action.is<op::AwaitRollout>() && !task.action.is<op::ReplacePods>() && !task.action.is<op::AwaitPods>()) continue;
    const ObjectRef& name = task.action.object;
    const Value workload = cluster.find(name);
    const ReadyPods pods{name.name, desired_replicas(workload), true};
    if (name.kind == "StatefulSet" && !is_met(check_pods(name.namespace_, pods, cluster, {})))
      stage.gates.push_back(steps::none_missing(name.namespace_, pods));
    if (task.action.is<op::AwaitRollout>() && !is_met(check_rollout(workload))) stage.gates.push_back(task.action);
  }
  Stages out;
  if (!stage.gates.empty()) out.stages.push_back(std::move(stage));
  return out;
}

void KnownContent::record(const Value& object) {
  for (const Value& item : items(at(object, "items"))) record(item);
  digests_[content_key(object)] = content_digest(object);
}

void KnownContent::record(const Write& write, const Value& stored) {
  if (write.verb != Write::Verb::patch || is_known(write.live)) record(stored);
}

bool KnownContent::is_known(const Value& live) const {
  const auto found = digests_.find(content_key(live));
  return found != digests_.end() && found->second == content_digest(live);
}

std::string KnownContent::first_changed(const std::vector<Task>& tasks, Cluster& cluster) const {
  for (const Task& task : tasks) {
    const Action& action = task.action;
    std::vector<ObjectRef> written;
    if (const op::Manifests* manifests = action.manifests()) {
      for (const Value& manifest : manifests->objects) written.push_back(reference_of(manifest));
    } else if (action.is<op::Delete>() || action.is<op::Patch>() || action.is<op::Scale>()) {
      written.push_back(action.object);
    }
    for (const ObjectRef& object : written) {
      if (object.kind == "Job" || object.kind == "Pod") continue;
      const Value live = cluster.find(object);
      if (live.is_null() ? action.is<op::Apply>() : !is_known(live)) return object.title();
    }
  }
  return {};
}

void RevertDetector::watch(const Value& stored) {
  for (const Value& item : items(at(stored, "items"))) watch(item);
  if (stored.text_at("kind") == "ConfigMap" || is_workload(named_object(reference_of(stored)))) written_[content_key(stored)] = stored;
}

std::string RevertDetector::first_reverted(Cluster& cluster) const {
  std::map<std::string_view, std::vector<ObjectRef>> by_namespace;
  for (const auto& [key, object] : written_) by_namespace[metadata_text(object, "namespace")].push_back(reference_of(object));
  for (const auto& [namespace_, names] : by_namespace) {
    for (const Value& live : cluster.get(names)) {
      if (revertible_content(live) != revertible_content(written_.at(content_key(live)))) return reference_of(live).title();
    }
  }
  return {};
}

}  // namespace pvg::execution

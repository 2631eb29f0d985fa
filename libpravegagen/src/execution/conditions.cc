#include "execution/conditions.h"

#include <algorithm>
#include <utility>

#include "operations/live_fields.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::execution {

namespace {

Outcome wait_for_count(std::int64_t count, std::int64_t total, std::string_view adjective) {
  return {Verdict::wait, concat({"Pods ", adjective, ": ", std::to_string(count), " of ", std::to_string(total)})};
}

ObjectRef stateful_set(const std::string& namespace_, const std::string& name) { return {"apps/v1", "StatefulSet", namespace_, name}; }

// With OnDelete, a broken pod keeps its revision after an interrupted plan has written the fix.
bool is_from_unfinished_rollout(const Value& pod, const Value& set) {
  const std::string_view revision = at(pod, {"metadata", "labels"}).text_at("controller-revision-hash");
  return !revision.empty() && revision != at(set, "status").text_at("currentRevision") &&
         (updates_on_delete(set) || has_latest_revision(pod, set));
}

}  // namespace

Outcome wait_for(const ObjectRef& object, std::string_view state) { return {Verdict::wait, concat({object.title(), " ", state})}; }

Outcome missing_object(const ObjectRef& object) {
  return {Verdict::outdated, object.title() + " was deleted or replaced after the plan was created"};
}

Outcome unexpected_count(const Value& workload) {
  return {Verdict::outdated, concat({reference_of(workload).title(), " was scaled to ", std::to_string(desired_replicas(workload)),
                                     " after the plan was created"})};
}

Outcome check_replicas(const Action& action, const Value& workload) {
  const std::vector<std::int64_t>& counts = action.preconditions.replicas;
  return counts.empty() || std::ranges::count(counts, desired_replicas(workload)) > 0 ? Outcome() : unexpected_count(workload);
}

Outcome check_observed(const Value& workload) {
  if (integer_at(workload, {"status", "observedGeneration"}) >= generation_of(workload)) return {};
  return {Verdict::wait, "Kubernetes has not started to roll out the change"};
}

// This is the condition of `kubectl rollout status`, except that a StatefulSet's pods must also have been ready for minReadySeconds.
Outcome check_rollout(const Value& workload) {
  if (Outcome out = check_observed(workload); !is_met(out)) return out;
  const std::int64_t desired = desired_replicas(workload);
  const std::int64_t updated = integer_at(workload, {"status", "updatedReplicas"});
  const std::int64_t available = integer_at(workload, {"status", "availableReplicas"});
  const std::int64_t partition = integer_at(workload, {"spec", "updateStrategy", "rollingUpdate", "partition"});
  const bool is_deployment = workload.text_at("kind") == "Deployment";
  Outcome out;
  if (updated < desired - partition) {
    out = wait_for_count(updated, desired, "up-to-date");
    out.awaits_missing_pod = !is_deployment && available < desired;
  } else if (is_deployment && integer_at(workload, {"status", "replicas"}) > updated) {
    out = {Verdict::wait, "Old pods are still running"};
  } else if (available < desired) {
    out = wait_for_count(available, desired, "ready");
    out.awaits_missing_pod = true;
  }
  out.awaits_missing_pod = out.awaits_missing_pod && available > 0;
  return out;
}

Outcome await_pod(const ObjectRef& name, const Value& pod, const KnownPods& known, const Policy& policy) {
  if (is_pod_ready(pod)) return {};
  Outcome out = wait_for(name, "is not ready");
  if (name.name == known.stopped && !is_on_lost_node(pod)) return out;
  if (policy.accepts_missing_pods && (is_stuck(pod) || std::ranges::count(known.ignored, name.name) > 0)) return {};
  out.awaits_missing_pod = !policy.accepts_missing_pods;
  if (policy.accepts_missing_pods) out.optional_pod = name.name;
  return out;
}

Outcome check_remaining_pods(const Value& workload, const KnownPods& known, Cluster& cluster, const Policy& policy) {
  Outcome complete = check_rollout(workload);
  if (!std::exchange(complete.awaits_missing_pod, false)) return complete;
  const ObjectRef name = reference_of(workload);
  const bool is_set = name.kind == "StatefulSet";
  const std::vector<Value> pods = is_set ? cluster.pods(name, desired_replicas(workload))
                                         : cluster.list({"v1", "Pod", name.namespace_}, at(workload, {"spec", "selector", "matchLabels"}));
  for (std::int64_t i = 0; i < std::ssize(pods); ++i) {
    const Value& pod = pods[static_cast<std::size_t>(i)];
    if (Outcome out = await_pod(is_set ? name.pod(i) : reference_of(pod), pod, known, policy); !is_met(out)) return out;
  }
  return std::ranges::all_of(pods, is_pod_ready) ? complete : Outcome();
}

// The planned count is never reached if another program has scaled the workload, so the current desired count ends the wait too.
Outcome check_count(const Value& workload, std::string_view field, std::string_view adjective, std::int64_t count) {
  const std::int64_t actual = integer_at(workload, {"status", field});
  return actual == count || actual == desired_replicas(workload) ? check_observed(workload) : wait_for_count(actual, count, adjective);
}

Outcome check_job(const Value& job) {
  if (is_condition_true(job, "Complete")) return {};
  if (is_condition_true(job, "Failed")) return {Verdict::failed, reference_of(job).title() + " failed"};
  // A pending pod counts as active. Before Kubernetes 1.24, a Job reports only that count.
  const bool runs = integer_at(job, {"status", at(job, {"status", "ready"}).is_null() ? "active" : "ready"}) > 0;
  return {.verdict = Verdict::wait, .detail = runs ? "The Job has not finished" : "The Job has no running pod", .is_working = runs};
}

// A pod that an unfinished rollout broke is tolerated only if the next rollout replaces it before it stops a ready pod.
Outcome check_pods(const std::string& namespace_, const ReadyPods& required, Cluster& cluster, const Policy& policy) {
  if (policy.accepts_missing_pods) return {};
  const ObjectRef name = stateful_set(namespace_, required.set);
  const Value set = cluster.find(name);
  if (set.is_null()) return missing_object(name);
  if (required.is_exact && desired_replicas(set) > required.replicas) return unexpected_count(set);
  const Value& status = at(set, "status");
  if (!required.strict && integer_at(status, {"readyReplicas"}) == 0) return {};
  bool tolerates_updated = !required.strict;
  if (required.replicas > desired_replicas(set)) return unexpected_count(set);
  const std::vector<Value> pods = cluster.pods(name, required.replicas > 0 ? required.replicas : desired_replicas(set));
  for (std::int64_t i = std::ssize(pods) - 1; i >= 0; --i) {
    const Value& pod = pods[static_cast<std::size_t>(i)];
    if (is_pod_ready(pod)) {
      tolerates_updated = tolerates_updated && !rolls_in_parallel(set);
    } else if (!tolerates_updated || !is_from_unfinished_rollout(pod, set)) {
      return {.verdict = Verdict::wait, .detail = "Pod " + name.pod(i).name + " is not ready", .awaits_missing_pod = true};
    }
  }
  return {};
}

Outcome check_pod_is_wanted(const ObjectRef& pod, Cluster& cluster) {
  const ObjectRef name = stateful_set(pod.namespace_, pod.name.substr(0, pod.name.rfind('-')));
  const Value set = cluster.find(name);
  for (std::int64_t i = 0; i < desired_replicas(set); ++i) {
    if (name.pod(i).name == pod.name) return {};
  }
  return set.is_null() ? missing_object(name) : unexpected_count(set);
}

Outcome check_pod_is_gone(const ObjectRef& pod, Cluster& cluster, const Policy& policy) {
  const Value live = cluster.find(pod);
  const auto is_store = [](const Value& container) { return container.text_at("name") == names::kSegmentStoreContainer; };
  const bool is_lost_store = is_on_lost_node(live) && std::ranges::any_of(items(at(live, {"spec", "containers"})), is_store);
  if (live.is_null() || (is_lost_store && policy.accepts_missing_pods)) return {};
  Outcome out = wait_for(pod, "still exists");
  out.awaits_missing_pod = is_lost_store;
  return out;
}

// The API server cannot enforce the conditions on pods, so those are read last.
Outcome check_preconditions(const Action& action, const Value& object, Cluster& cluster, const Policy& policy) {
  const Preconditions& required = action.preconditions;
  const std::string& namespace_ = action.object.namespace_;
  if (!required.dry_run.is_null() && !is_being_deleted(object)) {
    const std::optional<std::string> problem = cluster.dry_run(namespace_, required.dry_run);
    if (!problem) return {Verdict::wait, "The API server has not validated the replacement"};
    if (!problem->empty()) {
      return {Verdict::rejected, concat({"The API server rejects the new ", required.dry_run.text_at("kind"),
                                         ", so the old one was not deleted: ", *problem})};
    }
  }
  if (Outcome out = check_replicas(action, object); !is_met(out)) return out;
  if (required.is_held && !updates_on_delete(object))
    return {Verdict::outdated, "Another program has changed the update strategy of " + action.object.title()};
  if (!required.absent_claim.empty() && !cluster.find({"v1", "PersistentVolumeClaim", namespace_, required.absent_claim}).is_null()) {
    return {Verdict::outdated, "PersistentVolumeClaim/" + required.absent_claim + " was created after the plan"};
  }
  if (!required.deleted_claim.empty()) {
    const Value claim = cluster.find({"v1", "PersistentVolumeClaim", namespace_, required.deleted_claim});
    if (!claim.is_null() && !is_being_deleted(claim)) return {Verdict::outdated, reference_of(claim).title() + " has been created again"};
  }
  if (const std::optional<DrainedPod>& drained = required.drained_pod) {
    const Value job = cluster.find({"batch/v1", "Job", namespace_, drained->job});
    if (has_started_since(cluster.find({"v1", "Pod", namespace_, drained->pod}), job)) {
      return {Verdict::outdated, "Pod/" + drained->pod + " can have become writable since its drain began"};
    }
  }
  for (const ReadyPods& pods : required.ready_pods) {
    if (Outcome out = check_pods(namespace_, pods, cluster, policy); !is_met(out)) return out;
  }
  if (!required.unready_pod.empty() && is_pod_ready(cluster.find({"v1", "Pod", namespace_, required.unready_pod}))) {
    return {Verdict::outdated, "Pod/" + required.unready_pod + " is ready again"};
  }
  if (required.is_unbound && !at(object, "spec").text_at("volumeName").empty()) {
    return {Verdict::outdated, action.object.title() + " has been bound to a volume"};
  }
  if (!required.removed_pod) return {};
  const ObjectRef name = stateful_set(namespace_, required.removed_pod->set);
  if (const Value set = cluster.find(name); desired_replicas(set) > required.removed_pod->ordinal) return unexpected_count(set);
  const ObjectRef pod = name.pod(required.removed_pod->ordinal);
  return action.object.kind != "PersistentVolumeClaim" || cluster.find(pod).is_null() ? Outcome() : wait_for(pod, "still exists");
}

}  // namespace pvg::execution

#include "reconcile/conditions.h"

#include <algorithm>

#include "program/metadata.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

std::string pod_count_text(std::int64_t count, std::int64_t total, std::string_view state) {
  return concat({"Pods ", state, ": ", std::to_string(count), " of ", std::to_string(total)});
}

// This is the condition of `kubectl rollout status`, except that a StatefulSet's pods must also have been ready for minReadySeconds.
std::string rollout_state(const Value& workload) {
  if (std::string state = observation_state(workload); !state.empty()) return state;
  const std::int64_t desired = integer_at(workload, {"spec", "replicas"});
  const std::int64_t updated = integer_at(workload, {"status", "updatedReplicas"});
  const std::int64_t available = integer_at(workload, {"status", "availableReplicas"});
  const std::int64_t partition = integer_at(workload, {"spec", "updateStrategy", "rollingUpdate", "partition"});
  if (updated < desired - partition) return pod_count_text(updated, desired, "up-to-date");
  if (workload.text_at("kind") == "Deployment" && integer_at(workload, {"status", "replicas"}) > updated)
    return "Old pods are still running";
  return available < desired ? pod_count_text(available, desired, "ready") : std::string();
}

std::string missing_pod_state(const Value& set, std::int64_t replicas, bool requires_all,
                              const std::function<std::vector<Value>()>& read_pods) {
  if (replicas == 0 || (!requires_all && integer_at(set, {"status", "readyReplicas"}) == 0)) return {};
  const std::string_view latest = at(set, "status").text_at("updateRevision");
  const bool is_rolling = !requires_all && latest != at(set, "status").text_at("currentRevision");
  const std::vector<Value> pods = read_pods();
  for (std::int64_t i = 0; i < replicas; ++i) {
    const std::string name = concat({metadata_text(set, "name"), "-", std::to_string(i)});
    const auto counts = [&](const Value& pod) {
      return metadata_text(pod, "name") == name && (is_pod_ready(pod) || (is_rolling && pod_revision(pod) == latest));
    };
    if (std::ranges::none_of(pods, counts)) return "Pod " + name + " is not ready";
  }
  return {};
}

// A condition that refers to an earlier generation does not describe the latest change.
std::string ready_condition_state(const Value& object) {
  const std::int64_t generation = integer_at(condition_of(object, "Ready"), {"observedGeneration"});
  const bool is_current = generation == 0 || generation >= integer_at(object, {"metadata", "generation"});
  if (is_current && is_condition_true(object, "Ready") && !is_being_deleted(object)) return {};
  return concat({object.text_at("kind"), "/", metadata_text(object, "name"), " is not ready"});
}

}  // namespace

std::int64_t integer_at(const Value& value, std::initializer_list<std::string_view> keys) {
  const Value& number = at(value, keys);
  return number.kind() == Kind::integer ? number.integer() : 0;
}

bool is_being_deleted(const Value& object) { return !metadata_text(object, "deletionTimestamp").empty(); }

bool is_pod_ready(const Value& pod) { return is_condition_true(pod, "Ready") && !is_being_deleted(pod); }

std::string_view pod_revision(const Value& pod) { return at(pod, {"metadata", "labels"}).text_at("controller-revision-hash"); }

std::string observation_state(const Value& workload) {
  const bool is_observed = integer_at(workload, {"status", "observedGeneration"}) >= integer_at(workload, {"metadata", "generation"});
  return is_observed ? "" : "Kubernetes has not started to roll out the change";
}

std::string unmet_condition(const Value& action, const Value& object, const std::function<std::vector<Value>()>& pods) {
  const std::string_view until = action.text_at("until");
  const std::int64_t replicas = integer_at(action, {"replicas"});
  if (until == "Complete") return is_condition_true(object, until) ? "" : "The Job has not finished";
  if (until == "rolledOut") return rollout_state(object);
  if (until == "noneMissing") return missing_pod_state(object, replicas, at(action, "strict") == Value(true), pods);
  if (until == "Ready") return ready_condition_state(object);
  const std::int64_t count = integer_at(object, {"status", until});
  const std::string_view state = until == "readyReplicas" ? "ready" : until == "updatedReplicas" ? "up-to-date" : "running";
  return count == replicas ? observation_state(object) : pod_count_text(count, replicas, state);
}

}  // namespace pvg::reconcile

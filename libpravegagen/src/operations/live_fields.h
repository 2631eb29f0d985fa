// Reads the fields of live objects that both the planner and the executor use.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string_view>

#include "program/metadata.h"
#include "resources/object_names.h"

namespace pvg {

[[nodiscard]] inline std::int64_t desired_replicas(const Value& workload) { return integer_at(workload, {"spec", "replicas"}); }
[[nodiscard]] inline std::int64_t generation_of(const Value& object) { return integer_at(object, {"metadata", "generation"}); }
[[nodiscard]] inline std::string_view annotation_text(const Value& object, std::string_view key) {
  return at(object, {"metadata", "annotations"}).text_at(key);
}
[[nodiscard]] inline bool has_owner_reference(const Value& object) { return !at(object, {"metadata", "ownerReferences"}).empty(); }
[[nodiscard]] inline bool is_being_deleted(const Value& object) { return !metadata_text(object, "deletionTimestamp").empty(); }
[[nodiscard]] inline bool has_storage_finalizer(const Value& claim) {
  return std::ranges::count(items(at(claim, {"metadata", "finalizers"})), Value(names::kStorageFinalizer)) > 0;
}
[[nodiscard]] inline bool is_pod_ready(const Value& pod) { return is_condition_true(pod, "Ready") && !is_being_deleted(pod); }
// Whether the pod exists, is not being deleted, and is not ready.
[[nodiscard]] inline bool is_unready(const Value& pod) { return !pod.is_null() && !is_being_deleted(pod) && !is_pod_ready(pod); }
// When a node stops responding, Kubernetes marks its pods as not ready, but nothing updates the state of their containers.
[[nodiscard]] inline bool is_on_lost_node(const Value& pod) {
  const Value& ready = condition_of(pod, "Ready");
  return ready.text_at("status") == "False" && ready.text_at("reason").empty() && is_condition_true(pod, "ContainersReady");
}
// Whether the pod serves nobody and is not starting: it has no node, its node is lost, or a container cannot start or keeps crashing.
[[nodiscard]] inline bool is_stuck(const Value& pod) {
  for (const std::string_view list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Value& container : items(at(pod, {"status", list}))) {
      const std::string_view reason = at(container, {"state", "waiting"}).text_at("reason");
      if (!reason.empty() && reason != "ContainerCreating" && reason != "PodInitializing") return true;
    }
  }
  return condition_of(pod, "PodScheduled").text_at("status") == "False" || is_on_lost_node(pod);
}
[[nodiscard]] inline bool has_latest_revision(const Value& pod, const Value& set) {
  return at(pod, {"metadata", "labels"}).text_at("controller-revision-hash") == at(set, "status").text_at("updateRevision");
}
// Whether the pod was created or became ready after the Job. The API server writes all times in UTC and with the same length.
[[nodiscard]] inline bool has_started_since(const Value& pod, const Value& job) {
  const std::string_view created = metadata_text(job, "creationTimestamp");
  return metadata_text(pod, "creationTimestamp") > created ||
         (is_pod_ready(pod) && condition_of(pod, "Ready").text_at("lastTransitionTime") > created);
}
[[nodiscard]] inline bool updates_on_delete(const Value& set) { return at(set, {"spec", "updateStrategy"}).text_at("type") == "OnDelete"; }
// After a change of the pod template, the controller of such a StatefulSet stops the highest pod even if a lower one is down.
[[nodiscard]] inline bool rolls_in_parallel(const Value& set) {
  return at(set, "spec").text_at("podManagementPolicy") == "Parallel" && !updates_on_delete(set);
}

}  // namespace pvg

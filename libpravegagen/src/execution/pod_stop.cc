#include "execution/pod_stop.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "execution/writes.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::execution {

namespace {

// The first pod of a component has this annotation, with the UID of the pod that stops next. Its patch requires the version that was read,
// so only one of two executors succeeds. The other one then stops the same pod. An interrupted executor leaves no lock behind.
constexpr std::string_view kStoppingAnnotation = "pravegagen.io/stopping";

std::string pod_name(const Value& pod) { return std::string(metadata_text(pod, "name")); }

void add_required_pods(const Action& action, Cluster& cluster, std::vector<Value>& pods) {
  for (const ReadyPods& required : action.preconditions.ready_pods) {
    for (Value& pod : cluster.pods({"apps/v1", "StatefulSet", action.object.namespace_, required.set}, required.replicas))
      pods.push_back(std::move(pod));
  }
}

Component component_of_pod(const Value& pod) {
  for (const Value& container : items(at(pod, {"spec", "containers"}))) {
    if (container.text_at("name") == names::kBookieContainer) return Component::bookie;
    if (container.text_at("name") == names::kZookeeperContainer) return Component::zookeeper;
  }
  return Component::segment_store;
}

// Returns nothing if only the readiness of the pods can decide. Once the servers have answered, their silence is a fault.
std::optional<health::Health> ask_pods(const Action& action, const ReadyPodStop& stop, Cursor& cursor, Cluster& cluster,
                                       std::string& note) {
  if (!action.preconditions.asks_servers || stop.pods.size() < 2) return std::nullopt;
  std::vector<health::Server> servers;
  for (const Value& pod : stop.pods) {
    const std::string name = pod_name(pod);
    servers.push_back({name, std::string(at(pod, "spec").text_at("subdomain")), std::ranges::count(stop.candidates, name) > 0});
  }
  const auto ask = [&](const health::Query& query) { return cluster.query(action.object.namespace_, query); };
  health::Health out = ask_servers(component_of_pod(stop.pods.front()), std::move(servers), ask);
  cursor.has_answers = cursor.has_answers || out.is_reachable;
  if (cursor.has_answers || out.is_pending) return out;
  note = concat(
      {"Only the readiness of the pods is checked, because their servers cannot be queried", out.problem.empty() ? "" : ": ", out.problem});
  return std::nullopt;
}

Outcome wait_for_server(std::string reason) {
  return {.verdict = Verdict::wait, .detail = std::move(reason), .awaits_missing_pod = true, .awaits_server = true};
}

}  // namespace

Outcome stop_pod(const Action& action, const Value& pod, Cluster& cluster) {
  std::vector<ObjectRef> claims;
  for (const Value& volume : items(at(pod, {"spec", "volumes"}))) {
    const std::string name(at(volume, "persistentVolumeClaim").text_at("claimName"));
    if (!name.empty()) claims.push_back({"v1", "PersistentVolumeClaim", action.object.namespace_, name});
  }
  if (action.preconditions.keeps_claims && !claims.empty() && !at(pod, {"spec", "nodeName"}).is_null()) {
    for (const Value& claim : cluster.get(claims)) {
      if (!is_being_deleted(claim) || at(claim, "status").text_at("phase") != "Bound") continue;
      return {Verdict::outdated,
              concat({reference_of(claim).title(), " is being deleted, and stopping ", pod_name(pod), " would destroy its data"})};
    }
  }
  return {.verdict = Verdict::write, .writes = {deletion(pod)}, .repeats = true};
}

Outcome stop_ready_pod(const Action& action, ReadyPodStop stop, Cursor& cursor, Cluster& cluster, const Policy& policy) {
  std::vector<Value>& pods = stop.pods;
  add_required_pods(action, cluster, pods);
  if (!policy.accepts_missing_pods && !std::ranges::all_of(pods, is_pod_ready))
    return {.verdict = Verdict::wait, .detail = "A pod of another zone is not ready", .awaits_missing_pod = true};
  std::erase_if(pods, [](const Value& pod) { return !is_pod_ready(pod); });
  std::ranges::sort(pods, {}, pod_name);
  std::string note;
  const std::optional<health::Health> health = policy.accepts_missing_pods ? std::nullopt : ask_pods(action, stop, cursor, cluster, note);
  if (health && health->is_pending) return wait_for_server("The servers have not answered yet");

  std::vector<std::string>& order = stop.candidates;
  if (stop.is_in_order) order.resize(1);
  for (const Value& pod : pods) {
    if (!stop.is_in_order && metadata_text(pod, "uid") == annotation_text(pods.front(), kStoppingAnnotation))
      order.insert(order.begin(), pod_name(pod));
  }
  const auto obstacle = [&](const std::string& name) {
    return health ? why_needed(*health, name, action.preconditions.ensemble_size.value_or(0)) : "";
  };
  const auto spare = std::ranges::find(order, "", obstacle);
  if (spare == order.end()) return wait_for_server(obstacle(order.front()));

  const Value& pod = *std::ranges::find(pods, *spare, pod_name);
  Outcome out = stop_pod(action, pod, cluster);
  if (out.verdict != Verdict::write) return out;
  out.detail = std::move(note);
  const Value mark = with_preconditions(pods.front(), annotation_patch(kStoppingAnnotation, metadata_text(pod, "uid")), true);
  if (pods.size() > 1) out.writes.insert(out.writes.begin(), {Write::Verb::patch, pods.front(), mark});
  return out;
}

// A precondition that tolerates a broken pod has already decided that this write is the fix.
Outcome check_servers(const Action& action, Cursor& cursor, Cluster& cluster, const Policy& policy) {
  if (!action.preconditions.asks_servers || policy.accepts_missing_pods) return {};
  ReadyPodStop all;
  add_required_pods(action, cluster, all.pods);
  std::string note;
  const auto health = std::ranges::all_of(all.pods, is_pod_ready) ? ask_pods(action, all, cursor, cluster, note) : std::nullopt;
  std::string reason = health ? why_needed(*health, action.object.kind == "Pod" ? action.object.name : "", 0) : "";
  return reason.empty() ? Outcome() : wait_for_server(std::move(reason));
}

}  // namespace pvg::execution

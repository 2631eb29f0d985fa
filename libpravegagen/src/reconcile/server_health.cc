#include "reconcile/server_health.h"

#include <algorithm>
#include <map>
#include <string>
#include <utility>
#include <vector>

#include "commands/status.h"
#include "model/checksum.h"
#include "operations/live_fields.h"
#include "status/server_report.h"
#include "text/trim.h"

namespace pvg::reconcile {

namespace {

void observe_into(const ComparedObject& object, ObservedObjects& objects) {
  if (observe_answer(object, objects)) return;
  if (std::optional<ObservedObject> observed = observed_object(object)) objects.insert_or_assign(object_key(object), std::move(*observed));
}

// The log of a segment store also explains why its pod is not ready.
std::vector<health::Server> queried_servers(const ClusterName& cluster, const std::vector<ComparedObject>& live,
                                            const ObservedObjects& objects) {
  std::vector<health::Server> out;
  for (const ComparedObject& pod : live) {
    const bool is_running = at(pod.tree, "status").text_at("phase") == "Running" && !is_being_deleted(pod.tree) && !is_stuck(pod.tree);
    const bool can_answer = is_pod_ready(pod.tree) || (is_running && queried_component(cluster) == Component::segment_store);
    const auto found = pod.kind == "Pod" && can_answer ? objects.find(object_key(pod)) : objects.end();
    if (found == objects.end() || !found->second.pod || found->second.cluster.name != cluster.name) continue;
    if (found->second.component == queried_component(cluster))
      out.push_back({pod.name, std::string(at(pod.tree, "spec").text_at("subdomain"))});
  }
  return out;
}

// Without any answer, the pods alone must not decide, so that Ready means the same for a client that cannot query the servers.
Value serving_condition(const Writes& writes, bool has_answers, const std::string& problem) {
  Value out = Value::map({{"type", "Serving"},
                          {"status", !has_answers || !writes.proceed ? "Unknown"
                                     : *writes.proceed               ? "True"
                                                                     : "False"}});
  if (out.text_at("status") == "True") return out;
  const bool is_known = out.text_at("status") == "False";
  out.set("reason", is_known ? writes.reason : "NoAnswer");
  out.set("message", is_known          ? writes.message
                     : problem.empty() ? "Some servers have not answered"
                                       : "Cannot query the servers: " + problem);
  return out;
}

}  // namespace

Value::List update_health(GroupPass& pass, const Run& run) {
  constexpr std::int64_t kSecondsToKeep = 50;
  constexpr std::int64_t kSecondsToKeepFailure = 10;
  const std::vector<ComparedObject>& live = pass.own ? *pass.own : pass.live;
  std::string pods;
  for (const ComparedObject& pod : live) {
    if (pod.kind == "Pod" && is_pod_ready(pod.tree)) pods += metadata_text(pod.tree, "uid");
  }
  pods = checksum(pods + pass.input_digest);
  const std::int64_t now = observation_of(pass).now;
  const std::int64_t age = now - integer_at(pass.health, {"time"});
  if (pass.health.text_at("pods") == pods && age >= 0 && age < (stops_writes(pass.health) ? kSecondsToKeepFailure : kSecondsToKeep))
    return {};

  ObservedObjects objects;
  for (const ComparedObject& object : live) observe_into(object, objects);
  Snapshot queries;
  const auto ask = [&](const health::Query& query) { return pass.space.answers.query(pass.space.name, query, queries); };
  std::map<std::string, std::string> problems;
  bool has_answers = false;
  for (const GroupMember& member : pass.group) {
    const Value& resource = member.resource;
    const ClusterName cluster{std::string(resource.text_at("kind")), std::string(pass.space.name),
                              std::string(metadata_text(resource, "name"))};
    const health::Health health = ask_servers(queried_component(cluster), queried_servers(cluster, live, objects), ask);
    has_answers = has_answers || health.is_reachable;
    problems[resource_title(resource)] = health.problem;
    for (const Value& document : health_documents(cluster, health)) {
      const ObjectRef name = reference_of(document);
      observe_into({name.api_version, name.kind, name.namespace_, name.name, nullptr, document}, objects);
    }
  }
  if (!queries.missing.empty()) return std::move(queries.missing);
  Value resources;
  for (const ClusterStatus& status : cluster_statuses(objects, workloads_of(run))) {
    const std::string title = concat({status.cluster.kind, "/", status.cluster.name});
    resources.set(title, serving_condition(status.writes, has_answers, problems[title]));
  }
  pass.health = Value::map({{"time", now}, {"pods", pods}, {"resources", std::move(resources)}});
  pass.has_queried_servers = true;
  return {};
}

bool stops_writes(const Value& health) {
  return std::ranges::any_of(members(at(health, "resources")), [](const Member& one) { return one.value.text_at("status") == "False"; });
}

}  // namespace pvg::reconcile

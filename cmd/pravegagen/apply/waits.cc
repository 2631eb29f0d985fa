#include "apply/waits.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <utility>
#include <vector>

#include "text/trim.h"

namespace cli {

namespace {

using pvg::Value;

// Without --timeout, a wait for pods fails after this long without progress.
constexpr std::chrono::minutes kStallLimit(30);

struct Wait {
  std::function<std::string()> state;        // Returns what is missing, or an empty string when the wait is over.
  std::function<std::string()> reason = {};  // Explains a state that lasts. It costs another kubectl call.
  bool has_stall_limit = true;
};

void poll_until_done(Session& session, const Wait& wait) {
  using Clock = Session::Clock;
  constexpr std::chrono::milliseconds kShortestPause(200);
  constexpr std::chrono::seconds kLongestPause(5);
  constexpr std::chrono::seconds kReasonDelay(15);
  std::string previous;
  Clock::time_point changed_at;
  for (std::string state = wait.state(); !state.empty(); state = wait.state()) {
    if (std::exchange(previous, state) != state) changed_at = Clock::now();
    const Clock::duration unchanged = Clock::now() - changed_at;
    const std::string reason = wait.reason && unchanged >= kReasonDelay ? wait.reason() : std::string();
    session.display().set_detail(reason.empty() ? state : state + "; " + reason);
    if (wait.has_stall_limit && !session.has_timeout() && unchanged >= kStallLimit) {
      throw Stopped(kDifferences, "no progress for " + duration_text(kStallLimit) + "; run 'pravegagen status' to find the cause");
    }
    session.sleep(std::clamp<Clock::duration>(unchanged / 4, kShortestPause, kLongestPause));
  }
}

const Value& condition_of(const Value& object, std::string_view type) {
  static const Value kNoCondition;
  for (const Value& condition : items(at(object, {"status", "conditions"}))) {
    if (condition.text_at("type") == type) return condition;
  }
  return kNoCondition;
}

bool is_condition_true(const Value& object, std::string_view type) { return condition_of(object, type).text_at("status") == "True"; }

// Returns a reason such as "ImagePullBackOff", or an empty string if the pod is ready or its containers are running.
std::string pod_problem(const Value& pod) {
  const Value& scheduled = condition_of(pod, "PodScheduled");
  if (scheduled.text_at("status") == "False") return pvg::concat({scheduled.text_at("reason"), ": ", scheduled.text_at("message")});
  for (const std::string_view list : {"initContainerStatuses", "containerStatuses"}) {
    for (const Value& container : items(at(pod, {"status", list}))) {
      const std::string_view reason = at(container, {"state", "waiting"}).text_at("reason");
      if (!reason.empty()) return std::string(reason);
    }
  }
  return {};
}

// Returns the first problem of the pods of a workload or Job.
std::string first_pod_problem(const Target& owner, const Value& object) {
  const std::string selector = pvg::join(label_arguments(at(object, {"spec", "selector", "matchLabels"})), ",");
  if (selector.empty()) return {};
  for (const Value& pod : owner.session.get(owner.namespace_, {"Pod", "-l", selector})) {
    const std::string problem = pod_problem(pod);
    if (!problem.empty()) return pvg::concat({at(pod, "metadata").text_at("name"), ": ", problem});
  }
  return {};
}

std::string pod_count_text(std::int64_t count, std::int64_t total, std::string_view state) {
  return pvg::concat({"Pods ", state, ": ", std::to_string(count), " of ", std::to_string(total)});
}

std::string observation_state(const Value& workload) {
  const bool is_observed = integer_at(workload, {"status", "observedGeneration"}) >= integer_at(workload, {"metadata", "generation"});
  return is_observed ? "" : "Kubernetes has not started to roll out the change";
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

std::string missing_pod_state(const Target& set, const Value& object, std::int64_t replicas, bool requires_all) {
  const char* missing_pods = std::getenv("MISSING_PODS");
  if (missing_pods != nullptr && std::string_view(missing_pods) == "accepted") return {};
  if (replicas == 0 || (!requires_all && integer_at(object, {"status", "readyReplicas"}) == 0)) return {};
  const std::string_view latest = at(object, "status").text_at("updateRevision");
  const bool is_rolling = !requires_all && latest != at(object, "status").text_at("currentRevision");
  Session::Words names;
  for (std::int64_t i = 0; i < replicas; ++i) names.push_back(set.pod(i).argument());
  const std::vector<Value> pods = set.session.get(set.namespace_, std::move(names));
  for (std::int64_t i = 0; i < replicas; ++i) {
    const std::string name = set.pod(i).name;
    const auto counts = [&](const Value& pod) {
      return at(pod, "metadata").text_at("name") == name && (is_pod_ready(pod) || (is_rolling && pod_revision(pod) == latest));
    };
    if (std::ranges::none_of(pods, counts)) {
      return "Pod " + name + " is not ready. If this change is the fix, run again with the environment variable MISSING_PODS=accepted";
    }
  }
  return {};
}

// A condition that refers to an earlier generation does not describe the latest change.
std::string ready_condition_state(const Target& target, const Value& object) {
  const Value& ready = condition_of(object, "Ready");
  const std::int64_t generation = integer_at(ready, {"observedGeneration"});
  const bool is_current = generation == 0 || generation >= integer_at(object, {"metadata", "generation"});
  return is_current && ready.text_at("status") == "True" ? std::string() : target.title() + " is not ready";
}

std::string job_state(const Target& job, const Value& object) {
  if (is_condition_true(object, "Complete")) return {};
  if (!is_condition_true(object, "Failed")) return "The Job has not finished";
  job.session.display().print_output(job.session.attempt(job.namespace_, {"logs", job.argument(), "--tail=20"}).output);
  throw Stopped(kBlocked, job.title() + " failed");
}

}  // namespace

void wait_for_condition(const Target& target, const Value& action) {
  const std::string_view until = action.text_at("until");
  if (until == "deleted") {
    wait_until_deleted(target);
    return;
  }
  if (until == "Ready" && target.kind == "Pod") {
    wait_until_pod_is_ready(target);
    return;
  }
  const std::int64_t replicas = integer_at(action, {"replicas"});
  Value object;
  const auto state = [&]() -> std::string {
    object = target.get();
    if (until == "Complete") return job_state(target, object);
    if (until == "rolledOut") return rollout_state(object);
    if (until == "noneMissing") return missing_pod_state(target, object, replicas, at(action, "strict") == Value(true));
    if (until == "Ready") return ready_condition_state(target, object);
    const std::string_view counted = until == "readyReplicas" ? "ready" : until == "updatedReplicas" ? "up-to-date" : "running";
    if (counted == "running" && until != "replicas") throw std::logic_error("unknown wait condition " + std::string(until));
    const std::int64_t count = integer_at(object, {"status", until});
    return count == replicas ? observation_state(object) : pod_count_text(count, replicas, counted);
  };
  // A Job that re-replicates ledgers can run for many hours.
  poll_until_done(target.session, {state, [&] { return first_pod_problem(target, object); }, until != "Complete"});
}

void wait_until_deleted(Target target) {
  const auto state = [&]() -> std::string {
    const Value object = target.find();
    if (object.is_null()) return {};
    target.uid = at(object, "metadata").text_at("uid");
    return target.title() + " still exists";
  };
  poll_until_done(target.session, {state});
}

void wait_until_pod_is_ready(const Target& pod) {
  Value object;
  const auto state = [&] {
    object = pod.find();
    return is_pod_ready(object) ? std::string() : pod.title() + " is not ready";
  };
  poll_until_done(pod.session, {state, [&] { return pod_problem(object); }});
}

std::string latest_revision(const Target& set) {
  Value object;
  const auto state = [&] {
    object = set.get();
    return observation_state(object);
  };
  poll_until_done(set.session, {state});
  return std::string(at(object, "status").text_at("updateRevision"));
}

bool is_pod_ready(const Value& pod) { return is_condition_true(pod, "Ready") && !is_being_deleted(pod); }

std::string_view pod_revision(const Value& pod) { return at(pod, {"metadata", "labels"}).text_at("controller-revision-hash"); }

}  // namespace cli

#include "apply/waits.h"

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <utility>
#include <vector>

#include "program/metadata.h"
#include "text/trim.h"

namespace cli {

namespace {

using pvg::condition_of;
using pvg::is_condition_true;
using pvg::Value;
using pvg::reconcile::observation_state;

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

std::string condition_state(const Target& target, const Value& object, const Value& action) {
  if (action.find("failed") != nullptr && is_condition_true(object, action.text_at("failed"))) {
    target.session.display().print_output(target.session.attempt(target.namespace_, {"logs", target.argument(), "--tail=20"}).output);
    throw Stopped(kBlocked, target.title() + " failed");
  }
  const bool awaits_pods = action.text_at("until") == "noneMissing";
  const char* missing_pods = std::getenv("MISSING_PODS");
  if (awaits_pods && missing_pods != nullptr && std::string_view(missing_pods) == "accepted") return {};
  std::string state = pvg::reconcile::unmet_condition(action, object, [&] {
    Session::Words names;
    for (std::int64_t i = 0; i < integer_at(action, {"replicas"}); ++i) names.push_back(target.pod(i).argument());
    return target.session.get(target.namespace_, std::move(names));
  });
  if (!awaits_pods || state.empty()) return state;
  return state + ". If this change is the fix, run again with the environment variable MISSING_PODS=accepted";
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
  Value object;
  const auto state = [&] {
    object = target.get();
    return condition_state(target, object, action);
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

}  // namespace cli

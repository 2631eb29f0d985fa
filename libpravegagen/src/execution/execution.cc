#include "execution/execution.h"

#include <algorithm>
#include <utility>

#include "live/views.h"
#include "operations/action_json.h"
#include "text/trim.h"

namespace pvg::execution {

Execution::Execution(const Value& saved)
    : cursor_{.next_ordinal = std::max(std::int64_t{0}, integer_at(saved, {"nextOrdinal"})),
              .restart_record = std::string(saved.text_at("restartRecord")),
              .pods = {std::string(saved.text_at("stoppedPod"))}},
      seen_states_(items(at(saved, "seenStates"))),
      progressed_at_(integer_at(saved, {"progressedAt"})),
      worked_at_(integer_at(saved, {"workedAt"})) {
  cursor_.pods.logs = {members(at(saved, "reportedStores")), members(at(saved, "offlineContainers")), integer_at(saved, {"watchedSince"})};
  cursor_.pods.ready_digest = saved.text_at("readyDigest");
  cursor_.pods.ready_since = std::max(std::int64_t{0}, integer_at(saved, {"readySince"}));
  for (const Value& name : items(at(saved, "ignoredPods"))) {
    if (name.is_string()) cursor_.pods.ignored.push_back(name.string());
  }
  for (const Value& task : items(at(saved, "tasks"))) {
    if (!add(at(task, "stage"), task)) return;
  }
}

Value Execution::saved() const {
  Value::List list;
  for (const Task& task : tasks_) {
    list.push_back(action_value(task.action));
    list.back().set("stage", task.stage);
  }
  Value::List ignored;
  for (const std::string& name : cursor_.pods.ignored) ignored.emplace_back(name);
  return Value::map({{"tasks", std::move(list)},
                     {"nextOrdinal", cursor_.next_ordinal},
                     {"stoppedPod", cursor_.pods.stopped},
                     {"ignoredPods", std::move(ignored)},
                     {"readyDigest", cursor_.pods.ready_digest},
                     {"readySince", cursor_.pods.ready_since},
                     {"reportedStores", members(cursor_.pods.logs.reported)},
                     {"offlineContainers", members(cursor_.pods.logs.offline)},
                     {"watchedSince", cursor_.pods.logs.watched_since},
                     {"restartRecord", cursor_.restart_record},
                     {"seenStates", seen_states_},
                     {"progressedAt", progressed_at_},
                     {"workedAt", worked_at_}});
}

bool Execution::add(const Value& stage, const Value& action) {
  std::optional<Action> typed = action_from(action);
  if (!typed || !stage.is_map()) {
    tasks_.clear();
    return false;
  }
  tasks_.push_back({stage, std::move(*typed)});
  return true;
}

void Execution::start(const Stages& plan) {
  tasks_.clear();
  cursor_ = {.pods = cursor_.pods};
  std::int64_t number = 0;
  for (const Stage& one : plan.stages) {
    Value stage = Value::map({{"number", ++number}, {"title", one.title}, {"component", one.component}, {"risk", risk_text(one.risk)}});
    if (one.is_replacement) stage.set("replacement", true);
    for (const auto* actions : {&one.actions, &one.gates}) {
      for (const Action& action : *actions) tasks_.push_back({stage, action});
    }
  }
}

bool Execution::has_replacement() const { return std::ranges::any_of(tasks_, is_replacement, &Task::stage); }

Outcome Execution::advance(Cluster& cluster, const Policy& policy, std::int64_t now) {
  Action& action = tasks_.front().action;
  const bool precedes_restart = std::ranges::any_of(tasks_, [&](const Task& later) {
    const ObjectRef& object = later.action.object;
    return later.action.is<op::Restart>() && object.title() == action.object.title() && object.namespace_ == action.object.namespace_;
  });
  cursor_.pods.logs.now = now;
  Outcome out = perform(action, precedes_restart, cursor_, cluster, policy);
  if (out.verdict == Verdict::wait) limit_wait(out, policy, now);
  if (out.verdict == Verdict::write) {
    seen_states_ = {};
    cursor_.pods.logs.watched_since = 0;
  }
  if (out.verdict != Verdict::finished && (out.verdict != Verdict::write || out.repeats)) return out;
  auto end = tasks_.begin() + 1;
  while (cursor_.skips_stage && end != tasks_.end() && end->stage == tasks_.front().stage) ++end;
  tasks_.erase(tasks_.begin(), end);
  cursor_ = {.pods = cursor_.pods};
  if (tasks_.empty()) seen_states_ = {};
  return out;
}

// A Job that copies ledgers can run for many hours, and it fails by itself if it makes no progress.
void Execution::limit_wait(Outcome& outcome, const Policy& policy, std::int64_t now) {
  const Action& action = tasks_.front().action;
  if (const Value state = action.object.title() + outcome.detail; std::ranges::count(std::as_const(seen_states_), state) == 0) {
    seen_states_.push_back(state);
    progressed_at_ = now;
  }
  const auto* job = std::get_if<op::AwaitJob>(&action.operation);
  if (outcome.is_working && job != nullptr && now - progressed_at_ < job->timeout_seconds) worked_at_ = now;
  const bool is_overdue = outcome.is_working && worked_at_ != now;
  outcome.idle_seconds = now - (is_overdue ? progressed_at_ : std::max(progressed_at_, worked_at_));
  // A pod that is down can be starting, for example after its fix. A client without a clock cannot give it time.
  constexpr std::int64_t kSecondsToStart = 120;
  if (!outcome.optional_pod.empty() && (now == 0 || outcome.idle_seconds >= kSecondsToStart)) {
    cursor_.pods.ignored.push_back(outcome.optional_pod);
    progressed_at_ = now;
    return;
  }
  if (policy.stall_seconds > 0 && outcome.idle_seconds >= policy.stall_seconds) outcome.verdict = Verdict::stalled;
}

}  // namespace pvg::execution

#include "reconcile/next_step.h"

#include <array>
#include <utility>

#include "reconcile/conditions.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::reconcile {

NextStep incomplete_step(Snapshot snapshot) {
  if (!snapshot.missing.empty()) return {.state = State::read, .reads = std::move(snapshot.missing)};
  return {.state = snapshot.is_forbidden ? State::blocked : State::wait, .reason = "ReadFailed", .message = std::move(snapshot.failure)};
}

std::optional<NextStep> continue_plan(Value& progress, const std::vector<ComparedObject>& live, bool accepts_missing_pods, std::int64_t now,
                                      Verdict& verdict) {
  Value::List actions = items(at(progress, "actions"));
  Outcome outcome = advance(actions, live, accepts_missing_pods);
  verdict = outcome.verdict;
  if (verdict == Verdict::finished || verdict == Verdict::outdated) {
    progress.erase("actions");
    return std::nullopt;
  }
  NextStep step{.state = State::write, .reason = "Updating", .message = std::string(outcome.action.text_at("what"))};
  step.components.emplace_back(outcome.action.text_at("component"));
  for (const Value& action : actions) step.components.emplace_back(action.text_at("component"));
  if (verdict == Verdict::failed) {
    step.state = State::blocked;
    step.reason = "JobFailed";
    step.message = outcome.detail;
  } else if (verdict == Verdict::wait) {
    step.state = State::wait;
    step.message += ". " + outcome.detail;
    if (progress.text_at("waiting") != step.message) progress.set("since", now);
    // A Job that copies ledgers can run for many hours.
    if (outcome.action.text_at("until") != "Complete") step.waited_seconds = now - integer_at(progress, {"since"});
  }
  progress.set("waiting", step.message);
  progress.set("actions", std::move(actions));
  step.writes = std::move(outcome.writes);
  step.action = std::move(outcome.action);
  return step;
}

Value step_value(NextStep step) {
  constexpr auto kStates = std::to_array<std::string_view>({"read", "write", "wait", "done", "blocked"});
  Value out = Value::map({{"state", kStates.at(static_cast<std::size_t>(step.state))}});
  const auto set = [&](std::string_view key, Value value) {
    if (!value.empty() && !(value == Value(""))) out.set(key, std::move(value));
  };
  set("origin", step.origin);
  set("title", at(step.action, "title"));
  set("risk", at(step.action, "risk"));
  set("message", std::move(step.message));
  set("reads", std::move(step.reads));
  set("writes", std::move(step.writes));
  set("events", std::move(step.events));
  if (!step.progress.empty()) set("progress", compact_json(step.progress));
  set("blockers", at(step.plan, "blockers"));
  set("plan", std::move(step.plan));
  return out;
}

std::optional<std::int64_t> seconds_of(std::string_view time) {
  constexpr std::string_view kForm = "0000-00-00T00:00:00Z";
  if (time.size() != kForm.size()) return std::nullopt;
  std::array<std::int64_t, 7> parts{};
  std::size_t part = 0;
  for (std::size_t i = 0; i < kForm.size(); ++i) {
    if (kForm[i] == '0' ? time[i] < '0' || time[i] > '9' : time[i] != kForm[i]) return std::nullopt;
    if (kForm[i] != '0') ++part;
    if (kForm[i] == '0') parts.at(part) = parts.at(part) * 10 + (time[i] - '0');
  }
  // With years that start in March, the leap day is the last day of a year.
  const std::int64_t year = parts[0] - (parts[1] <= 2 ? 1 : 0);
  const std::int64_t days = year * 365 + year / 4 - year / 100 + year / 400 + (153 * ((parts[1] + 9) % 12) + 2) / 5 + parts[2] - 719469;
  return ((days * 24 + parts[3]) * 60 + parts[4]) * 60 + parts[5];
}

}  // namespace pvg::reconcile

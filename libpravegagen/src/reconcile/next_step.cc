#include "reconcile/next_step.h"

#include <array>
#include <chrono>
#include <utility>

#include "compare/workload_change.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "reconcile/resource_groups.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::reconcile {

NextStep incomplete_step(Snapshot snapshot) {
  if (!snapshot.missing.empty()) return {.state = State::read, .reads = std::move(snapshot.missing)};
  return {.state = snapshot.is_forbidden ? State::blocked : State::wait, .reason = "ReadFailed", .message = std::move(snapshot.failure)};
}

Value shortfalls_of(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live) {
  const ObjectIndex index(live);
  Value out;
  for (const ComparedObject& object : rendered) {
    const ComparedObject* same = index.find(object);
    const bool is_miscounted = same != nullptr && is_workload(object) && replicas_of(object) && replicas_of(*same) != replicas_of(object);
    if (!is_miscounted && (same != nullptr || object.kind == "Job")) continue;
    out.set(resource_title(object.node->origin->root),
            title_of(object) + (is_miscounted ? " does not have the replica count of the spec" : " is missing"));
  }
  return out;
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
  if (step.is_stalled) out.set("stalled", true);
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
  std::array<int, 7> parts{};
  std::size_t part = 0;
  for (std::size_t i = 0; i < kForm.size(); ++i) {
    if (kForm[i] == '0' ? time[i] < '0' || time[i] > '9' : time[i] != kForm[i]) return std::nullopt;
    if (kForm[i] != '0') ++part;
    if (kForm[i] == '0') parts.at(part) = parts.at(part) * 10 + (time[i] - '0');
  }
  const std::chrono::year_month_day date = std::chrono::year(parts[0]) / parts[1] / parts[2];
  if (!date.ok() || parts[3] > 23 || parts[4] > 59 || parts[5] > 60) return std::nullopt;
  const std::int64_t days = std::chrono::sys_days(date).time_since_epoch().count();
  return ((days * 24 + parts[3]) * 60 + parts[4]) * 60 + parts[5];
}

}  // namespace pvg::reconcile

#include "apply/run_stages.h"

#include <algorithm>
#include <chrono>
#include <stdexcept>
#include <utility>

#include "apply/transport.h"
#include "io/platform.h"
#include "operations/live_fields.h"
#include "plan/sync_tool.h"
#include "text/trim.h"

namespace cli {

namespace {

using pvg::execution::Execution;
using pvg::execution::Outcome;

class TaskRunner {
 public:
  TaskRunner(Session& session, const pvg::execution::Policy& policy, pvg::execution::KnownContent& known,
             pvg::execution::RevertDetector& reverts)
      : session_(session), transport_(session), policy_(policy), known_(known), reverts_(reverts) {}

  // Returns when the current task is complete.
  void run(Execution& plan) {
    using pvg::execution::Verdict;
    const pvg::Action action = plan.tasks().front().action;
    for (const std::size_t remaining = plan.tasks().size(); plan.tasks().size() == remaining;) {
      if (const std::string reverted = reverts_.first_reverted(transport_); !reverted.empty()) {
        throw Stopped(kDifferences,
                      "another program has reverted or changed " + reverted + "; pause the automated sync of Argo CD or Flux");
      }
      Execution attempt = plan;
      const auto now = std::chrono::duration_cast<std::chrono::seconds>(Session::Clock::now().time_since_epoch());
      const Outcome outcome = attempt.advance(transport_, policy_, now.count());
      if (outcome.verdict != Verdict::wait && outcome.verdict != Verdict::stalled) obstacle_.clear();
      has_way_out_ = outcome.awaits_missing_pod;
      switch (outcome.verdict) {
        case Verdict::finished: break;
        case Verdict::write:
          if (!send(outcome)) continue;
          break;
        case Verdict::wait: pause(action, outcome); break;
        case Verdict::stalled:
          if (detail_ != outcome.detail) obstacle_ = outcome.detail;
          throw Stopped(kDifferences, "no progress for " + duration_text(std::chrono::seconds(outcome.idle_seconds)));
        case Verdict::failed:
          session_.display().print_output(
              session_.attempt(action.object.namespace_, {"logs", kubectl_argument(action.object), "--tail=20"}).output);
          throw Stopped(kBlocked, outcome.detail);
        case Verdict::rejected: throw Stopped(kCannotReadOrWrite, outcome.detail);
        case Verdict::outdated: throw Stopped(kDifferences, outcome.detail);
      }
      plan = std::move(attempt);
    }
  }

  // Describes the wait that a timeout or a signal has ended, and how to continue.
  [[nodiscard]] std::string advice() const {
    if (obstacle_.empty()) return "To continue, run the same command again.";
    const std::string cause = "The plan was waiting: " + pvg::masked_message(obstacle_) + "\nRun 'pravegagen status' to find the cause. ";
    return cause + (has_way_out_ ? "To continue without fixing it, run the same command with --accept=missing-pods."
                                 : "To continue after you have fixed it, run the same command again.");
  }

 private:
  // A write can conflict with a controller, so the executor decides again a few times.
  bool send(const Outcome& outcome) {
    constexpr int kAttempts = 8;
    if (!outcome.detail.empty() && !std::exchange(has_warned_, true)) session_.display().print_output(outcome.detail + "\n");
    Session::Reply reply = transport_.send(outcome.writes);
    if (reply.failure && ++failures_ < kAttempts) {
      session_.sleep(failures_ * std::chrono::milliseconds(200));
      return false;
    }
    session_.display().print_output(reply.errors);
    if (reply.failure) throw Stopped(kCannotReadOrWrite, *reply.failure);
    failures_ = 0;
    const pvg::Value stored = parse_json(std::move(reply.output));
    known_.record(outcome.writes.front(), stored);
    if (pvg::is_sync_manager(outcome.writes.front().field_manager) || reverts_.is_active()) reverts_.watch(stored);
    return true;
  }

  void pause(const pvg::Action& action, const Outcome& outcome) {
    constexpr std::chrono::milliseconds kShortestPause(200);
    constexpr std::chrono::seconds kLongestPause(5);
    constexpr std::chrono::seconds kDiagnosisDelay(15);
    constexpr std::chrono::seconds kRejectionLimit(60);
    constexpr std::chrono::seconds kAdviceDelay(90);  // A healthy pod needs up to this long to start.
    const Session::Clock::time_point now = Session::Clock::now();
    if (std::exchange(detail_, outcome.detail) != outcome.detail) changed_at_ = now;
    const auto events = [&](const std::string& selector) { return transport_.events(action.object.namespace_, selector); };
    pvg::execution::Obstacle obstacle;
    if (now - changed_at_ >= kDiagnosisDelay && !outcome.is_working) obstacle = find_obstacle(action, transport_, events);
    if (!obstacle.needs_user) unobstructed_at_ = now;
    obstacle_ = pvg::concat({outcome.detail, obstacle.reason.empty() ? "" : "; ", obstacle.reason});
    if (now - unobstructed_at_ >= kRejectionLimit && outcome.optional_pod.empty())
      throw Stopped(kBlocked, action.object.title() + " is blocked: " + obstacle.reason);
    const bool lasts = outcome.awaits_missing_pod && now - changed_at_ >= kAdviceDelay;
    session_.display().set_detail(obstacle_ + (lasts ? ". To continue without it, run again with --accept=missing-pods" : ""));
    session_.sleep(std::clamp<Session::Clock::duration>((now - changed_at_) / 4, kShortestPause, kLongestPause));
  }

  Session& session_;
  Transport transport_;
  const pvg::execution::Policy& policy_;
  pvg::execution::KnownContent& known_;
  pvg::execution::RevertDetector& reverts_;
  int failures_ = 0;
  bool has_warned_ = false;
  std::string detail_;
  std::string obstacle_;      // The current wait and its cause.
  bool has_way_out_ = false;  // missing-pods would end it.
  Session::Clock::time_point changed_at_;
  Session::Clock::time_point unobstructed_at_;
};

}  // namespace

pvg::Risk risk_of_stage(const pvg::Value& stage) {
  using pvg::Risk;
  for (const Risk risk : {Risk::none, Risk::rolling, Risk::disruptive, Risk::irreversible}) {
    if (stage.text_at("risk") == risk_text(risk)) return risk;
  }
  return Risk::data_loss;
}

std::string stage_heading(const pvg::Value& stage) {
  const std::string impact =
      impact_label(risk_of_stage(stage), stage.find("irreversible") != nullptr, stage.find("pausesClients") != nullptr);
  return pvg::concat({stage.text_at("title"), " [", impact, "]"});
}

Execution execution_of(const pvg::Value& plan) {
  Execution out;
  if (!out.start(plan)) throw std::logic_error("the plan contains an unknown operation");
  return out;
}

void run_stages(Session& session, const pvg::Value& plan, pvg::execution::Policy policy, pvg::execution::KnownContent& known,
                PlanEvents events) {
  policy.updates_unchanged = true;
  if (session.has_timeout()) policy.stall_seconds = 0;
  pvg::execution::RevertDetector reverts;
  std::string previous;
  for (Execution execution = execution_of(plan); !execution.tasks().empty();) {
    if (events.after_replacement && !execution.has_replacement()) std::exchange(events.after_replacement, {})();
    const pvg::Value stage = execution.tasks().front().stage;
    const std::string position = std::to_string(integer_at(stage, {"number"})) + " of " + std::to_string(items(at(plan, "stages")).size());
    if (std::exchange(previous, position) != position) session.display().begin_stage("Stage " + position + ": " + stage_heading(stage));
    session.display().begin_step(execution.tasks().front().action.what);
    TaskRunner runner(session, policy, known, reverts);
    const auto run_task = [&] {
      runner.run(execution);
      return kSuccess;
    };
    const auto name_stage = [&](const std::exception& problem) -> std::optional<int> {
      const auto* stop = dynamic_cast<const Stopped*>(&problem);
      if (stop == nullptr) return std::nullopt;
      session.display().end_step(false);
      // The WebAssembly build stores the new exception in place of the old one.
      const ExitCode code = stop->code();
      const std::string message = "stopped in stage " + position + ": " + stop->what() + "\n" + runner.advice() +
                                  (at(stage, "rollback").empty() ? "" : " To roll back this stage, first revert its change in the input.");
      if (events.on_broken_pod && execution.awaits_stopped_pod() && !has_caught_signal()) events.on_broken_pod();
      throw Stopped(code, message);
    };
    static_cast<void>(exit_code_of(run_task, name_stage));
    session.display().end_step(true);
  }
}

}  // namespace cli

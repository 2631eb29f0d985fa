#include "apply/run_plan.h"

#include <fcntl.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <functional>
#include <optional>
#include <string>
#include <utility>

#include "apply/hook.h"
#include "apply/run_stages.h"
#include "apply/session.h"
#include "apply/transport.h"
#include "cli/messages.h"
#include "cli/print_result.h"
#include "cli/request.h"
#include "execution/pod_stop.h"
#include "execution/writes.h"
#include "io/admission.h"
#include "io/inputs.h"
#include "io/old_state.h"
#include "io/platform.h"
#include "operations/stages.h"
#include "plan/sync_tool.h"
#include "printers/stage_text.h"
#include "text/printable.h"
#include "text/trim.h"

namespace cli {

namespace {

using pvg::Risk;
using pvg::Value;

// Unlike the output of `plan`, this text omits the shell commands and the rollback steps, which apply does not run.
std::string plan_outline(const Value& plan, bool is_hook) {
  std::string out = at(plan, "stages").empty() ? "No changes are needed.\n" : "";
  std::string summary = "\nSummary:\n";
  std::size_t number = 0;
  for (const Value& stage : items(at(plan, "stages"))) {
    const std::string heading = std::to_string(++number) + ". " + pvg::printable(stage_heading(stage)) + "\n";
    out += "\n" + heading;
    summary += "  " + heading;
    for (const Value& note : items(at(stage, "notes"))) out += "  Note: " + pvg::printable(note.string()) + "\n";
    for (const std::string_view list : {"actions", "gates"}) {
      for (const Value& action : items(at(stage, list))) out += "  " + pvg::printable(action.text_at("what")) + "\n";
    }
  }
  for (const Value& note : items(at(plan, "notes"))) {
    if (!is_hook || note.string() != pause_note(pvg::Tool::argocd)) out += "\nNote: " + pvg::printable(note.string()) + "\n";
  }
  return number == 0 ? out : out + summary + "\n";
}

// Returns the descriptor from which the user's answer can be read, or -1. If the input was piped, that is the controlling terminal.
int keyboard_of(const Arguments& arguments) {
  if (is_terminal(STDIN_FILENO)) return STDIN_FILENO;
  const bool is_piped = arguments.operands.empty() || std::ranges::count(arguments.operands, "-") > 0;
  if (!is_piped || !is_terminal(STDERR_FILENO)) return -1;
  static const int terminal = open("/dev/tty", O_RDONLY | O_CLOEXEC);
  return is_terminal(terminal) ? terminal : -1;
}

// Returns the most serious effect of the plan, or an empty string.
std::string effect_of(const Value& plan, Risk highest) {
  const auto has_flag = [&](std::string_view key) {
    return std::ranges::any_of(items(at(plan, "stages")), [&](const Value& stage) { return stage.find(key) != nullptr; });
  };
  if (highest == Risk::data_loss) return "permanently deletes data";
  if (highest == Risk::irreversible || has_flag("irreversible")) return "cannot be undone";
  if (highest != Risk::none) return highest == Risk::rolling ? "restarts pods" : "is disruptive";
  return has_flag("pausesClients") ? "briefly pauses clients" : "";
}

// Returns whether the user was asked. Throws Stopped unless the plan may run.
bool confirm_plan(const Value& plan, const Arguments& arguments) {
  Risk highest = Risk::none;
  for (const Value& stage : items(at(plan, "stages"))) highest = std::max(highest, risk_of_stage(stage));
  const std::string effect = effect_of(plan, highest);
  if (effect.empty() || arguments.has("yes")) return false;
  const int keyboard = keyboard_of(arguments);
  if (keyboard < 0 && highest == Risk::none) {
    print_note("warning: the plan " + effect + "; it runs without confirmation, because there is no terminal and it stops no pod");
    return false;
  }
  if (keyboard < 0) {
    throw Stopped(kDifferences,
                  "nothing was changed: the plan " + effect + ", and there is no terminal to ask for confirmation; to confirm, pass --yes");
  }
  const bool needs_word = highest == Risk::data_loss;
  print_messages("This plan " + effect + (needs_word ? ". To continue, type 'yes': " : ". Continue? [y/N] "));
  std::string line;
  for (char c = 0; read(keyboard, &c, 1) == 1 && c != '\n';) line += c;
  const std::string answer = pvg::lower_case(pvg::trim(line));
  if (answer != "yes" && (needs_word || answer != "y")) throw Stopped(kDifferences, "nothing was changed: the plan was not confirmed");
  return true;
}

std::string namespaces_text(const std::vector<Value>& reads, const Session& session) {
  std::vector<std::string> names;
  for (const Value& read : reads) {
    std::string name = read.find("namespace") == nullptr ? session.default_namespace() : std::string(read.text_at("namespace"));
    if (name.empty()) name = "of this pod";
    if (read.find("name") == nullptr && std::ranges::count(names, name) == 0) names.push_back(std::move(name));
  }
  return (names.size() == 1 ? "namespace " : "namespaces ") + pvg::join(names, ", ");
}

void reject_operator_cluster(std::string_view origin) {
  if (origin != "upstream" && origin != "operator") return;
  throw Stopped(kDifferences, pvg::concat({"nothing was changed: an operator manages this cluster and would undo the changes; ",
                                           origin == "upstream" ? "to take over the cluster, see 'pravegagen adopt --help'"
                                                                : "edit the custom resources in the cluster instead"}));
}

pvg::execution::Policy policy_for(const Request& request, bool is_hook) {
  pvg::execution::Policy policy;
  policy.accepts_missing_pods = std::ranges::count(request.options.accepted, pvg::kAcceptMissingPods) > 0;
  // Argo CD sees a revert only when it retries the hook. A retry could delete the new volumes of a replaced pod that starts slowly,
  // and with missing-pods, it would not wait for the pod that was stopped last.
  if (is_hook && request.options.replace.empty() && !policy.accepts_missing_pods) policy.stall_seconds = std::int64_t{3} * 60;
  return policy;
}

// A user must know before the confirmation that a plan runs without some of its checks.
void print_readiness_notices(Session& session, const Value& plan) {
  const pvg::execution::Execution execution = execution_of(plan);
  Transport cluster(session);
  std::vector<std::string> asked;
  for (const pvg::execution::Task& task : execution.tasks()) {
    const std::string key = pvg::concat({task.action.object.namespace_, "/", task.stage.text_at("component")});
    if (!task.action.preconditions.asks_servers || std::ranges::count(asked, key) > 0) continue;
    asked.push_back(key);
    if (const std::string notice = readiness_notice(task.action, cluster); !notice.empty())
      print_note("warning: " + pvg::masked_message(notice));
  }
}

int check_replacements(Session& session, const Value& plan) {
  const pvg::execution::Execution execution = execution_of(plan);
  for (const pvg::execution::Task& task : execution.tasks()) {
    const pvg::Action& action = task.action;
    if (action.preconditions.dry_run.is_null()) continue;
    const std::string problem = Transport(session).dry_run(action.object.namespace_, action.preconditions.dry_run).value_or("");
    if (!problem.empty()) throw Stopped(kCannotReadOrWrite, "the API server rejects an object that the plan would recreate: " + problem);
  }
  print_messages("This was a dry run. Nothing was changed.\n");
  return kSuccess;
}

// The cluster works without the records on its PVCs, so a failure is only reported.
void write_records(Session& session, const Value& plan) {
  for (const Value& action : items(at(plan, "records"))) {
    Value claim = at(action, "object");
    claim.set("metadata", at(action, "object"));
    const pvg::execution::Write write{pvg::execution::Write::Verb::patch, claim, with_preconditions(claim, at(action, "patch"), false)};
    if (const Session::Reply reply = Transport(session).send({write}); reply.failure) {
      print_note(pvg::concat({"cannot update the record on ", reference_of(claim).title(), ": ", pvg::trim(reply.errors)}));
      return;
    }
  }
}

// Returns the plan that the live objects still need.
using Replan = std::function<Value()>;

int run_confirmed(Session& session, const Value& plan, const Inputs& live, const pvg::execution::Policy& policy, const Replan& replan,
                  const PlanEvents& events) {
  if (at(plan, "stages").empty()) {
    write_records(session, plan);
    return kSuccess;
  }
  pvg::execution::KnownContent known;
  for (const std::string& text : live.texts) known.record(parse_json(text));
  catch_signals();
  run_stages(session, plan, policy, known, events);
  // Only waits follow the confirmed plan. Any other remaining work needs a new confirmation.
  while (replan) {
    Transport cluster(session);
    const Value rest = replan();
    const Value::List& blockers = items(at(rest, "blockers"));
    if (!blockers.empty()) {
      throw Stopped(kDifferences, pvg::concat({"all stages have run, but the cluster does not match the input: ",
                                               blockers.front().text_at("object"), ": ", blockers.front().text_at("message")}));
    }
    const std::string changed = known.first_changed(execution_of(rest).tasks(), cluster);
    if (!changed.empty()) {
      throw Stopped(kDifferences, "all stages have run, but another program has changed " + changed +
                                      " in the meantime\nTo continue, run the same command again.");
    }
    const pvg::Stages waits = waits_for_failed_pods(execution_of(rest).tasks(), cluster);
    if (waits.stages.empty() || policy.accepts_missing_pods) {
      write_records(session, rest);
      break;
    }
    run_stages(session, stages_value(waits), {.stall_seconds = policy.stall_seconds}, known);
  }
  print_messages("All stages are complete.\n");
  if (policy.accepts_missing_pods) print_note("with missing-pods, some pods can still be down; run 'pravegagen status' to check them");
  return kSuccess;
}

int plan_and_run_inputs(const Arguments& arguments, bool teardown, Session& session, const Inputs& inputs, Request request) {
  const pravegagen::Result result = call("next", request, inputs.list);
  if (!result.ok()) return print_result(result, arguments);
  const std::vector<Value> reads = requested_reads(result);
  const std::string cluster = session.open();
  print_messages(pvg::printable("Using " + cluster + ", " + namespaces_text(reads, session)) + "\n");
  std::optional<Hook> hook;
  if (arguments.has("hook")) hook.emplace(arguments.value("hook"), session, inputs, request);
  const auto get = [&](const std::string& namespace_, std::vector<std::string> words, std::string& output, std::string* errors) {
    return session.run_once(namespace_, std::move(words), output, errors);
  };
  LiveReader reader(get);
  const auto dry_run = [&](const std::string& namespace_, const std::vector<std::string>& words, std::string_view input) {
    return session.attempt(namespace_, words, input).output;
  };
  const auto read_live = [&](const Request& given, Inputs& live) {
    if (Failure failure = reader.answer(reads, given, live); failure || teardown) return failure;
    add_admitted_objects(inputs, given, dry_run, live);
    return reader.read_dependent_objects(inputs, given, live);
  };
  request.format = PVG_FORMAT_JSON;
  const Replan replan = teardown ? Replan() : [&] {
    Request rest = request;
    rest.options.restart = rest.options.replace = {};
    rest.options.strict = false;  // An acknowledgment that is no longer needed causes a warning.
    Inputs live;
    if (const Failure failure = read_live(rest, live)) throw Stopped(kCannotReadOrWrite, *failure);
    const pravegagen::Result planned = call("plan", rest, inputs.list, live.list, pvg::OldState::live);
    if (!planned.output().empty()) return parse_json(std::string(planned.output()));
    print_diagnostics(planned, arguments);
    throw Stopped(kCannotReadOrWrite, "all stages have run, but the result cannot be verified");
  };
  // The cluster can change while the user reads the plan, so a confirmed plan runs only if planning again gives the same result.
  for (std::optional<Value> confirmed;;) {
    Inputs live;
    if (const Failure failure = read_live(request, live)) return io_failure(*failure);
    Request update = request;
    if (teardown) update.options.accepted = {};  // These values belong to the teardown.
    pravegagen::Result planned = call("next", update, inputs.list, live.list);
    if (!planned.ok()) return print_result(planned, arguments);
    const Value step = parse_json(std::string(planned.output()));
    reject_operator_cluster(step.text_at("origin"));
    if (teardown) planned = call("teardown", request, inputs.list, live.list);
    if (!planned.ok()) return print_result(planned, arguments);
    const Value plan = teardown ? parse_json(std::string(planned.output())) : at(step, "plan");
    if (!at(plan, "blockers").empty()) {
      if (hook) throw Stopped(kDifferences, rejection_text(plan));
      request.format = PVG_FORMAT_TEXT;
      return print_result(
          teardown ? call("teardown", request, inputs.list, live.list) : call("plan", request, inputs.list, live.list, pvg::OldState::live),
          arguments);
    }
    if (hook && !request.options.restart.empty()) {
      hook->accept_restarts(plan);
      request.options.restart.clear();
      continue;
    }
    const pvg::execution::Policy policy = policy_for(request, hook.has_value());
    const auto run = [&] {
      PlanEvents events;
      if (hook && !request.options.replace.empty()) events.after_replacement = [&] { hook->record(Hook::Progress::replaced, plan); };
      if (hook && policy.accepts_missing_pods) events.on_broken_pod = [&] { hook->record(Hook::Progress::stopped, plan); };
      if (hook && !at(plan, "accepted").empty()) hook->record(Hook::Progress::started, plan);
      const int code = run_confirmed(session, plan, live, policy, replan, events);
      if (hook) hook->record(Hook::Progress::done, plan);
      return code;
    };
    if (confirmed == plan) return run();
    if (confirmed) {
      print_note("the cluster has changed in the meantime; this is the new plan");
    } else {
      print_diagnostics(planned, arguments);
    }
    if (const Failure failure = write_all(STDOUT_FILENO, plan_outline(plan, hook.has_value()), "<stdout>")) return io_failure(*failure);
    if (!policy.accepts_missing_pods) print_readiness_notices(session, plan);
    if (arguments.has("dry-run")) return check_replacements(session, plan);
    if (!confirm_plan(plan, arguments)) return run();
    confirmed = plan;
    session.restart_timeout();
  }
}

}  // namespace

int plan_and_run(const Arguments& arguments, Goal goal) {
  Display display(wants_color(arguments, STDERR_FILENO));
  Session session(arguments, display);
  Request request = request_of(arguments);
  request.options.requires_environment = goal != Goal::teardown;
  request.options.runs = goal == Goal::teardown;  // The rules for a new input must not prevent the removal of a cluster.
  const char* variable = std::getenv("MISSING_PODS");
  if (variable != nullptr && std::string_view(variable) == "accepted") request.options.accepted.emplace_back(pvg::kAcceptMissingPods);
  Inputs inputs;
  if (const Failure failure = read_inputs(arguments, inputs)) return io_failure(*failure);
  const auto body = [&] { return plan_and_run_inputs(arguments, goal == Goal::teardown, session, inputs, std::move(request)); };
  return exit_code_of(body, [](const std::exception& problem) -> std::optional<int> {
    const auto* stop = dynamic_cast<const Stopped*>(&problem);
    if (stop == nullptr) return std::nullopt;
    print_note(stop->what());
    raise_caught_signal();
    return stop->code();
  });
}

}  // namespace cli

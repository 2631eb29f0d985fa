#include "printers/stage_text.h"

#include <map>
#include <utility>
#include <vector>

#include "operations/acceptance.h"
#include "operations/action_json.h"
#include "printers/bash.h"
#include "text/trim.h"

namespace pvg {

namespace {

void append_actions(std::string& out, std::string_view head, const std::vector<Action>& actions) {
  for (const Action& action : actions) {
    out.append("  ").append(head).append(action.what).append("\n");
    const std::string summary = bash::summary(action);
    if (summary.empty()) continue;
    for (const std::string_view line : split(summary, '\n')) out.append("      ").append(line).append("\n");
  }
}

using FunctionCache = std::map<std::string, std::string>;  // The definitions for each result of Printer::called().

// Returns the lines with which a teardown looks for an unfinished change before it stops anything.
std::string teardown_checks(const Stages& stages, bash::Printer& printer) {
  std::string out;
  for (const Expected& one : stages.expected) {
    if (!one.claim_labels.is_null()) out += printer.command(one) + "\n";
  }
  return out;
}

bool is_first(const Action& action, const Stages& stages) { return &action == stages.stages.front().actions.data(); }

// Each command includes the functions that it calls, so that a program can run it alone.
Value value_of(const std::vector<Action>& actions, const Stages& stages, FunctionCache& cache) {
  Value::List out;
  for (const Action& action : actions) {
    bash::Printer printer;
    std::string command = is_first(action, stages) ? teardown_checks(stages, printer) : "";
    command += printer.command(action);
    std::string& functions = cache[printer.called()];
    if (functions.empty()) functions = printer.functions();
    Value one = action_value(action);
    one.set("command", concat({"{\n", stages.accepts_missing_pods ? "MISSING_PODS=accepted\n" : "", functions, command, "\n}"}));
    out.push_back(std::move(one));
  }
  return out;
}

Value value_of(const std::vector<std::string>& texts) {
  Value::List out;
  for (const std::string& text : texts) out.push_back(Value(text));
  return out;
}

}  // namespace

std::string stages_text(const Stages& stages) {
  std::string out;
  if (!stages.blockers.empty()) out += "Cannot create a plan until these problems are resolved:\n";
  for (const Blocker& blocker : stages.blockers) {
    out.append("  ").append(risk_text(blocker.risk)).append("  ").append(blocker.object.empty() ? "" : blocker.object + ": ");
    out.append(blocker.path).append(blocker.path.empty() ? "" : ": ").append(blocker.message);
    out.append(" [").append(code_text(blocker.code)).append("]\n      Hint: ").append(blocker.hint).append("\n");
    if (blocker.risk == Risk::data_loss) {
      out.append("      If ").append(accept_condition(blocker.code)).append(", pass --accept ").append(blocker.name()).append("\n");
    }
  }
  if (stages.blockers.empty() && stages.stages.empty()) out += "No changes are needed.\n";
  std::string summary = "\nSummary:\n";
  for (std::size_t i = 0; i < stages.stages.size(); ++i) {
    const Stage& stage = stages.stages[i];
    if (!out.empty()) out += "\n";
    const std::string heading = std::to_string(i + 1) + ". " + stage.title + " [" + stage.impact() + "]\n";
    out += heading;
    summary += "  " + heading;
    for (const std::string& note : stage.notes) out += "  Note: " + note + "\n";
    append_actions(out, "", stage.actions);
    append_actions(out, "", stage.gates);
    append_actions(out, "Rollback: ", stage.rollback);
  }
  for (const std::string& note : stages.notes) out += "\nNote: " + note + "\n";
  return stages.stages.size() > 1 ? out + summary : out;
}

void for_each_stage_value(const Stages& stages, const std::function<void(Value)>& visit) {
  FunctionCache cache;
  for (std::size_t i = 0; i < stages.stages.size(); ++i) {
    const Stage& stage = stages.stages[i];
    Value one = Value::map({{"number", static_cast<std::int64_t>(i + 1)},
                            {"title", stage.title},
                            {"component", stage.component},
                            {"risk", risk_text(stage.risk)},
                            {"notes", value_of(stage.notes)},
                            {"actions", value_of(stage.actions, stages, cache)},
                            {"gates", value_of(stage.gates, stages, cache)},
                            {"rollback", value_of(stage.rollback, stages, cache)}});
    if (stage.is_replacement) one.set("replacement", true);
    if (stage.has_irreversible_action()) one.set("irreversible", true);
    if (stage.pauses_clients) one.set("pausesClients", true);
    visit(std::move(one));
  }
}

Value stages_value(const Stages& stages, bool with_stages) {
  Value::List blockers;
  for (const Blocker& blocker : stages.blockers) {
    blockers.push_back(Value::map({{"risk", risk_text(blocker.risk)},
                                   {"code", code_text(blocker.code)},
                                   {"object", blocker.object},
                                   {"path", blocker.path},
                                   {"message", blocker.message},
                                   {"hint", blocker.hint}}));
  }
  Value::List list;
  if (with_stages) for_each_stage_value(stages, [&](Value stage) { list.push_back(std::move(stage)); });
  return Value::map({{"blockers", Value(std::move(blockers))}, {"stages", Value(std::move(list))}, {"notes", value_of(stages.notes)}});
}

}  // namespace pvg

#include "plan/stage_text.h"

#include <utility>
#include <vector>

#include "text/trim.h"

namespace pvg {

namespace {

void append_actions(std::string& out, std::string_view head, const std::vector<Action>& actions) {
  for (const Action& action : actions) {
    out.append("  ").append(head).append(action.what).append("\n");
    if (!action.manifests.empty()) continue;  // the command alone does nothing
    for (const std::string_view line : split(action.shown.empty() ? action.command : action.shown, '\n'))
      out.append("      ").append(line).append("\n");
  }
}

void add_step(const Step& step, Value& out) {
  if (step.operation == Operation::command) return;
  out.set("operation", operation_text(step.operation));
  if (!step.kind.empty()) {
    Value object = Value::map({{"apiVersion", step.api_version}, {"kind", step.kind}});
    for (const auto& [key, text] : {std::pair("namespace", &step.namespace_), std::pair("name", &step.name), std::pair("uid", &step.uid)}) {
      if (!text->empty()) object.set(key, *text);
    }
    out.set("object", std::move(object));
  }
  if (!step.details.is_map()) return;
  for (const Member& detail : step.details.members()) out.set(detail.key, detail.value);
}

Value value_of(const std::vector<Action>& actions) {
  Value::List out;
  for (const Action& action : actions) {
    Value one = Value::map({{"what", action.what}, {"command", action.command}});
    if (!action.manifests.empty()) {
      Value::List manifests;
      for (const Value& manifest : action.manifests) manifests.push_back(manifest);
      one.set("manifests", Value(std::move(manifests)));
    }
    add_step(action.step, one);
    out.push_back(std::move(one));
  }
  return Value(std::move(out));
}

Value value_of(const std::vector<std::string>& texts) {
  Value::List out;
  for (const std::string& text : texts) out.push_back(Value(text));
  return Value(std::move(out));
}

}  // namespace

std::string Blocker::name() const { return code_text(code) + "=" + object; }

std::string_view risk_text(Risk risk) {
  switch (risk) {
    case Risk::none: return "none";
    case Risk::rolling: return "rolling";
    case Risk::disruptive: return "disruptive";
    case Risk::irreversible: return "irreversible";
    case Risk::data_loss: return "data loss";
    case Risk::forbidden: return "forbidden";
  }
  return {};
}

std::string_view risk_label(Risk risk) {
  if (risk == Risk::none) return "no disruption";
  return risk == Risk::rolling ? "rolling update" : risk_text(risk);
}

std::string_view operation_text(Operation operation) {
  switch (operation) {
    case Operation::command: return "command";
    case Operation::apply: return "apply";
    case Operation::change: return "change";
    case Operation::remove: return "delete";
    case Operation::orphan: return "orphan";
    case Operation::scale: return "scale";
    case Operation::patch: return "patch";
    case Operation::label: return "label";
    case Operation::exec: return "exec";
    case Operation::replace_pods: return "replacePods";
    case Operation::remove_broken_pods: return "deleteBrokenPods";
    case Operation::skip_if_gone: return "skipIfGone";
    case Operation::wait: return "wait";
    case Operation::restart: return "restart";
  }
  return {};
}

std::string stages_text(const Stages& stages) {
  std::string out;
  if (!stages.blockers.empty()) out += "Cannot create a plan until these problems are resolved:\n";
  for (const Blocker& blocker : stages.blockers) {
    out.append("  ").append(risk_text(blocker.risk)).append("  ").append(blocker.object.empty() ? "" : blocker.object + ": ");
    out.append(blocker.path).append(blocker.path.empty() ? "" : ": ").append(blocker.message);
    out.append(" [").append(code_text(blocker.code)).append("]\n      Hint: ").append(blocker.hint).append("\n");
    if (blocker.risk == Risk::data_loss) {
      out.append("      If you have already migrated the data, or accept losing it, pass --accept ").append(blocker.name()).append("\n");
    }
  }
  if (stages.blockers.empty() && stages.stages.empty()) out += "No changes are needed.\n";
  for (std::size_t i = 0; i < stages.stages.size(); ++i) {
    const Stage& stage = stages.stages[i];
    if (!out.empty()) out += "\n";
    out += std::to_string(i + 1) + ". " + stage.title + " [" + std::string(risk_label(stage.risk)) + "]\n";
    for (const std::string& note : stage.notes) out += "  Note: " + note + "\n";
    append_actions(out, "", stage.actions);
    append_actions(out, "", stage.gates);
    append_actions(out, "Rollback: ", stage.rollback);
  }
  for (const std::string& note : stages.notes) out += "\nNote: " + note + "\n";
  return out;
}

Value stages_value(const Stages& stages) {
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
  for (std::size_t i = 0; i < stages.stages.size(); ++i) {
    const Stage& stage = stages.stages[i];
    list.push_back(Value::map({{"number", static_cast<std::int64_t>(i + 1)},
                               {"title", stage.title},
                               {"component", stage.component},
                               {"risk", risk_text(stage.risk)},
                               {"notes", value_of(stage.notes)},
                               {"actions", value_of(stage.actions)},
                               {"gates", value_of(stage.gates)},
                               {"rollback", value_of(stage.rollback)}}));
  }
  return Value::map({{"blockers", Value(std::move(blockers))}, {"stages", Value(std::move(list))}, {"notes", value_of(stages.notes)}});
}

}  // namespace pvg

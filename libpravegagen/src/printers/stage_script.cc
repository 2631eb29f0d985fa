#include "printers/stage_script.h"

#include "model/scripts.h"
#include "printers/bash.h"
#include "text/printable.h"
#include "text/trim.h"
#include "value/sink.h"
#include "value/yaml_writer.h"

namespace pvg {

namespace {

// Its directives are written "#shellcheck", without a space, so that the build keeps them for users who lint the generated script.
constexpr std::string_view kScriptPreamble =
#include "shell/plan-preamble.sh.inc"
    ;

constexpr std::string_view kScriptMain =
#include "shell/plan-main.sh.inc"
    ;

class ScriptPrinter {
 public:
  ScriptPrinter(const Stages& stages, bool is_workflow) : stages_(stages), is_workflow_(is_workflow) {}

  // Call it last, because it defines only the functions that the commands have used.
  [[nodiscard]] std::string preamble() const {
    return concat({kScriptPreamble, stages_.accepts_missing_pods ? "MISSING_PODS=accepted\n" : "", "\n", printer_.functions()});
  }

  std::string expectations() {
    std::string out;
    for (const Expected& one : stages_.expected) out += printer_.command(one) + "\n";
    return out;
  }

  std::string commands(const std::vector<Action>& actions) {
    std::string out;
    for (const Action& action : actions) {
      const op::Manifests* manifests = action.manifests();
      out += concat({"say ", scripts::quoted(action.what), "\n", printer_.command(action),
                     manifests == nullptr ? "" : here_document(manifests->objects), "\n"});
    }
    return out;
  }

 private:
  [[nodiscard]] std::string here_document(const Value::List& manifests) const {
    std::string text = "\n";
    if (is_workflow_) {
      text += bash::json_without_variables(Value::map({{"apiVersion", "v1"}, {"kind", "List"}, {"items", manifests}})) + "\n";
    } else {
      for (const Value& manifest : manifests) {
        if (text.size() > 1) text += "---\n";
        YamlWriter writer(text);
        write_value(writer, manifest);
      }
    }
    std::string delimiter = "END_OF_MANIFESTS";
    while (text.find("\n" + delimiter + "\n") != std::string::npos) delimiter += "_";
    return concat({" <<'", delimiter, "'", text, delimiter});
  }

  const Stages& stages_;
  bool is_workflow_;
  bash::Printer printer_;
};

}  // namespace

std::string workflow_script(const Stages& stages, const Stage& stage) {
  ScriptPrinter printer(stages, true);
  const std::string body = concat(
      {&stage == &stages.stages.front() ? printer.expectations() : "", printer.commands(stage.actions), printer.commands(stage.gates)});
  return printer.preamble() + body;
}

std::string stages_script(const Stages& stages, std::string_view purpose) {
  constexpr std::string_view kUsage =
      "# Usage: bash SCRIPT [--yes CLUSTER] [--from STAGE | --back STAGE]\n#   --yes CLUSTER  Confirm that the data of CLUSTER may be "
      "deleted, without a prompt.\n#   --from STAGE   Resume at this stage.\n#   --back STAGE   Roll back this stage only.\n# Set "
      "KUBECTL_FLAGS to pass flags, such as --context, to every kubectl command.\n";
  ScriptPrinter printer(stages, false);
  std::string notes;
  for (const std::string& note : stages.notes) notes += "# Note: " + printable(note) + "\n";
  std::string shown_notes;
  for (const std::string& note : stages.notes) shown_notes += "say " + scripts::quoted("Note: " + printable(note)) + "\n";
  std::string claims;
  for (const Stage& stage : stages.stages) {
    for (const Action& action : stage.actions) claims += stage.risk == Risk::data_loss ? bash::deleted_claims(action) : "";
  }
  if (!claims.empty())
    shown_notes += "say 'This plan deletes these PVCs if they belong to the cluster:'\n{\n" + claims + "} | sort -u >&2\n";
  std::string titles;
  std::string functions = "look() {\n:\n" + printer.expectations() + shown_notes + "}\n";
  std::string last_loss = "0";
  for (std::size_t i = 0; i < stages.stages.size(); ++i) {
    const Stage& stage = stages.stages[i];
    const std::string number = std::to_string(i + 1);
    if (stage.risk == Risk::data_loss) last_loss = number;
    titles += "  " + scripts::quoted(concat({stage.title, " [", stage.impact(), "]"})) + "\n";
    std::string body;
    for (const std::string& note : stage.notes) body += "say " + scripts::quoted("Note: " + note) + "\n";
    body += concat({printer.commands(stage.actions), printer.commands(stage.gates)});
    functions += concat(
        {"\nstage_", number, "() {\n", body.empty() ? ":\n" : body, "}\n\nback_", number, "() {\n",
         stage.rollback.empty() ? "echo 'This stage cannot be rolled back.' >&2\nexit 1\n" : printer.commands(stage.rollback), "}\n"});
  }
  return concat({"#!/usr/bin/env bash\n# ", purpose, "\n", kUsage, notes,
                 "#shellcheck disable=SC2034,SC2317,SC2329 # The shared functions are called indirectly.\n", printer.preamble(),
                 "\nstages=", std::to_string(stages.stages.size()), "\nloss=", last_loss, "\nclusters=", scripts::quoted(stages.clusters),
                 "\ntitles=(\n", titles, ")\n\n", functions, "\n", kScriptMain});
}

}  // namespace pvg

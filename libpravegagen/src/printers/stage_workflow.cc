#include "printers/stage_workflow.h"

#include <algorithm>
#include <functional>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <tuple>
#include <utility>
#include <vector>

#include "model/job_pod.h"
#include "model/scripts.h"
#include "printers/stage_script.h"
#include "text/printable.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

// Argo rejects a larger Workflow (workflow/packer). It copies no template of the Workflow itself into the status, but it adds a compressed
// record for each step, and the API server adds metadata.
constexpr std::size_t kWorkflowBytes = (1024 - 16) << 10;
constexpr std::size_t kStatusBytesPerStep = 512;
// Argo passes the template of a step in an environment variable, which Linux limits to 128 KiB. Argo 3.6 can use a ConfigMap instead, but
// its default role may not create one (workflow/controller/workflowpod.go). The reserve is for the fields other than the script.
constexpr std::size_t kStepBytes = (128 - 4) << 10;

// Go writes some characters as escapes of six bytes, including two that start with the byte E2.
std::size_t go_json_size(const Value& value) {
  const std::string json = compact_json(value);
  const auto is_escaped = [](char c) { return c == '<' || c == '>' || c == '&' || c == '\xE2'; };
  return json.size() + 5 * static_cast<std::size_t>(std::ranges::count_if(json, is_escaped));
}

// Argo evaluates "{{", and the kubelet evaluates "$$" and "$(" in the variable that contains the script. A command has these only inside
// single quotes, so an empty pair of quotes can separate them.
std::string without_variables(std::string_view text, std::string_view separator = "''") {
  std::string out;
  for (const char c : text) {
    if ((out.ends_with('{') && c == '{') || (out.ends_with('$') && (c == '$' || c == '('))) out += separator;
    out += c;
  }
  return out;
}

// The Jobs of two pods differ only in an ordinal, and a rollout writes its pod template with two update strategies. This cuts a manifest
// at those places. No part starts after a "{", which would join the braces of a parameter.
std::vector<std::string_view> manifest_parts(std::string_view text) {
  std::vector<std::string_view> out;
  for (std::size_t i = 0; i < text.size(); ++i) {
    const std::string_view head = text.substr(0, i);
    const std::size_t end = text[i] == '-' ? text.find_first_not_of("0123456789", i + 1) : i + 1;
    const bool is_ordinal = end > i + 1 && text.find_first_of("-\"\\", end) == end;
    if (!is_ordinal && !head.ends_with("\"template\"") && !head.ends_with("\"updateStrategy\"")) continue;
    out.insert(out.end(), {head, text.substr(i, end - i)});
    text.remove_prefix(end);
    i = 0;
  }
  out.push_back(text);
  return out;
}

std::string manifest_input(const Action& action) {
  const op::Manifests* manifests = action.manifests();
  if (manifests == nullptr) return {};
  const Value list = Value::map({{"apiVersion", "v1"}, {"kind", "List"}, {"items", manifests->objects}});
  return " <<<" + without_variables(scripts::quoted(compact_json(list)));
}

// Returns the actions and the gates. A large list of manifests is applied one by one, so that it can be spread over several steps.
std::vector<Action> small_actions(const Stage& stage) {
  std::vector<Action> out;
  for (const Action& action : stage.actions) {
    const auto* apply = std::get_if<op::Apply>(&action.operation);
    if (apply == nullptr || go_json_size(apply->manifests.objects) < kStepBytes / 2) {
      out.push_back(action);
      continue;
    }
    for (const Value& manifest : apply->manifests.objects) {
      Action& single = out.emplace_back(action);
      single.what = "Apply " + reference_of(manifest).title();
      std::get<op::Apply>(single.operation).manifests.objects = {manifest};
    }
  }
  out.insert(out.end(), stage.gates.begin(), stage.gates.end());
  return out;
}

// Keeps large binary files of ConfigMaps, such as the agent's JAR, out of the templates. The Workflow contains each file once, as an
// annotation of its pods, and a step reads it from a downward API volume.
class AnnotatedFiles {
 public:
  // Replaces each large file in the result of manifest_input() with a bash variable, and returns the commands that set the variables.
  std::string extract(const Action& action, std::string& input) {
    const op::Manifests* manifests = action.manifests();
    if (manifests == nullptr) return {};
    std::string commands;
    for (const Value& manifest : manifests->objects) {
      for (const Member& file : members(at(manifest, "binaryData"))) {
        const std::string name = file.value.is_string() ? store(file.value.string()) : "";
        if (name.empty()) continue;
        const std::string_view text = file.value.string();
        const std::size_t start = input.find(concat({"\"", text, "\""}));
        if (start == std::string::npos) continue;
        input.replace(start + 1, text.size(), concat({"'\"$", name, "\"'"}));
        // The file is empty if a user or a webhook has removed the annotation.
        commands += concat({name, "=$(cat ", kDirectory, "/", name, ")\n"});
        commands += concat({"[ ${#", name, "} = ", std::to_string(text.size()), " ] || { say 'The annotation ", key_of(name),
                            " of this pod is missing or was changed, so the step cannot continue.'; exit 1; }\n"});
      }
    }
    return commands;
  }

  [[nodiscard]] static Value mounts() { return Value::list({Value::map({{"name", kVolume}, {"mountPath", kDirectory}})}); }

  // Argo adds the volume only to the pods that mount it.
  void add_to(Value& spec, Value& pod_metadata) const {
    if (texts_.empty()) return;
    Value annotations = Value(Value::Map());
    Value::List sources;
    for (std::size_t i = 0; i < texts_.size(); ++i) {
      const std::string key = key_of(name_of(i));
      annotations.set(key, texts_[i]);
      const Value field = Value::map({{"fieldPath", concat({"metadata.annotations['", key, "']"})}});
      sources.push_back(Value::map({{"path", name_of(i)}, {"fieldRef", field}}));
    }
    pod_metadata.set("annotations", std::move(annotations));
    spec.set("volumes", Value::list({Value::map({{"name", kVolume}, {"downwardAPI", Value::map({{"items", std::move(sources)}})}})}));
  }

 private:
  static constexpr std::string_view kDirectory = "/etc/pravegagen-files";
  static constexpr std::string_view kVolume = "pravegagen-files";
  // A smaller file fits into a step together with the functions that apply it.
  static constexpr std::size_t kSmallestFileBytes = 96 << 10;
  // Kubernetes limits all annotations of a pod to 256 KiB. The reserve is for the annotations of Argo and of webhooks.
  static constexpr std::size_t kAllFilesBytes = (256 - 16) << 10;

  static std::string name_of(std::size_t index) { return "file_" + std::to_string(index + 1); }
  static std::string key_of(std::string_view name) { return concat({"pravegagen.io/", name}); }

  // Returns the name of the file, or an empty text if the file stays in its manifest. Base64 needs no escapes in JSON, bash or Argo.
  std::string store(std::string_view text) {
    const auto found = std::ranges::find(texts_, text);
    if (found != texts_.end()) return name_of(static_cast<std::size_t>(found - texts_.begin()));
    if (text.size() < kSmallestFileBytes || bytes_ + text.size() > kAllFilesBytes || !is_plain_base64(text)) return {};
    bytes_ += text.size();
    texts_.emplace_back(text);
    return name_of(texts_.size() - 1);
  }

  static bool is_plain_base64(std::string_view text) {
    return text.find_first_not_of("ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/=") == std::string_view::npos;
  }

  std::vector<std::string> texts_;
  std::size_t bytes_ = 0;
};

// Consecutive commands of a stage.
struct WorkflowStep {
  std::string source = {};
  std::size_t bytes = 0;              // The size after Argo has replaced the parameters.
  std::optional<Action> action = {};  // The first action.
  bash::Printer printer = {};         // It has printed only these actions.
  bool reads_files = false;           // It needs the volume of AnnotatedFiles.
};

// Builds the Workflow in three passes: it finds the repeated parts of the manifests, prints the commands, and packs them into steps.
class WorkflowPrinter {
 public:
  WorkflowPrinter(const Stages& stages, const Platform& platform) : stages_(stages) {
    for (const Stage& stage : stages.stages) count_parts(stage);
    std::vector<std::vector<WorkflowStep>> units;
    for (const Stage& stage : stages.stages) units.push_back(units_of(stage));
    const Value functions = script_preamble(stages, printer_);
    add_common_metadata(platform, workflow);
    const Value labels = at(workflow, {"metadata", "labels"});
    function_bytes_ = go_json_size(functions);
    label_bytes_ = go_json_size(labels);
    for (std::size_t i = 0; i < units.size(); ++i) add_stage("stage-" + std::to_string(i + 1), stages.stages[i], units[i]);
    const std::size_t status_bytes = steps_.size() * kStatusBytesPerStep;
    workflow.set("spec", spec(platform, labels, functions));
    stored_bytes = go_json_size(workflow) + status_bytes;
  }

  Value workflow = Value::map(
      {{"apiVersion", "argoproj.io/v1alpha1"}, {"kind", "Workflow"}, {"metadata", Value::map({{"generateName", "pravegagen-"}})}});
  std::size_t stored_bytes = 0;
  WorkflowStep largest;

 private:
  // Argo quotes a parameter with strconv.Quote, whose result is not valid JSON for some other characters.
  static bool is_worth_sharing(std::string_view part) {
    constexpr std::size_t kShortestPart = 400;
    return part.size() >= kShortestPart && std::ranges::all_of(part, [](char c) { return c >= ' ' && c <= '~'; });
  }

  void count_parts(const Stage& stage) {
    for (const Action& action : small_actions(stage)) {
      const std::string input = manifest_input(action);
      for (const std::string_view part : manifest_parts(input)) {
        if (is_worth_sharing(part)) ++parts_[std::string(part)].count;
      }
    }
  }

  std::string with_parameters(std::string_view input) {
    std::string out;
    for (const std::string_view part : manifest_parts(input)) {
      const auto found = parts_.find(part);
      const bool is_shared = found != parts_.end() && found->second.count > 1;
      if (is_shared && found->second.parameter.empty()) {
        found->second.parameter = "text-" + std::to_string(shared_.size() + 1);
        shared_.push_back(Value::map({{"name", found->second.parameter}, {"value", part}}));
      }
      out += is_shared ? concat({"{{workflow.parameters.", found->second.parameter, "}}"}) : std::string(part);
    }
    return out;
  }

  // The commands of a unit must run in one step: SkipIfGone ends its step, and a finished Job is deleted after a few minutes.
  std::vector<WorkflowStep> units_of(const Stage& stage) {
    std::vector<WorkflowStep> out;
    const auto add = [&](std::string_view command, const std::optional<Action>& action = {}, bool continues_unit = false) {
      if (!continues_unit || out.empty()) out.push_back({.action = action});
      std::string input = action ? manifest_input(*action) : "";
      const std::string reads = action ? files_.extract(*action, input) : "";
      const std::string text = reads + without_variables(trim(command));
      out.back().source += concat({text, with_parameters(input), "\n"});
      out.back().bytes += go_json_size(text + input);
      if (!reads.empty()) out.back().reads_files = true;
      if (action) std::ignore = out.back().printer.command(*action);
    };
    if (&stage == &stages_.stages.front()) {
      for (const Expected& one : stages_.expected) add(printer_.command(one));
      for (const std::string& note : stages_.notes) add(bash::say("Note: " + printable(note)));
    }
    for (const std::string& note : stage.notes) add(bash::say("Note: " + note));
    bool can_skip = false;
    for (const Action& action : small_actions(stage)) {
      add(bash::say(action.what) + printer_.command(action), action, can_skip || action.is<op::AwaitJob>());
      can_skip = can_skip || action.is<op::SkipIfGone>();
    }
    return out;
  }

  // The lists of a Workflow's steps run one after the other, so each step has its own list.
  void add_step(const std::string& name, std::string_view template_) {
    steps_.push_back(Value::list({Value::map({{"name", name}, {"template", template_}})}));
  }

  void add_stage(const std::string& name, const Stage& stage, const std::vector<WorkflowStep>& units) {
    const Value metadata = Value::map({{"annotations", Value::map({{"pravegagen.io/stage", without_variables(stage.title, " ")}})}});
    const std::size_t other_bytes = label_bytes_ + go_json_size(metadata);
    std::vector<WorkflowStep> steps;
    bool is_open = false;
    for (const WorkflowStep& unit : units) {
      // A dashboard fits into a step only with the few functions that apply it.
      const bool fits = other_bytes + function_bytes_ + unit.bytes <= kStepBytes;
      if (!fits) {
        const std::string functions = script_preamble(stages_, unit.printer);
        steps.push_back({functions, other_bytes + go_json_size(functions), unit.action});
      } else if (!is_open || steps.back().bytes + unit.bytes > kStepBytes) {
        steps.push_back({"{{workflow.parameters.functions}}\n", other_bytes + function_bytes_, unit.action});
      }
      is_open = fits;
      steps.back().source += unit.source;
      steps.back().bytes += unit.bytes;
      if (unit.reads_files) steps.back().reads_files = true;
    }
    if (stage.risk >= Risk::disruptive) add_step("before-" + name, "let-it-go-on");
    for (std::size_t i = 0; i < steps.size(); ++i) {
      const std::string step = i == 0 ? name : concat({name, "-part-", std::to_string(i + 1)});
      Value script = Value::map({{"image", "{{workflow.parameters.image}}"}, {"command", Value::list({"bash"})}});
      if (steps[i].reads_files) script.set("volumeMounts", AnnotatedFiles::mounts());
      script.set("source", steps[i].source);
      templates_.push_back(Value::map({{"name", step}, {"metadata", metadata}, {"script", script}}));
      add_step(step, step);
      if (steps[i].bytes > largest.bytes) largest = steps[i];
    }
  }

  Value spec(const Platform& platform, const Value& labels, const Value& functions) {
    constexpr std::string_view kImage = "Container image that runs the stages. It must include bash and kubectl.";
    Value::List parameters = {Value::map({{"name", "image"}, {"description", kImage}}),
                              Value::map({{"name", "functions"}, {"value", functions}})};
    for (const Value& one : shared_) parameters.push_back(one);
    templates_.push_back(Value::map({{"name", "stages"}, {"steps", std::move(steps_)}}));
    Value out = Value::map({{"entrypoint", "stages"}, {"arguments", Value::map({{"parameters", std::move(parameters)}})}});
    Value pod_metadata = Value(Value::Map());
    if (!labels.empty()) pod_metadata.set("labels", labels);
    files_.add_to(out, pod_metadata);
    if (!pod_metadata.empty()) out.set("podMetadata", std::move(pod_metadata));
    Value::List secrets;
    for (const std::string& name : platform.pull_secrets) secrets.push_back(Value::map({{"name", name}}));
    if (!secrets.empty()) out.set("imagePullSecrets", std::move(secrets));
    out.set("templates", std::move(templates_));
    return out;
  }

  struct Part {
    int count = 0;
    std::string parameter;
  };

  const Stages& stages_;
  bash::Printer printer_;
  AnnotatedFiles files_;
  std::map<std::string, Part, std::less<>> parts_;
  std::size_t function_bytes_ = 0;
  std::size_t label_bytes_ = 0;
  Value::List shared_;
  Value::List steps_;
  Value::List templates_ = {Value::map({{"name", "let-it-go-on"}, {"suspend", Value(Value::Map())}})};
};

// Returns the name of the custom resource that renders the manifest of the action, or else that of the first resource.
std::optional<Location> resource_location(const std::optional<Action>& action, const Graph& graph) {
  if (graph.nodes.empty()) return std::nullopt;
  const op::Manifests* manifests = action ? action->manifests() : nullptr;
  const std::string title = manifests == nullptr ? "" : reference_of(manifests->objects.front()).title();
  const auto node = std::ranges::find(graph.nodes, title, node_title);
  const Document& resource = *(node == graph.nodes.end() ? graph.nodes.front() : *node).origin;
  return Location{resource.source, at(resource.root, {"metadata", "name"}).span()};
}

std::string size_above(std::size_t bytes, std::size_t limit) {
  return concat({std::to_string((bytes + 1023) >> 10), " KiB, but at most ", std::to_string(limit >> 10), " KiB"});
}

}  // namespace

Value stages_workflow(const Stages& stages, const Platform& platform) { return WorkflowPrinter(stages, platform).workflow; }

void check_workflow_size(const Stages& stages, const Platform& platform, const Graph& graph, Diagnostics& diagnostics) {
  const WorkflowPrinter printed(stages, platform);
  const WorkflowStep& step = printed.largest;
  Diagnostic problem;
  problem.code = Code::too_large;
  problem.hint = "use `-o script` or `pravegagen apply`";
  if (step.bytes > kStepBytes) {
    problem.message = concat({"the step \"", step.action ? step.action->what : "", "\" needs ", size_above(step.bytes, kStepBytes),
                              " fit into a step of a Workflow, so Argo could not start it"});
  } else if (printed.stored_bytes > kWorkflowBytes) {
    problem.message =
        concat({"the Workflow needs ", size_above(printed.stored_bytes, kWorkflowBytes), " are available, so Argo could not store it"});
    problem.hint += ", or generate one Workflow for each deployment or for each part of the change";
  } else {
    return;
  }
  problem.location = resource_location(step.action, graph);
  diagnostics.add(std::move(problem));
}

}  // namespace pvg

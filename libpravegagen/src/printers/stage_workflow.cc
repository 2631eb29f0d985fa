#include "printers/stage_workflow.h"

#include <string>
#include <string_view>
#include <utility>

#include "model/job_pod.h"
#include "printers/stage_script.h"

namespace pvg {

namespace {

constexpr std::string_view kImage = "{{workflow.parameters.image}}";

// One step of its own: the lists of a Workflow's steps run one after the other, what is in one list side by side.
Value step(const std::string& name, std::string_view template_) {
  return Value::list({Value::map({{"name", name}, {"template", template_}})});
}

Value stage_template(const std::string& name, const Stage& stage, const Stages& stages) {
  const Value notes = Value::map({{"annotations", Value::map({{"pravegagen.io/stage", stage.title}})}});
  const Value script = Value::map({{"image", kImage}, {"command", Value::list({"bash"})}, {"source", workflow_script(stages, stage)}});
  return Value::map({{"name", name}, {"metadata", notes}, {"script", script}});
}

}  // namespace

Value stages_workflow(const Stages& stages, const Platform& platform) {
  Value::List steps;
  Value::List templates;
  templates.push_back(Value::map({{"name", "let-it-go-on"}, {"suspend", Value(Value::Map())}}));
  for (std::size_t i = 0; i < stages.stages.size(); ++i) {
    const Stage& stage = stages.stages[i];
    const std::string name = "stage-" + std::to_string(i + 1);
    if (stage.risk >= Risk::disruptive) steps.push_back(step("before-" + name, "let-it-go-on"));
    steps.push_back(step(name, name));
    // The first step sees what there is; a workflow that is tried again goes on after the steps that are through.
    templates.push_back(stage_template(name, stage, stages));
  }
  templates.push_back(Value::map({{"name", "stages"}, {"steps", Value(std::move(steps))}}));
  const Value image =
      Value::map({{"name", "image"}, {"description", "Container image that runs the stages. It must include bash and kubectl."}});
  Value spec = Value::map({{"entrypoint", "stages"}, {"arguments", Value::map({{"parameters", Value::list({image})}})}});
  Value workflow = Value::map(
      {{"apiVersion", "argoproj.io/v1alpha1"}, {"kind", "Workflow"}, {"metadata", Value::map({{"generateName", "pravegagen-"}})}});
  add_common_metadata(platform, workflow);
  if (const Value& labels = at(workflow, {"metadata", "labels"}); !labels.empty())
    spec.set("podMetadata", Value::map({{"labels", labels}}));
  Value::List secrets;
  for (const std::string& name : platform.pull_secrets) secrets.push_back(Value::map({{"name", name}}));
  if (!secrets.empty()) spec.set("imagePullSecrets", Value(std::move(secrets)));
  spec.set("templates", Value(std::move(templates)));
  workflow.set("spec", std::move(spec));
  return workflow;
}

}  // namespace pvg

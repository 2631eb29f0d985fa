// The action `reconcile`: reads the custom resources of one namespace, and collects the step of each group.
#include <algorithm>
#include <set>
#include <utility>

#include "operations/live_fields.h"
#include "program/kinds.h"
#include "program/settings.h"
#include "reconcile/group_pass.h"
#include "reconcile/group_step.h"
#include "reconcile/next.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg::reconcile {

namespace {

// The fields of the namespace's RenderConfig replace those of the default one.
void read_config(const std::vector<Source>& sources, std::size_t input_count, const std::vector<ComparedObject>& objects,
                 NamespaceState& space, Diagnostics& diagnostics) {
  std::vector<Document> documents;
  for (std::size_t i = 0; i < input_count; ++i) read_with_settings(sources[i], static_cast<std::uint32_t>(i), documents, diagnostics);
  std::vector<std::string> names;
  for (const ComparedObject& object : objects) {
    if (!is_render_config(object.tree)) continue;
    names.push_back(object.name);
    documents.push_back({0, 0, object.tree, {}});
  }
  for (const Document& document : documents) {
    if (!is_render_config(document.root)) continue;
    for (const Member& field : members(at(document.root, "spec"))) space.config.set(field.key, field.value);
  }
  for (const std::string_view decided_by_operator : {"for", "namespace", "owner", "ownerReferences"})
    space.config.erase(decided_by_operator);
  if (names.size() > 1) space.config_problem = "The namespace has several RenderConfigs (" + join(names, ", ") + "). Merge them into one";
}

Value namespace_steps(const std::vector<Source>& sources, std::size_t input_count, const std::string& name, std::string_view now,
                      Diagnostics& diagnostics) {
  Answers answers(sources, input_count, diagnostics);
  Snapshot snapshot;
  for (const KnownKind& known : {kZookeeperCluster, kBookkeeperCluster, kPravegaCluster}) {
    answers.read({api_version_of(known), known.kind, name}, snapshot);
  }
  std::vector<Value> resources;
  for (const ComparedObject& object : std::exchange(snapshot.objects, {})) {
    const bool has_finalizer = has_data_finalizer(object.tree) || has_claims_finalizer(object.tree) || has_upstream_finalizer(object.tree);
    if (has_finalizer || !is_being_deleted(object.tree)) resources.push_back(object.tree);
  }
  if (!resources.empty()) {
    answers.read({kRenderConfigVersion, kRenderConfigKind, name}, snapshot);
    answers.read({"v1", "Namespace", {}, name, Tolerate::not_found_or_forbidden}, snapshot);
    for (const std::string_view kind : {"StatefulSet", "Deployment"})
      answers.read({"apps/v1", kind, name, {}, Tolerate::nothing}, snapshot);
    for (const std::string_view kind : {"Service", "PersistentVolumeClaim"})
      answers.read({"v1", kind, name, {}, Tolerate::nothing}, snapshot);
    std::set<std::string> variables;
    for (const Value& resource : resources) variables.emplace(variables_name(resource));
    answers.select_config_maps(std::move(variables));
    answers.read_config_maps(name, {}, snapshot);
    answers.read_pods(name, snapshot);
  }
  Value::List reads = snapshot.missing;
  Value::List steps;
  bool is_idle = true;
  const auto add = [&](const std::string& id, NextStep step) {
    is_idle = is_idle && step.is_idle;
    for (const Value& request : step.reads) {
      if (std::ranges::count(std::as_const(reads), request) == 0) reads.push_back(request);
    }
    step.plan = {};
    steps.push_back(step_value(std::move(step)));
    steps.back().set("id", id);
  };
  if (!reads.empty()) return Value::map({{"reads", std::move(reads)}});
  if (!snapshot.is_complete()) {
    add("Namespace/" + name, incomplete_step(std::move(snapshot)));
    return Value::map({{"steps", std::move(steps)}});
  }
  const auto is_deleted_namespace = [](const ComparedObject& object) {
    return object.kind == "Namespace" && is_being_deleted(object.tree);
  };
  NamespaceState space{answers,         name, now, Value(Value::Map()), {}, std::ranges::any_of(snapshot.objects, is_deleted_namespace),
                       snapshot.objects};
  read_config(sources, input_count, snapshot.objects, space, diagnostics);
  for (const ResourceGroup& group : resource_groups(resources, space.config.text_at("clusterDomain")))
    add(group_id(group), group_step(group, space));
  if (!reads.empty()) return Value::map({{"reads", std::move(reads)}});
  if (steps.empty()) return Value::Map();
  Value out = Value::map({{"steps", std::move(steps)}});
  if (is_idle) out.set("idle", true);
  return out;
}

}  // namespace

}  // namespace pvg::reconcile

namespace pvg {

CompileResult reconcile_namespace(const std::vector<Source>& sources, std::size_t input_count, const CompileOptions& options,
                                  std::string_view now) {
  CompileResult result;
  result.output = compact_json(reconcile::namespace_steps(sources, input_count, options.default_namespace, now, result.diagnostics)) + "\n";
  finalize_diagnostics(options, result.diagnostics);
  return result;
}

}  // namespace pvg

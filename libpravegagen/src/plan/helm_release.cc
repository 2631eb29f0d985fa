#include "plan/helm_release.h"

#include <algorithm>
#include <string_view>

#include "operations/steps.h"
#include "program/metadata.h"

namespace pvg {

namespace {

constexpr std::string_view kHelmReleaseName = "meta.helm.sh/release-name";
constexpr std::string_view kHelmReleaseNamespace = "meta.helm.sh/release-namespace";

// Returns null for the plan's own Jobs and temporary objects, which belong to no release.
const ComparedObject* rendered_object_of(const Value& manifest, const RolloutInput& input) {
  for (const auto* objects : {&input.after, &input.done_jobs, &input.before}) {
    for (const ComparedObject& object : *objects) {
      if (object.kind == manifest.text_at("kind") && object.name == metadata_text(manifest, "name")) return &object;
    }
  }
  return nullptr;
}

// Returns an existing ConfigMap whose annotations name the release, preferably one of the same custom resource. A plan never recreates a
// ConfigMap, and deletes it only in its last stage.
const ComparedObject* release_source_of(const ComparedObject& object, const RolloutInput& input) {
  const ComparedObject* source = nullptr;
  const Value& labels = at(object.tree, {"metadata", "labels"});
  for (const ComparedObject& one : input.before) {
    if (one.kind != "ConfigMap") continue;
    const auto has_same = [&](std::string_view key) { return at(one.tree, {"metadata", "labels", key}) == at(labels, key); };
    if (one.namespace_ == object.namespace_ && has_same("app.kubernetes.io/name") && has_same("app.kubernetes.io/instance")) return &one;
    if (source == nullptr) source = &one;
  }
  return source;
}

void write_as_helm(Action& action, const RolloutInput& input) {
  op::Manifests* manifests = action.manifests();
  const ComparedObject* object = manifests == nullptr ? nullptr : rendered_object_of(manifests->objects.front(), input);
  const ComparedObject* source = object == nullptr ? nullptr : release_source_of(*object, input);
  if (source == nullptr) return;
  const auto is_source = [&](const ComparedObject& one) { return object_key(one) == object_key(*source); };
  const auto live = std::ranges::find_if(input.state, is_source);
  const Value release = live == input.state.end() ? Value() : at(live->tree, {"metadata", "annotations"});
  if (live != input.state.end() && release.text_at(kHelmReleaseName).empty()) return;  // Helm did not install this cluster.
  for (Value& manifest : manifests->objects) {
    set_metadata_entry(manifest, "labels", "app.kubernetes.io/managed-by", "Helm");
    if (release.is_null()) continue;
    for (const std::string_view key : {kHelmReleaseName, kHelmReleaseNamespace}) {
      set_metadata_entry(manifest, "annotations", key, release.text_at(key));
    }
  }
  manifests->field_manager = "helm";
  if (release.is_null()) manifests->helm_release_from = source->namespace_ + "/" + source->name;
}

}  // namespace

void keep_helm_ownership(const RolloutInput& input, Stages& stages) {
  for (Stage& stage : stages.stages) {
    for (std::vector<Action>* actions : {&stage.actions, &stage.gates, &stage.rollback}) {
      for (Action& action : *actions) write_as_helm(action, input);
    }
  }
}

}  // namespace pvg

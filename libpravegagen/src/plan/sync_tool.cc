#include "plan/sync_tool.h"

#include <algorithm>

#include "compare/object_shapes.h"
#include "live/ownership.h"
#include "live/views.h"
#include "operations/steps.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

constexpr std::string_view kArgocdManager = "argocd-controller";
constexpr std::string_view kFluxManager = "kustomize-controller";
constexpr std::string_view kTrackingId = "argocd.argoproj.io/tracking-id";

Tool syncing_tool(const Value& live) {
  if (!ObjectView(live).annotation(kTrackingId).empty()) return Tool::argocd;
  return ObjectView(live).label("kustomize.toolkit.fluxcd.io/name").empty() ? Tool::kubectl : Tool::flux;
}

void copy_missing_entries(const Value& from, std::string_view field, std::string_view prefix, Value& to) {
  for (const Member& entry : members(at(from, {"metadata", field}))) {
    if (entry.key.starts_with(prefix) && at(to, {"metadata", field, entry.key}).is_null())
      set_metadata_entry(to, field, entry.key, entry.value);
  }
}

// A tracking ID consists of the Application and the identity of the object. Argo CD ignores an ID that names another object.
void track_like(const ComparedObject& sibling, ComparedObject& created) {
  copy_missing_entries(sibling.tree, "labels", "kustomize.toolkit.fluxcd.io/name", created.tree);
  copy_missing_entries(sibling.tree, "annotations", "argocd.argoproj.io/installation-id", created.tree);
  const std::string_view application = split(ObjectView(sibling).annotation(kTrackingId), ':').front();
  if (application.empty()) return;
  set_metadata_entry(created.tree, "annotations", kTrackingId,
                     concat({application, ":", api_group(created.api_version), "/", created.kind, ":",
                             created.namespace_.empty() ? sibling.namespace_ : created.namespace_, "/", created.name}));
}

constexpr std::string_view kHelmReleaseName = "meta.helm.sh/release-name";
constexpr std::string_view kHelmReleaseNamespace = "meta.helm.sh/release-namespace";

// Returns null for the plan's own Jobs and temporary objects, which belong to no release.
const ComparedObject* rendered_object_of(const Value& manifest, const RolloutInput& input) {
  for (const auto* objects : {&input.after, &input.done_jobs, &input.before}) {
    for (const ComparedObject& object : *objects) {
      if (object.kind == manifest.text_at("kind") && object.name == ObjectView(manifest).name()) return &object;
    }
  }
  return nullptr;
}

// Returns an existing ConfigMap whose annotations name the release, preferably one of the same custom resource. A plan never recreates a
// ConfigMap, and deletes it only in its last stage.
const ComparedObject* release_source_of(const ComparedObject& object, const RolloutInput& input) {
  const ComparedObject* source = nullptr;

  for (const ComparedObject& one : input.before) {
    if (one.kind != ObjectKind::config_map) continue;
    const auto has_same = [&](std::string_view key) { return ObjectView(one).label(key) == ObjectView(object).label(key); };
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
  const Value release = live == input.state.end() ? Value() : ObjectView(*live).annotations();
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

SyncTool keep_tracking(const std::vector<ComparedObject>& live, std::vector<ComparedObject>& rendered) {
  const ObjectIndex index(rendered);
  std::vector<bool> exists(rendered.size());
  std::vector<const ComparedObject*> tracked;
  for (const ComparedObject& object : live) {
    const ComparedObject* same = index.find(object);
    if (same == nullptr) same = index.find({object.api_version, object.kind, {}, object.name});
    if (same == nullptr) continue;
    const auto position = static_cast<std::size_t>(same - rendered.data());
    exists[position] = true;
    if (object.kind == ObjectKind::job || !ObjectView(object).owners().empty() || !ObjectView(same).owners().empty() ||
        syncing_tool(object.tree) == Tool::kubectl)
      continue;
    for (const std::string_view prefix : {"argocd.argoproj.io/", "link.argocd.argoproj.io/", "kustomize.toolkit.fluxcd.io/"}) {
      for (const std::string_view field : {"annotations", "labels"})
        copy_missing_entries(object.tree, field, prefix, rendered[position].tree);
    }
    // The user's own ConfigMap or PVC can belong to another Application than the servers.
    if (same->node->role == Role::config_map || is_workload(object)) tracked.push_back(&object);
  }
  if (tracked.empty()) return {};
  for (std::size_t i = 0; i < rendered.size(); ++i) {
    if (exists[i] || rendered[i].kind == ObjectKind::job) continue;
    const ClusterName cluster = cluster_of(rendered[i]);
    const auto sibling = std::ranges::find_if(tracked, [&](const ComparedObject* one) {
      const ClusterName other = cluster_of(*one);
      return other.kind == cluster.kind && other.name == cluster.name;
    });
    track_like(sibling == tracked.end() ? *tracked.front() : **sibling, rendered[i]);
  }
  const Tool tool = syncing_tool(tracked.front()->tree);
  const auto has_last_applied = [](const ComparedObject* one) { return !ObjectView(one).annotation(kLastAppliedAnnotation).empty(); };
  return {tool, tool == Tool::argocd && std::ranges::any_of(tracked, has_last_applied)};
}

void write_as(const SyncTool& owner, Stages& stages) {
  if (owner.tool != Tool::argocd && owner.tool != Tool::flux) return;
  for (Action* step : stages.all_steps()) {
    op::Manifests* manifests = step->manifests();
    const auto has_owner = [](const Value& object) { return !ObjectView(object).owners().empty(); };
    if (manifests == nullptr || std::ranges::any_of(manifests->objects, has_owner)) continue;
    manifests->field_manager = owner.tool == Tool::argocd ? kArgocdManager : kFluxManager;
    for (Value& manifest : manifests->objects) {
      if (owner.applies_client_side && manifest.text_at("kind") != ObjectKind::job)
        set_metadata_entry(manifest, "annotations", kLastAppliedAnnotation, compact_json(manifest));
    }
  }
}

bool is_sync_manager(std::string_view field_manager) { return field_manager == kArgocdManager || field_manager == kFluxManager; }

std::string pause_note(Tool tool) {
  const std::string merge = " After the last stage, merge the change and then ";
  switch (tool) {
    case Tool::argocd:
      return "Argo CD would revert these stages, so disable automated sync first (argocd app set APP --sync-policy manual)." + merge +
             "restore the previous sync policy.";
    case Tool::flux:
      return "Flux would revert these stages, so suspend it first (flux suspend kustomization NAME)." + merge +
             "resume Flux (flux resume kustomization NAME).";
    case Tool::helm: return "These stages do not update the Helm release. After the last stage, run `helm upgrade` with the same input.";
    case Tool::terraform:
      return "These stages do not update the state of Terraform or Pulumi. After the last stage, render the same input for that tool.";
    case Tool::kubectl:
    case Tool::server_side:
    case Tool::kpt:
    case Tool::applyset: return {};
  }
  return {};
}

void keep_helm_ownership(Tool tool, const RolloutInput& input, Stages& stages) {
  if (tool != Tool::helm) return;
  for (Action* step : stages.all_steps()) write_as_helm(*step, input);
}

}  // namespace pvg

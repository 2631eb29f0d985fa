#include "plan/sync_tool.h"

#include <algorithm>
#include <utility>

#include "compare/live_objects.h"
#include "compare/object_shapes.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

constexpr std::string_view kArgocdManager = "argocd-controller";
constexpr std::string_view kFluxManager = "kustomize-controller";
constexpr std::string_view kTrackingId = "argocd.argoproj.io/tracking-id";

Tool syncing_tool(const Value& live) {
  if (!annotation_text(live, kTrackingId).empty()) return Tool::argocd;
  return at(live, {"metadata", "labels", "kustomize.toolkit.fluxcd.io/name"}).is_null() ? Tool::kubectl : Tool::flux;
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
  const std::string_view application = split(annotation_text(sibling.tree, kTrackingId), ':').front();
  if (application.empty()) return;
  set_metadata_entry(created.tree, "annotations", kTrackingId,
                     concat({application, ":", api_group(created.api_version), "/", created.kind, ":",
                             created.namespace_.empty() ? sibling.namespace_ : created.namespace_, "/", created.name}));
}

}  // namespace

SyncTool keep_tracking(const std::vector<ComparedObject>& live, std::vector<ComparedObject>& rendered) {
  const ObjectIndex index(rendered);
  std::vector<bool> exists(rendered.size());
  std::vector<const ComparedObject*> tracked;
  for (const ComparedObject& object : live) {
    const ComparedObject* same = index.find(object);
    if (same == nullptr) same = index.find({object.api_version, object.kind, {}, object.name, nullptr, {}});
    if (same == nullptr) continue;
    const auto position = static_cast<std::size_t>(same - rendered.data());
    exists[position] = true;
    if (object.kind == "Job" || has_owner_reference(object.tree) || has_owner_reference(same->tree) ||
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
    if (exists[i] || rendered[i].kind == "Job") continue;
    const ClusterName cluster = cluster_of(rendered[i]);
    const auto sibling = std::ranges::find_if(tracked, [&](const ComparedObject* one) {
      const ClusterName other = cluster_of(*one);
      return other.kind == cluster.kind && other.name == cluster.name;
    });
    track_like(sibling == tracked.end() ? *tracked.front() : **sibling, rendered[i]);
  }
  const Tool tool = syncing_tool(tracked.front()->tree);
  const auto has_last_applied = [](const ComparedObject* one) { return !annotation_text(one->tree, kLastAppliedAnnotation).empty(); };
  return {tool, tool == Tool::argocd && std::ranges::any_of(tracked, has_last_applied)};
}

void write_as(const SyncTool& owner, Stages& stages) {
  if (owner.tool != Tool::argocd && owner.tool != Tool::flux) return;
  for (Stage& stage : stages.stages) {
    for (std::vector<Action>* actions : {&stage.actions, &stage.gates, &stage.rollback}) {
      for (Action& action : *actions) {
        op::Manifests* manifests = action.manifests();
        if (manifests == nullptr || std::ranges::any_of(manifests->objects, has_owner_reference)) continue;
        manifests->field_manager = owner.tool == Tool::argocd ? kArgocdManager : kFluxManager;
        for (Value& manifest : manifests->objects) {
          if (owner.applies_client_side && manifest.text_at("kind") != "Job")
            set_metadata_entry(manifest, "annotations", kLastAppliedAnnotation, compact_json(manifest));
        }
      }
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
    case Tool::kubectl:
    case Tool::kpt:
    case Tool::applyset: return {};
  }
  return {};
}

}  // namespace pvg

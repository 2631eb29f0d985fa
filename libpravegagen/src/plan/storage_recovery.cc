#include "plan/storage_recovery.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "change/volumes.h"
#include "live/ownership.h"
#include "live/views.h"
#include "operations/steps.h"
#include "resources/object_names.h"
#include "text/kubernetes_names.h"
#include "text/trim.h"
#include "value/json_writer.h"
#include "value/reader.h"

namespace pvg {

namespace {

// A volume has this annotation during its recovery. It is on the volume, where the users of the namespace cannot change it.
constexpr std::string_view kPreviousPolicy = "pravegagen.io/previous-reclaim-policy";
// The manifests do not name the volume. If their field manager owned that immutable field, its next apply would try to remove it.
constexpr std::string_view kRecoveryManager = "pravegagen-recovery";

ComparedObject named_record(const ComparedObject& claim) {
  return named_object({"v1", "ConfigMap", claim.namespace_, claim.name + "-recovery"});
}

std::string bound_volume(const Value& claim) { return std::string(at(claim, "spec").text_at("volumeName")); }

// The manifests of NFS storage include the volume, so they restore the binding themselves.
bool is_provisioned_storage(const ComparedObject& object, const std::vector<ComparedObject>& rendered) {
  if (object.kind != ObjectKind::claim || object.node == nullptr || object.node->component != Component::long_term_storage) return false;
  return std::ranges::none_of(
      rendered, [&](const ComparedObject& one) { return one.kind == ObjectKind::volume && one.name == bound_volume(object.tree); });
}

// Returns the PVC that the record describes, or null if the record is damaged.
Value recorded_claim(const ComparedObject& record) {
  std::vector<Document> documents;
  Diagnostics problems;
  read_documents({"", std::string(at(record.tree, "data").text_at("claim"))}, 0, documents, problems);
  if (problems.has_errors() || documents.size() != 1 || dns_subdomain_problem(bound_volume(documents.front().root))) return {};
  return std::move(documents.front().root);
}

// Returns the PVC whose volume has the data, or null if there is nothing to recover.
Value claim_to_recover(const ComparedObject& rendered, const ObjectIndex& live) {
  if (const ComparedObject* record = recovery_record(rendered, live)) return recorded_claim(*record);
  const ComparedObject* claim = live.find(rendered);
  if (claim == nullptr || !ObjectView(claim).is_being_deleted() || !has_our_marks(claim->tree)) return {};
  return bound_volume(claim->tree).empty() ? Value() : claim->tree;
}

// The successor keeps the labels and annotations by which Helm and GitOps tools recognize the PVC, but not those of its binding.
ComparedObject successor_of(const Value& previous, const ComparedObject& rendered) {
  Value annotations = members(ObjectView(previous).annotations());
  erase_if(annotations.members(),
           [](const Member& one) { return one.key.starts_with("pv.kubernetes.io/") || one.key == "volume.kubernetes.io/selected-node"; });
  Value metadata = Value::map({{"annotations", std::move(annotations)}, {"labels", members(ObjectView(previous).labels())}});
  if (ClaimView(rendered).has_storage_finalizer()) metadata.set("finalizers", Value::list({names::kStorageFinalizer}));
  metadata.set("name", rendered.name);
  if (!rendered.namespace_.empty()) metadata.set("namespace", rendered.namespace_);
  ComparedObject out = named_object(reference_of(rendered));
  out.tree = Value::map({{"apiVersion", "v1"}, {"kind", out.kind}, {"metadata", std::move(metadata)}, {"spec", at(previous, "spec")}});
  return out;
}

ComparedObject record_for(const ComparedObject& claim) {
  ComparedObject out = named_record(claim);
  Value metadata = Value::map({{"labels", Value::map({{"app.kubernetes.io/managed-by", "pravegagen"}})}, {"name", out.name}});
  if (!out.namespace_.empty()) metadata.set("namespace", out.namespace_);
  out.tree = Value::map({{"apiVersion", "v1"},
                         {"kind", out.kind},
                         {"metadata", std::move(metadata)},
                         {"data", Value::map({{"claim", compact_json(claim.tree)}})}});
  return out;
}

// Whether the volume is bound to this PVC, or a recovery has reserved it for the PVC's name.
bool is_volume_of(const ComparedObject& volume, const ComparedObject& name, const ComparedObject* live) {
  const Value& reference = at(volume.tree, {"spec", "claimRef"});
  if (reference.text_at("name") != name.name || reference.text_at("namespace") != name.namespace_) return false;
  if (live == nullptr) return !ObjectView(volume).annotation(kPreviousPolicy).empty();
  const std::string_view uid = reference.text_at("uid");
  const bool names_other_volume = !bound_volume(live->tree).empty() && bound_volume(live->tree) != volume.name;
  return !names_other_volume && (uid.empty() || uid == ObjectView(live).uid());
}

Blocker recovery_blocker(const ComparedObject& claim, std::string message, std::string hint) {
  return {Risk::forbidden, Code::terminating_claims, title_of(claim), {}, std::move(message), std::move(hint)};
}

std::optional<Blocker> recovery_obstacle(const ComparedObject& claim, const ComparedObject* volume, const ObjectIndex& live) {
  const std::string title = "PersistentVolume/" + bound_volume(claim.tree);
  const ComparedObject record = named_record(claim);
  const bool has_record = recovery_record(claim, live) != nullptr;
  const std::string give_up = has_record ? "delete " + title_of(record) : concat({"remove the finalizer ", names::kStorageFinalizer});
  if (!has_record && live.find(record) != nullptr)
    return recovery_blocker(claim, "its recovery needs the name of " + title_of(record), "rename that ConfigMap");
  if (volume == nullptr || !at(volume->tree, "spec").is_map()) {
    return recovery_blocker(
        claim, concat({"this PVC was deleted and must be recreated for ", title, ", but that volume cannot be read"}),
        concat({"grant the permissions `get` and `patch` on ", title,
                ", or ask a cluster administrator to run `pravegagen apply`; with --live, include that volume; if it no longer exists, ",
                give_up}));
  }
  if (ObjectView(volume).is_being_deleted()) {
    return recovery_blocker(
        claim, title + " is being deleted too, so a new PVC cannot be bound to it",
        concat({"set its persistentVolumeReclaimPolicy to Retain, create another PersistentVolume for the same storage, ", give_up,
                ", and create the PVC for the new volume"}));
  }
  if (is_volume_of(*volume, claim, live.find(claim))) return std::nullopt;
  return recovery_blocker(
      claim, concat({"the data of this PVC was on ", title, ", but one of the two now has another binding"}),
      concat({"if the data is still on that volume, delete the new PVC and remove its finalizer; otherwise, ", give_up}));
}

bool mounts_claim(const ComparedObject& set, const ComparedObject& claim) {
  return set.kind == ObjectKind::stateful_set && set.namespace_ == claim.namespace_ &&
         std::ranges::count(WorkloadView(set).pod_template().claim_names(), claim.name) > 0;
}

std::optional<StorageRecovery> recovery_of(const ComparedObject& claim, const std::vector<ComparedObject>& rendered,
                                           const std::vector<ComparedObject>& volumes, const ObjectIndex& live,
                                           std::vector<Blocker>& blockers) {
  const Value previous = claim_to_recover(claim, live);
  const ComparedObject* record = recovery_record(claim, live);
  if (previous.is_null()) {
    if (record != nullptr) {
      blockers.push_back(recovery_blocker(claim, title_of(*record) + " is damaged, so the volume with the data is not known",
                                          "create the PVC with the volumeName of that volume, and delete the ConfigMap"));
    }
    return std::nullopt;
  }
  StorageRecovery out;
  out.claim = successor_of(previous, claim);
  const auto volume = std::ranges::find_if(
      volumes, [&](const ComparedObject& one) { return one.kind == ObjectKind::volume && one.name == bound_volume(previous); });
  if (std::optional<Blocker> blocker = recovery_obstacle(out.claim, volume == volumes.end() ? nullptr : &*volume, live)) {
    blockers.push_back(std::move(*blocker));
    return std::nullopt;
  }
  out.volume = *volume;
  out.record = record_for(out.claim);
  out.has_record = record != nullptr;
  const ComparedObject* current = live.find(claim);
  out.has_new_claim = current != nullptr && !ObjectView(current).is_being_deleted();
  if (current == nullptr || out.has_new_claim) return out;
  out.deleted_uid = ObjectView(current).uid();
  for (const ComparedObject& set : rendered) {
    if (!mounts_claim(set, claim)) continue;
    const bool has_pods = live.find(set) != nullptr || !change::workload_pods(set, live).empty();
    if (has_pods) out.stores.push_back(set);
  }
  return out;
}

Action patch_volume(std::string what, const ComparedObject& volume, Value patch) {
  ObjectRef target = reference_of(volume.tree);
  target.namespace_ = at(volume.tree, {"spec", "claimRef"}).text_at("namespace");  // The preconditions refer to this namespace.
  // A script checks no UID before a patch, but the API server does.
  Value metadata = at(patch, "metadata");
  if (!target.uid.empty()) metadata.set("uid", target.uid);
  if (!metadata.is_null()) patch.set("metadata", std::move(metadata));
  return {std::move(what), op::Patch{std::move(patch)}, std::move(target), Pods::none};
}

Action set_reclaim_policy(const ComparedObject& volume, std::string_view policy, Value previous) {
  Value patch = annotation_patch(kPreviousPolicy, std::move(previous));
  patch.set("spec", Value::map({{"persistentVolumeReclaimPolicy", policy}}));
  return patch_volume(concat({"Set the reclaim policy of ", title_of(volume), " to ", policy}), volume, std::move(patch));
}

std::string_view previous_policy(const ComparedObject& volume) {
  const std::string_view recorded = ObjectView(volume).annotation(kPreviousPolicy);
  return recorded.empty() ? at(volume.tree, "spec").text_at("persistentVolumeReclaimPolicy") : recorded;
}

// Kubernetes binds a volume whose claimRef has no UID to the next PVC of that name, instead of provisioning a new one.
Action reserve_volume(const StorageRecovery& recovery) {
  const Value reference = Value::map({{"resourceVersion", Value()}, {"uid", Value()}});
  return patch_volume(concat({"Reserve ", title_of(recovery.volume), " for the next PVC with the name ", recovery.claim.name}),
                      recovery.volume, Value::map({{"spec", Value::map({{"claimRef", reference}})}}));
}

// The first write needs the permission on the volume, so a user without it changes nothing. Each step is skipped if it has been done.
Stage release_stage(const StorageRecovery& recovery) {
  const ComparedObject& volume = recovery.volume;
  Stage stage =
      new_stage(Component::long_term_storage, concat({"Release the deleted ", title_of(recovery.claim), ", and keep its volume"}));
  stage.notes.push_back("This stage needs the permission `patch` on " + title_of(volume) + ".");
  std::vector<Action>& actions = stage.actions;
  const bool is_retained = at(volume.tree, "spec").text_at("persistentVolumeReclaimPolicy") == "Retain";
  if (!is_retained || ObjectView(volume).annotation(kPreviousPolicy).empty())
    actions.push_back(set_reclaim_policy(volume, "Retain", previous_policy(volume)));
  if (!recovery.has_record)
    actions.emplace_back(steps::apply({&recovery.record})).what += ", which records the volume for an interrupted plan";
  if (!at(volume.tree, {"spec", "claimRef"}).text_at("uid").empty()) actions.push_back(reserve_volume(recovery));
  for (const ComparedObject& set : recovery.stores) {
    actions.emplace_back(steps::remove_with_pods(set)).preconditions.is_owned = has_our_marks(set.tree);
    actions.push_back(steps::remove_orphans(set));
  }
  if (!recovery.stores.empty()) stage.disrupt("All segment stores stop, so clients wait until they have started with the new PVC.");
  if (!recovery.deleted_uid.empty()) {
    for (Action action : {steps::remove_finalizer(recovery.claim), steps::remove(recovery.claim)}) {
      action.object.uid = recovery.deleted_uid;
      actions.push_back(std::move(action));
    }
    actions.back().what = "Wait for " + title_of(recovery.claim) + " to be deleted, which requires that no pod mounts it";
  }
  // These steps would harm the new PVC, for example in a script that runs again.
  for (Action& action : actions) action.preconditions.deleted_claim = recovery.claim.name;
  return stage;
}

Stage binding_stage(const StorageRecovery& recovery) {
  Stage stage =
      new_stage(Component::long_term_storage, concat({"Bind a new ", title_of(recovery.claim), " to ", title_of(recovery.volume)}));
  Action& action = stage.actions.emplace_back(steps::apply({&recovery.claim}));
  action.manifests()->field_manager = kRecoveryManager;
  action.preconditions.is_owned = true;
  return stage;
}

// The previous policy can be Delete, so it returns only after the segment stores have started with the new PVC.
Stage restoring_stage(const StorageRecovery& recovery) {
  Stage stage = new_stage(Component::long_term_storage, "Finish the recovery of " + title_of(recovery.claim));
  stage.actions.push_back(steps::skip_if_gone(recovery.claim, "its volume must then stay retained"));
  const bool is_restored = recovery.has_new_claim && ObjectView(recovery.volume).annotation(kPreviousPolicy).empty();
  if (!is_restored) stage.actions.push_back(set_reclaim_policy(recovery.volume, previous_policy(recovery.volume), {}));
  stage.actions.emplace_back(steps::remove(recovery.record)).preconditions.is_owned = true;
  return stage;
}

}  // namespace

const ComparedObject* recovery_record(const ComparedObject& claim, const ObjectIndex& live) {
  const ComparedObject* record = live.find(named_record(claim));
  return record != nullptr && has_our_marks(record->tree) ? record : nullptr;
}

std::vector<std::string> volumes_to_recover(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live) {
  std::vector<std::string> out;
  const ObjectIndex index(live);
  for (const ComparedObject& claim : rendered) {
    const Value previous = is_provisioned_storage(claim, rendered) ? claim_to_recover(claim, index) : Value();
    if (!previous.is_null()) out.push_back(bound_volume(previous));
  }
  return out;
}

std::vector<StorageRecovery> find_recoveries(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& volumes,
                                             std::vector<ComparedObject>& live, std::vector<Blocker>& blockers) {
  std::vector<StorageRecovery> out;
  for (const ComparedObject& claim : rendered) {
    if (!is_provisioned_storage(claim, rendered)) continue;
    std::optional<StorageRecovery> recovery = recovery_of(claim, rendered, volumes, ObjectIndex(live), blockers);
    if (!recovery) continue;
    if (!recovery->has_new_claim) {
      std::erase_if(live, [&](const ComparedObject& one) { return object_key(one) == object_key(claim); });
      live.emplace_back(recovery->claim).tree.set("status", Value::map({{"phase", "Bound"}, {change::kRecoveredMember, true}}));
    }
    out.push_back(std::move(*recovery));
  }
  return out;
}

void add_recovery(const StorageRecovery& recovery, Stages& stages) {
  std::vector<Stage> first;
  if (!recovery.has_new_claim) {
    if (Stage release = release_stage(recovery); !release.actions.empty()) first.push_back(std::move(release));
    first.push_back(binding_stage(recovery));
  }
  stages.stages.insert(stages.stages.begin(), first.begin(), first.end());
  stages.stages.push_back(restoring_stage(recovery));
  for (const ComparedObject& set : recovery.stores) stages.forget_expected(set);
}

}  // namespace pvg

#include "health/live_state.h"

#include <algorithm>
#include <array>
#include <charconv>

#include "change/volumes.h"
#include "compare/object_shapes.h"
#include "compare/server_defaults.h"
#include "compare/workload_change.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "program/metadata.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

// As its controller counts them; none where it has not counted yet.
struct Pods {
  std::int64_t wanted = 1;
  std::int64_t fresh = 0;
  std::int64_t ready = 0;
  bool is_seen = false;
};

Pods pods_of(const ComparedObject& workload) {
  return {replicas_of(workload).value_or(1), integer_at(workload.tree, {"status", "updatedReplicas"}),
          integer_at(workload.tree, {"status", "readyReplicas"}),
          integer_at(workload.tree, {"status", "observedGeneration"}) >= integer_at(workload.tree, {"metadata", "generation"})};
}

// What the first container of a Job's pod runs: all that Jobs of plans differ in.
const Value* first_container(const Value& job) {
  const Value* containers = member_at(job, "spec.template.spec.containers");
  return containers == nullptr || !containers->is_list() || containers->empty() ? nullptr : &containers->items().front();
}

bool runs_the_same(const Value& one, const Value& other) {
  const Value* a = first_container(one);
  const Value* b = first_container(other);
  if (a == nullptr || b == nullptr || a->text_at("image") != b->text_at("image")) return false;
  const Value* command = a->find("command");
  const Value* other_command = b->find("command");
  return command != nullptr && other_command != nullptr && *command == *other_command;
}

// A Job without a running pod might never get one with its previous node or pull Secrets.
bool needs_new_pod(const Value& live, const Value& planned) {
  if (is_condition_true(live, "Complete") || integer_at(live, {"status", "ready"}) > 0) return false;
  constexpr auto kFields = std::to_array<std::string_view>({"nodeSelector", "affinity", "tolerations", "imagePullSecrets"});
  const auto start_settings = [&](const Value& job) {
    ComparedObject out = named_object(reference_of(planned));
    out.tree = planned;
    for (const std::string_view field : kFields)
      member_at(out.tree, "spec.template.spec")->set(field, at(job, {"spec", "template", "spec", field}));
    return out;
  };
  return !filled_differences({start_settings(live)}, {start_settings(planned)}).empty();
}

// Whether the last pods of an upgrade can still be starting.
bool has_unproven_version(const ComparedObject& set, const LiveState& live, const Pods& pods) {
  const Value record = change::find_record(set, live.objects());
  return record.is_null() ? pods.ready == 0 : record.find("upgradingTo") != nullptr || change::has_never_started(set, live.index());
}

std::string counted(std::int64_t some, std::int64_t all, std::string_view what) {
  return std::to_string(some) + " of " + std::to_string(all) + (all == 1 ? " pod " : " pods ") + (some == 1 || all == 1 ? "is " : "are ") +
         std::string(what);
}

}  // namespace

LiveState::LiveState(const std::vector<ComparedObject>& objects) : all_(&objects), index_(objects) {
  for (const ComparedObject& object : objects) {
    if (object.kind != "PersistentVolumeClaim") continue;
    const std::size_t digits = object.name.find_last_not_of("0123456789") + 1;
    // A longer number is more likely the date of a backup.
    if (digits < object.name.size() && object.name.size() - digits <= 3 && object.name[digits] != '0') {
      numbered_claims_.emplace(concat({object.namespace_, "/", object.name.substr(0, digits)}), &object);
    }
  }
}

const ComparedObject* LiveState::find(const ComparedObject& same) const { return index_.find(same); }

std::string_view LiveState::uid_of(const ComparedObject& same) const {
  const ComparedObject* object = find(same);
  return object == nullptr ? std::string_view() : metadata_text(object->tree, "uid");
}

std::string LiveState::unsettled(const ComparedObject& workload) const {
  const ComparedObject* live = find(workload);
  if (live == nullptr || live->tree.find("status") == nullptr) return {};
  const Pods pods = pods_of(*live);
  if (!pods.is_seen) return "Kubernetes has not started to roll out the latest change";
  if (pods.fresh < pods.wanted && is_between_revisions(workload)) return counted(pods.fresh, pods.wanted, "up-to-date");
  if (pods.ready < pods.wanted) return counted(pods.ready, pods.wanted, "ready");
  return has_terminating_pod(*live) ? "a pod is terminating" : "";
}

bool LiveState::has_terminating_pod(const ComparedObject& set) const {
  for (std::int64_t i = 0; set.kind == "StatefulSet" && i < desired_replicas(set.tree); ++i) {
    const ComparedObject* pod = find(named_object(reference_of(set).pod(i)));
    if (pod == nullptr) break;
    if (is_being_deleted(pod->tree)) return true;
  }
  return false;
}

bool LiveState::is_between_revisions(const ComparedObject& workload) const {
  const ComparedObject* live = find(workload);
  if (live == nullptr) return false;
  const Value* current = member_at(live->tree, "status.currentRevision");
  const Value* update = member_at(live->tree, "status.updateRevision");
  const Pods pods = pods_of(*live);
  if (current == nullptr || update == nullptr) return live->tree.find("status") != nullptr && pods.fresh < pods.wanted;
  // With OnDelete, Kubernetes never advances currentRevision (kubernetes/kubernetes#73492), so the pods and the record decide.
  if (*current != *update && (!updates_on_delete(live->tree) || (pods.ready < pods.wanted && has_unproven_version(*live, *this, pods))))
    return true;
  // The two revisions are also equal in a recreated StatefulSet and after a reverted change, although pods can still have a third one.
  for (std::int64_t i = 0; pods.fresh < pods.wanted && i < std::min(pods.wanted, static_cast<std::int64_t>(all_->size())); ++i) {
    const ComparedObject* pod = find(named_object(reference_of(*live).pod(i)));
    if (pod != nullptr && !at(pod->tree, {"metadata", "labels", "controller-revision-hash"}).is_null() &&
        !has_latest_revision(pod->tree, live->tree))
      return true;
  }
  return pods.fresh < pods.wanted && pods.ready >= pods.wanted;
}

bool LiveState::has_outdated_pods(const ComparedObject& workload) const {
  if (!is_between_revisions(workload)) return false;
  const ComparedObject& live = *find(workload);
  const change::ObjectList pods = change::workload_pods(live, index_);
  if (live.kind != "StatefulSet" || pods.empty()) return pods_of(live).fresh < pods_of(live).wanted;
  return std::ranges::any_of(
      pods, [&](const ComparedObject* pod) { return !is_being_deleted(pod->tree) && !has_latest_revision(pod->tree, live.tree); });
}

bool LiveState::has_down_pod(const ComparedObject& workload) const {
  const ComparedObject* live = find(workload);
  if (live == nullptr || live->tree.find("status") == nullptr) return false;
  return pods_of(*live).ready < pods_of(*live).wanted || has_terminating_pod(*live);
}

bool LiveState::is_stalled(const ComparedObject& workload) const {
  const ComparedObject* live = find(workload);
  if (live == nullptr || live->tree.find("status") == nullptr) return false;
  const Pods pods = pods_of(*live);
  return pods.ready < pods.wanted && (pods.ready == 0 || is_between_revisions(workload));
}

bool LiveState::never_ran(const ComparedObject& workload) const {
  const ComparedObject* live = find(workload);
  return live != nullptr && pods_of(*live).ready == 0 && change::has_never_started(*live, index_);
}

bool LiveState::is_rolling_out(const ComparedObject& workload) const {
  const ComparedObject* live = find(workload);
  return live != nullptr && live->tree.find("status") != nullptr && (!pods_of(*live).is_seen || is_between_revisions(workload));
}

bool LiveState::has_claim(const ComparedObject& set, std::string_view claim_template, std::int64_t ordinal) const {
  ComparedObject claim{"v1", "PersistentVolumeClaim", set.namespace_, {}, nullptr, {}};
  claim.name = std::string(claim_template) + "-" + names::pod(set.name, static_cast<std::int32_t>(ordinal));
  return find(claim) != nullptr;
}

bool LiveState::lacks_claims(const ComparedObject& set) const {
  const std::vector<std::string> templates = claim_templates(set);
  if (!is_between_revisions(set)) return false;
  return std::any_of(templates.begin(), templates.end(), [&](const std::string& one) {
    for (std::int64_t i = 0; i < replicas_of(set).value_or(1); ++i) {
      const auto exists = [&](const std::string& claim) { return has_claim(set, claim, i); };
      if (!exists(one) && std::ranges::any_of(templates, exists)) return true;
    }
    return false;
  });
}

bool LiveState::is_under_way(const ComparedObject& job) const {
  const ComparedObject* live = find(job);
  if (live == nullptr || !metadata_text(live->tree, "deletionTimestamp").empty() || is_condition_true(live->tree, "Failed") ||
      !runs_the_same(live->tree, job.tree)) {
    return false;
  }
  if (needs_new_pod(live->tree, job.tree)) return false;
  const Value* volumes = member_at(job.tree, "spec.template.spec.volumes");
  if (volumes == nullptr || !volumes->is_list()) return true;
  return std::all_of(volumes->items().begin(), volumes->items().end(), [&](const Value& volume) {
    const Value* source = volume.find("persistentVolumeClaim");
    if (source == nullptr) return true;
    const ComparedObject* claim =
        find({"v1", "PersistentVolumeClaim", job.namespace_, std::string(source->text_at("claimName")), nullptr, {}});
    // Times of the API are in one zone and of one length.
    return claim != nullptr && metadata_text(claim->tree, "creationTimestamp") < metadata_text(live->tree, "creationTimestamp");
  });
}

std::int64_t LiveState::pods_with_claims(const ComparedObject& set, std::int64_t replicas) const {
  const std::vector<std::string> templates = claim_templates(set);
  const auto has_any = [&](std::int64_t ordinal) {
    return std::any_of(templates.begin(), templates.end(), [&](const std::string& one) { return has_claim(set, one, ordinal); });
  };
  // An interrupted scale-down can leave a gap. A PVC beyond it must also have the labels that the StatefulSet gives its PVCs.
  for (const std::string& one : templates) {
    for (auto [entry, end] = numbered_claims_.equal_range(concat({set.namespace_, "/", one, "-", set.name, "-"})); entry != end; ++entry) {
      const ComparedObject& claim = *entry->second;
      const auto has_label = [&](const Member& label) { return at(claim.tree, {"metadata", "labels", label.key}) == label.value; };
      if (!std::ranges::all_of(members(at(set.tree, {"spec", "selector", "matchLabels"})), has_label)) continue;
      std::int64_t ordinal = 0;
      std::from_chars(claim.name.data() + claim.name.rfind('-') + 1, claim.name.data() + claim.name.size(), ordinal);
      replicas = std::max(replicas, ordinal + 1);
    }
  }
  while (has_any(replicas)) ++replicas;
  return replicas;
}

}  // namespace pvg

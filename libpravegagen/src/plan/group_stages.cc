// Plans one group of objects: first its supporting objects, then each workload, and then the settings that only its rollout needed.
#include <algorithm>
#include <optional>
#include <utility>

#include "catalog/bookie_directories.h"
#include "change/client_rules.h"
#include "change/volumes.h"
#include "compare/fixed_fields.h"
#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "effective/policies.h"
#include "health/server_settings.h"
#include "live/views.h"
#include "model/labels.h"
#include "operations/steps.h"
#include "plan/live_claims.h"
#include "plan/restart.h"
#include "plan/rollout_state.h"
#include "plan/server_jobs.h"
#include "plan/workload_steps.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

// A bookie does not start with more ledger directories than its cookie lists, unless BK_allowStorageExpansion is set. Pods read their
// ConfigMap only when they start, so a plan sets it for one rollout and then removes it.

constexpr std::string_view kAllowExpansion = "BK_allowStorageExpansion";

bool is_bookie_config(const ComparedObject* object) {
  return object->kind == ObjectKind::config_map && object->node->component == Component::bookie && object->node->role == Role::config_map;
}

const ComparedObject* bookie_config(const Group& group, const RolloutState& state) {
  const auto& objects = state.made_of.at(group.origin);
  const auto found = std::ranges::find_if(objects, is_bookie_config);
  return found == objects.end() ? nullptr : *found;
}

std::vector<std::string_view> ledger_directories(const ComparedObject& config) {
  const Value& directories = at(config.tree, {"data", "BK_ledgerDirectories"});
  return split(directories.is_string() ? std::string_view(directories.string()) : kLedgerDirectories.default_path, ',');
}

bool lists_new_directory(const Change& change) {
  if (change.before == nullptr || !is_bookie_config(change.after)) return false;
  const std::vector<std::string_view> previous = ledger_directories(*change.before);
  const auto is_new = [&](std::string_view directory) { return std::ranges::count(previous, directory) == 0; };
  return std::ranges::any_of(ledger_directories(*change.after), is_new);
}

// A plain apply can have updated the ConfigMap already, so the volumes count too.
bool adds_ledger_directories(const Group& group, const RolloutState& state) {
  const auto adds_volume = [&](const Change& change) { return adds_ledger_volume(change.before, *change.after, state.live); };
  return (group.component == Component::bookie && std::ranges::any_of(group.workloads, adds_volume)) ||
         std::ranges::any_of(group.supports, lists_new_directory);
}

void allow_expansion(const ComparedObject& config, Stage& stage) {
  stage.notes.emplace_back(
      "BK_allowStorageExpansion is enabled temporarily, so that the bookies accept their new ledger directories when they restart.");
  Value manifest = config.tree;
  if (Value* data = manifest.find("data")) data->set(kAllowExpansion, "true");
  const auto update = std::ranges::find_if(stage.actions, [&](const Action& one) { return one.object.title() == title_of(config); });
  if (update == stage.actions.end()) return stage.actions.push_back(steps::change(config, std::move(manifest)));
  *update = steps::change(config, std::move(manifest));
}

void forbid_expansion(const ComparedObject& config, RolloutState& state) {
  Stage stage = new_stage(Component::bookie, "Remove the temporary BK_allowStorageExpansion setting from " +
                                                 group_title(Component::bookie, *config.node->origin));
  stage.actions = {steps::change(config, config.tree)};
  state.add(std::move(stage));
}

// An overlay can add a directory without a change to the pod template. The bookies then restart after the stages of their group.
bool restarts_later(const Group& group, const RolloutState& state) {
  return std::ranges::any_of(state.made_of.at(group.origin), [&](const ComparedObject* object) {
    return object->kind == ObjectKind::stateful_set && state.restarts.at(object).reason;
  });
}

// A rollout replaces the pods that are down before it stops a ready one. Two changes would wait for such pods before they reach them: the
// rollout of one zone waits for the other zones, and a resize of ZooKeeper needs the members that remain. In these cases, the pods that are
// down get the new pod template in an earlier stage.

// The new pod template must work in the existing StatefulSet, with its existing PVCs.
bool needs_repair(const Change& change, const LiveState& live) {
  if (change.before == nullptr || change.after->kind != ObjectKind::stateful_set || !live.has_down_pod(*change.after)) return false;
  const ObjectDifference& difference = *change.difference;
  const bool replaces_pods = is_held(change) || changes_field(difference, "spec.template");
  return replaces_pods && !changes_field(difference, "spec.selector") && !changes_field(difference, "spec.serviceName") &&
         claim_templates(*change.before) == claim_templates(*change.after);
}

std::int64_t lasting_members(const Change& ensemble) {
  return std::min(WorkloadView(ensemble.before).replicas(), WorkloadView(ensemble.after).replicas());
}

bool resizes_broken_ensemble(const Change& change, const LiveState& live) {
  const ComparedObject& set = *change.after;
  if (!needs_repair(change, live)) return false;
  const std::int64_t current = WorkloadView(change.before).replicas();
  // The quorum can depend on members that another program has stopped, and only the resize starts them.
  const bool has_stopped_members = live.pods_with_claims(set, current) > current;
  if (current == WorkloadView(set).replicas() || has_stopped_members || live.never_ran(set)) return false;
  for (ServerPod member{set, 0}; member.ordinal < lasting_members(change); ++member.ordinal) {
    if (const ComparedObject* pod = member.live_pod(live); pod != nullptr && PodView(pod).is_stuck()) return true;
  }
  return false;
}

bool needs_early_repair(const Group& group, const LiveState& live) {
  if (group.component == Component::zookeeper)
    return std::ranges::any_of(group.workloads, [&](const Change& one) { return resizes_broken_ensemble(one, live); });
  return std::ranges::count_if(group.workloads, [&](const Change& one) { return is_bookies(*one.after) && needs_repair(one, live); }) > 1;
}

// `stage` has the actions for the supporting objects of the group.
Stage early_repair_stage(const Group& group, const LiveState& live, Stage stage) {
  for (const Change& change : group.workloads) {
    if (!needs_repair(change, live)) continue;
    const ComparedObject& set = *change.after;
    const WorkloadChange what = workload_change(*change.difference, *change.before, set);
    const std::int64_t replicas = what.replicas_before.value_or(1);
    grow_claims(set, what, stage);
    if (what.pods) {
      Value held = held_copy(set).tree;
      Value& spec = *held.find("spec");
      spec.set("replicas", replicas);
      spec.set("updateStrategy", Value::map({{"type", "OnDelete"}}));
      for (const std::string_view field : {"podManagementPolicy", "volumeClaimTemplates"}) {
        if (const Value* immutable = at(change.before->tree, "spec").find(field)) spec.set(field, *immutable);
      }
      stage.actions.emplace_back(steps::change(set, std::move(held))).preconditions.replicas = {replicas};
    }
    stage.actions.push_back(steps::delete_broken(set, replicas));
    if (group.component == Component::zookeeper)
      stage.gates.push_back(steps::none_missing(set.namespace_, {set.name, lasting_members(change), true}));
  }
  stage.title = "Update the pods that are down among " + group_title(group.component, *group.origin);
  stage.notes.emplace_back("The pods keep their PVCs. Ready pods keep running until the next stage.");
  stage.rollback.clear();
  return stage;
}

// External Services select only the pods that have the label of external access. The pods of operator mode and of releases before 0.3.0
// lack that label, so their Services must get the new selector after the pods are replaced.

// Returns whether the change is that of a Service whose selector gains the label, in a group that replaces its pods.
bool awaits_labeled_pods(const Change& change, const Group& group) {
  return !group.workloads.empty() && change::gains_external_label(change.before, *change.after);
}

// Returns the new manifest of such a Service with its previous selector, or nullopt if nothing else changes.
std::optional<Value> with_previous_selector(const Change& change) {
  const auto is_of_selector = [](const FieldChange& field) { return is_at_or_below(field.path, "spec.selector"); };
  if (std::ranges::all_of(change.difference->fields, is_of_selector)) return std::nullopt;
  Value manifest = change.after->tree;
  manifest.find("spec")->find("selector")->erase(labels::kExternalAccess);
  return manifest;
}

// Returns the stage that completes those Services, if the group has any.
std::optional<Stage> selector_stage(const Group& group) {
  Stage stage =
      new_stage(group.component, "Update the selectors of the external Services for " + group_title(group.component, *group.origin));
  for (const Change& change : group.supports) {
    if (awaits_labeled_pods(change, group)) stage.actions.push_back(steps::change(*change.after, change.after->tree));
  }
  if (stage.actions.empty()) return std::nullopt;

  return stage;
}

// Returns how the object can get a new value for an immutable field, if such a field changes.
std::optional<NewValue> fixed_change(const ObjectDifference& difference) {
  for (const FixedField& fixed : fixed_fields()) {
    if (fixed.kind == difference.object.kind && changes_field(difference, fixed.path.text())) return fixed.way;
  }
  return std::nullopt;
}

void note_disruption(const Change& change, Stage& stage) {
  if (change.before == nullptr) return;
  const ObjectDifference& difference = *change.difference;
  const auto removes_port = [](const FieldChange& field) {
    return field.kind != ChangeKind::added && is_at_or_below(field.path, "spec.ports");
  };
  const bool moves = change.after->kind == ObjectKind::service &&
                     (changes_field(difference, "spec.type") || changes_field(difference, "spec.loadBalancerIP") ||
                      std::ranges::any_of(difference.fields, removes_port));
  if (fixed_change(difference)) {
    stage.disrupt(title_of(*change.after) + " is deleted and created again, because an immutable field changes.");
  } else if (moves) {
    stage.disrupt("The address or a port of " + title_of(*change.after) + " changes, so its clients must reconnect.");
  } else if (changes_field(difference, "spec.podSelector") && effective::is_inactive_policy(*change.after->node)) {
    stage.disrupt("A pod without a NetworkPolicy accepts connections from every pod.");
  }
}

bool expands_claim(const Change& change) {
  return change.before != nullptr && change.after->kind == ObjectKind::claim && changes_field(*change.difference, "spec.resources");
}

bool is_recreated(const Change& change) { return change.before != nullptr && fixed_change(*change.difference) == NewValue::recreate; }

// A PVC never shrinks or loses its VolumeAttributesClass.
bool can_be_restored(const Change& change) {
  if (change.before == nullptr || is_recreated(change) || expands_claim(change)) return false;
  return !attributes_class(change.before->tree).empty() || attributes_class(change.after->tree).empty();
}

// Adds the stages of one group. The first stage applies the supporting objects, and it is also the stage of the first workload.
class GroupPlanner {
 public:
  GroupPlanner(const Group& group, RolloutState& state) : group_(group), state_(state) {}

  void add_stages() {
    const Stage empty = new_stage(group_.component, {});
    Stage first = empty;
    add_supports(first);
    const bool has_repair = needs_early_repair(group_, state_.live);
    if (!has_repair) store_new_size(first);
    bool is_reissued = false;
    for (const Change& change : group_.supports) is_reissued = await_certificate(change, first) || is_reissued;
    const bool expands = adds_ledger_directories(group_, state_) || continues_expansion(group_, state_);
    const ComparedObject* expanded = expands ? bookie_config(group_, state_) : nullptr;
    const bool expands_at_restart = expanded != nullptr && restarts_later(group_, state_);
    if (expands_at_restart) state_.expanding_configs.push_back(expanded);
    if (expands_at_restart || (expanded != nullptr && !group_.workloads.empty())) allow_expansion(*expanded, first);
    if (group_.workloads.empty()) return add_without_workload(std::move(first), is_reissued);
    if (has_repair) {
      state_.add(early_repair_stage(group_, state_.live, std::exchange(first, empty)));
      store_new_size(first);
    }
    for (const Change& workload : group_.workloads)
      add_workload(group_, workload, {has_repair, resized_.has_value()}, std::exchange(first, empty), state_);
    if (resized_) {
      // The record must outlast the wait for the pods, in case the ensemble fails meanwhile.
      std::vector<Action>& gates = state_.out.stages.back().gates;
      remove_stopped_members(*first_set(), state_, gates);
      gates.push_back(*resized_);
    }
    if (expanded != nullptr && !expands_at_restart) forbid_expansion(*expanded, state_);
    if (std::optional<Stage> selectors = selector_stage(group_)) state_.add(std::move(*selectors));
  }

 private:
  void add_without_workload(Stage stage, bool is_reissued) {
    if (stage.actions.empty()) return;
    stage.title = is_reissued ? "Reissue the certificate of " + group_title(group_.component, *group_.origin) : supports_title(group_);
    if (is_reissued) stage.rollback.clear();  // Restoring the Certificate would not restart the servers.
    if (resized_) stage.gates.push_back(*resized_);
    state_.add(std::move(stage));
  }

  // The deletions come first, then the new objects, and then the updates.
  void add_supports(Stage& stage) const {
    if (group_.component == Component::bookie) change_recovery_delay(stage);
    std::vector<const ComparedObject*> applied;
    std::vector<const ComparedObject*> updated;
    for (const Change& change : group_.supports) {
      note_disruption(change, stage);
      if (is_recreated(change)) stage.actions.push_back(steps::remove_for(*change.after));
      if (expands_claim(change)) stage.notes.emplace_back(kExpansionNote);
      if (can_be_restored(change))
        stage.rollback.emplace_back(steps::change(*change.before, change.before->tree)).what =
            "Restore the previous " + title_of(*change.before);
      if (change.before == nullptr || is_recreated(change) || is_data(*change.after)) {
        applied.push_back(change.after);
      } else if (!awaits_labeled_pods(change, group_)) {
        updated.push_back(change.after);
      } else if (const std::optional<Value> manifest = with_previous_selector(change)) {
        stage.actions.push_back(steps::change(*change.after, *manifest));
      }
    }
    if (!applied.empty())
      stage.actions.emplace_back(steps::apply(applied)).is_irreversible = std::ranges::any_of(group_.supports, expands_claim);
    for (const Change& change : group_.supports) {
      // An apply leaves a finalizer that another field manager has set too.
      if (ClaimView(change.before).has_storage_finalizer() && !ClaimView(change.after).has_storage_finalizer())
        stage.actions.push_back(steps::remove_finalizer(*change.after));
    }
    for (const ComparedObject* object : updated) stage.actions.push_back(steps::change(*object, object->tree));
  }

  void store_new_size(Stage& stage) {
    const ComparedObject* ensemble = group_.component == Component::zookeeper ? first_set() : nullptr;
    if (ensemble == nullptr || (!group_.has_size_job && group_.workloads.empty())) return;
    const ComparedObject* before = state_.before.find(*ensemble);
    const bool needs_fix_first = group_.has_size_job && state_.live.never_ran(*ensemble);
    if (before != nullptr && (needs_fix_first || replicas_of(*before) != replicas_of(*ensemble) || doubts_stored_size(*ensemble, state_))) {
      if (!postpone_resize(*ensemble, state_, stage.actions)) resized_ = begin_resize(*ensemble, state_, stage.actions);
    } else if (before == nullptr && has_only_broken_pods(*ensemble)) {
      state_.postponed_resizes.insert(ensemble);
    } else if (group_.has_size_job || (before == nullptr && live_pod_count(*ensemble, state_.live) > 0)) {
      store_size(*ensemble, state_, stage.actions);
    }
  }

  [[nodiscard]] bool has_only_broken_pods(const ComparedObject& set) const {
    const change::ObjectList pods = change::workload_pods(set, state_.live.index());
    return !pods.empty() && std::ranges::all_of(pods, [](const ComparedObject* pod) { return PodView(pod).is_stuck(); });
  }

  // The Job precedes the update of the ConfigMap, whose old value shows a resumed plan that the delay is not stored yet.
  void change_recovery_delay(Stage& stage) const {
    constexpr std::string_view kDelay = "data.BK_lostBookieRecoveryDelay";
    for (const Change& change : group_.supports) {
      const Value* delay = member_at(change.after->tree, kDelay);
      const ComparedObject* set = first_set();
      if (delay == nullptr || set == nullptr || change.before == nullptr || !changes_field(*change.difference, kDelay)) continue;
      // The Job copies the pod of the running bookies, because the new pod can reference objects that do not exist yet.
      const ComparedObject* running = state_.before.find(*set);
      const bool may_be_broken = running == nullptr || state_.live.has_down_pod(*set);
      set_recovery_delay(may_be_broken ? *set : *running, delay->string(), stage);
    }
  }

  // Returns the first StatefulSet of the group's custom resource, even if it does not change.
  [[nodiscard]] const ComparedObject* first_set() const {
    const auto& objects = state_.made_of.at(group_.origin);
    const auto found = std::ranges::find_if(objects, [](const ComparedObject* one) { return one->kind == ObjectKind::stateful_set; });
    return found == objects.end() ? nullptr : *found;
  }

  const Group& group_;
  RolloutState& state_;
  std::optional<Action> resized_;  // It ends the resize of an ensemble.
};

}  // namespace

void add_group(const Group& group, RolloutState& state) { GroupPlanner(group, state).add_stages(); }

void finish_expansions(const std::vector<const ComparedObject*>& restarted, RolloutState& state) {
  for (const ComparedObject* config : state.expanding_configs) {
    const auto reads_config = [&](const ComparedObject* set) { return is_bookies(*set) && set->node->origin == config->node->origin; };
    if (std::ranges::any_of(restarted, reads_config)) forbid_expansion(*config, state);
  }
}

bool continues_expansion(const Group& group, const RolloutState& state) {
  const auto allows = [](const ComparedObject* config) {
    return config != nullptr && at(config->tree, "data").text_at(kAllowExpansion) == "true";
  };
  return std::ranges::any_of(group.supports, [&](const Change& change) {
    return is_bookie_config(change.after) && allows(state.live.find(*change.after)) && !allows(change.after);
  });
}

}  // namespace pvg

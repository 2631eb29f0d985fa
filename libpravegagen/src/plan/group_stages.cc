#include "plan/group_stages.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "change/findings.h"
#include "change/volumes.h"
#include "compare/fixed_fields.h"
#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "graph/images.h"
#include "operations/guard_permits.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/creation.h"
#include "plan/early_repair.h"
#include "plan/ensemble_size.h"
#include "plan/expectation.h"
#include "plan/gates.h"
#include "plan/joint_restart.h"
#include "plan/ledger_directories.h"
#include "plan/live_claims.h"
#include "plan/placement_order.h"
#include "plan/restart.h"
#include "plan/workload_steps.h"
#include "program/metadata.h"
#include "resources/bookkeeper_image.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

bool names_apache_bookkeeper(const std::string& image) {
  const ImageName name = parse_image(image);
  return is_apache_bookkeeper(name.repository, name.tag);
}

// Whether the server keeps a field of it that is another one now.
std::optional<NewValue> fixed_change(const ObjectDifference& difference) {
  for (const FixedField& fixed : fixed_fields()) {
    if (fixed.kind == difference.object.kind && changes_field(difference, fixed.path.text())) return fixed.way;
  }
  return std::nullopt;
}

Value with(const ComparedObject& object, std::string_view path, Value value) {
  Value tree = object.tree;
  const std::size_t dot = path.rfind('.');
  if (Value* parent = member_at(tree, path.substr(0, dot))) parent->set(path.substr(dot + 1), std::move(value));
  return tree;
}

// The title of a stage that changes only objects other than workloads.
std::string supports_title(const Group& group) {
  const bool has_pods = row_of(group.component).has_pods();
  return (has_pods ? "Update the supporting objects (not the pods) of " : "Configure ") + group_title(group.component, *group.origin);
}

// Rollback steps are built like forward steps, so their descriptions must be changed to say that they apply the previous manifest.
void describe_rollback(std::vector<Action>& actions) {
  for (Action& action : actions) {
    if (action.is<op::Change>()) action.what = "Restore the previous " + action.object.title();
  }
}

class GroupPlanner {
 public:
  explicit GroupPlanner(RolloutState& state) : state_(state) {}

  void add_group(const Group& group) {
    Stage first;
    first.component = component_text(group.component);
    add_supports(group, first);
    has_repair_ = needs_early_repair(group, state_.live);
    if (!has_repair_) store_new_size(group, first);
    bool is_reissued = false;
    for (const Change& change : group.supports) is_reissued = await_certificate(change, first) || is_reissued;
    if (group.workloads.empty()) {
      if (first.actions.empty()) return;
      first.title = is_reissued ? "Reissue the certificate of " + group_title(group.component, *group.origin) : supports_title(group);
      if (is_reissued) first.rollback.clear();  // Restoring the Certificate would not restart the servers.
      if (resized_) first.gates.push_back(*resized_);
      state_.out.stages.push_back(std::move(first));
      return;
    }
    const bool expands = adds_ledger_directories(group, state_) || continues_expansion(group, state_);
    if (expands) allow_expansion(group, state_, first);
    Stage empty;
    empty.component = first.component;
    if (has_repair_) {
      state_.out.stages.push_back(early_repair_stage(group, state_.live, std::exchange(first, empty)));
      store_new_size(group, first);
    }
    for (const Change& workload : group.workloads) add_workload(group, workload, std::exchange(first, empty));
    if (resized_) {
      // The record must outlast the wait, in case the ensemble fails meanwhile. Programs expect the stage to end with that wait.
      std::vector<Action>& gates = state_.out.stages.back().gates;
      const Action wait = gates.back();
      remove_stopped_members(*first_of(group, is_workload), state_, gates);
      gates.insert(gates.end(), {*resized_, wait});
    }
    if (expands) forbid_expansion(group, state_);
  }

  void add_left_claims(const ComparedObject& ensemble, std::int64_t members) {
    Stage claims = left_claims(ensemble, members, group_title(Component::zookeeper, *ensemble.node->origin));
    std::vector<Action> votes;
    const ServerPod lowest{ensemble, desired_replicas(ensemble.tree)};
    for (std::int64_t i = members - 1; i >= lowest.ordinal; --i) {
      if (ServerPod{ensemble, i}.live_pod(state_.live) != nullptr) votes.push_back(steps::pod_gone(ensemble, i));
    }
    store_size(ensemble, state_, votes);
    // The Job removes members that stopped without leaving. A resumed plan reuses it only if this mark shows that they had stopped.
    const ComparedObject* last = lowest.live_claim(state_.live, lowest.claims().back());
    if (last != nullptr && votes.back().is<op::AwaitJob>()) {
      votes.insert(votes.end() - 2,
                   steps::annotate("Record that " + lowest.name() + " has stopped", *last, "pravegagen.io/stopped", "true"));
    }
    claims.actions.insert(claims.actions.begin(), votes.begin(), votes.end());
    state_.out.stages.push_back(std::move(claims));
  }

  static void note_disruption(const Change& change, Stage& stage) {
    if (change.before == nullptr) return;
    const ObjectDifference& difference = *change.difference;
    const auto removes_port = [](const FieldChange& field) {
      return field.kind != ChangeKind::added && is_at_or_below(field.path, "spec.ports");
    };
    const bool moves =
        change.after->kind == "Service" && (changes_field(difference, "spec.type") || changes_field(difference, "spec.loadBalancerIP") ||
                                            std::ranges::any_of(difference.fields, removes_port));
    if (fixed_change(difference)) {
      stage.disrupt(title_of(*change.after) + " is deleted and created again, because an immutable field changes.");
    } else if (moves) {
      stage.disrupt("The address or a port of " + title_of(*change.after) + " changes, so its clients must reconnect.");
    }
  }

  // Everything but workloads, in its order; what cannot be changed in place is taken away first.
  void add_supports(const Group& group, Stage& stage) {
    std::vector<const ComparedObject*> applied;
    bool expands = false;
    std::vector<Change> changed;
    std::vector<Change> restored;
    if (group.component == Component::bookie) change_recovery_delay(group, stage);  // the ConfigMap says that it is still to be done
    for (const Change& change : group.supports) {
      note_disruption(change, stage);
      const bool is_recreated = change.before != nullptr && fixed_change(*change.difference) == NewValue::recreate;
      if (is_recreated) stage.actions.push_back(steps::remove_for(*change.after));
      // A PVC never shrinks or loses its VolumeAttributesClass, so these changes have no rollback.
      const bool grows =
          change.after->kind == "PersistentVolumeClaim" && change.before != nullptr && changes_field(*change.difference, "spec.resources");
      if (grows) stage.notes.emplace_back(kExpansionNote);
      const bool gets_class =
          change.before != nullptr && attributes_class(change.before->tree).empty() && !attributes_class(change.after->tree).empty();
      if (change.before != nullptr && !is_recreated && !grows && !gets_class)
        restored.push_back({change.difference, change.before, change.before});
      expands = expands || grows;
      if (change.before == nullptr || is_recreated || is_data(*change.after)) {
        applied.push_back(change.after);
      } else {
        changed.push_back(change);
      }
    }
    if (!applied.empty()) stage.actions.emplace_back(steps::apply(applied)).is_irreversible = expands;
    for (const Change& change : group.supports) {
      // An apply leaves a finalizer that another field manager has set too.
      const bool was_protected = change.before != nullptr && has_storage_finalizer(change.before->tree);
      if (was_protected && !has_storage_finalizer(change.after->tree)) stage.actions.push_back(steps::remove_finalizer(*change.after));
    }
    add_change(changed, stage.actions);
    add_change(restored, stage.rollback);
    describe_rollback(stage.rollback);
  }

  void store_new_size(const Group& group, Stage& stage) {
    const ComparedObject* ensemble = group.component == Component::zookeeper ? first_of(group, is_workload) : nullptr;
    if (ensemble == nullptr || (!group.has_size_job && group.workloads.empty())) return;
    const ComparedObject* before = state_.before.find(*ensemble);
    const bool needs_fix_first = group.has_size_job && state_.live.never_ran(*ensemble);
    if (before != nullptr && (needs_fix_first || replicas_of(*before) != replicas_of(*ensemble) || doubts_stored_size(*ensemble, state_))) {
      if (!postpone_resize(*ensemble, state_, stage.actions)) resized_ = begin_resize(*ensemble, state_, stage.actions);
    } else if (before == nullptr && has_only_broken_pods(*ensemble)) {
      state_.postponed_resizes.insert(ensemble);
    } else if (group.has_size_job || (before == nullptr && live_pod_count(*ensemble, state_.live) > 0)) {
      store_size(*ensemble, state_, stage.actions);
    }
  }

  [[nodiscard]] bool has_only_broken_pods(const ComparedObject& set) const {
    const change::ObjectList pods = change::workload_pods(set, state_.live.index());
    return !pods.empty() && std::ranges::all_of(pods, [](const ComparedObject* pod) { return is_stuck(pod->tree); });
  }

  void change_recovery_delay(const Group& group, Stage& stage) const {
    constexpr std::string_view kDelay = "data.BK_lostBookieRecoveryDelay";
    for (const Change& change : group.supports) {
      const Value* delay = member_at(change.after->tree, kDelay);
      if (delay == nullptr || change.before == nullptr || !changes_field(*change.difference, kDelay)) continue;
      const auto is_set = [](const ComparedObject& object) { return object.kind == "StatefulSet"; };
      const ComparedObject* set = first_of(group, is_set);
      if (set == nullptr) continue;
      // A pod as the bookies that run: what new ones name may not be there yet.
      const ComparedObject* running = state_.before.find(*set);
      const bool may_be_broken = running == nullptr || state_.live.has_down_pod(*set);
      set_recovery_delay(may_be_broken ? *set : *running, delay->string(), stage);
    }
  }

  static void add_change(const std::vector<Change>& changes, std::vector<Action>& actions) {
    for (const Change& change : changes) actions.push_back(steps::change(*change.after, change.after->tree));
  }

  void add_workload(const Group& group, const Change& change, Stage stage) {
    state_.changed.insert(change.after);
    if (change.before == nullptr) {
      add_creation(group, *change.after, std::move(stage), state_);
      return;
    }
    WorkloadChange what = workload_change(*change.difference, *change.before, *change.after);
    what.pods = what.pods || is_held(change);
    if (const ComparedObject* live = what.recreate ? state_.live.find(*change.after) : nullptr)
      note_foreign_fields(*live, *change.after, what, stage);
    // An ordered StatefulSet can recreate its first pod with the revision that never started. A new one does not know that revision.
    what.recreate = what.recreate || (what.pods && is_ordered(*change.before) && state_.live.never_ran(*change.after) &&
                                      !state_.live.is_between_revisions(*change.after));
    state_.out.expected.push_back(expected_change(*change.after, what, state_.live.uid_of(*change.after)));
    const bool is_stepwise = what.shrinks() && change.after->kind == "StatefulSet" && group.component != Component::zookeeper;
    if (is_stepwise && group.component != Component::bookie && changes_placement(*change.difference)) {
      take_away(group, change, what, true);
      what.replicas_before = what.replicas_after;
      add_change(group, change, what, false, std::move(stage));
      return;
    }
    // The removal ends with an exact update, which resets the annotations.
    const auto is_more_than_annotation = [](const FieldChange& field) { return !is_at_or_below(field.path, "metadata.annotations"); };
    const bool is_only_fewer = is_stepwise && std::ranges::count_if(change.difference->fields, is_more_than_annotation) == 1;
    const bool has_pods_to_replace = updates_on_delete(change.after->tree) && state_.live.has_outdated_pods(*change.after);
    if (!is_only_fewer || has_pods_to_replace) {
      add_change(group, change, what, is_stepwise, std::move(stage));
    } else if (!stage.actions.empty()) {
      stage.title = supports_title(group);
      state_.out.stages.push_back(std::move(stage));
    }
    if (is_stepwise) take_away(group, change, what, false);
  }

  void add_change(const Group& group, const Change& change, const WorkloadChange& what, bool is_stepwise, Stage stage) {
    const ComparedObject& after = *change.after;
    const std::string place = state_.peers.count(peer_key(after)) > 1 ? " in " + title_of(after) : "";
    stage.title = change_title(group_title(group.component, *group.origin) + place, what, is_stepwise);
    if (what.recreate && after.kind != "StatefulSet") stage.disrupt(title_of(after) + " is deleted with its pods, and created again.");
    if (what.shrinks() && !is_stepwise) stage.disrupt("The clients of the removed pods must reconnect to the remaining ones.");
    if (group.component == Component::segment_store && what.scales() && !what.shrinks() && what.replicas_before > 0) {
      stage.pauses_clients = true;
      stage.notes.emplace_back(
          "Some segment containers move to the new segment stores. Their clients pause until they have started there.");
    }
    // Servers whose number counts go back as they came: by a plan of their own.
    const bool is_resized = what.scales() && (group.component == Component::zookeeper || group.component == Component::bookie);
    const bool is_other_bookkeeper = names_apache_bookkeeper(what.image_before) != names_apache_bookkeeper(what.image_after);
    const bool has_way_back = !has_repair_ && !is_held(change) && !what.recreate && !is_resized && !is_other_bookkeeper;
    if (is_other_bookkeeper) {
      stage.notes.push_back(
          "This stage cannot be rolled back: the previous image cannot start a bookie that has run with the new image. If a bookie does "
          "not become ready, check that other bookies have replicas of its ledgers, and then delete its PVCs and its pod.");
    }
    add_notes(what, has_way_back, stage);
    if (group.component == Component::bookie && !what.kept_claims.empty()) {
      stage.notes.push_back("To replace the existing PVCs, " + std::string(change::kNewBookies) + ".");
    }
    note_clients(change.clients, stage);
    grow_claims(after, what, stage);
    update_claims(change.before, after, state_.live, stage);
    if (what.recreate) {
      take_down(after, what, stage);
      stage.actions.back().preconditions.absent_claim = next_claim(after, what.replicas_before.value_or(0), state_.live);
      // The stage must not expand a PVC or change the configuration for a workload that the API server rejects.
      const auto is_write = [](const Action& one) { return one.manifests() != nullptr || one.is<op::Patch>() || one.is<op::Label>(); };
      const auto first = std::ranges::find_if(stage.actions, is_write);
      if (first != stage.actions.end()) first->preconditions.dry_run = stage.actions.back().preconditions.dry_run;
    }
    // The controller creates no further pod while an old pod lacks a new PVC.
    const bool finishes_claims = what.new_claims.empty() && state_.live.lacks_claims(*change.before);
    const bool grows_later = what.scales() && !what.shrinks() &&
                             (!what.new_claims.empty() || finishes_claims || repels_new_pods(*change.before, after, state_.live));
    const std::optional<std::int64_t> replicas = is_stepwise || grows_later ? what.replicas_before : what.replicas_after;
    const bool holds = roll_out(after, what, what.replicas_before, replicas, finishes_claims, stage);
    if (what.pods) restart_scanning_stores(change, replicas.value_or(1), state_, stage);
    const bool only_waits = stage.gates.size() == 1 && !stage.gates.back().is<op::ReplacePods>() && !what.pods && !what.shrinks();
    if (only_waits && !resized_ && !is_stepwise && !grows_later && state_.live.has_down_pod(after) && !delays_others(after, state_) &&
        !state_.out.accepts_missing_pods) {
      stage.gates.clear();
      state_.late_waits.push_back(&after);
    }
    if (what.shrinks() && !is_stepwise) wait_for_fewer(after, what, stage);
    if (what.shrinks() && holds && group.component == Component::zookeeper) {
      // A removed member that has not left the ensemble still counts for the quorum, so the Job removes it before another member stops.
      store_size(after, state_, stage.gates);
      std::ranges::rotate(stage.gates, std::ranges::find_if(stage.gates, &Action::is<op::ReplacePods>) + 1);
    }
    add_waits(after, what, what.shrinks() ? replicas : what.replicas_before, is_stepwise, stage);
    if (holds) {
      release_hold(with_count(after, grows_later ? what.replicas_after : replicas), replicas, state_, stage);
    } else if (grows_later) {
      stage.gates.push_back(change_from(after, replicas));
      add_gate(after, what.replicas_after, stage);
    }
    if (has_way_back) {
      Stage back;
      back.actions = std::move(stage.rollback);
      if (roll_out(*change.before, what, grows_later ? what.replicas_after : replicas, what.replicas_before, false, back))
        release_hold(*change.before, what.replicas_before, state_, back);
      stage.rollback = std::move(back.actions);
      describe_rollback(stage.rollback);
      stage.rollback.insert(stage.rollback.end(), back.gates.begin(), back.gates.end());
    } else {
      stage.rollback.clear();
    }
    if (is_upgrade(what) && group.component != Component::auto_recovery) {
      // An upgrade of Pravega ends with its controllers.
      stage.gates.back().is_irreversible = group.component != Component::segment_store;
      state_.last_upgrade = {reference_of(after), what.image_after};
      if (has_way_back) state_.upgrades.push_back(state_.out.stages.size());
    }
    state_.out.stages.push_back(std::move(stage));
  }

  // Writes the workload and replaces its pods. Returns whether the stage must release the hold.
  bool roll_out(const ComparedObject& workload, const WorkloadChange& what, std::optional<std::int64_t> from,
                std::optional<std::int64_t> replicas, bool finishes_claims, Stage& stage) {
    const ComparedObject written = what.pods ? held_copy(workload) : workload;
    const bool holds = updates_on_delete(written.tree) && !updates_on_delete(workload.tree);
    change_workload(written, what, from, replicas, stage.actions);
    const std::size_t first = stage.gates.size();
    const bool updates_itself = !updates_on_delete(written.tree);
    if (replicas && (finishes_claims || !what.new_claims.empty())) {
      stage.gates.push_back(steps::replace_pods(written, *replicas, steps::PodOrder::first_first));
    } else if (replicas && what.recreate && what.pods && updates_itself && workload.kind == "StatefulSet") {
      stage.gates.push_back(steps::all_updated(written, *replicas));  // The rollout of a new StatefulSet seems complete at first.
    }
    // A plain apply can have left outdated pods.
    if (what.pods || stage.gates.size() > first || state_.live.has_outdated_pods(workload)) {
      add_rollout_gate(written, replicas || updates_itself ? replicas : autoscaled_count(workload), stage);
    } else {
      add_gate(written, replicas, stage);
    }
    for (std::size_t i = first; i < stage.gates.size(); ++i) stage.gates[i].preconditions.is_held = holds;
    return holds;
  }

  static ComparedObject with_count(ComparedObject workload, std::optional<std::int64_t> replicas) {
    if (replicas) workload.tree.find("spec")->set("replicas", *replicas);
    return workload;
  }

  void note_clients(const ClientEffect& effect, Stage& stage) const {
    const std::string& note = effect.note;
    if (note.empty()) return;
    stage.risk = std::max(stage.risk, effect.risk);
    const std::vector<Stage>& stages = state_.out.stages;
    const bool is_said = !stages.empty() && std::count(stages.back().notes.begin(), stages.back().notes.end(), note) > 0;
    if (!is_said) stage.notes.push_back(note);
  }

  // With OnDelete, a new pod template stops no pod, so its write waits for nothing. That lets a fix reach the pods that are down.
  void add_waits(const ComparedObject& set, const WorkloadChange& what, std::optional<std::int64_t> replicas, bool is_stepwise,
                 Stage& stage) const {
    if (set.kind != "StatefulSet") return;
    gate_rollout(set, state_, stage);
    const bool removes_pods = what.shrinks() && !is_stepwise;
    if (!what.pods) {
      if (removes_pods) require_ready(set, {set.name, *what.replicas_after}, stage);
      return;
    }
    if (const std::string state = state_.live.unsettled(set); !state.empty()) stage.notes.push_back("Before this plan, " + state + ".");
    // A pod that is absent while the others get the labels of a new selector would not be adopted.
    if (removes_pods || what.selector || !updates_on_delete(held_copy(set).tree)) gate_write(set, replicas, state_, stage);
  }

  // An autoscaler counts the pods where there is no number; it must not count on when there is one again.
  void change_workload(const ComparedObject& workload, const WorkloadChange& what, std::optional<std::int64_t> from,
                       std::optional<std::int64_t> replicas, std::vector<Action>& actions) {
    ComparedObject manifest = workload;
    if (what.recreate && !replicas && !from) from = autoscaled_count(workload);
    if (const auto count = replicas || !what.recreate ? replicas : from) manifest.tree = with(workload, "spec.replicas", *count);
    if (replicas && !what.recreate) {
      stop_scaler(workload, actions);
      if (!from) actions.push_back(steps::scale(workload, *replicas));
      const bool is_ensemble = workload.node != nullptr && workload.node->component == Component::zookeeper;
      if (is_ensemble && from && guard::protects_ensemble(*from, *replicas)) guard::scale_down(workload, *from, *replicas, actions);
    }
    Action& write = actions.emplace_back(what.recreate ? steps::apply({&manifest}) : change_from(manifest, from));
    if (what.pods && updates_on_delete(workload.tree)) write.what += ", with the update strategy OnDelete";
    // A member that another program has added counts for the quorum, and a new StatefulSet would stop such a pod.
    if (what.recreate || (what.pods && workload.node != nullptr && workload.node->component == Component::zookeeper)) {
      write.preconditions.absent_claim = next_claim(workload, std::max(from, replicas).value_or(0), state_.live);
    }
    write.is_irreversible =
        !what.new_claims.empty() || names_apache_bookkeeper(what.image_before) != names_apache_bookkeeper(what.image_after);
    if (what.recreate && !replicas && from) actions.push_back(steps::change(workload, workload.tree));
    if (what.pods && replicas && is_ordered(workload) && !updates_on_delete(workload.tree))
      actions.push_back(steps::delete_broken(workload, *replicas));
  }

  // A workload that is created without a replica count gets one pod. Without the live count, only the autoscaler's maximum stops no pod.
  [[nodiscard]] std::optional<std::int64_t> autoscaled_count(const ComparedObject& workload) const {
    if (const ComparedObject* live = state_.live.find(workload); live != nullptr && replicas_of(*live)) return replicas_of(*live);
    for (const ComparedObject* object : state_.made_of.at(state_.after.find(workload)->node->origin)) {
      if (at(object->tree, {"spec", "scaleTargetRef"}).text_at("name") == workload.name)
        return integer_at(object->tree, {"spec", "maxReplicas"});
    }
    return std::nullopt;
  }

  void stop_scaler(const ComparedObject& workload, std::vector<Action>& actions) {
    std::erase_if(state_.gone, [&](const ComparedObject* object) {
      const Value* target = object->kind == "HorizontalPodAutoscaler" ? member_at(object->tree, "spec.scaleTargetRef") : nullptr;
      const bool is_it = target != nullptr && target->text_at("name") == workload.name && target->text_at("kind") == workload.kind;
      if (is_it) actions.push_back(steps::remove(*object));
      return is_it;
    });
  }

  // Among all that the resource of the group becomes.
  [[nodiscard]] const ComparedObject* first_of(const Group& group, bool (*is_meant)(const ComparedObject&)) const {
    const auto& objects = state_.made_of.at(group.origin);
    const auto found = std::find_if(objects.begin(), objects.end(), [&](const ComparedObject* object) { return is_meant(*object); });
    return found == objects.end() ? nullptr : *found;
  }

  void take_away(const Group& group, const Change& change, const WorkloadChange& what, bool precedes_change) {
    const ComparedObject& after = *change.after;
    const std::int64_t pods = *what.replicas_before;
    Action settled = change_from(after, what.replicas_after);
    settled.preconditions.ready_pods = {{after.name}};  // It starts a rollout if another program has changed the pod template.
    if (group.component == Component::bookie) {
      state_.removals.push_back({after, state_.live.pods_with_claims(after, pods), *what.replicas_after, pods, settled});
      return;
    }
    Stage stage;
    stage.title = "Scale " + group_title(group.component, *group.origin) + " from " + std::to_string(pods) + " to " +
                  std::to_string(*what.replicas_after) + ", one pod at a time";
    stage.component = component_text(group.component);
    stage.risk = Risk::disruptive;
    stage.notes.push_back(
        "The segment containers of each removed segment store move to the remaining segment stores. They are unavailable until they are "
        "recovered there.");
    stop_scaler(after, stage.actions);
    Preconditions& required = stage.actions.emplace_back(steps::scale(after, *what.replicas_after)).preconditions;
    for (std::int64_t count = pods; count > *what.replicas_after; --count) required.replicas.push_back(count);
    // The change that follows can be the fix for the remaining pods.
    if (!precedes_change || state_.live.unsettled(after).empty()) required.ready_pods = {{after.name, *what.replicas_after}};
    stage.actions.push_back(steps::pod_gone(after, *what.replicas_after));
    if (!precedes_change) stage.actions.push_back(settled);
    if (!precedes_change && what.updates_itself) stage.gates.push_back(steps::rolled_out(after));
    stage.rollback = {steps::change(after, with(precedes_change ? *change.before : after, "spec.replicas", pods))};
    for (std::int64_t count = *what.replicas_after; count <= pods; ++count) stage.rollback.front().preconditions.replicas.push_back(count);
    stage.rollback.front().what = "Scale " + title_of(after) + " back to " + std::to_string(pods);
    state_.out.stages.push_back(std::move(stage));
  }

  RolloutState& state_;
  std::optional<Action> resized_;  // It ends the resize of an ensemble.
  bool has_repair_ = false;        // A repair stage has already applied the supporting objects.
};

}  // namespace

bool changes_field(const ObjectDifference& difference, std::string_view top) {
  return std::any_of(difference.fields.begin(), difference.fields.end(),
                     [&](const FieldChange& field) { return is_at_or_below(field.path, top); });
}

std::string group_title(Component component, const Document& origin) {
  return concat({"the ", row_of(component).title, " of \"", metadata_text(origin.root, "name"), "\""});
}

void add_group(const Group& group, RolloutState& state) { GroupPlanner(state).add_group(group); }

void add_left_claims(const ComparedObject& ensemble, std::int64_t members, RolloutState& state) {
  GroupPlanner(state).add_left_claims(ensemble, members);
}

}  // namespace pvg

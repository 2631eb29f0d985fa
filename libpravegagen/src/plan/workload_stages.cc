// Plans the creation, the update and the scale-down of one workload.
#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "change/client_rules.h"
#include "change/findings.h"
#include "change/servers.h"
#include "change/volumes.h"
#include "compare/fixed_fields.h"
#include "compare/foreign_fields.h"
#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "graph/images.h"
#include "guard/permits.h"
#include "health/live_state.h"
#include "live/views.h"
#include "operations/steps.h"
#include "plan/live_claims.h"
#include "plan/rollout.h"
#include "plan/rollout_state.h"
#include "plan/server_jobs.h"
#include "plan/workload_steps.h"
#include "program/metadata.h"
#include "resources/bookkeeper_image.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

// The revision of a template is unknown before it is stored, so any adopted pod can turn out to be outdated.
void adopt_pods(const ComparedObject& workload, std::int64_t pods, RolloutState& state, Stage& stage) {
  const std::int64_t wanted = replicas_of(workload).value_or(pods);
  const bool adds_claims =
      std::ranges::any_of(claim_templates(workload), [&](const std::string& one) { return !state.live.has_claim(workload, one, 0); });
  if (pods > wanted) stage.disrupt("The new " + title_of(workload) + " has fewer replicas than there are pods, so it stops some.");
  ComparedObject set = workload;
  const std::int64_t count = is_ordered(set) ? wanted : adds_claims ? pods : std::max(pods, wanted);
  set.tree.find("spec")->set("replicas", count);
  const ComparedObject held = held_copy(set);
  stage.actions.push_back(steps::apply({&held}));
  if (adds_claims) stage.gates.push_back(steps::replace_pods(held, count, steps::PodOrder::first_first));
  add_rollout_gate(held, count, stage);
  note_unsettled_peers(workload, state, stage);
  const bool is_bookie = workload.node->component == Component::bookie;
  const std::int64_t with_claims = state.live.pods_with_claims(set, count);
  if (is_bookie && count <= wanted && with_claims > wanted) state.removals.push_back({workload, with_claims, wanted, wanted, std::nullopt});
  if (held.tree == workload.tree) return;
  if (count > wanted && is_bookie) {
    stage.gates.push_back(steps::change_from(set, count));
    state.removals.push_back({workload, with_claims, wanted, count, steps::change_from(workload, wanted)});
    return;
  }
  if (count > wanted) stage.gates.push_back(steps::scale(set, wanted));
  stage.gates.push_back(steps::change_from(workload, std::min(count, wanted)));
  add_gate(workload, replicas_of(workload), stage);
}

// No later plan would expand these PVCs, because the template then matches. A user chooses the size of a PVC that lacks the labels.
void expand_retained_claims(const ComparedObject& set, const LiveState& live, Stage& stage) {
  const std::size_t known = stage.actions.size();
  const std::int64_t count = std::min(live.pods_with_claims(set, 0), WorkloadView(set).replicas());
  for (const Value& desired : WorkloadView(set).claim_templates()) {
    for (ServerPod pod{set, 0}; pod.ordinal < count; ++pod.ordinal) {
      const ComparedObject* claim = pod.live_claim(live, std::string(ObjectView(desired).name()) + "-" + pod.name());
      if (claim == nullptr || !requests_less(claim->tree, desired) || change::is_blank_claim(*claim)) continue;
      const std::string& size = requested_storage(desired).string();
      if (ClaimView(claim).phase() == ClaimPhase::bound && change::has_selector_labels(*claim, set)) {
        stage.actions.push_back(steps::grow_claim(set.namespace_, claim->name, size));
      } else {
        stage.notes.push_back(title_of(*claim) + " requests less than " + size + ". This plan does not expand it.");
      }
    }
  }
  if (stage.actions.size() > known) stage.notes.emplace_back(kExpansionNote);
}

// If an interrupted plan has deleted the StatefulSet in order to recreate it, its pods are still running. The new StatefulSet must not stop
// them without the checks of an update.
void add_creation(const Group& group, const ComparedObject& workload, Stage stage, RolloutState& state) {
  state.out.expected.push_back(expected_new(workload));
  stage.title = "Create " + group_title(group.component, *group.origin) + ": " + title_of(workload);
  if (state.live.pods_with_claims(workload, 0) > 0) {
    stage.notes.emplace_back("The new pods reuse existing PVCs from a previous installation, including their data.");
  }
  if (group.component == Component::bookie && !state.removals.empty()) {
    stage.notes.emplace_back(
        "The new bookies run alongside the old ones until those are decommissioned. By default, all bookies of one BookkeeperCluster, "
        "old or new, need separate nodes.");
  }
  expand_retained_claims(workload, state.live, stage);
  update_claims(nullptr, workload, state.live, stage);
  if (const std::int64_t pods = live_pod_count(workload, state.live); pods > 0) {
    adopt_pods(workload, pods, state, stage);
  } else {
    stage.actions.push_back(steps::apply({&workload}));
    add_gate(workload, replicas_of(workload), stage);
    if (group.component == Component::zookeeper) store_size_on_retained_claims(workload, state, stage);
  }
  stage.rollback.clear();
  state.add(std::move(stage));
}

// Whether the old pods of a StatefulSet have a required anti-affinity that the new template drops. That rule also keeps new pods off their
// nodes, so a scale-up must follow the rolling update.
bool repels_new_pods(const ComparedObject& before, const ComparedObject& after, const LiveState& live) {
  const auto rules = [](const Value& pod) {
    return at(pod, {"spec", "affinity", "podAntiAffinity", "requiredDuringSchedulingIgnoredDuringExecution"});
  };
  if (after.kind != ObjectKind::stateful_set) return false;
  const Value wanted = rules(WorkloadView(after).pod_template().tree());
  const Value old = rules(WorkloadView(before).pod_template().tree());
  // An interrupted rolling update replaces the first pod last.
  const ComparedObject* first = live.is_between_revisions(after) ? ServerPod{after, 0}.live_pod(live) : nullptr;
  return (!old.empty() && !(old == wanted)) || (first != nullptr && wanted.empty() && !rules(first->tree).empty());
}

// After an interrupted plan, only the pods show that they lack the agent.
bool has_several_scanning_stores(const Change& change, const RolloutState& state) {
  const change::ObjectList pods = change::workload_pods(*change.after, state.live.index());
  if (pods.empty()) return change::has_scanning_stores(*change.before);
  const auto scans = [](const ComparedObject* pod) {
    return !effective::has_agent(at(pod->tree, "spec")) && !ObjectView(pod).is_being_deleted();
  };
  return std::ranges::count_if(pods, scans) > 1;
}

// If the update gives several segment stores the agent, makes the stage stop them together. The stage must have written the new template.
void restart_scanning_stores(const Change& change, std::int64_t replicas, const RolloutState& state, Stage& stage) {
  const ComparedObject& stores = *change.after;
  if (stores.node->component != Component::segment_store || !WorkloadView(held_copy(stores)).updates_on_delete()) return;
  if (!has_several_scanning_stores(change, state) || !change::skips_epochs(stores, state.after)) return;
  stage.actions.push_back(steps::delete_outdated(stores, replicas));
  stage.disrupt(
      "All segment stores restart together, so reads and writes pause for about a minute. One at a time, segment containers would "
      "move to stores that have no agent yet, where a start can take hours after a long uptime.");
}

using Count = std::optional<std::int64_t>;  // It is empty while an autoscaler sets the replica count.

bool names_apache_bookkeeper(const std::string& image) {
  const ImageName name = parse_image(image);
  return is_apache_bookkeeper(name.repository, name.tag);
}

ComparedObject with_count(ComparedObject workload, Count replicas) {
  if (replicas) workload.tree.find("spec")->set("replicas", *replicas);
  return workload;
}

// A recreated workload loses the fields of other programs. If they are in the pod template, the change replaces the pods.
void note_foreign_fields(const ComparedObject& live, const ComparedObject& rendered, WorkloadChange& what, Stage& stage) {
  Value own = live.tree;
  Value merged = rendered.tree;
  move_foreign_fields(own, merged);
  if (merged == rendered.tree) return;
  stage.notes.push_back("The new " + title_of(live) + " does not have the fields that other programs have added to the old one.");
  what.pods = what.pods || !(at(merged, {"spec", "template"}) == at(rendered.tree, {"spec", "template"}));
}

// An autoscaler must not override the count that the manifest sets again.
void stop_scaler(const ComparedObject& workload, RolloutState& state, std::vector<Action>& actions) {
  std::erase_if(state.gone, [&](const ComparedObject* object) {
    const Value* target = object->kind == ObjectKind::autoscaler ? member_at(object->tree, "spec.scaleTargetRef") : nullptr;
    const bool is_it = target != nullptr && target->text_at("name") == workload.name && target->text_at("kind") == workload.kind;
    if (is_it) actions.push_back(steps::remove(*object));
    return is_it;
  });
}

// Completes the stage that updates an existing workload. The stage prepares the PVCs, writes the workload, replaces its pods, and then
// restores the update strategy. `what` has the counts of this stage, and with `is_stepwise`, later stages do the scale-down.
class WorkloadUpdate {
 public:
  WorkloadUpdate(const Group& group, const Change& change, const WorkloadChange& what, bool is_stepwise, GroupProgress progress,
                 RolloutState& state)
      : group_(group), change_(change), after_(*change.after), what_(what), is_stepwise_(is_stepwise), progress_(progress), state_(state) {}

  void add(Stage stage) {
    const std::string place = state_.peers.count(peer_key(after_)) > 1 ? " in " + title_of(after_) : "";
    stage.title = change_title(group_title(group_.component, *group_.origin) + place, what_, is_stepwise_);
    add_notes(stage);
    grow_claims(after_, what_, stage);
    update_claims(change_.before, after_, state_.live, stage);
    if (what_.recreate) take_down(stage);
    const Count replicas = is_stepwise_ || grows_later() ? what_.replicas_before : what_.replicas_after;
    // A removed member that has not left the ensemble still counts for the quorum, so the Job removes it before another member stops.
    const bool shrinks_first = what_.shrinks() && holds(after_) && group_.component == Component::zookeeper;
    if (shrinks_first) {
      wait_for_fewer(stage);
      store_size(after_, state_, stage.gates);
    }
    roll_out(after_, what_.replicas_before, replicas, finishes_claims(), stage);
    if (what_.pods) restart_scanning_stores(change_, replicas.value_or(1), state_, stage);
    if (waits_at_the_end()) {
      stage.gates.clear();
      state_.late_waits.push_back(&after_);
    }
    if (removes_pods() && !shrinks_first) wait_for_fewer(stage);
    if (after_.kind == ObjectKind::stateful_set) add_waits(what_.shrinks() ? replicas : what_.replicas_before, stage);
    const Count final_count = grows_later() ? what_.replicas_after : replicas;
    if (holds(after_)) {
      release_hold(with_count(after_, final_count), replicas, state_, stage);
    } else if (grows_later()) {
      stage.gates.push_back(steps::change_from(after_, replicas));
      add_gate(after_, final_count, stage);
    }
    stage.rollback = has_rollback() ? rollback(final_count, std::move(stage.rollback)) : std::vector<Action>();
    if (is_upgrade(what_) && group_.component != Component::auto_recovery) guard_upgrade(stage);
    state_.add(std::move(stage));
  }

 private:
  [[nodiscard]] bool removes_pods() const { return what_.shrinks() && !is_stepwise_; }
  [[nodiscard]] bool switches_bookkeeper() const {
    return names_apache_bookkeeper(what_.image_before) != names_apache_bookkeeper(what_.image_after);
  }
  [[nodiscard]] bool finishes_claims() const { return what_.new_claims.empty() && state_.live.lacks_claims(*change_.before); }
  [[nodiscard]] bool adds_claims() const { return !what_.new_claims.empty() || finishes_claims(); }

  // Whether the plan sets the strategy OnDelete for this rollout.
  [[nodiscard]] bool holds(const ComparedObject& workload) const {
    return what_.pods && !WorkloadView(workload).updates_on_delete() && WorkloadView(held_copy(workload)).updates_on_delete();
  }

  // The controller creates no further pod while an old pod lacks a new PVC.
  [[nodiscard]] bool grows_later() const {
    return what_.scales() && !what_.shrinks() && (adds_claims() || repels_new_pods(*change_.before, after_, state_.live));
  }

  // Only another plan can restore the number of bookies or ZooKeeper members.
  [[nodiscard]] bool has_rollback() const {
    const bool is_resized = what_.scales() && (group_.component == Component::zookeeper || group_.component == Component::bookie);
    return !progress_.has_repair && !is_held(change_) && !what_.recreate && !is_resized && !switches_bookkeeper();
  }

  // A change that stops no pod must not hold up the other components for a pod that was already down.
  [[nodiscard]] bool waits_at_the_end() const {
    const bool replaces_pods = what_.pods || (what_.replicas_after && adds_claims());
    if (replaces_pods || what_.shrinks() || progress_.is_resizing || grows_later() || state_.out.accepts_missing_pods) return false;
    return state_.live.has_down_pod(after_) && !delays_others(after_, state_);
  }

  void add_notes(Stage& stage) const {
    std::vector<std::string>& notes = stage.notes;
    if (what_.recreate && after_.kind != ObjectKind::stateful_set)
      notes.push_back(title_of(after_) + " is deleted with its pods, and created again.");
    if (switches_bookkeeper()) {
      notes.emplace_back(
          "This stage cannot be rolled back: the previous image cannot start a bookie that has run with the new image. If a bookie does "
          "not become ready, check that other bookies have replicas of its ledgers, and then delete its PVCs and its pod.");
    }
    if (!what_.image_after.empty() && has_rollback()) {
      notes.emplace_back(
          "Use the rollback only if the new pods do not become ready. An older version might not read data written by a newer version.");
    }
    for (const std::string& field : what_.kept_claims)
      notes.push_back("The change to volumeClaimTemplate " + field + " applies only to new PVCs. Existing PVCs are not changed.");
    if (!what_.growth.empty()) notes.emplace_back(kExpansionNote);
    if (group_.component == Component::bookie && !what_.kept_claims.empty())
      notes.push_back(concat({"To replace the existing PVCs, ", change::kNewBookies, "."}));
    const ClientEffect& clients = change_.clients;
    const std::vector<Stage>& earlier = state_.out.stages;
    const bool is_repeated = !earlier.empty() && std::ranges::count(earlier.back().notes, clients.note) > 0;
    stage.risk = std::max(stage.risk, clients.risk);
    if (!clients.note.empty() && !is_repeated) notes.push_back(clients.note);
  }

  // The pods of a StatefulSet keep running. They get the labels of a new selector, so that the new StatefulSet adopts them.
  void take_down(Stage& stage) const {
    const Count pods = after_.kind == ObjectKind::stateful_set ? what_.replicas_before : std::nullopt;
    const Value& selector = WorkloadView(after_).selector();
    for (std::int64_t i = 0; what_.selector && selector.is_map() && i < pods.value_or(0); ++i)
      stage.actions.push_back(steps::label_pod(after_, i, selector));
    Action deletion = steps::remove_for(after_);
    deletion.stops.from = pods;
    if (pods) deletion.preconditions.replicas = {*pods, what_.replicas_after.value_or(*pods)};
    deletion.preconditions.absent_claim = next_claim(after_, what_.replicas_before.value_or(0), state_.live);
    // The stage must not expand a PVC or change the configuration for a workload that the API server rejects.
    const auto is_write = [](const Action& one) { return one.manifests() != nullptr || one.is<op::Patch>() || one.is<op::Label>(); };
    const auto first = std::ranges::find_if(stage.actions, is_write);
    if (first != stage.actions.end()) first->preconditions.dry_run = deletion.preconditions.dry_run;
    stage.actions.push_back(std::move(deletion));
  }

  // Writes the workload and replaces its pods.
  void roll_out(const ComparedObject& workload, Count from, Count replicas, bool lacks_claims, Stage& stage) {
    const ComparedObject written = what_.pods ? held_copy(workload) : workload;
    if (what_.recreate) {
      recreate(written, from, replicas, stage.actions);
    } else {
      update(written, from, replicas, stage.actions);
    }
    const bool updates_itself = !WorkloadView(written).updates_on_delete();
    const bool is_left_to_controller = what_.pods && replicas && updates_itself;
    if (is_left_to_controller && is_ordered(written)) stage.actions.push_back(steps::delete_broken(written, *replicas));
    Stage waits;
    const bool creates_claims = replicas && (lacks_claims || !what_.new_claims.empty());
    if (creates_claims) {
      waits.gates.push_back(steps::replace_pods(written, *replicas, steps::PodOrder::first_first));
    } else if (is_left_to_controller && what_.recreate && workload.kind == ObjectKind::stateful_set) {
      waits.gates.push_back(steps::all_updated(written, *replicas));  // The rollout of a new StatefulSet seems complete at first.
    }
    // A plain apply can have left outdated pods.
    if (what_.pods || creates_claims || state_.live.has_outdated_pods(workload)) {
      add_rollout_gate(written, replicas || updates_itself ? replicas : autoscaled_count(workload), waits);
    } else {
      add_gate(written, replicas, waits);
    }
    for (Action& gate : waits.gates) stage.gates.emplace_back(std::move(gate)).preconditions.is_held = holds(workload);
  }

  void update(const ComparedObject& workload, Count from, Count replicas, std::vector<Action>& actions) {
    const bool is_ensemble = workload.node != nullptr && workload.node->component == Component::zookeeper;
    if (replicas) stop_scaler(workload, state_, actions);
    if (replicas && !from) actions.push_back(steps::scale(workload, *replicas));
    if (replicas && from && is_ensemble && guard::protects_ensemble(*from, *replicas)) remove_servers(workload, *from, *replicas, actions);
    Action& write = add_write(steps::change_from(with_count(workload, replicas), from), workload, actions);
    // A member that another program has added counts for the quorum.
    if (what_.pods && is_ensemble)
      write.preconditions.absent_claim = next_claim(workload, std::max(from, replicas).value_or(0), state_.live);
  }

  // An autoscaled workload is created with its current count, which a second write then leaves to the autoscaler.
  void recreate(const ComparedObject& workload, Count from, Count replicas, std::vector<Action>& actions) const {
    if (!replicas && !from) from = autoscaled_count(workload);
    const ComparedObject manifest = with_count(workload, replicas ? replicas : from);
    Action& write = add_write(steps::apply({&manifest}), workload, actions);
    write.stops.workload = reference_of(workload);
    write.stops.from = from;
    write.stops.to = replicas;
    // The new StatefulSet would stop a pod that another program has added.
    write.preconditions.absent_claim = next_claim(workload, std::max(from, replicas).value_or(0), state_.live);
    if (!replicas && from) actions.push_back(steps::change(workload, workload.tree));
  }

  Action& add_write(Action write, const ComparedObject& workload, std::vector<Action>& actions) const {
    if (what_.pods && WorkloadView(workload).updates_on_delete()) write.what += ", with the update strategy OnDelete";
    write.is_irreversible = !what_.new_claims.empty() || switches_bookkeeper();
    return actions.emplace_back(std::move(write));
  }

  // A workload that is created without a replica count gets one pod. Without the live count, only the autoscaler's maximum stops no pod.
  [[nodiscard]] Count autoscaled_count(const ComparedObject& workload) const {
    if (const ComparedObject* live = state_.live.find(workload); live != nullptr && replicas_of(*live)) return replicas_of(*live);
    for (const ComparedObject* object : state_.made_of.at(state_.after.find(workload)->node->origin)) {
      if (at(object->tree, {"spec", "scaleTargetRef"}).text_at("name") == workload.name)
        return integer_at(object->tree, {"spec", "maxReplicas"});
    }
    return std::nullopt;
  }

  void wait_for_fewer(Stage& stage) const {
    if (after_.kind != ObjectKind::stateful_set) return stage.gates.push_back(steps::scaled_down(after_, *what_.replicas_after));
    for (std::int64_t i = *what_.replicas_before - 1; i >= *what_.replicas_after; --i) stage.gates.push_back(steps::pod_gone(after_, i));
  }

  // With OnDelete, a new pod template stops no pod, so its write waits for nothing. That lets a fix reach the pods that are down.
  void add_waits(Count replicas, Stage& stage) const {
    note_unsettled_peers(after_, state_, stage);
    if (!what_.pods) {
      if (removes_pods()) require_ready(after_, {after_.name, *what_.replicas_after}, stage);
      return;
    }
    if (const std::string problem = state_.live.unsettled(after_); !problem.empty())
      stage.notes.push_back("Before this plan, " + problem + ".");
    // A pod that is absent while the others get the labels of a new selector would not be adopted.
    if (removes_pods() || what_.selector || !WorkloadView(held_copy(after_)).updates_on_delete())
      gate_write(after_, replicas, state_, stage);
  }

  // `supports` restore the supporting objects. The previous workload then rolls out like a new one.
  std::vector<Action> rollback(Count from, std::vector<Action> supports) {
    Stage back;
    back.actions = std::move(supports);
    roll_out(*change_.before, from, what_.replicas_before, false, back);
    if (holds(*change_.before)) release_hold(*change_.before, what_.replicas_before, state_, back);
    for (Action& action : back.actions) {
      if (action.is<op::Change>()) action.what = "Restore the previous " + action.object.title();
    }
    back.actions.insert(back.actions.end(), back.gates.begin(), back.gates.end());
    return std::move(back.actions);
  }

  // If an upgrade fails, its earlier stages are rolled back too. After its last stage has succeeded, a rollback would be a downgrade.
  void guard_upgrade(Stage& stage) const {
    // An upgrade of Pravega ends with its controllers.
    stage.gates.back().is_irreversible = group_.component != Component::segment_store;
    state_.last_upgrade = Upgrade{reference_of(after_), what_.image_after};
    if (!stage.rollback.empty()) stage.rollback.front().preconditions.unfinished_upgrade = state_.last_upgrade;
  }

  const Group& group_;
  const Change& change_;
  const ComparedObject& after_;
  const WorkloadChange& what_;
  bool is_stepwise_;
  GroupProgress progress_;
  RolloutState& state_;
};

// Scales bookies or segment stores down, one pod at a time. The stages for bookies follow the changes of their clients.
void scale_down(const Group& group, const Change& change, const WorkloadChange& what, bool precedes_update, RolloutState& state) {
  const ComparedObject& set = *change.after;
  const std::int64_t from = *what.replicas_before;
  const std::int64_t to = *what.replicas_after;
  Action settled = steps::change_from(set, to);
  settled.stops.remaining = {{set.name}};  // It starts a rollout if another program has changed the pod template.
  if (group.component == Component::bookie)
    return state.removals.push_back({set, state.live.pods_with_claims(set, from), to, from, settled});
  Stage stage = new_stage(group.component, concat({"Scale ", group_title(group.component, *group.origin), " from ", std::to_string(from),
                                                   " to ", std::to_string(to), ", one pod at a time"}));
  stop_scaler(set, state, stage.actions);
  Action& scale = stage.actions.emplace_back(steps::scale(set, to));
  scale.stops.from = from;
  for (std::int64_t count = from; count > to; --count) scale.preconditions.replicas.push_back(count);
  // The update that follows can be the fix for the remaining pods.
  if (!precedes_update || state.live.unsettled(set).empty()) scale.stops.remaining = {{set.name, to}};
  stage.actions.push_back(steps::pod_gone(set, to));
  if (!precedes_update) stage.actions.push_back(settled);
  if (!precedes_update && what.updates_itself) stage.gates.push_back(steps::rolled_out(set));
  Action& back = stage.rollback.emplace_back(steps::change_from(with_count(precedes_update ? *change.before : set, from), to));
  back.what = "Scale " + title_of(set) + " back to " + std::to_string(from);
  for (std::int64_t count = from - 1; count > to; --count) back.preconditions.replicas.push_back(count);
  std::ranges::sort(back.preconditions.replicas);
  state.add(std::move(stage));
}

// Returns the difference of an existing workload, together with what its live state adds.
WorkloadChange needed_change(const Change& change, const LiveState& live, Stage& stage) {
  const ComparedObject& after = *change.after;
  WorkloadChange what = workload_change(*change.difference, *change.before, after);
  what.pods = what.pods || is_held(change);
  if (const ComparedObject* current = what.recreate ? live.find(after) : nullptr) note_foreign_fields(*current, after, what, stage);
  // An ordered StatefulSet can recreate its first pod with the revision that never started. A new one does not know that revision.
  if (what.pods && is_ordered(*change.before) && live.never_ran(after) && !live.is_between_revisions(after)) what.recreate = true;
  return what;
}

}  // namespace

void add_workload(const Group& group, const Change& change, GroupProgress progress, Stage stage, RolloutState& state) {
  const ComparedObject& after = *change.after;
  state.changed.insert(&after);
  if (change.before == nullptr) return add_creation(group, after, std::move(stage), state);
  WorkloadChange what = needed_change(change, state.live, stage);
  state.out.expected.push_back(expected_change(after, what, state.live.uid_of(after)));
  const bool is_stepwise = what.shrinks() && after.kind == ObjectKind::stateful_set && group.component != Component::zookeeper;
  if (is_stepwise && group.component != Component::bookie && changes_placement(*change.difference)) {
    scale_down(group, change, what, true, state);
    what.replicas_before = what.replicas_after;
    return WorkloadUpdate(group, change, what, false, progress, state).add(std::move(stage));
  }
  // The removal ends with an exact update, which resets the annotations.
  const auto is_more_than_annotation = [](const FieldChange& field) { return !is_at_or_below(field.path, "metadata.annotations"); };
  const bool is_only_fewer = is_stepwise && std::ranges::count_if(change.difference->fields, is_more_than_annotation) == 1;
  const bool has_pods_to_replace = WorkloadView(after).updates_on_delete() && state.live.has_outdated_pods(after);
  if (!is_only_fewer || has_pods_to_replace) {
    WorkloadUpdate(group, change, what, is_stepwise, progress, state).add(std::move(stage));
  } else if (!stage.actions.empty()) {
    stage.title = supports_title(group);
    state.add(std::move(stage));
  }
  if (is_stepwise) scale_down(group, change, what, false, state);
}

}  // namespace pvg

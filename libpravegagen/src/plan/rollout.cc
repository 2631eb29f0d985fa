#include "plan/rollout.h"

#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "compare/object_shapes.h"
#include "compare/ownership.h"
#include "compare/server_defaults.h"
#include "compare/workload_change.h"
#include "health/live_state.h"
#include "health/server_settings.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/abandonment.h"
#include "plan/auto_recovery.h"
#include "plan/bookie_heirs.h"
#include "plan/bookie_removal.h"
#include "plan/continuation.h"
#include "plan/creation.h"
#include "plan/dependencies.h"
#include "plan/ensemble_size.h"
#include "plan/expectation.h"
#include "plan/gates.h"
#include "plan/group_stages.h"
#include "plan/ledger_directories.h"
#include "plan/live_claims.h"
#include "plan/placement_order.h"
#include "plan/pod_checks.h"
#include "plan/recreation.h"
#include "plan/references.h"
#include "plan/replacement.h"
#include "plan/restart.h"
#include "plan/start_settings.h"
#include "plan/workload_steps.h"
#include "program/metadata.h"

namespace pvg {

namespace {

// Monitoring comes last: a cluster may lack its kinds. What else belongs to no component of Pravega's, its segment stores read first.
Component stage_component(const Node& node) {
  const bool is_monitoring = node.role == Role::pod_monitor || node.role == Role::alerts || node.role == Role::dashboard;
  if (is_monitoring) return Component::pravega;
  return node.component == Component::pravega ? Component::segment_store : node.component;
}

// A running pod whose references are not those of a StatefulSet or Deployment, and which no plan has started.
bool is_independent_pod(const ComparedObject& object) {
  if (object.kind != "Pod") return false;
  const std::string_view phase = at(object.tree, "status").text_at("phase");
  const auto is_from_workload = [](const Value& owner) {
    return owner.text_at("kind") == "StatefulSet" || owner.text_at("kind") == "ReplicaSet";
  };
  return phase != "Succeeded" && phase != "Failed" &&
         at(object.tree, {"metadata", "labels"}).text_at("app.kubernetes.io/managed-by") != "pravegagen" &&
         std::ranges::none_of(items(at(object.tree, {"metadata", "ownerReferences"})), is_from_workload);
}

// False if only images, replica counts or volumeClaimTemplates change. The ConfigMaps and Secrets of a group precede its workloads.
bool changes_configuration(const Group& group, const ObjectDifference& workload) {
  const auto is_source = [](const Change& change) { return change.after->kind == "ConfigMap" || change.after->kind == "Secret"; };
  const auto is_setting = [](const FieldChange& field) {
    return field.path.starts_with("spec.template") && !field.path.ends_with(".image");
  };
  return std::ranges::any_of(group.supports, is_source) || std::ranges::any_of(workload.fields, is_setting);
}

class RolloutPlanner {
 public:
  explicit RolloutPlanner(const RolloutInput& input)
      : input_(input), state_{ObjectIndex(input.before), ObjectIndex(input.after), LiveState(input.state), {}, {}, {}, {}, {}} {
    for (const auto* objects : {&input.after, &input.done_jobs}) {
      for (const ComparedObject& object : *objects) state_.made_of[object.node->origin].push_back(&object);
    }
    for (const ClusterName& cluster : input.clusters) wanted_.emplace(cluster.kind, cluster.name);
  }

  // A server changes before its clients. If it stops offering something that they use, it changes after them, in reverse order.
  Stages plan(Stages first, const std::vector<Stage>& after_bookies) {
    state_.out = std::move(first);
    sort_out();
    check_gone();
    find_peers();
    find_restarts(input_, state_);
    admit_old_bookies();
    delay_servers();
    finish_removals();
    for (const ComponentRow& row : kComponents) {
      const Component component = row.component;
      // These two follow the servers that change after their clients.
      if (component == Component::auto_recovery || component == Component::pravega) continue;
      add_turn(component, false);
      if (component == Component::bookie) state_.out.stages.insert(state_.out.stages.end(), after_bookies.begin(), after_bookies.end());
    }
    add_turn(Component::segment_store, true);
    add_turn(Component::bookie, true);
    add_auto_recovery();
    add_turn(Component::pravega, false);
    remove_bookies();  // Departing bookies are clients of ZooKeeper too.
    add_turn(Component::zookeeper, true);
    add_cleanup();
    finish_restarts(input_, state_);
    add_late_waits();
    guard_rollbacks();
    return std::move(state_.out);
  }

 private:
  void sort_out() {
    for (const ComparedObject& object : input_.after) {
      if (is_workload(object)) workloads_.push_back(&object);
    }
    for (const ObjectDifference& difference : input_.differences) {
      const ComparedObject* before = state_.before.find(difference.object);
      if (difference.kind == ChangeKind::removed) {
        state_.gone.push_back(before);
        continue;
      }
      const ComparedObject& after = *state_.after.find(difference.object);
      Change change{&difference, before, &after};
      Group& group = group_of(*after.node);
      if (before != nullptr && is_workload(after) && changes_configuration(group, difference)) {
        change.clients = client_effect(*before, state_.before, after, state_.after, state_.live);
      }
      state_.changes.emplace(&after, change);
      state_.is_installing =
          state_.is_installing || (before == nullptr && is_workload(after) && after.node->component != Component::auto_recovery);
      if (after.node->role == Role::size_job) {
        group.has_size_job = true;
      } else {
        (is_workload(after) ? group.workloads : group.supports).push_back(change);
      }
    }
    for (const ComparedObject* set : workloads_) {
      if (set->node->component == Component::zookeeper && doubts_stored_size(*set, state_)) group_of(*set->node).has_size_job = true;
    }
    // The other zones wait for one that has a pod down, so that one gets the change first.
    for (Group& group : groups_) {
      std::ranges::stable_partition(group.workloads, [&](const Change& change) { return state_.live.has_down_pod(*change.after); });
    }
  }

  void find_peers() {
    for (const std::vector<const ComparedObject*>* objects : {&workloads_, &state_.gone}) {
      for (const ComparedObject* set : *objects) {
        if (std::string key = peer_key(*set); !key.empty()) state_.peers.emplace(std::move(key), set);
      }
    }
  }

  void add_turn(Component component, bool follows_clients) {
    for (Group& group : groups_) {
      if (group.component != component || group.follows_clients != follows_clients) continue;
      // A zone in the middle of a rollout can have all of its pods ready for a moment, so it finishes before another zone starts.
      if (component == Component::bookie && (!group.workloads.empty() || continues_expansion(group, state_))) {
        for (const ComparedObject* set : state_.made_of.at(group.origin)) {
          if (set->kind == "StatefulSet" && state_.live.is_between_revisions(*set)) finish_rollout(*set);
        }
      }
      for (const Change& change : group.workloads) {
        const bool keeps_size = change.before != nullptr && replicas_of(*change.before) == replicas_of(*change.after);
        if (component == Component::zookeeper && keeps_size && !state_.live.is_stalled(*change.after)) finish_members(*change.after);
      }
      if (component == Component::bookie && replaces_embedded_recovery(group, state_)) start_auto_recovery(group);
      add_group(group, state_);
    }
    std::vector<const ComparedObject*> workloads;
    std::ranges::copy_if(workloads_, std::back_inserter(workloads), [&](const ComparedObject* workload) {
      return stage_component(*workload->node) == component && delayed_.contains(workload) == follows_clients;
    });
    for (const ComparedObject* workload : workloads) finish_rollout(*workload);
    // A removed member that has not left the ensemble still counts for the quorum of a restart.
    for (const ComparedObject* workload : workloads) {
      if (component == Component::zookeeper) finish_members(*workload);
      add_restart(*workload, state_);
    }
  }

  // A new auditor does not wait for lostBookieRecoveryDelay, so AutoRecovery restarts after all bookies.
  void add_auto_recovery() {
    const std::size_t first = state_.out.stages.size();
    add_turn(Component::auto_recovery, false);
    skip_recovery_waits(first, state_);
  }

  // Both kinds of AutoRecovery share their election and their locks, so they can run at the same time.
  void start_auto_recovery(Group& bookies) {
    const ComparedObject& workload = *rendered_auto_recovery(bookies, state_);
    keep_embedded_recovery(bookies, state_);
    const std::size_t first = state_.out.stages.size();
    if (const auto place = group_places_.find({Component::auto_recovery, bookies.origin}); place != group_places_.end()) {
      Group& group = groups_[place->second];
      add_group(group, state_);
      group.supports.clear();
      group.workloads.clear();
    }
    if (state_.changed.insert(&workload).second)
      add_gate(workload, replicas_of(workload), state_.out.stages.emplace_back(wait_stage(workload, "Wait for ")));
    state_.out.stages.back().notes.emplace_back(
        "The bookies keep their embedded AutoRecovery until this pod has started. If it cannot start, --accept=missing-pods continues "
        "without it.");
    skip_recovery_waits(first, state_);
  }

  // If an upgrade fails, its earlier stages are rolled back too. After its last stage has succeeded, a rollback would be a downgrade.
  void guard_rollbacks() {
    for (const std::size_t index : state_.upgrades) {
      state_.out.stages[index].rollback.front().preconditions.unfinished_upgrade = state_.last_upgrade;
    }
  }

  void remove_bookies() {
    for (BookieRemoval& removal : state_.removals) {
      removal.peers = remaining_peers(removal.set, state_);
      add_bookie_removal(removal, state_.live, state_.out);
    }
  }

  Group& group_of(const Node& node) {
    const Component component = stage_component(node);
    const auto [place, is_new] = group_places_.emplace(std::pair(component, node.origin), groups_.size());
    if (is_new) groups_.push_back({component, node.origin, {}, false, {}});
    return groups_[place->second];
  }

  // Whether the new input still has the resource of an old object. A live state contains only the objects of such resources.
  [[nodiscard]] bool is_still_wanted(const ComparedObject& object) const {
    if (object.node == nullptr && !input_.state.empty()) return true;
    const ClusterName cluster = object.node == nullptr ? marked_cluster(object) : cluster_of(object);
    // Without marks, the object is safe to delete unless a workload that remains references it, which keep_referenced() checks.
    return cluster.kind.empty() || wanted_.contains({cluster.kind, cluster.name});
  }

  // Objects that remain in the cluster can still need an object that is no longer rendered.
  void keep_referenced() {
    if (state_.gone.empty()) return;
    std::vector<const ComparedObject*> users;
    for (const auto* objects : {&input_.after, &input_.done_jobs}) {
      for (const ComparedObject& object : *objects) users.push_back(&object);
    }
    for (const ComparedObject& object : input_.state) {
      if ((is_workload(object) && state_.before.find(object) == nullptr) || is_independent_pod(object)) users.push_back(&object);
    }
    std::erase_if(state_.gone, [&](const ComparedObject* object) {
      if (is_still_wanted(*object)) return false;
      users.push_back(object);
      left_out_ = true;
      return true;
    });
    for (const auto& [object, user] : take_referenced(state_.gone, std::move(users))) {
      state_.out.notes.push_back(title_of(*object) + " is no longer rendered, but " + title_of(*user) +
                                 " still references it, so this plan does not delete it.");
    }
  }

  void check_gone() {
    keep_referenced();
    std::erase_if(state_.gone, [&](const ComparedObject* object) {
      if (object->kind == "StatefulSet" && !claim_templates(*object).empty()) return !can_leave(*object);
      return is_data(*object);  // A plan never deletes stored data. The change rules report such objects.
    });
  }

  // Bookies leave one by one to the others that keep the same ledgers; for other servers there is no such way. The set itself goes with
  // the last of what is not made any more: by it a later plan finds the rest.
  bool can_leave(const ComparedObject& set) {
    if (!is_bookies(set)) return false;
    const std::int64_t pods = replicas_of(set).value_or(1);
    const std::int64_t from = state_.live.pods_with_claims(set, pods);
    state_.out.expected.push_back(expected_counts(set, state_.live.uid_of(set), 0, pods));
    if (from > 0) state_.removals.push_back({set, from, 0, pods, std::nullopt});
    return true;
  }

  void admit_old_bookies() {
    if (state_.removals.empty() && state_.gone.empty()) return;
    policies_ = policies_of_move(input_.before, input_.after, state_.live);
    Stage stage;
    stage.title = "Add temporary NetworkPolicies that allow traffic for both the old and the new bookies";
    for (const ComparedObject& policy : policies_) {
      if (state_.before.find(policy) != nullptr) continue;  // of an interrupted plan, and among what goes already
      if (!state_.removals.empty()) stage.actions.push_back(steps::apply({&policy}));
      state_.gone.insert(state_.gone.begin(), &policy);
    }
    if (!stage.actions.empty()) state_.out.stages.push_back(std::move(stage));
  }

  // Moves the workloads that must follow their clients into a later group, together with the configuration that only they read. The
  // other objects keep their place, because the clients can need them.
  void delay_servers() {
    for (const ComparedObject* workload : workloads_) {
      if (would_hold_up_clients(*workload, state_)) delayed_.insert(workload);
    }
    const auto is_late = [&](const Change& change) { return change.clients.follows_clients || delayed_.contains(change.after); };
    std::vector<Group> late;
    for (Group& group : groups_) {
      if (std::ranges::none_of(group.workloads, is_late)) continue;
      for (const Change& change : group.workloads) delayed_.insert(change.after);
      const auto own = std::stable_partition(group.supports.begin(), group.supports.end(), [&](const Change& change) {
        const Node& node = *change.after->node;
        return node.component != group.component || (node.role != Role::config_map && node.role != Role::variables);
      });
      late.push_back({group.component,
                      group.origin,
                      {own, group.supports.end()},
                      std::exchange(group.has_size_job, false),
                      std::exchange(group.workloads, {}),
                      true});
      group.supports.erase(own, group.supports.end());
    }
    std::move(late.begin(), late.end(), std::back_inserter(groups_));
  }

  // Bookies that were only scaled away still have their data and their cookies.
  void finish_removals() {
    for (const ComparedObject& set : input_.after) {
      const ComparedObject* before =
          set.kind == "StatefulSet" && set.node->component == Component::bookie ? state_.before.find(set) : nullptr;
      const std::optional<std::int64_t> pods = before == nullptr ? std::nullopt : replicas_of(*before);
      if (!pods) continue;
      const std::int64_t from = state_.live.pods_with_claims(*before, *pods);
      const std::int64_t wanted = replicas_of(set).value_or(1);
      if (wanted >= *pods && from > wanted) state_.removals.push_back({set, from, wanted, wanted, std::nullopt});
    }
  }

  // Members of ensembles that leave now, or have left already, and are not wanted back.
  void finish_members(const ComparedObject& set) {
    add_postponed_resize(set, state_);
    const ComparedObject* before = state_.before.find(set);
    if (claim_templates(set).empty() || (before == nullptr && live_pod_count(set, state_.live) == 0)) return;
    if (!finished_ensembles_.insert(&set).second) return;
    const std::int64_t members =
        state_.live.pods_with_claims(before == nullptr ? set : *before, before == nullptr ? 0 : replicas_of(*before).value_or(1));
    if (members > replicas_of(set).value_or(1)) add_left_claims(set, members, state_);
  }

  // Handles a workload that this plan does not change. Later components change only after its rollout or its resize.
  void finish_rollout(const ComparedObject& workload) {
    const std::string state = state_.changes.contains(&workload) ? std::string() : state_.live.unsettled(workload);
    // A restart has its own checks, and it can be the fix for pods that are not ready.
    const bool only_restarts = state_.restarts.contains(&workload) && !state_.live.is_between_revisions(workload);
    if (state.empty() || only_restarts || !state_.changed.insert(&workload).second) return;
    const bool has_clients = workload.node->component != Component::auto_recovery;
    if (!has_clients || (!delays_others(workload, state_) && !is_resizing(workload))) {
      state_.late_waits.push_back(&workload);
      return;
    }
    const std::int64_t replicas = replicas_of(workload).value_or(1);
    const bool is_rolling_out = state_.live.is_rolling_out(workload);
    Stage stage = wait_stage(workload, is_rolling_out ? "Finish the previous rollout of " : "Wait for ");
    const bool deletes_pods = updates_on_delete(workload.tree);
    if (is_rolling_out && is_ordered(workload) && !deletes_pods) stage.actions.push_back(steps::delete_broken(workload, replicas));
    if (state_.live.lacks_claims(workload)) stage.gates.push_back(steps::replace_pods(workload, replicas, steps::PodOrder::first_first));
    (is_rolling_out ? add_rollout_gate : add_gate)(workload, replicas_of(workload), stage);
    gate_rollout(workload, state_, stage);
    await_terminating_pod(workload, stage);
    state_.out.stages.push_back(std::move(stage));
  }

  // The members that remain must have all data before the PVCs of the others are deleted.
  [[nodiscard]] bool is_resizing(const ComparedObject& workload) const {
    if (workload.node->component != Component::zookeeper) return false;
    const std::int64_t members = desired_replicas(workload.tree);
    return doubts_stored_size(workload, state_) || state_.live.pods_with_claims(workload, members) > members;
  }

  [[nodiscard]] Stage wait_stage(const ComparedObject& workload, std::string_view verb) const {
    const Component component = stage_component(*workload.node);
    Stage stage;
    stage.component = component_text(component);
    stage.title = concat({verb, group_title(component, *workload.node->origin), ": ", state_.live.unsettled(workload)});
    return stage;
  }

  // The status of a StatefulSet counts such a pod as ready.
  void await_terminating_pod(const ComparedObject& workload, Stage& stage) const {
    if (state_.live.has_terminating_pod(workload) && !updates_on_delete(workload.tree))
      stage.gates.push_back(steps::none_missing(workload.namespace_, {workload.name, replicas_of(workload).value_or(0), true}));
  }

  void add_late_waits() {
    for (const ComparedObject* workload : std::exchange(state_.late_waits, {})) {
      if (state_.out.accepts_missing_pods) {
        state_.out.notes.push_back(
            concat({"With missing-pods, this plan does not wait for ", title_of(*workload), ": ", state_.live.unsettled(*workload), "."}));
        continue;
      }
      Stage stage = wait_stage(*workload, "Wait for ");
      add_gate(*workload, replicas_of(*workload), stage);
      await_terminating_pod(*workload, stage);
      state_.out.stages.push_back(std::move(stage));
    }
  }

  void add_cleanup() {
    if (left_out_) {
      state_.out.notes.push_back(
          "Some custom resources in the old input are missing from the new input. This plan does not change their objects. To delete them "
          "in a safe order, use `pravegagen teardown`.");
    }
    // Running pods are deleted before the objects that they use. A StatefulSet of bookies has no pods left, and it is deleted last,
    // because an interrupted plan finds the other objects through it.
    const auto has_pods = [](const ComparedObject* object) { return is_workload(*object) && claim_templates(*object).empty(); };
    std::ranges::stable_partition(state_.gone, [](const ComparedObject* object) { return object->kind != "StatefulSet"; });
    std::ranges::stable_partition(state_.gone, has_pods);
    Stage stage;
    stage.title = "Delete the objects that are no longer needed";
    for (const ComparedObject* object : state_.gone) {
      const bool is_address = object->kind == "Service" || is_workload(*object);
      const bool opens_ports = object->kind == "NetworkPolicy" && !object->name.ends_with("-moving");
      if (opens_ports) stage.disrupt("A pod without a NetworkPolicy accepts connections from every pod.");
      if (is_address) stage.disrupt("Clients that still use a deleted Service or workload lose their connections.");
      stage.actions.push_back(has_pods(object) ? steps::remove_with_pods(*object) : steps::remove(*object));
      if (is_bookies(*object) && !has_pods(object)) stage.actions.back().preconditions.replicas = {0};
    }
    if (stage.risk != Risk::none) add_late_waits();  // Those pods can be the replacement of a deleted workload.
    if (!stage.actions.empty()) state_.out.stages.push_back(std::move(stage));
  }

  const RolloutInput& input_;
  RolloutState state_;
  std::vector<const ComparedObject*> workloads_;                    // All rendered workloads.
  std::set<const ComparedObject*> delayed_;                         // The workloads that follow their clients.
  std::set<std::pair<std::string_view, std::string_view>> wanted_;  // the new resources, by kind and name
  std::vector<ComparedObject> policies_;                            // for the time of the plan
  std::set<const ComparedObject*> finished_ensembles_;
  std::vector<Group> groups_;
  std::map<std::pair<Component, const Document*>, std::size_t> group_places_;
  bool left_out_ = false;
};

}  // namespace

void compare_again(const ComparedObject& before, const ComparedObject& after, std::vector<ObjectDifference>& differences) {
  const std::string key = object_key(after);
  auto place = std::ranges::find_if(differences, [&](const ObjectDifference& one) { return object_key(one.object) == key; });
  if (place != differences.end()) place = differences.erase(place);
  std::vector<ObjectDifference> found = filled_differences({before}, {after});
  if (!found.empty()) differences.insert(place, std::move(found.front()));
}

Stages rollout(const RolloutInput& input) {
  const LiveState live(input.state);
  Stages out;
  RolloutInput rest = input;
  out.accepts_missing_pods = std::ranges::count(input.accepted, kAcceptMissingPods) > 0;
  omit_terminating(rest, live);
  const std::vector<ComparedObject> stopped = omit_moved_stores(rest);
  add_replacements(rest, live, out);
  const std::vector<Stage> after_bookies = abandon_changes(rest, live, out);
  const RolloutInput placement = postpone_bookie_placement(rest, live);
  prepare_replacements(input, rest.after, live, out);
  out = RolloutPlanner(rest).plan(std::move(out), after_bookies);
  if (!placement.differences.empty()) out = RolloutPlanner(placement).plan(std::move(out), {});
  add_orphan_replacements(input, live, out);
  stop_moved_stores(stopped, out);
  // Only the first expectation of an object describes the state in which a script starts.
  std::set<std::string> expected;
  std::erase_if(out.expected, [&](const Expected& one) { return !expected.insert(object_key(named_object(one.object))).second; });
  stop_unused_jobs(input, live, out);
  update_job_start_settings(input, out);
  adapt_to_live_claims(input, live, out);
  add_pod_checks(input, live, out);
  continue_from(live, out);
  name_irreversible_step(out);
  return out;
}

}  // namespace pvg

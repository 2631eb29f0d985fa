// Orders the stages of the groups. ZooKeeper comes first, then bookies, segment stores and controllers, then the departing bookies.
#include <algorithm>
#include <iterator>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "compare/workload_change.h"
#include "health/live_state.h"
#include "health/server_settings.h"
#include "live/ownership.h"
#include "live/views.h"
#include "operations/steps.h"
#include "plan/bookie_heirs.h"
#include "plan/bookie_removal.h"
#include "plan/references.h"
#include "plan/restart.h"
#include "plan/rollout.h"
#include "plan/rollout_state.h"
#include "plan/workload_steps.h"
#include "resources/bookkeeper_cluster.h"
#include "text/trim.h"

namespace pvg {

namespace {

bool disables_embedded_recovery(const Change& change) {
  const auto is_embedded = [](const ComparedObject& config) { return at(config.tree, "data").text_at(kEmbeddedAutoRecovery) == "true"; };
  return change.before != nullptr && change.after->node->role == Role::config_map && is_embedded(*change.before) &&
         !is_embedded(*change.after);
}

// A Deployment keeps this reason after its first complete rollout, even while its pod is down.
bool has_started(const ComparedObject& deployment, const RolloutState& state) {
  const ComparedObject* live = state.live.find(deployment);
  if (live == nullptr) return state.before.find(deployment) != nullptr;
  const auto is_complete = [](const Value& condition) { return ConditionView(condition).reason() == Reason::new_replica_set_available; };
  return !state.live.has_down_pod(deployment) || std::ranges::any_of(items(at(live->tree, {"status", "conditions"})), is_complete);
}

// Returns the Deployment that belongs to this group of bookies, or nullptr.
const ComparedObject* rendered_auto_recovery(const Group& bookies, const RolloutState& state) {
  for (const ComparedObject* object : state.made_of.at(bookies.origin)) {
    if (object->node->component == Component::auto_recovery && is_workload(*object)) return object;
  }
  return nullptr;
}

// Whether the group turns off the AutoRecovery of running bookies, although the Deployment has never started.
bool replaces_embedded_recovery(const Group& bookies, const RolloutState& state) {
  const ComparedObject* deployment = rendered_auto_recovery(bookies, state);
  if (deployment == nullptr || std::ranges::none_of(bookies.supports, disables_embedded_recovery)) return false;
  // Bookies that are all down recover nothing, and the Deployment cannot start before one of them has created the metadata.
  const auto runs = [&](const Change& set) {
    const ComparedObject* live = state.live.find(*set.after);
    return !WorkloadView(live).has_status() || WorkloadView(live).ready_pods() > 0;
  };
  return !has_started(*deployment, state) && std::ranges::any_of(bookies.workloads, runs);
}

// Adds a stage that applies the supporting objects of the bookies, which the Deployment needs, but leaves their AutoRecovery enabled. Only
// the ConfigMap remains in the group.
void keep_embedded_recovery(Group& bookies, RolloutState& state) {
  const Change config = *std::ranges::find_if(bookies.supports, disables_embedded_recovery);
  // The bookies can restart with this ConfigMap, so it has no directory that their StatefulSet lacks. A Job stores a new delay later.
  ComparedObject interim = *config.after;
  Value& data = *interim.tree.find("data");
  const std::array<std::string_view, 4> kept_keys = {kEmbeddedAutoRecovery, kSeparateAutoRecovery, "BK_ledgerDirectories",
                                                     "BK_lostBookieRecoveryDelay"};
  const Value& old_data = at(config.before->tree, "data");
  for (const std::string_view key : kept_keys) {
    if (const Value* old = old_data.find(key)) {
      data.set(key, *old);
    } else {
      data.erase(key);
    }
  }
  const ObjectDifference no_fields{ChangeKind::changed, interim, {}, {}};
  Group early{bookies.component, bookies.origin, std::exchange(bookies.supports, {config}), false, {}};
  std::erase_if(early.supports, [&](const Change& change) { return change.after == config.after; });
  if (!(data == old_data)) early.supports.push_back({&no_fields, config.before, &interim});
  add_group(early, state);
}

// With missing-pods, the stages from `first` on do not wait for the pod. One damaged ledger can keep it from running.
void skip_recovery_waits(std::size_t first, RolloutState& state) {
  if (!state.out.accepts_missing_pods) return;
  std::vector<Stage>& stages = state.out.stages;
  for (std::size_t i = first; i < stages.size(); ++i) stages[i].gates.clear();
  stages.erase(std::remove_if(stages.begin() + static_cast<std::ptrdiff_t>(first), stages.end(),
                              [](const Stage& stage) { return stage.actions.empty(); }),
               stages.end());
}

// Monitoring comes last, because a cluster can lack its kinds. The segment stores read the other shared objects of a PravegaCluster.
Component stage_component(const Node& node) {
  const bool is_monitoring = node.role == Role::pod_monitor || node.role == Role::alerts || node.role == Role::dashboard;
  if (is_monitoring) return Component::pravega;
  return node.component == Component::pravega ? Component::segment_store : node.component;
}

// A running pod whose references are not those of a StatefulSet or Deployment, and which no plan has started.
bool is_independent_pod(const ComparedObject& object) {
  if (object.kind != ObjectKind::pod) return false;

  const auto is_from_workload = [](const Value& owner) {
    return owner.text_at("kind") == ObjectKind::stateful_set || owner.text_at("kind") == "ReplicaSet";
  };
  return !PodView(object).has_ended() && ObjectView(object).label("app.kubernetes.io/managed-by") != "pravegagen" &&
         std::ranges::none_of(ObjectView(object).owners(), is_from_workload);
}

// False if only images, replica counts or volumeClaimTemplates change. The ConfigMaps and Secrets of a group precede its workloads.
bool changes_configuration(const Group& group, const ObjectDifference& workload) {
  const auto is_source = [](const Change& change) {
    return change.after->kind == ObjectKind::config_map || change.after->kind == ObjectKind::secret;
  };
  const auto is_setting = [](const FieldChange& field) {
    return field.path.starts_with("spec.template") && !field.path.ends_with(".image");
  };
  return std::ranges::any_of(group.supports, is_source) || std::ranges::any_of(workload.fields, is_setting);
}

// Sorts the differences into groups, and adds their stages in the order of the components.
class RolloutPlanner {
 public:
  explicit RolloutPlanner(const RolloutInput& input)
      : input_(input), state_{ObjectIndex(input.before), ObjectIndex(input.after), LiveState(input.state)} {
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
    for (Action* step : state_.out.all_steps()) {
      if (state_.last_upgrade && step->preconditions.unfinished_upgrade) step->preconditions.unfinished_upgrade = state_.last_upgrade;
    }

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
          if (set->kind == ObjectKind::stateful_set && state_.live.is_between_revisions(*set)) finish_rollout(*set);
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
    finish_expansions(workloads, state_);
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
    const ClusterName cluster = cluster_of(object);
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
      if (object->kind == ObjectKind::stateful_set && !claim_templates(*object).empty()) return !can_leave(*object);
      return is_data(*object);  // A plan never deletes stored data. The change rules report such objects.
    });
  }

  // Only bookies can move their data to other servers. Their StatefulSet is deleted last, because a later plan finds the rest through it.
  bool can_leave(const ComparedObject& set) {
    if (!is_bookies(set)) return false;
    const std::int64_t pods = WorkloadView(set).replicas();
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
    if (!stage.actions.empty()) state_.add(std::move(stage));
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
          set.kind == ObjectKind::stateful_set && set.node->component == Component::bookie ? state_.before.find(set) : nullptr;
      const std::optional<std::int64_t> pods = before == nullptr ? std::nullopt : replicas_of(*before);
      if (!pods) continue;
      const std::int64_t from = state_.live.pods_with_claims(*before, *pods);
      const std::int64_t wanted = WorkloadView(set).replicas();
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
        state_.live.pods_with_claims(before == nullptr ? set : *before, before == nullptr ? 0 : WorkloadView(*before).replicas());
    if (members > WorkloadView(set).replicas()) add_left_claims(set, members, state_);
  }

  // Handles a workload that this plan does not change. Later components change only after its rollout or its resize.
  void finish_rollout(const ComparedObject& workload) {
    const std::string state = state_.changes.contains(&workload) ? std::string() : state_.live.unsettled(workload);
    // A restart has its own checks, and it can be the fix for pods that are not ready.
    const bool only_restarts = state_.restarts.at(&workload).reason && !state_.live.is_between_revisions(workload);
    if (state.empty() || only_restarts || !state_.changed.insert(&workload).second) return;
    const bool has_clients = workload.node->component != Component::auto_recovery;
    if (!has_clients || (!delays_others(workload, state_) && !is_resizing(workload))) {
      state_.late_waits.push_back(&workload);
      return;
    }
    const std::int64_t replicas = WorkloadView(workload).replicas();
    const bool is_rolling_out = state_.live.is_rolling_out(workload);
    Stage stage = wait_stage(workload, is_rolling_out ? "Finish the previous rollout of " : "Wait for ");
    const bool deletes_pods = WorkloadView(workload).updates_on_delete();
    if (is_rolling_out && is_ordered(workload) && !deletes_pods) stage.actions.push_back(steps::delete_broken(workload, replicas));
    if (state_.live.lacks_claims(workload)) stage.gates.push_back(steps::replace_pods(workload, replicas, steps::PodOrder::first_first));
    (is_rolling_out ? add_rollout_gate : add_gate)(workload, replicas_of(workload), stage);
    note_unsettled_peers(workload, state_, stage);
    await_terminating_pod(workload, stage);
    state_.add(std::move(stage));
  }

  // The members that remain must have all data before the PVCs of the others are deleted.
  [[nodiscard]] bool is_resizing(const ComparedObject& workload) const {
    if (workload.node->component != Component::zookeeper) return false;
    const std::int64_t members = WorkloadView(workload).replicas();
    return doubts_stored_size(workload, state_) || state_.live.pods_with_claims(workload, members) > members;
  }

  [[nodiscard]] Stage wait_stage(const ComparedObject& workload, std::string_view verb) const {
    const Component component = stage_component(*workload.node);
    return new_stage(component, concat({verb, group_title(component, *workload.node->origin), ": ", state_.live.unsettled(workload)}));
  }

  // The status of a StatefulSet counts such a pod as ready.
  void await_terminating_pod(const ComparedObject& workload, Stage& stage) const {
    if (state_.live.has_terminating_pod(workload) && !WorkloadView(workload).updates_on_delete())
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
      state_.add(std::move(stage));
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
    std::ranges::stable_partition(state_.gone, [](const ComparedObject* object) { return object->kind != ObjectKind::stateful_set; });
    std::ranges::stable_partition(state_.gone, has_pods);
    Stage stage;
    stage.title = "Delete the objects that are no longer needed";
    for (const ComparedObject* object : state_.gone) {
      const bool is_address = object->kind == ObjectKind::service || is_workload(*object);
      const bool opens_ports = object->kind == ObjectKind::network_policy && !is_policy_of_move(*object);
      if (opens_ports) stage.disrupt("A pod without a NetworkPolicy accepts connections from every pod.");
      if (is_address) stage.disrupt("Clients that still use a deleted Service or workload lose their connections.");
      if (has_pods(object)) {
        stage.actions.push_back(steps::remove_with_pods(*object));
      } else {
        stage.actions.push_back(is_bookies(*object) ? steps::remove_emptied(*object) : steps::remove(*object));
      }
    }
    if (stage.risk != Risk::none) add_late_waits();  // Those pods can be the replacement of a deleted workload.
    if (!stage.actions.empty()) state_.add(std::move(stage));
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

Stages plan_components(const RolloutInput& input, Stages first, const std::vector<Stage>& after_bookies) {
  return RolloutPlanner(input).plan(std::move(first), after_bookies);
}

}  // namespace pvg

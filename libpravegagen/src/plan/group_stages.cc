#include "plan/group_stages.h"

#include <algorithm>
#include <optional>
#include <utility>

#include "catalog/bookie_directories.h"
#include "change/findings.h"
#include "compare/fixed_fields.h"
#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "graph/images.h"
#include "plan/bookie_repair.h"
#include "plan/expectation.h"
#include "plan/gates.h"
#include "plan/guard_permits.h"
#include "plan/kubectl.h"
#include "plan/restart.h"
#include "plan/workload_steps.h"
#include "program/metadata.h"
#include "resources/bookkeeper_image.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

bool is_bookie_config(const ComparedObject& object) {
  return object.kind == "ConfigMap" && object.node->component == Component::bookie && object.node->role == Role::config_map;
}

std::string listed(const std::vector<Change>& changes) {
  std::string out;
  for (const Change& change : changes) out.append(out.empty() ? "" : ", ").append(kubectl::title_of(*change.after));
  return out;
}

bool names_apache_bookkeeper(const std::string& image) {
  const ImageName name = parse_image(image);
  return is_apache_bookkeeper(name.repository, name.tag);
}

std::string_view ledger_directories(const ComparedObject& config) {
  const Value* directories = member_at(config.tree, "data.BK_ledgerDirectories");
  return directories == nullptr ? kLedgerDirectories.default_path : std::string_view(directories->string());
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

std::string_view component_title(Component component) {
  switch (component) {
    case Component::zookeeper: return "ZooKeeper members";
    case Component::bookie: return "bookies";
    case Component::long_term_storage: return "long-term storage";
    case Component::segment_store: return "segment stores";
    case Component::controller: return "controllers";
    case Component::pravega: return "monitoring objects";
  }
  return {};
}

// The title of a stage that changes only objects other than workloads.
std::string supports_title(const Group& group) {
  const bool has_pods = group.component != Component::long_term_storage && group.component != Component::pravega;
  return (has_pods ? "Update the supporting objects (not the pods) of " : "Configure ") + group_title(group.component, *group.origin);
}

// Rollback steps are built like forward steps, so their descriptions must be changed to say that they apply the previous manifest.
void describe_rollback(std::vector<Action>& actions) {
  for (Action& action : actions) {
    if (action.step.operation == Operation::change) action.what = "Restore the previous " + action.step.kind + "/" + action.step.name;
  }
}

class GroupPlanner {
 public:
  explicit GroupPlanner(RolloutState& state) : state_(state) {}

  void add_group(const Group& group) {
    Stage first;
    first.component = component_text(group.component);
    add_supports(group, first);
    bool is_reissued = false;
    for (const Change& change : group.supports) is_reissued = await_certificate(change, state_, first) || is_reissued;
    if (group.workloads.empty()) {
      if (first.actions.empty()) return;
      first.title = is_reissued ? "Reissue the certificate of " + group_title(group.component, *group.origin) : supports_title(group);
      if (is_reissued) first.rollback.clear();  // Restoring the Certificate would not restart the servers.
      state_.out.stages.push_back(std::move(first));
      return;
    }
    const bool expands = has_more_directories(group) || continues_expansion(group, state_);
    if (expands) allow_expansion(group, first);
    Stage empty;
    empty.component = first.component;
    has_repair_ = add_bookie_repair(group, state_, first);
    if (has_repair_) state_.out.stages.push_back(std::exchange(first, empty));
    for (const Change& workload : group.workloads) add_workload(group, workload, std::exchange(first, empty));
    if (expands) forbid_expansion(group);
  }

  void add_left_claims(const ComparedObject& ensemble, std::int64_t members) {
    Stage claims = left_claims(ensemble, members, group_title(Component::zookeeper, *ensemble.node->origin));
    const std::vector<Action> votes = size_actions(ensemble);
    claims.actions.insert(claims.actions.begin(), votes.begin(), votes.end());
    state_.out.stages.push_back(std::move(claims));
  }

  static Risk risk_of(const Change& change) {
    if (change.before == nullptr) return Risk::none;
    if (fixed_change(*change.difference)) return Risk::disruptive;
    const bool moves = change.after->kind == "Service" &&
                       (changes_field(*change.difference, "spec.type") || changes_field(*change.difference, "spec.ports") ||
                        changes_field(*change.difference, "spec.loadBalancerIP"));
    return moves ? Risk::disruptive : Risk::none;
  }

  // Everything but workloads, in its order; what cannot be changed in place is taken away first.
  void add_supports(const Group& group, Stage& stage) {
    std::vector<Change> applied;
    std::vector<Change> changed;
    std::vector<Change> restored;
    if (group.component == Component::bookie) change_recovery_delay(group, stage);  // the ConfigMap says that it is still to be done
    for (const Change& change : group.supports) {
      stage.risk = std::max(stage.risk, risk_of(change));
      const bool is_recreated = change.before != nullptr && fixed_change(*change.difference) == NewValue::recreate;
      if (is_recreated) stage.actions.push_back(kubectl::remove(*change.after));
      // A claim never shrinks, so there is no way back.
      const bool grows =
          change.after->kind == "PersistentVolumeClaim" && change.before != nullptr && changes_field(*change.difference, "spec.resources");
      if (grows) stage.notes.emplace_back(kExpansionNote);
      if (change.before != nullptr && !is_recreated && !grows) restored.push_back({change.difference, change.before, change.before});
      (change.before == nullptr || is_recreated || is_data(*change.after) ? applied : changed).push_back(change);
    }
    if (!applied.empty()) stage.actions.push_back(kubectl::apply(applied.front().after->namespace_, listed(applied), trees(applied)));
    add_change(changed, stage.actions);
    add_change(restored, stage.rollback);
    describe_rollback(stage.rollback);
    if (group.component == Component::zookeeper) tell_new_size(group, stage);
  }

  // Members compare their numbers with the size of the ensemble before they stop.
  void tell_new_size(const Group& group, Stage& stage) const {
    const auto scaled = std::find_if(group.workloads.begin(), group.workloads.end(), [](const Change& change) {
      return change.before != nullptr && replicas_of(*change.before) != replicas_of(*change.after);
    });
    if (!group.has_size_job && scaled == group.workloads.end()) return;
    const std::vector<Action> actions = scaled == group.workloads.end() ? run_size_job(group.origin) : size_actions(*scaled->after);
    stage.actions.insert(stage.actions.end(), actions.begin(), actions.end());
  }

  [[nodiscard]] std::vector<Action> run_size_job(const Document* origin) const {
    std::vector<Action> out;
    for (const ComparedObject* job : state_.made_of.at(origin)) {
      if (job->node->role != Role::size_job) continue;
      kubectl::run_job(*job, "stores the ensemble size in ZooKeeper", std::chrono::minutes(30), out);
    }
    return out;
  }

  // By the Job that the ensemble has for it, or by a member.
  [[nodiscard]] std::vector<Action> size_actions(const ComparedObject& ensemble) const {
    std::vector<Action> out = run_size_job(ensemble.node->origin);
    if (out.empty()) out.push_back(tell_size(ensemble));
    return out;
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
      set_recovery_delay(running == nullptr ? *set : *running, delay->string(), stage);
    }
  }

  static std::vector<Value> trees(const std::vector<Change>& changes) {
    std::vector<Value> out;
    for (const Change& change : changes) out.push_back(change.after->tree);
    return out;
  }

  static void add_change(const std::vector<Change>& changes, std::vector<Action>& actions) {
    for (const Change& change : changes) actions.push_back(kubectl::change(*change.after, change.after->tree));
  }

  void add_workload(const Group& group, const Change& change, Stage stage) {
    const std::string name = kubectl::title_of(*change.after);
    state_.changed.insert(change.after);
    if (change.before == nullptr) {
      state_.out.expected.push_back(expected_new(*change.after));
      stage.title = "Create " + group_title(group.component, *group.origin) + ": " + name;
      if (state_.live.pods_with_claims(*change.after, 0) > 0)
        stage.notes.push_back("The new pods reuse existing PVCs from a previous installation, including their data.");
      if (group.component == Component::bookie && !state_.removals.empty()) {
        stage.notes.push_back(
            "The new bookies run alongside the old ones until those are decommissioned. By default, all bookies of one BookkeeperCluster, "
            "old or new, need separate nodes.");
      }
      stage.actions.push_back(kubectl::apply(change.after->namespace_, name, {change.after->tree}));
      add_gate(*change.after, true, replicas_of(*change.after), stage);
      stage.rollback.clear();
      state_.out.stages.push_back(std::move(stage));
      return;
    }
    WorkloadChange what = workload_change(*change.difference, *change.before, *change.after);
    what.pods = what.pods || is_held_for_repair(change);
    state_.out.expected.push_back(expected_change(*change.after, what, state_.live.uid_of(*change.after)));
    const bool is_stepwise = what.shrinks() && change.after->kind == "StatefulSet" && group.component != Component::zookeeper;
    // An interrupted plan can leave its permit annotation behind. The removal ends with an exact update, which resets the annotations.
    const auto is_more_than_annotation = [](const FieldChange& field) { return !is_at_or_below(field.path, "metadata.annotations"); };
    const bool is_only_fewer = is_stepwise && std::ranges::count_if(change.difference->fields, is_more_than_annotation) == 1;
    if (!is_only_fewer) {
      add_change(group, change, what, is_stepwise, std::move(stage));
    } else if (!stage.actions.empty()) {
      stage.title = supports_title(group);
      state_.out.stages.push_back(std::move(stage));
    }
    if (is_stepwise) take_away(group, change, what);
  }

  void add_change(const Group& group, const Change& change, const WorkloadChange& what, bool is_stepwise, Stage stage) {
    const ComparedObject& after = *change.after;
    stage.title = change_title(group_title(group.component, *group.origin), what, is_stepwise);
    if (what.pods) stage.risk = std::max(stage.risk, Risk::rolling);
    if (what.pods) note_only_pod(after, what.replicas_before.value_or(0), state_, stage);
    const bool is_away = what.recreate && after.kind != "StatefulSet";  // whose pods stay
    if ((what.shrinks() && !is_stepwise) || is_away) stage.risk = std::max(stage.risk, Risk::disruptive);
    // Servers whose number counts go back as they came: by a plan of their own.
    const bool is_resized = what.scales() && (group.component == Component::zookeeper || group.component == Component::bookie);
    const bool is_other_bookkeeper = names_apache_bookkeeper(what.image_before) != names_apache_bookkeeper(what.image_after);
    const bool has_way_back = !has_repair_ && !is_held_for_repair(change) && !what.recreate && !is_resized && !is_other_bookkeeper;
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
    if (what.recreate) take_down(after, what, stage);
    const std::optional<std::int64_t> replicas = is_stepwise ? what.replicas_before : what.replicas_after;
    change_workload(after, what, replicas, stage.actions);
    if (what.pods) see_others(group, change, what, stage);
    if (what.recreate && after.kind == "StatefulSet") add_gate_of_new_set(after, what, replicas, stage);
    add_gate(after, what.updates_itself, replicas, stage);
    if (what.shrinks() && !is_stepwise) wait_for_fewer(after, what, stage);
    if (has_way_back) {
      Stage back;
      back.actions = std::move(stage.rollback);
      change_workload(*change.before, what, what.replicas_before, back.actions);
      add_gate(after, what.updates_itself, what.replicas_before, back);
      stage.rollback = std::move(back.actions);
      describe_rollback(stage.rollback);
      stage.rollback.insert(stage.rollback.end(), back.gates.begin(), back.gates.end());
    } else {
      stage.rollback.clear();
    }
    if (std::string check = downgrade_check(after, what); !check.empty()) {
      state_.downgrade_check = std::move(check);
      if (has_way_back) state_.upgrades.push_back(state_.out.stages.size());
    }
    state_.out.stages.push_back(std::move(stage));
  }

  void note_clients(const ClientEffect& effect, Stage& stage) const {
    const std::string& note = effect.note;
    if (note.empty()) return;
    stage.risk = std::max(stage.risk, effect.risk);
    const std::vector<Stage>& stages = state_.out.stages;
    const bool is_said = !stages.empty() && std::count(stages.back().notes.begin(), stages.back().notes.end(), note) > 0;
    if (!is_said) stage.notes.push_back(note);
  }

  // A pod that is replaced while another one is missing is one too many.
  void see_others(const Group& group, const Change& change, const WorkloadChange& what, Stage& stage) const {
    if (change.after->kind != "StatefulSet" || !what.replicas_before) return;
    if (const std::string state = state_.live.unsettled(*change.after); !state.empty()) {
      stage.notes.push_back("The previous rollout has not finished: " + state + ".");
    }
    // The Job reads the ConfigMap, so it needs the new pod template if an earlier stage or an interrupted plan has updated that.
    const auto checksum = [](const ComparedObject* set) {
      return at(set->tree, {"spec", "template", "metadata", "annotations"}).text_at("pravegagen.io/checksum");
    };
    const bool updates_config = !has_repair_ && &change == &group.workloads.front() &&
                                std::ranges::any_of(group.supports, [](const Change& one) { return one.after->kind == "ConfigMap"; });
    const bool has_new_config = !updates_config && checksum(change.before) != checksum(change.after);
    gate_rollout(*change.after, has_new_config ? *change.after : *change.before, *what.replicas_before, state_, stage);
  }

  // An autoscaler counts the pods where there is no number; it must not count on when there is one again.
  void change_workload(const ComparedObject& workload, const WorkloadChange& what, std::optional<std::int64_t> replicas,
                       std::vector<Action>& actions) {
    const std::string name = kubectl::title_of(workload);
    const Value tree = replicas ? with(workload, "spec.replicas", *replicas) : workload.tree;
    if (what.recreate) {
      const bool is_known = !replicas && what.replicas_before;
      actions.push_back(
          kubectl::apply(workload.namespace_, name, {is_known ? with(workload, "spec.replicas", *what.replicas_before) : tree}));
    } else if (!replicas) {
      actions.push_back(kubectl::change_but_count(workload, tree));
    } else {
      stop_scaler(workload, actions);
      if (!what.replicas_before) actions.push_back(kubectl::scale_down(workload, *replicas));
      const bool is_ensemble = workload.node != nullptr && workload.node->component == Component::zookeeper;
      if (is_ensemble && what.replicas_before && guard::protects_ensemble(*what.replicas_before, *replicas)) {
        guard::scale_down(workload, *replicas, actions);
      }
      actions.push_back(kubectl::change(workload, tree));
    }
    if (what.pods && replicas && is_ordered(workload)) actions.push_back(kubectl::delete_broken(workload, *replicas));
  }

  void stop_scaler(const ComparedObject& workload, std::vector<Action>& actions) {
    std::erase_if(state_.gone, [&](const ComparedObject* object) {
      const Value* target = object->kind == "HorizontalPodAutoscaler" ? member_at(object->tree, "spec.scaleTargetRef") : nullptr;
      const bool is_it = target != nullptr && target->text_at("name") == workload.name && target->text_at("kind") == workload.kind;
      if (is_it) actions.push_back(kubectl::remove(*object));
      return is_it;
    });
  }

  [[nodiscard]] static bool has_more_directories(const Group& group) {
    return std::any_of(group.supports.begin(), group.supports.end(), [&](const Change& change) {
      return change.before != nullptr && is_bookie_config(*change.after) &&
             ledger_directories(*change.before) != ledger_directories(*change.after);
    });
  }

  // A bookie that finds a directory more than its cookie knows does not start, unless it is told that this is meant. Its pods read
  // the ConfigMap when they start, so the setting can go again when all have; what they run with stays in the template's checksum.
  void allow_expansion(const Group& group, Stage& stage) {
    const ComparedObject* config = first_of(group, is_bookie_config);
    if (config == nullptr) return;
    stage.notes.push_back(
        "BK_allowStorageExpansion is enabled temporarily, so that the bookies accept their new ledger directories when they restart.");
    for (Action& action : stage.actions) {
      if (action.step.kind != config->kind || action.step.name != config->name) continue;
      action = kubectl::change(*config, with(*config, "data.BK_allowStorageExpansion", "true"));
    }
  }
  void forbid_expansion(const Group& group) {
    const ComparedObject* config = first_of(group, is_bookie_config);
    if (config == nullptr) return;
    Stage stage;
    stage.title = "Remove the temporary BK_allowStorageExpansion setting from " + group_title(group.component, *group.origin);
    stage.component = component_text(Component::bookie);
    stage.actions = {kubectl::change(*config, config->tree)};
    state_.out.stages.push_back(std::move(stage));
  }
  // Among all that the resource of the group becomes.
  [[nodiscard]] const ComparedObject* first_of(const Group& group, bool (*is_meant)(const ComparedObject&)) const {
    const auto& objects = state_.made_of.at(group.origin);
    const auto found = std::find_if(objects.begin(), objects.end(), [&](const ComparedObject* object) { return is_meant(*object); });
    return found == objects.end() ? nullptr : *found;
  }

  void take_away(const Group& group, const Change& change, const WorkloadChange& what) {
    const ComparedObject& after = *change.after;
    const std::int64_t pods = *what.replicas_before;
    const Action settled = kubectl::change(after, after.tree);
    if (group.component == Component::bookie) {
      ComparedObject held = after;
      held.tree = with(after, "spec.replicas", pods);
      state_.removals.push_back({std::move(held), state_.live.pods_with_claims(after, pods), *what.replicas_after, pods, settled});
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
    for (std::int64_t i = pods - 1; i >= *what.replicas_after; --i) {
      stage.actions.push_back(kubectl::scale(after, i));
      stage.actions.push_back(kubectl::pod_gone(after, i));
      if (what.updates_itself) stage.actions.push_back(kubectl::rolled_out(after));
    }
    stage.actions.push_back(settled);
    stage.rollback = {kubectl::change(after, with(after, "spec.replicas", pods))};
    stage.rollback.front().what = "Scale " + kubectl::title_of(after) + " back to " + std::to_string(pods);
    state_.out.stages.push_back(std::move(stage));
  }

  RolloutState& state_;
  bool has_repair_ = false;  // A repair stage has already applied the supporting objects.
};

}  // namespace

bool changes_field(const ObjectDifference& difference, std::string_view top) {
  return std::any_of(difference.fields.begin(), difference.fields.end(),
                     [&](const FieldChange& field) { return is_at_or_below(field.path, top); });
}

std::string group_title(Component component, const Document& origin) {
  return concat({"the ", component_title(component), " of \"", metadata_text(origin.root, "name"), "\""});
}

bool continues_expansion(const Group& group, const RolloutState& state) {
  const auto allows = [](const ComparedObject* config) {
    return config != nullptr && at(config->tree, "data").text_at("BK_allowStorageExpansion") == "true";
  };
  return std::ranges::any_of(group.supports, [&](const Change& change) {
    return is_bookie_config(*change.after) && allows(state.live.find(*change.after)) && !allows(change.after);
  });
}

void add_group(const Group& group, RolloutState& state) { GroupPlanner(state).add_group(group); }

void add_left_claims(const ComparedObject& ensemble, std::int64_t members, RolloutState& state) {
  GroupPlanner(state).add_left_claims(ensemble, members);
}

}  // namespace pvg

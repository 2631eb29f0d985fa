// The state of a rollout while it is being planned, and the functions that add its stages. Each section names the file that defines it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "change/startup_inputs.h"
#include "compare/object_difference.h"
#include "health/live_state.h"
#include "operations/stages.h"
#include "plan/bookie_removal.h"
#include "plan/rollout.h"

namespace pvg {

struct ClientEffect {
  std::string note = {};  // The action that clients must take. Empty if there is none.
  Risk risk = Risk::none;
  // The server stops offering something that its clients use, or starts to require something from them, so they must change first.
  bool follows_clients = false;
  bool needs_new_zookeeper = false;  // The server connects to ZooKeeper in a new way, which only the changed members might accept.
};

// An object that is new or changes.
struct Change {
  const ObjectDifference* difference;
  const ComparedObject* before;  // It is null for a new object.
  const ComparedObject* after;
  ClientEffect clients = {};  // Only for a workload.
};

// The changes that one custom resource causes in one component.
struct Group {
  Component component;
  const Document* origin;
  std::vector<Change> supports;
  bool has_size_job = false;
  std::vector<Change> workloads;
  bool follows_clients = false;  // The group is applied after the components that connect to it.
};

// A restart of pods whose template does not change (restart.h).
struct Restart {
  std::vector<change::StartupInput> new_inputs = {};     // The startup inputs that the plan changes.
  std::optional<std::string> reason = {};                // The end of the stage title. Without it, the workload needs no such restart.
  std::vector<const ComparedObject*> certificates = {};  // The Certificates that the pods must load.
  bool is_marked = false;                                // A stage before the restart annotates the workload.
};

// The earlier stages of a group that affect the stage of its workload.
struct GroupProgress {
  bool has_repair = false;   // A repair stage has already applied the supporting objects.
  bool is_resizing = false;  // The stage stores a new size in ZooKeeper.
};

// All pointers refer to the RolloutInput. A workload is identified by the address of its rendered object.
struct RolloutState {
  // These members do not change once the first stage is planned.
  ObjectIndex before;
  ObjectIndex after;
  LiveState live;
  std::map<const Document*, std::vector<const ComparedObject*>> made_of = {};  // The rendered objects of each custom resource.
  std::map<const ComparedObject*, Change> changes = {};
  std::multimap<std::string, const ComparedObject*> peers = {};  // The rendered and the departing StatefulSets, by peer_key().
  std::map<const ComparedObject*, Restart> restarts = {};        // One for each workload.

  // The stages so far, and the work that they leave to later stages.
  Stages out = {};
  std::set<const ComparedObject*> changed = {};  // The workloads that have a stage.
  std::vector<const ComparedObject*> gone = {};  // The old objects that the last stage deletes.
  std::vector<BookieRemoval> removals = {};
  std::set<const ComparedObject*> postponed_resizes = {};
  std::vector<const ComparedObject*> expanding_configs = {};  // They keep BK_allowStorageExpansion until their bookies have restarted.
  std::vector<const ComparedObject*> late_waits = {};         // The workloads that are awaited after all changes.
  std::optional<Upgrade> last_upgrade = {};                   // Once it has succeeded, no stage of an upgrade is rolled back.

  // Appends a stage. Each of its steps that replaces bookies in turn gets the bookies of the other zones as its remaining pods.
  void add(Stage stage);
};

// --- component_order.cc ---

// Appends the stages for the differences of `input` to `first`. `after_bookies` are inserted after the updates of the bookies.
[[nodiscard]] Stages plan_components(const RolloutInput& input, Stages first, const std::vector<Stage>& after_bookies);

// --- group_stages.cc and workload_stages.cc ---

void add_group(const Group& group, RolloutState& state);
// Whether an interrupted plan has left BK_allowStorageExpansion enabled. It must remain enabled until all bookies have restarted.
[[nodiscard]] bool continues_expansion(const Group& group, const RolloutState& state);
// Adds the stages that remove the setting after the restarts of these workloads.
void finish_expansions(const std::vector<const ComparedObject*>& restarted, RolloutState& state);
// Completes the stage, which can already apply the supporting objects, and adds it with the later stages of the workload.
void add_workload(const Group& group, const Change& change, GroupProgress progress, Stage stage, RolloutState& state);

// --- dependencies.cc ---

// Compares two versions of a workload. Each index contains the ConfigMaps and Secrets of its version.
[[nodiscard]] ClientEffect client_effect(const ComparedObject& before, const ObjectIndex& old_objects, const ComparedObject& after,
                                         const ObjectIndex& new_objects, const LiveState& live);

// Returns a note if a restart of this workload can load a new token signing key, or else an empty text.
[[nodiscard]] std::string_view signing_key_note(const ComparedObject& workload, const ObjectIndex& objects, const LiveState& live);

// --- rollout_state.cc ---

// Whether the field, or a field below it, differs.
[[nodiscard]] bool changes_field(const ObjectDifference& difference, std::string_view top);

// Returns a text such as: the bookies of "bk".
[[nodiscard]] std::string group_title(Component component, const Document& origin);
// Returns the title of a stage that changes only objects other than workloads.
[[nodiscard]] std::string supports_title(const Group& group);

// Equal for the StatefulSets that store replicas of the same data, which are the bookies of one cluster in different zones. Empty for
// other objects.
[[nodiscard]] std::string peer_key(const ComparedObject& set);

// The number of pods that a rendered workload has at this point of the plan. Departing bookies count until they are decommissioned.
[[nodiscard]] std::int64_t current_replicas(const ComparedObject& workload, const RolloutState& state);

// Declares that these pods must remain for each step of the stage after which Kubernetes itself can stop pods of the StatefulSet.
void require_ready(const ComparedObject& set, const ReadyPods& pods, Stage& stage);

// Notes the bookies of the other zones that would delay a rollout of this StatefulSet.
void note_unsettled_peers(const ComparedObject& set, const RolloutState& state, Stage& stage);
// Makes the whole stage wait for the first `replicas` pods of a StatefulSet, for a write after which Kubernetes itself stops pods.
void gate_write(const ComparedObject& set, std::optional<std::int64_t> replicas, const RolloutState& state, Stage& stage);

// The controller of a StatefulSet checks only the readiness of some pods. A plan therefore sets the update strategy OnDelete, replaces the
// pods itself, and then restores the strategy. If the plan is interrupted, any apply of the manifest restores it too.
//
// Returns the workload with that strategy. A Deployment, and a StatefulSet with a partition, are returned unchanged.
[[nodiscard]] ComparedObject held_copy(ComparedObject workload);
// Whether an interrupted plan has updated the pod template, and has not restored the strategy.
[[nodiscard]] bool is_held(const Change& workload);
// Restores the strategy of a StatefulSet that has `from` replicas, and waits for its controller.
void release_hold(const ComparedObject& set, std::optional<std::int64_t> from, const RolloutState& state, Stage& stage);

// Whether later stages must wait for the live pods of a workload. A pod that is merely down delays nothing, because each operation that
// stops a server checks the servers that it needs. Such a workload is awaited after all changes.
[[nodiscard]] bool delays_others(const ComparedObject& workload, const RolloutState& state);

// Returns the bookies of the other zones that remain after the plan.
[[nodiscard]] std::vector<ReadyPods> remaining_peers(const ComparedObject& set, const RolloutState& state);

// Even with missing-pods, the rollout of ZooKeeper ends at a member that stays down. Returns whether such an ensemble still serves, and
// its clients can change first.
[[nodiscard]] bool would_hold_up_clients(const ComparedObject& workload, const RolloutState& state);

// --- ensemble_size.cc ---

// Whether an interrupted or reverted change can have stored another size.
[[nodiscard]] bool doubts_stored_size(const ComparedObject& ensemble, const RolloutState& state);

// Runs the rendered Job, or in operator mode a command in the first member. steps::run_job() explains the last two parameters.
void store_size(const ComparedObject& ensemble, const RolloutState& state, std::vector<Action>& actions,
                const std::vector<Action>& preparation = {}, bool may_resume = true);

// Like store_size(), but it stops the Jobs of other sizes and never reuses the Job of an earlier change. Returns the action that must
// follow the update of the StatefulSet.
[[nodiscard]] Action begin_resize(const ComparedObject& ensemble, RolloutState& state, std::vector<Action>& actions);

// In operator mode, the preStop hook can spend the whole grace period waiting for clients. The member then stops but keeps its vote.
// The stage that deletes left-over PVCs removes such members. This function removes them from an ensemble without PVCs.
void remove_stopped_members(const ComparedObject& ensemble, const RolloutState& state, std::vector<Action>& actions);

// An ensemble that is down cannot store its size. For such an ensemble, the first function records the resize and returns true. The
// second adds the stage that stores the size after the rollout.
[[nodiscard]] bool postpone_resize(const ComparedObject& ensemble, RolloutState& state, std::vector<Action>& actions);
void add_postponed_resize(const ComparedObject& ensemble, RolloutState& state);

// Retained PVCs can contain another size, and members above that size would leave the ensemble whenever they stop.
void store_size_on_retained_claims(const ComparedObject& ensemble, const RolloutState& state, Stage& stage);

// Adds the stage that deletes the PVCs of removed members. `members` is one more than the highest ordinal that has a PVC.
void add_left_claims(const ComparedObject& ensemble, std::int64_t members, RolloutState& state);

}  // namespace pvg

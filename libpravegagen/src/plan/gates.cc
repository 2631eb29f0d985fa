#include "plan/gates.h"

#include <algorithm>
#include <iterator>
#include <set>
#include <utility>
#include <vector>

#include "change/volumes.h"
#include "compare/ownership.h"
#include "compare/workload_change.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/workload_steps.h"
#include "text/trim.h"

namespace pvg {

void require_ready(const ComparedObject& set, const ReadyPods& pods, Stage& stage) {
  for (std::vector<Action>* actions : {&stage.actions, &stage.gates}) {
    for (Action& action : *actions) {
      if (action.object.title() != title_of(set)) continue;
      // These two operations check the pods of their own StatefulSet themselves.
      const bool deletes_pods = action.is<op::ReplacePods>() || action.is<op::Restart>();
      const auto* patch = std::get_if<op::Patch>(&action.operation);
      const bool changes_spec =
          patch != nullptr ? patch->patch.find("spec") != nullptr : action.is<op::Change>() || action.is<op::Orphan>();
      if (deletes_pods ? pods.set != set.name : changes_spec) action.preconditions.ready_pods.push_back(pods);
    }
  }
}

std::string peer_key(const ComparedObject& set) {
  const std::string_view cluster = at(set.tree, {"spec", "selector", "matchLabels"}).text_at("bookkeeper_cluster");
  return set.kind != "StatefulSet" || cluster.empty() ? std::string() : concat({set.namespace_, "/", cluster});
}

std::int64_t current_replicas(const ComparedObject& workload, const RolloutState& state) {
  const ComparedObject* before = state.before.find(workload);
  const std::int64_t old_count = before == nullptr ? 0 : replicas_of(*before).value_or(0);
  if (!state.changed.contains(&workload)) return old_count;
  return std::max(replicas_of(workload).value_or(0), workload.node->component == Component::bookie ? old_count : 0);
}

std::vector<ReadyPods> awaited_peers(const ComparedObject& set, const RolloutState& state) {
  std::vector<ReadyPods> out;
  for (auto [entry, end] = state.peers.equal_range(peer_key(set)); entry != end; ++entry) {
    const ComparedObject& peer = *entry->second;
    // If a bad change has stalled several zones, each of them would wait for the others indefinitely.
    const bool is_pending = !state.changed.contains(&peer) && state.changes.contains(&peer);
    if (&peer == &set || (is_pending && state.live.is_stalled(peer) && state.live.is_stalled(set))) continue;
    if (const std::int64_t replicas = current_replicas(peer, state); replicas > 0) out.push_back({peer.name, replicas, true, true});
  }
  return out;
}

ComparedObject held_copy(ComparedObject workload) {
  const bool has_partition = integer_at(workload.tree, {"spec", "updateStrategy", "rollingUpdate", "partition"}) > 0;
  if (workload.kind != "StatefulSet" || updates_on_delete(workload.tree) || has_partition) return workload;
  workload.tree.find("spec")->set("updateStrategy", Value::map({{"type", "OnDelete"}}));
  set_metadata_entry(workload.tree, "annotations", kHeldAnnotation, "true");
  return workload;
}

bool is_held(const Change& workload) {
  return workload.before != nullptr && updates_on_delete(workload.before->tree) && !updates_on_delete(workload.after->tree);
}

void release_hold(const ComparedObject& set, std::optional<std::int64_t> from, Stage& stage) {
  Action& release = stage.gates.emplace_back(change_from(set, from));
  release.preconditions.is_held = true;
  if (replicas_of(set) == from) release.what = "Restore the update strategy of " + title_of(set);
  add_gate(set, true, replicas_of(set), stage);
}

void protect_deleted_claims(const ComparedObject& set, RolloutState& state) {
  std::set<std::string> deleted;
  for (const ComparedObject* pod : change::workload_pods(set, state.live.index())) {
    if (std::ranges::count(state.replaced_pods, pod->name) > 0 || is_being_deleted(pod->tree) ||
        at(pod->tree, {"spec", "nodeName"}).is_null())
      continue;
    std::vector<std::string> names = ServerPod{set, ordinal_of(pod->name)}.claims();
    for (const Value& volume : items(at(set.tree, {"spec", "template", "spec", "volumes"})))
      names.emplace_back(at(volume, "persistentVolumeClaim").text_at("claimName"));
    for (const std::string& name : names) {
      const ComparedObject* claim = state.live.find(named_claim(set.namespace_, name));
      if (claim != nullptr && is_being_deleted(claim->tree) && !change::is_blank_claim(*claim)) deleted.insert(name);
    }
  }
  const auto is_reported = [&](const Blocker& one) { return one.code == Code::terminating_claims && one.object == title_of(set); };
  if (deleted.empty() || std::ranges::any_of(state.out.blockers, is_reported)) return;
  const bool is_replaceable = set.node->component == Component::zookeeper || set.node->component == Component::bookie;
  state.out.blockers.push_back(
      {Risk::data_loss,
       Code::terminating_claims,
       title_of(set),
       {},
       "this plan stops its pods, and Kubernetes then completes the deletion of their PVCs: " +
           join({deleted.begin(), deleted.end()}, ", "),
       is_replaceable
           ? "first replace one pod at a time with --replace=POD, which restores its data from the other servers"
           : "set persistentVolumeReclaimPolicy: Retain on the PersistentVolume, stop the segment stores, and bind a new PVC to it"});
}

void gate_rollout(const ComparedObject& set, const ComparedObject& client, std::optional<std::int64_t> replicas, RolloutState& state,
                  Stage& stage) {
  protect_deleted_claims(set, state);
  std::vector<Action> first;
  const auto await = [&](const ReadyPods& pods) {
    first.push_back(steps::none_missing(set.namespace_, pods));
    require_ready(set, pods, stage);
  };
  // With OnDelete, the revisions in the status do not show the executor whether the previous rollout has finished.
  const ComparedObject* live = state.live.find(set);
  const bool has_finished =
      live != nullptr && updates_on_delete(live->tree) && !state.live.is_rolling_out(set) && !state.live.is_stalled(set);
  if (replicas != 0) await({set.name, replicas.value_or(0), has_finished});
  for (const ReadyPods& pods : awaited_peers(set, state)) {
    const ComparedObject peer = named_object({set.api_version, set.kind, set.namespace_, pods.set});
    const std::string problem = state.changed.contains(state.after.find(peer)) ? std::string() : state.live.unsettled(peer);
    if (!problem.empty()) stage.notes.push_back("This stage waits for " + title_of(peer) + ": " + problem + ".");
    await(pods);
  }
  // Bookies that are stopped or never started cannot replicate anything, and the Job would have their image.
  if (set.node->component == Component::bookie && replicas != 0 && !state.live.is_between_revisions(set) && !state.live.never_ran(set)) {
    await_replication(client, first);
    delete_replication_job(client, stage.actions);
  }
  stage.actions.insert(stage.actions.begin(), first.begin(), first.end());
}

void note_only_pod(const ComparedObject& workload, std::int64_t replicas, const RolloutState& state, Stage& stage) {
  if (workload.kind != "StatefulSet" || replicas != 1 || state.peers.count(peer_key(workload)) > 1) return;
  stage.disrupt(title_of(workload) + " has only one pod, so its clients wait until that pod is ready again.");
}

std::vector<ReadyPods> remaining_peers(const ComparedObject& set, const RolloutState& state) {
  std::vector<ReadyPods> out;
  for (auto [entry, end] = state.peers.equal_range(peer_key(set)); entry != end; ++entry) {
    const ComparedObject& peer = *entry->second;
    if (peer.name != set.name && state.after.find(peer) != nullptr) out.push_back({peer.name, replicas_of(peer).value_or(1), true});
  }
  return out;
}

}  // namespace pvg

#include "plan/gates.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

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
      const auto* patch = std::get_if<op::Patch>(&action.operation);
      const bool changes_spec =
          patch != nullptr ? patch->patch.find("spec") != nullptr : action.is<op::Change>() || action.is<op::Orphan>();
      if (changes_spec) action.preconditions.ready_pods.push_back(pods);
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
    if (&peer == &set) continue;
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

void release_hold(const ComparedObject& set, std::optional<std::int64_t> from, const RolloutState& state, Stage& stage) {
  Action& release = stage.gates.emplace_back(change_from(set, from));
  release.preconditions.is_held = true;
  if (replicas_of(set) == from) release.what = "Restore the update strategy of " + title_of(set);
  // A wait for a StatefulSet without any ready pod never ends, but the other zones can serve without this one.
  const bool may_lack_zone = state.out.accepts_missing_pods && state.peers.count(peer_key(set)) > 1 && state.live.is_stalled(set);
  if (!may_lack_zone) add_gate(set, replicas_of(set), stage);
}

void gate_rollout(const ComparedObject& set, const RolloutState& state, Stage& stage) {
  const std::vector<ReadyPods> peers = awaited_peers(set, state);
  for (std::vector<Action>* actions : {&stage.actions, &stage.gates}) {
    for (Action& action : *actions) {
      if (action.is<op::ReplacePods>() || action.is<op::Restart>()) action.preconditions.ready_pods = peers;
    }
  }
  for (const ReadyPods& pods : peers) {
    const ComparedObject peer = named_object({set.api_version, set.kind, set.namespace_, pods.set});
    const std::string problem = state.changed.contains(state.after.find(peer)) ? std::string() : state.live.unsettled(peer);
    if (!problem.empty())
      stage.notes.push_back("Before it stops a ready pod, this stage waits for " + title_of(peer) + ": " + problem + ".");
  }
}

void gate_write(const ComparedObject& set, std::optional<std::int64_t> replicas, const RolloutState& state, Stage& stage) {
  std::vector<ReadyPods> required = awaited_peers(set, state);
  // With OnDelete, the revisions in the status do not show the executor whether the previous rollout has finished.
  const ComparedObject* live = state.live.find(set);
  const bool has_finished =
      live != nullptr && updates_on_delete(live->tree) && !state.live.is_rolling_out(set) && !state.live.is_stalled(set);
  if (replicas != 0) required.insert(required.begin(), {set.name, replicas.value_or(0), has_finished});
  std::vector<Action> waits;
  for (const ReadyPods& pods : required) {
    waits.push_back(steps::none_missing(set.namespace_, pods));
    require_ready(set, pods, stage);
  }
  stage.actions.insert(stage.actions.begin(), waits.begin(), waits.end());
}

bool delays_others(const ComparedObject& workload, const RolloutState& state) {
  const ComparedObject* live = state.live.find(workload);
  if (live == nullptr || state.live.has_outdated_pods(workload) || state.live.lacks_claims(workload)) return true;
  if (integer_at(live->tree, {"status", "observedGeneration"}) < generation_of(live->tree)) return true;
  // An installation starts the components in order.
  return state.is_installing && integer_at(live->tree, {"status", "readyReplicas"}) * 2 <= desired_replicas(live->tree);
}

bool would_hold_up_clients(const ComparedObject& workload, const RolloutState& state) {
  const bool is_ensemble = workload.node->component == Component::zookeeper;
  if (!is_ensemble || !state.out.accepts_missing_pods || state.is_installing || !state.live.has_down_pod(workload)) return false;
  const Value& live = state.live.find(workload)->tree;
  const bool has_quorum = integer_at(live, {"status", "readyReplicas"}) * 2 > desired_replicas(live);
  return has_quorum && std::ranges::none_of(state.changes, [](const auto& entry) {
           return entry.second.clients.needs_new_zookeeper || entry.first->kind == "Certificate";
         });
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

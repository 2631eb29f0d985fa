#include "plan/gates.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "compare/workload_change.h"
#include "operations/steps.h"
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

void gate_rollout(const ComparedObject& set, const ComparedObject& client, std::optional<std::int64_t> replicas, const RolloutState& state,
                  Stage& stage) {
  std::vector<Action> first;
  const auto await = [&](const ReadyPods& pods) {
    first.push_back(steps::none_missing(set.namespace_, pods));
    require_ready(set, pods, stage);
  };
  if (replicas != 0) await({set.name, replicas.value_or(0)});
  for (const ReadyPods& pods : awaited_peers(set, state)) {
    const ComparedObject peer = named_object({set.api_version, set.kind, set.namespace_, pods.set});
    const std::string problem = state.changed.contains(state.after.find(peer)) ? std::string() : state.live.unsettled(peer);
    if (!problem.empty()) stage.notes.push_back("This stage waits for " + title_of(peer) + ": " + problem + ".");
    await(pods);
  }
  // Bookies that never started cannot replicate anything, and the Job would have their image.
  if (set.node->component == Component::bookie && !state.live.is_between_revisions(set) && !state.live.never_ran(set)) {
    await_replication(client, first);
    delete_replication_job(client, stage.actions);
  }
  stage.actions.insert(stage.actions.begin(), first.begin(), first.end());
}

void note_only_pod(const ComparedObject& workload, std::int64_t replicas, const RolloutState& state, Stage& stage) {
  if (workload.kind != "StatefulSet" || replicas != 1 || state.peers.count(peer_key(workload)) > 1) return;
  stage.risk = std::max(stage.risk, Risk::disruptive);
  stage.notes.push_back(title_of(workload) + " has only one pod, so its clients wait until that pod is ready again.");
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

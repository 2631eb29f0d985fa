#include "plan/gates.h"

#include <algorithm>
#include <iterator>
#include <utility>
#include <vector>

#include "compare/workload_change.h"
#include "model/scripts.h"
#include "model/shell_template.h"
#include "plan/kubectl.h"
#include "text/trim.h"

namespace pvg {

namespace {

void prepend_actions(std::vector<Action> actions, Stage& stage) {
  stage.actions.insert(stage.actions.begin(), std::make_move_iterator(actions.begin()), std::make_move_iterator(actions.end()));
}

}  // namespace

void wait_for_all_pods(const ComparedObject& set, std::int64_t replicas, std::vector<Action>& actions) {
  constexpr std::string_view kScript =
#include "shell/rollout-wait-for-peer.sh.inc"
      ;
  if (replicas == 0) return;
  const ShellWords words = {{"__KUBECTL__", kubectl::command(set.namespace_, {})},
                            {"__SET__", scripts::quoted(set.name)},
                            {"__REPLICAS__", std::to_string(replicas)}};
  actions.push_back({"Wait for all pods of " + kubectl::title_of(set) + " to be ready",
                     shell_command(kScript, words),
                     {},
                     kubectl::command(set.namespace_, {"get", kubectl::name_of(set)}),
                     {Operation::wait,
                      set.api_version,
                      set.kind,
                      set.namespace_,
                      set.name,
                      {},
                      Value::map({{"until", "noneMissing"}, {"replicas", replicas}, {"strict", true}})}});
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

void gate_rollout(const ComparedObject& set, const ComparedObject& client, std::int64_t replicas, const RolloutState& state, Stage& stage) {
  std::vector<Action> first = {kubectl::none_missing(set, replicas)};
  for (auto [entry, end] = state.peers.equal_range(peer_key(set)); entry != end; ++entry) {
    const ComparedObject& peer = *entry->second;
    if (&peer == &set) continue;
    const bool is_pending = !state.changed.contains(&peer);
    // If a bad change has stalled several zones, each of them would wait for the others indefinitely.
    if (is_pending && state.changes.contains(&peer) && state.live.is_stalled(peer) && state.live.is_stalled(set)) continue;
    const std::string problem = is_pending ? state.live.unsettled(peer) : std::string();
    if (!problem.empty()) stage.notes.push_back("This stage waits for " + kubectl::title_of(peer) + ": " + problem + ".");
    wait_for_all_pods(peer, current_replicas(peer, state), first);
  }
  if (set.node->component == Component::bookie && !state.live.is_between_revisions(set)) {
    see_copies(client, first);
    forget_copies(client, stage.actions);
  }
  prepend_actions(std::move(first), stage);
}

void note_only_pod(const ComparedObject& workload, std::int64_t replicas, const RolloutState& state, Stage& stage) {
  if (workload.kind != "StatefulSet" || replicas != 1 || state.peers.count(peer_key(workload)) > 1) return;
  stage.risk = std::max(stage.risk, Risk::disruptive);
  stage.notes.push_back(kubectl::title_of(workload) + " has only one pod, so its clients wait until that pod is ready again.");
}

void gate_removal(const ComparedObject& set, const RolloutState& state, Stage& stage) {
  std::vector<Action> first;
  for (auto [entry, end] = state.peers.equal_range(peer_key(set)); entry != end; ++entry) {
    const ComparedObject& peer = *entry->second;
    if (peer.name != set.name && state.after.find(peer) != nullptr) wait_for_all_pods(peer, replicas_of(peer).value_or(1), first);
  }
  prepend_actions(std::move(first), stage);
}

}  // namespace pvg

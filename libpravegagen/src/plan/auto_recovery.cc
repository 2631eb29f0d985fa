#include "plan/auto_recovery.h"

#include <algorithm>

#include "operations/live_fields.h"
#include "resources/bookkeeper_cluster.h"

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
  const auto is_complete = [](const Value& condition) { return condition.text_at("reason") == "NewReplicaSetAvailable"; };
  return !state.live.has_down_pod(deployment) || std::ranges::any_of(items(at(live->tree, {"status", "conditions"})), is_complete);
}

}  // namespace

const ComparedObject* rendered_auto_recovery(const Group& bookies, const RolloutState& state) {
  for (const ComparedObject* object : state.made_of.at(bookies.origin)) {
    if (object->node->component == Component::auto_recovery && is_workload(*object)) return object;
  }
  return nullptr;
}

bool replaces_embedded_recovery(const Group& bookies, const RolloutState& state) {
  const ComparedObject* deployment = rendered_auto_recovery(bookies, state);
  if (deployment == nullptr || std::ranges::none_of(bookies.supports, disables_embedded_recovery)) return false;
  // Bookies that are all down recover nothing, and the Deployment cannot start before one of them has created the metadata.
  const auto runs = [&](const Change& set) {
    const ComparedObject* live = state.live.find(*set.after);
    return live == nullptr || live->tree.find("status") == nullptr || integer_at(live->tree, {"status", "readyReplicas"}) > 0;
  };
  return !has_started(*deployment, state) && std::ranges::any_of(bookies.workloads, runs);
}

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

void skip_recovery_waits(std::size_t first, RolloutState& state) {
  if (!state.out.accepts_missing_pods) return;
  std::vector<Stage>& stages = state.out.stages;
  for (std::size_t i = first; i < stages.size(); ++i) stages[i].gates.clear();
  stages.erase(std::remove_if(stages.begin() + static_cast<std::ptrdiff_t>(first), stages.end(),
                              [](const Stage& stage) { return stage.actions.empty(); }),
               stages.end());
}

}  // namespace pvg

#include "plan/joint_restart.h"

#include <algorithm>
#include <array>
#include <string_view>

#include "change/servers.h"
#include "change/volumes.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/gates.h"

namespace pvg {

namespace {

bool mounts_agent(const Value& pod) { return effective::has_agent(at(pod, "spec")); }

// The agent cannot list the storage of a plugin, and the rolling layout has no journals.
bool skips_epochs(const ComparedObject& stores, const RolloutState& state) {
  constexpr auto kListed = std::to_array<std::string_view>({"FILESYSTEM", "HDFS", "S3", "EXTENDEDS3", "AZURE", "GCP"});
  if (!mounts_agent(at(stores.tree, {"spec", "template"}))) return false;
  const effective::ServerConfig config = change::server_config(stores, {&state.after});
  return std::ranges::count(kListed, config.storage.type) > 0 && config.text(effective::kStorageLayoutOption) != effective::kRollingStorage;
}

// After an interrupted plan, only the pods show that they lack the agent. Without a replica count, an autoscaler can have added stores.
bool has_several_scanning_stores(const Change& change, const RolloutState& state) {
  const change::ObjectList pods = change::workload_pods(*change.after, state.live.index());
  if (pods.empty()) return !mounts_agent(at(change.before->tree, {"spec", "template"})) && replicas_of(*change.before).value_or(2) > 1;
  const auto scans = [](const ComparedObject* pod) { return !mounts_agent(pod->tree) && !is_being_deleted(pod->tree); };
  return std::ranges::count_if(pods, scans) > 1;
}

}  // namespace

void restart_scanning_stores(const Change& change, std::int64_t replicas, const RolloutState& state, Stage& stage) {
  const ComparedObject& stores = *change.after;
  if (stores.node->component != Component::segment_store || !updates_on_delete(held_copy(stores).tree)) return;
  if (!has_several_scanning_stores(change, state) || !skips_epochs(stores, state)) return;
  Action& stop = stage.actions.emplace_back(steps::delete_broken(stores, replicas));
  stop.what = "Delete all outdated pods of " + title_of(stores) + " together";
  stop.operation = op::DeleteBrokenPods{.replicas = replicas, .includes_ready = true};
  stage.disrupt(
      "All segment stores restart together, so reads and writes pause for about a minute. One at a time, segment containers would move to "
      "stores "
      "that have no agent yet, where a start can take hours after a long uptime.");
}

}  // namespace pvg

// Creates the complete plan for an update. rollout.h creates the stages, and passes.cc lists the passes that then run over them, in order.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "plan/bookie_heirs.h"
#include "plan/rollout.h"
#include "plan/storage_recovery.h"
#include "plan/sync_tool.h"
#include "plan/teardown.h"

namespace pvg {

struct PlanInput {
  const RolloutInput& rollout;
  const Platform& platform;
  bool is_live;  // The old side was read from a cluster.
  SyncTool owner;
  const std::vector<ComparedObject>& foreign;
  const std::vector<BookiePool>& pools;
  const std::vector<StorageRecovery>& recoveries;
  std::vector<Expected> assumed_images;        // A script verifies them if it changes ZooKeeper.
  std::optional<Blocker> missing_environment;  // It blocks a plan that removes pods or PVCs.
  std::function<std::vector<ClusterMetadata>()> metadata;
  std::function<bool(const Blocker&)> accepts;  // Returns whether --accept names the blocker, and marks the value as used.
};

// `stages` can already have the blockers and notes of the change rules. It gets no stages if anything blocks the plan.
// Returns the patches of record_volumes(), which a program applies if there is nothing else to do.
[[nodiscard]] std::vector<Action> plan_update(const PlanInput& input, Stages& stages);

}  // namespace pvg

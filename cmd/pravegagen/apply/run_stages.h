// Drives the library's executor through a confirmed plan: it sends the writes, pauses during waits, and shows the progress.
#pragma once

#include <functional>
#include <string>

#include "apply/session.h"
#include "execution/diagnosis.h"
#include "operations/stages.h"

namespace cli {

// Both take a stage of a plan in JSON.
[[nodiscard]] pvg::Risk risk_of_stage(const pvg::Value& stage);
[[nodiscard]] std::string stage_heading(const pvg::Value& stage);

[[nodiscard]] pvg::execution::Execution execution_of(const pvg::Value& plan);

// The Argo CD hook records these events.
struct PlanEvents {
  std::function<void()> after_replacement = {};  // It is called before the first step that follows all replacements.
  std::function<void()> on_broken_pod = {};      // It is called if the plan gives up on a pod that it has stopped itself.
};

// Records the written objects in `known`. Throws Stopped.
void run_stages(Session& session, const pvg::Value& plan, pvg::execution::Policy policy, pvg::execution::KnownContent& known,
                PlanEvents events = {});

}  // namespace cli

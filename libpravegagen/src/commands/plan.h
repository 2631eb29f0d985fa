// The planning steps that `plan`, `next` and `reconcile` share.
#pragma once

#include <vector>

#include "commands/previous_state.h"
#include "operations/stages.h"
#include "plan/teardown.h"

namespace pvg {

struct Plan {
  std::vector<ObjectDifference> differences = {};  // The caller sets them.
  std::vector<ComparedObject> volumes = {};        // The caller sets them too: the live objects that volumes_to_recover() names.
  std::vector<change::Finding> findings = {};
  Stages stages = {};
  std::vector<Action> records = {};  // The result of record_volumes() for a live plan.
  Value::List accepted = {};         // The values of --accept that have matched a finding.
};

// Fills in the findings and the stages. It moves the objects out of `state`. The plan is usable unless this adds an error to `diagnostics`.
void complete_plan(const std::vector<Source>& sources, const CompileOptions& options, const Run& now, OldState old, PreviousState& state,
                   Plan& plan, Diagnostics& diagnostics);

// Returns the diagnostics of a plan from the previous input, with each blocker as an error.
[[nodiscard]] Diagnostics plan_problems(const std::vector<Source>& sources, std::size_t new_count, const CompileOptions& options);

// `live` is null for a plan without access to the cluster. The plan is usable unless this adds an error to `diagnostics`.
[[nodiscard]] Stages teardown_stages(const Run& run, std::vector<ComparedObject>* live, const CompileOptions& options, TeardownScope scope,
                                     Diagnostics& diagnostics);

// Returns the plan as `plan -o json` prints it.
[[nodiscard]] Value plan_value(const Plan& plan, bool with_stages = true);

// Returns one entry for each PravegaCluster of the run. The entries point into `objects`, which are the objects of the run.
[[nodiscard]] std::vector<ClusterMetadata> cluster_metadata(const Run& run, const std::vector<ComparedObject>& objects);

}  // namespace pvg

#include "plan/abandoned_jobs.h"

#include <algorithm>
#include <utility>

#include "live/jobs.h"
#include "live/views.h"
#include "operations/steps.h"

namespace pvg {

namespace {

bool has_step_for(const ComparedObject& job, Stages& stages) {
  return std::ranges::any_of(stages.all_steps(), [&](const Action* step) { return object_key(step->object) == object_key(job); });
}

}  // namespace

void delete_abandoned_jobs(const std::vector<ClusterName>& clusters, const std::vector<ComparedObject>& live, Stages& stages) {
  if (!stages.blockers.empty()) return;
  Stage stage;
  stage.title = "Delete the Jobs of an abandoned plan";
  for (const ComparedObject& object : live) {
    const std::optional<ClusterName> cluster = cluster_of_plan_job(object);
    if (!cluster || std::ranges::count(clusters, *cluster) == 0 || JobView(object).is_being_deleted()) continue;
    // A completed Job records the progress of a change, and most of them expire. No plan reads the result of a metadata removal.
    const bool is_record = JobView(object).is_complete() && cluster->kind != ObjectKind::pravega_cluster;
    if (is_record || has_step_for(object, stages)) continue;
    stage.actions.push_back(steps::remove_with_pods(object));
    stage.actions.back().object.uid = ObjectView(object).uid();
  }
  if (!stage.actions.empty()) stages.stages.insert(stages.stages.begin(), std::move(stage));
}

}  // namespace pvg

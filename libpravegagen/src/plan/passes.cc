#include "plan/passes.h"

#include <algorithm>
#include <array>
#include <set>
#include <utility>

#include "guard/permits.h"
#include "live/views.h"
#include "operations/steps.h"
#include "plan/abandoned_jobs.h"
#include "plan/conflicts.h"
#include "plan/earlier_releases.h"
#include "plan/first_policy.h"
#include "plan/live_claims.h"
#include "plan/pod_checks.h"
#include "plan/server_jobs.h"
#include "plan/volume_record.h"
#include "text/trim.h"

namespace pvg {

namespace {

// A plan while the passes edit it.
struct Draft {
  const PlanInput& input;
  const RolloutInput& objects;
  LiveState live;
  Stages& out;
  Stages main = {};                            // The rollout, until join_stages() moves it into `out`.
  std::vector<Stage> streams = {};             // These follow the rollout.
  std::vector<Stage> policy_deletions = {};    // These precede the rollout.
  std::vector<Stage> postponed_policies = {};  // These come last.
  std::vector<ComparedObject> first_policies = {};
  std::vector<Action> records = {};
};

template <typename T>
void append_moved(std::vector<T>& more, std::vector<T>& list) {
  for (T& item : more) list.push_back(std::move(item));
}

void create_stages(Draft& plan) {
  const auto is_of_policy = [](const ObjectDifference& one) { return one.object.kind == ObjectKind::network_policy; };
  std::optional<RolloutInput> rest;
  if (!plan.objects.before.empty() && std::ranges::any_of(plan.objects.differences, is_of_policy)) {
    plan.first_policies = first_policies(plan.objects);
    plan.policy_deletions = delete_policies_first(rest.emplace(plan.objects));
    plan.postponed_policies = postpone_first_policies(plan.first_policies, plan.input.metadata(), plan.input.platform, *rest);
  }
  Rollout planned = rollout(rest ? *rest : plan.objects);
  plan.main = std::move(planned.stages);
  plan.streams = std::move(planned.streams);
}

// Without this, a client that stops after every write would repeat the annotation and never reach the next action.
bool sets_existing_annotations(const LiveState& live, const Action& action) {
  const auto* patch = std::get_if<op::Patch>(&action.operation);
  const ObjectView object(live.find(action.object));
  if (patch == nullptr || !object.exists()) return false;
  const Value::Map& annotations = members(ObjectView(patch->patch).annotations());
  const auto is_set = [&](const Member& one) { return !one.value.is_null() && at(object.annotations(), one.key) == one.value; };
  return !annotations.empty() && std::ranges::all_of(annotations, is_set);
}

// Removes the annotations that an interrupted plan has set, and the restarts of the Jobs that it has started.
void skip_finished_steps(const LiveState& live, std::vector<Action>& actions) {
  std::set<std::string> under_way;
  const auto job_of = [](const Action& action) {
    return action.is<op::Apply>() ? reference_of(action.manifests()->objects.front()).name : action.object.name;
  };
  for (const Action& action : actions) {
    if (!action.restarts_job || !action.is<op::Apply>()) continue;
    const ComparedObject job{"batch/v1", "Job", action.object.namespace_, job_of(action), nullptr, action.manifests()->objects.front()};
    if (live.is_under_way(job)) under_way.insert(job.name);
  }
  std::erase_if(actions, [&](const Action& action) {
    return action.restarts_job ? under_way.contains(job_of(action)) : sets_existing_annotations(live, action);
  });
}

// Gives each step the UID of its live object, unless an earlier step deletes or creates an object of that name.
void add_uids(const LiveState& live, std::vector<Stage>& stages) {
  std::set<std::string> replaced;
  for (Stage& stage : stages) {
    for (Action* step : stage.steps()) {
      for (const Value& created : step->is<op::Apply>() ? step->manifests()->objects : Value::List()) {
        ObjectRef name = reference_of(created);
        name.namespace_ = step->object.namespace_;
        replaced.insert(object_key(name));
      }
      const std::string key = object_key(step->object);
      // An earlier stage can replace a pod, so its UID would be outdated.
      if (!replaced.contains(key) && step->object.kind != ObjectKind::pod) step->object.uid = live.uid_of(step->object);
      // The new count is accepted only for a resumed script that cannot recognize the new StatefulSet by its UID.
      if (step->stops.pods == Pods::orphaned && step->stops.from && !step->object.uid.empty())
        step->preconditions.replicas = {*step->stops.from};
      if (step->is<op::Delete>() || step->is<op::Orphan>()) replaced.insert(key);
    }
  }
}

void continue_from_live(Draft& plan) {
  append_moved(plan.streams, plan.main.stages);
  for (std::vector<Stage>* stages : {&plan.policy_deletions, &plan.main.stages, &plan.postponed_policies}) {
    if (!stages->empty()) skip_finished_steps(plan.live, stages->front().actions);
    add_uids(plan.live, *stages);
  }
}

void name_irreversible_step(Draft& plan) {
  for (Stage& stage : plan.main.stages) {
    for (const Action* step : stage.steps()) {
      if (!step->is_irreversible) continue;
      return stage.notes.push_back(concat({"The first irreversible step of this plan is \"", step->what,
                                           "\". Until it completes, you can abandon this plan: revert the input and apply it."}));
    }
  }
}

void join_stages(Draft& plan) {
  Stages& out = plan.out;
  for (Blocker& blocker : plan.main.blockers) {
    if (blocker.risk == Risk::data_loss && plan.input.accepts(blocker)) {
      out.notes.push_back(accepted_note(blocker.object, blocker.message));
    } else {
      out.blockers.push_back(std::move(blocker));
    }
  }
  append_moved(plan.main.notes, out.notes);
  out.expected = std::move(plan.main.expected);
  if (!out.blockers.empty()) return;
  for (std::vector<Stage>* stages : {&plan.policy_deletions, &plan.main.stages, &plan.postponed_policies})
    append_moved(*stages, out.stages);
  if (std::ranges::count(out.stages, component_text(Component::zookeeper), &Stage::component) > 0)
    out.expected.insert(out.expected.end(), plan.input.assumed_images.begin(), plan.input.assumed_images.end());
}

bool removes_pods(const ObjectDifference& difference) {
  const auto is_fewer = [](const FieldChange& field) {
    return field.path == "spec.replicas" && field.before.kind() == Kind::integer && field.after.kind() == Kind::integer &&
           field.after.integer() < field.before.integer();
  };
  return is_workload(difference.object) && (difference.kind == ChangeKind::removed || std::ranges::any_of(difference.fields, is_fewer));
}

void require_environment(Draft& plan) {
  if (!plan.input.missing_environment) return;
  const bool deletes_claims = std::ranges::any_of(plan.out.stages, [](const Stage& stage) { return stage.risk >= Risk::irreversible; });
  if (deletes_claims || std::ranges::any_of(plan.objects.differences, removes_pods))
    plan.out.blockers.insert(plan.out.blockers.begin(), *plan.input.missing_environment);
}

void record_changes(Draft& plan) {
  if (plan.input.is_live && plan.out.blockers.empty()) {
    add_records(plan.objects.after, plan.objects.state, plan.out);
    plan.records = record_volumes(plan.objects.after, plan.objects.state);
  }
  for (const BookiePool& pool : plan.input.pools) record_rename(pool, plan.objects.before, plan.out);
}

void recover_storage(Draft& plan) {
  if (!plan.out.blockers.empty()) return;
  for (const StorageRecovery& recovery : plan.input.recoveries) add_recovery(recovery, plan.out);
}

void note_sync_tool(Draft& plan) {
  const std::string note = pause_note(plan.input.owner.tool);
  if (!note.empty() && !plan.objects.before.empty() && !plan.out.stages.empty()) plan.out.notes.insert(plan.out.notes.begin(), note);
}

// The passes in their order. Each comment states why a pass has its place.
constexpr auto kPlanPasses = std::to_array<void (*)(Draft&)>({
    // The NetworkPolicies that need stages of their own are taken out of the rollout before it is planned.
    create_stages,
    // This pass inserts a first stage, so it precedes continue_from_live.
    [](Draft& plan) { earlier_releases::stop_replication_checks(plan.objects, plan.live, plan.main); },
    // The Jobs need their final pods before continue_from_live compares them with the live Jobs.
    [](Draft& plan) { update_job_start_settings(plan.objects, plan.main); },
    // This is the last pass that adds a step which stops a pod of the rollout.
    [](Draft& plan) { adapt_to_live_claims(plan.objects, plan.live, plan.main); },
    // Each step that stops a pod gets its checks. The later passes see the final risk of each stage.
    [](Draft& plan) { add_pod_checks(plan.objects, plan.live, PlanPurpose::update, plan.main); },
    // Only the first stage can have been interrupted, so the order of the stages must be final.
    continue_from_live,
    // continue_from_live can have removed the first irreversible step.
    name_irreversible_step,
    // This is the last pass whose blockers join_stages collects.
    [](Draft& plan) { check_first_policies(plan.first_policies, plan.objects, plan.main); },
    // --accept applies to all blockers so far. The later passes edit the joined stages.
    join_stages,
    // A Job is abandoned only if no stage at all refers to it.
    [](Draft& plan) { delete_abandoned_jobs(plan.objects.clusters, plan.objects.state, plan.out); },
    // The risks of the stages show whether the plan deletes PVCs.
    require_environment,
    // The patches are writes, so they precede the check of the ownership.
    record_changes,
    // This is the last pass that can block the plan, and it sees all writes to the objects of the input.
    [](Draft& plan) { protect_foreign_objects(plan.input.foreign, plan.objects.before, plan.objects.state, plan.out); },
    // The Jobs of the policy stages need the platform's settings too.
    [](Draft& plan) { adapt_jobs(plan.input.platform, plan.out); },
    // Without the live objects, the manifests lack the tool's tracking, which an apply by its field manager would remove.
    // The manifests must be complete, because Argo CD's annotation contains a copy of each.
    [](Draft& plan) { write_as(plan.input.is_live ? plan.input.owner : SyncTool(), plan.out); },
    // The removal of a permit copies the UID and the ownership check of its update. The permit stays out of Argo CD's copy.
    [](Draft& plan) { guard::permit_changes(plan.objects.before, plan.objects.after, plan.out); },
    // Helm's field manager takes precedence over that of write_as.
    [](Draft& plan) { keep_helm_ownership(plan.input.platform.tool, plan.objects, plan.out); },
    // A recovery has its own preconditions and field manager, which no other pass may change.
    recover_storage,
    // The note applies only to a plan with stages, and a recovery can add the only ones.
    note_sync_tool,
});

}  // namespace

std::vector<Action> plan_update(const PlanInput& input, Stages& stages) {
  Draft plan{input, input.rollout, LiveState(input.rollout.state), stages};
  for (const auto pass : kPlanPasses) pass(plan);
  return std::move(plan.records);
}

}  // namespace pvg

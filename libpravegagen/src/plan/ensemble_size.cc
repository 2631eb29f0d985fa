#include "plan/ensemble_size.h"

#include <algorithm>
#include <string>

#include "health/server_settings.h"
#include "model/scripts.h"
#include "model/zookeeper_ports.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/creation.h"
#include "plan/server_jobs.h"
#include "text/trim.h"

namespace pvg {

namespace {

// Operator mode renders no Job, so a plain apply changes the replica count without storing it. This annotation of a PVC reveals that.
constexpr std::string_view kStoredSize = "pravegagen.io/stored-size";

ComparedObject first_claim(const ComparedObject& ensemble) { return named_claim(ensemble.namespace_, "data-" + ensemble.name + "-0"); }

const ComparedObject* size_job_of(const ComparedObject& ensemble, const RolloutState& state) {
  for (const ComparedObject* object : state.made_of.at(ensemble.node->origin)) {
    if (object->node->role == Role::size_job) return object;
  }
  return nullptr;
}

bool stores_other_size(const ComparedObject& job, const ComparedObject& ensemble) {
  const auto size = static_cast<std::int32_t>(desired_replicas(ensemble.tree));
  return job.kind == "Job" && job.namespace_ == ensemble.namespace_ && job.name.starts_with(ensemble.name + "-size-") &&
         !job.name.starts_with(names::zookeeper_size_job(ensemble.name, size, ""));
}

}  // namespace

bool doubts_stored_size(const ComparedObject& ensemble, const RolloutState& state) {
  const ComparedObject* live = state.live.find(ensemble);
  if (live == nullptr) return false;
  if (!annotation_text(live->tree, kResizingAnnotation).empty()) return true;
  const ComparedObject* own = size_job_of(ensemble, state);
  if (own == nullptr) {
    const ComparedObject* claim = state.live.find(first_claim(ensemble));
    const std::string_view size = claim == nullptr ? "" : annotation_text(claim->tree, kStoredSize);
    return !size.empty() && size != std::to_string(desired_replicas(ensemble.tree));
  }
  own = state.live.find(*own);
  return std::ranges::any_of(state.gone, [&](const ComparedObject* object) {
    const ComparedObject* other = stores_other_size(*object, ensemble) ? state.live.find(*object) : nullptr;
    return other != nullptr && (own == nullptr || !is_created_before(*other, *own));
  });
}

void store_size(const ComparedObject& ensemble, const RolloutState& state, std::vector<Action>& actions) {
  if (const ComparedObject* job = size_job_of(ensemble, state)) {
    steps::run_job(*job, "stores the ensemble size in ZooKeeper", std::chrono::minutes(30), actions);
    return;
  }
  const auto size = static_cast<std::int32_t>(desired_replicas(ensemble.tree));
  const Value* container = server_container(ensemble);
  const std::int32_t port = container == nullptr ? 0 : zookeeper_ports(at(*container, "ports")).client;
  // The script waits for a quorum, so it needs a time limit.
  const std::string script = "trap 'if ((SECONDS > 1800)); then echo \"The ensemble has no quorum after 30 minutes\"; exit 1; fi' DEBUG\n" +
                             scripts::zookeeper_size(ensemble.name, "localhost", "localhost", port, size);
  actions.push_back({concat({"Store the new ensemble size (", std::to_string(size), ") of ", title_of(ensemble), " in ZooKeeper"}),
                     op::Exec{std::string(names::kZookeeperContainer), script}, reference_of(ensemble).pod(0)});
}

// continue_from() reuses a Job only if its creation directly follows its deletion. That is the case once the annotation has this size
// and the other Jobs are deleted.
Action begin_resize(const ComparedObject& ensemble, RolloutState& state, std::vector<Action>& actions) {
  const std::string title = title_of(ensemble);
  std::vector<Action> first = {steps::annotate("Record that " + title + " is being resized", ensemble, kResizingAnnotation,
                                               std::to_string(desired_replicas(ensemble.tree)))};
  std::erase_if(state.gone, [&](const ComparedObject* object) {
    const bool is_other = stores_other_size(*object, ensemble);
    if (is_other) first.push_back(steps::remove(*object));
    return is_other;
  });
  store_size(ensemble, state, actions);
  if (actions.back().is<op::Exec>()) {
    first.push_back(steps::annotate("Record the new size on " + title_of(first_claim(ensemble)), first_claim(ensemble), kStoredSize,
                                    std::to_string(desired_replicas(ensemble.tree))));
  }
  actions.insert(actions.end() - (actions.back().is<op::Exec>() ? 1 : 2), first.begin(), first.end());
  Action last = steps::annotate("Record that " + title + " has its new size", ensemble, kResizingAnnotation, {});
  last.preconditions.replicas = {desired_replicas(ensemble.tree)};
  return last;
}

void remove_stopped_members(const ComparedObject& ensemble, const RolloutState& state, std::vector<Action>& actions) {
  if (size_job_of(ensemble, state) != nullptr || !items(at(ensemble.tree, {"spec", "volumeClaimTemplates"})).empty()) return;
  const std::int64_t size = desired_replicas(ensemble.tree);
  const std::int64_t previous = desired_replicas(state.before.find(ensemble)->tree);
  const std::int64_t pods = live_pod_count(ensemble, state.live);
  if (std::max(previous, pods) <= size) return;
  // The update has waited for the pods that it removes, but not for those that an interrupted plan is still stopping.
  for (std::int64_t i = pods - 1; i >= std::max(previous, size); --i) actions.push_back(steps::pod_gone(ensemble, i));
  store_size(ensemble, state, actions);
  actions.back().what = "Remove the stopped members of " + title_of(ensemble) + " from ZooKeeper's configuration";
}

bool postpone_resize(const ComparedObject& ensemble, RolloutState& state, std::vector<Action>& actions) {
  const ComparedObject* live = state.live.find(ensemble);
  if (live == nullptr || live->tree.find("status") == nullptr) return false;
  // Members that another program has stopped can still count for the quorum, although the others seem to be ready.
  const std::int64_t running = desired_replicas(live->tree);
  const std::int64_t known = std::max(state.live.pods_with_claims(ensemble, running), live_pod_count(ensemble, state.live));
  const std::int64_t ready = std::min(running, integer_at(live->tree, {"status", "readyReplicas"}));
  if (ready > 0 && (desired_replicas(ensemble.tree) <= running || ready * 2 > known)) return false;
  if (annotation_text(live->tree, kResizingAnnotation) != "pending") {
    actions.push_back(
        steps::annotate("Record that " + title_of(ensemble) + " must store its size", ensemble, kResizingAnnotation, "pending"));
  }
  state.postponed_resizes.insert(&ensemble);
  return true;
}

void add_postponed_resize(const ComparedObject& ensemble, RolloutState& state) {
  if (!state.postponed_resizes.contains(&ensemble)) return;
  Stage& stage = state.out.stages.emplace_back();
  stage.title = "Store the number of " + group_title(Component::zookeeper, *ensemble.node->origin);
  stage.component = component_text(Component::zookeeper);
  stage.gates.push_back(begin_resize(ensemble, state, stage.actions));
}

void store_size_on_retained_claims(const ComparedObject& ensemble, const RolloutState& state, Stage& stage) {
  const std::int64_t members = state.live.pods_with_claims(ensemble, 0);
  // In operator mode, only a plan changes the stored size, and it annotates the PVC first.
  const ComparedObject* claim = state.live.find(first_claim(ensemble));
  const bool was_resized = claim != nullptr && !annotation_text(claim->tree, kStoredSize).empty();
  if (members == 0 || (members == desired_replicas(ensemble.tree) && !was_resized && size_job_of(ensemble, state) == nullptr)) return;
  const Action wait = stage.gates.back();
  store_size(ensemble, state, stage.gates);
  stage.gates.push_back(wait);
}

}  // namespace pvg

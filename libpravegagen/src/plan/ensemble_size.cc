// Stores the size of an ensemble in ZooKeeper before its replica count changes. A member whose ID exceeds that size leaves the ensemble
// when it stops.
#include <algorithm>
#include <string>

#include "health/server_settings.h"
#include "live/views.h"
#include "model/scripts.h"
#include "model/zookeeper_ports.h"
#include "operations/steps.h"
#include "plan/rollout_state.h"
#include "plan/server_jobs.h"
#include "plan/workload_steps.h"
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
  const auto size = static_cast<std::int32_t>(WorkloadView(ensemble).replicas());
  return job.kind == ObjectKind::job && job.namespace_ == ensemble.namespace_ && job.name.starts_with(ensemble.name + "-size-") &&
         !job.name.starts_with(names::zookeeper_size_job(ensemble.name, size, ""));
}

}  // namespace

bool doubts_stored_size(const ComparedObject& ensemble, const RolloutState& state) {
  const ComparedObject* live = state.live.find(ensemble);
  if (live == nullptr) return false;
  if (!ObjectView(live).annotation(kResizingAnnotation).empty()) return true;
  const ComparedObject* own = size_job_of(ensemble, state);
  if (own == nullptr) {
    const ComparedObject* claim = state.live.find(first_claim(ensemble));
    const std::string_view size = claim == nullptr ? "" : ObjectView(claim).annotation(kStoredSize);
    return !size.empty() && size != std::to_string(WorkloadView(ensemble).replicas());
  }
  own = state.live.find(*own);
  return std::ranges::any_of(state.gone, [&](const ComparedObject* object) {
    const ComparedObject* other = stores_other_size(*object, ensemble) ? state.live.find(*object) : nullptr;
    return other != nullptr && (own == nullptr || !is_created_before(*other, *own));
  });
}

void store_size(const ComparedObject& ensemble, const RolloutState& state, std::vector<Action>& actions,
                const std::vector<Action>& preparation, bool may_resume) {
  if (const ComparedObject* job = size_job_of(ensemble, state))
    return steps::run_job(*job, "stores the ensemble size in ZooKeeper", std::chrono::minutes(30), actions, preparation, may_resume);
  actions.insert(actions.end(), preparation.begin(), preparation.end());
  const auto size = static_cast<std::int32_t>(WorkloadView(ensemble).replicas());
  const Value* container = server_container(ensemble);
  const std::int32_t port = container == nullptr ? 0 : zookeeper_ports(at(*container, "ports")).client;
  // The script waits for a quorum, so it needs a time limit.
  const std::string script = "trap 'if ((SECONDS > 1800)); then echo \"The ensemble has no quorum after 30 minutes\"; exit 1; fi' DEBUG\n" +
                             std::string(scripts::zookeeper_client_options()) + "keep_only_properties\n" +
                             scripts::zookeeper_size(ensemble.name, "localhost", "localhost", port, size);
  actions.push_back({concat({"Store the new ensemble size (", std::to_string(size), ") of ", title_of(ensemble), " in ZooKeeper"}),
                     op::Exec{std::string(names::kZookeeperContainer), script}, reference_of(ensemble).pod(0), Pods::none});
}

Action begin_resize(const ComparedObject& ensemble, RolloutState& state, std::vector<Action>& actions) {
  const std::string title = title_of(ensemble);
  const std::string size = std::to_string(WorkloadView(ensemble).replicas());
  std::vector<Action> first = {steps::annotate("Record that " + title + " is being resized", ensemble, kResizingAnnotation, size)};
  const std::size_t other_jobs = std::erase_if(state.gone, [&](const ComparedObject* object) {
    const bool is_other = stores_other_size(*object, ensemble);
    if (is_other) first.push_back(steps::remove(*object));
    return is_other;
  });
  if (size_job_of(ensemble, state) == nullptr)
    first.push_back(steps::annotate("Record the new size on " + title_of(first_claim(ensemble)), first_claim(ensemble), kStoredSize, size));
  const bool is_same_resize = other_jobs == 0 && ObjectView(state.live.find(ensemble)).annotation(kResizingAnnotation) == size;
  store_size(ensemble, state, actions, first, is_same_resize);
  Action last = steps::annotate("Record that " + title + " has its new size", ensemble, kResizingAnnotation, {});
  last.preconditions.replicas = {WorkloadView(ensemble).replicas()};
  return last;
}

void remove_stopped_members(const ComparedObject& ensemble, const RolloutState& state, std::vector<Action>& actions) {
  if (size_job_of(ensemble, state) != nullptr || !WorkloadView(ensemble).claim_templates().empty()) return;
  const std::int64_t size = WorkloadView(ensemble).replicas();
  const std::int64_t previous = WorkloadView(state.before.find(ensemble)).replicas();
  const std::int64_t pods = live_pod_count(ensemble, state.live);
  if (std::max(previous, pods) <= size) return;
  // The update has waited for the pods that it removes, but not for those that an interrupted plan is still stopping.
  for (std::int64_t i = pods - 1; i >= std::max(previous, size); --i) actions.push_back(steps::pod_gone(ensemble, i));
  store_size(ensemble, state, actions);
  actions.back().what = "Remove the stopped members of " + title_of(ensemble) + " from ZooKeeper's configuration";
}

bool postpone_resize(const ComparedObject& ensemble, RolloutState& state, std::vector<Action>& actions) {
  const ComparedObject* live = state.live.find(ensemble);
  if (!WorkloadView(live).has_status()) return false;
  // Members that another program has stopped can still count for the quorum, although the others seem to be ready.
  const std::int64_t running = WorkloadView(live).replicas();
  const std::int64_t known = std::max(state.live.pods_with_claims(ensemble, running), live_pod_count(ensemble, state.live));
  const std::int64_t ready = std::min(running, WorkloadView(live).ready_pods());
  if (ready > 0 && (WorkloadView(ensemble).replicas() <= running || ready * 2 > known)) return false;
  if (ObjectView(live).annotation(kResizingAnnotation) != "pending") {
    actions.push_back(
        steps::annotate("Record that " + title_of(ensemble) + " must store its size", ensemble, kResizingAnnotation, "pending"));
  }
  state.postponed_resizes.insert(&ensemble);
  return true;
}

void add_postponed_resize(const ComparedObject& ensemble, RolloutState& state) {
  if (!state.postponed_resizes.contains(&ensemble)) return;
  Stage stage = new_stage(Component::zookeeper, "Store the number of " + group_title(Component::zookeeper, *ensemble.node->origin));
  stage.gates.push_back(begin_resize(ensemble, state, stage.actions));
  state.add(std::move(stage));
}

void store_size_on_retained_claims(const ComparedObject& ensemble, const RolloutState& state, Stage& stage) {
  const std::int64_t members = state.live.pods_with_claims(ensemble, 0);
  // In operator mode, only a plan changes the stored size, and it annotates the PVC first.
  const ComparedObject* claim = state.live.find(first_claim(ensemble));
  const bool was_resized = claim != nullptr && !ObjectView(claim).annotation(kStoredSize).empty();
  if (members == 0 || (members == WorkloadView(ensemble).replicas() && !was_resized && size_job_of(ensemble, state) == nullptr)) return;
  store_size(ensemble, state, stage.gates);
}

// A member that did not learn of its removal could not start on its old volume.
void add_left_claims(const ComparedObject& ensemble, std::int64_t members, RolloutState& state) {
  Stage stage = new_stage(Component::zookeeper,
                          "Delete the PVCs left over from scaling down " + group_title(Component::zookeeper, *ensemble.node->origin));
  stage.warn(Risk::irreversible, "No data is lost, because each remaining ZooKeeper member has a full copy.");
  const ServerPod lowest{ensemble, WorkloadView(ensemble).replicas()};
  for (std::int64_t i = members - 1; i >= lowest.ordinal; --i) {
    if (ServerPod{ensemble, i}.live_pod(state.live) != nullptr) stage.actions.push_back(steps::pod_gone(ensemble, i));
  }
  // The Job removes members that stopped without leaving. A resumed plan reuses it only if this mark shows that they had stopped.
  constexpr std::string_view kStopped = "pravegagen.io/stopped";
  const ComparedObject* last = lowest.live_claim(state.live, lowest.claims().back());
  std::vector<Action> mark;
  if (last != nullptr && size_job_of(ensemble, state) != nullptr)
    mark.push_back(steps::annotate("Record that " + lowest.name() + " has stopped", *last, kStopped, "true"));
  store_size(ensemble, state, stage.actions, mark, mark.empty() || ObjectView(last).annotation(kStopped) == "true");
  for (std::int64_t i = members - 1; i >= lowest.ordinal; --i) {
    for (const std::string& claim : ServerPod{ensemble, i}.claims()) stage.actions.push_back(steps::remove_claim(ensemble, i, claim));
  }
  state.add(std::move(stage));
}

}  // namespace pvg

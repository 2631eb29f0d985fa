#include "plan/bookie_removal.h"

#include <algorithm>
#include <string>
#include <utility>

#include "graph/images.h"
#include "health/server_settings.h"
#include "operations/guard_permits.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "resources/bookkeeper_image.h"
#include "resources/version.h"

namespace pvg {

namespace {

constexpr std::string_view kDraining = "pravegagen.io/draining";
constexpr std::string_view kDecommissioned = "pravegagen.io/decommissioned";

std::vector<const ComparedObject*> live_claims(const ServerPod& pod, const LiveState& live) {
  std::vector<const ComparedObject*> out;
  for (const std::string& name : pod.claims()) {
    if (const ComparedObject* claim = pod.live_claim(live, name)) out.push_back(claim);
  }
  return out;
}

// A bookie without PVCs has its marks on its pod.
ComparedObject mark_holder(const ServerPod& pod) {
  return pod.claims().empty() ? named_object(reference_of(pod.set).pod(pod.ordinal)) : named_claim(pod.set.namespace_, pod.claims().back());
}

// All PVCs are searched, because a later change can have added a volume.
const ComparedObject* marked_object(const ServerPod& pod, std::string_view mark, const LiveState& live) {
  for (const ComparedObject* claim : live_claims(pod, live)) {
    if (!annotation_text(claim->tree, mark).empty()) return claim;
  }
  const ComparedObject* holder = live.find(mark_holder(pod));
  return holder == nullptr || annotation_text(holder->tree, mark).empty() ? nullptr : holder;
}

void add_mark(const ServerPod& pod, std::string_view mark, std::vector<Action>& actions) {
  actions.push_back(steps::annotate("Record that " + pod.name() + (mark == kDraining ? " is being drained" : " is decommissioned"),
                                    mark_holder(pod), mark, "true"));
  actions.back().is_irreversible = mark == kDecommissioned;
}

// A Job that is older than one of the PVCs belongs to an earlier bookie with the same ordinal.
bool has_copied_all(const ServerPod& pod, const LiveState& live) {
  const ComparedObject* job = pod.live_job(live, "decommission");
  return job != nullptr && is_condition_true(job->tree, "Complete") &&
         std::ranges::none_of(live_claims(pod, live), [&](const ComparedObject* claim) { return is_created_before(*job, *claim); });
}

void delete_live_jobs(const ServerPod& pod, std::initializer_list<std::string_view> purposes, const LiveState& live,
                      std::vector<Action>& actions) {
  for (const std::string_view purpose : purposes) {
    if (const ComparedObject* job = pod.live_job(live, purpose)) actions.push_back(steps::remove_with_pods(*job));
  }
}

void require_removed(const ServerPod& pod, std::size_t first, std::vector<Action>& actions) {
  for (std::size_t i = first; i < actions.size(); ++i) actions[i].preconditions.removed_pod = {pod.set.name, pod.ordinal};
}

// If the node of a pod is gone, only a forced deletion removes the pod.
bool may_be_stuck(const ServerPod& pod, const LiveState& live) {
  if (pod.live_pod(live) != nullptr) return !pod.is_ready(live);
  const ComparedObject* set = live.find(pod.set);
  return set != nullptr && !(at(set->tree, {"status", "replicas"}) == at(set->tree, {"status", "readyReplicas"}));
}

// A bookie that cannot be made read-only stops with new ledgers, whose other replicas can be on the next departing bookies.
std::int64_t needed_bookies(const ServerPod& pod, std::int64_t remaining, std::int64_t first_retired, const LiveState& live) {
  return runs_apache_image(pod.set) || may_be_stuck(pod, live) ? remaining : std::min(first_retired, pod.ordinal);
}

void drain_and_stop(const ServerPod& pod, std::vector<ReadyPods> remaining, const LiveState& live, std::vector<Action>& actions) {
  delete_live_jobs(pod, {"decommission"}, live, actions);
  // A restart makes a bookie writable again.
  const ComparedObject* previous = pod.live_job(live, "drain");
  const ComparedObject* running = pod.live_pod(live);
  const bool is_stale = previous != nullptr && running != nullptr && is_condition_true(previous->tree, "Complete") &&
                        has_started_since(running->tree, previous->tree);
  const ComparedObject job = drain_job(pod);
  run_server_job(job, "makes " + pod.name() + " read-only and copies its ledgers to other bookies", is_stale, actions);
  guard::scale_down(pod.set, pod.ordinal + 1, pod.ordinal, actions);
  actions.back().preconditions.ready_pods = std::move(remaining);
  actions.back().preconditions.drained_pod = {pod.name(), job.name};
}

Stage removal_stage(const BookieRemoval& removal, const ServerPod& pod, std::int64_t first_retired, const LiveState& live) {
  const bool has_pod = pod.ordinal < removal.pods;
  Stage stage;
  stage.title =
      has_pod ? "Decommission bookie " + pod.name() : "Finish decommissioning bookie " + pod.name() + ", whose pod is already deleted";
  stage.component = component_text(Component::bookie);
  stage.risk = Risk::disruptive;
  stage.notes.emplace_back(kClosesLedgersNote);
  std::vector<Action>& actions = stage.actions;
  std::vector<ReadyPods> remaining = removal.peers;
  if (has_pod) remaining.push_back({pod.set.name, needed_bookies(pod, removal.to, first_retired, live), true});
  std::erase_if(remaining, [](const ReadyPods& pods) { return pods.replicas == 0; });
  for (const ReadyPods& pods : remaining) {
    actions.push_back(steps::none_missing(pod.set.namespace_, pods));
    if (pods.set == pod.set.name) actions.back().what = "Wait for the pods that remain in " + title_of(pod.set) + " to be ready";
  }
  const bool was_retired = is_retired(pod, live);
  add_mark(pod, was_retired ? kDecommissioned : kDraining, actions);
  delete_live_jobs(pod, {"restore", "retire"}, live, actions);
  if (was_retired && has_pod)
    stage.notes.emplace_back(
        "This bookie returned after its decommission. It cannot keep its volumes, because its cookie may be deleted already. If its pod is "
        "not ready, --replace renews it without draining the bookies above it.");
  if (has_pod) {
    const ImageName image = parse_image(std::string(server_container(pod.set)->text_at("image")));
    if (!is_apache_bookkeeper(image.repository, image.tag) || is_version_below(image.tag, "4.14.5")) {
      stage.notes.emplace_back(
          "BookKeeper before 4.14.5, as in pravega/bookkeeper, cannot be made read-only. Ledgers that such a bookie receives just before "
          "it "
          "stops are under-replicated until the last Job has copied them.");
    }
    drain_and_stop(pod, std::move(remaining), live, actions);
  }
  const std::size_t stopped = actions.size();
  if (may_be_stuck(pod, live)) actions.push_back(steps::delete_pod(pod.set, pod.ordinal, true));
  actions.push_back(steps::pod_gone(pod.set, pod.ordinal));
  actions.push_back(steps::remove(drain_job(pod)));
  const ComparedObject* previous = pod.live_job(live, "decommission");
  run_server_job(stopped_bookie_job(pod), "copies any remaining ledgers of " + pod.name(),
                 previous != nullptr && (has_pod || is_condition_true(previous->tree, "Complete")), actions);
  require_removed(pod, stopped, actions);
  return stage;
}

// The bookie can have run again since its decommission, so a Job checks the ledgers directly before the first PVC is deleted. That PVC is
// the journal, without which the bookie cannot return under its ID.
void retire(const ServerPod& pod, bool has_pod, const LiveState& live, std::vector<Action>& actions) {
  const std::size_t first = actions.size();
  const std::vector<std::string> claims = pod.claims();
  const bool has_begun = !has_pod && !claims.empty() && marked_object(pod, kDecommissioned, live) != nullptr &&
                         pod.live_claim(live, claims.front()) == nullptr;
  const ComparedObject job = retire_job(pod);
  if (!has_begun) {
    add_mark(pod, kDecommissioned, actions);
    run_server_job(job, "checks that no ledger lists " + pod.name() + " and deletes its cookie", false, actions);
  }
  actions.push_back(steps::remove(stopped_bookie_job(pod)));
  for (const std::string& claim : claims) {
    if (!has_begun || pod.live_claim(live, claim) != nullptr) actions.push_back(steps::remove_claim(pod.set, pod.ordinal, claim));
    if (claim == claims.front()) actions.push_back(steps::remove(job));
  }
  require_removed(pod, first, actions);
}

}  // namespace

// The decommission Job of an earlier release deletes the cookie itself. That release does not mark the drain.
bool is_retired(const ServerPod& pod, const LiveState& live) {
  return marked_object(pod, kDecommissioned, live) != nullptr ||
         (has_copied_all(pod, live) && marked_object(pod, kDraining, live) == nullptr);
}

bool stop_removal(const ServerPod& pod, const LiveState& live, std::vector<Action>& actions) {
  const bool is_marked = marked_object(pod, kDraining, live) != nullptr;
  if (pod.live_job(live, "drain") == nullptr && pod.live_job(live, "decommission") == nullptr) return is_marked;
  if (!is_marked) add_mark(pod, kDraining, actions);
  delete_live_jobs(pod, {"restore", "drain", "decommission"}, live, actions);
  return true;
}

Stage writable_stage(const ServerPod& pod, const ComparedObject& client, const LiveState& live) {
  Stage stage;
  stage.title = "Make bookie " + pod.name() + " writable again";
  stage.component = component_text(Component::bookie);
  const ComparedObject job = restore_job({client, pod.ordinal});
  stage.actions.push_back(steps::pod_ready(pod.set, pod.ordinal));
  steps::run_job(job, "ends the read-only state that the drain has set", std::chrono::minutes(30), stage.actions);
  const ComparedObject* marked = marked_object(pod, kDraining, live);
  stage.actions.push_back(
      steps::annotate("Record that " + pod.name() + " is writable", marked == nullptr ? mark_holder(pod) : *marked, kDraining, {}));
  stage.actions.push_back(steps::remove(job));
  return stage;
}

void set_recovery_delay(const ComparedObject& set, std::string_view seconds, Stage& stage) {
  if (!is_bookies(set)) return;
  steps::run_job(recovery_delay_job(set, seconds), "stores the new lostBookieRecoveryDelay in ZooKeeper", std::chrono::minutes(30),
                 stage.actions);
}

void add_bookie_removal(const BookieRemoval& removal, const LiveState& live, Stages& stages) {
  const ComparedObject& set = removal.set;
  if (!is_bookies(set)) {
    stages.blockers.push_back({Risk::forbidden,
                               Code::fewer_bookies,
                               title_of(set),
                               {},
                               "cannot decommission these bookies, because their pods have no container named \"bookie\"",
                               "restore the name of the container, or decommission the bookies manually"});
    return;
  }
  Stage last;
  last.title = "Delete the PVCs of the bookies decommissioned from " + set.name;
  last.component = component_text(Component::bookie);
  last.risk = Risk::irreversible;
  last.notes.emplace_back(
      "The data on these PVCs has been re-replicated. The PVCs are deleted because a new bookie cannot join the cluster with these old "
      "volumes.");
  std::int64_t first_retired = removal.to;
  while (first_retired < removal.from && !is_retired({set, first_retired}, live)) ++first_retired;
  for (std::int64_t ordinal = removal.from - 1; ordinal >= removal.to; --ordinal) {
    const ServerPod pod{set, ordinal};
    const bool has_pod = ordinal < removal.pods;
    const bool is_copied = is_retired(pod, live) || has_copied_all(pod, live);
    if (!has_pod && !is_copied && live_claims(pod, live).empty()) continue;
    if (has_pod || !is_copied || pod.live_pod(live) != nullptr) stages.stages.push_back(removal_stage(removal, pod, first_retired, live));
    retire(pod, has_pod, live, last.actions);
  }
  if (removal.settled) {
    std::vector<ReadyPods>& required = last.actions.emplace_back(*removal.settled).preconditions.ready_pods;
    std::ranges::copy_if(removal.peers, std::back_inserter(required), [](const ReadyPods& pods) { return pods.replicas > 0; });
  }
  if (!last.actions.empty()) stages.stages.push_back(std::move(last));
}

}  // namespace pvg

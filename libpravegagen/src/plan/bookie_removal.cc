#include "plan/bookie_removal.h"

#include <string>
#include <utility>

#include "plan/guard_permits.h"
#include "plan/kubectl.h"
#include "plan/server_jobs.h"
#include "plan/server_settings.h"

namespace pvg {

namespace {

constexpr std::string_view kDecommissioned = "pravegagen.io/decommissioned";

// Whether the live Job belongs to an earlier bookie with the same ordinal.
bool is_of_earlier_bookie(const ComparedObject& job, const ServerPod& pod, const LiveState& live) {
  const ComparedObject* old = live.find(job);
  if (old == nullptr) return false;
  for (const std::string& name : pod.claims()) {
    const ComparedObject* claim = pod.live_claim(live, name);
    if (claim != nullptr && is_created_before(*old, *claim)) return true;
  }
  return false;
}

// If the node of a pod is gone, only a forced deletion removes the pod.
bool may_be_stuck(const ServerPod& pod, const LiveState& live) {
  if (pod.live_pod(live) != nullptr) return !pod.is_ready(live);
  const ComparedObject* set = live.find(pod.set);
  return set != nullptr && !(at(set->tree, {"status", "replicas"}) == at(set->tree, {"status", "readyReplicas"}));
}

Stage removal_stage(const BookieRemoval& removal, const ServerPod& pod, const ComparedObject& job, const LiveState& live) {
  const ComparedObject& set = removal.set;
  const bool has_pod = pod.ordinal < removal.pods;
  const ComparedObject drain = drain_job(pod);
  Stage stage;
  stage.title =
      has_pod ? "Decommission bookie " + pod.name() : "Finish decommissioning bookie " + pod.name() + ", whose pod is already deleted";
  stage.component = "bookie";
  stage.risk = Risk::disruptive;
  stage.notes.emplace_back(kClosesLedgersNote);
  if (has_pod) {
    stage.notes.emplace_back(
        "BookKeeper before 4.14.5, as in pravega/bookkeeper, cannot be made read-only. Ledgers that such a bookie receives just before it "
        "stops are "
        "under-replicated until the last Job has copied them.");
    if (removal.to > 0) {
      stage.actions.push_back(kubectl::none_missing(set, removal.to));
      stage.actions.back().what = "Wait for the pods that remain in " + kubectl::title_of(set) + " to be ready";
    }
    kubectl::run_job(drain, "makes " + pod.name() + " read-only and copies its ledgers to other bookies", kLedgerCopyTime, stage.actions);
    guard::scale_down(set, pod.ordinal, stage.actions);
  }
  if (may_be_stuck(pod, live)) stage.actions.push_back(kubectl::delete_pod(set, pod.ordinal, true));
  stage.actions.push_back(kubectl::pod_gone(set, pod.ordinal));
  stage.actions.push_back(kubectl::remove(drain));
  const std::string purpose = "copies any remaining ledgers and deletes the cookie of " + pod.name();
  if (live.find(job) != nullptr && (has_pod || is_of_earlier_bookie(job, pod, live))) {
    rerun_job(job, purpose, stage.actions);
  } else {
    kubectl::run_job(job, purpose, kLedgerCopyTime, stage.actions);
  }
  return stage;
}

}  // namespace

std::optional<ComparedObject> decommission_job(const ComparedObject& set, std::int64_t ordinal) {
  if (!is_bookies(set)) return std::nullopt;
  return stopped_bookie_job({set, ordinal});
}

// The journal PVC is deleted before the mark is set. If it exists, the mark belongs to an earlier bookie.
bool is_marked_decommissioned(const ComparedObject& set, std::int64_t ordinal, const LiveState& live) {
  const ServerPod pod{set, ordinal};
  const std::vector<std::string> claims = pod.claims();
  const ComparedObject* last = claims.empty() ? nullptr : pod.live_claim(live, claims.back());
  return last != nullptr && !at(last->tree, {"metadata", "annotations", kDecommissioned}).is_null() &&
         (claims.size() == 1 || pod.live_claim(live, claims.front()) == nullptr);
}

void set_recovery_delay(const ComparedObject& set, std::string_view seconds, Stage& stage) {
  if (!is_bookies(set)) return;
  kubectl::run_job(recovery_delay_job(set, seconds), "stores the new lostBookieRecoveryDelay in ZooKeeper", std::chrono::minutes(30),
                   stage.actions);
}

void see_copies(const ComparedObject& set, std::vector<Action>& actions) {
  if (is_bookies(set)) kubectl::run_job(await_replication_job(set), "waits until no ledger is under-replicated", kLedgerCopyTime, actions);
}

void forget_copies(const ComparedObject& set, std::vector<Action>& actions) {
  if (is_bookies(set)) actions.push_back(kubectl::remove(await_replication_job(set)));
}

void add_bookie_removal(const BookieRemoval& removal, const LiveState& live, Stages& stages) {
  const ComparedObject& set = removal.set;
  if (!is_bookies(set)) {
    stages.blockers.push_back({Risk::forbidden,
                               Code::fewer_bookies,
                               kubectl::title_of(set),
                               {},
                               "cannot decommission these bookies, because their pods have no container named \"bookie\"",
                               "restore the name of the container, or decommission the bookies manually"});
    return;
  }
  Stage last;
  last.title = "Delete the PVCs of the bookies decommissioned from " + set.name;
  last.component = "bookie";
  last.risk = Risk::irreversible;
  last.notes.push_back(
      "The data on these PVCs has been re-replicated. The PVCs are deleted because a new bookie cannot join the cluster with these old "
      "volumes.");
  see_copies(set, last.actions);
  for (std::int64_t ordinal = removal.from - 1; ordinal >= removal.to; --ordinal) {
    const ServerPod pod{set, ordinal};
    const ComparedObject job = stopped_bookie_job(pod);
    const std::vector<std::string> claims = pod.claims();
    if (ordinal < removal.pods ||
        (!is_marked_decommissioned(set, ordinal, live) && (!live.is_complete(job) || is_of_earlier_bookie(job, pod, live)))) {
      stages.stages.push_back(removal_stage(removal, pod, job, live));
      // --from can skip that stage, and the auditor does not mark ledgers as under-replicated during lostBookieRecoveryDelay.
      if (!claims.empty()) last.actions.insert(last.actions.begin(), kubectl::was_complete(job, claims.front()));
    }
    // A resumed plan finds this bookie by its PVCs, so the Job is deleted while one of them still exists. That PVC then records the result.
    std::vector<Action> deletions;
    for (const std::string& claim : claims) deletions.push_back(kubectl::remove_claim(set.namespace_, claim));
    deletions.insert(deletions.end() - (claims.empty() ? 0 : 1), kubectl::remove(job));
    if (!claims.empty()) {
      const ComparedObject claim{"v1", "PersistentVolumeClaim", set.namespace_, claims.back(), nullptr, {}};
      deletions.insert(deletions.end() - 2, guard::mark("Record that " + pod.name() + " is decommissioned", claim, kDecommissioned));
    }
    last.actions.insert(last.actions.end(), deletions.begin(), deletions.end());
  }
  if (removal.settled) last.actions.push_back(*removal.settled);
  forget_copies(set, last.actions);
  stages.stages.push_back(std::move(last));
}

}  // namespace pvg

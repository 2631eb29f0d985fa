#include "plan/replacement.h"

#include <algorithm>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "compare/object_shapes.h"
#include "compare/server_defaults.h"
#include "compare/workload_change.h"
#include "health/server_settings.h"
#include "live/views.h"
#include "model/scripts.h"
#include "operations/acceptance.h"
#include "operations/steps.h"
#include "plan/bookie_removal.h"
#include "plan/earlier_releases.h"
#include "plan/rollout_state.h"
#include "resources/object_names.h"
#include "status/server_report.h"
#include "text/trim.h"

namespace pvg {

namespace {

// The pods of the running StatefulSets that the input also renders. ZooKeeper comes first, and each StatefulSet is in ordinal order.
std::vector<ServerPod> replaceable_pods(const RolloutInput& input) {
  std::vector<ServerPod> out;
  if (input.replace.empty()) return out;
  const ObjectIndex before(input.before);
  for (const ComparedObject& wanted : input.after) {
    const Component component = wanted.node->component;
    if (wanted.kind != ObjectKind::stateful_set || (component != Component::zookeeper && component != Component::bookie)) continue;
    const ComparedObject* set = before.find(wanted);
    if (set == nullptr || server_container(*set) == nullptr) continue;
    // The plan first starts the requested bookies that another program has stopped.
    const std::int64_t wanted_count = is_bookies(*set) && !input.state.empty() ? WorkloadView(wanted).replicas() : 0;
    for (std::int64_t i = 0; i < std::max(wanted_count, WorkloadView(*set).replicas()); ++i) out.push_back({*set, i});
  }
  return out;
}

// The flag also accepts the names that kubectl and `status` print.
bool names_pod(const std::string& value, const ServerPod& pod) {
  const std::string name = pod.name();
  return value == name || value == "pod/" + name || value == "Pod/" + name;
}

// Returns the named pod if an interrupted plan has deleted its StatefulSet.
std::optional<ServerPod> orphaned_pod(const std::string& value, const RolloutInput& input) {
  const LiveState live(input.state);
  for (const ComparedObject& set : input.after) {
    for (ServerPod pod{set, 0};
         set.kind == ObjectKind::stateful_set && live.find(set) == nullptr && pod.ordinal < live.pods_with_claims(set, 0); ++pod.ordinal) {
      if (names_pod(value, pod) && pod.live_pod(live) != nullptr) return pod;
    }
  }
  return std::nullopt;
}

class Replacement {
 public:
  Replacement(const ServerPod& pod, const RolloutInput& input, const LiveState& live)
      : pod_(pod), input_(input), live_(live), name_(pod.name()), is_bookie_(is_bookies(pod.set)) {
    loss_ = {Risk::data_loss, Code::last_replica, "Pod/" + name_, {}, "entries that have no surviving replica are lost", {}};
    loss_.namespace_ = pod.set.namespace_;
    accepts_loss_ = is_bookie_ && is_accepted(input.accepted, loss_.name(), loss_.namespace_);
  }

  // A ready pod keeps its volumes. This makes it safe to run the same command again.
  void add_new_volumes(Stages& stages) const {
    // Only the Job can find a loss. This blocker exists so that the plan records the acknowledgment.
    if (accepts_loss_) stages.blockers.push_back(loss_);
    const bool is_ready = pod_.is_ready(live_);
    if (!gets_new_pod()) {
      stages.notes.push_back("Pod/" + name_ + " is ready, so --replace keeps its PVCs.");
      return;
    }
    if (add_blocker(stages)) return;
    const ComparedObject check = replacement_check_job(pod_, is_ready, accepts_loss_);
    Stage stage = new_stage(is_bookie_ ? Component::bookie : Component::zookeeper, {});
    stage.is_replacement = true;
    const std::string subject = (is_bookie_ ? "bookie " : "ZooKeeper member ") + name_;
    if (has_new_claims(check)) {
      stage.title = "Finish starting " + subject + " with its new PVCs";
    } else {
      stage.title = "Replace the PVCs of " + subject;
      stage.warn(Risk::irreversible, is_bookie_ ? "The bookie starts with empty volumes and a new bookie ID."
                                                : "The member starts with an empty volume and copies the data from the leader.");
      earlier_releases::admit_jobs(pod_.set, input_, stage);
      const std::string_view purpose = !is_bookie_     ? "stops the plan unless the other members have a quorum"
                                       : accepts_loss_ ? "lists the ledgers that lose entries"
                                                       : "stops the plan if an entry has no surviving replica";
      run_server_job(check, purpose, true, stage.actions);
      // Kubernetes keeps a PVC until its pod is gone, and the StatefulSet does not create a pod while one of its PVCs is being deleted.
      // Each deletion checks the pod again. If it is repeated after a lost reply, the names can already belong to the new server.
      const std::string unready_pod = is_ready ? "" : name_;
      for (const std::string& claim : pod_.claims()) {
        stage.actions.emplace_back(steps::request_claim_removal(pod_.set.namespace_, claim)).preconditions.unready_pod = unready_pod;
        if (is_ready) expect_claim(claim, stages);
      }
      stage.actions.emplace_back(steps::delete_pod(pod_.set, pod_.ordinal, !is_ready)).preconditions.unready_pod = unready_pod;
      if (is_ready) stage.actions.back().stops.remaining = peers();
    }
    stage.actions.push_back(steps::pod_ready(pod_.set, pod_.ordinal));
    stage.actions.push_back(steps::remove(check));
    stages.stages.push_back(std::move(stage));
  }

  [[nodiscard]] bool gets_new_pod() const { return !pod_.is_ready(live_) || has_lost_claim(); }

  void add_recovery(Stages& stages) const {
    if (!is_bookie_) return;
    Stage stage = new_stage(Component::bookie, "Recover the ledgers of the previous bookie IDs of " + name_);
    stage.is_replacement = true;
    stage.disrupt(std::string(kClosesLedgersNote));
    if (!gets_new_pod()) earlier_releases::admit_jobs(pod_.set, input_, stage);
    const ComparedObject job = recover_job(pod_, accepts_loss_);
    steps::run_job(job, "re-replicates the ledgers and deletes the old cookies", kLedgerCopyTime, stage.actions);
    // The log lists the lost ledgers, so that Job is left to expire.
    if (!accepts_loss_) stage.actions.push_back(steps::remove(job));
    stages.stages.push_back(std::move(stage));
  }

 private:
  // A bookie that the plan removes later does not count, because it might never start again. Every ZooKeeper member has a vote.
  [[nodiscard]] std::vector<ReadyPods> peers() const {
    std::vector<ReadyPods> out;
    for (const ComparedObject& wanted : input_.after) {
      const ComparedObject* set = wanted.kind == ObjectKind::stateful_set ? live_.find(wanted) : nullptr;
      if (&wanted == &pod_.set && set == nullptr) set = &wanted;  // An earlier stage creates it.
      if (set == nullptr || (is_bookie_ ? peer_key(*set) != peer_key(pod_.set) : object_key(*set) != object_key(pod_.set))) continue;
      std::int64_t count = std::min(WorkloadView(set).replicas(), WorkloadView(is_bookie_ ? wanted.tree : set->tree).replicas());
      while (is_bookie_ && count > 0 && is_retired({*set, count - 1}, live_)) --count;
      if (count > 0) out.push_back({set->name, count, true, !is_bookie_});
    }
    return out;
  }

  [[nodiscard]] static bool is_lost(const ComparedObject& claim) {
    return ObjectView(claim).is_being_deleted() || ClaimView(claim).phase() == ClaimPhase::lost;
  }

  [[nodiscard]] bool has_lost_claim() const {
    for (const std::string& name : pod_.claims()) {
      const ComparedObject* claim = pod_.live_claim(live_, name);
      if (claim != nullptr && is_lost(*claim)) return true;
    }
    return false;
  }

  // Whether an interrupted plan has already replaced every PVC. The new server may be starting, so its volumes must stay.
  [[nodiscard]] bool has_new_claims(const ComparedObject& check) const {
    const ComparedObject* job = live_.find(check);
    if (job == nullptr || !JobView(job).is_complete()) return false;
    const bool is_gone = pod_.live_pod(live_) == nullptr && std::ranges::count(live_.objects(), "Pod", &ComparedObject::kind) > 0;
    for (const std::string& name : pod_.claims()) {
      const ComparedObject* claim = pod_.live_claim(live_, name);
      // Once the old pod is gone, Kubernetes completes the deletion and creates the new PVCs.
      if (is_gone && (claim == nullptr || ObjectView(claim).is_being_deleted())) continue;
      if (claim == nullptr || is_lost(*claim) || !is_created_before(*job, *claim)) return false;
    }
    return true;
  }

  [[nodiscard]] bool lacks_metadata() const {
    const ComparedObject* pod = pod_.live_pod(live_);
    return pod != nullptr && !pod_.is_ready(live_) && at(last_server_exit(pod->tree), "exitCode") == Value(scripts::kUnknownDataExitCode);
  }

  bool add_blocker(Stages& stages) const {
    const auto block = [&](std::string message, std::string hint) {
      stages.blockers.push_back({Risk::forbidden, Code::last_replica, loss_.object, {}, std::move(message), std::move(hint)});
      return true;
    };
    const std::vector<std::string> claims = pod_.claims();
    if (claims.empty() || (is_bookie_ && claims.front() != "journal-" + name_)) {
      return block(concat({"the ", is_bookie_ ? "journal" : "data", " of this pod is not on a PVC, so a plan cannot give it new volumes"}),
                   is_bookie_ ? "empty its directories and delete the pod; when the pod is ready, run this command again"
                              : "delete the pod while the other members are ready");
    }
    if (is_bookie_) {
      // The check Job would find no ledger of this bookie in an empty ZooKeeper, and so permit the deletion.
      if (accepts_loss_ || !lacks_metadata()) return false;
      stages.blockers.push_back(
          {Risk::data_loss,
           Code::last_replica,
           loss_.object,
           {},
           "ZooKeeper has no record of the data on this bookie's volumes, so no check can show that other bookies have replicas of it",
           "correct spec.zookeeperUri, or restore ZooKeeper's volumes from a backup",
           {},
           loss_.namespace_});
      return true;
    }
    const std::int64_t members = WorkloadView(pod_.set).replicas();
    std::int64_t others = 0;
    for (std::int64_t i = 0; i < members; ++i) {
      const ServerPod other{pod_.set, i};
      if (i != pod_.ordinal && (other.live_pod(live_) == nullptr || other.is_ready(live_))) ++others;
    }
    return others * 2 <= members &&
           block(concat({"without this pod, at most ", std::to_string(others), " of ", std::to_string(members),
                         " ZooKeeper members are ready, which is not a quorum, so its volume can have the only copy of recent changes"}),
                 members < 3
                     ? "restore the volume from a backup; an ensemble needs three members to replace one"
                     : R"(bring the other members back first; if their volumes are lost too, see "Disaster recovery" in the manual)");
  }

  // The check accepts a running server here, so only the UID prevents a second run of a script from deleting the new PVC.
  void expect_claim(const std::string& name, Stages& stages) const {
    const ComparedObject* claim = pod_.live_claim(live_, name);
    if (claim == nullptr) return;
    stages.expected.push_back({reference_of(*claim), {"", concat({live_.uid_of(*claim), " "})}, true});
  }

  const ServerPod& pod_;
  const RolloutInput& input_;
  const LiveState& live_;
  std::string name_;
  bool is_bookie_;
  Blocker loss_;
  bool accepts_loss_ = false;
};

}  // namespace

void check_replaced_pods(const RolloutInput& input, Diagnostics& diagnostics) {
  const std::vector<ServerPod> pods = replaceable_pods(input);
  std::vector<std::string> ranges;
  for (const ServerPod& pod : pods) {
    if (pod.ordinal == 0) ranges.emplace_back();
    ranges.back() = pod.set.name + "-0" + (pod.ordinal == 0 ? "" : " to " + pod.name());
  }
  for (const std::string& value : input.replace) {
    const auto count = std::count_if(pods.begin(), pods.end(), [&](const ServerPod& pod) { return names_pod(value, pod); });
    if (count == 1 || (count == 0 && orphaned_pod(value, input))) continue;
    Diagnostic problem;
    problem.code = Code::unknown_question;
    if (count > 1) {
      problem.message = "--replace=" + value + " matches pods in several namespaces";
      problem.hint = "pass only the custom resources of one namespace";
    } else if (pods.empty()) {
      problem.message = "--replace=" + value + " requires a running cluster, but the current state has no bookies or ZooKeeper members";
      problem.hint = "check the namespace, and pass --from-cluster or --live to `plan`";
    } else {
      problem.message = "--replace=" + value + " is not a bookie or ZooKeeper pod of the clusters in the input";
      problem.hint = "specify one of these pods: " + join(ranges, ", ");
    }
    diagnostics.add(std::move(problem));
  }
}

bool is_replaced(const ServerPod& pod, const RolloutInput& input) {
  return std::ranges::any_of(input.replace, [&](const std::string& value) { return names_pod(value, pod); });
}

void prepare_replacements(const RolloutInput& input, const std::vector<ComparedObject>& rendered, const LiveState& live, Stages& stages) {
  const ComparedObject* prepared = nullptr;
  for (const ServerPod& pod : replaceable_pods(input)) {
    if (&pod.set == prepared || !is_replaced(pod, input) || !Replacement(pod, input, live).gets_new_pod()) continue;
    prepared = &pod.set;
    const ComparedObject& wanted = *ObjectIndex(rendered).find(pod.set);
    ComparedObject next = pod.set;
    adopt_start_settings(at(wanted.tree, {"spec", "template", "spec"}), *member_at(next.tree, "spec.template.spec"));
    if (filled_differences({pod.set}, {next}).empty()) continue;
    next = held_copy(std::move(next));
    if (!WorkloadView(next).updates_on_delete()) continue;  // With a partition, Kubernetes would restart the ready pods.
    Stage stage = new_stage(wanted.node->component, "Update the scheduling and image settings of " + title_of(next) + " for its new pods");
    stage.is_replacement = true;
    stage.actions.push_back(steps::change_from(next, replicas_of(next)));
    stages.stages.insert(stages.stages.begin(), std::move(stage));
  }
}

void add_replacements(const RolloutInput& input, const LiveState& live, Stages& stages) {
  const std::vector<ServerPod> pods = replaceable_pods(input);
  // A ready pod stops only while the others are ready. All new bookies start before any ledger is recovered, because the copies may need
  // each of them.
  for (const auto add : {&Replacement::add_new_volumes, &Replacement::add_recovery}) {
    for (const bool is_ready : {false, true}) {
      for (const ServerPod& pod : pods) {
        if (is_replaced(pod, input) && pod.is_ready(live) == is_ready) (Replacement(pod, input, live).*add)(stages);
      }
    }
  }
}

void add_orphan_replacements(const RolloutInput& input, const LiveState& live, Stages& stages) {
  std::vector<ServerPod> lost;
  for (const std::string& value : input.replace) {
    const std::optional<ServerPod> pod = orphaned_pod(value, input);
    if (!pod) continue;
    // A plan recreates a StatefulSet only after its replacements, so any other pod can already have its new PVCs.
    if (pod->is_ready(live) && Replacement(*pod, input, live).gets_new_pod()) {
      if (std::ranges::count(lost, pod->name(), &ServerPod::name) == 0) lost.push_back(*pod);
    } else {
      stages.notes.push_back("--replace=" + value +
                             " is skipped, because the StatefulSet must be created first. If the pod still fails, run it again.");
    }
  }
  for (const ServerPod& pod : lost) Replacement(pod, input, live).add_new_volumes(stages);
  for (const ServerPod& pod : lost) Replacement(pod, input, live).add_recovery(stages);
}

}  // namespace pvg

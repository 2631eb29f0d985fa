#include "plan/abandonment.h"

#include <algorithm>
#include <utility>

#include "compare/own_job.h"
#include "compare/ownership.h"
#include "health/server_settings.h"
#include "operations/guard_permits.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/bookie_removal.h"
#include "plan/expectation.h"
#include "plan/gates.h"
#include "plan/replacement.h"
#include "text/trim.h"

namespace pvg {

namespace {

Stage stage_for(const ComparedObject& rendered, std::string title) {
  Stage stage;
  stage.title = std::move(title);
  stage.component = component_text(rendered.node->component);
  return stage;
}

// Returns the lowest ordinal that has passed the irreversible step, or `wanted` if that is lower.
std::int64_t restorable_count(const ComparedObject& set, std::int64_t wanted, const RolloutInput& input, const LiveState& live) {
  std::int64_t count = 0;
  const std::int64_t known = std::min(wanted, live.pods_with_claims(set, desired_replicas(set.tree) + 1));
  while (count < known && (!is_retired({set, count}, live) || (is_replaced({set, count}, input) && !ServerPod{set, count}.is_ready(live))))
    ++count;
  return count == known ? wanted : count;
}

class Abandonment {
 public:
  Abandonment(RolloutInput& input, const LiveState& live, Stages& out) : input_(input), live_(live), out_(out), before_(input.before) {}

  std::vector<Stage> run() {
    for (const ComparedObject& wanted : input_.after) {
      const ComparedObject* set = wanted.kind == "StatefulSet" ? before_.find(wanted) : nullptr;
      const ComparedObject* live_set = set == nullptr ? nullptr : live_.find(wanted);
      if (live_set == nullptr) continue;
      Stage stage = stage_for(wanted, "Cancel the unfinished change of " + title_of(wanted));
      if (!annotation_text(live_set->tree, guard::kPermitReplicas).empty() &&
          desired_replicas(wanted.tree) >= desired_replicas(set->tree)) {
        stage.actions.push_back(guard::revoke_permit(wanted));
      }
      if (is_bookies(*set)) {
        restore_recovery_delay(wanted, *set, stage);
        restore_bookies(wanted, *set, std::move(stage));
      } else if (!stage.actions.empty()) {
        out_.stages.push_back(std::move(stage));
      }
    }
    return std::move(later_);
  }

 private:
  // A plan stores the delay in ZooKeeper before it updates the ConfigMap.
  void restore_recovery_delay(const ComparedObject& wanted, const ComparedObject& set, Stage& stage) const {
    const ComparedObject* job = live_.find(recovery_delay_job(set, ""));
    if (job == nullptr) return;
    const auto delay_in = [](const ComparedObject* config) {
      return config == nullptr ? "" : at(config->tree, "data").text_at("BK_lostBookieRecoveryDelay");
    };
    for (const ComparedObject& config : input_.after) {
      const std::string_view delay = config.node->origin == wanted.node->origin ? delay_in(&config) : "";
      if (!delay.empty() && delay == delay_in(before_.find(config)) && !stores_recovery_delay(*job, delay))
        set_recovery_delay(set, delay, stage);
    }
  }

  void restore_bookies(const ComparedObject& wanted, const ComparedObject& set, Stage stage) {
    const std::int64_t pods = desired_replicas(set.tree);
    const std::int64_t with_claims = live_.pods_with_claims(set, pods);
    const std::int64_t examined = std::max(pods, desired_replicas(wanted.tree));
    const std::int64_t restorable = restorable_count(set, examined, input_, live_);
    std::vector<std::int64_t> drained;
    for (std::int64_t i = 0; i < std::min({restorable, desired_replicas(wanted.tree), with_claims + 1}); ++i) {
      if (stop_removal({set, i}, live_, stage.actions)) drained.push_back(i);
    }
    // A stopped bookie can have replicas that the checks of a rollout or of a removal wait for, so it starts first.
    const bool has_retired = restorable < examined;
    std::int64_t count = pods;
    const bool runs = pods > 0 || std::ranges::any_of(peers_of(wanted), [](const ReadyPods& peer) { return peer.replicas > 0; });
    if (has_retired || !drained.empty() || !input_.replace.empty() ||
        (runs && (changes_template(wanted) || live_.has_outdated_pods(wanted))))
      count = std::max(pods, std::min(restorable, with_claims));
    for (std::int64_t i = count; i < restorable && !input_.replace.empty(); ++i) {
      if (is_replaced({set, i}, input_)) count = i + 1;
    }
    // If the last check has failed, the bookie can still have its cookie and the only replica of a ledger. It must run to be drained.
    for (std::int64_t i = restorable; i < std::min(with_claims, desired_replicas(wanted.tree)); ++i) {
      const ComparedObject* job = ServerPod{set, i}.live_job(live_, "retire");
      if (job != nullptr && is_condition_true(job->tree, "Failed")) count = std::max(count, i + 1);
    }
    if (count > pods) {
      stage.actions.emplace_back(steps::scale(set, count)).preconditions.replicas = {pods};
      stage.notes.emplace_back("The stopped bookies start with their existing PVCs and data.");
      for (std::int64_t i = pods; i < std::min(count, restorable) && !input_.replace.empty(); ++i) {
        if (!is_replaced({set, i}, input_)) stage.gates.push_back(steps::pod_ready(set, i));
      }
    }
    // This stage precedes a replacement, whose Jobs need the other bookies.
    if (!stage.actions.empty()) out_.stages.insert(out_.stages.begin(), std::move(stage));
    for (const std::int64_t ordinal : drained) {
      const bool is_ready = ordinal < pods && ServerPod{set, ordinal}.is_ready(live_);
      (is_ready ? out_.stages : later_).push_back(writable_stage({set, ordinal}, is_ready ? set : wanted, live_));
    }
    if (has_retired) {
      const std::int64_t end = std::max(with_claims, restorable + 1);
      add_bookie_removal({set, end, restorable, count, std::nullopt, peers_of(wanted)}, live_, out_);
      for (std::int64_t i = restorable; i < end; ++i) forget({set, i});
      count = std::min(count, restorable);
    }
    if (count == pods) return;
    out_.expected.push_back(expected_counts(set, {}, std::min({pods, count, desired_replicas(wanted.tree)}),
                                            std::max({pods, count, desired_replicas(wanted.tree)})));
    for (auto* objects : {&input_.before, &input_.state}) {
      for (ComparedObject& object : *objects) {
        if (object_key(object) == object_key(wanted)) object.tree.find("spec")->set("replicas", count);
      }
    }
    compare_again(set, wanted, input_.differences);
  }

  [[nodiscard]] bool changes_template(const ComparedObject& wanted) const {
    return std::ranges::any_of(input_.differences, [&](const ObjectDifference& one) {
      return object_key(one.object) == object_key(wanted) && changes_field(one, "spec.template");
    });
  }

  [[nodiscard]] std::vector<ReadyPods> peers_of(const ComparedObject& wanted) const {
    std::vector<ReadyPods> out;
    for (const ComparedObject& other : input_.after) {
      const ComparedObject* peer =
          &other != &wanted && is_bookies(other) && peer_key(other) == peer_key(wanted) ? before_.find(other) : nullptr;
      if (peer == nullptr) continue;
      out.push_back(
          {peer->name, restorable_count(*peer, std::min(desired_replicas(peer->tree), desired_replicas(other.tree)), input_, live_), true});
    }
    return out;
  }

  void forget(const ServerPod& pod) {
    const std::vector<std::string> claims = pod.claims();
    std::erase_if(input_.state, [&](const ComparedObject& object) {
      return object.kind == "PersistentVolumeClaim" && object.namespace_ == pod.set.namespace_ &&
             std::ranges::count(claims, object.name) > 0;
    });
  }

  RolloutInput& input_;
  const LiveState& live_;
  Stages& out_;
  ObjectIndex before_;
  std::vector<Stage> later_;
};

}  // namespace

std::vector<Stage> abandon_changes(RolloutInput& input, const LiveState& live, Stages& out) { return Abandonment(input, live, out).run(); }

void stop_unused_jobs(const RolloutInput& input, const LiveState& live, Stages& out) {
  for (const ComparedObject& set : input.after) {
    const ComparedObject* job =
        is_bookies(set) ? live.find(named_object({"batch/v1", "Job", set.namespace_, own_job_name(set.name, "-copies")})) : nullptr;
    if (job == nullptr || !has_our_marks(job->tree) || is_being_deleted(job->tree)) continue;
    // Kubernetes deletes a finished Job after five minutes.
    if (is_condition_true(job->tree, "Complete") || is_condition_true(job->tree, "Failed")) continue;
    Stage stage = stage_for(set, "Stop the replication check of an earlier release");
    stage.actions.push_back(steps::remove(*job));
    out.stages.insert(out.stages.begin(), std::move(stage));
  }
}

void name_irreversible_step(Stages& out) {
  for (Stage& stage : out.stages) {
    for (const auto* actions : {&stage.actions, &stage.gates}) {
      const auto first = std::ranges::find_if(*actions, &Action::is_irreversible);
      if (first == actions->end()) continue;
      stage.notes.push_back(concat({"The first irreversible step of this plan is \"", first->what,
                                    "\". Until it completes, you can abandon this plan: revert the input and apply it."}));
      return;
    }
  }
}

}  // namespace pvg

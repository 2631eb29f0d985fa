#include "plan/creation.h"

#include <algorithm>
#include <utility>

#include "change/volumes.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "plan/ensemble_size.h"
#include "plan/expectation.h"
#include "plan/gates.h"
#include "plan/live_claims.h"
#include "plan/workload_steps.h"

namespace pvg {

namespace {

// The revision of a template is unknown before it is stored, so any adopted pod can turn out to be outdated.
void adopt_pods(const ComparedObject& workload, std::int64_t pods, RolloutState& state, Stage& stage) {
  const std::int64_t wanted = replicas_of(workload).value_or(pods);
  const bool adds_claims =
      std::ranges::any_of(claim_templates(workload), [&](const std::string& one) { return !state.live.has_claim(workload, one, 0); });
  if (pods > wanted) stage.disrupt("The new " + title_of(workload) + " has fewer replicas than there are pods, so it stops some.");
  ComparedObject set = workload;
  const std::int64_t count = is_ordered(set) ? wanted : adds_claims ? pods : std::max(pods, wanted);
  set.tree.find("spec")->set("replicas", count);
  const ComparedObject held = held_copy(set);
  stage.actions.push_back(steps::apply({&held}));
  if (adds_claims) stage.gates.push_back(steps::replace_pods(held, count, steps::PodOrder::first_first));
  add_rollout_gate(held, count, stage);
  gate_rollout(workload, state, stage);
  const bool is_bookie = workload.node->component == Component::bookie;
  const std::int64_t with_claims = state.live.pods_with_claims(set, count);
  if (is_bookie && count <= wanted && with_claims > wanted) state.removals.push_back({workload, with_claims, wanted, wanted, std::nullopt});
  if (held.tree == workload.tree) return;
  if (count > wanted && is_bookie) {
    stage.gates.push_back(change_from(set, count));
    state.removals.push_back({workload, with_claims, wanted, count, change_from(workload, wanted)});
    return;
  }
  if (count > wanted) stage.gates.push_back(steps::scale(set, wanted));
  stage.gates.push_back(change_from(workload, std::min(count, wanted)));
  add_gate(workload, replicas_of(workload), stage);
}

// No later plan would expand these PVCs, because the template then matches. A user chooses the size of a PVC that lacks the labels.
void expand_retained_claims(const ComparedObject& set, const LiveState& live, Stage& stage) {
  const std::size_t known = stage.actions.size();
  const std::int64_t count = std::min(live.pods_with_claims(set, 0), desired_replicas(set.tree));
  for (const Value& desired : items(at(set.tree, {"spec", "volumeClaimTemplates"}))) {
    for (ServerPod pod{set, 0}; pod.ordinal < count; ++pod.ordinal) {
      const ComparedObject* claim = pod.live_claim(live, std::string(metadata_text(desired, "name")) + "-" + pod.name());
      if (claim == nullptr || !requests_less(claim->tree, desired) || change::is_blank_claim(*claim)) continue;
      const std::string& size = requested_storage(desired).string();
      if (at(claim->tree, "status").text_at("phase") == "Bound" && change::has_selector_labels(*claim, set)) {
        stage.actions.push_back(steps::grow_claim(set.namespace_, claim->name, size));
      } else {
        stage.notes.push_back(title_of(*claim) + " requests less than " + size + ". This plan does not expand it.");
      }
    }
  }
  if (stage.actions.size() > known) stage.notes.emplace_back(kExpansionNote);
}

}  // namespace

std::int64_t live_pod_count(const ComparedObject& set, const LiveState& live) {
  if (set.kind != "StatefulSet") return 0;
  const auto exists = [&](std::int64_t ordinal) { return ServerPod{set, ordinal}.live_pod(live) != nullptr; };
  std::int64_t count = live.pods_with_claims(set, desired_replicas(set.tree));
  while (exists(count)) ++count;
  while (count > 0 && !exists(count - 1)) --count;
  return count;
}

void add_creation(const Group& group, const ComparedObject& workload, Stage stage, RolloutState& state) {
  state.out.expected.push_back(expected_new(workload));
  stage.title = "Create " + group_title(group.component, *group.origin) + ": " + title_of(workload);
  if (state.live.pods_with_claims(workload, 0) > 0) {
    stage.notes.emplace_back("The new pods reuse existing PVCs from a previous installation, including their data.");
  }
  if (group.component == Component::bookie && !state.removals.empty()) {
    stage.notes.emplace_back(
        "The new bookies run alongside the old ones until those are decommissioned. By default, all bookies of one BookkeeperCluster, "
        "old or new, need separate nodes.");
  }
  expand_retained_claims(workload, state.live, stage);
  update_claims(nullptr, workload, state.live, stage);
  if (const std::int64_t pods = live_pod_count(workload, state.live); pods > 0) {
    adopt_pods(workload, pods, state, stage);
  } else {
    stage.actions.push_back(steps::apply({&workload}));
    add_gate(workload, replicas_of(workload), stage);
    if (group.component == Component::zookeeper) store_size_on_retained_claims(workload, state, stage);
  }
  stage.rollback.clear();
  state.out.stages.push_back(std::move(stage));
}

}  // namespace pvg

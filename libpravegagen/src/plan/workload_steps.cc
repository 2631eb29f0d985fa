#include "plan/workload_steps.h"

#include <vector>

#include "compare/foreign_fields.h"
#include "compare/object_shapes.h"
#include "graph/images.h"
#include "operations/live_fields.h"
#include "operations/steps.h"
#include "resources/object_names.h"
#include "resources/version.h"
#include "text/trim.h"

namespace pvg {

namespace {

enum class VersionStep : std::uint8_t { unknown, up, down };

// Versions of different repositories cannot be compared.
VersionStep version_step(const ImageName& before, const ImageName& after) {
  const bool is_same_repository = before.registry == after.registry && before.repository == after.repository;
  const std::optional<std::string> old_version = normalize_version(before.tag);
  const std::optional<std::string> new_version = normalize_version(after.tag);
  if (!is_same_repository || !old_version || !new_version || *old_version == *new_version) return VersionStep::unknown;
  return is_version_below(*new_version, *old_version) ? VersionStep::down : VersionStep::up;
}

// "Upgrade SUBJECT: pravega/pravega:0.12.0 -> 0.13.0".
std::string image_title(const std::string& subject, const WorkloadChange& what) {
  const ImageName after = parse_image(what.image_after);
  const VersionStep step = version_step(parse_image(what.image_before), after);
  if (step == VersionStep::unknown) return concat({"Change the image of ", subject, ": ", what.image_before, " -> ", what.image_after});
  return concat({step == VersionStep::down ? "Roll back " : "Upgrade ", subject, ": ", what.image_before, " -> ",
                 after.digest.empty() ? after.tag : what.image_after});
}

}  // namespace

std::string change_title(const std::string& subject, const WorkloadChange& what, bool is_stepwise) {
  std::vector<std::string> parts;
  if (!what.image_after.empty()) {
    parts.push_back(image_title(subject, what));
  } else if (what.pods) {
    parts.emplace_back("replace the pods");
  }
  if (!what.growth.empty()) parts.emplace_back("expand the PVCs");
  if (!what.new_claims.empty()) parts.emplace_back("add PVCs");
  if (what.scales() && !is_stepwise) {
    const std::string range = " from " + std::to_string(*what.replicas_before) + " to " + std::to_string(*what.replicas_after);
    if (parts.empty()) return "Scale " + subject + range;
    parts.push_back("scale" + range);
  }
  if (parts.empty()) return "Update the workload settings of " + subject;
  return (what.image_after.empty() ? "Update " + subject + ": " : "") + join(parts, ", ");
}

bool is_upgrade(const WorkloadChange& what) {
  if (what.image_after.empty()) return false;
  const ImageName before = parse_image(what.image_before);
  ImageName after = before;  // Only the tags count, because an upgrade can also move to another repository.
  after.tag = parse_image(what.image_after).tag;
  return version_step(before, after) == VersionStep::up;
}

Action change_from(const ComparedObject& workload, std::optional<std::int64_t> from) {
  Action action = steps::change(workload, workload.tree);
  const std::optional<std::int64_t> to = replicas_of(workload);
  if (workload.kind == "StatefulSet" && from && to) action.preconditions.replicas = from == to ? std::vector{*to} : std::vector{*from, *to};
  return action;
}

std::string next_claim(const ComparedObject& set, std::int64_t replicas, const LiveState& live) {
  const std::vector<std::string> templates = claim_templates(set);
  if (templates.empty() || !live.has_claim(set, templates.front(), 0)) return {};
  return concat({templates.front(), "-", set.name, "-", std::to_string(live.pods_with_claims(set, replicas))});
}

void note_foreign_fields(const ComparedObject& live, const ComparedObject& rendered, WorkloadChange& what, Stage& stage) {
  Value own = live.tree;
  Value merged = rendered.tree;
  move_foreign_fields(own, merged);
  if (merged == rendered.tree) return;
  stage.notes.push_back("The new " + title_of(live) + " does not have the fields that other programs have added to the old one.");
  what.pods = what.pods || !(at(merged, {"spec", "template"}) == at(rendered.tree, {"spec", "template"}));
}

void add_notes(const WorkloadChange& what, bool has_way_back, Stage& stage) {
  if (!what.image_after.empty() && has_way_back) {
    stage.notes.push_back(
        "Use the rollback only if the new pods do not become ready. An older version might not read data written by a newer version.");
  }
  for (const std::string& field : what.kept_claims) {
    stage.notes.push_back("The change to volumeClaimTemplate " + field + " applies only to new PVCs. Existing PVCs are not changed.");
  }
  if (!what.growth.empty()) stage.notes.emplace_back(kExpansionNote);
}

// A scale-up reuses the PVCs of stopped pods, so those are expanded too if they exist.
void grow_claims(const ComparedObject& workload, const WorkloadChange& what, Stage& stage) {
  for (const ClaimGrowth& growth : what.growth) {
    for (std::int64_t i = 0; i < std::max(what.replicas_before, what.replicas_after).value_or(0); ++i) {
      const std::string claim = growth.claim_template + "-" + names::pod(workload.name, static_cast<std::int32_t>(i));
      stage.actions.push_back(steps::grow_claim(workload.namespace_, claim, growth.size));
    }
  }
}

void take_down(const ComparedObject& workload, const WorkloadChange& what, Stage& stage) {
  if (workload.kind != "StatefulSet") {
    stage.actions.push_back(steps::remove_for(workload));
    return;
  }
  const Value* selector = member_at(workload.tree, "spec.selector.matchLabels");
  if (what.selector && selector != nullptr && selector->is_map()) {
    for (std::int64_t i = 0; i < what.replicas_before.value_or(0); ++i) {
      stage.actions.push_back(steps::label_pod(workload, i, *selector));
    }
  }
  stage.actions.push_back(steps::remove_for(workload));
  if (what.replicas_before)
    stage.actions.back().preconditions.replicas = {*what.replicas_before, what.replicas_after.value_or(*what.replicas_before)};
}

bool is_ordered(const ComparedObject& workload) {
  const Value* policy = member_at(workload.tree, "spec.podManagementPolicy");
  return workload.kind == "StatefulSet" && (policy == nullptr || !(*policy == Value("Parallel")));
}

// `kubectl rollout status` rejects the strategy OnDelete.
void add_gate(const ComparedObject& workload, std::optional<std::int64_t> replicas, Stage& stage) {
  if (updates_on_delete(workload.tree)) {
    stage.gates.push_back(steps::none_missing(workload.namespace_, {workload.name, replicas.value_or(0), true}));
    return;
  }
  stage.gates.push_back(steps::rolled_out(workload));
  if (replicas) stage.gates.back().preconditions.replicas = {*replicas};
}

void add_rollout_gate(const ComparedObject& workload, std::optional<std::int64_t> replicas, Stage& stage) {
  if (!updates_on_delete(workload.tree)) return add_gate(workload, replicas, stage);
  stage.gates.push_back(steps::replace_pods(workload, replicas.value_or(1), steps::PodOrder::last_first));
}

Stage left_claims(const ComparedObject& ensemble, std::int64_t members, const std::string& subject) {
  Stage stage;
  stage.title = "Delete the PVCs left over from scaling down " + subject;
  stage.component = component_text(Component::zookeeper);
  stage.risk = Risk::irreversible;
  stage.notes.emplace_back("No data is lost, because each remaining ZooKeeper member has a full copy.");
  for (std::int64_t i = members - 1; i >= replicas_of(ensemble).value_or(1); --i) {
    for (const std::string& claim : claim_templates(ensemble)) {
      stage.actions.push_back(steps::remove_claim(ensemble, i, claim + "-" + names::pod(ensemble.name, static_cast<std::int32_t>(i))));
    }
  }
  return stage;
}

void wait_for_fewer(const ComparedObject& workload, const WorkloadChange& what, Stage& stage) {
  if (workload.kind != "StatefulSet") {
    stage.gates.push_back(steps::scaled_down(workload, *what.replicas_after));
    return;
  }
  for (std::int64_t i = *what.replicas_before - 1; i >= *what.replicas_after; --i) {
    stage.gates.push_back(steps::pod_gone(workload, i));
  }
}

}  // namespace pvg

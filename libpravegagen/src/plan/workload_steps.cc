#include "plan/workload_steps.h"

#include <algorithm>
#include <vector>

#include "graph/images.h"
#include "guard/permits.h"
#include "live/views.h"
#include "operations/steps.h"
#include "plan/server_jobs.h"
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

Action& remove_servers(const ComparedObject& set, std::int64_t from, std::int64_t to, std::vector<Action>& actions) {
  guard::scale_down(set, from, to, actions);
  Action& stop = actions.back();
  stop.stops.pods = Pods::departing;
  stop.stops.from = from;
  return stop;
}

std::string next_claim(const ComparedObject& set, std::int64_t replicas, const LiveState& live) {
  const std::vector<std::string> templates = claim_templates(set);
  if (templates.empty() || !live.has_claim(set, templates.front(), 0)) return {};
  return concat({templates.front(), "-", set.name, "-", std::to_string(live.pods_with_claims(set, replicas))});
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

bool is_ordered(const ComparedObject& workload) {
  return workload.kind == ObjectKind::stateful_set && !WorkloadView(workload).starts_in_parallel();
}

// `kubectl rollout status` rejects the strategy OnDelete.
void add_gate(const ComparedObject& workload, std::optional<std::int64_t> replicas, Stage& stage) {
  if (WorkloadView(workload).updates_on_delete()) {
    stage.gates.push_back(steps::none_missing(workload.namespace_, {workload.name, replicas.value_or(0), true}));
    return;
  }
  stage.gates.push_back(steps::rolled_out(workload));
  if (replicas) stage.gates.back().preconditions.replicas = {*replicas};
}

void add_rollout_gate(const ComparedObject& workload, std::optional<std::int64_t> replicas, Stage& stage) {
  if (!WorkloadView(workload).updates_on_delete()) return add_gate(workload, replicas, stage);
  stage.gates.push_back(steps::replace_pods(workload, replicas.value_or(1), steps::PodOrder::last_first));
}

// An absent workload is accepted too, because a resumed script can have deleted it.
Expected expected_counts(const ComparedObject& workload, std::string_view uid, std::int64_t from, std::int64_t to) {
  Expected out{reference_of(workload), {""}};
  for (std::int64_t i = std::min(from, to); i <= std::max(from, to); ++i) {
    out.states.push_back(concat({uid.empty() ? "*" : uid, " ", std::to_string(i)}));
  }
  return out;
}

Expected expected_new(const ComparedObject& workload) { return {reference_of(workload), {""}, true}; }

Expected expected_change(const ComparedObject& workload, const WorkloadChange& what, std::string_view uid) {
  if (what.recreate) uid = {};
  if (what.replicas_before && what.replicas_after) return expected_counts(workload, uid, *what.replicas_before, *what.replicas_after);
  return {reference_of(workload), {"", concat({uid.empty() ? "*" : uid, " *"})}};
}

std::int64_t live_pod_count(const ComparedObject& set, const LiveState& live) {
  if (set.kind != ObjectKind::stateful_set) return 0;
  const auto exists = [&](std::int64_t ordinal) { return ServerPod{set, ordinal}.live_pod(live) != nullptr; };
  std::int64_t count = live.pods_with_claims(set, WorkloadView(set).replicas());
  while (exists(count)) ++count;
  while (count > 0 && !exists(count - 1)) --count;
  return count;
}

}  // namespace pvg

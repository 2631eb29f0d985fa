#include "survival/placement_rules.h"

#include <algorithm>
#include <string>

#include "kubernetes/encode.h"
#include "survival/placement_facts.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg::survival {

namespace {

// Without a strategy, a Deployment may lack a quarter of its pods, rounded down.
bool needs_extra_pod(const kube::Deployment& deployment) {
  return deployment.max_unavailable.value_or(deployment.replicas.value_or(1) / 4) == 0;
}

void check_workload_placement(const RunConfig& config, const Platform& platform, const Node& node, std::vector<PlacedPods>& workloads,
                              Diagnostics& diagnostics) {
  const auto* set = std::get_if<kube::StatefulSet>(&node.object);
  const auto* deployment = std::get_if<kube::Deployment>(&node.object);
  if (set == nullptr && deployment == nullptr) return;
  const kube::PodTemplate& pod = set != nullptr ? set->pod : deployment->pod;
  const std::int32_t replicas = (set != nullptr ? set->replicas : deployment->replicas).value_or(1);
  const std::string title = concat({kube::kind(node.object), "/", kube::metadata(node.object).name});
  workloads.push_back(
      {title, kube::metadata(node.object).namespace_, pod.merged.is_null() ? kube::pod_template_value(pod) : pod.merged, replicas});
  const PlacementFacts facts = placement_facts(workloads.back().pod_template, platform.zones);
  const auto warn = [&](Code code, std::string_view field, std::string message, std::string hint) {
    diagnostics.add(
        diagnostic_at(*config.document, Severity::warning, code, FieldPath{"spec"} / field, std::move(message), std::move(hint)));
  };
  const auto check_places = [&](std::int32_t places, const std::string& place) {
    const std::string rule =
        concat({"the scheduling rules of ", title, " allow one pod per ", place, ", and so ", std::to_string(places), " in total"});
    if (replicas > places) {
      warn(Code::unschedulable, place + "s", rule + ", but it has " + std::to_string(replicas) + " replicas; the others stay Pending",
           "add " + place + "s, reduce the replica count, or make the rule a preference");
    } else if (replicas == places && deployment != nullptr && needs_extra_pod(*deployment)) {
      warn(Code::unschedulable, place + "s", rule + "; a rolling update first starts one more pod, so it never completes",
           "add a " + place + ", reduce the replica count, or make the rule a preference");
    }
  };
  if (facts.apart_on_hosts && platform.nodes) check_places(*platform.nodes, "node");
  if (platform.zones.empty()) return;
  if (facts.zones == 0) {
    warn(Code::unschedulable, "zones", "the node affinity of " + title + " excludes all of these zones",
         "correct the zone names here or in the node affinity");
  } else if (facts.apart_in_zones) {
    check_places(facts.zones, "zone");
  } else if (const std::int32_t wanted = std::min(facts.zones, replicas);
             facts.even_over_zones && facts.min_domains < wanted && set != nullptr && !set->claim_templates.empty() &&
             value_or_empty(value_or_empty(config.spec.assert_).survives).zones > 0) {
    warn(Code::promise_unclear, "zones",
         "the assertion assumes that every zone has a node when the pods of " + title +
             " are first scheduled; otherwise they use fewer zones, and their volumes keep them there",
         "for a new cluster, add minDomains: " + std::to_string(wanted) +
             " to the RenderConfig or to your own topology spread constraint; for a cluster that is already spread, waive this warning");
  }
}

}  // namespace

void check_placement(const RunConfig& config, const Platform& platform, const Graph& graph, Diagnostics& diagnostics) {
  if (config.document == nullptr || (!platform.nodes && platform.zones.empty())) return;
  std::vector<PlacedPods> workloads;
  for (const Node& node : graph.nodes) check_workload_placement(config, platform, node, workloads, diagnostics);
  const SeparateWorkloads separate = platform.nodes ? separate_workloads(workloads) : SeparateWorkloads();
  if (separate.nodes <= platform.nodes.value_or(0)) return;
  diagnostics.add(diagnostic_at(*config.document, Severity::warning, Code::unschedulable, {"spec", "nodes"},
                                concat({"the pods of ", join(separate.titles, " and "), " cannot share nodes, and need ",
                                        std::to_string(separate.nodes), " in total; some of them stay Pending"}),
                                "add nodes, reduce the replica counts, or make the anti-affinity rule a preference"));
}

}  // namespace pvg::survival

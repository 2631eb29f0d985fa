#include "survival/placement_facts.h"

#include <algorithm>
#include <functional>
#include <string_view>

#include "model/placement.h"

namespace pvg::survival {

namespace {

using placement::allows_zone;
using placement::kHostLabel;
using placement::kRequiredRules;
using placement::kZoneLabel;
using placement::selects;

// Returns the constraint that requires an even spread, or nullptr.
const Value* even_spread(const Value& spec, const Value& labels, std::string_view topology_key) {
  for (const Value& constraint : items(at(spec, "topologySpreadConstraints"))) {
    if (constraint.text_at("topologyKey") == topology_key && constraint.text_at("whenUnsatisfiable") != "ScheduleAnyway" &&
        at(constraint, "maxSkew") == Value(1) && selects(at(constraint, "labelSelector"), labels))
      return &constraint;
  }
  return nullptr;
}

std::string zone_of_term(const Value& term) {
  for (const Value& expression : items(at(term, "matchExpressions"))) {
    const Value::List& values = items(at(expression, "values"));
    if (expression.text_at("key") == kZoneLabel && expression.text_at("operator") == "In" && values.size() == 1 &&
        values.front().is_string()) {
      return values.front().string();
    }
  }
  return {};
}

// Node selector terms are ORed, so all of them must require the same zone. An empty term matches no node.
std::string only_zone(const Value& spec) {
  const Value& selected = at(spec, {"nodeSelector", kZoneLabel});
  if (selected.is_string()) return selected.string();
  std::string zone;
  for (const Value& term : items(at(spec, {"affinity", "nodeAffinity", kRequiredRules, "nodeSelectorTerms"}))) {
    if (at(term, "matchExpressions").empty() && at(term, "matchFields").empty()) continue;
    const std::string own = zone_of_term(term);
    if (own.empty() || (!zone.empty() && own != zone)) return {};
    zone = own;
  }
  return zone;
}

const Value& labels_of(const PlacedPods& pods) { return at(pods.pod_template, {"metadata", "labels"}); }

const Value::List& avoidance_terms(const PlacedPods& pods) {
  return items(at(pods.pod_template, {"spec", "affinity", "podAntiAffinity", kRequiredRules}));
}

// A generated term selects one component of one custom resource.
bool avoids_other_components(const PlacedPods& pods) {
  return std::ranges::any_of(avoidance_terms(pods), [&](const Value& term) {
    const Value& selector = at(term, "labelSelector");
    return !selects(selector, labels_of(pods)) ||
           (at(selector, {"matchLabels", "component"}).is_null() && at(selector, {"matchLabels", "kind"}).is_null());
  });
}

bool avoids(const PlacedPods& one, const PlacedPods& other) {
  return one.namespace_ == other.namespace_ && std::ranges::any_of(avoidance_terms(one), [&](const Value& term) {
           return (term.text_at("topologyKey") == kHostLabel || term.text_at("topologyKey") == kZoneLabel) &&
                  at(term, "namespaces").empty() && at(term, "namespaceSelector").empty() &&
                  selects(at(term, "labelSelector"), labels_of(other));
         });
}

bool has_node_pool(const PlacedPods& pods) {
  const Value& spec = at(pods.pod_template, "spec");
  const auto tolerates_pool = [](const Value& one) { return !one.text_at("key").starts_with("node.kubernetes.io/"); };
  return !at(spec, "nodeSelector").empty() || !at(spec, {"affinity", "nodeAffinity", kRequiredRules}).empty() ||
         std::ranges::any_of(items(at(spec, "tolerations")), tolerates_pool);
}

// An even spread also counts the nodes that anti-affinity keeps empty, so it allows one pod on each of the other nodes. A node pool can
// exclude the empty nodes from that count.
SeparateWorkloads nodes_of_group(const std::vector<const PlacedPods*>& group) {
  const bool has_pools = std::ranges::any_of(group, [](const PlacedPods* pods) { return has_node_pool(*pods); });
  SeparateWorkloads out;
  for (const PlacedPods* pods : group) {
    const PlacementFacts facts = placement_facts(pods->pod_template);
    out.titles.push_back(pods->title);
    out.nodes += facts.apart_on_hosts || (facts.even_over_hosts && !has_pools) ? pods->replicas : std::min<std::int64_t>(pods->replicas, 1);
  }
  return out;
}

}  // namespace

SeparateWorkloads separate_workloads(const std::vector<PlacedPods>& workloads) {
  SeparateWorkloads out;
  for (const PlacedPods& first : workloads) {
    if (!avoids_other_components(first)) continue;
    std::vector<const PlacedPods*> candidates;
    for (const PlacedPods& other : workloads) {
      if (&other != &first && (avoids(first, other) || avoids(other, first))) candidates.push_back(&other);
    }
    std::ranges::stable_sort(candidates, std::greater<>(), [&](const PlacedPods* other) { return nodes_of_group({&first, other}).nodes; });
    std::vector<const PlacedPods*> group = {&first};
    for (const PlacedPods* other : candidates) {
      if (std::ranges::all_of(group, [&](const PlacedPods* one) { return avoids(*one, *other) || avoids(*other, *one); }))
        group.push_back(other);
    }
    if (SeparateWorkloads found = nodes_of_group(group); group.size() > 1 && found.nodes > out.nodes) out = std::move(found);
  }
  return out;
}

PlacementFacts placement_facts(const Value& pod_template, const std::vector<std::string>& declared_zones) {
  const Value& labels = at(pod_template, {"metadata", "labels"});
  const Value& spec = at(pod_template, "spec");
  PlacementFacts out;
  out.zone = only_zone(spec);
  out.zones = out.zone.empty() ? static_cast<std::int32_t>(std::ranges::count_if(
                                     declared_zones, [&](const std::string& zone) { return allows_zone(spec, zone); }))
                               : 1;
  const Value* spread = even_spread(spec, labels, kZoneLabel);
  if (spread != nullptr && at(*spread, "minDomains").kind() == Kind::integer) out.min_domains = at(*spread, "minDomains").integer();
  // With fewer zones than minDomains, the scheduler compares each zone with an empty one.
  out.apart_in_zones = placement::is_apart(at(spec, "affinity"), labels, kZoneLabel) || (out.zones > 0 && out.min_domains > out.zones);
  out.apart_on_hosts = out.apart_in_zones || placement::is_apart(at(spec, "affinity"), labels, kHostLabel);
  out.even_over_hosts = even_spread(spec, labels, kHostLabel) != nullptr;
  out.even_over_zones = out.apart_in_zones || spread != nullptr;
  return out;
}

}  // namespace pvg::survival

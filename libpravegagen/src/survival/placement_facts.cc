#include "survival/placement_facts.h"

#include <algorithm>
#include <string_view>

#include "model/placement.h"

namespace pvg::survival {

namespace {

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

// Requirements on other labels are assumed to match some node of each zone.
bool allows_zone(const Value& spec, const std::string& zone) {
  const Value node = Value::map({{"failure-domain.beta.kubernetes.io/zone", zone}, {kZoneLabel, zone}});
  for (const Member& label : members(at(spec, "nodeSelector"))) {
    if (node.find(label.key) != nullptr && label.value != Value(zone)) return false;
  }
  const Value::List& terms = items(at(spec, {"affinity", "nodeAffinity", kRequiredRules, "nodeSelectorTerms"}));
  return terms.empty() || std::ranges::any_of(terms, [&](const Value& term) {
           if (at(term, "matchExpressions").empty()) return !at(term, "matchFields").empty();
           return std::ranges::all_of(items(at(term, "matchExpressions")), [&](const Value& expression) {
             return node.find(expression.text_at("key")) == nullptr || placement::matches_expression(expression, node);
           });
         });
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

}  // namespace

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

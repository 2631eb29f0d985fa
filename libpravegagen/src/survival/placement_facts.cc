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

bool is_apart(const Value& spec, const Value& labels) {
  const Value::List& terms = items(at(spec, {"affinity", "podAntiAffinity", kRequiredRules}));
  return std::any_of(terms.begin(), terms.end(), [&](const Value& term) {
    return term.text_at("topologyKey") == kHostLabel && selects(at(term, "labelSelector"), labels);
  });
}

bool is_even(const Value& spec, const Value& labels, std::string_view topology_key) {
  const Value::List& constraints = items(at(spec, "topologySpreadConstraints"));
  return std::any_of(constraints.begin(), constraints.end(), [&](const Value& constraint) {
    return constraint.text_at("topologyKey") == topology_key && constraint.text_at("whenUnsatisfiable") != "ScheduleAnyway" &&
           at(constraint, "maxSkew") == Value(1) && selects(at(constraint, "labelSelector"), labels);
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

PlacementFacts placement_facts(const Value& pod_template) {
  const Value& labels = at(pod_template, {"metadata", "labels"});
  const Value& spec = at(pod_template, "spec");
  return {is_apart(spec, labels), is_even(spec, labels, kHostLabel), is_even(spec, labels, kZoneLabel), only_zone(spec)};
}

}  // namespace pvg::survival

#include "survival/placement_facts.h"

#include <algorithm>
#include <string_view>

namespace pvg::survival {

namespace {

constexpr std::string_view kHost = "kubernetes.io/hostname";
constexpr std::string_view kZone = "topology.kubernetes.io/zone";
constexpr std::string_view kRequired = "requiredDuringSchedulingIgnoredDuringExecution";

bool is_one_of(const Value& values, std::string_view text) {
  const Value::List& list = items(values);
  return std::any_of(list.begin(), list.end(), [&](const Value& v) { return v.is_string() && v.string() == text; });
}

bool matches_expression(const Value& expression, const Value& labels) {
  const std::string_view relation = expression.text_at("operator");
  const Value& label = at(labels, expression.text_at("key"));
  const bool is_in = label.is_string() && is_one_of(at(expression, "values"), label.string());
  if (relation == "In") return is_in;
  if (relation == "NotIn") return !is_in;
  if (relation == "Exists") return !label.is_null();
  return relation == "DoesNotExist" && label.is_null();
}

// Whether a selector finds the pods of the template themselves. One that is missing finds none.
bool selects(const Value& selector, const Value& labels) {
  if (!selector.is_map()) return false;
  for (const Member& member : members(at(selector, "matchLabels"))) {
    const Value& label = at(labels, member.key);
    if (label.is_null() || !(label == member.value)) return false;
  }
  const Value::List& expressions = items(at(selector, "matchExpressions"));
  return std::all_of(expressions.begin(), expressions.end(),
                     [&](const Value& expression) { return matches_expression(expression, labels); });
}

bool is_apart(const Value& spec, const Value& labels) {
  const Value::List& terms = items(at(spec, {"affinity", "podAntiAffinity", kRequired}));
  return std::any_of(terms.begin(), terms.end(),
                     [&](const Value& term) { return term.text_at("topologyKey") == kHost && selects(at(term, "labelSelector"), labels); });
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
    if (expression.text_at("key") == kZone && expression.text_at("operator") == "In" && values.size() == 1 && values.front().is_string()) {
      return values.front().string();
    }
  }
  return {};
}

// Node selector terms are ORed, so all of them must require the same zone. An empty term matches no node.
std::string only_zone(const Value& spec) {
  const Value& selected = at(spec, {"nodeSelector", kZone});
  if (selected.is_string()) return selected.string();
  std::string zone;
  for (const Value& term : items(at(spec, {"affinity", "nodeAffinity", kRequired, "nodeSelectorTerms"}))) {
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
  return {is_apart(spec, labels), is_even(spec, labels, kHost), is_even(spec, labels, kZone), only_zone(spec)};
}

}  // namespace pvg::survival

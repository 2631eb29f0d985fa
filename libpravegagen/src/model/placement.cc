#include "model/placement.h"

#include <algorithm>

namespace pvg::placement {

namespace {

constexpr std::int32_t kPreferredWeight = 100;
constexpr std::string_view kPreferredRules = "preferredDuringSchedulingIgnoredDuringExecution";

}  // namespace

Value label_selector(const TextMap& labels) {
  Value match;
  for (const auto& [key, value] : labels) match.set(key, value);
  return Value::map({{"matchLabels", std::move(match)}});
}

bool matches_expression(const Value& expression, const Value& labels) {
  const std::string_view relation = expression.text_at("operator");
  const Value& label = at(labels, expression.text_at("key"));
  const Value::List& values = items(at(expression, "values"));
  const bool is_in = label.is_string() && std::find(values.begin(), values.end(), label) != values.end();
  if (relation == "In") return is_in;
  if (relation == "NotIn") return !is_in;
  if (relation == "Exists") return !label.is_null();
  return relation == "DoesNotExist" && label.is_null();
}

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

Value apart_on_hosts(const Value& selector, bool required) {
  const Value term = Value::map({{"labelSelector", selector}, {"topologyKey", kHostLabel}});
  const Value rule =
      required ? Value::map({{kRequiredRules, Value::list({term})}})
               : Value::map({{kPreferredRules, Value::list({Value::map({{"podAffinityTerm", term}, {"weight", kPreferredWeight}})})}});
  return Value::map({{"podAntiAffinity", rule}});
}

Value& object_at(Value& object, std::string_view member) {
  if (!at(object, member).is_map()) object.set(member, Value(Value::Map()));
  return *object.find(member);
}

void require_zone(std::string_view zone, Value& affinity) {
  const Value in_zone = Value::map({{"key", kZoneLabel}, {"operator", "In"}, {"values", Value::list({zone})}});
  Value& required = object_at(object_at(affinity, "nodeAffinity"), kRequiredRules);
  Value::List terms = items(at(required, "nodeSelectorTerms"));
  // An empty term matches no node, so it stays empty. With the zone added, it would match nodes that the other terms exclude.
  const auto is_empty = [](const Value& term) { return at(term, "matchExpressions").empty() && at(term, "matchFields").empty(); };
  const bool has_terms = !std::all_of(terms.begin(), terms.end(), is_empty);
  if (!has_terms) terms = {Value(Value::Map())};
  for (Value& term : terms) {
    if (has_terms && is_empty(term)) continue;
    Value::List expressions = items(at(term, "matchExpressions"));
    expressions.push_back(in_zone);
    term.set("matchExpressions", Value(std::move(expressions)));
  }
  required.set("nodeSelectorTerms", Value(std::move(terms)));
}

void prefer_amd64(Value& affinity) {
  constexpr std::string_view kLabel = "kubernetes.io/arch";
  Value& nodes = object_at(affinity, "nodeAffinity");
  Value::List terms = items(at(nodes, kPreferredRules));
  for (const Value& term : terms) {
    for (const Value& expression : items(at(term, {"preference", "matchExpressions"}))) {
      if (expression.text_at("key").ends_with(kLabel)) return;
    }
  }
  const Value is_amd64 = Value::map({{"key", kLabel}, {"operator", "In"}, {"values", Value::list({"amd64"})}});
  terms.push_back(Value::map({{"preference", Value::map({{"matchExpressions", Value::list({is_amd64})}})}, {"weight", kPreferredWeight}}));
  nodes.set(kPreferredRules, Value(std::move(terms)));
}

Value spread(std::string_view topology_key, Binding binding, const Value& selector) {
  Value out = Value::map({{"labelSelector", selector},
                          {"maxSkew", std::int32_t{1}},
                          {"topologyKey", topology_key},
                          {"whenUnsatisfiable", binding == Binding::must ? "DoNotSchedule" : "ScheduleAnyway"}});
  if (binding == Binding::must) out.set("nodeTaintsPolicy", "Honor");
  return out;
}

Value spread_over_hosts(Binding binding, const Value& selector) { return spread(kHostLabel, binding, selector); }
Value spread_over_zones(Binding binding, const Value& selector) { return spread(kZoneLabel, binding, selector); }

Value spread_data_over_zones(const Platform& platform, const Value& selector) {
  if (platform.zones.empty()) return spread_over_zones(Binding::should, selector);
  Value out = spread_over_zones(Binding::must, selector);
  if (platform.min_domains) out.set("minDomains", *platform.min_domains);
  return out;
}

bool allows_zone(const Value& spec, const std::string& zone) {
  const Value node = Value::map({{"failure-domain.beta.kubernetes.io/zone", zone}, {kZoneLabel, zone}});
  for (const Member& label : members(at(spec, "nodeSelector"))) {
    if (node.find(label.key) != nullptr && label.value != Value(zone)) return false;
  }
  const Value::List& terms = items(at(spec, {"affinity", "nodeAffinity", kRequiredRules, "nodeSelectorTerms"}));
  return terms.empty() || std::ranges::any_of(terms, [&](const Value& term) {
           if (at(term, "matchExpressions").empty()) return !at(term, "matchFields").empty();
           return std::ranges::all_of(items(at(term, "matchExpressions")), [&](const Value& expression) {
             return node.find(expression.text_at("key")) == nullptr || matches_expression(expression, node);
           });
         });
}

bool is_apart(const Value& affinity, const Value& labels, std::string_view topology_key) {
  return std::ranges::any_of(items(at(affinity, {"podAntiAffinity", kRequiredRules})), [&](const Value& term) {
    return term.text_at("topologyKey") == topology_key && selects(at(term, "labelSelector"), labels);
  });
}

Value leave_failed_nodes(Value::List tolerations) {
  for (const std::string_view taint : {"node.kubernetes.io/not-ready", "node.kubernetes.io/unreachable"}) {
    const auto decides = [&](const Value& one) {
      return (one.text_at("key").empty() || one.text_at("key") == taint) &&
             (one.text_at("effect").empty() || one.text_at("effect") == "NoExecute");
    };
    if (std::ranges::any_of(tolerations, decides)) continue;
    tolerations.push_back(Value::map({{"effect", "NoExecute"}, {"key", taint}, {"operator", "Exists"}, {"tolerationSeconds", 20}}));
  }
  return Value(std::move(tolerations));
}

}  // namespace pvg::placement

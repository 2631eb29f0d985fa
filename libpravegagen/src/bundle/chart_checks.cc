#include "bundle/chart_checks.h"

#include <algorithm>
#include <initializer_list>
#include <string_view>
#include <utility>

#include "bundle/chart_template.h"
#include "model/labels.h"
#include "model/server_jar.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::string_view kSharedCheck = R"({{- if and .Release.IsInstall (ne .Release.Namespace "__HOME__") }}
{{- $problems = append $problems "this chart was generated for the namespace __HOME__, and a release in another namespace would use the same __SHARED__. Generate a separate chart from an input with this namespace and its own __SHARED__" }}
{{- end }}
)";

constexpr std::string_view kBookiesCheck = R"({{- $desired := int (__COUNT__) }}
{{- with lookup "apps/v1" "StatefulSet" __NAMESPACE__ "__NAME__" }}{{ if lt $desired (int .spec.replicas) }}
{{- $problems = append $problems (printf "scaling StatefulSet/__NAME__ from %d to %d removes bookies without decommissioning them, which can lose data. Keep the current number of bookies, or scale down with `pravegagen apply` first" (int .spec.replicas) $desired) }}
{{- end }}{{ end }}
)";

// The following checks have the conditions of change/client_rules.cc.
constexpr std::string_view kAgentCheck = R"({{- with lookup "apps/v1" "StatefulSet" __NAMESPACE__ "__NAME__" }}{{ $hasAgent := false }}
{{- range .spec.template.spec.volumes }}{{ if eq .name "__VOLUME__" }}{{ $hasAgent = true }}{{ end }}{{ end }}
{{- if and (not $hasAgent) (gt (int .spec.replicas) 1) }}
{{- $problems = append $problems "a rolling update of StatefulSet/__NAME__ can pause reads and writes for hours, because segment containers move to segment stores without the agent. First run `pravegagen apply --for=helm`, which restarts all segment stores together" }}
{{- end }}{{ end }}
)";

constexpr std::string_view kSelectorCheck =
    R"({{- with lookup "v1" "Service" __NAMESPACE__ "__NAME__" }}{{ if not (dig "spec" "selector" "__LABEL__" "" .) }}
{{- $problems = append $problems "external clients could not reach the pods until they have restarted, because the external Services select a new pod label. First run `pravegagen apply --for=helm`, which updates the pods before the Services" }}
{{- end }}{{ end }}
)";

constexpr std::string_view kClientsCheck =
    R"({{- if __CONDITION__ }}{{ with lookup "v1" "Service" __NAMESPACE__ "__SERVICE__" }}{{ if not (dig "metadata" "labels" "__LABEL__" "" .) }}
{{- $peers := (first (dig "spec" "ingress" (list dict) (lookup "networking.k8s.io/v1" "NetworkPolicy" .metadata.namespace "__NAME__"))).from }}
{{- $wasOpen := not $peers }}
{{- range $peers }}{{ if or (hasSuffix "/0" (dig "ipBlock" "cidr" "" .)) (and (hasKey . "namespaceSelector") (not .namespaceSelector) (not .podSelector)) }}{{ $wasOpen = true }}{{ end }}{{ end }}
{{- if $wasOpen }}
{{- $problems = append $problems "without authentication, the default NetworkPolicies would cut off the clients of this running cluster in other namespaces. Set spec.networkPolicy.clients in the RenderConfig, for example to `[{podSelector: {}}]` for this namespace, and generate the chart again" }}
{{- end }}{{ end }}{{ end }}{{ end }}
)";

std::string filled_check(std::string_view check, std::initializer_list<std::pair<std::string_view, std::string_view>> words) {
  std::string out(check);
  for (const auto& [word, value] : words) {
    for (std::size_t start = out.find(word); start != std::string::npos; start = out.find(word, start + value.size()))
      out.replace(start, word.size(), value);
  }
  return out;
}

// Returns the namespace of the input if the chart replaces it with the namespace of the release, and otherwise an empty string.
std::string_view replaced_namespace(const ChartContent& content) {
  const auto found = std::ranges::find_if(content.values, [](const ChartValue& one) { return one.name.empty(); });
  return found == content.values.end() ? std::string_view() : std::string_view(found->in_objects);
}

// The result still has the placeholders for the name and the namespace of the object.
std::string check_of_object(const BundleObject& object, const ChartContent& content, const ChartFacts& facts) {
  const Value& metadata = at(object.tree, "metadata");
  const std::string_view service = at(metadata, "labels").text_at(labels::kDefaultClients);
  if (object.role == Role::network_policy && !service.empty()) {
    return filled_check(kClientsCheck, {{"__CONDITION__", policy_condition(object.state, content, facts)},
                                        {"__SERVICE__", service},
                                        {"__LABEL__", labels::kDefaultClients}});
  }
  if (object.tree.text_at("kind") == "Service" && !at(object.tree, {"spec", "selector", labels::kExternalAccess}).is_null())
    return filled_check(kSelectorCheck, {{"__LABEL__", labels::kExternalAccess}});
  if (object.role != Role::workload) return {};
  if (object.component == Component::bookie)
    return filled_check(kBookiesCheck,
                        {{"__COUNT__", count_expression(at(object.tree, {"spec", "replicas"}), content.slots, content.values)}});
  if (!facts.restarted_together.contains(std::string(metadata.text_at("name")))) return {};
  return filled_check(kAgentCheck, {{"__VOLUME__", server_jar::kVolume}});
}

}  // namespace

std::string fixed_namespace(const BundleObject& object, const ChartContent& content) {
  return std::string(replaced_namespace(content).empty() ? object.tree.find("metadata")->text_at("namespace") : "");
}

std::string policy_condition(PolicyState state, const ChartContent& content, const ChartFacts& facts) {
  const auto found = std::ranges::find(content.switches, Role::network_policy, &ChartSwitch::role);
  if (found == content.switches.end()) return state == facts.policies || state == PolicyState::unless_false ? "true" : "false";
  if (state == PolicyState::if_null) return concat({R"(kindIs "invalid" .Values.)", found->name});
  if (state == PolicyState::if_true) return concat({".Values.", found->name});
  return concat({state == PolicyState::if_false ? "eq" : "ne", " (toString .Values.", found->name, R"() "false")"});
}

std::string chart_checks(const ChartContent& content, const ChartFacts& facts) {
  std::string out;
  const std::string_view home = replaced_namespace(content);
  if (!facts.shared.empty() && !home.empty()) out += filled_check(kSharedCheck, {{"__HOME__", home}, {"__SHARED__", facts.shared}});
  for (const BundleObject& object : content.objects) {
    const std::string fixed = fixed_namespace(object, content);
    const std::string place = fixed.empty() ? ".Release.Namespace" : concat({"\"", fixed, "\""});
    out += filled_check(check_of_object(object, content, facts),
                        {{"__NAME__", at(object.tree, "metadata").text_at("name")}, {"__NAMESPACE__", place}});
  }
  if (out.empty()) return out;
  return concat({"{{- $problems := list }}\n", out, "{{- if $problems }}{{ fail (join \".\\n\" (uniq $problems)) }}{{ end }}\n"});
}

}  // namespace pvg

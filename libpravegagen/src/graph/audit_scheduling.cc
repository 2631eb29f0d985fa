// audit_scheduling: tolerations, affinities and spreading that the API server refuses, or that no node fits.
#include <algorithm>
#include <array>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "graph/audit_pod.h"
#include "graph/images.h"
#include "model/placement.h"
#include "text/kubernetes_names.h"
#include "text/trim.h"

namespace pvg::detail {

namespace {

constexpr std::string_view kRequiredTerms = "requiredDuringSchedulingIgnoredDuringExecution";
constexpr std::string_view kPreferredTerms = "preferredDuringSchedulingIgnoredDuringExecution";
constexpr std::array<NumberRange, 1> kWeights = {{{"weight", 1, 100}}};
constexpr std::array<NumberRange, 2> kSpreads = {{{"maxSkew", 1}, {"minDomains", 1}}};

// Each image is listed with an alternative for other architectures.
constexpr std::array<std::pair<std::string_view, std::string_view>, 3> kAmd64Images = {
    {{"pravega/bookkeeper", "an image that is built for these nodes, such as a recent apache/bookkeeper"},
     {"pravega/pravega", "the image `pravega-java17`, which you can build for arm64 (see docs/images.md)"},
     {"pravega/zookeeper", "the official image `zookeeper`, which is also built for arm64"}}};

void audit_label_value(const Value& value, std::string_view text, Findings& findings) {
  if (const auto problem = label_value_problem(text)) {
    findings.refused(value, {}, "the value \"" + std::string(text) + "\" " + *problem);
  }
}

void audit_label_name(const Value& object, std::string_view member, Findings& findings) {
  const std::string_view name = object.text_at(member);
  if (const auto problem = qualified_name_problem(name)) {
    findings.refused(object, member,
                     name.empty() ? std::string(member) + " must not be empty"
                                  : "the " + std::string(member) + " \"" + std::string(name) + "\" " + *problem);
  }
}

void audit_toleration(const Value& toleration, Findings& findings) {
  const bool exists = toleration.text_at("operator") == "Exists";
  if (!toleration.text_at("key").empty()) {
    audit_label_name(toleration, "key", findings);
  } else if (!exists) {
    findings.refused(toleration, {}, "a toleration without a key matches every taint and requires `operator: Exists`",
                     "add the key of the taint, or set operator to Exists");
  }
  const Value& value = at(toleration, "value");
  if (value.is_string() && !value.string().empty()) {
    if (exists) {
      findings.refused(value, {}, "a toleration with `operator: Exists` must not have a value",
                       "remove the `value` field, or set operator to Equal");
    } else {
      audit_label_value(value, value.string(), findings);
    }
  }
  if (!at(toleration, "tolerationSeconds").is_null() && toleration.text_at("effect") != "NoExecute") {
    findings.refused(toleration, "tolerationSeconds", "tolerationSeconds requires `effect: NoExecute`",
                     "remove tolerationSeconds, or set effect to NoExecute");
  }
}

bool is_whole_number(std::string_view text) {
  if (text.starts_with('-') || text.starts_with('+')) text.remove_prefix(1);
  return !text.empty() && text.find_first_not_of("0123456789") == std::string_view::npos;
}

void audit_compared(const Value& expression, const std::string& comparison, Findings& findings) {
  const Value::List& values = items(at(expression, "values"));
  if (values.size() != 1) {
    findings.refused(expression, "values", "the operator " + comparison + " requires exactly one value",
                     "list one integer in quotes, such as `values: [\"4\"]`");
  } else if (values[0].is_string() && !is_whole_number(values[0].string())) {
    findings.harm(Code::refused_value, findings.path_to(values[0]),
                  "the operator " + comparison + " compares integers, so no node matches \"" + values[0].string() + "\"",
                  "use an integer in quotes, such as \"4\"");
  }
}

// One of matchExpressions, of nodes or pods.
void audit_expression(const Value& expression, Findings& findings) {
  const std::string comparison(expression.text_at("operator"));
  const Value& values = at(expression, "values");
  if (comparison == "Gt" || comparison == "Lt") {
    audit_compared(expression, comparison, findings);
  } else if ((comparison == "In" || comparison == "NotIn") && items(values).empty()) {
    findings.refused(expression, {}, "the operator " + comparison + " requires at least one value",
                     "add at least one label value to the `values` list");
  } else if ((comparison == "Exists" || comparison == "DoesNotExist") && !items(values).empty()) {
    findings.refused(values, {}, "the operator " + comparison + " does not accept values",
                     "remove the `values` field, or set operator to " + std::string(comparison == "Exists" ? "In" : "NotIn"));
  }
  audit_label_name(expression, "key", findings);
}

void audit_expression_values(const Value& expression, Findings& findings) {
  for (const Value& value : items(at(expression, "values"))) {
    if (value.is_string()) audit_label_value(value, value.string(), findings);
  }
}

void audit_field_expression(const Value& expression, Findings& findings) {
  const std::string_view comparison = expression.text_at("operator");
  if (expression.text_at("key") != "metadata.name") {
    findings.refused(expression, "key", "matchFields supports only the key metadata.name", "use matchExpressions to select nodes by label");
  } else if ((comparison != "In" && comparison != "NotIn") || items(at(expression, "values")).size() != 1) {
    findings.refused(expression, {}, "matchFields requires the operator In or NotIn and exactly one value");
  }
}

void audit_former_label(const Value& object, std::string_view member, Findings& findings) {
  audit_former_label(object.text_at(member), [&] { return findings.path_to(object, member); }, findings);
}

void audit_missing_selector(const Value& term, Findings& findings) {
  if (!at(term, "labelSelector").is_null()) return;
  findings.warning(Code::server_warning, findings.path_to(term), "this rule has no labelSelector, so it matches no pods",
                   "add labelSelector.matchLabels with the labels of the pods to match");
}

// Labels that no node can have are taken in preferences.
void audit_node_selector_term(const Value& term, bool is_required, Findings& findings) {
  for (const Value& expression : items(at(term, "matchExpressions"))) {
    audit_expression(expression, findings);
    audit_former_label(expression, "key", findings);
    if (is_required) audit_expression_values(expression, findings);
  }
  for (const Value& expression : items(at(term, "matchFields"))) audit_field_expression(expression, findings);
}

void audit_node_affinity(const Value& affinity, Findings& findings) {
  const Value& required = at(affinity, kRequiredTerms);
  const Value& terms = at(required, "nodeSelectorTerms");
  if (required.is_map() && items(terms).empty()) {
    findings.refused(required, {}, "required node affinity must have at least one entry in nodeSelectorTerms",
                     "add an entry to nodeSelectorTerms, or remove " + std::string(kRequiredTerms));
  }
  for (const Value& term : items(terms)) audit_node_selector_term(term, true, findings);
  for (const Value& term : items(at(affinity, kPreferredTerms))) {
    audit_numbers(term, kWeights, findings);
    audit_node_selector_term(at(term, "preference"), false, findings);
  }
}

void audit_pod_selector(const Value& selector, Findings& findings) {
  for (const Member& label : members(at(selector, "matchLabels"))) {
    if (const auto problem = qualified_name_problem(label.key)) {
      findings.refused(label.value, {}, "the label key \"" + label.key + "\" " + *problem);
    }
    if (label.value.is_string()) audit_label_value(label.value, label.value.string(), findings);
  }
  for (const Value& expression : items(at(selector, "matchExpressions"))) {
    audit_expression(expression, findings);
    audit_expression_values(expression, findings);
  }
}

void audit_affinity_term(const Value& term, Findings& findings) {
  audit_label_name(term, "topologyKey", findings);
  audit_missing_selector(term, findings);
  audit_pod_selector(at(term, "labelSelector"), findings);
}

void audit_pod_affinity(const Value& affinity, Findings& findings) {
  for (const Value& term : items(at(affinity, kRequiredTerms))) audit_affinity_term(term, findings);
  for (const Value& term : items(at(affinity, kPreferredTerms))) {
    audit_numbers(term, kWeights, findings);
    audit_affinity_term(at(term, "podAffinityTerm"), findings);
  }
}

void audit_spread(const Value& constraint, Findings& findings) {
  if (is_ours(constraint)) return;
  audit_numbers(constraint, kSpreads, findings);
  if (constraint.text_at("topologyKey").empty()) findings.refused(constraint, "topologyKey", "topologyKey must not be empty");
  if (!at(constraint, "minDomains").is_null() && constraint.text_at("whenUnsatisfiable") != "DoNotSchedule") {
    findings.refused(constraint, "minDomains", "minDomains requires `whenUnsatisfiable: DoNotSchedule`",
                     "remove minDomains, or set whenUnsatisfiable to DoNotSchedule");
  }
  audit_former_label(constraint, "topologyKey", findings);
  audit_missing_selector(constraint, findings);
  audit_pod_selector(at(constraint, "labelSelector"), findings);
}

// Constraints are told apart by the topology and by what happens otherwise.
void audit_spreading(const Value& constraints, Findings& findings) {
  std::set<std::pair<std::string_view, std::string_view>> taken;
  for (const Value& constraint : items(constraints)) {
    audit_spread(constraint, findings);
    const std::string_view topology = constraint.text_at("topologyKey");
    if (taken.emplace(topology, constraint.text_at("whenUnsatisfiable")).second) continue;
    findings.error(
        Code::duplicate_in_outcome, findings.path_to(constraint, "topologyKey"),
        "two topology spread constraints have the same topologyKey (" + std::string(topology) + ") and the same whenUnsatisfiable value",
        "remove one of the two constraints");
  }
}

bool is_architecture_label(std::string_view key) { return key == "kubernetes.io/arch" || key == "beta.kubernetes.io/arch"; }

// The location of the rule that keeps the pod off all amd64 nodes, if there is one.
std::optional<FieldPath> rule_against_amd64(const kube::PodSpec& pod, const Findings& findings) {
  for (const Member& label : members(pod.node_selector)) {
    if (is_architecture_label(label.key) && label.value.is_string() && label.value.string() != "amd64") {
      return findings.path_to_text(label.key, label.value.string());
    }
  }
  const Value* rule = nullptr;
  for (const Value& term : items(at(pod.affinity, {"nodeAffinity", kRequiredTerms, "nodeSelectorTerms"}))) {
    const Value::List& expressions = items(at(term, "matchExpressions"));
    const auto found = std::ranges::find_if(expressions, [](const Value& one) {
      return is_architecture_label(one.text_at("key")) && !placement::matches_expression(one, Value::map({{one.text_at("key"), "amd64"}}));
    });
    if (found == expressions.end()) return std::nullopt;
    rule = &*found;
  }
  return rule == nullptr ? std::nullopt : std::optional(findings.path_to(*rule));
}

// The Pravega project publishes its images only for amd64. An image that the user places in another registry may be their own build, but
// one that RenderConfig `images.registry` places there is a copy.
void audit_architecture(const kube::PodSpec& pod, Findings& findings) {
  const std::optional<FieldPath> rule = rule_against_amd64(pod, findings);
  if (!rule) return;
  for (const auto& container : pod.containers) {
    const auto* ours = std::get_if<kube::Container>(&container);
    const ImageName name = parse_image(ours != nullptr ? ours->image : std::string(std::get<Value>(container).text_at("image")));
    for (const auto& [image, alternative] : kAmd64Images) {
      if (!("/" + name.repository).ends_with(concat({"/", image}))) continue;
      if (name.registry != "docker.io" && findings.has_text("repository", name.registry + "/" + name.repository)) continue;
      findings.warning(Code::unsupported_version, *rule,
                       concat({"this rule excludes amd64 nodes, but the image ", image,
                               " is built only for amd64, so its containers would fail with \"exec format error\""}),
                       concat({"select amd64 nodes, or use ", alternative}));
    }
  }
}

}  // namespace

void audit_scheduling(const kube::PodSpec& pod, Findings& findings) {
  audit_architecture(pod, findings);
  for (const Value& toleration : items(pod.tolerations)) audit_toleration(toleration, findings);
  audit_spreading(pod.topology_spread_constraints, findings);
  if (is_ours(pod.affinity)) return;
  audit_node_affinity(at(pod.affinity, "nodeAffinity"), findings);
  audit_pod_affinity(at(pod.affinity, "podAffinity"), findings);
  audit_pod_affinity(at(pod.affinity, "podAntiAffinity"), findings);
}

}  // namespace pvg::detail

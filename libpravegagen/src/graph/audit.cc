#include "graph/audit.h"

#include <algorithm>
#include <optional>
#include <set>
#include <tuple>
#include <vector>

#include "graph/audit_pod.h"
#include "text/kubernetes_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

using detail::Findings;

constexpr std::size_t kLongestSetName = 52;  // the pods' revision label is the name, '-' and ten characters

void audit_name(const Node& node, Findings& findings) {
  const kube::ObjectMeta& meta = kube::metadata(node.object);
  const bool service = std::holds_alternative<kube::Service>(node.object);
  const auto problem = service ? service_name_problem(meta.name) : dns_subdomain_problem(meta.name);
  if (problem) {
    findings.error(Code::illegal_name, {"metadata", "name"}, "the name of " + findings.object_text() + " " + *problem,
                   "change metadata.name of the custom resource to a short name that starts with a letter and contains only lowercase "
                   "letters, digits and '-'");
  }
  const bool is_set = std::holds_alternative<kube::StatefulSet>(node.object);
  // The name of such a pod is its host name.
  if (is_set && !problem && meta.name.find('.') != std::string::npos) {
    findings.harm(Code::illegal_name, {"metadata", "name"},
                  "the name of " + findings.object_text() +
                      " contains a dot, which is not allowed in a pod's hostname, so its pods cannot be created",
                  "remove the dots from metadata.name");
  }
  if (is_set && meta.name.size() > kLongestSetName) {
    findings.harm(Code::illegal_name, {"metadata", "name"},
                  "the name of " + findings.object_text() + " is " + std::to_string(meta.name.size()) +
                      " characters long, but the limit is " + std::to_string(kLongestSetName) +
                      ": its pods cannot be created, because their controller-revision-hash label would be too long",
                  "shorten metadata.name");
  }
}

// Most labels are those of the object before, or of a pod's owner, of which all has been said.
void audit_labels(const TextMap& labels, const TextMap& audited, Findings& findings) {
  if (labels == audited) return;
  auto same = audited.begin();
  for (const auto& [key, value] : labels) {
    int order = 1;
    while (same != audited.end() && (order = same->first.compare(key)) < 0) ++same;
    const bool has_key = order == 0;
    if (has_key && (same++)->second == value) continue;
    auto problem = has_key ? std::nullopt : qualified_name_problem(key);
    if (problem) {
      findings.error(Code::illegal_label, findings.path_to_text(key, value), "the label key \"" + key + "\" " + *problem);
    }
    problem = label_value_problem(value);
    if (problem) {
      findings.error(Code::illegal_label, findings.path_to_text(key, value),
                     "the value \"" + value + "\" of label \"" + key + "\" " + *problem);
    }
  }
}

void audit_annotations(const TextMap& annotations, Findings& findings) {
  std::size_t bytes = 0;
  for (const auto& [key, value] : annotations) {
    const std::size_t before = bytes;
    bytes += key.size() + value.size();
    if (before <= kMostAnnotationBytes && bytes > kMostAnnotationBytes) {
      findings.error(Code::illegal_label, findings.path_to_text(key, value),
                     "the annotations of " + findings.object_text() + " exceed the API server's limit of 256 KiB in total",
                     "move large values to a ConfigMap");
    }
    // The API server compares annotation keys without regard to case.
    if (const auto problem = qualified_name_problem(lower_case(key))) {
      findings.error(Code::illegal_label, findings.path_to_text(key, value), "the annotation key \"" + key + "\" " + *problem);
    }
  }
}

void audit_selector(const TextMap& selector, const TextMap& pod_labels, Findings& findings) {
  const bool found = std::all_of(selector.begin(), selector.end(), [&](const auto& wanted) {
    const auto label = pod_labels.find(wanted.first);
    return label != pod_labels.end() && label->second == wanted.second;
  });
  if (!found) {
    findings.error(
        Code::selector_mismatch, {"metadata", "name"},
        "the selector of " + findings.object_text() + " does not match the labels of its pod template",
        "do not change the pod labels that the selector uses; check your overlays and label fields such as podTemplate.metadata.labels");
  }
}

void audit_service(const kube::Service& service, Findings& findings) {
  for (const kube::ServicePort& port : service.ports) {
    if (port.port < 1 || port.port > 65535) {
      findings.error(
          Code::illegal_port, {"spec"},
          "port \"" + port.name + "\" of " + findings.object_text() + " must be between 1 and 65535, got " + std::to_string(port.port), "");
    }
    const auto is_same = [&](const kube::ServicePort& other) { return other.port == port.port && other.protocol == port.protocol; };
    if (std::any_of(service.ports.data(), &port, is_same)) {
      findings.error(Code::duplicate_in_outcome, {"spec"},
                     "two ports of " + findings.object_text() + " use the same port number, " + std::to_string(port.port), "");
    }
  }
}

// The labels or annotations in metadata.
TextMap texts_in(const Value& metadata, std::string_view member) {
  TextMap out;
  const Value* texts = metadata.find(member);
  if (texts == nullptr || !texts->is_map()) return out;
  for (const Member& text : texts->members()) {
    if (text.value.is_string()) out.set(text.key, text.value.string());
  }
  return out;
}

// Options of a bookie become variables, which begin with these letters.
void audit_data(const TextMap& data, Findings& findings) {
  constexpr std::string_view kVariable = "BK_";
  for (const auto& [key, text] : data) {
    const auto problem = data_key_problem(key);
    if (!problem) continue;
    std::string_view option = key;
    if (option.starts_with(kVariable)) option.remove_prefix(kVariable.size());
    findings.error(Code::illegal_name, findings.path_to_text(option, text),
                   "the key \"" + key + "\" of " + findings.object_text() + " " + *problem);
  }
}

// A pod as it is written: with the user's partial template in it, when there is one.
void audit_template(const kube::PodTemplate& pod, const kube::ObjectMeta& owner, const TextMap& selector,
                    const std::vector<kube::ClaimTemplate>& claims, Findings& findings) {
  // The partial template may also take away what we wrote.
  const bool is_ours = pod.merged.is_null();
  TextMap merged;
  TextMap merged_annotations;
  if (const Value* metadata = pod.merged.find("metadata")) {
    merged = texts_in(*metadata, "labels");
    merged_annotations = texts_in(*metadata, "annotations");
  }
  const TextMap& labels = is_ours ? pod.metadata.labels : merged;
  audit_selector(selector, labels, findings);
  audit_labels(labels, owner.labels, findings);
  audit_annotations(is_ours ? pod.metadata.annotations : merged_annotations, findings);
  if (is_ours) {
    detail::audit_pod(pod.spec, claims, findings);
  } else {
    const Value* spec = pod.merged.find("spec");
    detail::audit_pod(spec == nullptr ? kube::PodSpec() : detail::pod_view(*spec), claims, findings);
  }
}

// The findings about the bookies' pod template cover what AutoRecovery inherits from it.
bool only_repeats_bookies(const Node& node) {
  const Value& spec = at(node.origin->root, "spec");
  const bool has_own_settings = !at(spec, "autoRecoveryPodTemplate").is_null() || !at(spec, "autoRecoveryResources").is_null();
  return node.component == Component::auto_recovery && node.overlaid.is_null() && !has_own_settings;
}

void audit_object(const Node& node, const Node* before, Findings& findings) {
  audit_name(node, findings);
  const kube::ObjectMeta& meta = kube::metadata(node.object);
  const TextMap none;
  audit_labels(meta.labels, before != nullptr ? kube::metadata(before->object).labels : none, findings);
  audit_annotations(meta.annotations, findings);
  if (const auto* service = std::get_if<kube::Service>(&node.object)) audit_service(*service, findings);
  if (const auto* map = std::get_if<kube::ConfigMap>(&node.object)) audit_data(map->data, findings);
  if (const auto* secret = std::get_if<kube::Secret>(&node.object)) audit_data(secret->string_data, findings);
  if (const auto* claim = std::get_if<kube::PersistentVolumeClaim>(&node.object)) {
    detail::audit_claim(claim->spec, Code::missing_field, findings);
    // The only generated claim is the long-term storage volume, which the segment stores mount.
    if (node.overlaid.is_null()) detail::audit_mounted_claim(claim->spec, findings);
  }
  if (const auto* set = std::get_if<kube::StatefulSet>(&node.object)) {
    audit_template(set->pod, meta, set->selector, set->claim_templates, findings);
    for (const kube::ClaimTemplate& claim : set->claim_templates) audit_annotations(claim.metadata.annotations, findings);
    detail::audit_lasting_pod(at(set->pod.merged, "spec"), findings);
  }
  const auto* deployment = std::get_if<kube::Deployment>(&node.object);
  if (deployment != nullptr && !only_repeats_bookies(node)) {
    audit_template(deployment->pod, meta, deployment->selector, {}, findings);
    detail::audit_lasting_pod(at(deployment->pod.merged, "spec"), findings);
  }
  // Without an overlay, a Job has only settings of its StatefulSet, which has its own findings.
  const auto* job = std::get_if<kube::Job>(&node.object);
  if (job != nullptr && !node.overlaid.is_null()) audit_template(job->pod, meta, {}, {}, findings);
}

// The length of the name, which tells most apart; name, kind, namespace.
using Identity = std::tuple<std::size_t, std::string_view, std::string_view, std::string_view>;
// Each with its place in the graph. In order, the earlier one of two that are the same first.
using Identities = std::vector<std::pair<Identity, std::size_t>>;

Identities identities(const Graph& graph) {
  Identities all;
  all.reserve(graph.nodes.size());
  for (const Node& node : graph.nodes) {
    const kube::ObjectMeta& meta = kube::metadata(node.object);
    all.push_back({{meta.name.size(), meta.name, kube::kind(node.object), meta.namespace_}, all.size()});
  }
  std::sort(all.begin(), all.end());
  return all;
}

// Two resources can make the same object: a PravegaCluster and a BookkeeperCluster with unlucky suffixes.
void audit_unique(const Graph& graph, const Identities& objects, Mode mode, Diagnostics& diagnostics) {
  std::set<std::size_t> seconds;
  for (std::size_t i = 1; i < objects.size(); ++i) {
    if (objects[i].first == objects[i - 1].first) seconds.insert(objects[i].second);
  }
  for (std::size_t place = 0; const Node& node : graph.nodes) {
    if (!seconds.contains(place++)) continue;
    Findings findings(node, mode, diagnostics);
    findings.error(
        Code::duplicate_in_outcome, {"metadata", "name"},
        findings.object_text() + " is rendered twice from this input, so one would overwrite the other",
        "rename one of the custom resources; or, if the name comes from a field such as headlessSvcNameSuffix, change that field");
  }
}

void audit_service_names(const Graph& graph, const Identities& objects, Mode mode, Diagnostics& diagnostics) {
  for (const Node& node : graph.nodes) {
    const auto* set = std::get_if<kube::StatefulSet>(&node.object);
    if (set == nullptr) continue;
    const Identity service = {set->service_name.size(), set->service_name, "Service", set->metadata.namespace_};
    if (std::ranges::binary_search(objects, service, {}, &Identities::value_type::first)) continue;
    Findings findings(node, mode, diagnostics);
    findings.harm(Code::service_missing, {},
                  "the serviceName \"" + set->service_name + "\" of " + findings.object_text() +
                      " does not match any rendered Service, so its pods get no individual DNS names",
                  "");
  }
}

}  // namespace

void audit(const Graph& graph, Mode mode, Diagnostics& diagnostics) {
  const Node* before = nullptr;
  for (const Node& node : graph.nodes) {
    Findings findings(node, mode, diagnostics);
    // What is wrong is said at each resource that has it.
    if (before != nullptr && before->origin != node.origin && diagnostics.has_errors()) before = nullptr;
    audit_object(node, before, findings);
    before = &node;
  }
  const Identities objects = identities(graph);
  audit_unique(graph, objects, mode, diagnostics);
  audit_service_names(graph, objects, mode, diagnostics);
}

}  // namespace pvg

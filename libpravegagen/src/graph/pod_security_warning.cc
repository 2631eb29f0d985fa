// The warning for pods that Pod Security admission would reject at the level of the RenderConfig.
#include <algorithm>
#include <string>
#include <string_view>
#include <vector>

#include "graph/audit_pod.h"
#include "graph/pod_security.h"
#include "graph/write_node.h"
#include "text/trim.h"

namespace pvg {

namespace {

const kube::PodTemplate* template_of_node(const Node& node) {
  if (const auto* set = std::get_if<kube::StatefulSet>(&node.object)) return &set->pod;
  if (const auto* deployment = std::get_if<kube::Deployment>(&node.object)) return &deployment->pod;
  const auto* job = std::get_if<kube::Job>(&node.object);
  // Without an overlay, a Job has only settings of its StatefulSet.
  return job == nullptr || node.overlaid.is_null() ? nullptr : &job->pod;
}

// Generated pods meet every level, so only the parts that the user supplied can violate one.
bool has_user_parts(const kube::PodTemplate& pod) {
  const auto is_user_container = [](const kube::OrUser<kube::Container>& one) { return std::holds_alternative<Value>(one); };
  const auto is_user_volume = [](const kube::OrUser<kube::Volume>& one) {
    const auto* volume = std::get_if<kube::Volume>(&one);
    return volume == nullptr || std::holds_alternative<kube::HostPathSource>(volume->source);
  };
  const auto has_host_port = [](const kube::OrUser<kube::Container>& one) {
    return std::ranges::any_of(items(std::get<kube::Container>(one).ports),
                               [](const Value& port) { return port.find("hostPort") != nullptr; });
  };
  const auto is_app_armor = [](const auto& annotation) { return annotation.first.starts_with(kAppArmorAnnotation); };
  return !pod.merged.is_null() || !detail::is_ours(pod.spec.security_context) ||
         std::ranges::any_of(pod.spec.init_containers, is_user_container) || std::ranges::any_of(pod.spec.containers, is_user_container) ||
         std::ranges::any_of(pod.spec.containers, has_host_port) || std::ranges::any_of(pod.spec.volumes, is_user_volume) ||
         std::any_of(pod.metadata.annotations.begin(), pod.metadata.annotations.end(), is_app_armor);
}

bool is_level_waived(const RunConfig& config, const std::string& object) {
  return std::ranges::any_of(value_or_empty(value_or_empty(config.spec.lint).waivers),
                             [&](const LintWaiver& waiver) { return waiver.check == "L01" && waiver.object.value_or(object) == object; });
}

// The container or volume as the user wrote it, which has a location in the input. The result is null for a generated one.
const Value& written_item(const kube::PodTemplate& pod, const SecurityViolation& violation) {
  static const Value kNone;
  const std::string_view name = violation.item.text_at("name");
  const Value* found = &kNone;
  const auto search = [&](const auto& list, std::string_view key) {
    if (!violation.field.starts_with(concat({"spec.", key, "["}))) return;
    for (const Value& item : items(at(pod.merged, {"spec", key}))) {
      if (item.text_at("name") == name && item.span() != Span{}) found = &item;
    }
    for (const auto& one : list) {
      const auto* item = std::get_if<Value>(&one);
      if (item != nullptr && item->text_at("name") == name) found = item;
    }
  };
  search(pod.spec.init_containers, "initContainers");
  search(pod.spec.containers, "containers");
  search(pod.spec.volumes, "volumes");
  return *found;
}

// Reports one warning for the pod's own fields, and one for each container and volume.
void warn_of_violations(const kube::PodTemplate& pod, const std::vector<SecurityViolation>& violations, PodSecurity level,
                        detail::Findings& findings) {
  bool has_warned = false;
  for (auto first = violations.begin(); first != violations.end();) {
    const auto last = std::find_if(first, violations.end(), [&](const SecurityViolation& other) { return other.item != first->item; });
    std::string message = first->subject;
    for (auto each = first; each != last; ++each) message += (each == first ? " " : " and ") + each->requirement;
    const Value& written = written_item(pod, *first);
    FieldPath path = written.is_null() ? findings.path_to_key(first->key) : findings.path_to(written);
    if (written.is_null() && first->key == "hostPath") path = findings.path_to_volume(first->item.text_at("name"));
    const bool needs_only_context = last - first == 2 && first->key == "drop" && (first + 1)->key == "allowPrivilegeEscalation" &&
                                    written.is_map() && written.find("securityContext") == nullptr;
    // A generated container that inherits a violation from the pod is not reported again.
    if (!has_warned || !written.is_null() || first->key != "runAsNonRoot") {
      findings.warning(
          Code::refused_value, std::move(path),
          concat({message, "; otherwise a namespace that enforces the \"", level_text(level), "\" Pod Security Standard rejects the pods"}),
          needs_only_context
              ? "add `securityContext: {allowPrivilegeEscalation: false, capabilities: {drop: [ALL]}}`"
              : "if the namespace allows this, set spec.podSecurity in the RenderConfig to its level, or waive the lint rule L01");
    }
    has_warned = true;
    first = last;
  }
}

}  // namespace

void check_pod_security(const Graph& graph, const RunConfig& config, const Platform& platform, Diagnostics& diagnostics) {
  if (platform.pod_security == PodSecurity::privileged) return;
  const Node* reported = nullptr;
  for (const Node& node : graph.nodes) {
    const kube::PodTemplate* pod = template_of_node(node);
    if (pod == nullptr || !has_user_parts(*pod)) continue;
    // The StatefulSets of the other zones would repeat the warnings.
    if (reported != nullptr && reported->origin == node.origin && reported->component == node.component && reported->role == node.role)
      continue;
    detail::Findings findings(node, Mode::hardened, diagnostics);
    if (is_level_waived(config, findings.object_text())) continue;
    std::vector<SecurityViolation> violations = security_violations(at(tree_of(node), {"spec", "template"}), platform.kubernetes.minor);
    std::erase_if(violations, [&](const SecurityViolation& violation) { return violation.least <= platform.pod_security; });
    if (!violations.empty()) reported = &node;
    warn_of_violations(*pod, violations, platform.pod_security, findings);
  }
}

}  // namespace pvg

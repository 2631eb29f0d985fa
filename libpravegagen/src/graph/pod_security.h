// The Pod Security Standards, as k8s.io/pod-security-admission checks them for Linux pods in Kubernetes 1.28 to 1.35.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "graph/graph.h"
#include "model/platform.h"
#include "program/render_config_read.h"
#include "value/value.h"

namespace pvg {

inline constexpr std::string_view kAppArmorAnnotation = "container.apparmor.security.beta.kubernetes.io/";

[[nodiscard]] std::string_view level_text(PodSecurity level);

struct SecurityViolation {
  PodSecurity least;        // The strictest level that allows it.
  std::string field;        // Its path in the pod template: "spec.containers[0].securityContext.privileged".
  std::string key;          // The name under which the user sets it: "privileged".
  Value item;               // The container or volume. It is null for the pod's own fields.
  std::string subject;      // "the pod", or `container "bookie"`.
  std::string requirement;  // "must not be privileged".
};

// Returns everything that the restricted level rejects in Kubernetes 1.`minor` or in a later version.
[[nodiscard]] std::vector<SecurityViolation> security_violations(const Value& pod_template, int minor);

// Warns about the pods that the platform's level rejects, unless the RenderConfig waives the lint rule L01 for them.
void check_pod_security(const Graph& graph, const RunConfig& config, const Platform& platform, Diagnostics& diagnostics);

}  // namespace pvg

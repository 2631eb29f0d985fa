// audit_security: security contexts that the API server refuses, or with which no container starts.
#include <algorithm>
#include <array>
#include <string>

#include "graph/audit_pod.h"
#include "resources/component.h"

namespace pvg::detail {

namespace {

constexpr std::array<NumberRange, 3> kAccounts = {{{"runAsUser"}, {"runAsGroup"}, {"fsGroup"}}};

bool is_set_to(const Value& context, std::string_view member, bool wanted) {
  const Value& value = at(context, member);
  return value.kind() == Kind::boolean && value.boolean() == wanted;
}

void audit_profile(const Value& context, std::string_view kind, Findings& findings) {
  const Value& profile = at(context, kind);
  if (!profile.is_map()) return;
  const Value& file = at(profile, "localhostProfile");
  const bool is_local = profile.text_at("type") == "Localhost";
  if (is_local && file.is_null()) {
    findings.refused(profile, {}, "a profile of type Localhost requires localhostProfile",
                     "add localhostProfile with the name of a profile that is installed on the nodes");
  } else if (!is_local && !file.is_null()) {
    findings.refused(file, {}, "localhostProfile is allowed only when the profile type is Localhost",
                     "remove localhostProfile, or set type to Localhost");
  } else if (kind == "seccompProfile" && file.is_string()) {
    if (const auto problem = inner_path_problem(file.string())) findings.refused(file, {}, "the localhostProfile " + *problem);
  }
}

// What a pod's and a container's context have in common.
void audit_context(const Value& context, Findings& findings) {
  if (!context.is_map()) return;
  audit_numbers(context, kAccounts, findings);
  audit_profile(context, "seccompProfile", findings);
  audit_profile(context, "appArmorProfile", findings);
}

void audit_escalation(const Value& context, Findings& findings) {
  if (!is_set_to(context, "allowPrivilegeEscalation", false)) return;
  const std::string hint = "remove this setting, or set allowPrivilegeEscalation to true";
  if (is_set_to(context, "privileged", true)) {
    findings.refused(context, "privileged", "`privileged: true` cannot be combined with `allowPrivilegeEscalation: false`", hint);
  }
  for (const Value& capability : items(at(context, {"capabilities", "add"}))) {
    if (!capability.is_string() || capability.string() != "CAP_SYS_ADMIN") continue;
    findings.refused(capability, {}, "the capability CAP_SYS_ADMIN cannot be combined with `allowPrivilegeEscalation: false`", hint);
  }
}

// A container's own settings win over the pod's.
void audit_root(const Value& own, const Value& of_pod, Findings& findings) {
  const auto effective = [&](std::string_view member) -> const Value& {
    const Value& value = at(own, member);
    return value.is_null() ? at(of_pod, member) : value;
  };
  const Value& user = effective("runAsUser");
  const Value& non_root = effective("runAsNonRoot");
  if (user.kind() != Kind::integer || user.integer() != 0) return;
  if (non_root.kind() != Kind::boolean || !non_root.boolean()) return;
  findings.harm(Code::refused_value, findings.path_to(user.span() == Span{} ? non_root : user),
                "`runAsUser: 0` (root) conflicts with `runAsNonRoot: true`, so the container cannot start",
                "set runAsUser to a non-zero user ID, or set runAsNonRoot to false");
}

const Value& context_of(const kube::OrUser<kube::Container>& container) {
  const auto* ours = std::get_if<kube::Container>(&container);
  return ours != nullptr ? ours->security_context : at(std::get<Value>(container), "securityContext");
}

// The builder mounts /tmp before the overlays run, so only an overlay can cause this.
void audit_writable_tmp(const Value& container, Findings& findings) {
  if (at(container, {"securityContext", "readOnlyRootFilesystem"}) != Value(true)) return;
  if (!is_server_container(container.text_at("name"))) return;
  const auto is_tmp = [](const Value& mount) { return mount.text_at("mountPath") == "/tmp" || mount.text_at("mountPath") == "/tmp/"; };
  if (std::ranges::any_of(items(at(container, "volumeMounts")), is_tmp)) return;
  findings.warning(Code::refused_value, findings.path_to_key("readOnlyRootFilesystem"),
                   "container \"" + std::string(container.text_at("name")) +
                       "\" has a read-only root file system and no volume at /tmp, so the server can fail to start",
                   "mount an emptyDir at /tmp; in hardened mode, enable spec.readOnlyRootFilesystem in the RenderConfig instead");
}

}  // namespace

void audit_security(const kube::PodSpec& pod, Findings& findings) {
  const Value& of_pod = pod.security_context;
  const bool is_pod_ours = is_ours(of_pod);
  if (!is_pod_ours) audit_context(of_pod, findings);
  for (const Value& group : items(at(of_pod, "supplementalGroups"))) {
    if (group.kind() == Kind::integer && group.integer() < 0) findings.refused(group, {}, "a group ID must not be negative");
  }
  for (const auto* containers : {&pod.init_containers, &pod.containers}) {
    for (const auto& container : *containers) {
      if (const auto* written = std::get_if<Value>(&container)) audit_writable_tmp(*written, findings);
      const Value& context = context_of(container);
      if (is_pod_ours && is_ours(context)) continue;
      audit_context(context, findings);
      audit_escalation(context, findings);
      audit_root(context, of_pod, findings);
    }
  }
}

}  // namespace pvg::detail

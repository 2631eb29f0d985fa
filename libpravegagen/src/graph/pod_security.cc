#include "graph/pod_security.h"

#include <algorithm>
#include <array>
#include <span>

namespace pvg {

namespace {

constexpr std::array<std::string_view, 13> kBaselineCapabilities = {"AUDIT_WRITE", "CHOWN",  "DAC_OVERRIDE",     "FOWNER",  "FSETID",
                                                                    "KILL",        "MKNOD",  "NET_BIND_SERVICE", "SETFCAP", "SETGID",
                                                                    "SETPCAP",     "SETUID", "SYS_CHROOT"};
constexpr std::array<std::string_view, 9> kRestrictedVolumes = {
    "configMap", "csi", "downwardAPI", "emptyDir", "ephemeral", "image", "persistentVolumeClaim", "projected", "secret"};
constexpr std::array<std::string_view, 3> kContainerLists = {"initContainers", "containers", "ephemeralContainers"};

// A value that the baseline level allows from Kubernetes 1.`since`.
struct AllowedSince {
  std::string_view value;
  int since = 0;
};
constexpr AllowedSince kSeLinuxTypes[] = {{""}, {"container_t"}, {"container_init_t"}, {"container_kvm_t"}, {"container_engine_t", 31}};
constexpr AllowedSince kSafeSysctls[] = {{"kernel.shm_rmid_forced"},
                                         {"net.ipv4.ip_local_port_range"},
                                         {"net.ipv4.ip_local_reserved_ports"},
                                         {"net.ipv4.ip_unprivileged_port_start"},
                                         {"net.ipv4.ping_group_range"},
                                         {"net.ipv4.tcp_syncookies"},
                                         {"net.ipv4.tcp_fin_timeout", 29},
                                         {"net.ipv4.tcp_keepalive_intvl", 29},
                                         {"net.ipv4.tcp_keepalive_probes", 29},
                                         {"net.ipv4.tcp_keepalive_time", 29},
                                         {"net.ipv4.tcp_rmem", 32},
                                         {"net.ipv4.tcp_wmem", 32}};
// From this version, a pod with `hostUsers: false` may run as root inside its user namespace.
constexpr int kUserNamespacesSince = 35;

bool is_true(const Value& value) { return value.kind() == Kind::boolean && value.boolean(); }
bool is_false(const Value& value) { return value.kind() == Kind::boolean && !value.boolean(); }

template <typename List>
bool is_one_of(std::string_view text, const List& list) {
  return std::find(list.begin(), list.end(), text) != list.end();
}

class Judge {
 public:
  Judge(const Value& pod_template, int minor)
      : annotations_(at(pod_template, {"metadata", "annotations"})),
        pod_(at(pod_template, "spec")),
        pod_context_(at(pod_, "securityContext")),
        minor_(minor),
        has_user_namespace_(minor >= kUserNamespacesSince && is_false(at(pod_, "hostUsers"))) {}

  std::vector<SecurityViolation> take() {
    pod();
    for (std::size_t i = 0; i < items(at(pod_, "volumes")).size(); ++i) volume(at(pod_, "volumes").items()[i], i);
    for (const std::string_view list : kContainerLists) {
      const Value::List& containers = items(at(pod_, list));
      for (std::size_t i = 0; i < containers.size(); ++i)
        container(containers[i], "spec." + std::string(list) + "[" + std::to_string(i) + "]");
    }
    return std::move(found_);
  }

 private:
  void add(PodSecurity least, const std::string& field, std::string requirement) {
    const std::string path = field.ends_with(".type") ? field.substr(0, field.rfind('.')) : field;
    found_.push_back({least, field, path.substr(path.rfind('.') + 1), item_, subject_, std::move(requirement)});
  }

  void allow(std::string_view value, std::span<const AllowedSince> allowed, const std::string& field, const std::string& requirement) {
    const auto known = std::ranges::find(allowed, value, &AllowedSince::value);
    if (known == allowed.end()) return add(PodSecurity::privileged, field, requirement);
    if (known->since > minor_)
      add(PodSecurity::privileged, field,
          requirement + " (allowed if kubernetesVersion is 1." + std::to_string(known->since) + " or later)");
  }

  void pod() {
    for (const std::string key : {"hostNetwork", "hostPID", "hostIPC"}) {
      if (is_true(at(pod_, key))) add(PodSecurity::privileged, "spec." + key, "must not enable " + key);
    }
    context(pod_context_, "spec.securityContext");
    for (const Value& sysctl : items(at(pod_context_, "sysctls"))) {
      allow(sysctl.text_at("name"), kSafeSysctls, "spec.securityContext.sysctls",
            "must not set the sysctl " + std::string(sysctl.text_at("name")));
    }
    if (is_false(at(pod_context_, "runAsNonRoot")) && !has_user_namespace_) {
      add(PodSecurity::baseline, "spec.securityContext.runAsNonRoot", "must not set `runAsNonRoot: false`");
    }
    for (const Member& annotation : members(annotations_)) {
      if (!annotation.key.starts_with(kAppArmorAnnotation) || !annotation.value.is_string()) continue;
      const std::string& profile = annotation.value.string();
      if (profile.empty() || profile == "runtime/default" || profile.starts_with("localhost/")) continue;
      add(PodSecurity::privileged, "metadata.annotations", "must not use the AppArmor profile " + profile);
      found_.back().key = annotation.key;
    }
  }

  // Checks the fields that the security contexts of a pod and of a container have in common.
  void context(const Value& context, const std::string& path) {
    const Value& se_linux = at(context, "seLinuxOptions");
    allow(se_linux.text_at("type"), kSeLinuxTypes, path + ".seLinuxOptions.type", "must not use a custom SELinux type");
    for (const std::string key : {"user", "role"}) {
      if (!se_linux.text_at(key).empty()) add(PodSecurity::privileged, path + ".seLinuxOptions." + key, "must not set an SELinux " + key);
    }
    if (at(context, "seccompProfile").text_at("type") == "Unconfined") {
      add(PodSecurity::privileged, path + ".seccompProfile.type", "must not use the Unconfined seccomp profile");
    }
    if (at(context, "appArmorProfile").text_at("type") == "Unconfined") {
      add(PodSecurity::privileged, path + ".appArmorProfile.type", "must not use the Unconfined AppArmor profile");
    }
    if (is_true(at(context, {"windowsOptions", "hostProcess"}))) {
      add(PodSecurity::privileged, path + ".windowsOptions.hostProcess", "must not run as a Windows HostProcess");
    }
    if (at(context, "runAsUser") == Value(0) && !has_user_namespace_)
      add(PodSecurity::baseline, path + ".runAsUser", "must not run as root (user 0)");
  }

  void volume(const Value& volume, std::size_t index) {
    item_ = volume;
    for (const Member& member : members(volume)) {
      if (member.key == "name" || is_one_of(member.key, kRestrictedVolumes)) continue;
      const PodSecurity least = member.key == "hostPath" ? PodSecurity::privileged : PodSecurity::baseline;
      add(least, "spec.volumes[" + std::to_string(index) + "]." + member.key, "must not use a volume of type " + member.key);
    }
  }

  void container(const Value& container, const std::string& path) {
    item_ = container;
    subject_ = "container \"" + std::string(container.text_at("name")) + "\"";
    const Value& own = at(container, "securityContext");
    const std::string inside = path + ".securityContext";
    context(own, inside);
    if (is_true(at(own, "privileged"))) add(PodSecurity::privileged, inside + ".privileged", "must not be privileged");
    if (const std::string_view mount = own.text_at("procMount"); !mount.empty() && mount != "Default") {
      add(has_user_namespace_ ? PodSecurity::baseline : PodSecurity::privileged, inside + ".procMount", "must use the Default procMount");
    }
    host_ports(at(container, "ports"), path);
    for (const char* probe : {"livenessProbe", "readinessProbe", "startupProbe"}) handler(at(container, probe), path + "." + probe);
    for (const Member& hook : members(at(container, "lifecycle"))) handler(hook.value, path + ".lifecycle." + hook.key);
    capabilities(at(own, "capabilities"), inside);
    if (!is_false(at(own, "allowPrivilegeEscalation"))) {
      add(PodSecurity::baseline, inside + ".allowPrivilegeEscalation", "must set `allowPrivilegeEscalation: false`");
    }
    const Value& mine = at(own, "runAsNonRoot");
    if (!is_true(mine.is_null() ? at(pod_context_, "runAsNonRoot") : mine) && !has_user_namespace_) {
      add(PodSecurity::baseline, inside + ".runAsNonRoot", "must set `runAsNonRoot: true`");
    }
    const Value& profile = at(own, "seccompProfile").is_null() ? at(pod_context_, "seccompProfile") : at(own, "seccompProfile");
    if (profile.text_at("type").empty()) {
      add(PodSecurity::baseline, inside + ".seccompProfile.type", "must use the RuntimeDefault or Localhost seccomp profile");
    }
  }

  // Kubernetes 1.34 and later reject a probe or lifecycle hook that connects to another host.
  void handler(const Value& action, const std::string& path) {
    for (const char* kind : {"httpGet", "tcpSocket"}) {
      if (!at(action, kind).text_at("host").empty())
        add(PodSecurity::privileged, path + "." + kind + ".host", "must not set a host in a probe or lifecycle hook");
    }
  }

  void host_ports(const Value& ports, const std::string& path) {
    for (std::size_t i = 0; i < items(ports).size(); ++i) {
      const Value& port = at(ports.items()[i], "hostPort");
      if (port.kind() != Kind::integer || port.integer() == 0) continue;
      add(PodSecurity::privileged, path + ".ports[" + std::to_string(i) + "].hostPort", "must not use a hostPort");
    }
  }

  void capabilities(const Value& capabilities, const std::string& path) {
    const Value::List& dropped = items(at(capabilities, "drop"));
    if (std::find(dropped.begin(), dropped.end(), Value("ALL")) == dropped.end()) {
      add(PodSecurity::baseline, path + ".capabilities.drop", "must set `capabilities.drop: [ALL]`");
    }
    for (const Value& one : items(at(capabilities, "add"))) {
      if (!one.is_string() || one.string() == "NET_BIND_SERVICE") continue;
      const bool usual = is_one_of(one.string(), kBaselineCapabilities);
      add(usual ? PodSecurity::baseline : PodSecurity::privileged, path + ".capabilities.add",
          "must not add the capability " + one.string());
    }
  }

  const Value& annotations_;
  const Value& pod_;
  const Value& pod_context_;
  int minor_;
  bool has_user_namespace_;
  Value item_;
  std::string subject_ = "the pod";  // The pod's own fields are checked first, then each container.
  std::vector<SecurityViolation> found_;
};

}  // namespace

std::string_view level_text(PodSecurity level) {
  switch (level) {
    case PodSecurity::restricted: return "restricted";
    case PodSecurity::baseline: return "baseline";
    case PodSecurity::privileged: return "privileged";
  }
  return {};
}

std::vector<SecurityViolation> security_violations(const Value& pod_template, int minor) { return Judge(pod_template, minor).take(); }

}  // namespace pvg

#include "model/job_pod.h"

#include <algorithm>
#include <array>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "model/container_references.h"
#include "model/placement.h"
#include "model/security.h"
#include "resources/component.h"
#include "text/trim.h"

namespace pvg {

namespace {

using placement::object_at;

// Services, PodDisruptionBudgets and NetworkPolicies select the servers by these labels.
constexpr std::array<std::string_view, 5> kSelectorLabels = {"app", "bookkeeper_cluster", "component", "kind", "pravega_cluster"};
constexpr std::array<std::string_view, 3> kJobIdentityLabels = {"app.kubernetes.io/component", "app.kubernetes.io/instance",
                                                                "app.kubernetes.io/managed-by"};
constexpr std::string_view kIstioInjectKey = "sidecar.istio.io/inject";
// These keys refer to the server's configuration, volumes, containers or ports. Dapr injects a sidecar.
constexpr std::array<std::string_view, 5> kServerOnlyPrefixes = {"cluster-autoscaler.kubernetes.io/", "dapr.io/", "kubectl.kubernetes.io/",
                                                                 "pravegagen.io/", "prometheus.io/"};

// Kubernetes stops a native sidecar when the other containers have exited. Any other sidecar keeps a Job from completing.
bool uses_native_sidecar(const Value& annotations) {
  return std::ranges::any_of(members(annotations), [](const Member& one) {
    return (one.key == "sidecar.istio.io/nativeSidecar" || one.key.ends_with("linkerd.io/proxy-enable-native-sidecar")) &&
           one.value == Value("true");
  });
}

bool is_of_mesh(const Member& entry) { return entry.key.contains("istio.io/") || entry.key.contains("linkerd.io/"); }

// Whether the label or annotation configures a webhook that adds a sidecar or an agent to the pod.
bool is_for_injection(const Member& entry) {
  constexpr std::array<std::string_view, 3> kPrefixes = {"admission.datadoghq.com/", "agent.datadoghq.com/", "telegraf.influxdata.com/"};
  const std::string key = lower_case(entry.key);
  // Istio, Linkerd, Kuma, Consul, Vault, App Mesh and OpenTelemetry all use the first word. A mesh uses the second for mere settings.
  return key.contains("inject") || (key.contains("sidecar") && !is_of_mesh(entry)) ||
         std::ranges::any_of(kPrefixes, [&](std::string_view prefix) { return key.starts_with(prefix); });
}

bool is_inherited_by_job(const Member& entry, bool stays_in_mesh) {
  if (std::ranges::any_of(kServerOnlyPrefixes, [&](std::string_view prefix) { return entry.key.starts_with(prefix); })) return false;
  const bool opts_out = entry.value == Value("false") || entry.value == Value("disabled");
  return !is_for_injection(entry) || opts_out || (stays_in_mesh && is_of_mesh(entry));
}

// Whether a label selector anywhere in these scheduling rules matches pods by this key.
bool selects_by_label(const Value& rules, std::string_view key) {
  const bool requires_key = rules.text_at("operator") == "In" || rules.text_at("operator") == "Exists";
  if (at(rules, "matchLabels").find(key) != nullptr || (requires_key && rules.text_at("key") == key)) return true;
  return std::ranges::any_of(items(rules), [&](const Value& item) { return selects_by_label(item, key); }) ||
         std::ranges::any_of(members(rules), [&](const Member& member) { return selects_by_label(member.value, key); });
}

// A Job with such a label would count as a server. The servers' anti-affinity would then keep it off their nodes.
bool identifies_servers(const Value& server_spec, std::string_view key) {
  return std::ranges::count(kSelectorLabels, key) > 0 || selects_by_label(at(server_spec, {"affinity", "podAntiAffinity"}), key) ||
         selects_by_label(at(server_spec, "topologySpreadConstraints"), key);
}

Value job_pod_metadata(const Value& server, const Value& server_spec, JobRole role, const Value& own_labels) {
  const bool stays_in_mesh = role == JobRole::daemon || uses_native_sidecar(at(server, "annotations"));
  const auto is_inherited = [&](const Member& entry) {
    const bool suits_daemon = is_for_injection(entry) || entry.key.starts_with("prometheus.io/");
    return (role == JobRole::daemon && suits_daemon) || is_inherited_by_job(entry, stays_in_mesh);
  };
  Value labels;
  Value annotations;
  for (const Member& label : members(at(server, "labels"))) {
    if (is_inherited(label) && !identifies_servers(server_spec, label.key)) labels.set(label.key, label.value);
  }
  for (const Member& annotation : members(at(server, "annotations"))) {
    if (is_inherited(annotation)) annotations.set(annotation.key, annotation.value);
  }
  for (const Member& label : members(own_labels)) labels.set(label.key, label.value);
  if (role != JobRole::daemon) labels.set(kNotBackedUpLabel, "true");
  if (!stays_in_mesh) {
    labels.set(kIstioInjectKey, "false");
    annotations.set("linkerd.io/inject", "disabled");
  }
  return Value::map({{"annotations", std::move(annotations)}, {"labels", std::move(labels)}});
}

// A Job needs the node pool and the architecture of the server. It must not depend on a single zone, which may be unavailable.
Value job_node_affinity(Value nodes) {
  if (items(at(nodes, {placement::kRequiredRules, "nodeSelectorTerms"})).empty()) return nodes;
  for (Value& term : nodes.find(placement::kRequiredRules)->find("nodeSelectorTerms")->items()) {
    if (items(at(term, "matchExpressions")).empty()) continue;
    Value::List& expressions = term.find("matchExpressions")->items();
    erase_if(expressions, [](const Value& one) {
      return one.text_at("key") == placement::kZoneLabel && one.text_at("operator") == "In" && items(at(one, "values")).size() == 1;
    });
    if (!expressions.empty() || !at(term, "matchFields").empty()) continue;
    nodes.erase(placement::kRequiredRules);  // This term now matches every node.
    break;
  }
  return nodes;
}

void copy_members_except(const Value& from, std::initializer_list<std::string_view> skipped, Value& to) {
  for (const Member& member : members(from)) {
    if (std::ranges::count(skipped, member.key) == 0) to.set(member.key, member.value);
  }
}

std::vector<std::string> container_names(const Value& spec, std::string_view list) {
  std::vector<std::string> out;
  for (const Value& container : items(at(spec, list))) out.emplace_back(container.text_at("name"));
  return out;
}

// The names of all containers of a pod must differ, and the user's init container can have the name of the Job's container.
void rename_init_container(const std::string& name, Value& pod) {
  const std::vector<std::string> names = container_names(at(pod, "spec"), "initContainers");
  const auto same = std::ranges::find(names, name);
  if (same == names.end()) return;
  std::string unused = name;
  while (std::ranges::count(names, unused) > 0) unused += "-init";
  pod.find("spec")->find("initContainers")->items()[static_cast<std::size_t>(same - names.begin())].set("name", unused);
  rename_container_references(name, unused, pod);
}

// The copy has renamed the server's container, and it lacks the sidecars, including those that a webhook injects.
void update_container_references(const Value& server_spec, std::string_view server, const std::string& own, Value& pod) {
  std::vector<std::string> dropped = container_names(server_spec, "containers");
  for (std::string& name : container_names(server_spec, "initContainers")) dropped.push_back(std::move(name));
  for (const Value* reference : resource_references(server_spec)) dropped.emplace_back(reference->text_at("containerName"));
  for (const Member& annotation : members(at(pod, {"metadata", "annotations"}))) dropped.emplace_back(annotated_container(annotation.key));
  for (const std::string& kept : container_names(at(pod, "spec"), "initContainers")) std::erase(dropped, kept);
  std::erase(dropped, server);
  for (const std::string& name : dropped) remove_container_references(name, pod);
  rename_init_container(own, pod);
  rename_container_references(server, own, pod);
}

}  // namespace

Value job_pod(const Value& server_template, JobRole role, const Value& container, const Value& labels) {
  const Value& server_spec = at(server_template, "spec");
  const Value::List& containers = items(at(server_spec, "containers"));
  const auto found = std::ranges::find_if(containers, [](const Value& one) { return is_server_container(one.text_at("name")); });
  const Value server = found == containers.end() ? Value() : *found;

  Value spec;
  if (role != JobRole::daemon) spec.set("restartPolicy", "Never");
  // On the host network, NetworkPolicies could not admit the pod by its labels, and its ports would conflict with those of a server.
  copy_members_except(server_spec,
                      {"affinity", "containers", "hostNetwork", "hostname", "readinessGates", "restartPolicy", "setHostnameAsFQDN",
                       "subdomain", "terminationGracePeriodSeconds", "topologySpreadConstraints"},
                      spec);
  if (Value nodes = job_node_affinity(at(server_spec, {"affinity", "nodeAffinity"})); !nodes.empty()) {
    spec.set("affinity", Value::map({{"nodeAffinity", std::move(nodes)}}));
  }
  Value own;
  if (role != JobRole::client) {
    copy_members_except(server, {"args", "lifecycle", "livenessProbe", "ports", "readinessProbe", "startupProbe"}, own);
  } else {
    for (const char* field : {"initContainers", "resourceClaims", "resources", "volumes"}) spec.erase(field);
    spec.set("automountServiceAccountToken", false);
    for (const char* field : {"image", "imagePullPolicy", "securityContext"}) {
      if (const Value* value = server.find(field)) own.set(field, *value);
    }
  }
  copy_members_except(container, {}, own);
  spec.set("containers", Value::list({std::move(own)}));
  security::mount_tmp({container.text_at("name")}, spec);

  Value pod =
      Value::map({{"metadata", job_pod_metadata(at(server_template, "metadata"), server_spec, role, labels)}, {"spec", std::move(spec)}});
  update_container_references(server_spec, server.text_at("name"), std::string(container.text_at("name")), pod);
  return pod;
}

void add_common_metadata(const Platform& platform, Value& object) {
  // Selectors and the ownership rule would treat a Job with these labels as a server, or as a rendered object.
  const auto is_reserved = [](std::string_view key) {
    return key == "app.kubernetes.io/name" || std::ranges::count(kSelectorLabels, key) > 0;
  };
  const auto offer = [&](std::string_view kind, std::string_view key, const std::string& value) {
    if (at(object, {"metadata", kind, key}).is_null()) object_at(object_at(object, "metadata"), kind).set(key, value);
  };
  for (const auto& [key, value] : platform.common_labels) {
    if (!is_reserved(key)) offer("labels", key, value);
  }
  for (const auto& [key, value] : platform.common_annotations) offer("annotations", key, value);
}

void add_shared_settings(const Platform& platform, JobRole role, Value& job) {
  add_common_metadata(platform, job);
  if (!platform.job_metadata.is_null()) add_job_metadata(platform.job_metadata, role, object_at(object_at(job, "spec"), "template"));
}

void add_job_metadata(const Value& metadata, JobRole role, Value& job_template) {
  // Istio ignores this annotation if the pod also has the label.
  if (at(metadata, {"annotations", kIstioInjectKey}) == Value("true")) {
    object_at(object_at(job_template, "metadata"), "labels").erase(kIstioInjectKey);
  }
  for (const Member& kind : members(metadata)) {
    if (kind.key == "resources") {
      // A copy of a server runs with that server's heap size, so it keeps the server's resources.
      if (role == JobRole::client) object_at(job_template, "spec").find("containers")->items().front().set(kind.key, kind.value);
      continue;
    }
    for (const Member& entry : members(kind.value)) {
      if (kind.key == "labels" && std::ranges::count(kJobIdentityLabels, entry.key) > 0) continue;
      object_at(object_at(job_template, "metadata"), kind.key).set(entry.key, entry.value);
    }
  }
}

}  // namespace pvg

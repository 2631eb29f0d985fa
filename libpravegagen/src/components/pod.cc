#include "components/pod.h"

#include <algorithm>

#include "kubernetes/encode.h"
#include "model/labels.h"
#include "model/placement.h"
#include "model/security.h"
#include "schema/strategic_merge.h"
#include "text/trim.h"

namespace pvg::build {

// Of a pod: its lists begin with room for them.
constexpr std::size_t kUsualVolumes = 6;

kube::ObjectMeta metadata(std::string_view name, const WorkloadModel& workload, const TextMap& labels, const TextMap& annotations) {
  return {std::string(name), workload.namespace_, {}, labels, annotations};
}

kube::EnvVar text_env(std::string_view name, std::string_view value) { return {std::string(name), std::string(value), {}, {}, {}, {}}; }

kube::EnvVar field_env(std::string_view name, std::string_view field_path, std::string_view version) {
  return {std::string(name), {}, std::string(field_path), std::string(version), {}, {}};
}

kube::EnvVar secret_env(std::string_view name, std::string_view secret, std::string_view key, bool is_optional) {
  return {std::string(name), {}, {}, {}, std::string(secret), std::string(key), is_optional};
}

kube::VolumeMount mount(std::string_view volume, std::string_view path, std::string_view sub_path) {
  return {std::string(volume), std::string(path), std::string(sub_path), false};
}

kube::Container plain_container(std::string_view name, const WorkloadModel& workload, kube::Command command, const Value& resources) {
  kube::Container out;
  out.name = name;
  out.image = workload.image.reference;
  out.image_pull_policy = workload.image.pull_policy;
  out.command = std::move(command);
  out.resources = resources;
  out.security_context = workload.pass_through.container_security_context;
  return out;
}

kube::Container container(std::string_view name, const WorkloadModel& workload) {
  kube::Container out = plain_container(name, workload, workload.command, workload.pass_through.resources);
  out.pre_stop = workload.pre_stop;
  out.startup_probe = workload.startup;
  out.readiness_probe = workload.readiness;
  out.liveness_probe = workload.liveness;
  out.volume_mounts.reserve(kUsualVolumes);
  for (const EnvModel& env : workload.env) out.env.emplace_back(text_env(env.name, env.value));
  return out;
}

void mount_scratch(const WorkloadModel& workload, kube::PodSpec& pod, kube::Container& container) {
  for (const ScratchModel& scratch : workload.scratch) {
    Value settings;
    if (!scratch.medium.empty()) settings.set("medium", scratch.medium);
    if (!scratch.size_limit.empty()) settings.set("sizeLimit", scratch.size_limit);
    pod.volumes.emplace_back(kube::Volume{scratch.volume, kube::EmptyDirSource{std::move(settings)}});
    container.volume_mounts.emplace_back(mount(scratch.volume, scratch.mount_path));
  }
}

void add_secret_properties(const WorkloadModel& workload, kube::PodSpec& pod, kube::Container& container) {
  if (!workload.secret_properties) return;
  const SecretPropertiesModel& model = *workload.secret_properties;
  kube::Container writer = plain_container(model.container, workload, kube::shell(model.script), model.resources);
  for (std::size_t i = 0; i < model.properties.size(); ++i) {
    const SecretProperty& property = model.properties[i];
    if (property.secret.empty()) continue;
    const bool has_lines = !property.line.key.empty();
    writer.env.emplace_back(secret_env("SECRET_" + std::to_string(i), property.secret, property.key, has_lines));
    if (has_lines) writer.env.emplace_back(secret_env("LINES_" + std::to_string(i), property.secret, property.line.key, true));
  }
  writer.volume_mounts.emplace_back(mount(model.volume, model.mount_path));
  pod.init_containers.insert(pod.init_containers.begin(), std::move(writer));
  pod.volumes.emplace_back(kube::Volume{model.volume, kube::EmptyDirSource{Value::map({{"medium", "Memory"}, {"sizeLimit", "1Mi"}})}});
  kube::VolumeMount mounted = mount(model.volume, model.mount_path);
  mounted.read_only = true;
  container.volume_mounts.emplace_back(std::move(mounted));
  container.env.emplace_back(text_env("JDK_JAVA_OPTIONS", "@" + model.file));
}

void add_plugins(const PluginsModel& plugins, const WorkloadModel& workload, kube::PodSpec& pod, kube::Container& server) {
  Value settings;
  if (!plugins.size_limit.empty()) settings.set("sizeLimit", plugins.size_limit);
  pod.volumes.emplace_back(kube::Volume{plugins.volume, kube::EmptyDirSource{std::move(settings)}});
  server.volume_mounts.emplace_back(mount(plugins.volume, plugins.mount_path));
  if (!plugins.also_mounted_at.empty()) {
    server.volume_mounts.emplace_back(mount(plugins.volume, plugins.also_mounted_at));
  }
  for (const PluginCopy& copy : plugins.copies) {
    kube::Container container = plain_container(copy.container, workload, copy.command, plugins.resources);
    container.image = copy.image;
    container.image_pull_policy = plugins.pull_policy;
    container.args = copy.args;
    container.security_context = plugins.security_context;  // pravega-operator sets none.
    container.volume_mounts.emplace_back(mount(plugins.volume, copy.mount_path));
    pod.init_containers.emplace_back(std::move(container));
  }
}

Value container_ports(std::initializer_list<std::pair<std::string_view, std::int32_t>> ports) {
  Value::List list;
  for (const auto& [name, number] : ports) {
    list.push_back(Value::map({{"containerPort", number}, {"name", name}}));
  }
  return Value(std::move(list));
}

std::vector<kube::EnvFrom> env_from(const std::vector<EnvSourceModel>& sources) {
  std::vector<kube::EnvFrom> out;
  for (const EnvSourceModel& source : sources) {
    if (source.source == EnvSourceModel::Source::config_map) {
      out.push_back({source.name, "", source.prefix});
    } else {
      out.push_back({"", source.name, source.prefix});
    }
  }
  return out;
}

kube::Volume volume(const TextVolume& model) {
  switch (model.source) {
    case TextVolume::Source::host_path: return {model.name, kube::HostPathSource{model.mount_path}};
    case TextVolume::Source::config_map: return {model.name, kube::ConfigMapSource{model.name, {}, {}}};
    case TextVolume::Source::empty_dir: break;
  }
  return {model.name, kube::EmptyDirSource{}};
}

std::vector<kube::ClaimTemplate> claim_templates(const std::vector<ClaimModel>& claims) {
  std::vector<kube::ClaimTemplate> out;
  out.reserve(claims.size());
  for (const ClaimModel& claim : claims) {
    out.push_back({{claim.name, claim.namespace_, "", claim.labels, claim.annotations}, claim.spec, claim.typed});
  }
  return out;
}

kube::Service external_service(const ExternalServiceModel& model, std::string_view port_name, const WorkloadModel& workload) {
  kube::Service service;
  service.metadata = metadata(model.name, workload, workload.labels.object, model.annotations);
  service.type = model.type;
  service.external_traffic_policy = model.traffic_policy;
  service.load_balancer_ip = model.load_balancer_ip;
  service.load_balancer_class = model.load_balancer_class;
  service.load_balancer_source_ranges = model.source_ranges;
  service.ports.push_back({std::string(port_name), model.port, "TCP", model.target_port, model.node_port});
  if (model.publishes_not_ready) service.publish_not_ready_addresses = true;
  service.selector = labels::one_pod(model.pod_name);
  service.selector.merge(model.selector);
  return service;
}

std::optional<kube::IntOrString> target_port(std::string_view name) {
  if (name.empty()) return std::nullopt;
  return std::string(name);
}

void mount_files(const FilesModel& files, kube::PodSpec& pod, kube::Container& container) {
  pod.volumes.emplace_back(kube::Volume{files.volume, kube::ConfigMapSource{files.config_map, {}, files.mode}});
  kube::VolumeMount mounted = mount(files.volume, files.mount_path, files.sub_path);
  mounted.read_only = true;
  container.volume_mounts.emplace_back(std::move(mounted));
}

void append_mounts(const std::vector<MountModel>& mounts, kube::Container& container) {
  for (const MountModel& mount : mounts) {
    container.volume_mounts.emplace_back(build::mount(mount.volume, mount.path, mount.sub_path));
  }
}

namespace {

std::vector<kube::KeyToPath> items(const std::vector<SecretFile>& files) {
  std::vector<kube::KeyToPath> out;
  for (const SecretFile& file : files) out.push_back({file.key, file.path});
  return out;
}

}  // namespace

void mount_secrets(const std::vector<SecretMount>& secrets, kube::PodSpec& pod, kube::Container& container) {
  for (const SecretMount& secret : secrets) {
    kube::SecretSource source{secret.secret, items(secret.files), {}, secret.is_optional};
    if (secret.second_secret.empty()) {
      pod.volumes.emplace_back(kube::Volume{secret.volume, std::move(source)});
    } else {
      kube::ProjectedSource both{{std::move(source), {secret.second_secret, items(secret.second_files), {}}}};
      pod.volumes.emplace_back(kube::Volume{secret.volume, std::move(both)});
    }
    container.volume_mounts.emplace_back(mount(secret.volume, secret.mount_path));
  }
}

bool is_generated_init_container(const WorkloadModel& workload, std::string_view name) {
  return std::ranges::count(workload.preparations, name, &PreparationModel::container) > 0 ||
         (workload.secret_properties && workload.secret_properties->container == name);
}

kube::PodTemplate pod(const WorkloadModel& workload) {
  const PodPassThrough& user = workload.pass_through;
  kube::PodTemplate out;
  out.metadata.labels = workload.labels.pod;
  out.metadata.annotations = workload.pod_annotations;
  out.spec.volumes.reserve(kUsualVolumes);
  for (const PreparationModel& model : workload.preparations) {
    kube::Container preparation = plain_container(model.container, workload, model.command, model.resources);
    preparation.args = model.args;
    preparation.volume_mounts.emplace_back(mount(model.volume, model.mount_path));
    out.spec.init_containers.emplace_back(std::move(preparation));
  }
  append_user(out.spec.init_containers, user.init_containers);
  out.spec.automount_service_account_token = workload.automount_token;
  out.spec.enable_service_links = workload.service_links;
  out.spec.termination_grace_period_seconds = workload.termination_grace_period_seconds;
  out.spec.priority_class_name = workload.priority_class;
  out.spec.image_pull_secrets = workload.image_pull_secrets;
  out.spec.service_account_name = workload.service_account;
  out.spec.affinity = user.affinity;
  out.spec.node_selector = user.node_selector;
  out.spec.security_context = user.pod_security_context;
  out.spec.tolerations = user.tolerations;
  out.spec.topology_spread_constraints = user.topology_spread_constraints;
  return out;
}

namespace {

constexpr std::string_view kDisposableVolumesAnnotation = "cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes";

// The server and, with the RenderConfig setting, the user's containers get a writable /tmp. The generated init containers do not write
// there, and the volume would hide files that a plugin image keeps in /tmp.
std::vector<std::string_view> containers_with_tmp(const WorkloadModel& workload, const kube::PodSpec& generated, const Value& merged) {
  const auto generated_names = [](const std::vector<kube::OrUser<kube::Container>>& list) {
    std::vector<std::string_view> out;
    for (const auto& one : list) {
      if (const auto* container = std::get_if<kube::Container>(&one)) out.emplace_back(container->name);
    }
    return out;
  };
  std::vector<std::string_view> out = generated_names(generated.containers);
  if (!workload.read_only_root) return out;
  const std::vector<std::string_view> preparations = generated_names(generated.init_containers);
  for (const char* list : {"initContainers", "containers"}) {
    for (const Value& container : items(at(merged, list))) {
      const std::string_view name = container.text_at("name");
      if (std::ranges::count(preparations, name) == 0 && !is_generated_init_container(workload, name)) out.push_back(name);
    }
  }
  return out;
}

// Returns the disposable volumes of the final pod. The user's template may have replaced or removed some of them.
std::vector<std::string> finish_pod_spec(const WorkloadModel& workload, const kube::PodSpec& generated, Value& spec) {
  if (workload.read_only_root) security::make_root_read_only(spec);
  const Value before = spec;  // The container names refer to this copy while the pod changes.
  const std::string tmp = security::mount_tmp(containers_with_tmp(workload, generated, before), spec);
  std::vector<std::string> disposable;
  for (const Value& volume : items(at(spec, "volumes"))) {
    const std::string_view name = volume.text_at("name");
    if (volume.find("emptyDir") != nullptr && (name == tmp || std::ranges::count(workload.disposable_volumes, name) > 0)) {
      disposable.emplace_back(name);
    }
  }
  return disposable;
}

}  // namespace

void finish_pod(const WorkloadModel& workload, kube::PodTemplate& pod) {
  using placement::object_at;
  if (pod.merged.is_null() && workload.pod_patch.is_null() && !workload.read_only_root) {
    if (!workload.disposable_volumes.empty()) {
      pod.metadata.annotations.emplace(kDisposableVolumesAnnotation, join(workload.disposable_volumes, ","));
    }
  } else {
    if (pod.merged.is_null()) pod.merged = kube::pod_template_value(pod);
    if (!workload.pod_patch.is_null()) pod.merged = strategic_merge(std::move(pod.merged), workload.pod_patch, "PodTemplateSpec");
    const std::vector<std::string> disposable = finish_pod_spec(workload, pod.spec, object_at(pod.merged, "spec"));
    if (!disposable.empty() && at(pod.merged, {"metadata", "annotations", kDisposableVolumesAnnotation}).is_null()) {
      object_at(object_at(pod.merged, "metadata"), "annotations").set(kDisposableVolumesAnnotation, join(disposable, ","));
    }
  }
  // Node affinity is added last, because a patch replaces its lists entirely.
  const auto affinity = [&]() -> Value& {
    return pod.merged.is_null() ? pod.spec.affinity : object_at(object_at(pod.merged, "spec"), "affinity");
  };
  if (workload.prefers_amd64) placement::prefer_amd64(affinity());
  if (!workload.zone.empty()) placement::require_zone(workload.zone, affinity());
}

kube::StatefulSet stateful_set(const WorkloadModel& workload, std::string_view service, kube::PodTemplate&& pod) {
  kube::StatefulSet out;
  out.metadata = metadata(workload.name, workload, workload.labels.object, workload.object_annotations);
  out.service_name = service;
  if (!workload.autoscaler) out.replicas = workload.replicas;
  out.pod_management_policy = workload.pod_management_policy;
  out.update_strategy = workload.update_strategy;
  out.partition = workload.partition;
  out.min_ready_seconds = workload.min_ready_seconds;
  out.claims_when_deleted = workload.claims_when_deleted;
  out.claims_when_scaled = workload.claims_when_scaled;
  out.selector = workload.labels.selector;
  out.pod = std::move(pod);
  finish_pod(workload, out.pod);
  return out;
}

void add_account(const WorkloadModel& workload, Component component, Graph& graph) {
  if (!workload.makes_account) return;
  const ServiceAccountModel& account = *workload.makes_account;
  graph.add(component, Role::service_account, workload.origin,
            kube::ServiceAccount{metadata(account.name, workload, account.labels, account.annotations), account.image_pull_secrets,
                                 account.automount_token});
}

kube::ConfigMap config_map(const ConfigModel& config, const WorkloadModel& workload) {
  return {metadata(config.name, workload, config.labels), config.data};
}

void add_variables(const WorkloadModel& workload, Component component, Graph& graph) {
  if (workload.variables) graph.add(component, Role::variables, workload.origin, config_map(*workload.variables, workload));
}

kube::PodDisruptionBudget disruption_budget(const WorkloadModel& workload) {
  const BudgetModel& budget = workload.budget;
  return {metadata(budget.name, workload, budget.labels), budget.max_unavailable, budget.unhealthy_pod_eviction_policy,
          workload.labels.target};
}

}  // namespace pvg::build

#include "components/components.h"
#include "components/pod.h"
#include "resources/object_names.h"

namespace pvg {

namespace {

constexpr std::string_view kDataVolume = "data";
constexpr std::string_view kConfigVolume = "conf";

// zookeeper-operator pkg/zk/generators.go makeZkPodSpec: the user's mounts come before the generated ones.
kube::Container zookeeper_container(const ZookeeperModel& model, kube::PodSpec& pod) {
  const PodPassThrough& user = model.workload.pass_through;
  kube::Container container = build::container(names::kZookeeperContainer, model.workload);
  container.command = model.command;
  container.ports = model.ports;
  container.env.insert(container.env.begin(), build::field_env("ENVOY_SIDECAR_STATUS", "metadata.annotations['sidecar.istio.io/status']"));
  build::append_user(container.env, user.extra_env);
  build::append_user(container.volume_mounts, user.extra_mounts);
  container.volume_mounts.emplace_back(build::mount(kDataVolume, "/data"));
  if (model.log_claim) container.volume_mounts.emplace_back(build::mount(model.log_claim->name, model.log_directory));
  container.volume_mounts.emplace_back(build::mount(kConfigVolume, "/conf"));
  build::add_secret_properties(model.workload, pod, container);
  build::mount_scratch(model.workload, pod, container);
  build::mount_secrets(model.secrets, pod, container);
  container.working_dir = model.working_dir;
  return container;
}

kube::PodTemplate zookeeper_pod(const ZookeeperModel& model) {
  const PodPassThrough& user = model.workload.pass_through;
  kube::PodTemplate pod = build::pod(model.workload);
  pod.metadata.generate_name = model.pod_generate_name;
  if (model.sidecars_first) build::append_user(pod.spec.containers, user.extra_containers);
  build::append_user(pod.spec.volumes, user.extra_volumes);
  if (!model.claim) {
    pod.spec.volumes.emplace_back(kube::Volume{std::string(kDataVolume), kube::EmptyDirSource{model.empty_dir}});
  }
  pod.spec.volumes.emplace_back(kube::Volume{std::string(kConfigVolume), kube::ConfigMapSource{model.config.name, {}, {}}});
  pod.spec.containers.emplace_back(zookeeper_container(model, pod.spec));
  if (!model.sidecars_first) build::append_user(pod.spec.containers, user.extra_containers);
  return pod;
}

kube::StatefulSet stateful_set(const ZookeeperModel& model) {
  kube::StatefulSet set = build::stateful_set(model.workload, model.headless.name, zookeeper_pod(model));
  std::vector<ClaimModel> claims;
  if (model.claim) claims.push_back(*model.claim);
  if (model.log_claim) claims.push_back(*model.log_claim);
  set.claim_templates = build::claim_templates(claims);
  return set;
}

kube::Service service(const ZookeeperServiceModel& model, const WorkloadModel& workload) {
  kube::Service out;
  out.metadata = build::metadata(model.name, workload, model.labels, model.annotations);
  out.type = model.type;
  if (model.headless) out.cluster_ip = "None";
  if (model.publishes_not_ready) out.publish_not_ready_addresses = true;
  out.ports.reserve(model.ports.size());
  for (const ZookeeperServiceModel::Port& port : model.ports) {
    out.ports.emplace_back(port.name, port.number, std::string(), build::target_port(port.target));
  }
  out.selector = workload.labels.target;
  return out;
}

}  // namespace

void add_zookeeper(const ZookeeperModel& model, Graph& graph) {
  const auto add = [&]<typename Object>(Role role, Object&& object) {
    graph.add(Component::zookeeper, role, model.workload.origin, std::forward<Object>(object));
  };
  build::add_account(model.workload, Component::zookeeper, graph);
  add(Role::config_map, build::config_map(model.config, model.workload));
  add(Role::service, service(model.client, model.workload));
  add(Role::headless_service, service(model.headless, model.workload));
  for (const ExternalServiceModel& external : model.external_services) {
    add(Role::external_service, build::external_service(external, "tcp-client", model.workload));
  }
  add(Role::admin_service, service(model.admin_server, model.workload));
  add(Role::disruption_budget, build::disruption_budget(model.workload));
  kube::StatefulSet set = stateful_set(model);
  if (model.size_job) add(Role::size_job, build::size_job(model, set.pod));
  add(Role::workload, std::move(set));
}

}  // namespace pvg

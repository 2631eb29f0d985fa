#include "components/components.h"
#include "components/pod.h"
#include "model/logins.h"
#include "resources/object_names.h"

namespace pvg {

namespace {

constexpr std::string_view kGrpcPortName = "grpc";

void mount_users(const UsersModel& users, kube::PodSpec& pod, kube::Container& server) {
  build::mount_files(users.files, pod, server);
  pod.volumes.emplace_back(kube::Volume{std::string(logins::kPasswordsVolume), kube::ProjectedSource{users.passwords}});
  server.volume_mounts.emplace_back(build::mount(logins::kPasswordsVolume, logins::kPasswordsPath));
}

kube::PodTemplate controller_pod(const ControllerModel& model) {
  kube::PodTemplate pod = build::pod(model.workload);
  kube::Container container = build::container(names::kControllerContainer, model.workload);
  container.args = {"controller"};
  container.ports = build::container_ports({{names::kRestPort, model.rest_port}, {kGrpcPortName, model.grpc_port}});
  container.env_from.push_back({model.config.name, "", ""});
  build::append_user(container.env, model.workload.pass_through.extra_env);
  build::append_mounts(model.mounts, container);
  if (model.logging) build::mount_files(*model.logging, pod.spec, container);
  if (model.agent) build::mount_files(*model.agent, pod.spec, container);
  build::add_secret_properties(model.workload, pod.spec, container);
  if (model.users) mount_users(*model.users, pod.spec, container);
  build::mount_scratch(model.workload, pod.spec, container);
  for (const TextVolume& volume : model.text_volumes) pod.spec.volumes.emplace_back(build::volume(volume));
  if (model.plugins) build::add_plugins(*model.plugins, model.workload, pod.spec, container);
  build::mount_secrets(model.secrets, pod.spec, container);
  if (!model.influx_db_mount_path.empty()) {
    container.env.emplace_back(build::text_env("INFLUX_DB_SECRET_MOUNT_PATH", model.influx_db_mount_path));
  }
  pod.spec.containers.emplace_back(std::move(container));
  return pod;
}

// controllers/pravega_controller.go MakeControllerDeployment.
kube::Deployment deployment(const ControllerModel& model) {
  const WorkloadModel& workload = model.workload;
  kube::Deployment out;
  out.metadata = build::metadata(workload.name, workload, workload.labels.object);
  if (!workload.autoscaler) out.replicas = workload.replicas;
  out.min_ready_seconds = workload.min_ready_seconds;
  out.progress_deadline_seconds = model.progress_deadline_seconds;
  out.revision_history_limit = model.revision_history_limit;
  out.max_surge = model.max_surge;
  out.max_unavailable = model.max_unavailable;
  out.selector = workload.labels.selector;
  out.pod = controller_pod(model);
  build::finish_pod(workload, out.pod);
  return out;
}

kube::Service service(const ControllerModel& model) {
  const WorkloadModel& workload = model.workload;
  kube::Service out;
  out.metadata = build::metadata(model.service_name, workload, workload.labels.object, model.service_annotations);
  out.type = model.service_type;
  const auto target = [&](std::string_view name) { return build::target_port(model.names_target_ports ? name : std::string_view()); };
  out.ports.push_back({std::string(names::kRestPort), model.rest_port, "", target(names::kRestPort)});
  out.ports.push_back({std::string(kGrpcPortName), model.grpc_port, "", target(kGrpcPortName)});
  out.selector = workload.labels.target;
  return out;
}

kube::Service external_service(const ExternalServiceModel& external, const ControllerModel& model) {
  kube::Service out = service(model);
  out.metadata.name = external.name;
  out.metadata.annotations = external.annotations;
  out.type = external.type;
  out.selector.merge(external.selector);
  out.external_traffic_policy = external.traffic_policy;
  out.load_balancer_class = external.load_balancer_class;
  out.load_balancer_source_ranges = external.source_ranges;
  // Stream clients need only gRPC, and the REST port serves the metrics without authentication.
  if (external.type != "ClusterIP" && !external.rest_node_port)
    std::erase_if(out.ports, [](const kube::ServicePort& port) { return port.name == names::kRestPort; });
  for (kube::ServicePort& port : out.ports) port.node_port = port.name == kGrpcPortName ? external.node_port : external.rest_node_port;
  return out;
}

kube::Service peer_service(const ControllerModel& model) {
  kube::Service out = service(model);
  out.metadata = build::metadata(model.peer_service, model.workload, model.workload.labels.object);
  out.type.clear();
  out.cluster_ip = "None";
  out.publish_not_ready_addresses = true;
  return out;
}

}  // namespace

void add_controller(const ControllerModel& model, Graph& graph) {
  const auto add = [&]<typename Object>(Role role, Object&& object) {
    graph.add(Component::controller, role, model.workload.origin, std::forward<Object>(object));
  };
  build::add_account(model.workload, Component::controller, graph);
  add(Role::config_map, build::config_map(model.config, model.workload));
  if (model.users) add(Role::users, build::config_map(model.users->config, model.workload));
  add(Role::service, service(model));
  if (!model.peer_service.empty()) add(Role::headless_service, peer_service(model));
  if (model.external_service) add(Role::external_service, external_service(*model.external_service, model));
  add(Role::disruption_budget, build::disruption_budget(model.workload));
  add(Role::workload, deployment(model));
}

}  // namespace pvg

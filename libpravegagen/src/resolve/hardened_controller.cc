// The controller in hardened mode.
#include <algorithm>
#include <array>

#include "catalog/jvm_options.h"
#include "model/autoscaling.h"
#include "model/checksum.h"
#include "model/java_options.h"
#include "model/placement.h"
#include "program/address.h"
#include "resolve/derived_settings.h"
#include "resolve/hardened_metrics.h"
#include "resolve/hardened_pravega.h"
#include "resolve/hardened_tls.h"
#include "resolve/pod_parts.h"
#include "resolve/secret_keys.h"
#include "resources/memory.h"
#include "resources/object_names.h"
#include "resources/ports.h"
#include "resources/pravega_image.h"
#include "value/quantity.h"

namespace pvg::hardened {

namespace {

constexpr std::string_view kControllerComponent = "controller";
constexpr std::int64_t kControllerGraceSeconds = 60;

ComponentLabels controller_labels(const PravegaResource& resource, const Platform& platform) {
  const TextMap selector = {{"app", "pravega-cluster"}, {"component", "pravega-controller"}, {"pravega_cluster", resource.name}};
  return labels(App::pravega, kControllerComponent, resource.name, selector, selector,
                value_or_empty(value_or_empty(resource.spec.pravega).controller_pod_labels), platform);
}

TextMap controller_data(const PravegaResource& resource, const memory::Plan& plan, const TextList& jvm, const TextMap& options) {
  const PravegaClusterSpec& spec = resource.spec;
  TextMap data = config_data(resource, awaited_address(value_or_empty(spec.zookeeper_uri)));
  data.set("CONTROLLER_SERVER_PORT", std::to_string(kGrpcPort));
  data.set("JAVA_OPTS", start_script_text(java_options(resource.name, memory::with_sizes(jvm, plan, memory::kController), {&options})));
  data.set("REST_SERVER_PORT", std::to_string(kControllerRestPort));
  data.set("TLS_ENABLED", detail::yes_or_no(controller_has_tls(spec)));
  data.set("ZK_RETRY_SLEEP_MS", std::to_string(kZookeeperRetryMilliseconds));
  return data;
}

void harden_controller_placement(const PravegaSpec& pravega, const Platform& platform, WorkloadModel& workload) {
  const Value target = placement::label_selector(workload.labels.target);
  PodPassThrough& user = workload.pass_through;
  user.affinity = pass_through(pravega.controller_pod_affinity, "Affinity");
  const Value& patch = at(workload.pod_patch, "spec");
  // A required spread could contradict the user's own rules about other pods.
  const bool has_pod_rules = std::ranges::any_of(std::array<const Value*, 2>{&user.affinity, &at(patch, "affinity")}, [](const Value* one) {
    return one->find("podAffinity") != nullptr || one->find("podAntiAffinity") != nullptr;
  });
  if (user.affinity.is_null()) user.affinity = placement::apart_on_hosts(target, false);
  Value::List spread;
  if (!has_pod_rules && platform.has_nodes_for(2)) spread.push_back(placement::spread_over_hosts(placement::Binding::must, target));
  spread.push_back(placement::spread_over_zones(placement::Binding::should, target));
  // During a rolling update, the new pods are spread without regard to those that they replace.
  for (Value& constraint : spread) constraint.set("matchLabelKeys", Value::list({"pod-template-hash"}));
  user.topology_spread_constraints = Value(std::move(spread));
  user.tolerations = pass_through(pravega.controller_pod_tolerations, "[]Toleration");
  // Without a controller, no segment container moves.
  if (patch.find("tolerations") == nullptr) user.tolerations = placement::leave_failed_nodes(items(user.tolerations));
}

void harden_controller_pod(const PravegaResource& resource, const Platform& platform, WorkloadModel& workload) {
  const PravegaSpec& pravega = value_or_empty(resource.spec.pravega);
  workload.image = pravega_image_on(resource.spec, platform);
  PodPassThrough& user = workload.pass_through;
  user.init_containers = pass_through(pravega.controller_init_containers, "[]Container");
  user.extra_env = pass_through(pravega.controller_env_vars, "[]EnvVar");
  user.pod_security_context = pass_through(pravega.controller_security_context, "PodSecurityContext");
  const std::string& account = value_or_empty(pravega.controller_service_account_name);
  harden_pod(platform, account.empty() ? names::controller(resource.name) : account, !account.empty(), workload);
  workload.prefers_amd64 = !is_pravega_java17(value_or_empty(value_or_empty(pravega.image).repository));
  workload.termination_grace_period_seconds = kControllerGraceSeconds;
  workload.priority_class = platform.controller_priority;
  workload.pod_annotations = value_or_empty(pravega.controller_pod_annotations);
  resolve_health_probes({kControllerRestPort, names::kRestPort, controller_has_tls(resource.spec)},
                        value_or_empty(pravega.controller_probes), workload);
  workload.pod_patch = pass_through(pravega.controller_pod_template, "partial PodTemplateSpec");
  harden_controller_placement(pravega, platform, workload);
}

// With required anti-affinity, the additional pod of a rolling update may have no node. A single controller is stopped first only if that
// is certain, because clients then have no controller.
bool may_lack_room(const Platform& platform, const WorkloadModel& workload) {
  const auto is_apart = [&](std::string_view key) {
    return std::ranges::any_of(
        std::array{&workload.pass_through.affinity, &at(workload.pod_patch, {"spec", "affinity"})}, [&](const Value* affinity) {
          return placement::is_apart(*affinity, at(placement::label_selector(workload.labels.pod), "matchLabels"), key);
        });
  };
  const bool are_several = (workload.autoscaler ? workload.autoscaler->max : workload.replicas) > 1;
  return ((are_several || platform.nodes == 1) && is_apart(placement::kHostLabel)) ||
         ((are_several || platform.nodes == 1 || platform.zones.size() == 1) && is_apart(placement::kZoneLabel));
}

}  // namespace

ControllerModel harden_controller(const PravegaResource& resource, const PravegaLinks& links, const Platform& platform) {
  const PravegaClusterSpec& spec = resource.spec;
  const PravegaSpec& pravega = value_or_empty(spec.pravega);
  const UserSettings user(resource, Component::controller);
  ControllerModel model;
  WorkloadModel& workload = model.workload;
  workload.name = names::controller(resource.name);
  workload.namespace_ = resource.namespace_;
  workload.origin = resource.document;
  workload.replicas = value_or_empty(pravega.controller_replicas);
  autoscale_controller(platform, workload);
  workload.labels = controller_labels(resource, platform);
  workload.budget = {workload.name, workload.labels.object, std::max(1, value_or_empty(pravega.max_unavailable_controller_replicas)),
                     "AlwaysAllow"};
  harden_controller_pod(resource, platform, workload);

  const Value resources = pass_through(pravega.controller_resources, "ResourceRequirements");
  TextList jvm = single_jvm_options(value_or_empty(pravega.controller_jvm_options));
  const memory::Plan plan = memory::plan(memory::kController, memory::sizes_in(jvm), memory::limit_in(resources));
  keep_heap_dump(jvm, workload);
  workload.pass_through.resources = memory::resources(resources, plan, "250m", "1");
  add_processor_count(user, workload, jvm);
  TextMap options_of_server = properties(pravega, PropertyReader::segment_store);
  resolve_security(resource, user, platform, model, options_of_server);
  resolve_storage_tls(links, platform, model, options_of_server);
  mount_only_used_keys(resource, user, options_of_server, model.secrets);
  follow_password_file(model.secrets);
  add_pravega_metrics(pravega.metrics, "controller.", options_of_server);
  add_controller_settings(user, options_of_server);
  model.config = {workload.name, workload.labels.object, controller_data(resource, plan, jvm, options_of_server)};
  TextMap read_at_startup = model.config.data;
  if (model.users) read_at_startup.merge(model.users->config.data);
  workload.pod_annotations.set(kChecksumAnnotation, config_checksum(resource, read_at_startup));
  name_zookeeper_members(links.zookeeper_members, model.config);
  model.logging = logging_files(resource);
  model.agent = add_agent(resource, Component::controller, workload);
  model.names_target_ports = true;
  model.rest_port = kControllerRestPort;
  model.grpc_port = kGrpcPort;
  model.service_name = names::controller_service(resource.name, value_or_empty(pravega.controller_svc_name_suffix));
  const TextMap& options = value_or_empty(pravega.options);
  using From = TextVolume::Source;
  detail::add_text_volumes(options, {From::host_path, From::empty_dir, From::config_map}, model.text_volumes);
  detail::add_text_mounts(options, {From::host_path, From::empty_dir, From::config_map}, model.mounts);
  give_way(model.text_volumes, model.mounts, workload);
  model.plugins = resolve_plugins(pravega, workload);
  resolve_external_access(resource, model);
  resolve_certificate(resource, platform, model);
  // It becomes ready only when segment stores serve; and a way back is kept.
  model.progress_deadline_seconds = 1800;
  model.revision_history_limit = 3;
  model.max_surge = 1;
  model.max_unavailable = may_lack_room(platform, workload) ? 1 : 0;
  return model;
}

}  // namespace pvg::hardened

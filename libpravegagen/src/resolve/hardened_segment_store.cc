// The segment store in hardened mode.
#include <algorithm>

#include "catalog/jvm_options.h"
#include "model/autoscaling.h"
#include "model/checksum.h"
#include "model/java_options.h"
#include "model/placement.h"
#include "model/scripts.h"
#include "program/address.h"
#include "resolve/derived_settings.h"
#include "resolve/hardened_metrics.h"
#include "resolve/hardened_pravega.h"
#include "resolve/hardened_racks.h"
#include "resolve/hardened_tls.h"
#include "resolve/pod_parts.h"
#include "resolve/secret_keys.h"
#include "resources/memory.h"
#include "resources/object_names.h"
#include "resources/ports.h"
#include "resources/pravega_image.h"
#include "resources/spec_access.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::hardened {

namespace {

constexpr std::string_view kSegmentStoreComponent = "segment-store";
constexpr std::int64_t kSegmentStoreGraceSeconds = 120;
// A segment store reports that it is ready before it has segment containers. The controller waits 10 seconds before it reassigns them
// (SegmentMonitorLeader), and they then recover.
constexpr std::int32_t kSegmentStoreRejoinSeconds = 20;

ComponentLabels segment_store_labels(const PravegaResource& resource, const Platform& platform) {
  const TextMap selector = {{"app", "pravega-cluster"}, {"component", "pravega-segmentstore"}, {"pravega_cluster", resource.name}};
  return labels(App::pravega, kSegmentStoreComponent, resource.name, selector, selector,
                value_or_empty(value_or_empty(resource.spec.pravega).segment_store_pod_labels), platform);
}

// The Service of the bookies, not the bookies: entries are waited for one after the other, so a dead one that is named would
// hold up every restart. Nor does a number of bookies find its way into the ConfigMap so.
std::string wait_for(const PravegaResource& resource, const PravegaLinks& links) {
  if (links.bookkeeper == nullptr) return awaited_address(value_or_empty(resource.spec.bookkeeper_uri));
  const BookkeeperResource& bookies = *links.bookkeeper;
  const std::string service = names::bookie_headless(bookies.name, value_or_empty(bookies.spec.headless_svc_name_suffix));
  if (bookies.namespace_ == resource.namespace_ || bookies.namespace_.empty()) return service + ":" + std::to_string(kBookiePort);
  return service + "." + bookies.namespace_ + ".svc:" + std::to_string(kBookiePort);
}

// The rules report a port that is not valid.
std::int32_t used_listener_port(const UserSettings& user) {
  const UserSettings::Setting* own = user.overriding(kSegmentStorePortOption, std::to_string(kDefaultSegmentStorePort));
  if (own == nullptr) return kDefaultSegmentStorePort;
  return segment_store_port({{kSegmentStorePortOption, own->value}}).value_or(kDefaultSegmentStorePort);
}

TextMap segment_store_data(const PravegaResource& resource, const PravegaLinks& links, const memory::Plan& plan, const TextList& jvm,
                           TextMap options) {
  options.emplace(kSegmentStorePortOption, std::to_string(kDefaultSegmentStorePort));
  TextMap data = config_data(resource, wait_for(resource, links));
  data.set("CONTROLLER_URL", controller_url(resource));
  data.set("JAVA_OPTS", start_script_text(java_options(resource.name, memory::with_sizes(jvm, plan, memory::kSegmentStore), {&options})));
  return data;
}

// Kubernetes does not reschedule a StatefulSet's pod from a failed node, so the spread over nodes and over declared zones is required. With
// a preference, all pods can also land on the node for which a new PVC with late binding is provisioned.
void harden_segment_store_placement(const PravegaSpec& pravega, const Platform& platform, WorkloadModel& workload) {
  using placement::Binding;
  const Value target = placement::label_selector(workload.labels.target);
  PodPassThrough& user = workload.pass_through;
  user.affinity = pass_through(pravega.segment_store_pod_affinity, "Affinity");
  const Value pod = Value::map({{"affinity", user.affinity}});
  const bool by_zone = std::ranges::count_if(platform.zones, [&](const std::string& zone) {
                         return placement::allows_zone(pod, zone) && placement::allows_zone(at(workload.pod_patch, "spec"), zone);
                       }) > 1;
  const bool by_node = platform.has_nodes_for(workload.replicas);
  user.topology_spread_constraints = Value::list({placement::spread_over_hosts(by_node ? Binding::must : Binding::should, target),
                                                  placement::spread_over_zones(by_zone ? Binding::must : Binding::should, target)});
  user.tolerations = pass_through(pravega.segment_store_pod_tolerations, "[]Toleration");
}

void harden_segment_store_pod(const PravegaResource& resource, const Platform& platform, WorkloadModel& workload) {
  const PravegaSpec& pravega = value_or_empty(resource.spec.pravega);
  workload.image = pravega_image_on(resource.spec, platform);
  PodPassThrough& user = workload.pass_through;
  user.init_containers = pass_through(pravega.segment_store_init_containers, "[]Container");
  user.extra_containers = pass_through(pravega.segment_store_containers, "[]Container");
  user.extra_volumes = pass_through(pravega.segment_store_additional_volumes, "[]Volume");
  user.extra_env = pass_through(pravega.segment_store_container_env, "[]EnvVar");
  user.pod_security_context = pass_through(pravega.segment_store_security_context, "PodSecurityContext");
  const std::string& account = value_or_empty(pravega.segment_store_service_account_name);
  harden_pod(platform, account.empty() ? names::segment_store_account(resource.name) : account, !account.empty(), workload);
  workload.prefers_amd64 = !is_pravega_java17(value_or_empty(value_or_empty(pravega.image).repository));
  workload.claims_when_deleted.clear();  // it has no claims of its own
  workload.claims_when_scaled.clear();
  workload.pod_management_policy = "Parallel";
  workload.partition = 0;
  workload.termination_grace_period_seconds = kSegmentStoreGraceSeconds;
  workload.priority_class = platform.segment_store_priority;
  workload.pod_annotations = value_or_empty(pravega.segment_store_pod_annotations);
  workload.pod_patch = pass_through(pravega.segment_store_pod_template, "partial PodTemplateSpec");
  const Probes& probes = value_or_empty(pravega.segment_store_probes);
  resolve_health_probes({kSegmentStoreRestPort, "", segment_store_has_tls(resource.spec)}, probes, workload);
  // A drain ignores minReadySeconds, so the readiness probe waits instead, unless the user has timed it.
  const Value& patch = server_patch(workload.pod_patch, Component::segment_store);
  if (probes.readiness_probe || patch.find("readinessProbe") != nullptr) {
    workload.min_ready_seconds = kSegmentStoreRejoinSeconds;
  } else {
    workload.readiness.success_threshold = 1 + (kSegmentStoreRejoinSeconds / *workload.readiness.period_seconds);
  }
  // The writers of a frozen segment store wait until it is killed. Its containers have moved after 30 seconds.
  if (!probes.liveness_probe && patch.find("livenessProbe") == nullptr) {
    workload.liveness.period_seconds = 5;
    workload.liveness.failure_threshold = 6;
  }
  harden_segment_store_placement(pravega, platform, workload);
}

void resolve_variables(const PravegaSpec& pravega, SegmentStoreModel& model) {
  using From = EnvSourceModel::Source;
  model.env_from.push_back({From::config_map, model.config.name, ""});
  const std::string extra(trim(value_or_empty(pravega.segment_store_env_vars)));
  if (!extra.empty()) model.env_from.push_back({From::config_map, extra, ""});
  const SegmentStoreSecret& secret = value_or_empty(pravega.segment_store_secret);
  const std::string name(trim(value_or_empty(secret.secret)));
  const std::string path(trim(value_or_empty(secret.mount_path)));
  if (name.empty()) return;
  if (path.empty()) {
    model.env_from.push_back({From::secret, name, ""});
  } else {
    model.secrets_before_storage.push_back({"ss-secret", name, path, {}});
  }
}

// Clients verify the name by which a segment store has itself called. Untold it gives its address, which no certificate has; with access
// from outside the entry point asks for another.
void publish_name(const PravegaResource& resource, SegmentStoreModel& model) {
  if (!segment_store_has_tls(resource.spec) || !model.external_services.empty()) return;
  if (option(value_or_empty(value_or_empty(resource.spec.pravega).options), "pravegaservice.service.published.host.nameOrIp")) return;
  model.published_address = "$(POD_NAME)." + model.headless_service + ".$(POD_NAMESPACE).svc";
}

// A pod can mount only the ConfigMaps of its own namespace, so segment stores in another one get a copy of the bookies' script.
void mount_topology(const PravegaResource& resource, const BookkeeperResource& bookies, const Platform& platform,
                    SegmentStoreModel& model) {
  FilesModel& files = model.topology_files.emplace(topology_files(bookies));
  if (bookies.namespace_ == resource.namespace_) return;
  files.config_map = names::segment_store_topology(resource.name);
  model.topology = {files.config_map, model.workload.labels.object, topology_config(bookies, platform).data};
}

}  // namespace

SegmentStoreModel harden_segment_store(const PravegaResource& resource, const PravegaLinks& links, const Platform& platform) {
  const PravegaClusterSpec& spec = resource.spec;
  const PravegaSpec& pravega = value_or_empty(spec.pravega);
  const UserSettings user(resource, Component::segment_store);
  SegmentStoreModel model;
  model.port = used_listener_port(user);
  WorkloadModel& workload = model.workload;
  workload.name = names::segment_store_set(resource.name, value_or_empty(pravega.segment_store_sts_name_suffix));
  workload.namespace_ = resource.namespace_;
  workload.origin = resource.document;
  workload.replicas = value_or_empty(pravega.segment_store_replicas);
  autoscale_segment_store(platform, workload);
  workload.labels = segment_store_labels(resource, platform);
  workload.budget = {names::segment_store_budget(resource.name), workload.labels.object,
                     std::max(1, value_or_empty(pravega.max_unavailable_segment_store_replicas)), "AlwaysAllow"};
  harden_segment_store_pod(resource, platform, workload);

  const Value resources = pass_through(pravega.segment_store_resources, "ResourceRequirements");
  TextList jvm = single_jvm_options(value_or_empty(pravega.segment_store_jvm_options));
  const memory::Plan plan = memory::plan(memory::kSegmentStore, memory::sizes_in(jvm), memory::limit_in(resources));
  keep_heap_dump(jvm, workload);
  workload.pass_through.resources = memory::resources(resources, plan, "1", "2");
  add_processor_count(user, workload, jvm);
  TextMap options_of_server = properties(pravega, PropertyReader::controller);
  add_custom_storage_options(value_or_empty(pravega.longterm_storage), options_of_server);
  add_segment_store_settings(user, links, plan, options_of_server);
  resolve_security(resource, user, platform, model, options_of_server);
  resolve_storage_tls(links, platform, model, options_of_server);
  mount_only_used_keys(resource, user, options_of_server, model.secrets_before_storage);
  resolve_object_store(resource, model, options_of_server);
  add_pravega_metrics(pravega.metrics, "", options_of_server);
  if (links.bookkeeper != nullptr && is_rack_aware(*links.bookkeeper)) {
    add_pravega_topology(*links.bookkeeper, options_of_server);
    mount_topology(resource, *links.bookkeeper, platform, model);
  }
  if (is_scraped(pravega.metrics)) {
    // The server answers its own loopback address alone unless it is told.
    options_of_server.emplace("pravegaservice.rest.listener.host", "0.0.0.0");
    model.rest_port = kSegmentStoreRestPort;
  }
  model.config = {names::segment_store_config(resource.name), workload.labels.object,
                  segment_store_data(resource, links, plan, jvm, std::move(options_of_server))};
  resolve_long_term_storage(resource, platform, model);
  resolve_variables(pravega, model);
  if (has_segment_store_plugins(pravega)) model.plugins = resolve_plugins(pravega, workload);
  resolve_external_access(resource, model);
  if (pravega.segment_store_handover.value_or(true)) {
    static const kube::Command kHandOver = kube::shell(scripts::segment_store_pre_stop());
    workload.pre_stop = kHandOver;
  }
  workload.pod_annotations.set(kChecksumAnnotation, config_checksum(resource, model.config.data));
  name_zookeeper_members(links.zookeeper_members, model.config);
  model.logging = logging_files(resource);
  model.agent = add_agent(resource, Component::segment_store, workload);
  model.names_target_ports = true;
  model.headless_service = names::segment_store_headless(resource.name, value_or_empty(pravega.segment_store_headless_svc_name_suffix));
  model.stateful_set_service = model.headless_service;
  model.publishes_not_ready = true;
  publish_name(resource, model);
  resolve_certificate(resource, platform, model);
  const TextMap& options = value_or_empty(pravega.options);
  using From = TextVolume::Source;
  detail::add_text_volumes(options, {From::host_path, From::empty_dir, From::config_map}, model.text_volumes);
  detail::add_text_mounts(options, {From::host_path, From::empty_dir, From::config_map}, model.mounts);
  give_way(model.text_volumes, model.mounts, workload);
  return model;
}

}  // namespace pvg::hardened

// ZooKeeper in hardened mode: an ensemble that scales and stops safely without an operator beside it.
#include <algorithm>

#include "model/checksum.h"
#include "model/labels.h"
#include "model/official_zookeeper.h"
#include "model/placement.h"
#include "model/scripts.h"
#include "model/zookeeper_config.h"
#include "model/zookeeper_ports.h"
#include "resolve/certificate_restart.h"
#include "resolve/derived_settings.h"
#include "resolve/hardened.h"
#include "resolve/hardened_tls.h"
#include "resolve/pod_parts.h"
#include "resources/memory.h"
#include "resources/object_names.h"
#include "resources/zookeeper_image.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg {

namespace {

using hardened::App;

constexpr std::string_view kZookeeperComponent = "zookeeper";
constexpr std::string_view kSizeComponent = "zookeeper-size";
constexpr std::string_view kHeapVariable = "ZK_SERVER_HEAP";                    // MB
constexpr std::string_view kLogLevel = "${zookeeper.console.threshold:-INFO}";  // The file for Log4j has the same property.
constexpr std::string_view kLogDirectoryOption = "dataLogDir";
// Up to 50 s to leave the ensemble, then the server's own stop.
constexpr std::int64_t kZookeeperGraceSeconds = 60;
// The readiness probe of pravega/zookeeper can pass before a restarted member has synchronized with the leader.
constexpr std::int32_t kZookeeperMinReadySeconds = 10;
// The start script may look for the ensemble for 40 s.
constexpr hardened::Timing kZookeeperLiveness = {60, 10, 10, 3};
// The readiness script starts two JVMs at the moment when it makes a voter of an observer.
constexpr hardened::Timing kZookeeperReadiness = {10, 10, 30, 3};

ComponentLabels zookeeper_labels(const ZookeeperResource& resource, const Platform& platform) {
  const TextMap selector = {{"app", resource.name}};
  const TextMap target = {{"app", resource.name}, {"kind", "ZookeeperMember"}};
  TextMap user = value_or_empty(value_or_empty(resource.spec.pod).labels);
  for (const auto& [key, value] : value_or_empty(resource.spec.labels)) user.emplace(key, value);
  user.emplace("release", resource.name);
  ComponentLabels labels = hardened::labels(App::zookeeper, kZookeeperComponent, resource.name, selector, target, user, platform);
  labels.object.emplace("release", resource.name);
  for (const auto& [key, value] : value_or_empty(resource.spec.labels)) labels.object.emplace(key, value);
  return labels;
}

bool names_variable(const Value& env, std::string_view name) {
  if (!env.is_list()) return false;
  for (const Value& item : env.items()) {
    if (item.text_at("name") == name) return true;
  }
  return false;
}

void harden_zookeeper_memory(const ZookeeperPodPolicy& pod, WorkloadModel& workload) {
  const Value user = hardened::pass_through(pod.resources, "ResourceRequirements");
  const memory::Plan plan = memory::plan(memory::kZookeeper, {}, memory::limit_in(user));
  workload.pass_through.resources = memory::resources(user, plan, "250m", "1");
  if (!names_variable(workload.pass_through.extra_env, kHeapVariable)) {
    workload.env.push_back({std::string(kHeapVariable), std::to_string(plan.heap / kMebi)});
  }
}

void harden_zookeeper_probes(const Probes& probes, WorkloadModel& workload) {
  hardened::set_timing(kZookeeperReadiness, probes.readiness_probe, workload.readiness);
  hardened::set_timing(kZookeeperLiveness, probes.liveness_probe, workload.liveness);
  workload.liveness.success_threshold.reset();
}

void harden_zookeeper_placement(const ZookeeperPodPolicy& pod, const Platform& platform, WorkloadModel& workload) {
  const Value target = placement::label_selector(workload.labels.target);
  PodPassThrough& user = workload.pass_through;
  user.affinity = hardened::pass_through(pod.affinity, "Affinity");
  if (user.affinity.is_null()) {
    user.affinity = placement::apart_on_hosts(target, platform.has_nodes_for(workload.replicas));
  }
  user.topology_spread_constraints = hardened::pass_through(pod.topology_spread_constraints, "[]TopologySpreadConstraint");
  if (user.topology_spread_constraints.is_null()) {
    user.topology_spread_constraints = Value::list({placement::spread_data_over_zones(platform, target)});
  }
  user.tolerations = hardened::pass_through(pod.tolerations, "[]Toleration");
  for (const auto& [key, value] : value_or_empty(pod.node_selector)) user.node_selector.set(key, value);
}

void harden_zookeeper_pod(const ZookeeperResource& resource, const Platform& platform, WorkloadModel& workload) {
  const ZookeeperClusterSpec& spec = resource.spec;
  const ZookeeperPodPolicy& pod = value_or_empty(spec.pod);
  const ZookeeperImage& image = value_or_empty(spec.image);
  workload.image = {image_on(platform, value_or_empty(image.repository), value_or_empty(image.tag)), value_or_empty(image.pull_policy)};
  if (image.version) workload.object_annotations.set(kZookeeperVersionAnnotation, *image.version);
  PodPassThrough& user = workload.pass_through;
  user.init_containers = hardened::pass_through(spec.init_containers, "[]Container");
  user.extra_containers = hardened::pass_through(spec.containers, "[]Container");
  user.extra_volumes = hardened::pass_through(spec.volumes, "[]Volume");
  user.extra_mounts = hardened::pass_through(spec.volume_mounts, "[]VolumeMount");
  user.extra_env = hardened::pass_through(pod.env, "[]EnvVar");
  user.pod_security_context = hardened::pass_through(pod.security_context, "PodSecurityContext");
  const std::string& account = value_or_empty(pod.service_account_name);
  hardened::harden_pod(platform, account.empty() ? names::zookeeper_account(resource.name) : account, !account.empty(), workload);
  workload.prefers_amd64 = !is_official_zookeeper(spec);
  const Value pull_secrets = hardened::pass_through(pod.image_pull_secrets, "[]LocalObjectReference");
  if (pull_secrets.is_list()) {
    for (const Value& secret : pull_secrets.items()) {
      std::vector<std::string>& all = workload.image_pull_secrets;
      if (std::find(all.begin(), all.end(), secret.text_at("name")) == all.end()) all.emplace_back(secret.text_at("name"));
    }
  }
  workload.pod_management_policy = "OrderedReady";
  workload.min_ready_seconds = kZookeeperMinReadySeconds;
  workload.termination_grace_period_seconds = pod.termination_grace_period_seconds.value_or(kZookeeperGraceSeconds);
  workload.priority_class = platform.zookeeper_priority;
  workload.pre_stop = {"bash", "/conf/pre-stop.sh"};
  workload.scratch.push_back({"logs", "/logs", "256Mi", ""});
  harden_zookeeper_memory(pod, workload);
  harden_zookeeper_probes(value_or_empty(spec.probes), workload);
  harden_zookeeper_placement(pod, platform, workload);
  workload.pod_patch = hardened::pass_through(spec.pod_template, "partial PodTemplateSpec");
}

ZookeeperServiceModel service(const WorkloadModel& workload, std::string name, const std::optional<TextMap>& annotations,
                              std::vector<ZookeeperServiceModel::Port> ports) {
  ZookeeperServiceModel model;
  model.labels = workload.labels.object;
  model.annotations = value_or_empty(annotations);
  model.name = std::move(name);
  model.ports = std::move(ports);
  return model;
}

void harden_zookeeper_services(const ZookeeperResource& resource, const ZookeeperPorts& ports, ZookeeperModel& model) {
  const ZookeeperClusterSpec& spec = resource.spec;
  const WorkloadModel& workload = model.workload;
  model.client = service(workload, names::zookeeper_client(resource.name), value_or_empty(spec.client_service).annotations,
                         {{"tcp-client", ports.client, "client"}});
  const std::string& type = value_or_empty(value_or_empty(spec.client_service).type);
  if (type != "ClusterIP") model.client.type = type;
  // The operator's image takes a name that resolves for an ensemble to join, so the first member must not find itself. In the official
  // one a member is ready once it serves, for which the others must know its name.
  model.headless = service(workload, names::zookeeper_headless(resource.name), value_or_empty(spec.headless_service).annotations,
                           {{"tcp-client", ports.client, "client"},
                            {"tcp-quorum", ports.quorum, "quorum"},
                            {"tcp-leader-election", ports.leader_election, "leader-election"},
                            {"tcp-metrics", ports.metrics, "metrics"},
                            {"tcp-admin-server", ports.admin_server, "admin-server"}});
  model.headless.headless = true;
  model.headless.publishes_not_ready = is_official_zookeeper(resource.spec);
  hardened::add_external_name(model.headless.name, value_or_empty(spec.domain_name), model.headless.annotations);
  const ZookeeperAdminServerService& admin = value_or_empty(spec.admin_server_service);
  model.admin_server = service(workload, names::zookeeper_admin_server(resource.name), admin.annotations,
                               {{"tcp-admin-server", ports.admin_server, "admin-server"}});
  if (value_or_empty(admin.external)) model.admin_server.type = "LoadBalancer";
}

// A client is given the addresses of all members and finds one that serves; a member's own address tells it nothing.
void resolve_external_access(const ZookeeperResource& resource, const ZookeeperPorts& ports, ZookeeperModel& model) {
  const std::string& type = value_or_empty(resource.spec.external_access);
  if (type.empty()) return;
  for (std::int32_t i = 0; i < model.workload.replicas; ++i) {
    ExternalServiceModel service;
    service.name = names::pod(model.workload.name, i);
    service.pod_name = service.name;
    service.type = type;
    if (type == "LoadBalancer") service.traffic_policy = "Local";  // of nodes' own ports each must answer
    service.port = ports.client;
    service.target_port = ports.client;
    hardened::add_external_name(service.name, value_or_empty(resource.spec.domain_name), service.annotations);
    labels::bind_to_external_access(service, model.workload);
    model.external_services.push_back(std::move(service));
  }
}

void harden_zookeeper_storage(const ZookeeperResource& resource, ZookeeperModel& model) {
  const ZookeeperClusterSpec& spec = resource.spec;
  if (equal_ignoring_case(value_or_empty(spec.storage_type), "ephemeral")) {
    model.empty_dir = hardened::pass_through(value_or_empty(spec.ephemeral).empty_dir_volume_source, "EmptyDirVolumeSource");
    return;
  }
  const ZookeeperPersistence& persistence = value_or_empty(spec.persistence);
  model.claim = ClaimModel{"data",
                           "",
                           {{"app", resource.name}, {"release", resource.name}},
                           value_or_empty(persistence.annotations),
                           hardened::claim_spec(hardened::pass_through(persistence.spec, "PersistentVolumeClaimSpec"), "20Gi"),
                           true};
  if (!persistence.data_log_volume_claim_template) return;
  model.log_claim = model.claim;
  model.log_claim->name = "datalog";
  model.log_claim->spec =
      hardened::claim_spec(hardened::pass_through(persistence.data_log_volume_claim_template, "PersistentVolumeClaimSpec"), "10Gi");
  const TextMap& options = value_or_empty(value_or_empty(spec.config).additional_config);
  const auto directory = options.find(kLogDirectoryOption);
  model.log_directory = directory == options.end() ? "/datalog" : directory->second;
}

// Whether a rebuild of pravega/zookeeper can contain ZooKeeper 3.8 or later. The operator's own releases contain older versions.
bool may_use_logback(const ZookeeperImage& image) {
  if (!image.version && value_or_empty(image.tag).starts_with("0.2.")) return false;
  return !is_zookeeper_below(zookeeper_version(image), "3.8.0");
}

void resolve_config(const ZookeeperResource& resource, const ZookeeperPorts& ports, ZookeeperModel& model) {
  ZookeeperEnvironment environment;
  // The kubelet names members in full, in whatever namespace the objects end up. A member finds itself by no other name before it is
  // ready, and binds to it.
  environment.domain = "$(hostname -d)";
  environment.client_service = model.client.name;
  environment.admin_server_service = model.admin_server.name;
  environment.cluster = resource.name;
  environment.size = model.workload.replicas;
  ZookeeperConfig config = value_or_empty(resource.spec.config);
  if (!config.additional_config) config.additional_config.emplace();
  config.additional_config->merge(hardened::zookeeper_tls_lines(resource.spec));
  if (model.log_claim) config.additional_config->set(kLogDirectoryOption, model.log_directory);
  model.config = {names::zookeeper_config(resource.name), model.workload.labels.object, zookeeper_config_data(config, ports, environment)};
  // The size and the scripts stay out of the checksum: neither a change of scale nor a better script shall roll the ensemble.
  environment.size = 0;
  TextMap rolling = model.config.data;
  rolling.set("env.sh", zookeeper_env_sh(ports, environment));
  model.workload.pod_annotations = value_or_empty(value_or_empty(resource.spec.pod).annotations);
  model.workload.pod_annotations.set(kChecksumAnnotation, checksum({&rolling}));
  TextList jvm_options = {""};  // The empty item makes the joined text start with a space.
  hardened::add_processor_count(UserSettings(resource), model.workload, jvm_options);
  if (!is_official_zookeeper(resource.spec) && may_use_logback(value_or_empty(resource.spec.image))) {
    // Some start scripts copy these two files and fail without them. Others do not put them on the class path.
    model.config.data.set("logback.xml", zookeeper_logback(kLogLevel));
    model.config.data.set("logback-quiet.xml", zookeeper_logback("ERROR"));
    jvm_options.emplace_back("-Dlogback.configurationFile=/conf/logback.xml");
  }
  model.config.data.set("env.sh", concat({model.config.data.at("env.sh"), scripts::zookeeper_moved(), scripts::zookeeper_client_options(),
                                          zookeeper_before_start(join(jvm_options, " "))}));
  model.config.data.set("pre-stop.sh", scripts::zookeeper_pre_stop(is_official_zookeeper(resource.spec)));
}

// What runs in a member's container, which depends on its image.
void resolve_commands(const ZookeeperResource& resource, std::int32_t client_port, ZookeeperModel& model) {
  if (!is_official_zookeeper(resource.spec)) {
    model.command = {std::string(scripts::kZookeeperStart)};
    model.config.data.set("env.sh", model.config.data.at("env.sh") + scripts::zookeeper_new_member());
    model.workload.readiness.command = {"sh", "-c", std::string(scripts::kZookeeperReady)};
    model.workload.liveness.command = {"zookeeperLive.sh"};
    return;
  }
  model.command = {"bash", "/conf/zookeeperStart.sh"};
  model.workload.readiness.command = {"bash", "/data/conf/ready.sh"};
  model.workload.liveness.command = {"bash", "-c", scripts::official_zookeeper_live(client_port)};
  model.config.data.set("zookeeperStart.sh", scripts::official_zookeeper_start());
  model.config.data.set("ready.sh", scripts::official_zookeeper_ready());
  model.config.data.set("logback.xml", zookeeper_logback(kLogLevel));
}

// ZooKeeper reloads the certificate of its client port from version 3.8.5 on. A tag such as "3.8" may be older than that.
void restart_members_on_renewal(const ZookeeperClusterSpec& spec, ZookeeperModel& model) {
  if (!spec.tls) return;
  if (is_official_zookeeper(spec) && !is_zookeeper_below(zookeeper_version(value_or_empty(spec.image)), "3.8.5")) return;
  constexpr std::string_view kReadSettings = ". /conf/env.sh\n";
  std::string ready = model.config.data.at("ready.sh");
  ready.insert(ready.find(kReadSettings) + kReadSettings.size(), hardened::zookeeper_certificate_restart());
  model.config.data.set("ready.sh", std::move(ready));
}

ZookeeperSizeJobModel size_job(const ZookeeperResource& resource, const ZookeeperModel& model, std::int32_t client_port,
                               const Platform& platform) {
  ZookeeperSizeJobModel job;
  job.labels = hardened::instance_labels(App::zookeeper, kSizeComponent, resource.name, platform);
  job.script = scripts::zookeeper_size(resource.name, model.headless.name, model.client.name, client_port, model.workload.replicas);
  // Argo CD runs the Job in every sync, before it updates the members. An ensemble that is down must not block the sync that fixes it.
  if (platform.tool == Tool::argocd) job.script = "timeout 300 bash -c " + scripts::quoted(job.script) + " || [ $? = 124 ]\n";
  static const Value kResources = hardened::resources({"50m", "500m", "512Mi"});
  job.resources = kResources;
  constexpr std::int32_t kAttempts = 10;
  constexpr std::int32_t kKeptSeconds = 600;
  job.backoff_limit = kAttempts;
  // Tools that prune would make an expired Job again and again; they remove the one of another size themselves.
  if (is_plain_apply(platform.tool) || platform.tool == Tool::helm) job.ttl_seconds_after_finished = kKeptSeconds;
  return job;
}

}  // namespace

ZookeeperModel harden_zookeeper(const ZookeeperResource& resource, const Platform& platform) {
  const ZookeeperClusterSpec& spec = resource.spec;
  ZookeeperModel model;
  model.cluster = resource.name;
  WorkloadModel& workload = model.workload;
  workload.name = resource.name;
  workload.namespace_ = resource.namespace_;
  workload.origin = resource.document;
  workload.replicas = value_or_empty(spec.replicas);
  workload.labels = zookeeper_labels(resource, platform);
  workload.budget = {resource.name, workload.labels.object, std::max(1, value_or_empty(spec.max_unavailable_replicas)), "IfHealthyBudget"};
  harden_zookeeper_pod(resource, platform, workload);
  // The image's `zu remove` writes a file where it stands, and fails after it has removed a member when it may not.
  model.working_dir = "/data";
  model.ports = hardened::pass_through(spec.ports, "[]ContainerPort");
  const ZookeeperPorts ports = zookeeper_ports(model.ports);
  harden_zookeeper_services(resource, ports, model);
  resolve_external_access(resource, ports, model);
  harden_zookeeper_storage(resource, model);
  resolve_config(resource, ports, model);
  resolve_commands(resource, ports.client, model);
  hardened::resolve_tls(resource, platform, model);
  hardened::finish_probes(workload);
  // The user may have replaced the liveness probe because its command does not work in their image.
  if (hardened::replaces_probe(workload, Component::zookeeper, "livenessProbe")) workload.startup.reset();
  restart_members_on_renewal(spec, model);
  model.size_job = size_job(resource, model, ports.client, platform);
  return model;
}

}  // namespace pvg

// Bookies in hardened mode: a volume for each directory, stops that reach the server, and the ledger path of the Pravega
// cluster that writes to them.
#include <algorithm>
#include <array>
#include <iterator>

#include "catalog/bookie_directories.h"
#include "catalog/jvm_options.h"
#include "model/autoscaling.h"
#include "model/checksum.h"
#include "model/placement.h"
#include "model/scripts.h"
#include "resolve/derived_settings.h"
#include "resolve/hardened.h"
#include "resolve/hardened_auto_recovery.h"
#include "resolve/hardened_metrics.h"
#include "resolve/hardened_racks.h"
#include "resolve/hardened_tls.h"
#include "resolve/pod_parts.h"
#include "resources/bookkeeper_image.h"
#include "resources/memory.h"
#include "resources/object_names.h"
#include "resources/ports.h"
#include "resources/spec_access.h"
#include "resources/version.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg {

namespace {

using hardened::App;

constexpr std::string_view kRecoveryDelay = "BK_lostBookieRecoveryDelay";
constexpr std::string_view kRecoveryDelaySeconds = "600";
constexpr std::string_view kBookieComponent = "bookie";
constexpr std::string_view kPortName = "bookie";
constexpr std::string_view kHttpPortName = "http";
constexpr std::string_view kConfigPath = "/opt/bookkeeper/conf";
constexpr std::string_view kPreparePath = "/conf";
constexpr std::int64_t kBookieGraceSeconds = 120;
// A recreated bookie has a new IP address, and the JVM of a client caches the old one for 30 seconds. The start and the first readiness
// probe take part of that time, and this wait covers the rest.
constexpr std::int32_t kBookieRejoinSeconds = 20;
constexpr hardened::Timing kBookieLiveness = {0, 15, 5, 4};
constexpr hardened::Timing kBookieReadiness = {0, 10, 5, 3};

ComponentLabels bookie_labels(const BookkeeperResource& resource, const Platform& platform) {
  const TextMap selector = {{"app", "bookkeeper-cluster"}, {"bookkeeper_cluster", resource.name}, {"component", "bookie"}};
  return hardened::labels(App::bookkeeper, kBookieComponent, resource.name, selector, selector, value_or_empty(resource.spec.labels),
                          platform);
}

// What tells the bookies where the linked Pravega cluster looks for its ledgers, unless a ConfigMap of the input that envVars names
// does.
TextMap ledger_variables(const BookkeeperResource& resource, const BookkeeperLinks& links) {
  if (links.pravega == nullptr || resource.variables.contains("PRAVEGA_CLUSTER_NAME")) return {};
  const UserSettings stores(*links.pravega, Component::segment_store);
  const UserSettings::Setting* path = stores.property("bookkeeper.ledger.path");
  const TextMap given = path != nullptr ? ledger_path_variables(path->value) : TextMap();
  return given.empty() ? TextMap{{"PRAVEGA_CLUSTER_NAME", links.pravega->name}} : given;
}

// Options that only steer where volumes go; the bookie knows none of them.
bool steers_volumes(std::string_view option) {
  constexpr std::array<std::string_view, 6> kSteering = {"ledgerSubPath",        "journalSubPath",       "indexSubPath",
                                                         "hostPathVolumeMounts", "emptyDirVolumeMounts", "configMapVolumeMounts"};
  return std::find(kSteering.begin(), kSteering.end(), option) != kSteering.end();
}

void add_default_property(std::string_view assignment, TextList& options) {
  const std::string_view name = assignment.substr(0, assignment.find('=') + 1);
  if (std::ranges::none_of(options, [&](const std::string& given) { return given.starts_with(name); })) options.emplace_back(assignment);
}

BookkeeperJvmOptions single_options(const BookkeeperClusterSpec& spec) {
  BookkeeperJvmOptions jvm = value_or_empty(spec.jvm_options);
  for (std::optional<TextList>* list : {&jvm.memory_opts, &jvm.gc_opts, &jvm.gc_logging_opts, &jvm.extra_opts}) {
    *list = single_jvm_options(value_or_empty(*list));
  }
  return jvm;
}

// Adds the options that none of the four lists sets. The image writes a heap dump only if the user enables it.
void add_derived_options(const UserSettings& user, const BookkeeperJvmOptions& jvm, TextList& extra, WorkloadModel& workload) {
  TextList all = extra;
  for (const auto* list : {&jvm.memory_opts, &jvm.gc_opts, &jvm.gc_logging_opts}) all.insert(all.end(), (*list)->begin(), (*list)->end());
  const std::ptrdiff_t given = std::ssize(all);
  if (std::ranges::count(all, "-XX:+HeapDumpOnOutOfMemoryError") > 0) hardened::keep_heap_dump(all, workload);
  hardened::add_processor_count(user, workload, all);
  extra.insert(extra.end(), all.begin() + given, all.end());
}

// The entry point of Pravega's image says this by itself; Apache's image has other directories in its environment.
void say_what_images_say(const TextMap& options, TextMap& data) {
  for (const Directories* kind : {&kIndexDirectories, &kJournalDirectories, &kLedgerDirectories}) {
    data.set("BK_" + std::string(kind->option), join(directory_paths(*kind, options), ","));
  }
  data.emplace("BK_httpServerClass", "org.apache.bookkeeper.http.vertx.VertxHttpServer");
}

// `data` has the settings for TLS and for the place of AutoRecovery, and `tls_options` are JVM options.
TextMap config_data(const BookkeeperResource& resource, const UserSettings& user, const BookkeeperJvmOptions& jvm, const memory::Plan& plan,
                    const TextMap& ledgers, TextMap data, TextList tls_options, WorkloadModel& workload) {
  const BookkeeperClusterSpec& spec = resource.spec;
  TextList extra = *jvm.extra_opts;
  if (extra.empty()) extra.emplace_back("-XX:+ExitOnOutOfMemoryError");
  // By default, the HTTP server's cache and the log of `bookkeeper shell` are in the working directory, which the user cannot write. The
  // bookie then exits, and the shell prints errors on every call.
  add_default_property("-Dvertx.cacheDirBase=/tmp/vertx", extra);
  if (is_apache_bookkeeper(spec)) add_default_property("-Dbookkeeper.shell.log.dir=/opt/bookkeeper/logs", extra);
  add_derived_options(user, jvm, extra, workload);
  extra.insert(extra.end(), std::make_move_iterator(tls_options.begin()), std::make_move_iterator(tls_options.end()));
  data.merge({
      {"BOOKIE_MEM_OPTS", join(memory::bookie_options(*jvm.memory_opts, plan), " ")},
      {"BOOKIE_EXTRA_OPTS", join(extra, " ")},
      {"ZK_URL", value_or_empty(spec.zookeeper_uri)},
      // The id is the image's own; this makes the address it is reached at a name instead of a pod address.
      {"BK_useHostNameAsBookieID", "true"},
      // Readiness asks this server, so it is not left to the image's default.
      {"BK_httpServerEnabled", "true"},
      {"BK_httpServerPort", std::to_string(kBookieHttpPort)},
  });
  if (!jvm.gc_opts->empty()) data.set("BOOKIE_GC_OPTS", join(*jvm.gc_opts, " "));
  if (!jvm.gc_logging_opts->empty()) data.set("BOOKIE_GC_LOGGING_OPTS", join(*jvm.gc_logging_opts, " "));
  data.merge(ledgers);
  const bool recovers = spec.auto_recovery.value_or(true);
  data.set(kEmbeddedAutoRecovery, recovers ? "true" : "false");
  if (data.contains(kSeparateAutoRecovery)) data.set(kEmbeddedAutoRecovery, hardened::kReplacedByDeployment);
  // Ten minutes: a node that is drained or restarted must not set off the copying of its ledgers.
  if (recovers) data.set(kRecoveryDelay, kRecoveryDelaySeconds);
  for (const auto& [key, value] : value_or_empty(spec.options)) {
    if (!steers_volumes(key)) data.set("BK_" + key, value);
  }
  hardened::add_bookie_disk_settings(spec, user, data);
  if (is_apache_bookkeeper(spec)) say_what_images_say(value_or_empty(spec.options), data);
  hardened::add_bookie_metrics(spec.metrics, data);
  if (hardened::is_rack_aware(resource)) hardened::add_bookie_topology(resource, data);
  return data;
}

// A claim for each ledger and journal directory, unless they are asked to share one; one claim for the index, at the path
// that the image forces.
void resolve_directories(const BookkeeperResource& resource, BookieModel& model) {
  const BookkeeperStorage& storage = value_or_empty(resource.spec.storage);
  const TextMap& options = value_or_empty(resource.spec.options);
  const bool shared = value_or_empty(storage.layout) == "shared";
  const auto add = [&](const Directories& kind, const std::optional<Value>& claim, bool each) {
    const Value spec = hardened::claim_spec(hardened::pass_through(claim, "PersistentVolumeClaimSpec"), "10Gi");
    const std::vector<std::string> paths = directory_paths(kind, options);
    for (std::size_t i = 0; i < paths.size(); ++i) {
      const std::string name = names::directory_claim(kind.claim, each ? i : 0);
      MountModel mount{name, paths[i], ""};
      if (!each && paths.size() > 1) mount.sub_path = shared_sub_path(kind, options, i);
      model.mounts.push_back(std::move(mount));
      if (each || i == 0) model.claims.push_back({name, "", {}, {}, spec, true});
    }
  };
  add(kIndexDirectories, storage.index_volume_claim_template, false);
  add(kJournalDirectories, storage.journal_volume_claim_template, !shared);
  add(kLedgerDirectories, storage.ledger_volume_claim_template, !shared);
}

// The kernel accepts connections for a frozen JVM, so only an HTTP request shows that the bookie is alive. A user who changes the
// HTTP server must replace the readiness probe, and gets a TCP liveness probe.
void harden_bookie_probes(const Probes& probes, WorkloadModel& workload) {
  constexpr std::string_view kRunningPath = "/api/v1/bookie/is_ready";
  const bool uses_tcp = hardened::replaces_probe(workload, Component::bookie, "readinessProbe");
  if (uses_tcp) {
    workload.liveness.tcp_port = std::string(kPortName);
  } else {
    workload.liveness.http_port = std::string(kHttpPortName);
    workload.liveness.http_path = "/heartbeat";
  }
  hardened::set_timing(kBookieLiveness, probes.liveness_probe, workload.liveness);
  hardened::finish_probes(workload);
  // If the bookie fails during its start, BookieServer.start returns and the process keeps answering /heartbeat. That path ends the
  // startup probe, so that the liveness probe then restarts the bookie. A read-only bookie passes the liveness probe.
  if (!uses_tcp) workload.liveness.http_path = kRunningPath;
  workload.readiness.http_port = std::string(kHttpPortName);
  workload.readiness.http_path = kRunningPath;
  hardened::set_timing(kBookieReadiness, probes.readiness_probe, workload.readiness);
}

void harden_bookie_placement(const BookkeeperClusterSpec& spec, const Platform& platform, WorkloadModel& workload) {
  const Value target = placement::label_selector(workload.labels.target);
  PodPassThrough& user = workload.pass_through;
  user.affinity = hardened::pass_through(spec.affinity, "Affinity");
  if (user.affinity.is_null()) {
    user.affinity = placement::apart_on_hosts(target, platform.has_nodes_for(workload.replicas));
  }
  user.topology_spread_constraints = Value::list({placement::spread_data_over_zones(platform, target)});
  user.tolerations = hardened::pass_through(spec.tolerations, "[]Toleration");
}

// The entry point of Pravega's image edits its configuration, so that folder is a copy in an emptyDir, filled by the image itself.
void resolve_configuration(WorkloadModel& workload) {
  workload.scratch.push_back({"conf", std::string(kConfigPath), "16Mi", ""});
  static const Value kResources = hardened::resources({"50m", "500m", "128Mi"});
  workload.preparations.push_back({"conf",
                                   {"cp", "-R", std::string(kConfigPath) + "/.", std::string(kPreparePath)},
                                   {},
                                   "conf",
                                   std::string(kPreparePath),
                                   kResources});
}

// Apache's image runs as root up to 4.17 and as user 10000 from 4.18, which could not write the files of the earlier versions.
void keep_root_user(const BookkeeperClusterSpec& spec, const Platform& platform, WorkloadModel& workload) {
  if (platform.pod_security != PodSecurity::privileged || !is_apache_bookkeeper(spec) ||
      is_version_below(value_or_empty(spec.version), "4.18.0"))
    return;
  const auto forbids_root = [](const Value& owner) { return at(owner, {"securityContext", "runAsNonRoot"}) == Value(true); };
  const Value& pod = at(workload.pod_patch, "spec");
  if (forbids_root(pod) || forbids_root(server_patch(workload.pod_patch, Component::bookie))) return;
  // A sidecar that forbids root must not inherit that user from the pod.
  const auto needs_image_user = [&](const Value& one) { return forbids_root(one) && at(one, {"securityContext", "runAsUser"}).is_null(); };
  const bool is_inherited = std::ranges::none_of(items(at(pod, "containers")), needs_image_user);
  PodPassThrough& own = workload.pass_through;
  (is_inherited ? own.pod_security_context : own.container_security_context).set("runAsUser", Value(0));
}

void harden_bookie_pod(const BookkeeperResource& resource, const Platform& platform, WorkloadModel& workload) {
  const BookkeeperClusterSpec& spec = resource.spec;
  const BookkeeperImageSpec& image = value_or_empty(value_or_empty(spec.image).image_spec);
  workload.image = {image_on(platform, value_or_empty(image.repository), value_or_empty(spec.version)), value_or_empty(image.pull_policy)};
  workload.pass_through.init_containers = hardened::pass_through(spec.init_containers, "[]Container");
  const std::string& account = value_or_empty(spec.service_account_name);
  hardened::harden_pod(platform, account.empty() ? names::bookie(resource.name) : account, !account.empty(), workload);
  workload.prefers_amd64 = !is_apache_bookkeeper(spec);
  workload.pod_management_policy = "Parallel";  // a bad revision can be replaced by a good one without help
  workload.partition = 0;
  workload.min_ready_seconds = kBookieRejoinSeconds;
  workload.termination_grace_period_seconds = kBookieGraceSeconds;
  workload.priority_class = platform.bookie_priority;
  workload.pod_annotations = value_or_empty(spec.annotations);
  workload.command = {"bash", "-c", scripts::bookie_start(is_apache_bookkeeper(spec))};
  if (is_apache_bookkeeper(spec)) {
    // The start writes it, and `bookkeeper shell` reads it, whoever calls that in the pod.
    workload.env.push_back({"BOOKIE_CONF", "/tmp/bookie.conf"});
  } else {
    // The start-up script's ZooKeeper client keeps a history there.
    workload.env.push_back({"HOME", "/tmp"});
    resolve_configuration(workload);
  }
  workload.scratch.push_back({"logs", "/opt/bookkeeper/logs", "1Gi", ""});
  harden_bookie_placement(spec, platform, workload);
  workload.pod_patch = hardened::pass_through(spec.pod_template, "partial PodTemplateSpec");
  harden_bookie_probes(value_or_empty(spec.probes), workload);
  keep_root_user(spec, platform, workload);
}

}  // namespace

std::vector<BookieModel> harden_bookkeeper(const BookkeeperResource& resource, const BookkeeperLinks& links, const Platform& platform) {
  const BookkeeperClusterSpec& spec = resource.spec;
  const UserSettings user(resource);
  BookieModel model;
  WorkloadModel& workload = model.workload;
  workload.name = names::bookie(resource.name);
  workload.namespace_ = resource.namespace_;
  workload.origin = resource.document;
  workload.replicas = value_or_empty(spec.replicas);
  workload.labels = bookie_labels(resource, platform);
  workload.budget = {names::bookie(resource.name), workload.labels.object,
                     std::max(1, value_or_empty(spec.max_unavailable_bookkeeper_replicas)), "IfHealthyBudget"};
  harden_bookie_pod(resource, platform, workload);
  resolve_directories(resource, model);

  const Value resources = hardened::pass_through(spec.resources, "ResourceRequirements");
  const BookkeeperJvmOptions jvm = single_options(spec);
  const memory::Plan plan = memory::plan(memory::kBookie, memory::sizes_in(jvm), memory::limit_in(resources));
  workload.pass_through.resources = memory::resources(resources, plan, "500m", "2");
  model.headless_service = names::bookie_headless(resource.name, value_or_empty(spec.headless_svc_name_suffix));
  TextMap settings;
  const bool separates_recovery = hardened::separates_auto_recovery(spec, user);
  if (separates_recovery) settings.set(kSeparateAutoRecovery, "true");
  TextList tls_options;
  hardened::resolve_tls(resource, links, platform, model, settings, tls_options);
  model.config = {
      names::bookie(resource.name), workload.labels.object,
      config_data(resource, user, jvm, plan, ledger_variables(resource, links), std::move(settings), std::move(tls_options), workload)};
  // A bookie reads the delay once in the cluster's life; from then on it is in ZooKeeper, where `plan` changes it.
  TextMap rolling = model.config.data;
  if (option(rolling, kRecoveryDelay)) rolling.set(kRecoveryDelay, kRecoveryDelaySeconds);
  workload.pod_annotations.set(kChecksumAnnotation, checksum({&rolling}));
  hardened::name_zookeeper_members(links.zookeeper_members, model.config);

  model.autoscaler = hardened::bookie_autoscaler(platform, resource.name);
  model.port = kBookiePort;
  model.http_port = kBookieHttpPort;
  model.publishes_not_ready = true;
  model.names_target_ports = true;
  model.env_from.push_back({EnvSourceModel::Source::config_map, model.config.name, ""});
  const std::string extra(trim(value_or_empty(spec.env_vars)));
  if (!extra.empty()) model.env_from.push_back({EnvSourceModel::Source::config_map, extra, ""});
  const TextMap& options = value_or_empty(spec.options);
  using From = TextVolume::Source;
  detail::add_text_volumes(options, {From::config_map, From::host_path, From::empty_dir}, model.text_volumes);
  detail::add_text_mounts(options, {From::host_path, From::empty_dir, From::config_map}, model.mounts);
  hardened::give_way(model.text_volumes, model.mounts, workload);
  if (separates_recovery) model.auto_recovery = hardened::auto_recovery_workload(resource, platform, model);
  if (hardened::is_rack_aware(resource)) return hardened::split_by_zone(resource, platform, std::move(model));
  // A list in braces would copy it.
  std::vector<BookieModel> sets;
  sets.push_back(std::move(model));
  return sets;
}

}  // namespace pvg

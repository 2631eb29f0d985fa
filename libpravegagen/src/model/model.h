// The model: everything that is decided about a run, and nothing left open. resolve.h makes it of the specs; builders only
// assemble what stands here, so there are no fallbacks, no defaults and no version tests behind this line.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "kubernetes/objects.h"
#include "model/effective_settings.h"
#include "model/monitoring.h"
#include "model/secret_sources.h"
#include "resources/component.h"
#include "resources/text_volumes.h"
#include "schema/table.h"
#include "value/value.h"

namespace pvg {

// The labels of one component. The selector is that of the StatefulSet or Deployment, which cannot change on a live cluster;
// the target is what Services, budgets and placement find the pods by.
struct ComponentLabels {
  TextMap object;
  TextMap selector;
  TextMap target;
  TextMap pod;
};

struct ImageModel {
  std::string reference;  // repository:tag
  std::string pull_policy;
};

struct BudgetModel {
  std::string name;
  TextMap labels;
  std::int32_t max_unavailable = 0;
  std::string unhealthy_pod_eviction_policy;
};

// An emptyDir of a pod, and where its containers see it.
struct ScratchModel {
  std::string volume;
  std::string mount_path;
  std::string size_limit;
  std::string medium;
};

// An init container of ours: it fills a scratch volume before the server starts.
struct PreparationModel {
  std::string container;
  kube::Command command;
  kube::Command args;
  std::string volume;
  std::string mount_path;
  Value resources;
};

// Files that pods mount beside their variables.
struct FilesModel {
  std::string volume;
  std::string config_map;
  std::string mount_path;
  std::optional<std::int32_t> mode;
  std::string sub_path = {};  // of one file alone, which is then the mount path
};

struct EnvModel {
  std::string name;
  std::string value;
};

struct ServiceAccountModel {
  std::string name;
  TextMap labels;
  TextMap annotations;
  Value image_pull_secrets;
  std::optional<bool> automount_token;
};

// A mount of a volume that stands elsewhere in the model.
struct MountModel {
  std::string volume;
  std::string path;
  std::string sub_path;
};

// A certificate that cert-manager issues into a Secret.
struct CertificateModel {
  std::string secret;  // the Certificate has its name
  std::vector<std::string> dns_names;
  std::string issuer;
  std::string issuer_kind;
  std::string issuer_group;
  std::string password_secret;  // of the key store
  std::string password_key;
  bool client_too = false;  // the server shows it where it is a client itself
};

// The CA that signs the certificates of one custom resource, unless the input references an issuer.
struct CaModel {
  Component component;
  const Document* origin;
  kube::ObjectMeta metadata;  // The Certificate, its Secret and the Issuer that uses it have this name.
  std::string cluster_kind;
  std::string cluster_name;
};

// Kubernetes pass-through of one pod, as it goes into the pod.
struct PodPassThrough {
  Value init_containers;
  Value extra_containers;
  Value extra_volumes;
  Value extra_mounts;
  Value extra_env;
  Value resources;
  Value affinity;
  Value tolerations;
  Value node_selector;
  Value topology_spread_constraints;
  Value pod_security_context;
  Value container_security_context;
};

struct ClaimModel {
  std::string name;
  std::string namespace_;
  TextMap labels;
  TextMap annotations;
  Value spec;
  bool typed = false;  // the template carries apiVersion and kind
};

// The spec of a HorizontalPodAutoscaler.
struct AutoscalerModel {
  std::int32_t min = 0;
  std::int32_t max = 0;
  Value target;
  Value metric;
  Value behavior;
};

// The other end of a connection: pods, or addresses.
struct NetworkPeerModel {
  std::string namespace_;  // empty: the policy's own
  bool any_namespace = false;
  TextMap pods;         // none: all
  std::string cidr;     // set: these addresses, and none of the above counts
  Value verbatim = {};  // If set, this is a NetworkPolicyPeer of the user's, and the other members are ignored.
};

struct NetworkPortModel {
  std::int32_t number = 0;
  std::string protocol;
};

struct NetworkRuleModel {
  std::vector<NetworkPeerModel> peers;  // none: anyone
  std::vector<NetworkPortModel> ports;  // none: all
};

struct NetworkPolicyModel {
  std::string name;
  std::vector<NetworkRuleModel> ingress;
  std::vector<NetworkRuleModel> egress;
  bool is_inactive = false;  // See inactive_policy_spec().
};

struct ConfigModel {
  std::string name;
  TextMap labels;
  TextMap data;
};

// What a component's pods have in common, whichever it is.
struct WorkloadModel {
  const Document* origin = nullptr;  // the resource it comes from
  std::string name;                  // of the StatefulSet or Deployment
  std::string namespace_;
  ComponentLabels labels;
  TextMap object_annotations;
  TextMap pod_annotations;
  std::int32_t replicas = 0;
  ImageModel image;
  std::string update_strategy;  // of a StatefulSet
  std::string pod_management_policy;
  // Without a partition, Kubernetes 1.37 recreates an unready pod of a Parallel StatefulSet with the old revision, and deletes it again.
  std::optional<std::int32_t> partition;
  std::optional<std::int32_t> min_ready_seconds;  // A rollout waits this long after each pod becomes ready.
  std::string claims_when_deleted;                // empty: the API server's default
  std::string claims_when_scaled;
  std::string service_account;
  std::optional<ServiceAccountModel> makes_account;  // else the account is the user's, or the namespace's own
  std::optional<ConfigModel> variables;              // the input's own ConfigMap that `envVars` names
  std::optional<bool> automount_token;
  std::optional<bool> service_links;
  std::optional<std::int64_t> termination_grace_period_seconds;
  std::string priority_class;
  std::vector<std::string> image_pull_secrets;
  kube::Command command;      // none: the image's entry point
  std::vector<EnvModel> env;  // ours, before the user's
  std::vector<ScratchModel> scratch;
  std::vector<std::string> disposable_volumes;  // Cluster Autoscaler may discard these emptyDirs.
  bool read_only_root = false;
  bool prefers_amd64 = false;  // The image is one of the Pravega project's, which exist only for amd64, or a copy of one.
  Value job_metadata;          // The user's labels and annotations for the pods of Jobs, or null.
  std::vector<PreparationModel> preparations;
  std::optional<SecretPropertiesModel> secret_properties;
  kube::Command pre_stop;
  std::optional<kube::Probe> startup;
  kube::Probe readiness;
  kube::Probe liveness;
  BudgetModel budget;
  std::optional<AutoscalerModel> autoscaler;  // with one, replicas is its maximum and is not written
  std::optional<NetworkPolicyModel> network_policy;
  std::optional<CertificateModel> certificate;
  PodPassThrough pass_through;
  Value pod_patch;   // the user's partial pod template; null: none
  std::string zone;  // If set, the pods run only in this zone, in addition to the user's node affinity.
};

// The replicas that are there at all times.
[[nodiscard]] inline std::int32_t fewest_replicas(const WorkloadModel& workload) {
  return workload.autoscaler ? workload.autoscaler->min : workload.replicas;
}

// What an account may do, and where.
struct PermissionModel {
  std::string name;  // of the role and its binding
  TextMap labels;
  bool cluster_wide = false;
  std::string account_namespace;
  struct Rule {
    std::string resource;
    std::vector<std::string> names;  // none: all
  };
  std::vector<Rule> readable;  // with the verb get
};

// A Service that gives access from outside the cluster.
struct ExternalServiceModel {
  std::string name;
  TextMap annotations;
  std::string type;
  std::string traffic_policy;
  std::string load_balancer_ip;
  std::int32_t port = 0;
  std::int32_t target_port = 0;
  std::string pod_name;  // the one pod it leads to
  TextMap selector;      // The labels that the Service selects in addition to those of an internal Service, or to `pod_name`.
  std::string load_balancer_class;
  std::vector<std::string> source_ranges;
  std::optional<std::int32_t> node_port;
  std::optional<std::int32_t> rest_node_port;  // Only the controllers have a second port.
  bool publishes_not_ready = false;
};

// One init container that copies a plugin into the controller's class path.
struct PluginCopy {
  std::string container;
  std::string image;
  kube::Command command;  // none: the image copies by its own entry point
  kube::Command args;
  std::string mount_path;  // where it sees the volume
};

struct PluginsModel {
  std::string volume;
  std::string mount_path;
  std::vector<PluginCopy> copies;
  std::string also_mounted_at;  // a second place in the server; may be empty
  std::string pull_policy;
  std::string size_limit;
  Value resources;
  Value security_context;
};

// The users of the input.
struct UsersModel {
  ConfigModel config;  // It lists their grants.
  FilesModel files;
  std::vector<kube::SecretSource> passwords;
};

struct ControllerModel {
  WorkloadModel workload;
  ConfigModel config;
  std::optional<FilesModel> logging;
  std::optional<FilesModel> agent;
  bool names_target_ports = false;
  std::optional<std::int32_t> max_surge;
  std::optional<std::int32_t> max_unavailable;
  std::int32_t rest_port = 0;
  std::int32_t grpc_port = 0;
  std::string service_name;
  std::string service_type;
  TextMap service_annotations;
  std::optional<ExternalServiceModel> external_service;  // a second one, beside the internal
  std::string peer_service;                              // If set, a headless Service lists all controllers, ready or not.
  std::vector<TextVolume> text_volumes;
  std::vector<MountModel> mounts;
  std::optional<PluginsModel> plugins;
  std::optional<UsersModel> users;
  std::vector<SecretMount> secrets;  // in the order they are mounted
  std::string influx_db_mount_path;  // empty: no credentials
  std::int32_t progress_deadline_seconds = 0;
  std::int32_t revision_history_limit = 0;
};

// A reference in envFrom.
struct EnvSourceModel {
  enum class Source : std::uint8_t { config_map, secret };
  Source source = Source::config_map;
  std::string name;
  std::string prefix;
};

// A claim that is made for the long-term storage, and with NFS the volume behind it.
struct StorageClaimModel {
  std::string name;
  TextMap labels;
  TextMap annotations;
  Value spec;
  std::string volume_name;  // empty: no static volume
  Value volume_spec;
  std::string finalizer;  // It is empty if a deletion loses no data, or if the user accepts that.
};

struct SegmentStoreModel {
  WorkloadModel workload;
  ConfigModel config;
  std::optional<FilesModel> logging;
  std::optional<FilesModel> agent;
  bool names_target_ports = false;
  std::optional<ConfigModel> topology;  // It is set only if the bookies are in another namespace.
  std::optional<FilesModel> topology_files;
  std::optional<ConfigModel> users;  // for /etc/passwd
  std::optional<FilesModel> users_file;
  std::optional<PluginsModel> plugins;
  std::optional<StorageClaimModel> makes_storage_claim;
  std::int32_t port = 0;
  std::optional<std::int32_t> rest_port;  // when it can be reached from outside the pod
  std::string stateful_set_service;       // spec.serviceName
  std::string headless_service;
  std::string published_address;     // The address that clients get. It refers to POD_NAME and POD_NAMESPACE, and may be empty.
  bool publishes_not_ready = false;  // A segment store serves its containers before its pod is ready.
  std::vector<ExternalServiceModel> external_services;
  std::vector<PermissionModel> permissions;
  std::vector<EnvSourceModel> env_from;
  std::vector<TextVolume> text_volumes;
  std::vector<ClaimModel> claims;  // the cache, before 0.7
  std::vector<MountModel> mounts;
  // Secrets that are mounted before and after the long-term storage: the order of a pod's lists is part of its template.
  std::vector<SecretMount> secrets_before_storage;
  std::optional<Value> storage_claim;  // PersistentVolumeClaimVolumeSource, with FILESYSTEM long-term storage
  std::vector<SecretMount> secrets_after_storage;
  std::string influx_db_mount_path;
};

// The Job that creates and updates the declared scopes and streams.
struct StreamsModel {
  enum class Lifetime : std::uint8_t {
    until_success,  // No tool deletes the Job.
    pruned,         // The tool deletes a Job that is no longer rendered.
    replaced,       // The tool recreates a Job whose pod template changes.
  };

  std::string cluster;
  Lifetime lifetime = Lifetime::until_success;
  std::vector<ConfigModel> configs;               // See stream_entries.h.
  Component template_of = Component::controller;  // The pod is derived from the pods of this component.
  WorkloadModel workload;                         // It lists what differs from those pods.
  std::string await_script;
  std::string trust_store;  // The path of the CA in the container of the segment stores. It is empty without TLS.
  std::string script;
  std::vector<EnvSourceModel> env_from;
  std::vector<SecretMount> secrets;
  std::optional<PluginsModel> plugins;
};

struct PravegaModel {
  std::optional<ConfigModel> logging;         // shared by both servers
  std::optional<ConfigModel> agent;           // The build adds the JAR to this ConfigMap.
  std::optional<ConfigModel> inline_secrets;  // what the user wrote into options and must not stay there
  ControllerModel controller;
  SegmentStoreModel segment_store;
  std::optional<StreamsModel> streams = {};
};

struct BookieModel {
  WorkloadModel workload;
  ConfigModel config;
  std::int32_t port = 0;
  std::optional<std::int32_t> http_port;
  std::optional<ConfigModel> topology;  // the script that tells a host's zone
  std::optional<FilesModel> topology_files;
  bool shares_objects = false;       // another set of the cluster makes what all sets share
  bool publishes_not_ready = false;  // a bookie reads its own name before it is ready
  bool names_target_ports = false;
  std::string headless_service;
  std::vector<EnvSourceModel> env_from;
  std::vector<TextVolume> text_volumes;
  std::vector<SecretMount> secrets;
  std::vector<ClaimModel> claims;
  std::vector<MountModel> mounts;
  std::optional<AutoscalerModel> autoscaler;   // It scales the custom resource, so the workload keeps its replica count.
  std::optional<WorkloadModel> auto_recovery;  // Only the first set has it. It lists what differs from the pod of a bookie.
};

struct ZookeeperServiceModel {
  std::string name;
  TextMap labels;
  TextMap annotations;
  struct Port {
    std::string name;
    std::int32_t number = 0;
    std::string target;  // the container port's name; empty: the same number
  };
  std::vector<Port> ports;
  std::string type;  // empty: inside the cluster
  bool headless = false;
  bool publishes_not_ready = false;
};

// The Job that writes the ensemble's size where the members read it before they stop.
struct ZookeeperSizeJobModel {
  TextMap labels;
  std::string script;
  Value resources;
  std::int32_t backoff_limit = 0;
  std::optional<std::int32_t> ttl_seconds_after_finished;
};

struct ZookeeperModel {
  std::string cluster;
  std::string pod_generate_name;
  WorkloadModel workload;
  kube::Command command;
  std::string working_dir;
  ConfigModel config;
  Value ports;  // []ContainerPort
  std::vector<SecretMount> secrets;
  ZookeeperServiceModel client;
  ZookeeperServiceModel headless;
  ZookeeperServiceModel admin_server;
  std::vector<ExternalServiceModel> external_services;  // one for each member
  std::optional<ZookeeperSizeJobModel> size_job;
  std::optional<ClaimModel> claim;  // without one the data is in an emptyDir
  Value empty_dir;
  std::optional<ClaimModel> log_claim;  // If set, the transaction log has its own volume, mounted at log_directory.
  std::string log_directory;
  bool sidecars_first = false;  // zookeeper-operator lists the sidecars before the server's container.
};

struct Model {
  std::vector<ZookeeperModel> zookeeper;
  std::vector<BookieModel> bookkeeper;
  std::vector<PravegaModel> pravega;
  std::vector<CaModel> cas;
};

// Calls visit(component, workload) for each workload of a Model, which can be const.
template <typename AnyModel, typename Visit>
void for_each_workload(AnyModel& model, Visit visit) {
  for (auto& ensemble : model.zookeeper) visit(Component::zookeeper, ensemble.workload);
  for (auto& bookies : model.bookkeeper) {
    visit(Component::bookie, bookies.workload);
    if (bookies.auto_recovery) visit(Component::auto_recovery, *bookies.auto_recovery);
  }
  for (auto& pravega : model.pravega) {
    visit(Component::segment_store, pravega.segment_store.workload);
    visit(Component::controller, pravega.controller.workload);
  }
}

template <typename Visit>
void for_each_plugins(Model& model, Visit visit) {
  for (PravegaModel& one : model.pravega) {
    if (one.controller.plugins) visit(*one.controller.plugins, one.controller.workload);
    if (one.segment_store.plugins) visit(*one.segment_store.plugins, one.segment_store.workload);
  }
}

}  // namespace pvg

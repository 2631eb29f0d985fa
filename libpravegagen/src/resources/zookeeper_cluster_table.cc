// The rows of ZookeeperCluster v1beta1. zookeeper-operator api/v1beta1/zookeepercluster_types.go.
#include "resources/zookeeper_cluster.h"

#include "resources/limits.h"

namespace pvg {

template <>
const Table& table_of<ZookeeperImage>() {
  static constexpr Field kFields[] = {
      field<&ZookeeperImage::repository>("repository", {.doc = "Repository of the ZooKeeper image, without a tag. Both `pravega/zookeeper` "
                                                               "and the official `zookeeper` image are supported.\n"
                                                               "Operator mode does not support the official image.",
                                                        .operator_default = "pravega/zookeeper",
                                                        .format = Format::image_repository,
                                                        .zero_is_unset = true,
                                                        .omit_zero = true}),
      field<&ZookeeperImage::tag>(
          "tag", {.doc = "Tag of the ZooKeeper image, as a quoted string. Tags of `pravega/zookeeper` are zookeeper-operator versions (use "
                         "0.2.11 or later). Tags of the official `zookeeper` image are ZooKeeper versions (use 3.8 or later).",
                  .operator_default = "0.2.14",
                  .hardened_default = "0.2.15",
                  .format = Format::image_tag,
                  .zero_is_unset = true,
                  .omit_zero = true}),
      field<&ZookeeperImage::pull_policy>("pullPolicy", {.doc = "`imagePullPolicy` of the ZooKeeper container.",
                                                         .operator_default = "Always",
                                                         .hardened_default = "IfNotPresent",
                                                         .choices = "Always|Never|IfNotPresent",
                                                         .zero_is_unset = true,
                                                         .omit_zero = true}),
      field<&ZookeeperImage::distribution>(
          "distribution", {.doc = "The public image that your image is a copy or a rebuild of: `pravega` for `pravega/zookeeper`, or "
                                  "`official` for the official `zookeeper` image. The two need different start commands and probes.",
                           .default_note = "inferred from the repository and the tag",
                           .choices = "pravega|official",
                           .extension = true}),
      field<&ZookeeperImage::version>(
          "version",
          {.doc = "Version of the ZooKeeper server in the image, such as `3.9.6`. Set it if the tag does not start with that "
                  "version. pravegagen uses it to check settings and downgrades, and to configure logging and certificate renewal.",
           .default_note = "inferred from the tag",
           .extension = true}),
  };
  static constexpr NameHint kHints[] = {{"imageSpec", "move repository, tag and pullPolicy directly under image"}};
  static constexpr Table kTable{"ContainerImage", kFields, "Container image of the ZooKeeper servers.", kHints};
  return kTable;
}

template <>
const Table& table_of<ZookeeperPodPolicy>() {
  using Pod = ZookeeperPodPolicy;
  static constexpr Field kFields[] = {
      field<&Pod::labels>("labels",
                          {.doc = "Additional labels for the ZooKeeper pods. They take precedence over `spec.labels`. You can override the "
                                  "default `release` label, but not `app`. pravegagen also adds a fixed `kind` label.",
                           .operator_default = "{}",
                           .default_note = "`app` and `release`, both set to the name of the ZookeeperCluster",
                           .omit_zero = true}),
      field<&Pod::node_selector>(
          "nodeSelector",
          {.doc = "Node selector for the ZooKeeper pods: they are scheduled only on nodes with these labels.", .omit_zero = true}),
      field<&Pod::affinity>(
          "affinity",
          {.doc = "Affinity rules for the ZooKeeper pods. Setting this field, even to `{}`, replaces the default, so include your own "
                  "`podAntiAffinity`. To select a node pool and keep the default, use `pod.nodeSelector`.\n"
                  "In operator mode the default anti-affinity is always preferred, not required.",
           .kubernetes = "Affinity",
           .default_note = "required pod anti-affinity, one server per node (preferred if RenderConfig `nodes` is less than `replicas`)",
           .omit_zero = true}),
      field<&Pod::topology_spread_constraints>("topologySpreadConstraints",
                                               {.doc = "Topology spread constraints for the ZooKeeper pods. Setting this field replaces "
                                                       "the default. In `labelSelector`, use the label `app: <cluster-name>`.\n"
                                                       "In operator mode there is no default constraint.",
                                                .kubernetes = "[]TopologySpreadConstraint",
                                                .default_note = "preferred spread across zones (required if RenderConfig `zones` is set)",
                                                .omit_zero = true}),
      field<&Pod::resources>(
          "resources", {.doc = "CPU and memory requests and limits of each ZooKeeper container. The JVM heap is half of the memory limit, "
                               "unless you set `ZK_SERVER_HEAP` (in megabytes) in `pod.env`. If you set only the memory request or only "
                               "the memory limit, the other gets the same value. If you set no memory value, the default memory applies, "
                               "even with a larger heap. The default CPU limit applies only if you leave this whole field unset.\n"
                               "Operator mode has no default resources and does not fill in omitted values. Its default heap is 1000 MB.",
                        .kubernetes = "ResourceRequirements",
                        .default_note = "requests of 250m CPU and 2Gi memory, limits of 1 CPU and 2Gi memory",
                        .omit_zero = true}),
      field<&Pod::tolerations>("tolerations",
                               {.doc = "Tolerations for the ZooKeeper pods.", .kubernetes = "[]Toleration", .omit_zero = true}),
      field<&Pod::env>(
          "env", {.doc = "Additional environment variables for the ZooKeeper container.", .kubernetes = "[]EnvVar", .omit_zero = true}),
      field<&Pod::annotations>("annotations", {.doc = "Additional annotations for the ZooKeeper pods.", .omit_zero = true}),
      field<&Pod::security_context>("securityContext",
                                    {.doc = "Pod security context of the ZooKeeper pods. Each field that you set overrides the "
                                            "corresponding default. RenderConfig `podSecurity` and `fixedUsers` change the defaults.\n"
                                            "In operator mode there is no default security context.",
                                     .kubernetes = "PodSecurityContext",
                                     .default_note = "`runAsNonRoot: true`, `runAsUser: 1000`, `runAsGroup: 1000`, `fsGroup: 1000`, "
                                                     "`fsGroupChangePolicy: OnRootMismatch` and the `RuntimeDefault` seccomp profile",
                                     .omit_zero = true}),
      field<&Pod::termination_grace_period_seconds>(
          "terminationGracePeriodSeconds", {.doc = "Grace period, in seconds, for a ZooKeeper pod to shut down before it is killed.\n"
                                                   "In operator mode 0 is treated as unset.",
                                            .operator_default = "30",
                                            .hardened_default = kNoDefault,
                                            .default_note = "60",
                                            .min = 0,
                                            .zero_is_unset = true,
                                            .omit_zero = true}),
      field<&Pod::service_account_name>("serviceAccountName",
                                        {.doc = "Name of the ServiceAccount of the ZooKeeper pods. pravegagen generates it, unless the "
                                                "name is `default` or you set `createServiceAccount: false`.",
                                         .operator_default = "default",
                                         .hardened_default = kNoDefault,
                                         .default_note = "pravegagen creates a dedicated ServiceAccount, `<cluster-name>-zookeeper`",
                                         .format = Format::object_name,
                                         .zero_is_unset = true,
                                         .omit_zero = true}),
      field<&Pod::image_pull_secrets>(
          "imagePullSecrets",
          {.doc = "Secrets with registry credentials, added to the `imagePullSecrets` of the ZooKeeper pods.\n"
                  "In operator mode they are added only to the generated ServiceAccount, so you must also set `serviceAccountName`.",
           .kubernetes = "[]LocalObjectReference",
           .omit_zero = true}),
      field<&Pod::create_service_account>(
          "createServiceAccount",
          {.doc =
               "Generates the ServiceAccount in `serviceAccountName`. Set this field to false if you manage that ServiceAccount yourself.",
           .hardened_default = "true",
           .extension = true}),
      field<&Pod::service_account_annotations>(
          "serviceAccountAnnotations",
          {.doc = "Annotations for the generated ServiceAccount of the ZooKeeper pods. Ignored if none is generated.", .extension = true}),
  };
  static constexpr Table kTable{"PodPolicy", kFields, "Settings of the ZooKeeper pods."};
  return kTable;
}

template <>
const Table& table_of<ZookeeperAdminServerService>() {
  using Service = ZookeeperAdminServerService;
  static constexpr Field kFields[] = {
      field<&Service::annotations>("annotations", {.doc = "Annotations for the ZooKeeper AdminServer Service.", .omit_zero = true}),
      field<&Service::external>(
          "external",
          {.doc = "Exposes the ZooKeeper AdminServer through a LoadBalancer Service. Use with care: the AdminServer has no authentication.",
           .operator_default = "false",
           .omit_zero = true}),
  };
  static constexpr Table kTable{"AdminServerServicePolicy", kFields, "Service for ZooKeeper's HTTP AdminServer."};
  return kTable;
}

template <>
const Table& table_of<ZookeeperClientService>() {
  static constexpr Field kFields[] = {
      field<&ZookeeperClientService::annotations>("annotations",
                                                  {.doc = "Annotations for the ZooKeeper client Service.", .omit_zero = true}),
      field<&ZookeeperClientService::type>("type", {.doc = "Type of the ZooKeeper client Service. Use `NodePort` or `LoadBalancer` to "
                                                           "reach ZooKeeper from outside the Kubernetes cluster.",
                                                    .hardened_default = "ClusterIP",
                                                    .choices = "ClusterIP|NodePort|LoadBalancer",
                                                    .extension = true}),
  };
  static constexpr NameHint kHints[] = {
      {"external", "use clientService.type (hardened mode only) to expose the Service outside the Kubernetes cluster"},
      {"spec", "use clientService.type (hardened mode only) to expose the Service outside the Kubernetes cluster"},
  };
  static constexpr Table kTable{"ClientServicePolicy", kFields, "Service that ZooKeeper clients connect to.", kHints};
  return kTable;
}

template <>
const Table& table_of<ZookeeperHeadlessService>() {
  static constexpr Field kFields[] = {
      field<&ZookeeperHeadlessService::annotations>("annotations",
                                                    {.doc = "Annotations for the ZooKeeper headless Service.", .omit_zero = true}),
  };
  static constexpr NameHint kHints[] = {
      {"publishNotReadyAddresses",
       "remove this field; with the pravega/zookeeper image it would make the first server wait for an ensemble that does not exist yet"},
  };
  static constexpr Table kTable{"HeadlessServicePolicy", kFields, "Headless Service that gives each ZooKeeper server a stable DNS name.",
                                kHints};
  return kTable;
}

template <>
const Table& table_of<ZookeeperPersistence>() {
  static constexpr Field kFields[] = {
      field<&ZookeeperPersistence::reclaim_policy>(
          "reclaimPolicy",
          {.doc = "Controls whether zookeeper-operator deletes the PersistentVolumeClaims when the ZookeeperCluster is deleted. It has no "
                  "effect on the rendered manifests: deleting the StatefulSet does not delete the PersistentVolumeClaims.",
           .operator_default = "Retain",
           .choices = "Delete|Retain",
           .zero_is_unset = true,
           .omit_zero = true,
           .alias = "volumeReclaimPolicy"}),
      field<&ZookeeperPersistence::spec>(
          "spec", {.doc = "PersistentVolumeClaim spec for each ZooKeeper server's data volume. Fields that you omit keep their defaults. "
                          "On a running cluster, use `pravegagen plan` to increase the size.\n"
                          "In operator mode `accessModes` is always `ReadWriteOnce`, and a storage request of 0 is treated as unset.",
                   .kubernetes = "PersistentVolumeClaimSpec",
                   .default_note = "ReadWriteOnce, 20Gi, in the default StorageClass",
                   .omit_zero = true}),
      field<&ZookeeperPersistence::annotations>(
          "annotations", {.doc = "Annotations for the ZooKeeper PersistentVolumeClaims.", .omit_zero = true, .immutable = true}),
      field<&ZookeeperPersistence::data_log_volume_claim_template>(
          "dataLogVolumeClaimTemplate",
          {.doc =
               "PersistentVolumeClaim spec for a second volume that stores each server's transaction log, so that snapshots do not delay "
               "writes. Omitted fields default to ReadWriteOnce and 10Gi. The volume is mounted at `dataLogDir`, by default `/datalog`. "
               "Adding it to a running ensemble requires moving the log files, and it cannot be removed.",
           .kubernetes = "PersistentVolumeClaimSpec",
           .default_note = "the transaction log is stored on the data volume",
           .extension = true,
           .alias = "dataLogDir|datalog"}),
  };
  static constexpr NameHint kHints[] = {
      {"resources", "did you mean spec.persistence.spec.resources?"},
      {"size", "did you mean spec.persistence.spec.resources.requests.storage?"},
      {"storage", "did you mean spec.persistence.spec.resources.requests.storage?"},
      {"storageClassName", "did you mean spec.persistence.spec.storageClassName?"},
      {"storageClass", "did you mean spec.persistence.spec.storageClassName?"},
      {"accessModes", "did you mean spec.persistence.spec.accessModes?"},
      {"volumeMode", "did you mean spec.persistence.spec.volumeMode?"},
      {"selector", "did you mean spec.persistence.spec.selector?"},
  };
  static constexpr Table kTable{"Persistence", kFields, "Persistent storage of the ZooKeeper servers.", kHints};
  return kTable;
}

template <>
const Table& table_of<ZookeeperEphemeral>() {
  static constexpr Field kFields[] = {
      field<&ZookeeperEphemeral::empty_dir_volume_source>(
          "emptydirvolumesource", {.doc = "Medium and size limit of the emptyDir volume that stores ZooKeeper's data.",
                                   .kubernetes = "EmptyDirVolumeSource",
                                   .omit_zero = true,
                                   .alias = "emptyDir|emptyDirVolumeSource"}),
  };
  static constexpr Table kTable{"Ephemeral", kFields, "emptyDir storage of the ZooKeeper servers, for tests only."};
  return kTable;
}

template <>
const Table& table_of<IpBlock>() {
  static constexpr Field kFields[] = {
      field<&IpBlock::cidr>("cidr", {.doc = "Range of IP addresses in CIDR notation, such as `10.0.0.0/16`.", .required = true}),
      field<&IpBlock::except>("except", {.doc = "Smaller ranges inside `cidr` that are excluded, in CIDR notation."}),
  };
  static constexpr Table kTable{"IPBlock", kFields, "Range of client IP addresses."};
  return kTable;
}

template <>
const Table& table_of<NetworkPolicyPeer>() {
  using Peer = NetworkPolicyPeer;
  static constexpr Field kFields[] = {
      field<&Peer::pod_selector>("podSelector", {.doc = "Selects client pods by label; `{}` selects all pods. The pods must be in the "
                                                        "servers' namespace, unless you also set `namespaceSelector`.",
                                                 .kubernetes = "LabelSelector"}),
      field<&Peer::namespace_selector>(
          "namespaceSelector",
          {.doc = "Selects the namespaces of the client pods by label; `{}` selects all namespaces.", .kubernetes = "LabelSelector"}),
      field<&Peer::ip_block>("ipBlock", {.doc = "Selects clients by IP address. You cannot combine it with a selector in the same item."}),
  };
  static constexpr Table kTable{"NetworkPolicyPeer", kFields, "Clients that a NetworkPolicy allows."};
  return kTable;
}

template <>
const Table& table_of<ZookeeperClusterSpec>() {
  using Spec = ZookeeperClusterSpec;
  static constexpr Field kFields[] = {
      field<&Spec::image>("image", {.doc = "Container image of the ZooKeeper servers. If you set it, set both `repository` and `tag`. "
                                           "It is required with a registry mirror, or with a digest for `pravega/zookeeper:0.2.15`.\n"
                                           "In operator mode, the defaults of its fields always apply.",
                                    .operator_default = "{}",
                                    .hardened_default = kNoDefault,
                                    .default_note = "the official image, `zookeeper:3.9.6`",
                                    .omit_zero = true}),
      field<&Spec::labels>(
          "labels",
          {.doc = "Additional labels for the ZooKeeper pods, StatefulSet, Services, ConfigMap and PodDisruptionBudget. Do not set `app` or "
                  "`release` here, because some objects keep the default value.\n"
                  "In operator mode the labels are also added to the volumeClaimTemplate, so they cannot be changed on a running cluster.",
           .operator_default = "{}",
           .default_note = "`app` and `release`, both set to the name of the ZookeeperCluster",
           .omit_zero = true}),
      field<&Spec::replicas>("replicas",
                             {.doc = "Number of ZooKeeper servers. Use an odd number, and at least 3 to tolerate the failure of one "
                                     "server. To resize a running ensemble, use `pravegagen plan` while all servers are healthy.",
                              .operator_default = "3",
                              .min = 1,
                              .max = limits::kZookeeperServers,
                              .zero_is_unset = true,
                              .omit_zero = true,
                              .alias = "size"}),
      field<&Spec::ports>(
          "ports",
          {.doc = "Container ports of the ZooKeeper servers, identified by name. To change a default port, list it under the same name. "
                  "The other default ports are kept. A port with a new name is added to the container, but not to any Service.",
           .kubernetes = "[]ContainerPort",
           .default_note = "client 2181, quorum 2888, leader-election 3888, metrics 7000, admin-server 8080",
           .omit_zero = true}),
      field<&Spec::pod>("pod", {.doc = "Settings of the ZooKeeper pods, such as resources, scheduling and the ServiceAccount.",
                                .operator_default = "{}",
                                .omit_zero = true}),
      field<&Spec::admin_server_service>("adminServerService",
                                         {.doc = "Settings of the Service for ZooKeeper's HTTP AdminServer, `<cluster-name>-admin-server`.",
                                          .operator_default = "{}",
                                          .omit_zero = true}),
      field<&Spec::client_service>("clientService",
                                   {.doc = "Settings of the Service that ZooKeeper clients connect to, `<cluster-name>-client`.",
                                    .operator_default = "{}",
                                    .omit_zero = true}),
      field<&Spec::trigger_rolling_restart>(
          "triggerRollingRestart",
          {.doc = "Makes pravegagen's operator or zookeeper-operator restart all ZooKeeper pods once. With pravegagen's operator, set it "
                  "to false before the next restart. It has no effect on the rendered manifests.",
           .operator_default = "false",
           .omit_zero = true}),
      field<&Spec::headless_service>(
          "headlessService",
          {.doc = "Settings of the headless Service that gives each ZooKeeper server a stable DNS name, `<cluster-name>-headless`.",
           .operator_default = "{}",
           .omit_zero = true}),
      field<&Spec::storage_type>("storageType",
                                 {.doc = "Storage for ZooKeeper's data. `persistence` uses PersistentVolumeClaims. `ephemeral` uses "
                                         "emptyDir volumes, whose data is lost when the pod is deleted. The value is case-insensitive, and "
                                         "anything other than `ephemeral` is treated as `persistence`.",
                                  .default_note = "`persistence`",
                                  .zero_is_unset = true,
                                  .omit_zero = true,
                                  .immutable = true}),
      field<&Spec::persistence>(
          "persistence",
          {.doc = "PersistentVolumeClaim settings of the ZooKeeper servers. Ignored if `storageType` is `ephemeral`.", .omit_zero = true}),
      field<&Spec::ephemeral>("ephemeral", {.doc = "emptyDir settings of the ZooKeeper servers, for tests only: the data is lost when the "
                                                   "pod is deleted. Ignored unless `storageType` is `ephemeral`.",
                                            .omit_zero = true}),
      field<&Spec::config>("config", {.doc = "ZooKeeper server settings, written to `zoo.cfg`.",
                                      .operator_default = "{}",
                                      .omit_zero = true,
                                      .alias = "conf|zookeeperConfig"}),
      field<&Spec::domain_name>("domainName",
                                {.doc = "DNS domain for ExternalDNS. The headless Service, and each Service created by `externalAccess`, "
                                        "gets an ExternalDNS annotation with the host name `<service-name>.<domainName>`.",
                                 .format = Format::domain_name,
                                 .zero_is_unset = true,
                                 .omit_zero = true}),
      field<&Spec::kubernetes_cluster_domain>(
          "kubernetesClusterDomain",
          {.doc = "Ignored in hardened mode, where the ZooKeeper servers detect the DNS domain of the Kubernetes cluster at startup.\n"
                  "In operator mode it sets the DNS domain that the servers use to find each other (default `cluster.local`).",
           .format = Format::domain_name,
           .zero_is_unset = true,
           .omit_zero = true,
           .alias = "clusterDomain"}),
      field<&Spec::containers>("containers", {.doc = "Sidecar containers for the ZooKeeper pods.\n"
                                                     "In operator mode they are listed before the ZooKeeper container.",
                                              .kubernetes = "[]Container",
                                              .omit_zero = true}),
      field<&Spec::init_containers>(
          "initContainers", {.doc = "Additional init containers for the ZooKeeper pods.", .kubernetes = "[]Container", .omit_zero = true}),
      field<&Spec::volumes>("volumes", {.doc = "Additional volumes for the ZooKeeper pods. Do not reuse the names of the generated "
                                               "volumes, such as `conf`, `data` and `logs`.",
                                        .kubernetes = "[]Volume",
                                        .omit_zero = true}),
      field<&Spec::volume_mounts>(
          "volumeMounts",
          {.doc = "Additional volume mounts for the ZooKeeper container.", .kubernetes = "[]VolumeMount", .omit_zero = true}),
      field<&Spec::probes>(
          "probes",
          {.doc = "Timing of the ZooKeeper servers' readiness and liveness probes.\n"
                  "In operator mode both probes default to: after 10s, every 10s, timeout 10s, failure threshold 3.",
           .operator_default = "{}",
           .default_note = "readiness probe after 10s, every 10s, timeout 30s, failure threshold 3; liveness probe after "
                           "60s, every 10s, timeout 10s, failure threshold 3; a startup probe allows 15 minutes for the server to start",
           .omit_zero = true}),
      field<&Spec::max_unavailable_replicas>("maxUnavailableReplicas",
                                             {.doc = "`maxUnavailable` of the ZooKeeper PodDisruptionBudget; 0 is treated as 1. Keep it "
                                                     "below half of `replicas`, or a node drain can make the ensemble lose its quorum.",
                                              .operator_default = "1",
                                              .zero_is_unset = true,
                                              .negative_is_unset = true,
                                              .omit_zero = true}),
      field<&Spec::tls>("tls",
                        {.doc = "Enables TLS between the ZooKeeper servers, using a certificate from a Secret. The bookies, controllers "
                                "and segment stores in the same input then also connect with TLS. The client port still accepts plaintext "
                                "connections, because ZooKeeper's probes and its start and stop scripts do not use TLS.",
                         .default_note = "TLS is disabled",
                         .extension = true}),
      field<&Spec::trusted_network>("trustedNetwork", {.doc = kTrustedNetworkDoc, .default_note = "false", .extension = true}),
      field<&Spec::external_access>("externalAccess",
                                    {.doc = "Exposes each ZooKeeper server outside the Kubernetes cluster through its own Service. The "
                                            "value is the Service type. If this field is unset, these Services are not created.",
                                     .choices = "NodePort|LoadBalancer",
                                     .extension = true}),
      field<&Spec::network_policy_peers>(
          "networkPolicyPeers",
          {.doc = "Clients that the NetworkPolicy allows on the client port, written like the `from` list of an ingress rule. The bookies "
                  "and Pravega servers in the same input are always allowed. If this field is set, the ensemble gets a policy even if its "
                  "users "
                  "are outside the input.",
           .default_note = "no other clients; or all clients, if the client port is exposed outside the Kubernetes cluster",
           .extension = true,
           .alias = "networkPolicy|clients"}),
      field<&Spec::pod_template>("podTemplate",
                                 {.doc = "Overrides for the ZooKeeper pod template, applied as a strategic merge patch; these values take "
                                         "precedence. Use it for sidecars, `nodeSelector`, `priorityClassName` and extra volumes. The main "
                                         "container is named `zookeeper`. You cannot override selector labels.",
                                  .kubernetes = "partial PodTemplateSpec",
                                  .extension = true}),
  };
  static constexpr NameHint kHints[] = {
      {"logging", "remove this field; pravegagen generates ZooKeeper's logging configuration"},
      {"additionalConfig", "did you mean spec.config.additionalConfig?"},
      {"storageClassName", "did you mean spec.persistence.spec.storageClassName?"},
      {"version", "did you mean spec.image.tag?"},
  };
  static constexpr Table kTable{"ZookeeperClusterSpec", kFields, "Desired state of a ZooKeeper ensemble.", kHints};
  return kTable;
}

}  // namespace pvg

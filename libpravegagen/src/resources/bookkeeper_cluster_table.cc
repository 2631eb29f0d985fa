// The rows of BookkeeperCluster v1alpha1. bookkeeper-operator api/v1alpha1/bookkeepercluster_types.go.
#include "resources/bookkeeper_cluster.h"

#include "resources/limits.h"

namespace pvg {

template <>
const Table& table_of<BookkeeperImageSpec>() {
  static constexpr Field kFields[] = {
      field<&BookkeeperImageSpec::repository>(
          "repository", {.doc = "Repository of the bookie image, without a tag; the tag is `spec.version`. Both `pravega/bookkeeper` and "
                                "`apache/bookkeeper` are supported. Required if you set `imageSpec`.\n"
                                "Operator mode does not support `apache/bookkeeper`.",
                         .operator_default = "pravega/bookkeeper",
                         .format = Format::image_repository,
                         .required = true,
                         .zero_is_unset = true}),
      field<&BookkeeperImageSpec::tag>("tag",
                                       {.doc = "Ignored. Set `spec.version` to choose the tag of the bookie image.", .omit_zero = true}),
      field<&BookkeeperImageSpec::pull_policy>("pullPolicy", {.doc = "`imagePullPolicy` of the bookie container.\n"
                                                                     "In operator mode it is required if you set `imageSpec`.",
                                                              .operator_default = "Always",
                                                              .hardened_default = "IfNotPresent",
                                                              .choices = "Always|Never|IfNotPresent",
                                                              .zero_is_unset = true}),
  };
  static constexpr Table kTable{"ImageSpec", kFields, "Container image of the bookies."};
  return kTable;
}

template <>
const Table& table_of<BookkeeperImage>() {
  static constexpr Field kFields[] = {
      field<&BookkeeperImage::image_spec>(
          "imageSpec", {.doc = "Repository and pull policy of the bookie image. If you set `imageSpec`, you must set `repository`.",
                        .operator_default = "{}"}),
  };
  static constexpr Table kTable{"BookkeeperImageSpec", kFields,
                                "Container image of the bookies. Unlike in the other kinds, the settings are nested under `imageSpec`."};
  return kTable;
}

template <>
const Table& table_of<BookkeeperStorage>() {
  static constexpr Field kFields[] = {
      field<&BookkeeperStorage::ledger_volume_claim_template>(
          "ledgerVolumeClaimTemplate",
          {.doc =
               "PersistentVolumeClaim spec for each bookie's ledger volumes, which store the entries. Fields that you omit keep their "
               "defaults. On a running cluster, use `pravegagen plan` to increase the size.\n"
               "In operator mode, if you omit `resources.requests.storage`, your whole template is ignored, including `storageClassName`.",
           .kubernetes = "PersistentVolumeClaimSpec",
           .default_note = "ReadWriteOnce, 10Gi, in the default StorageClass"}),
      field<&BookkeeperStorage::journal_volume_claim_template>(
          "journalVolumeClaimTemplate",
          {.doc =
               "PersistentVolumeClaim spec for each bookie's journal (write-ahead log) volumes. The journal performs best on a dedicated "
               "disk. Fields that you omit keep their defaults. On a running cluster, use `pravegagen plan` to increase the size.\n"
               "In operator mode, if you omit `resources.requests.storage`, your whole template is ignored, including `storageClassName`.",
           .kubernetes = "PersistentVolumeClaimSpec",
           .default_note = "ReadWriteOnce, 10Gi, in the default StorageClass"}),
      field<&BookkeeperStorage::index_volume_claim_template>(
          "indexVolumeClaimTemplate",
          {.doc =
               "PersistentVolumeClaim spec for each bookie's index volume. Fields that you omit keep their defaults. On a running cluster, "
               "use `pravegagen plan` to increase the size.\n"
               "In operator mode, if you omit `resources.requests.storage`, your whole template is ignored, including `storageClassName`.",
           .kubernetes = "PersistentVolumeClaimSpec",
           .default_note = "ReadWriteOnce, 10Gi, in the default StorageClass"}),
      field<&BookkeeperStorage::layout>(
          "layout", {.doc = "How the directories in the `ledgerDirectories` and `journalDirectories` options are mapped to "
                            "PersistentVolumeClaims (PVCs). `perDirectory` creates one PVC per directory, each with the full size of the "
                            "template. `shared` puts all ledger directories on one PVC and all journal directories on another, as "
                            "bookkeeper-operator does. Switching the layout loses data if there are several ledger or journal directories.",
                     .hardened_default = "perDirectory",
                     .choices = "perDirectory|shared",
                     .immutable = true,
                     .extension = true}),
  };
  static constexpr Table kTable{"BookkeeperStorageSpec", kFields,
                                "PersistentVolumeClaims (PVCs) of each bookie: ledger, journal and index."};
  return kTable;
}

template <>
const Table& table_of<BookkeeperJvmOptions>() {
  static constexpr Field kFields[] = {
      field<&BookkeeperJvmOptions::memory_opts>(
          "memoryOpts", {.doc = "JVM memory flags of the bookies, such as `-Xmx`, passed in `BOOKIE_MEM_OPTS`. If you omit the heap size "
                                "or the direct memory size, pravegagen calculates and adds it.\n"
                                "In operator mode pravegagen adds no sizes. If the list is empty, the image's defaults apply.",
                         .operator_default = "[]",
                         .default_note = "25% of the memory limit for the heap and 50% for direct memory"}),
      field<&BookkeeperJvmOptions::gc_opts>(
          "gcOpts",
          {.doc =
               "JVM garbage collector flags of the bookies, passed in `BOOKIE_GC_OPTS`. If the list is empty, the image's defaults apply.",
           .operator_default = "[]"}),
      field<&BookkeeperJvmOptions::gc_logging_opts>("gcLoggingOpts",
                                                    {.doc = "JVM flags for garbage collection logging on the bookies, passed in "
                                                            "`BOOKIE_GC_LOGGING_OPTS`. If the list is empty, the image's defaults apply.",
                                                     .operator_default = "[]"}),
      field<&BookkeeperJvmOptions::extra_opts>(
          "extraOpts", {.doc = "Additional JVM arguments of the bookies, passed in `BOOKIE_EXTRA_OPTS`. A non-empty list replaces the "
                               "default. pravegagen appends the arguments that it needs, such as `-XX:ActiveProcessorCount`.\n"
                               "In operator mode the default is an empty list.",
                        .operator_default = "[]",
                        .default_note = "`-XX:+ExitOnOutOfMemoryError`"}),
  };
  static constexpr Table kTable{"JVMOptions", kFields, "JVM arguments of the bookies."};
  return kTable;
}

template <>
const Table& table_of<BookkeeperClusterSpec>() {
  using Spec = BookkeeperClusterSpec;
  static constexpr Field kFields[] = {
      field<&Spec::zookeeper_uri>("zookeeperUri", {.doc = "Address of ZooKeeper, as a comma-separated list of `host:port` entries. In "
                                                          "hardened mode you must set this field if the input has no ZookeeperCluster.",
                                                   .operator_default = "zookeeper-client:2181",
                                                   .hardened_default = kNoDefault,
                                                   .default_note = "the members of the ZookeeperCluster in the same input, or its client "
                                                                   "Service if it has fewer than three members or your own TLS certificate",
                                                   .zero_is_unset = true,
                                                   .alias = "zkUri|zookeeperUrl"}),
      field<&Spec::image>("image", {.doc = "Container image of the bookies. The tag is `spec.version`.", .operator_default = "{}"}),
      field<&Spec::replicas>(
          "replicas",
          {.doc = "Number of bookies (BookKeeper servers). It must be at least the value of Pravega's `bookkeeper.ensemble.size` option. "
                  "Add one more bookie so that writes continue when a bookie fails. To scale down, use `pravegagen plan`: its steps remove "
                  "one bookie at a time and re-replicate that bookie's ledgers.",
           .operator_default = "3",
           .hardened_default = "4",
           .min = 1,
           .max = limits::kReplicas,
           .zero_is_unset = true,
           .alias = "size"}),
      field<&Spec::max_unavailable_bookkeeper_replicas>(
          "maxUnavailableBookkeeperReplicas",
          {.doc = "`maxUnavailable` of the bookies' PodDisruptionBudget; 0 is treated as 1. A value above 1 causes a warning, because "
                  "evicting several bookies at once can make data unavailable.",
           .operator_default = "1",
           .zero_is_unset = true,
           .negative_is_unset = true,
           .alias = "maxUnavailableReplicas"}),
      field<&Spec::storage>("storage",
                            {.doc = "PersistentVolumeClaims of each bookie: ledger, journal and index.", .operator_default = "{}"}),
      field<&Spec::auto_recovery>(
          "autoRecovery",
          {.doc = "Enables BookKeeper AutoRecovery, which re-replicates the ledgers of a failed bookie to the "
                  "other bookies. Recovery starts after the delay in the `lostBookieRecoveryDelay` option, so a "
                  "short outage does not trigger it. For a new cluster, the default delay is 600 seconds. "
                  "AutoRecovery runs in its own Deployment, unless you set the option `autoRecoveryDaemonEnabled`.\n"
                  "In operator mode it runs inside the bookies, and the default delay is 60 seconds, so a node drain can trigger recovery.",
           .operator_default = "true"}),
      field<&Spec::service_account_name>("serviceAccountName",
                                         {.doc = "Name of an existing ServiceAccount for the bookie pods.\n"
                                                 "In operator mode the default is the namespace's `default` ServiceAccount.",
                                          .default_note = "pravegagen creates a dedicated ServiceAccount, `<cluster-name>-bookie`",
                                          .format = Format::object_name,
                                          .zero_is_unset = true,
                                          .omit_zero = true}),
      field<&Spec::service_account_annotations>(
          "serviceAccountAnnotations",
          {.doc = "Annotations for the bookies' generated ServiceAccount. Ignored if you set `serviceAccountName`.", .extension = true}),
      field<&Spec::probes>("probes",
                           {.doc = "Timing of the bookies' readiness and liveness probes.\n"
                                   "In operator mode the defaults are: readiness probe after 20s, every 10s, timeout 5s, failure threshold "
                                   "9; liveness probe after 60s, every 15s, timeout 5s, failure threshold 4.",
                            .operator_default = "{}",
                            .default_note = "readiness probe every 10s, timeout 5s, failure threshold 3; liveness probe every 15s, timeout "
                                            "5s, failure threshold 4; a startup probe allows 15 minutes for the server to start"}),
      field<&Spec::resources>(
          "resources",
          {.doc = "CPU and memory requests and limits of each bookie container. If you set only the memory request or only the memory "
                  "limit, the other gets the same value. If you set no memory value, pravegagen calculates one from any memory sizes in "
                  "`jvmOptions`. The default CPU limit applies only if you leave this whole field unset.\n"
                  "Operator mode does not fill in omitted values. Its default is requests of 500m CPU and 1Gi memory, limits of 1 CPU and "
                  "2Gi memory.",
           .kubernetes = "ResourceRequirements",
           .default_note = "requests of 500m CPU and 4Gi memory, limits of 2 CPU and 4Gi memory",
           .omit_zero = true}),
      field<&Spec::options>(
          "options",
          {.doc = "BookKeeper configuration properties (`bk_server.conf`), passed to the bookies as environment variables named "
                  "`BK_<key>`. They take precedence over pravegagen's defaults. Values are strings, so quote numbers and booleans. "
                  "`ledgerDirectories` and `journalDirectories` are comma-separated paths. By default, each path gets its own volume (see "
                  "`storage.layout`). `indexDirectories` must stay `/bk/index`. To add other volumes, use the keys `hostPathVolumeMounts` "
                  "(`name=path,...`), `emptyDirVolumeMounts` (`name=path,...`) or `configMapVolumeMounts` (`configmap:key=path,...`).\n"
                  "In operator mode all ledger paths share one volume, and all journal paths share another.",
           .operator_default = "{}",
           .alias = "config|configuration"}),
      field<&Spec::jvm_options>(
          "jvmOptions",
          {.doc = "JVM arguments of the bookies.", .operator_default = "{}", .alias = "bookkeeperJVMOptions|bookkeeperJvmOptions"}),
      field<&Spec::env_vars>("envVars",
                             {.doc = "Name of an existing ConfigMap whose entries become environment variables of the bookies. If the "
                                     "PravegaCluster is not in the same input, set `PRAVEGA_CLUSTER_NAME` in this ConfigMap, normally to "
                                     "the name of the PravegaCluster. This variable selects the ZooKeeper path of the ledgers.\n"
                                     "In operator mode, set `PRAVEGA_CLUSTER_NAME` even if the PravegaCluster is in the same input.",
                              .format = Format::object_name,
                              .zero_is_unset = true,
                              .omit_zero = true}),
      field<&Spec::version>("version", {.doc = "Tag of the bookie image. With `pravega/bookkeeper`, use the Pravega version (0.7 or "
                                               "later). With `apache/bookkeeper`, use the BookKeeper version (4.17.2 or later).",
                                        .operator_default = "0.11.0",
                                        .hardened_default = "0.13.0",
                                        .format = Format::version,
                                        .zero_is_unset = true}),
      field<&Spec::block_owner_deletion>(
          "blockOwnerDeletion",
          {.doc = "In operator mode, sets `blockOwnerDeletion` in the owner reference of the bookies' PersistentVolumeClaims (PVCs). If "
                  "true, foreground deletion of the BookkeeperCluster waits until the PVCs are deleted. The owner reference is generated "
                  "only if `metadata.uid` is set. Hardened mode ignores this field, because its PVCs have no owner.",
           .operator_default = "true"}),
      field<&Spec::affinity>(
          "affinity",
          {.doc = "Affinity rules for the bookie pods. Setting this field, even to `{}`, replaces the default, so include your own "
                  "`podAntiAffinity`. To add node affinity or pod affinity and keep the default, use `podTemplate.spec.affinity`. "
                  "A list of `podAntiAffinity` terms there replaces the default list of the same name, so repeat the default term. With "
                  "`rackAwareness`, the nodes must match your `nodeAffinity` and be in the zone of the StatefulSet.\n"
                  "In operator mode the default anti-affinity is always preferred, not required.",
           .kubernetes = "Affinity",
           .default_note = "required pod anti-affinity, one bookie per node (preferred if RenderConfig `nodes` is less than `replicas`)",
           .omit_zero = true}),
      field<&Spec::labels>("labels", {.doc = "Additional labels for the bookie pods.\n"
                                             "In operator mode they are also added to the StatefulSet, the headless Service and the "
                                             "selectors, so they cannot be changed on a running cluster.",
                                      .operator_default = "{}"}),
      field<&Spec::annotations>("annotations", {.doc = "Additional annotations for the bookie pods.\n"
                                                       "In operator mode they are also set on the StatefulSet, and a `bookkeeper.version` "
                                                       "key overrides the annotation that the operator reads during upgrades.",
                                                .operator_default = "{}"}),
      field<&Spec::init_containers>(
          "initContainers", {.doc = "Additional init containers for the bookie pods.", .kubernetes = "[]Container", .omit_zero = true}),
      field<&Spec::headless_svc_name_suffix>(
          "headlessSvcNameSuffix",
          {.doc = "Suffix of the name of the bookies' headless Service, `<cluster-name>-<suffix>`. The "
                  "Service name is part of the DNS name that each bookie advertises to its clients. On a running cluster, change it only "
                  "with `pravegagen apply`, which restarts the bookies and the segment stores.",
           .operator_default = "bookie-headless",
           .format = Format::name_part,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&Spec::run_as_privileged_user>(
          "runAsPrivilegedUser", {.doc = "In operator mode, selects the user of the bookies. `true` uses the image's default user (root "
                                         "for `pravega/bookkeeper`). `false` sets the user, group and `fsGroup` to 1000. Hardened mode "
                                         "ignores this field; use RenderConfig `podSecurity` and `fixedUsers` instead.",
                                  .operator_default = "true",
                                  .hardened_default = kNoDefault}),
      field<&Spec::tolerations>("tolerations",
                                {.doc = "Tolerations for the bookie pods.", .kubernetes = "[]Toleration", .omit_zero = true}),
      field<&Spec::upgrade_timeout>(
          "upgradeTimeout",
          {.doc = "Number of minutes without progress after which pravegagen's operator reports the resource as stalled. "
                  "bookkeeper-operator uses it as the time limit of an upgrade or rollback. It has no effect on the rendered manifests.",
           .operator_default = "10",
           .zero_is_unset = true,
           .negative_is_unset = true,
           .omit_zero = true}),
      field<&Spec::metrics>("metrics", {.doc = "Enables metrics for the bookies. The provider is `prometheus` or `graphite`; `metrics: {}` "
                                               "selects Prometheus. The `apache/bookkeeper` image does not support `graphite`.",
                                        .default_note = "metrics are not configured",
                                        .extension = true}),
      field<&Spec::tls>(
          "tls",
          {.doc = "Enables TLS on the bookies, using a certificate from a Secret. The bookies still accept plaintext connections. You "
                  "cannot use this field with Pravega 0.13 or earlier, because those versions cannot connect to bookies over TLS.",
           .default_note = "TLS is disabled",
           .extension = true}),
      field<&Spec::rack_awareness>(
          "rackAwareness",
          {.doc = "Distributes the bookies across availability zones, with one StatefulSet per zone. It also configures the bookies and "
                  "the segment stores in the same input to spread the replicas of each ledger across zones.",
           .extension = true}),
      field<&Spec::trusted_network>("trustedNetwork", {.doc = kTrustedNetworkDoc, .default_note = "false", .extension = true}),
      field<&Spec::pod_template>("podTemplate",
                                 {.doc = "Overrides for the bookie pod template, applied as a strategic merge patch; these values take "
                                         "precedence. Use it for sidecars, `nodeSelector`, `priorityClassName` and extra volumes. The main "
                                         "container is named `bookie`. You cannot override selector labels.",
                                  .kubernetes = "partial PodTemplateSpec",
                                  .extension = true}),
      field<&Spec::auto_recovery_resources>("autoRecoveryResources",
                                            {.doc = "CPU and memory requests and limits of the AutoRecovery container. The heap and the "
                                                    "direct memory each get a third of the memory limit.",
                                             .kubernetes = "ResourceRequirements",
                                             .default_note = "requests of 50m CPU and 384Mi memory, limits of 1 CPU and 384Mi memory",
                                             .extension = true}),
      field<&Spec::auto_recovery_pod_template>(
          "autoRecoveryPodTemplate",
          {.doc = "Overrides for the AutoRecovery pod template, applied as a strategic merge patch. That pod starts as a copy of a bookie "
                  "pod, without its PVCs, sidecars and pod anti-affinity. The main container is named `autorecovery`.",
           .kubernetes = "partial PodTemplateSpec",
           .extension = true}),
  };
  static constexpr NameHint kHints[] = {
      {"securityContext", "use podTemplate.spec.securityContext; in operator mode, use runAsPrivilegedUser: false to run as user 1000"},
      {"env", "put the variables in a ConfigMap and set envVars to its name"},
      {"autoscaling", "set spec.autoscaling.bookie in the RenderConfig"},
  };
  static constexpr Table kTable{"BookkeeperClusterSpec", kFields,
                                "Desired state of a BookKeeper cluster. Its servers, the bookies, store Pravega's write-ahead log.",
                                kHints};
  return kTable;
}

}  // namespace pvg

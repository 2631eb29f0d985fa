// The rows of PravegaCluster v1alpha1. pravega-operator pkg/apis/pravega/v1alpha1 of 0.4.5 and 0.5.3, which differ in
// the image and in the default of zookeeperUri. The defaults are those that the operators of this API wrote into a
// resource; none of them is filled in here: the conversion says what becomes of them.
#include "resources/pravega_cluster_v1alpha1.h"

#include "resources/limits.h"

namespace pvg {

template <>
const Table& table_of<v1alpha1::ImageSpec>() {
  using Row = v1alpha1::ImageSpec;
  static constexpr Field kFields[] = {
      field<&Row::repository>("repository", {.doc = "Image repository, without a tag. Equivalent to `image.repository`.",
                                             .format = Format::image_repository,
                                             .zero_is_unset = true}),
      field<&Row::tag>("tag", {.doc = "Image tag. Equivalent to `image.tag`.", .format = Format::version, .zero_is_unset = true}),
      field<&Row::pull_policy>("pullPolicy", {.doc = "Image pull policy. Equivalent to `image.pullPolicy`.",
                                              .operator_default = "Always",
                                              .default_note = "the same as for `image.pullPolicy`",
                                              .choices = "Always|IfNotPresent|Never|",
                                              .zero_is_unset = true}),
  };
  static constexpr Table kTable{"ImageSpec", kFields,
                                "Container image settings, in the format that pravega-operator 0.5.0 and later uses."};
  return kTable;
}

template <>
const Table& table_of<v1alpha1::Image>() {
  using Row = v1alpha1::Image;
  static constexpr Field kFields[] = {
      field<&Row::repository>("repository", {.doc = "Image repository, without a tag; the tag is `spec.version`.",
                                             .default_note = "`pravega/pravega` for Pravega and `pravega/bookkeeper` for the bookies",
                                             .format = Format::image_repository,
                                             .zero_is_unset = true}),
      field<&Row::tag>("tag", {.doc = "Image tag. The tag of the Pravega image is used as the version if `spec.version` is unset. The tag "
                                      "of the bookie image is ignored.",
                               .format = Format::version,
                               .zero_is_unset = true}),
      field<&Row::pull_policy>("pullPolicy",
                               {.doc = "`imagePullPolicy` of the containers.\n"
                                       "In operator mode the default is `Always`.",
                                .operator_default = "Always",
                                .default_note = "`IfNotPresent`, but `Always` for the bookies if `spec.bookkeeper.image` is set",
                                .choices = "Always|IfNotPresent|Never|",
                                .zero_is_unset = true}),
      field<&Row::image_spec>(
          "imageSpec", {.doc = "Alternative location of `repository`, `tag` and `pullPolicy`, used by pravega-operator 0.5.0 and later."}),
  };
  static constexpr Table kTable{"ImageSpec", kFields, "Container image of a component."};
  return kTable;
}

template <>
const Table& table_of<v1alpha1::BookieStorage>() {
  using Row = v1alpha1::BookieStorage;
  static constexpr Field kFields[] = {
      field<&Row::ledger_volume_claim_template>(
          "ledgerVolumeClaimTemplate",
          {.doc = "PersistentVolumeClaim spec for each bookie's ledger volume, mounted by default at `/bk/ledgers`.",
           .kubernetes = "PersistentVolumeClaimSpec",
           .default_note = "ReadWriteOnce, 10Gi, in the default StorageClass"}),
      field<&Row::journal_volume_claim_template>(
          "journalVolumeClaimTemplate",
          {.doc = "PersistentVolumeClaim spec for each bookie's journal volume, mounted by default at `/bk/journal`.",
           .kubernetes = "PersistentVolumeClaimSpec",
           .default_note = "ReadWriteOnce, 10Gi, in the default StorageClass"}),
      field<&Row::index_volume_claim_template>(
          "indexVolumeClaimTemplate",
          {.doc = "PersistentVolumeClaim spec for each bookie's index volume, mounted by default at `/bk/index`.",
           .kubernetes = "PersistentVolumeClaimSpec",
           .default_note = "ReadWriteOnce, 10Gi, in the default StorageClass"}),
  };
  static constexpr Table kTable{"BookkeeperStorageSpec", kFields,
                                "PersistentVolumeClaims (PVCs) of each bookie: ledger, journal and index."};
  return kTable;
}

template <>
const Table& table_of<v1alpha1::Bookkeeper>() {
  using Row = v1alpha1::Bookkeeper;
  static constexpr Field kFields[] = {
      field<&Row::image>("image", {.doc = "Container image of the bookies. The tag is `spec.version`.", .operator_default = "{}"}),
      field<&Row::replicas>("replicas", {.doc = "Number of bookies (BookKeeper servers). A value below 3 is treated as 3.",
                                         .operator_default = "3",
                                         .default_note = "4 (3 in operator mode)",
                                         .min = 0,
                                         .max = limits::kReplicas,
                                         .zero_is_unset = true,
                                         .alias = "size"}),
      field<&Row::storage>("storage",
                           {.doc = "PersistentVolumeClaims of each bookie: ledger, journal and index.", .operator_default = "{}"}),
      field<&Row::auto_recovery>(
          "autoRecovery",
          {.doc = "Enables BookKeeper AutoRecovery, which re-replicates the ledgers of a failed bookie to the other bookies.",
           .operator_default = "true"}),
      field<&Row::service_account_name>("serviceAccountName",
                                        {.doc = "Name of an existing ServiceAccount for the bookie pods.\n"
                                                "In operator mode the default is the namespace's `default` ServiceAccount.",
                                         .default_note = "pravegagen creates a dedicated ServiceAccount, `<cluster-name>-bookie`",
                                         .format = Format::object_name,
                                         .zero_is_unset = true}),
      field<&Row::resources>("resources",
                             {.doc = "CPU and memory requests and limits of each bookie container.\n"
                                     "In operator mode the default is requests of 500m CPU and 1Gi memory, limits of 1 CPU and 2Gi memory.",
                              .kubernetes = "ResourceRequirements",
                              .default_note = "requests of 500m CPU and 4Gi memory, limits of 2 CPU and 4Gi memory"}),
      field<&Row::options>("options", {.doc = "BookKeeper configuration properties, passed to the bookies as environment variables named "
                                              "`BK_<key>`. Values are strings, so quote numbers and booleans.",
                                       .operator_default = "{}"}),
      field<&Row::jvm_options>("bookkeeperJVMOptions",
                               {.doc = "JVM arguments of the bookies. Converted to `spec.jvmOptions` of the BookkeeperCluster.",
                                .operator_default = "{}",
                                .alias = "jvmOptions|bookkeeperJvmOptions"}),
  };
  static constexpr Table kTable{"BookkeeperSpec", kFields, "Settings of the bookies, which are converted to a separate BookkeeperCluster."};
  return kTable;
}

template <>
const Table& table_of<v1alpha1::FileSystem>() {
  static constexpr Field kFields[] = {
      field<&v1alpha1::FileSystem::persistent_volume_claim>(
          "persistentVolumeClaim",
          {.doc = "Existing PersistentVolumeClaim to use for long-term storage. Every segment store mounts it at `/mnt/tier2`.",
           .kubernetes = "PersistentVolumeClaimVolumeSource"}),
  };
  static constexpr NameHint kHints[] = {{"claimName", "did you mean persistentVolumeClaim.claimName?"},
                                        {"pvc", "did you mean persistentVolumeClaim?"}};
  static constexpr Table kTable{"FileSystemSpec", kFields,
                                "Long-term storage on a shared file system, through an existing PersistentVolumeClaim.", kHints};
  return kTable;
}

template <>
const Table& table_of<v1alpha1::Tier2>() {
  using Row = v1alpha1::Tier2;
  static constexpr Field kFields[] = {
      field<&Row::filesystem>("filesystem",
                              {.doc = "Stores long-term data on a shared file system, through an existing PersistentVolumeClaim."}),
      field<&Row::ecs>("ecs", {.doc = "Stores long-term data in a Dell EMC ECS object store."}),
      field<&Row::hdfs>("hdfs", {.doc = "Stores long-term data in HDFS."}),
  };
  static constexpr Table kTable{"Tier2Spec", kFields, "Long-term storage (tier 2) for stream data. Set at most one storage type."};
  return kTable;
}

namespace {

// The extensions are the last rows of a table.
Table without_extensions(Table table) {
  while (table.fields.back().facts.extension) table.fields = table.fields.first(table.fields.size() - 1);
  return table;
}

}  // namespace

template <>
const Table& table_of<v1alpha1::ExternalAccess>() {
  static const Table kTable = without_extensions(table_of<ExternalAccess>());
  return kTable;
}

template <>
const Table& table_of<v1alpha1::Tls>() {
  static const Table kTable = without_extensions(table_of<PravegaTls>());
  return kTable;
}

template <>
const Table& table_of<v1alpha1::Authentication>() {
  using Row = v1alpha1::Authentication;
  static constexpr Field kFields[] = {
      field<&Row::enabled>(
          "enabled",
          {.doc =
               "Requires Pravega clients to authenticate. Also set the options `controller.security.auth.delegationToken.signingKey.basis` "
               "and `autoScale.security.auth.token.signingKey.basis` to the same signing key.\n"
               "In operator mode you must also set the option `autoScale.controller.connect.security.auth.enable`.",
           .operator_default = "false"}),
      field<&Row::password_auth_secret>(
          "passwordAuthSecret",
          {.doc = "Name of the Secret with the users, password hashes and permissions for the controllers' password authentication.",
           .format = Format::object_name,
           .zero_is_unset = true}),
  };
  static constexpr Table kTable{"AuthenticationParameters", kFields, "Authentication of Pravega clients."};
  return kTable;
}

template <>
const Table& table_of<v1alpha1::Pravega>() {
  using Row = v1alpha1::Pravega;
  static constexpr Field kFields[] = {
      field<&Row::controller_replicas>("controllerReplicas",
                                       {.doc = "Number of Pravega controller pods; 0 is treated as 1.\n"
                                               "In operator mode there is no default, so no controller runs unless you set this field.",
                                        .operator_default = "1",
                                        .default_note = "2",
                                        .min = 0,
                                        .max = limits::kReplicas,
                                        .zero_is_unset = true}),
      field<&Row::segment_store_replicas>("segmentStoreReplicas", {.doc = "Number of segment store pods; 0 is treated as 1.",
                                                                   .operator_default = "1",
                                                                   .default_note = "3 (1 in operator mode)",
                                                                   .min = 0,
                                                                   .max = limits::kReplicas,
                                                                   .zero_is_unset = true}),
      field<&Row::debug_logging>("debugLogging",
                                 {.doc = "Sets the root log level of the controllers and segment stores to DEBUG instead of INFO.\n"
                                         "In operator mode, use the `log.level` option instead.",
                                  .operator_default = "false"}),
      field<&Row::image>(
          "image", {.doc = "Container image of the controllers and segment stores. The tag is `spec.version`.", .operator_default = "{}"}),
      field<&Row::options>("options", {.doc = "Pravega configuration properties, passed to the controllers and segment stores as "
                                              "`-Dkey=value` in `JAVA_OPTS`. Values are strings, so quote numbers and booleans.",
                                       .operator_default = "{}"}),
      field<&Row::controller_jvm_options>(
          "controllerjvmOptions",
          {.doc =
               "JVM arguments of the controllers. They are merged with the generated arguments. Note the lowercase `j` in the field name.",
           .operator_default = "[]",
           .format = Format::jvm_option,
           .alias = "controllerJvmOptions|controllerJVMOptions"}),
      field<&Row::segment_store_jvm_options>("segmentStoreJVMOptions",
                                             {.doc = "JVM arguments of the segment stores. They are merged with the generated arguments.",
                                              .operator_default = "[]",
                                              .format = Format::jvm_option,
                                              .alias = "segmentStoreJvmOptions|segmentStorejvmOptions"}),
      field<&Row::cache_volume_claim_template>(
          "cacheVolumeClaimTemplate", {.doc = "Ignored in hardened mode, because Pravega 0.7.0 and later keep the cache in memory.\n"
                                              "In operator mode with Pravega 0.6 or older, it is the PersistentVolumeClaim spec of the "
                                              "segment store's cache volume (default ReadWriteOnce, 20Gi).",
                                       .kubernetes = "PersistentVolumeClaimSpec"}),
      field<&Row::tier2>("tier2", {.doc = "Long-term storage (tier 2) for stream data, called `longtermStorage` in v1beta1. Set at most "
                                          "one storage type. Do not change the type or location on a running cluster.\n"
                                          "In operator mode the default is an existing PersistentVolumeClaim named `pravega-tier2`.",
                                   .operator_default = "{}",
                                   .default_note = "pravegagen creates a 50Gi ReadWriteMany PersistentVolumeClaim, `<cluster-name>-tier2`",
                                   .alias = "longtermStorage|longTermStorage"}),
      field<&Row::controller_service_account_name>(
          "controllerServiceAccountName",
          {.doc = "Name of an existing ServiceAccount for the controller pods.\n"
                  "In operator mode the default is the namespace's `default` ServiceAccount.",
           .default_note = "pravegagen creates a dedicated ServiceAccount, `<cluster-name>-pravega-controller`",
           .format = Format::object_name,
           .zero_is_unset = true}),
      field<&Row::segment_store_service_account_name>(
          "segmentStoreServiceAccountName",
          {.doc = "Name of an existing ServiceAccount for the segment store pods.\n"
                  "In operator mode the default is the namespace's `default` ServiceAccount.",
           .default_note = "pravegagen creates a dedicated ServiceAccount, `<cluster-name>-pravega-segment-store`",
           .format = Format::object_name,
           .zero_is_unset = true}),
      field<&Row::controller_resources>(
          "controllerResources",
          {.doc = "CPU and memory requests and limits of each controller container.\n"
                  "In operator mode the default is requests of 250m CPU and 512Mi memory, limits of 500m CPU and 1Gi memory.",
           .kubernetes = "ResourceRequirements",
           .default_note = "requests of 250m CPU and 1Gi memory, limits of 1 CPU and 1Gi memory"}),
      field<&Row::segment_store_resources>(
          "segmentStoreResources",
          {.doc = "CPU and memory requests and limits of each segment store container.\n"
                  "In operator mode the default is requests of 500m CPU and 1Gi memory, limits of 1 CPU and 2Gi memory.",
           .kubernetes = "ResourceRequirements",
           .default_note = "requests of 1 CPU and 4Gi memory, limits of 2 CPU and 4Gi memory"}),
      field<&Row::controller_ext_service_type>(
          "controllerExtServiceType", {.doc = "Type of the controllers' external Service. Ignored unless `externalAccess.enabled` is true.",
                                       .default_note = "the value of `externalAccess.type`",
                                       .zero_is_unset = true}),
      field<&Row::controller_svc_annotations>(
          "controllerSvcAnnotations",
          {.doc = "Annotations for the controllers' external Service. Ignored unless `externalAccess.enabled` is true.",
           .operator_default = "{}"}),
      field<&Row::segment_store_ext_service_type>(
          "segmentStoreExtServiceType",
          {.doc = "Type of the segment stores' external Services. Ignored unless `externalAccess.enabled` is true.",
           .default_note = "the value of `externalAccess.type`",
           .zero_is_unset = true}),
      field<&Row::segment_store_svc_annotations>(
          "segmentStoreSvcAnnotations",
          {.doc = "Annotations for the segment stores' external Services. Ignored unless `externalAccess.enabled` is true.",
           .operator_default = "{}"}),
  };
  static constexpr NameHint kHints[] = {
      {"replicas", "did you mean controllerReplicas or segmentStoreReplicas?"},
      {"resources", "did you mean controllerResources or segmentStoreResources?"},
      {"serviceAccountName", "did you mean controllerServiceAccountName or segmentStoreServiceAccountName?"},
      {"jvmOptions", "did you mean controllerjvmOptions or segmentStoreJVMOptions?"},
  };
  static constexpr Table kTable{"PravegaSpec", kFields, "Settings of the Pravega controllers and segment stores.", kHints};
  return kTable;
}

template <>
const Table& table_of<v1alpha1::ClusterSpec>() {
  using Row = v1alpha1::ClusterSpec;
  static constexpr Field kFields[] = {
      field<&Row::zookeeper_uri>("zookeeperUri",
                                 {.doc = "Address of ZooKeeper, as a comma-separated list of `host:port` entries. Set it explicitly for a "
                                         "running cluster: pravega-operator 0.4.5 and earlier defaulted to `zk-client:2181`.\n"
                                         "In operator mode the default is `zookeeper-client:2181`.",
                                  .default_note = "the client Service of the ZookeeperCluster in the same input",
                                  .zero_is_unset = true,
                                  .alias = "zkUri|zookeeperUrl"}),
      field<&Row::external_access>(
          "externalAccess", {.doc = "Exposes Pravega to clients outside the Kubernetes cluster, through LoadBalancer or NodePort Services.",
                             .operator_default = "{}"}),
      field<&Row::tls>("tls", {.doc = "TLS certificates for the controllers and segment stores."}),
      field<&Row::authentication>("authentication",
                                  {.doc = "Authentication of Pravega clients.", .operator_default = "{}", .alias = "auth"}),
      field<&Row::version>("version",
                           {.doc = "Pravega version, used as the tag of both the Pravega and the bookie image. Set it explicitly for a "
                                   "running cluster: operators that served the v1alpha1 API defaulted to 0.4.0.",
                            .operator_default = "0.4.0",
                            .default_note = "`0.13.0` (`0.11.0` in operator mode)",
                            .format = Format::version,
                            .zero_is_unset = true}),
      field<&Row::bookkeeper>("bookkeeper", {.doc = "Settings of the bookies, which are converted to a separate BookkeeperCluster. Bookies "
                                                    "are deployed even if you omit this field.",
                                             .operator_default = "{}"}),
      field<&Row::pravega>("pravega", {.doc = "Settings of the Pravega controllers and segment stores.", .operator_default = "{}"}),
  };
  static constexpr NameHint kHints[] = {
      {"bookkeeperUri", "configure the bookies in spec.bookkeeper; bookkeeperUri exists only in v1beta1"},
      {"tier2", "did you mean spec.pravega.tier2?"},
  };
  static constexpr Table kTable{"ClusterSpec", kFields,
                                "Desired state of a Pravega cluster and its bookies in the deprecated v1alpha1 API. pravegagen converts it "
                                "to a v1beta1 PravegaCluster and a BookkeeperCluster.",
                                kHints};
  return kTable;
}

}  // namespace pvg

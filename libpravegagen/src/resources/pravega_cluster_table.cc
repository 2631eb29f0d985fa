// The rows of PravegaCluster v1beta1: the spec and its small structs. spec.pravega is in pravega_component_table.cc.
// pravega-operator api/v1beta1/pravegacluster_types.go and pravega.go.
#include "resources/pravega_cluster.h"

namespace pvg {

template <>
const Table& table_of<NodePorts>() {
  static constexpr Field kFields[] = {
      field<&NodePorts::grpc>(
          "grpc",
          {.doc = "`nodePort` for the controllers' port 9090, to which clients connect.", .min = 1, .max = 65535, .alias = "controller"}),
      field<&NodePorts::rest>(
          "rest",
          {.doc = "`nodePort` for the controllers' REST port, 10080. The external Service has that port only if you set this field.",
           .min = 1,
           .max = 65535}),
      field<&NodePorts::segment_store>("segmentStore", {.doc = "`nodePort` of segment store 0. Segment store N uses this port plus N. With "
                                                               "the type `NodePort`, a change restarts the segment stores.",
                                                        .min = 1,
                                                        .max = 65535}),
  };
  static constexpr Table kTable{"NodePorts", kFields, "Fixed node ports of the external Services."};
  return kTable;
}

template <>
const Table& table_of<ExternalAccess>() {
  static constexpr Field kFields[] = {
      field<&ExternalAccess::enabled>(
          "enabled",
          {.doc = "Exposes Pravega to clients outside the Kubernetes cluster. pravegagen adds an external Service for the controllers, one "
                  "external Service per segment store, and the RBAC permissions that the segment stores need to look up their addresses. "
                  "Clients inside the Kubernetes cluster also connect to the segment stores through these external addresses.\n"
                  "In operator mode the controllers' existing Service becomes external, and no RBAC objects are generated.",
           .operator_default = "false"}),
      field<&ExternalAccess::type>(
          "type", {.doc = "Type of the external Services: `LoadBalancer` or `NodePort`. To override it for one component, set "
                          "`controllerExtServiceType` or `segmentStoreExtServiceType`. With `NodePort`, each node that runs a segment "
                          "store needs an external IP address. Ignored unless `externalAccess.enabled` is true.",
                   .default_note = "`LoadBalancer`",
                   .zero_is_unset = true,
                   .omit_zero = true}),
      field<&ExternalAccess::domain_name>(
          "domainName",
          {.doc = "DNS domain for the external Services. Each Service gets an ExternalDNS annotation with the host name "
                  "`<service-name>.<domainName>`, unless you set that annotation yourself. Not allowed if the segment stores use "
                  "`NodePort`. Ignored unless `externalAccess.enabled` is true.\n"
                  "In operator mode only the segment stores' Services get the annotation, and it overwrites any value that you set.",
           .format = Format::domain_name,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&ExternalAccess::node_ports>("nodePorts", {.doc = "Fixed node ports for the external Services. They must be free, and within "
                                                              "the node port range of your Kubernetes cluster (usually 30000 to 32767).",
                                                       .default_note = "ports that Kubernetes assigns",
                                                       .extension = true}),
      field<&ExternalAccess::load_balancer_source_ranges>(
          "loadBalancerSourceRanges",
          {.doc = "Client addresses that the load balancers accept, in CIDR notation. Include the addresses of your pods and nodes, "
                  "because the controllers also connect to the segment stores through the load balancers.",
           .default_note = "all addresses",
           .extension = true,
           .alias = "sourceRanges"}),
      field<&ExternalAccess::load_balancer_class>(
          "loadBalancerClass",
          {.doc = "Load balancer implementation for the Services of type `LoadBalancer`, such as `service.k8s.aws/nlb`. To change it, a "
                  "plan recreates the Services and restarts the segment stores.",
           .default_note = "the default implementation of the Kubernetes cluster",
           .extension = true}),
  };
  static constexpr Table kTable{"ExternalAccess", kFields, "Access to Pravega from outside the Kubernetes cluster."};
  return kTable;
}

template <>
const Table& table_of<PravegaStaticTls>() {
  static constexpr Field kFields[] = {
      field<&PravegaStaticTls::controller_secret>(
          "controllerSecret",
          {.doc = "Name of the Secret with the controllers' TLS files, mounted at `/etc/secret-volume`. Setting it enables TLS on the "
                  "controllers. You must also set `tls.static.segmentStoreSecret`. If RenderConfig `certManager` is set, cert-manager "
                  "creates the Secret. Otherwise you create it, by default with the files `controller01.pem`, `controller01.key.pem`, "
                  "`controller01.jks`, `password` and `ca-cert`.\n"
                  "In operator mode the Secret is only mounted, and you must also set options such as `controller.security.tls.enable`.",
           .default_note = "TLS is disabled",
           .format = Format::object_name,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&PravegaStaticTls::segment_store_secret>(
          "segmentStoreSecret",
          {.doc =
               "Name of the Secret with the segment stores' TLS files, mounted at `/etc/secret-volume`. Setting it enables TLS on the "
               "segment stores. If RenderConfig `certManager` is set, cert-manager creates the Secret. Otherwise you create it, by default "
               "with the files `segmentstore01.pem`, `segmentstore01.key.pem`, `segmentstore01.jks`, `password` and `ca-cert`.\n"
               "In operator mode the Secret is only mounted, and you must also set options such as `pravegaservice.security.tls.enable`.",
           .default_note = "TLS is disabled",
           .format = Format::object_name,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&PravegaStaticTls::ca_bundle>(
          "caBundle",
          {.doc = "Name of a Secret with additional CA certificates, for example for an ECS object store with a private CA. It is mounted "
                  "only in the segment stores, at `/etc/secret-volume/ca-bundle`. The segment stores trust these certificates only if they "
                  "run as root, which is not the default. For non-root segment stores, mount a Java trust store with "
                  "`spec.pravega.segmentStoreSecret`, and add `-Djavax.net.ssl.trustStore=<file>` to `segmentStoreJVMOptions`.\n"
                  "In operator mode the segment stores run as root by default.",
           .format = Format::object_name,
           .zero_is_unset = true,
           .omit_zero = true}),
  };
  static constexpr Table kTable{"StaticTLS", kFields, "Secrets that contain the TLS certificates."};
  return kTable;
}

template <>
const Table& table_of<DnsNames>() {
  static constexpr Field kFields[] = {
      field<&DnsNames::controller>("controller", {.doc = "Additional DNS names in the controllers' Certificate."}),
      field<&DnsNames::segment_store>("segmentStore",
                                      {.doc = "Additional DNS names in the segment stores' Certificate, such as `*.streams.example.com`."}),
  };
  static constexpr Table kTable{"DNSNames", kFields, "Additional DNS names in the generated Certificates."};
  return kTable;
}

template <>
const Table& table_of<PravegaTls>() {
  static constexpr Field kFields[] = {
      field<&PravegaTls::static_tls>("static",
                                     {.doc = "Names of the Secrets with the TLS certificates of the controllers and the segment stores."}),
      field<&PravegaTls::dns_names>("dnsNames",
                                    {.doc = "Additional DNS names under which clients reach the servers, for example through a gateway. "
                                            "They are added to the generated Certificates. Requires RenderConfig `certManager`.",
                                     .extension = true}),
  };
  static constexpr Table kTable{"TLSPolicy", kFields, "TLS certificates for the controllers and segment stores."};
  return kTable;
}

template <>
const Table& table_of<PravegaAuthentication>() {
  static constexpr Field kFields[] = {
      field<&PravegaAuthentication::enabled>(
          "enabled",
          {.doc = "Requires Pravega clients to authenticate. Also set `controllerTokenSecret` and `segmentStoreTokenSecret`. The two "
                  "Secrets must contain the same signing key.\n"
                  "In operator mode you must also set three options: `autoScale.controller.connect.security.auth.enable`, "
                  "`controller.security.auth.delegationToken.signingKey.basis` and `autoScale.security.auth.token.signingKey.basis`.",
           .operator_default = "false"}),
      field<&PravegaAuthentication::password_auth_secret>(
          "passwordAuthSecret", {.doc = "Name of the Secret with the users, password hashes and permissions for Pravega's built-in "
                                        "password authentication, in the key `userdata.txt`. The controllers follow its changes "
                                        "without a restart. Ignored unless `authentication.enabled` is true.\n"
                                        "In operator mode it is mounted at `/etc/auth-passwd-volume`, and read only at startup.",
                                 .format = Format::object_name,
                                 .zero_is_unset = true,
                                 .omit_zero = true}),
      field<&PravegaAuthentication::controller_token_secret>(
          "controllerTokenSecret",
          {.doc =
               "Name of the Secret with the controllers' signing key for delegation tokens, in the entry "
               "`delegationToken.signingKey.basis`. Required when authentication is enabled, unless the signing key is set in `options`.\n"
               "In operator mode the Secret is only mounted, at `/etc/controller-auth-volume`, and the controller does not read it.",
           .format = Format::object_name,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&PravegaAuthentication::segment_store_token_secret>(
          "segmentStoreTokenSecret",
          {.doc = "Name of the Secret with the segment stores' signing key for delegation tokens, in the entry "
                  "`delegationToken.signingKey.basis`. Without `serverUser`, it also stores the credentials that the servers use to "
                  "connect to the "
                  "controller, in the entries `pravega.client.auth.method` and `pravega.client.auth.token`. Required when authentication "
                  "is enabled, unless the signing key is set in `options`.\n"
                  "In operator mode the Secret is only mounted, at `/etc/ss-auth-volume`, and the segment store does not read it.",
           .format = Format::object_name,
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&PravegaAuthentication::users>(
          "users", {.doc = "Users of Pravega's built-in password authentication. They are added to those in `passwordAuthSecret`, and "
                           "replace the ones with the same name. A change restarts the controllers.",
                    .extension = true}),
      field<&PravegaAuthentication::server_user>(
          "serverUser", {.doc = "Name of the user in `users` that controllers, segment stores and Jobs log in as. It needs `admin: true`. "
                                "Required with `users`, unless `passwordAuthSecret` or a plugin provides that user.",
                         .default_note = "the credentials in `segmentStoreTokenSecret`",
                         .extension = true}),
  };
  static constexpr Table kTable{"AuthenticationParameters", kFields, "Authentication and authorization of Pravega clients."};
  return kTable;
}

template <>
const Table& table_of<PravegaImage>() {
  static constexpr Field kFields[] = {
      field<&PravegaImage::repository>(
          "repository", {.doc = "Repository of the controller and segment store image, without a tag; the tag is `spec.version`.",
                         .operator_default = "pravega/pravega",
                         .format = Format::image_repository,
                         .zero_is_unset = true}),
      field<&PravegaImage::pull_policy>("pullPolicy", {.doc = "`imagePullPolicy` of the controller and segment store containers.",
                                                       .operator_default = "Always",
                                                       .hardened_default = "IfNotPresent",
                                                       .choices = "Always|IfNotPresent|Never|",
                                                       .zero_is_unset = true}),
  };
  static constexpr NameHint kHints[] = {
      {"tag", "remove this field; spec.version sets the image tag"},
      {"imageSpec", "move repository and pullPolicy directly under image"},
  };
  static constexpr Table kTable{"ImageSpec", kFields, "Container image of the controllers and segment stores.", kHints};
  return kTable;
}

template <>
const Table& table_of<FileSystemStorage>() {
  static constexpr Field kFields[] = {
      field<&FileSystemStorage::persistent_volume_claim>(
          "persistentVolumeClaim",
          {.doc = "Existing PersistentVolumeClaim to use for long-term storage. Every segment store mounts it at `/mnt/tier2`. If the "
                  "segment stores run on more than one node, it must support `ReadWriteMany`.\n"
                  "In operator mode, setting `filesystem` without this field gives an emptyDir volume, whose data is lost with the pod.",
           .kubernetes = "PersistentVolumeClaimVolumeSource"}),
      field<&FileSystemStorage::persistent_volume_claim_template>(
          "persistentVolumeClaimTemplate",
          {.doc = "Spec of the PersistentVolumeClaim (PVC) that pravegagen creates for long-term storage, `<cluster-name>-tier2`. Use it "
                  "to set the size and the StorageClass. You can change `accessModes` only if RenderConfig `nodes` is 1, or if there is a "
                  "single segment store without autoscaling. Annotations tell Argo CD, Flux, Helm and kpt to keep the PVC, and "
                  "`deletionProtection` keeps its data after any other deletion.",
           .kubernetes = "PersistentVolumeClaimSpec",
           .default_note = "ReadWriteMany, 50Gi, in the default StorageClass",
           .extension = true}),
      field<&FileSystemStorage::nfs>("nfs", {.doc = "NFS share to use for long-term storage, such as Google Filestore. pravegagen creates "
                                                    "a static PersistentVolume and a PersistentVolumeClaim for it.",
                                             .extension = true}),
      field<&FileSystemStorage::deletion_protection>(
          "deletionProtection",
          {.doc = "If true, the generated PersistentVolumeClaim (PVC) has a finalizer that keeps its volume after `kubectl delete`, "
                  "pruning or the deletion of the namespace. `pravegagen apply` then recovers the PVC, and `pravegagen teardown "
                  "--delete-data` deletes it. Set this field to false only if the streams are disposable. It does not apply to "
                  "`persistentVolumeClaim`, or to `nfs`, whose data outlives the PVC.",
           .default_note = "true",
           .extension = true}),
  };
  static constexpr NameHint kHints[] = {
      {"claimName", "did you mean persistentVolumeClaim.claimName?"},
      {"pvc", "did you mean persistentVolumeClaim?"},
  };
  static constexpr Table kTable{"FileSystemSpec", kFields, "Long-term storage on a shared file system.", kHints};
  return kTable;
}

template <>
const Table& table_of<EcsStorage>() {
  static constexpr Field kFields[] = {
      field<&EcsStorage::config_uri>("configUri",
                                     {.doc = "URL of the ECS object store with its query parameters, such as "
                                             "`https://host?namespace=my-namespace`. Write the `&` between parameters as `%26`."}),
      field<&EcsStorage::bucket>("bucket", {.doc = "Name of an existing ECS bucket."}),
      field<&EcsStorage::prefix>("prefix", {.doc = "Prefix for the names of all objects that Pravega writes to the bucket. Two clusters "
                                                   "with the same bucket and prefix can overwrite each other's data."}),
      field<&EcsStorage::credentials>("credentials", {.doc = "Name of the Secret with the ECS credentials, in the keys `ACCESS_KEY_ID` and "
                                                             "`SECRET_KEY`. Not used if `configUri` has an `identity` parameter.\n"
                                                             "In operator mode this field is required.",
                                                      .format = Format::object_name}),
  };
  static constexpr NameHint kHints[] = {
      {"uri", "did you mean \"configUri\"?"},
      {"root", "did you mean \"prefix\"?"},
      {"namespace", "add the namespace to configUri as a query parameter: https://host?namespace=NAME"},
      {"accessKey", "put ACCESS_KEY_ID and SECRET_KEY in a Secret and set credentials to its name"},
      {"secretKey", "put ACCESS_KEY_ID and SECRET_KEY in a Secret and set credentials to its name"},
  };
  static constexpr Table kTable{"ECSSpec", kFields,
                                "Long-term storage in Dell EMC ECS, or in an object store that supports its extended S3 API.", kHints};
  return kTable;
}

template <>
const Table& table_of<HdfsStorage>() {
  static constexpr Field kFields[] = {
      field<&HdfsStorage::uri>("uri", {.doc = "URL of the HDFS NameNode, such as `hdfs://host:8020/`."}),
      field<&HdfsStorage::root>("root", {.doc = "HDFS directory in which this cluster stores its data."}),
      field<&HdfsStorage::replication_factor>(
          "replicationFactor", {.doc = "HDFS replication factor for Pravega's files. If it is unset or 0, Pravega's own default applies.\n"
                                       "In operator mode this field is ignored; set the `hdfs.replication.factor` option instead.",
                                .operator_default = "0",
                                .hardened_default = kNoDefault}),
  };
  static constexpr Table kTable{"HDFSSpec", kFields, "Long-term storage in HDFS, which must support appends."};
  return kTable;
}

template <>
const Table& table_of<CustomStorage>() {
  static constexpr Field kFields[] = {
      field<&CustomStorage::options>(
          "options",
          {.doc =
               "Pravega properties that configure the custom storage, passed only to the segment stores as `-Dkey=value` in `JAVA_OPTS`. "
               "Values that pravegagen recognizes as credentials are moved to a generated Secret; the others are stored in a ConfigMap.\n"
               "In operator mode all values, including credentials, are stored in a ConfigMap.",
           .omit_zero = true}),
      field<&CustomStorage::env>(
          "env",
          {.doc =
               "Environment variables that configure the custom storage in the segment stores. Set `TIER2_STORAGE` to the storage type. "
               "Values that pravegagen recognizes as credentials are moved to a generated Secret; the others are stored in a ConfigMap.\n"
               "In operator mode all values, including credentials, are stored in a ConfigMap.",
           .required = true,
           .secret = true}),
  };
  static constexpr Table kTable{
      "CustomSpec", kFields,
      "Any long-term storage that the Pravega image supports, configured with properties and environment variables."};
  return kTable;
}

template <>
const Table& table_of<LongTermStorage>() {
  static constexpr Field kFields[] = {
      field<&LongTermStorage::filesystem>(
          "filesystem", {.doc = "Stores long-term data on a shared file system. Set at most one of `persistentVolumeClaim`, "
                                "`persistentVolumeClaimTemplate` and `nfs`. This is the default storage type.",
                         .omit_zero = true}),
      field<&LongTermStorage::ecs>("ecs", {.doc = "Stores long-term data in a Dell EMC ECS object store.", .omit_zero = true}),
      field<&LongTermStorage::hdfs>("hdfs", {.doc = "Stores long-term data in HDFS.", .omit_zero = true}),
      field<&LongTermStorage::custom>("custom", {.doc = "Stores long-term data in any other storage that the Pravega image supports, "
                                                        "configured with properties and environment variables.",
                                                 .omit_zero = true}),
      field<&LongTermStorage::s3>(
          "s3", {.doc = "Stores long-term data in Amazon S3 or an S3-compatible object store. Requires Pravega 0.11 or later.",
                 .extension = true}),
      field<&LongTermStorage::azure>(
          "azure", {.doc = "Stores long-term data in Azure Blob Storage. Requires Pravega 0.13 or later.", .extension = true}),
      field<&LongTermStorage::gcp>(
          "gcp", {.doc = "Stores long-term data in Google Cloud Storage. Requires Pravega 0.13 or later.", .extension = true}),
  };
  static constexpr Table kTable{"LongTermStorageSpec", kFields,
                                "Long-term storage (tier 2) for stream data. Set at most one storage type."};
  return kTable;
}

template <>
const Table& table_of<SegmentStoreSecret>() {
  static constexpr Field kFields[] = {
      field<&SegmentStoreSecret::secret>(
          "secret",
          {.doc = "Name of an existing Secret to pass to the segment stores.", .format = Format::object_name, .zero_is_unset = true}),
      field<&SegmentStoreSecret::mount_path>(
          "mountPath", {.doc = "Directory at which the Secret is mounted in the segment stores. If it is unset, the keys of the Secret "
                               "become environment variables instead. Ignored unless `secret` is set.",
                        .zero_is_unset = true}),
  };
  static constexpr Table kTable{"SegmentStoreSecret", kFields,
                                "A Secret that is passed to the segment stores as files or as environment variables."};
  return kTable;
}

template <>
const Table& table_of<InfluxDbSecret>() {
  static constexpr Field kFields[] = {
      field<&InfluxDbSecret::secret>("secret", {.doc = "Name of the Secret with the InfluxDB credentials of the controllers and segment "
                                                       "stores, in the keys `username` and `password`.",
                                                .format = Format::object_name,
                                                .required = true}),
      field<&InfluxDbSecret::mount_path>(
          "mountPath", {.doc = "Ignored in hardened mode, which passes the InfluxDB credentials to the servers as properties.\n"
                               "In operator mode the Secret is mounted at this path (default `/etc/influxdb-secret-volume`), and the path "
                               "is set in `INFLUX_DB_SECRET_MOUNT_PATH`.",
                        .zero_is_unset = true}),
  };
  static constexpr Table kTable{"InfluxDBSecret", kFields, "Credentials for sending metrics to InfluxDB."};
  return kTable;
}

template <>
const Table& table_of<AuthHandler>() {
  static constexpr Field kFields[] = {
      field<&AuthHandler::image>("image",
                                 {.doc = "Container image that contains the plugin's JAR file. The image must provide `/bin/sh` and `cp`.",
                                  .format = Format::image,
                                  .required = true}),
      field<&AuthHandler::source>(
          "source", {.doc = "Path of the plugin's JAR file inside the image. Shell wildcards such as `/plugins/*.jar` are allowed.",
                     .required = true}),
  };
  static constexpr Table kTable{"AuthHandlerSpec", kFields, "An authentication plugin that is copied into the controller pods."};
  return kTable;
}

template <>
const Table& table_of<AuthImplementations>() {
  static constexpr Field kFields[] = {
      field<&AuthImplementations::mount_path>(
          "mountPath",
          {.doc =
               "Directory in the controller container where the plugin JAR files are mounted. It must be on the controller's class path.",
           .default_note = "`/opt/pravega/pluginlib`",
           .zero_is_unset = true,
           .omit_zero = true}),
      field<&AuthImplementations::auth_handlers>("authHandlers",
                                                 {.doc = "Authentication plugins to install; list at least one. Each becomes an init "
                                                         "container that copies the JAR file into the controller pod.",
                                                  .required = true}),
  };
  static constexpr Table kTable{"AuthImplementationSpec", kFields, "Custom authentication plugins for the controller."};
  return kTable;
}

template <>
const Table& table_of<PravegaClusterSpec>() {
  static constexpr Field kFields[] = {
      field<&PravegaClusterSpec::zookeeper_uri>(
          "zookeeperUri",
          {.doc = "Address of ZooKeeper, as a comma-separated list of `host:port` entries. Every entry must include the port.",
           .operator_default = "zookeeper-client:2181",
           .hardened_default = kNoDefault,
           .default_note = "the members of the ZookeeperCluster in the same input, or its client Service if it has fewer than three "
                           "members or your own TLS certificate",
           .zero_is_unset = true,
           .alias = "zkUri|zookeeperUrl"}),
      field<&PravegaClusterSpec::external_access>(
          "externalAccess", {.doc = "Exposes Pravega to clients outside the Kubernetes cluster, through LoadBalancer or NodePort Services.",
                             .operator_default = "{}"}),
      field<&PravegaClusterSpec::trusted_network>("trustedNetwork",
                                                  {.doc = kTrustedNetworkDoc, .default_note = "false", .extension = true}),
      field<&PravegaClusterSpec::tls>("tls", {.doc = "TLS certificates for the controllers and segment stores.", .omit_zero = true}),
      field<&PravegaClusterSpec::authentication>(
          "authentication",
          {.doc = "Authentication and authorization of Pravega clients.", .operator_default = "{}", .omit_zero = true, .alias = "auth"}),
      field<&PravegaClusterSpec::version>("version",
                                          {.doc = "Pravega version, which is also the image tag. Hardened mode requires 0.10 or later.",
                                           .operator_default = "0.11.0",
                                           .hardened_default = "0.13.0",
                                           .format = Format::version,
                                           .zero_is_unset = true}),
      field<&PravegaClusterSpec::bookkeeper_uri>(
          "bookkeeperUri",
          {.doc = "Address of the bookies, as a comma-separated list of `host:port` entries. Prefer a single entry: the bookies' headless "
                  "Service. The segment stores wait for this address at startup, then find the individual bookies through ZooKeeper.\n"
                  "In operator mode the segment stores wait for every entry, so one failed bookie blocks their start. The default in that "
                  "mode is `bookkeeper-bookie-<n>.bookkeeper-bookie-headless.default.svc.cluster.local:3181` for n = 0, 1 and 2.",
           .operator_default = "bookkeeper-bookie-0.bookkeeper-bookie-headless.default.svc.cluster.local:3181,"
                               "bookkeeper-bookie-1.bookkeeper-bookie-headless.default.svc.cluster.local:3181,"
                               "bookkeeper-bookie-2.bookkeeper-bookie-headless.default.svc.cluster.local:3181",
           .hardened_default = kNoDefault,
           .default_note = "the headless Service of the BookkeeperCluster in the same input",
           .zero_is_unset = true,
           .alias = "bkUri|bookkeeperUrl"}),
      field<&PravegaClusterSpec::pravega>("pravega",
                                          {.doc = "Settings of the Pravega controllers and segment stores.", .operator_default = "{}"}),
      field<&PravegaClusterSpec::reserved_ports>(
          "reservedPortList",
          {.doc = "Ports that must not be assigned to a segment store. Used only with `segmentStoreLoadBalancerIP`, which gives each "
                  "segment store its own port on one shared IP address. The ports are strings, so quote them.",
           .format = Format::port,
           .extension = true}),
      field<&PravegaClusterSpec::scopes>(
          "scopes", {.doc = "Scopes and streams that a Job creates and updates. It preserves every setting that is not declared here. "
                            "Removing an entry deletes nothing.",
                     .extension = true,
                     .alias = "streams"}),
  };
  static constexpr NameHint kHints[] = {
      {"bookkeeper", "move these settings to a separate BookkeeperCluster and point bookkeeperUri at it"},
      {"zookeeper", "move these settings to a separate ZookeeperCluster and point zookeeperUri at it"},
      {"tier2", "did you mean spec.pravega.longtermStorage?"},
  };
  static constexpr Table kTable{"PravegaClusterSpec", kFields,
                                "Desired state of a Pravega cluster: its controllers, segment stores and long-term storage.", kHints};
  return kTable;
}

}  // namespace pvg

// The rows of the fields that are ours.
#include "resources/extensions.h"

namespace pvg {

template <>
const Table& table_of<MetricsSpec>() {
  static constexpr Field kFields[] = {
      field<&MetricsSpec::provider>(
          "provider", {.doc = "Monitoring system that receives the metrics. Prometheus scrapes the pods. With the other providers, the "
                              "servers push metrics to `host`. Bookies support `prometheus` and `graphite` (`pravega/bookkeeper` image "
                              "only). Pravega supports `prometheus` (0.11 or later), `statsd` and `influxdb`.",
                       .hardened_default = "prometheus",
                       .choices = "prometheus|graphite|statsd|influxdb"}),
      field<&MetricsSpec::host>("host", {.doc = "Host name of the Graphite, StatsD or InfluxDB server that receives the metrics. Required "
                                                "for those providers; ignored for `prometheus`."}),
      field<&MetricsSpec::port>(
          "port", {.doc = "Port of the Graphite, StatsD or InfluxDB server that receives the metrics. Ignored for `prometheus`.",
                   .default_note = "2003 for graphite, 8125 for statsd, 8086 for influxdb",
                   .min = 1,
                   .max = 65535}),
      field<&MetricsSpec::prefix>("prefix",
                                  {.doc = "Prefix for metric names. Bookies use it only with the `graphite` provider. It has no effect "
                                          "with the `pravega/pravega` image, which always uses the pod name as the prefix."}),
  };
  static constexpr Table kTable{"Metrics", kFields, "Metrics provider and its settings."};
  return kTable;
}

// Rows that both kinds have.
template <typename Tls>
constexpr Field kSecretName = field<&Tls::secret_name>(
    "secretName",
    {.doc = "Name of the Secret with the JKS key store, the JKS trust store and their password. If RenderConfig `certManager` is set, "
            "cert-manager creates the Secret, and the password comes from `certManager.keyStorePassword`. Components in another namespace "
            "need a copy of the trust store and the password in their own namespace. Use the same Secret names and keys for the copy.",
     .format = Format::object_name,
     .required = true});
template <typename Tls>
constexpr Field kKeyStoreKey = field<&Tls::key_store_key>(
    "keyStoreKey", {.doc = "Key in the TLS Secret that contains the JKS key store. Ignored when cert-manager creates the Secret.",
                    .hardened_default = "keystore.jks",
                    .format = Format::data_key});
template <typename Tls>
constexpr Field kTrustStoreKey = field<&Tls::trust_store_key>(
    "trustStoreKey", {.doc = "Key in the TLS Secret that contains the JKS trust store. Ignored when cert-manager creates the Secret.",
                      .hardened_default = "truststore.jks",
                      .format = Format::data_key});
template <typename Tls>
constexpr Field kPasswordKey =
    field<&Tls::password_key>("passwordKey", {.doc = "Key in the TLS Secret that contains the password of the key store and the trust "
                                                     "store. Ignored when cert-manager creates the Secret.",
                                              .hardened_default = "password",
                                              .format = Format::data_key});

template <>
const Table& table_of<BookkeeperTls>() {
  static constexpr Field kFields[] = {kSecretName<BookkeeperTls>, kKeyStoreKey<BookkeeperTls>, kTrustStoreKey<BookkeeperTls>,
                                      kPasswordKey<BookkeeperTls>};
  static constexpr Table kTable{"BookkeeperTls", kFields, "TLS between the bookies and their clients."};
  return kTable;
}

template <>
const Table& table_of<ZookeeperTls>() {
  static constexpr Field kFields[] = {
      kSecretName<ZookeeperTls>, kKeyStoreKey<ZookeeperTls>, kTrustStoreKey<ZookeeperTls>, kPasswordKey<ZookeeperTls>,
      field<&ZookeeperTls::quorum>(
          "quorum",
          {.doc =
               "TLS mode for connections between the ZooKeeper servers. `plain`: no TLS. `accept`: connect in plaintext, but also accept "
               "TLS. `prefer`: connect with TLS, but also accept plaintext. `require`: TLS only. On a running ensemble, change only to the "
               "next or previous value in this list. If you skip a value, the servers cannot reliably connect to each other.",
           .hardened_default = "require",
           .choices = kQuorumTlsSteps})};
  static constexpr Table kTable{"ZookeeperTls", kFields, "TLS between the ZooKeeper servers, and between ZooKeeper and its clients."};
  return kTable;
}

template <>
const Table& table_of<S3Storage>() {
  static constexpr Field kFields[] = {
      field<&S3Storage::bucket>("bucket", {.doc = "Name of an existing S3 bucket.", .required = true}),
      field<&S3Storage::prefix>("prefix", {.doc = "Prefix for the names of all objects that Pravega writes to the bucket. Two clusters "
                                                  "must not use the same bucket and prefix.",
                                           .default_note = "`<cluster-name>/`"}),
      field<&S3Storage::endpoint>("endpoint", {.doc = "URL of an S3-compatible object store. Omit it for Amazon S3."}),
      field<&S3Storage::region>("region", {.doc = "Region of the S3 bucket.", .hardened_default = "us-east-1"}),
      field<&S3Storage::credentials_secret>("credentialsSecret",
                                            {.doc = "Name of the Secret with the S3 credentials, in the keys `ACCESS_KEY_ID` and "
                                                    "`SECRET_KEY`. Required unless you set `role` or pass the credentials in `options`.",
                                             .format = Format::object_name}),
      field<&S3Storage::role>("role", {.doc = "ARN of an IAM role that the segment stores assume to access the bucket. To assume the role, "
                                              "they need initial AWS credentials, from `credentialsSecret`, from IAM roles for service "
                                              "accounts (IRSA), or from the node."}),
  };
  static constexpr Table kTable{"S3", kFields, "Long-term storage in Amazon S3 or an S3-compatible object store."};
  return kTable;
}

template <>
const Table& table_of<AzureStorage>() {
  static constexpr Field kFields[] = {
      field<&AzureStorage::container>("container", {.doc = "Name of an existing Azure Blob Storage container.", .required = true}),
      field<&AzureStorage::prefix>("prefix", {.doc = "Prefix for the names of all blobs that Pravega writes to the container.",
                                              .default_note = "`<cluster-name>/`"}),
      field<&AzureStorage::endpoint>("endpoint", {.doc = "URL of the Azure storage account.", .required = true}),
      field<&AzureStorage::credentials_secret>(
          "credentialsSecret", {.doc = "Name of the Secret with the storage account's connection string, in the key `CONNECTION_STRING`.",
                                .format = Format::object_name,
                                .required = true}),
  };
  static constexpr Table kTable{"Azure", kFields, "Long-term storage in Azure Blob Storage."};
  return kTable;
}

template <>
const Table& table_of<GcpStorage>() {
  static constexpr Field kFields[] = {
      field<&GcpStorage::bucket>("bucket", {.doc = "Name of an existing Google Cloud Storage bucket.", .required = true}),
      field<&GcpStorage::prefix>(
          "prefix", {.doc = "Prefix for the names of all objects that Pravega writes to the bucket.", .default_note = "`<cluster-name>/`"}),
      field<&GcpStorage::credentials_secret>(
          "credentialsSecret", {.doc = "Name of the Secret with the credentials of a Google Cloud service account, in the keys "
                                       "`ACCOUNT_TYPE`, `PROJECT_ID`, `PRIVATE_KEY_ID`, `PRIVATE_KEY`, `CLIENT_EMAIL` and `CLIENT_ID`.",
                                .format = Format::object_name,
                                .required = true}),
  };
  static constexpr Table kTable{"Gcp", kFields, "Long-term storage in Google Cloud Storage."};
  return kTable;
}

template <>
const Table& table_of<NfsStorage>() {
  static constexpr Field kFields[] = {
      field<&NfsStorage::server>("server", {.doc = "Host name or IP address of the NFS server.", .required = true}),
      field<&NfsStorage::path>("path", {.doc = "Path of the directory that the NFS server exports.", .required = true}),
      field<&NfsStorage::size>(
          "size", {.doc = "Capacity declared on the generated PersistentVolume and PersistentVolumeClaim. NFS does not enforce this limit.",
                   .hardened_default = "50Gi",
                   .format = Format::quantity}),
  };
  static constexpr Table kTable{"Nfs", kFields, "Long-term storage on an NFS share, such as Google Filestore."};
  return kTable;
}

template <>
const Table& table_of<PluginsSpec>() {
  static constexpr Field kFields[] = {
      field<&PluginsSpec::images>("images",
                                  {.doc = "Container images that install controller plugins. Each image runs as an init container, in the "
                                          "listed order. Its entrypoint must copy the plugin's JAR files to `/opt/pravega/plugin/lib`. The "
                                          "controller reads them from there through a shared volume."}),
      field<&PluginsSpec::segment_stores>(
          "segmentStores", {.doc = "Also installs the plugins from `plugins.images` and `authImplementations` in the segment stores. They "
                                   "need a credentials plugin to authenticate to the controllers without a static token.",
                            .default_note = "false"}),
  };
  static constexpr Table kTable{"Plugins", kFields, "Plugins for Pravega's servers."};
  return kTable;
}

template <>
const Table& table_of<RackAwareness>() {
  static constexpr Field kFields[] = {
      field<&RackAwareness::zones>(
          "zones",
          {.doc = "Availability zones for the bookies, as values of the node label `topology.kubernetes.io/zone`. List at least two. Each "
                  "zone gets its own StatefulSet, and `replicas` is divided among the zones as evenly as possible. To change the zones of "
                  "a running cluster, use `pravegagen plan`, which adds the new bookies before it decommissions the old ones.",
           .required = true,
           .unique = true}),
  };
  static constexpr Table kTable{"RackAwareness", kFields, "Placement of bookies and ledger entries across availability zones."};
  return kTable;
}

}  // namespace pvg

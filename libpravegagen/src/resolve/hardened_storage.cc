// Long-term storage in hardened mode.
#include "model/java_options.h"
#include "model/scripts.h"
#include "program/address.h"
#include "resolve/hardened_pravega.h"
#include "resolve/pod_parts.h"
#include "resources/object_names.h"
#include "resources/spec_access.h"

namespace pvg::hardened {

namespace {

constexpr std::string_view kStorageComponent = "long-term-storage";
constexpr std::string_view kMountPath = "/mnt/tier2";
constexpr std::string_view kDefaultSize = "50Gi";

StorageClaimModel claim(const PravegaResource& resource, Value spec, const Platform& platform) {
  StorageClaimModel model;
  model.name = names::storage_claim(resource.name);
  model.labels = instance_labels(App::pravega, kStorageComponent, resource.name, platform);
  model.annotations = prune_guard_annotations();
  model.spec = std::move(spec);
  return model;
}

Value written_by_all(Value claim) {
  claim.set("accessModes", Value::list({"ReadWriteMany"}));
  return claim;
}

// A static volume, and a claim that can be bound to no other: Google Filestore and any other NFS server.
StorageClaimModel nfs_claim(const PravegaResource& resource, const NfsStorage& nfs, const Platform& platform) {
  StorageClaimModel model = claim(resource, claim_spec(written_by_all({}), value_or_empty(nfs.size)), platform);
  model.volume_name = names::storage_volume(resource.namespace_, resource.name);
  model.spec.set("storageClassName", "");
  model.spec.set("volumeName", model.volume_name);
  model.volume_spec = Value::map({{"accessModes", Value::list({"ReadWriteMany"})},
                                  {"capacity", Value::map({{"storage", value_or_empty(nfs.size)}})},
                                  {"nfs", Value::map({{"path", value_or_empty(nfs.path)}, {"server", value_or_empty(nfs.server)}})},
                                  {"persistentVolumeReclaimPolicy", "Retain"},
                                  {"storageClassName", ""}});
  return model;
}

void resolve_filesystem(const PravegaResource& resource, const FileSystemStorage& filesystem, const Platform& platform,
                        SegmentStoreModel& model) {
  model.config.data.set("TIER2_STORAGE", "FILESYSTEM");
  model.config.data.set("NFS_MOUNT", kMountPath);
  static const Value kResources = resources({"10m", "500m", "32Mi"});
  // No kubelet changes the owner of what several nodes write to.
  model.workload.preparations.push_back({"long-term-storage",
                                         {"sh", "-c", scripts::storage_check(kMountPath)},
                                         {},
                                         std::string(names::kStorageVolume),
                                         std::string(kMountPath),
                                         kResources});
  if (filesystem.persistent_volume_claim) {
    model.storage_claim = pass_through(filesystem.persistent_volume_claim, "PersistentVolumeClaimVolumeSource");
    return;
  }
  if (filesystem.nfs) {
    model.makes_storage_claim = nfs_claim(resource, *filesystem.nfs, platform);
    // The PVC has the same name for every export, so the identity check needs this variable to notice a move.
    model.workload.env.push_back({"STORAGE_EXPORT", value_or_empty(filesystem.nfs->server) + value_or_empty(filesystem.nfs->path)});
  } else {
    Value user = pass_through(filesystem.persistent_volume_claim_template, "PersistentVolumeClaimSpec");
    const bool one_node = is_on_one_node(pravega_of(resource), platform.nodes, platform.segment_store_scaler.has_value());
    if (!one_node || at(user, "accessModes").empty()) user = written_by_all(std::move(user));
    model.makes_storage_claim = claim(resource, claim_spec(user, kDefaultSize), platform);
    if (filesystem.deletion_protection.value_or(true)) model.makes_storage_claim->finalizer = names::kStorageFinalizer;
  }
  model.storage_claim = Value::map({{"claimName", model.makes_storage_claim->name}});
}

void resolve_ecs(const EcsStorage& ecs, SegmentStoreModel& model) {
  TextMap& data = model.config.data;
  data.set("TIER2_STORAGE", "EXTENDEDS3");
  data.set("EXTENDEDS3_CONFIGURI", start_script_text(value_or_empty(ecs.config_uri)));
  data.set("EXTENDEDS3_BUCKET", start_script_text(value_or_empty(ecs.bucket)));
  data.set("EXTENDEDS3_PREFIX", start_script_text(value_or_empty(ecs.prefix)));
  const std::string& uri = value_or_empty(ecs.config_uri);
  const std::string& secret = value_or_empty(ecs.credentials);
  if (secret.empty() || has_query_parameter(uri, "identity")) return;
  // The entry point would write the keys into the log and the command line. Its start script puts this variable behind all else, and the
  // last one wins.
  add_secret_properties({{"extendeds3.connect.config.uri", secret, "ACCESS_KEY_ID",
                          uri + (uri.find('?') == std::string::npos ? "?identity=" : "%26identity=")},
                         {"", secret, "SECRET_KEY", "%26secretKey="}},
                        model.workload);
  constexpr std::string_view kLastOptions = "PRAVEGA_SEGMENTSTORE_OPTS";
  std::string options = "@" + model.workload.secret_properties->file;
  Value::List variables;
  for (const Value& given : items(model.workload.pass_through.extra_env)) {
    variables.push_back(given);
    if (given.text_at("name") != kLastOptions) continue;
    variables.back().set("name", "GIVEN_OPTS");  // the user's come behind
    options += " $(GIVEN_OPTS)";
  }
  variables.push_back(Value::map({{"name", kLastOptions}, {"value", options}}));
  model.workload.pass_through.extra_env = Value(std::move(variables));
}

// Hadoop's login fails for a user without a name, and the image knows none but root and those of services.
void name_user(const PravegaResource& resource, const Platform& platform, SegmentStoreModel& model) {
  const Value* user = model.workload.pass_through.pod_security_context.find("runAsUser");
  if (user == nullptr || user->kind() != Kind::integer || user->integer() == 0) return;
  const std::string id = std::to_string(user->integer());
  constexpr std::string_view kUsersFile = "passwd";
  model.users = {names::segment_store_users(resource.name),
                 instance_labels(App::pravega, "segment-store", resource.name, platform),
                 {{std::string(kUsersFile), "root:x:0:0:root:/root:/bin/sh\npravega:x:" + id + ":" + id + "::/tmp:/bin/sh\n"}}};
  model.users_file = {"users", model.users->name, "/etc/passwd", {}, std::string(kUsersFile)};
}

void resolve_hdfs(const HdfsStorage& hdfs, SegmentStoreModel& model) {
  TextMap& data = model.config.data;
  data.set("TIER2_STORAGE", "HDFS");
  // As under the operators, whose pods run as root: the files that there are belong to it.
  data.set("HADOOP_USER_NAME", "root");
  data.set("HDFS_URL", start_script_text(value_or_empty(hdfs.uri)));
  data.set("HDFS_ROOT", start_script_text(value_or_empty(hdfs.root)));
  const std::int32_t replication = value_or_empty(hdfs.replication_factor);
  if (replication > 0) data.set("HDFS_REPLICATION", std::to_string(replication));
}

void offer_text(TextMap& properties, std::string_view key, std::string value) {
  if (!value.empty()) properties.emplace(key, std::move(value));
}

std::string prefix_or_name(const std::optional<std::string>& prefix, const PravegaResource& resource) {
  const std::string& given = value_or_empty(prefix);
  return given.empty() ? resource.name + "/" : given;
}

void resolve_s3(const PravegaResource& resource, const S3Storage& s3, WorkloadModel& workload, TextMap& properties) {
  offer_text(properties, "s3.bucket", value_or_empty(s3.bucket));
  offer_text(properties, "s3.prefix", prefix_or_name(s3.prefix, resource));
  offer_text(properties, "s3.connect.config.region", value_or_empty(s3.region));
  if (!value_or_empty(s3.endpoint).empty()) {
    offer_text(properties, "s3.connect.config.uri.override", "true");
    offer_text(properties, "s3.connect.config.uri", *s3.endpoint);
  }
  if (!value_or_empty(s3.role).empty()) {
    offer_text(properties, "s3.connect.config.assumeRole.enable", "true");
    offer_text(properties, "s3.connect.config.role", *s3.role);
  }
  const std::string& secret = value_or_empty(s3.credentials_secret);
  if (secret.empty()) return;
  add_secret_properties({{"s3.connect.config.access.key", secret, "ACCESS_KEY_ID"}, {"s3.connect.config.secret.key", secret, "SECRET_KEY"}},
                        workload);
}

void resolve_azure(const PravegaResource& resource, const AzureStorage& azure, WorkloadModel& workload, TextMap& properties) {
  offer_text(properties, "azure.container", value_or_empty(azure.container));
  offer_text(properties, "azure.prefix", prefix_or_name(azure.prefix, resource));
  offer_text(properties, "azure.endpoint", value_or_empty(azure.endpoint));
  offer_text(properties, "azure.container.create", "false");
  add_secret_properties({{"azure.connection.string", value_or_empty(azure.credentials_secret), "CONNECTION_STRING"}}, workload);
}

void resolve_gcp(const PravegaResource& resource, const GcpStorage& gcp, WorkloadModel& workload, TextMap& properties) {
  offer_text(properties, "gcp.bucket", value_or_empty(gcp.bucket));
  offer_text(properties, "gcp.prefix", prefix_or_name(gcp.prefix, resource));
  const std::string& secret = value_or_empty(gcp.credentials_secret);
  add_secret_properties({{"gcp.account.type", secret, "ACCOUNT_TYPE"},
                         {"gcp.project.id", secret, "PROJECT_ID"},
                         {"gcp.private.key.id", secret, "PRIVATE_KEY_ID"},
                         {"gcp.private.key", secret, "PRIVATE_KEY"},
                         {"gcp.client.email", secret, "CLIENT_EMAIL"},
                         {"gcp.client.id", secret, "CLIENT_ID"}},
                        workload);
}

}  // namespace

void resolve_object_store(const PravegaResource& resource, SegmentStoreModel& model, TextMap& properties) {
  const LongTermStorage& storage = value_or_empty(value_or_empty(resource.spec.pravega).longterm_storage);
  if (storage.s3) resolve_s3(resource, *storage.s3, model.workload, properties);
  if (storage.azure) resolve_azure(resource, *storage.azure, model.workload, properties);
  if (storage.gcp) resolve_gcp(resource, *storage.gcp, model.workload, properties);
}

void resolve_long_term_storage(const PravegaResource& resource, const Platform& platform, SegmentStoreModel& model) {
  const LongTermStorage& storage = value_or_empty(value_or_empty(resource.spec.pravega).longterm_storage);
  if (storage.ecs) {
    resolve_ecs(*storage.ecs, model);
  } else if (storage.hdfs) {
    resolve_hdfs(*storage.hdfs, model);
    name_user(resource, platform, model);
  } else if (storage.s3 || storage.azure || storage.gcp) {
    model.config.data.set("TIER2_STORAGE", std::string(storage_type(storage)));
  } else if (storage.custom) {
    TextMap variables = value_or_empty(storage.custom->env);
    take_secret_variables(resource, variables, model.workload);
    for (const auto& [key, value] : variables) model.config.data.set(key, value);
  } else {
    resolve_filesystem(resource, value_or_empty(storage.filesystem), platform, model);
  }
  // Every volume has the same mount path, so the identity check needs this name to notice a move.
  const std::string_view claim_name = model.storage_claim ? model.storage_claim->text_at("claimName") : "";
  if (!claim_name.empty()) model.workload.env.push_back({"STORAGE_CLAIM", std::string(claim_name)});
}

}  // namespace pvg::hardened

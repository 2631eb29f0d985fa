// Rules about long-term storage.
#include <array>
#include <string>
#include <string_view>
#include <utility>

#include "resources/version.h"
#include "rules/rule_tools.h"
#include "value/quantity.h"

namespace pvg::rules {

namespace {

// What the segment stores' ConfigMap holds in any case, and the field that it is made of.
struct MadeVariable {
  std::string_view name;
  std::string_view field;
};
constexpr std::array<MadeVariable, 8> kMadeVariables = {{
    {"AUTHORIZATION_ENABLED", "authentication.enabled"},
    {"CLUSTER_NAME", "metadata.name"},
    {"CONTROLLER_URL", "the controller's address"},
    {"JAVA_OPTS", "pravega.segmentStoreJVMOptions and pravega.options"},
    {"K8_EXTERNAL_ACCESS", "externalAccess.enabled"},
    {"WAIT_FOR", "bookkeeperUri"},
    {"ZK_URL", "zookeeperUri"},
    {"log.level", "pravega.debugLogging"},
}};

}  // namespace

void replaced_variables(const PravegaResource& resource, DecodeContext& context) {
  const LongTermStorage& storage = value_or_empty(pravega_of(resource).longterm_storage);
  const TextMap& variables = value_or_empty(value_or_empty(storage.custom).env);
  for (const MadeVariable& made : kMadeVariables) {
    if (!variables.contains(made.name)) continue;
    context.warning(Code::misplaced_value,
                    pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::custom, &CustomStorage::env>() / made.name,
                    "this variable overrides the value that is generated from " + std::string(made.field),
                    "remove this variable; if the cluster has data, first set the same value there");
  }
}

// getTier2StorageOptions takes the first kind that is there, while each leaves its traces in the pod.
void storage_kinds(const PravegaResource& resource, DecodeContext& context) {
  const LongTermStorage& storage = value_or_empty(pravega_of(resource).longterm_storage);
  const int kinds =
      int{storage.filesystem.has_value()} + int{storage.ecs.has_value()} + int{storage.hdfs.has_value()} + int{storage.custom.has_value()};
  if (kinds > 1) {
    harm(context, Code::storage_kinds, pravega_path<&PravegaSpec::longterm_storage>(),
         "more than one storage type is set; operator mode uses only the first one in this order: filesystem, ecs, hdfs, custom",
         "keep one storage type and remove the others");
  } else if (kinds == 0) {
    context.warning(
        Code::storage_kinds, pravega_path<&PravegaSpec::longterm_storage>(),
        "no long-term storage is set, so the segment stores use the PersistentVolumeClaim \"pravega-tier2\", which must already exist",
        "set filesystem.persistentVolumeClaim.claimName to the name of an existing PersistentVolumeClaim");
  }
}

// configureLTSFilesystem: a volume without a source is an emptyDir to the API server.
void storage_without_claim(const PravegaResource& resource, DecodeContext& context) {
  const LongTermStorage& storage = value_or_empty(pravega_of(resource).longterm_storage);
  if (!storage.filesystem || storage.filesystem->persistent_volume_claim) return;
  harm(context, Code::lost_data, pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::filesystem>(),
       "no PersistentVolumeClaim is set, so each segment store writes long-term data to an emptyDir volume, which is deleted with its pod",
       "set persistentVolumeClaim.claimName to the name of an existing PersistentVolumeClaim");
}

void replication_factor(const PravegaResource& resource, DecodeContext& context) {
  const LongTermStorage& storage = value_or_empty(pravega_of(resource).longterm_storage);
  if (value_or_empty(storage.hdfs).replication_factor.value_or(0) == 0) return;
  ignored(
      context, pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::hdfs, &HdfsStorage::replication_factor>(),
      "operator mode ignores this field",
      "remove this field and set " + option_in_release("hdfs.replication.factor", resource, context.mode()) + " in spec.pravega.options");
}

void cache_claim(const PravegaResource& resource, DecodeContext& context) {
  if (!pravega_of(resource).cache_volume_claim_template) return;
  const std::string& version = value_or_empty(resource.spec.version);
  if (!version.empty() && is_version_below(version, "0.7.0")) return;
  ignored(context, pravega_path<&PravegaSpec::cache_volume_claim_template>(),
          "this field has no effect: since Pravega 0.7.0 the cache is in memory");
}

void storage(const PravegaResource& resource, DecodeContext& context) {
  const LongTermStorage& storage = value_or_empty(pravega_of(resource).longterm_storage);
  const std::array given = {storage.filesystem.has_value(), storage.ecs.has_value(),   storage.hdfs.has_value(), storage.custom.has_value(),
                            storage.s3.has_value(),         storage.azure.has_value(), storage.gcp.has_value()};
  const auto kinds = std::count(given.begin(), given.end(), true);
  if (kinds > 1) {
    context.error(Code::storage_kinds, pravega_path<&PravegaSpec::longterm_storage>(), "more than one storage type is set",
                  "keep one storage type and remove the others");
  }
  if (kinds > 1 || (kinds == 1 && !storage.filesystem)) return;
  const FileSystemStorage& filesystem = value_or_empty(storage.filesystem);
  const int sources = int{filesystem.persistent_volume_claim.has_value()} + int{filesystem.persistent_volume_claim_template.has_value()} +
                      int{filesystem.nfs.has_value()};
  if (sources > 1) {
    context.error(Code::storage_kinds, pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::filesystem>(),
                  "more than one volume source is set", "keep only one of persistentVolumeClaim, persistentVolumeClaimTemplate and nfs");
  } else if (sources == 0 && (pravega_of(resource).longterm_storage || resource.live || !resource.document->renames.empty())) {
    // A new cluster may rely on the default. The operators had another default, so their resources get the warning too.
    context.warning(
        Code::storage_kinds, pravega_path<&PravegaSpec::longterm_storage>(),
        "no long-term storage is set, so a 50Gi ReadWriteMany PersistentVolumeClaim is generated; the default StorageClass "
        "must support ReadWriteMany",
        "set filesystem.persistentVolumeClaimTemplate with a storageClassName that supports ReadWriteMany, or choose another storage type");
  }
}

// MakeSegmentstorePodSpec (pravega-operator controllers/pravega_segmentstore.go) refers to the Secret whether there is one or not.
void ecs_credentials(const PravegaResource& resource, DecodeContext& context) {
  const LongTermStorage& storage = value_or_empty(value_or_empty(resource.spec.pravega).longterm_storage);
  if (!storage.ecs || !value_or_empty(storage.ecs->credentials).empty()) return;
  context.error(
      Code::missing_field,
      field_path<&PravegaClusterSpec::pravega, &PravegaSpec::longterm_storage, &LongTermStorage::ecs, &EcsStorage::credentials>(),
      "this field is required in operator mode: without it the pod refers to a Secret with an empty name, which the API server rejects",
      "set it to the name of a Secret that has the keys ACCESS_KEY_ID and SECRET_KEY");
}

}  // namespace pvg::rules

// Rules about the volumes of bookies and ZooKeeper members.
#include <algorithm>
#include <array>
#include <cstdint>
#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "catalog/properties.h"
#include "resources/operator_values.h"
#include "rules/rule_tools.h"
#include "schema/pass_through_type.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::rules {

namespace {

// The options that name directories, and those that name sub-paths of a claim, which several directories share.
struct DirectoryOption {
  std::string_view directories;
  std::string_view sub_path;
};
constexpr std::array kDirectoryOptions = {DirectoryOption{"journalDirectories", "journalSubPath"},
                                          DirectoryOption{"ledgerDirectories", "ledgerSubPath"},
                                          DirectoryOption{"indexDirectories", "indexSubPath"}};
constexpr std::string_view kIndexDirectory = "/bk/index";

bool is_ephemeral(const ZookeeperClusterSpec& spec) { return equal_ignoring_case(value_or_empty(spec.storage_type), "ephemeral"); }

// Of a resource that gives no number: its default is greater than one.
constexpr std::int32_t kMostReplicas = std::numeric_limits<std::int32_t>::max();

void check_volume_source(const std::optional<Value>& claim, std::int32_t replicas, PathMaker path, DecodeContext& context) {
  const std::string_view source = claim && !at(*claim, "dataSource").empty() ? "dataSource" : "dataSourceRef";
  if (claim && !at(*claim, source).empty()) {
    context.warning(
        Code::lost_data, path() / source,
        "every new PersistentVolumeClaim starts as a copy of the same volume, so a server can get the identity and the outdated "
        "data of another server",
        "remove this field; to restore a backup, create each PersistentVolumeClaim from its own snapshot first (docs/backup.md)");
  }
  const std::string_view volume = claim ? claim->text_at("volumeName") : std::string_view();
  if (volume.empty() || replicas < 2) return;
  harm(context, Code::refused_value, path() / "volumeName",
       "every pod's PersistentVolumeClaim requests the volume " + quoted(volume) +
           ", but only one can bind to it, so the other pods stay Pending",
       "remove this field; to bind specific volumes, set a claimRef on each PersistentVolume");
}

}  // namespace

void volumes_in_options(const PravegaResource& resource, DecodeContext& context) {
  check_text_volumes(options_of(resource), &pravega_path<&PravegaSpec::options>, context);
}

void ephemeral_ensemble(const ZookeeperResource& resource, DecodeContext& context) {
  if (!equal_ignoring_case(value_or_empty(resource.spec.storage_type), "ephemeral")) return;
  context.warning(Code::lost_data, field_path<&ZookeeperClusterSpec::storage_type>(),
                  "with ephemeral storage, ZooKeeper can lose all its data if a majority of its pods are deleted at the same time; Pravega "
                  "and BookKeeper would then lose their metadata",
                  "set `storageType: persistence` in a new cluster; a running ensemble loses its data with that change");
}

void sub_paths(const BookkeeperResource& resource, DecodeContext& context) {
  if (value_or_empty(value_or_empty(resource.spec.storage).layout) == "shared") return;
  for (const std::string_view key : {std::string_view("ledgerSubPath"), std::string_view("journalSubPath")}) {
    if (!option(value_or_empty(resource.spec.options), key)) continue;
    context.warning(Code::ignored_value, field_path<&BookkeeperClusterSpec::options>() / key,
                    "this option has no effect because each directory has its own PersistentVolumeClaim",
                    "remove this option; or, for a new cluster, set spec.storage.layout to \"shared\"");
  }
}

// Hardened mode fills in modes that are left out; the operator takes the template as it is, unless it has no size.
void claim_modes(const BookkeeperResource& resource, DecodeContext& context) {
  const BookkeeperStorage& storage = value_or_empty(resource.spec.storage);
  const auto check = [&](const std::optional<Value>& claim, PathMaker path) {
    if (!claim || !claim->is_map()) return;
    const Value* modes = claim->find("accessModes");
    const bool is_filled = context.mode() == Mode::hardened ? modes == nullptr : storage_request(*claim) == nullptr;
    if (is_filled || (modes != nullptr && !modes->empty())) return;
    context.error(Code::missing_field, modes == nullptr ? path() : path() / "accessModes",
                  "a PersistentVolumeClaim requires at least one access mode",
                  modes == nullptr ? "add `accessModes: [ReadWriteOnce]`" : "set `accessModes: [ReadWriteOnce]`");
  };
  check(storage.ledger_volume_claim_template,
        &field_path<&BookkeeperClusterSpec::storage, &BookkeeperStorage::ledger_volume_claim_template>);
  check(storage.journal_volume_claim_template,
        &field_path<&BookkeeperClusterSpec::storage, &BookkeeperStorage::journal_volume_claim_template>);
  check(storage.index_volume_claim_template, &field_path<&BookkeeperClusterSpec::storage, &BookkeeperStorage::index_volume_claim_template>);
}

// Each replica has a claim of its own, and a volume is bound to one alone.
void one_volume_for_all(const BookkeeperResource& resource, DecodeContext& context) {
  const BookkeeperStorage& storage = value_or_empty(resource.spec.storage);
  const std::int32_t replicas = resource.spec.replicas.value_or(kMostReplicas);
  check_volume_source(storage.ledger_volume_claim_template, replicas,
                      &field_path<&BookkeeperClusterSpec::storage, &BookkeeperStorage::ledger_volume_claim_template>, context);
  check_volume_source(storage.journal_volume_claim_template, replicas,
                      &field_path<&BookkeeperClusterSpec::storage, &BookkeeperStorage::journal_volume_claim_template>, context);
  check_volume_source(storage.index_volume_claim_template, replicas,
                      &field_path<&BookkeeperClusterSpec::storage, &BookkeeperStorage::index_volume_claim_template>, context);
}

void one_volume_for_all(const ZookeeperResource& resource, DecodeContext& context) {
  check_volume_source(value_or_empty(resource.spec.persistence).spec, resource.spec.replicas.value_or(kMostReplicas),
                      &field_path<&ZookeeperClusterSpec::persistence, &ZookeeperPersistence::spec>, context);
  check_volume_source(value_or_empty(resource.spec.persistence).data_log_volume_claim_template,
                      resource.spec.replicas.value_or(kMostReplicas),
                      &field_path<&ZookeeperClusterSpec::persistence, &ZookeeperPersistence::data_log_volume_claim_template>, context);
}

// The transaction log's volume is mounted at dataLogDir, where it must not hide the files of the data volume or of the image.
void log_directory(const ZookeeperResource& resource, DecodeContext& context) {
  if (!value_or_empty(resource.spec.persistence).data_log_volume_claim_template || is_ephemeral(resource.spec)) return;
  const auto path = option(value_or_empty(value_or_empty(resource.spec.config).additional_config), "dataLogDir");
  if (!path) return;
  const std::string directory = concat({*path, "/"});
  const auto is_inside = [&](std::string_view parent) { return directory.starts_with(parent); };
  constexpr auto kUsed =
      std::to_array<std::string_view>({"/data/", "/conf/", "/logs/", "/usr/", "/etc/", "/opt/", "/bin/", "/sbin/", "/lib/", "/lib64/",
                                       "/dev/", "/proc/", "/sys/", "/tmp/", "/apache-zookeeper-", "//"});
  if (path->starts_with('/') && std::ranges::none_of(kUsed, is_inside) && directory.find("/.") == std::string::npos && trim(*path) == *path)
    return;
  context.error(Code::illegal_mount_path, field_path<&ZookeeperClusterSpec::config, &ZookeeperConfig::additional_config>() / "dataLogDir",
                "the transaction log's volume cannot be mounted at " + quoted(*path) +
                    ": it needs an absolute path outside the directories that the server already uses",
                "remove this option, to use /datalog");
}

// ValidateAbsolutePath.
void absolute_paths(const BookkeeperResource& resource, DecodeContext& context) {
  for (const DirectoryOption& which : kDirectoryOptions) {
    const std::optional<std::string_view> paths = option(value_or_empty(resource.spec.options), which.directories);
    if (!paths) continue;
    for (const std::string_view path : split(*paths, ',')) {
      if (path.starts_with('/')) continue;
      context.error(Code::relative_path, bookkeeper_options_path() / which.directories,
                    "the path " + quoted(path) + " must start with \"/\"",
                    path.starts_with(' ') ? "remove the space after the comma" : "use absolute paths");
    }
  }
}

// createVolumeMount: several directories are sub-paths of one claim; a single one has no sub-path.
void shared_claims(const BookkeeperResource& resource, DecodeContext& context) {
  const TextMap& options = value_or_empty(resource.spec.options);
  for (const DirectoryOption& which : kDirectoryOptions) {
    const std::string_view paths = option(options, which.directories).value_or("");
    const bool several = paths.find(',') != std::string_view::npos;
    if (several) {
      context.warning(Code::shared_claim, bookkeeper_options_path() / which.directories,
                      "in operator mode these directories share one PersistentVolumeClaim, and therefore one disk");
    } else if (option(options, which.sub_path)) {
      context.warning(Code::ignored_value, bookkeeper_options_path() / which.sub_path, "this option has no effect with a single directory",
                      "remove this option");
    }
  }
}

// The image's entry point sets the index directory itself.
void index_directory(const BookkeeperResource& resource, DecodeContext& context) {
  const std::string_view path = option(value_or_empty(resource.spec.options), "indexDirectories").value_or(kIndexDirectory);
  if (path == kIndexDirectory) return;
  harm(context, Code::ignored_value, bookkeeper_options_path() / "indexDirectories", "the bookie index cannot be moved from /bk/index",
       "set `indexDirectories: /bk/index`, or remove this option");
}

// BookkeeperStorageSpec.withDefaults.
void incomplete_claims(const BookkeeperResource& resource, DecodeContext& context) {
  const BookkeeperStorage& storage = value_or_empty(resource.spec.storage);
  const auto check = [&](const std::optional<Value>& claim, PathMaker path) {
    if (!claim || storage_request(*claim) != nullptr) return;
    std::string message = "resources.requests.storage is not set, so operator mode replaces the entire template with its default";
    if (const std::string_view storage_class = claim->text_at("storageClassName"); !storage_class.empty()) {
      message += " and ignores the StorageClass " + quoted(storage_class);
    }
    context.warning(Code::replaced_value, path(), std::move(message),
                    claim->find("accessModes") != nullptr
                        ? "add `resources: {requests: {storage: 10Gi}}`"
                        : "add `resources: {requests: {storage: 10Gi}}` and `accessModes: [ReadWriteOnce]`");
  };
  check(storage.ledger_volume_claim_template,
        &field_path<&BookkeeperClusterSpec::storage, &BookkeeperStorage::ledger_volume_claim_template>);
  check(storage.journal_volume_claim_template,
        &field_path<&BookkeeperClusterSpec::storage, &BookkeeperStorage::journal_volume_claim_template>);
  check(storage.index_volume_claim_template, &field_path<&BookkeeperClusterSpec::storage, &BookkeeperStorage::index_volume_claim_template>);
}

void volumes_in_options(const BookkeeperResource& resource, DecodeContext& context) {
  check_text_volumes(value_or_empty(resource.spec.options), &bookkeeper_options_path, context);
}

// Persistence.withDefaults.
void persistence(const ZookeeperResource& resource, DecodeContext& context) {
  const std::optional<Value>& claim = value_or_empty(resource.spec.persistence).spec;
  if (!claim || is_ephemeral(resource.spec)) return;
  const PathMaker path = &field_path<&ZookeeperClusterSpec::persistence, &ZookeeperPersistence::spec>;
  const Value* modes = member_of(&*claim, "accessModes");
  if (modes != nullptr && *modes != Value::list({"ReadWriteOnce"})) {
    context.warning(Code::replaced_value, path() / "accessModes", "operator mode ignores these access modes and always uses ReadWriteOnce",
                    "set `accessModes: [ReadWriteOnce]`");
  }
  const Value* request = storage_request(*claim);
  if (request == nullptr || canonical_quantity(*request).value_or("0") == "0") {
    context.warning(Code::replaced_value, path(),
                    "resources.requests.storage is not set or is 0, so operator mode replaces the requests with 20Gi of storage",
                    "add `resources: {requests: {storage: 20Gi}}`");
  }
}

// ZookeeperClusterSpec.withDefaults: whatever is not "ephemeral" means volumes.
void storage_type(const ZookeeperResource& resource, DecodeContext& context) {
  const ZookeeperClusterSpec& spec = resource.spec;
  const std::string& type = value_or_empty(spec.storage_type);
  if (!type.empty() && !is_ephemeral(spec) && !equal_ignoring_case(type, "persistence")) {
    const std::string_view near = nearest(type, {"ephemeral", "persistence"});
    context.warning(Code::replaced_value, field_path<&ZookeeperClusterSpec::storage_type>(),
                    quoted(type) + " is not a known storage type, so it is treated as \"persistence\"",
                    near.empty() ? "set `storageType: persistence` (or ephemeral)" : "did you mean " + quoted(near) + "?");
  }
  if (is_ephemeral(spec) && spec.persistence) {
    context.warning(Code::ignored_value, field_path<&ZookeeperClusterSpec::persistence>(),
                    "this field has no effect because spec.storageType is \"ephemeral\"", "remove this field");
  } else if (!is_ephemeral(spec) && spec.ephemeral) {
    context.warning(Code::ignored_value, field_path<&ZookeeperClusterSpec::ephemeral>(),
                    "this field has no effect because spec.storageType is not \"ephemeral\"",
                    "remove this field; or, for a new cluster, set spec.storageType to \"ephemeral\"");
  }
}

}  // namespace pvg::rules

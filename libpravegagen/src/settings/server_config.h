// The configuration of a server: its variables, JVM options and properties, and the facts that follow from them.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "catalog/jvm_memory.h"
#include "catalog/properties.h"
#include "program/address.h"
#include "resources/component.h"
#include "value/value.h"

namespace pvg::effective {

// Returns the ConfigMap, Secret or PersistentVolumeClaim with this name in the workload's namespace, or the PersistentVolume with this
// name. Returns nullptr if the object is not available.
using FindObject = std::function<const Value*(std::string_view kind, std::string_view name)>;

// The place in the objects where a value is written.
struct Origin {
  enum class Kind : std::uint8_t { image, config_map, secret, env };
  Kind kind = Kind::image;  // `image` is a value that the image or its start script supplies. `env` is the container's own list.
  std::string object;       // The name of the ConfigMap or Secret.
  std::string key;          // The key in that object, or the name of the variable in `env`.
};

// An environment variable, a JVM option or a server property.
struct Setting {
  std::string name;   // A property has its canonical catalog key here, if the catalog knows it. Of the JVM options, only -D has a name.
  std::string value;  // Empty unless `known`. For a JVM option, this is the whole option.
  // The sources of a value that is not written literally, such as "Secret/tls[password]", "ConfigMap/extra[HEAP]" or "field/status.podIP".
  // It is kept when the value could be looked up too.
  std::string reference = {};
  bool known = true;    // If false, only `reference` identifies the value.
  bool secret = false;  // The value comes from a Secret, or the catalog marks the property as secret. Never print it.
  Origin origin = {};
  std::string spelling = {};  // The name under which a property was written: its key, an older name or a variable.
  FoundProperty found = {};   // The catalog entry of a property.
};

enum class ImageKind : std::uint8_t {
  pravega,
  pravega_java17,
  pravega_bookkeeper,
  apache_bookkeeper,
  pravega_zookeeper,
  official_zookeeper
};

// The storage behind a directory.
struct Volume {
  enum class Kind : std::uint8_t {
    container,       // No volume is mounted there, so the data is lost when the container restarts.
    claim_template,  // A volumeClaimTemplate, so each pod has its own PVC.
    shared_claim,    // One PVC that all pods mount.
    empty_dir,       // An emptyDir or a generic ephemeral volume, which is deleted with the pod.
    host_path,
    other,  // Any other source, such as nfs, csi or configMap.
  };
  Kind kind = Kind::container;
  std::string name;    // The name of the volume or volumeClaimTemplate in the pod.
  std::string source;  // The template's name, the claimName, the host path, "server:path" for nfs, or the type of another source.
  std::string path;    // The directory relative to the root of the volume: the mount's subPath, then the rest of the directory's path.
  bool read_only = false;
  std::int64_t bytes = 0;  // The size that a volumeClaimTemplate requests. It is zero for other kinds.
};

struct DataDirectory {
  std::string_view property;  // dataDir, dataLogDir, journalDirectories, ledgerDirectories, indexDirectories or filesystem.root.
  std::string path;
  Volume volume;
};

// The ZooKeeper ensemble that a server connects to.
struct Ensemble {
  Setting written;  // The address as it is written. If it is not `known`, `hosts` is empty.
  // Sorted, in lower case, always with a port. A name inside the cluster is "SERVICE.NAMESPACE" or "POD.SERVICE.NAMESPACE": the pod's
  // namespace is added where it is missing, and ".svc" and the cluster domain are removed. Other names and IP addresses are unchanged.
  std::vector<Address> hosts;
  std::string chroot;
};

struct LongTermStorage {
  std::string type;               // FILESYSTEM, HDFS, EXTENDEDS3, S3, AZURE, GCP or a custom name.
  std::vector<Setting> location;  // The properties that locate the data for this type, with defaults filled in. They can contain secrets.
  std::string nfs;                // "server:path" of the PersistentVolume behind a shared PVC, if both objects are available.
};

// Where a server keeps its metadata.
struct MetadataPlace {
  Ensemble ensemble;           // Empty for ZooKeeper itself.
  Setting ledger_path;         // Bookies and segment stores: the absolute ZooKeeper path of the ledgers.
  bool zookeeper_tls = false;  // The server connects to ZooKeeper with TLS.
};

struct ServerConfig : MetadataPlace {
  Component component = Component::zookeeper;
  Product product = Product::zookeeper;
  const Value* pod = nullptr;        // The pod spec inside the workload.
  const Value* container = nullptr;  // The server's container.

  std::string image;
  ImageKind image_kind = ImageKind::pravega;
  std::string version;                        // The image's tag. It is empty if the image has only a digest.
  std::optional<std::int64_t> release;        // The version of the server itself, as release_number() encodes it.
  std::optional<std::int64_t> image_release;  // The Pravega release of a pravega/bookkeeper image.

  std::vector<Setting> environment;  // Sorted by name.
  std::vector<std::string> unread;   // The envFrom sources and configuration files that are not available, such as "ConfigMap/extra".
  std::vector<Setting> jvm_options;  // In the order in which the JVM reads them.
  std::vector<Setting> properties;   // Sorted by name. Only the value that takes precedence is listed.
  std::vector<Setting> overridden;   // The property values that lost to another one, or that the image does not pass on.

  memory::JvmSizes memory;                   // Includes the sizes that the start script supplies.
  std::optional<std::int64_t> memory_limit;  // The container's limit, or else its request.

  std::vector<DataDirectory> directories;  // For a segment store, this is the root of long-term storage on a file system.
  LongTermStorage storage;                 // Segment stores only.

  std::string headless_service;  // The serviceName of a StatefulSet, which is part of the name that a bookie or ZooKeeper advertises.
  Setting published_address;     // An explicit advertised address. Its value and reference are empty if there is none.
  bool external_access = false;  // A segment store asks Kubernetes for its published address.
  std::int32_t client_port = 0;  // ZooKeeper only.

  bool tls = false;  // The server accepts TLS from its clients.
  bool authentication = false;
  bool auto_recovery = false;        // Bookies only: AutoRecovery is enabled, inside them or in its own workload.
  std::optional<std::int64_t> user;  // runAsUser of the container or the pod.

  // These return nullptr if the variable or property is not set.
  [[nodiscard]] const Setting* variable(std::string_view name) const;
  [[nodiscard]] const Setting* property(std::string_view key) const;
  // Returns the property, or else its default with Origin::Kind::image.
  [[nodiscard]] Setting property_or_default(std::string_view key) const;
  // Returns the text of property_or_default(). It is empty if the value is not known.
  [[nodiscard]] std::string_view text(std::string_view key) const;
  // Returns a size, count or duration. A negative value counts as zero, and one that is not known or not a number as the default.
  [[nodiscard]] double amount(std::string_view key) const;
  [[nodiscard]] std::int64_t integer(std::string_view key) const;  // The same as amount(), for a property of an integer type.
  [[nodiscard]] bool is_enabled(std::string_view key) const;
  // Returns the value of the last JVM option -Dname=value, or an empty text.
  [[nodiscard]] std::string_view system_property(std::string_view name) const;
};

inline constexpr std::string_view kStorageLayoutOption = "pravegaservice.storage.layout";
inline constexpr std::string_view kClusterNameOption = "pravegaservice.clusterName";
inline constexpr std::string_view kLedgerEnsembleOption = "bookkeeper.zk.connect.uri";
inline constexpr std::string_view kRollingStorage = "ROLLING_STORAGE";

}  // namespace pvg::effective

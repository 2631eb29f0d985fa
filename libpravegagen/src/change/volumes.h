// The PVCs of a live cluster, grouped by the workload whose data they contain, with the records that they carry.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <string_view>
#include <vector>

#include "change/servers.h"

namespace pvg::change {

// A plan replaces a deleted PVC of long-term storage with its successor in the live state. The successor's status has this member.
inline constexpr std::string_view kRecoveredMember = "recovered";

// Returns how to keep the data of such a PVC, and how to use it, when the volumes of ZooKeeper and the bookies are gone.
[[nodiscard]] std::string lost_metadata_advice(std::string_view volume);

using ObjectList = std::vector<const ComparedObject*>;

// A rendered workload, or a StatefulSet outside the input that only the records on its PVCs describe.
struct StoredData {
  ComparedObject workload;  // It has no node if it is outside the input.
  effective::ServerConfig config = {};
  // The PVCs that carry the record, in order of precedence. Pravega uses those of its bookies and its generated long-term storage PVC.
  ObjectList claims = {};
  std::int64_t count = 0;                  // One more than the highest ordinal that has a PVC. It is 0 for Pravega.
  const ComparedObject* source = nullptr;  // The first of the PVCs that has the annotation.
  Value record = {};                       // It is null if the annotation is missing or unreadable.

  [[nodiscard]] std::string_view annotation() const;
};

class Volumes {
 public:
  // The indexes provide the ConfigMaps of the rendered workloads. All objects must outlive this one.
  Volumes(const std::vector<ComparedObject>& rendered, const std::vector<ComparedObject>& live,
          std::initializer_list<const ObjectIndex*> indexes);

  [[nodiscard]] const std::vector<StoredData>& all() const { return all_; }
  [[nodiscard]] ObjectList claims_in(const std::string& namespace_) const;
  // Returns the StatefulSets whose PVCs carry the record of a segment store or controller.
  [[nodiscard]] ObjectList bookies_of(const StoredData& pravega) const;
  // Returns the ensemble of a server if it is rendered, or else nullptr.
  [[nodiscard]] const StoredData* ensemble_of(const effective::ServerConfig& client) const;

 private:
  void add(StoredData data, const std::vector<std::string>& templates);
  void add_recorded(const ComparedObject& claim);
  void find_pravega_claims(StoredData& data, const std::vector<ComparedObject>& rendered) const;

  effective::ServerIndex index_;
  std::map<ServiceName, const StoredData*> sets_;
  std::map<const Document*, const effective::IndexedServer*> stores_;
  std::multimap<std::string, const ComparedObject*> claims_;  // By "NAMESPACE/NAME".
  std::vector<StoredData> all_;
};

// Returns the annotation that shows, on ZooKeeper's PVCs, that the ensemble has metadata of the ledgers of this server.
[[nodiscard]] std::string ledgers_annotation(const effective::ServerConfig& server);
// Returns the record of a live workload from the PVC with the lowest ordinal, or null.
[[nodiscard]] Value find_record(const ComparedObject& workload, const std::vector<ComparedObject>& live);
// Whether the object is named "STEM-ORDINAL".
[[nodiscard]] bool has_numbered_name(const ComparedObject& object, std::string_view stem);
[[nodiscard]] bool has_selector_labels(const ComparedObject& object, const ComparedObject& workload);
// Whether a PVC has never had a volume, and does not request an existing one or a copy of one.
[[nodiscard]] bool is_blank_claim(const ComparedObject& claim);
// Whether a PVC with data is being deleted, and still exists because this pod mounts it. Only a scheduled pod has that effect.
[[nodiscard]] bool delays_deletion(const ComparedObject& pod, const ComparedObject& claim);
[[nodiscard]] ObjectList workload_pods(const ComparedObject& workload, const ObjectIndex& live);
// Whether no pod has started the image of this live workload, because the image cannot be pulled or a PVC is not bound.
[[nodiscard]] bool has_never_started(const ComparedObject& workload, const ObjectIndex& live);

}  // namespace pvg::change

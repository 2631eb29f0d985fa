// The change rules. They compare two sets of final objects and the effective configuration of their servers, so the verdict does not
// depend on how a setting reached a server, or on whether the old objects were rendered or read from a cluster.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

#include "compare/object_difference.h"
#include "live/ownership.h"
#include "model/stream_entries.h"
#include "resources/retention.h"
#include "schema/context.h"
#include "text/diagnostic.h"

namespace pvg::change {

enum class Verdict : std::uint8_t {
  not_compared,  // A value is not available, so the rules cannot tell whether it changes.
  uncertain,     // The change is unsafe only under a condition that the rules cannot check.
  prefers_plan,  // A plan makes the change safe. A plain apply disrupts the cluster.
  needs_plan,    // A plan makes the change safe. A plain apply fails, loses data or pauses the clients for long.
  data_loss,     // The servers would not find their data. The user can override this with --accept.
  forbidden,     // The API server rejects the change, or the servers would not work afterward.
};
[[nodiscard]] std::string_view verdict_text(Verdict verdict);  // "needsPlan"

struct Finding {
  Verdict verdict = Verdict::forbidden;
  Code code = Code::immutable_field;
  std::string subject;  // It only distinguishes findings with the same code and object. No decision may depend on it.
  std::string message;
  std::string hint;
  FieldPath field = {};     // The field of the custom resource that usually causes the change, if there is one.
  std::string object = {};  // A custom resource or one of its objects, as "Kind/name".
  ClusterName cluster = {};
  std::vector<std::string> aliases = {};  // Other --accept values with the same code: the custom resource and its workloads.
  const Document* resource = nullptr;     // The custom resource: the new one, or the old one if the new input lacks it.
  bool relocates_data = false;            // An option changes where or how the servers look for their data.

  // Returns the --accept value, such as "PVG1907=PravegaCluster/pravega".
  [[nodiscard]] std::string key() const;
  [[nodiscard]] bool is_same(const Finding& other) const;
};

struct Side {
  const std::vector<ComparedObject>& objects;
  // Objects that are not compared but provide information: the ConfigMaps of the input, custom resources with a status, and for the old
  // side everything else that was read from the cluster.
  const std::vector<ComparedObject>& context;
};

struct Input {
  Side before;
  Side after;
  const std::vector<ObjectDifference>& differences;  // Between the objects of both sides, with the API server's defaults filled in.
  const std::vector<ClusterName>& replaced_bookies;  // BookkeeperClusters whose ledgers a plan can move to a new BookkeeperCluster.
  std::function<bool(const ComparedObject&)> is_rolling_out;  // Whether some live pods of a workload still run its previous revision.
  Mode mode = Mode::hardened;
};

[[nodiscard]] std::vector<Finding> findings(const Input& input);

// The hint for a change that only new bookies can take.
inline constexpr std::string_view kNewBookies =
    "migrate to new bookies: rename the BookkeeperCluster in this change, update bookkeeperUri if it is set, and run `pravegagen apply`";

struct RetentionLoss {
  std::string stream;  // It has the form "scope/stream".
  RetentionChange change;
  bool is_acknowledged = false;
};

[[nodiscard]] bool is_streams_config(const ComparedObject& object, const ClusterName& cluster);
// Returns the scopes and streams that the cluster's ConfigMaps among these objects record.
[[nodiscard]] streams::Entries declared_streams(const std::vector<ComparedObject>& objects, const ClusterName& cluster);
// Returns the changes that can delete events.
[[nodiscard]] std::vector<RetentionLoss> retention_losses(const streams::Entries& before, const streams::Entries& after);

}  // namespace pvg::change

// Hardened mode's decisions, one file a component. They start from the same specs as the operators' and make the same model,
// so that the builders need not know of modes. Every difference from operator mode is a row of the delta table
// (model/delta.h).
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "model/model.h"
#include "model/platform.h"
#include "program/link.h"
#include "resources/resource.h"
#include "settings/user_settings.h"

namespace pvg {

[[nodiscard]] ZookeeperModel harden_zookeeper(const ZookeeperResource& resource, const Platform& platform);

// One set of bookies, or one for each zone with rack awareness.
[[nodiscard]] std::vector<BookieModel> harden_bookkeeper(const BookkeeperResource& resource, const BookkeeperLinks& links,
                                                         const Platform& platform);

[[nodiscard]] PravegaModel harden_pravega(const PravegaResource& resource, const PravegaLinks& links, const Platform& platform);

namespace hardened {

// Labels: the operators' fixed ones select (a live StatefulSet's selector cannot change, and theirs had the user's labels in
// it only when there were some); the recommended ones and the user's never do.
enum class App : std::uint8_t { pravega, bookkeeper, zookeeper };
[[nodiscard]] ComponentLabels labels(App app, std::string_view component, std::string_view cluster, const TextMap& selector,
                                     const TextMap& target, const TextMap& user, const Platform& platform);
// For objects that belong to no component's pods: the logging ConfigMap, the claim of the long-term storage.
[[nodiscard]] TextMap instance_labels(App app, std::string_view component, std::string_view cluster, const Platform& platform);

// Adds a CA for each custom resource that has a Certificate, unless the input references an issuer.
void resolve_cas(const Platform& platform, Model& model);

// What all pods have: no service links, no token, the account, pull secrets, security contexts, the user's pass-through.
void harden_pod(const Platform& platform, std::string_view account, bool user_account, WorkloadModel& workload);

// A volume for the heap of a JVM that runs out of memory, unless the options name a place or want none: the images' own folders
// belong to root.
void keep_heap_dump(TextList& jvm_options, WorkloadModel& workload);

// Volumes of the user's at a path take the place of ours; ours make way for their names.
void give_way(const std::vector<TextVolume>& volumes, const std::vector<MountModel>& mounts, WorkloadModel& workload);

// Pass-through of a row's Kubernetes type, as today's API has it; null when it is not set.
[[nodiscard]] Value pass_through(const std::optional<Value>& member, std::string_view type);

// A probe with the hardened timing, over which the user's own numbers win.
struct Timing {
  std::int32_t initial_delay = 0;  // 0: none
  std::int32_t period = 10;
  std::int32_t timeout = 5;
  std::int32_t failures = 3;
};
void set_timing(const Timing& timing, const std::optional<Probe>& user, kube::Probe& probe);

// The name of a Service for ExternalDNS, of whatever release, when there is a domain; the user's own wins.
void add_external_name(std::string_view service, std::string_view domain, TextMap& annotations);

// Whether the pod template override removes this probe of the container, or sets its handler.
[[nodiscard]] bool replaces_probe(const WorkloadModel& workload, Component server, std::string_view probe);

// Derives a startup probe from the liveness probe. It allows 15 minutes for a server that waits for others or replays its log.
// Also shortens the grace period after a failed liveness probe: a server that does not respond ignores SIGTERM too, and its clients
// wait until it is killed.
void finish_probes(WorkloadModel& workload);

// Call this after the checksum is computed. The list depends on the size of the ensemble, and scaling it must restart no other server.
void name_zookeeper_members(const std::string& members, ConfigModel& config);

// Requests and limits for what the resource leaves open.
struct Amounts {
  std::string_view cpu_request;
  std::string_view cpu_limit;
  std::string_view memory;  // request and limit: a pod is not evicted for memory it was promised
};
[[nodiscard]] Value resources(const Amounts& amounts);

[[nodiscard]] Value claim_spec(const Value& user, std::string_view size);

}  // namespace hardened

}  // namespace pvg

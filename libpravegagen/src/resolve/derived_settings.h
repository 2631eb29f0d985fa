// The settings that hardened mode derives from a server's volumes and resources. A value that the user sets takes precedence.
// No value depends on a replica count or changes above the default volume size, because a changed value restarts the pods.
#pragma once

#include <cstdint>
#include <string_view>

#include "model/model.h"
#include "program/link.h"
#include "resources/memory.h"
#include "resources/resource.h"
#include "settings/user_settings.h"
#include "value/quantity.h"

namespace pvg::hardened {

inline constexpr std::int64_t kZookeeperRetryMilliseconds = 300;

// Adds the journal, entry log and garbage collection settings to the variables of the bookies.
void add_bookie_disk_settings(const BookkeeperClusterSpec& spec, const UserSettings& user, TextMap& variables);

// Adds the limits for the segment store's cache, for the data that it keeps on the bookies, and for its writes to long-term storage.
void add_segment_store_settings(const UserSettings& user, const PravegaLinks& links, const memory::Plan& memory, TextMap& properties);

// Lets the readiness probe see at once that a controller has started its services.
void add_controller_settings(const UserSettings& user, TextMap& properties);

inline constexpr std::string_view kProcessorCountOption = "-XX:ActiveProcessorCount=";

// With one processor, Java selects the serial collector and starts a thread for each asynchronous task, so the result is at least 2.
[[nodiscard]] std::int64_t processor_count(const Quantity& cpu_limit);

// Adds -XX:ActiveProcessorCount if the server has a CPU limit. Java before 11.0.16 does not see that limit under cgroup v2.
void add_processor_count(const UserSettings& user, const WorkloadModel& workload, TextList& jvm_options);

// Gives the generated init containers the resources of their server, so that they change neither the pod's QoS class nor its requests.
void size_init_containers(Model& model);

}  // namespace pvg::hardened

// Builds the pod template of every Job from the pod template of a server. The Job starts with all settings of the server and drops those
// that must not apply to it, so a setting cannot reach the servers and miss their Jobs.
#pragma once

#include <cstdint>
#include <string_view>

#include "model/platform.h"
#include "value/value.h"

namespace pvg {

enum class JobRole : std::uint8_t {
  client,       // The Job only connects to servers. It gets no volumes, environment variables or init containers.
  server_copy,  // The Job runs the server's own tools, so it keeps all three.
  daemon,       // Like server_copy, but for a pod that never completes. It stays in the servers' service mesh.
};

// Velero restores an unfinished Job or pod as a new one, which would repeat a step of a change that has ended since.
inline constexpr std::string_view kNotBackedUpLabel = "velero.io/exclude-from-backup";

// The members of `container` replace those that it inherits from the server's container. `labels` identify the Job.
[[nodiscard]] Value job_pod(const Value& server_template, JobRole role, const Value& container, const Value& labels);

// Adds Platform::job_metadata to the result of job_pod.
void add_job_metadata(const Value& metadata, JobRole role, Value& job_template);

// Gives an object that is not rendered the common labels and annotations.
void add_common_metadata(const Platform& platform, Value& object);
// Gives such a Job also the settings for the pods of Jobs.
void add_shared_settings(const Platform& platform, JobRole role, Value& job);

}  // namespace pvg

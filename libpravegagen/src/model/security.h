// Security contexts of the pods we make, and what the images can bear.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "model/platform.h"
#include "value/value.h"

namespace pvg::security {

// The user that all pods run as; the images have none of their own, and any will do.
inline constexpr std::int64_t kUser = 1000;

// Of a pod, for the level that the namespace enforces: with it "restricted" admits the pod. The user's own context wins,
// member by member. Where the platform gives out the ids, it has none.
[[nodiscard]] Value pod_context(const Platform& platform, const Value& user);

// Likewise without a group for volumes, for pods that have none.
[[nodiscard]] Value pod_context_without_volumes(const Platform& platform);

// Of a container: no privileges to gain, no capabilities.
[[nodiscard]] Value container_context(const Platform& platform);

// Sets readOnlyRootFilesystem in each container of a pod spec that does not set it itself.
void make_root_read_only(Value& pod);

// Mounts an emptyDir at /tmp in each of the named containers that has a read-only root and no volume there. The containers after the
// first get subdirectories of it. Returns the name of the volume, or an empty string if no container needs it.
std::string mount_tmp(const std::vector<std::string_view>& containers, Value& pod);

}  // namespace pvg::security

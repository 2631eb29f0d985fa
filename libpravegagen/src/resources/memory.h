// How a JVM and its container share memory. Heap, direct memory and the container's limit are derived from one another where
// some are missing; a limit must be greater than heap and direct memory together, since a JVM needs more than those two.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/jvm_memory.h"
#include "resources/bookkeeper_cluster.h"
#include "schema/table.h"
#include "value/quantity.h"
#include "value/value.h"

namespace pvg::memory {

// The size in the largest unit that holds it whole: "4g", "1536m".
[[nodiscard]] std::string jvm_size_text(std::int64_t bytes);

// What a component's process takes of a limit, in parts of a hundred, and the limit when nothing is said.
struct Shape {
  std::int64_t heap_percent = 25;
  std::int64_t direct_percent = 50;
  std::int64_t default_limit = 0;  // bytes
  std::int64_t initial_heap = 0;   // that the image's start script asks for: a smaller heap has to say so
};

inline constexpr Shape kSegmentStore = {25, 50, 4096 * kMebi, 512 * kMebi};
inline constexpr Shape kController = {50, 25, kGibi, 128 * kMebi};
// The image's own default, 1 GB of heap and 2 GB of direct memory, in a container that is a quarter larger.
inline constexpr Shape kBookie = {25, 50, 4096 * kMebi};
// The worker copies ten entries at a time.
inline constexpr Shape kAutoRecovery = {33, 33, 384 * kMebi};
// The JVM and the page buffers have the other half.
inline constexpr Shape kZookeeper = {50, 1, 2048 * kMebi};

struct Plan {
  std::int64_t heap = 0;
  std::int64_t direct = 0;
  std::int64_t limit = 0;
};

// Of all lists of a bookie, which are one command line.
[[nodiscard]] JvmSizes sizes_in(const BookkeeperJvmOptions& jvm);

// Fills in what is missing; the heap is what -Xms says at least. What is given stays, whether or not it fits; that is for the rules to say.
// A share of the memory (-XX:MaxRAMPercentage) is one of the limit: the images' Java 11.0.11 takes the node's where there are cgroups of
// version 2.
[[nodiscard]] Plan plan(const Shape& shape, JvmSizes given, std::optional<std::int64_t> limit);

// The user's resources with memory request and limit as planned; the component's own amounts when there are none.
[[nodiscard]] Value resources(const Value& user, const Plan& plan, std::string_view cpu_request, std::string_view cpu_limit);

// The list with -Xmx and -XX:MaxDirectMemorySize where it lacks them, and with the flag that ends a JVM that runs out of
// memory instead of letting it limp.
[[nodiscard]] TextList with_sizes(const TextList& options, const Plan& plan, const Shape& shape);

// BOOKIE_MEM_OPTS: likewise, with an initial heap as large as the heap, as the image has it.
[[nodiscard]] TextList bookie_options(const TextList& options, const Plan& plan);

}  // namespace pvg::memory

// The memory that a resource gives a JVM, as it is written: sizes of JVM options and the limit of the container. What is made
// of them, and what stands in for those that are missing, is decided in resources/memory.h.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "schema/table.h"
#include "value/value.h"

namespace pvg::memory {

// Reads a size as Java does, such as "4g", "512m" or "0x100000". Returns nullopt if the text is not a size.
[[nodiscard]] std::optional<double> jvm_number(std::string_view text);

struct JvmSizes {
  std::optional<std::int64_t> heap;     // -Xmx
  std::optional<std::int64_t> direct;   // -XX:MaxDirectMemorySize
  std::optional<double> percentage;     // -XX:MaxRAMPercentage: the heap follows the limit by itself
  std::optional<std::int64_t> initial;  // -Xms
};
[[nodiscard]] bool sets_heap(std::string_view option);
[[nodiscard]] JvmSizes sizes_in(const TextList& options);

// limits.memory of a ResourceRequirements, else requests.memory; nullopt when there is neither.
[[nodiscard]] std::optional<std::int64_t> limit_in(const Value& resources);

}  // namespace pvg::memory

// The settings that keep Pravega's storage bindings within the limits of their services and clients. Pravega retries a rejected write
// indefinitely, and the segment container then flushes nothing else. With the agent, Azure needs its settings only for a rollback.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <string_view>

namespace pvg::storage_limits {

inline constexpr std::string_view kType = "pravegaservice.storage.impl.name";
inline constexpr std::string_view kAppends = "storage.appends.enable";
inline constexpr std::string_view kDefragmentation = "storage.defrag.inline.enable";
inline constexpr std::string_view kThreads = "pravegaservice.threadPool.storage.size";

// After it merges a transaction, Pravega joins the chunks with a multipart copy. S3 requires this size for every part except the last.
inline constexpr std::int64_t kS3PartBytes = 5 << 20;

// The Azure binding sends each write as one block of an append blob. A blob has at most 50,000 blocks, each of at most this size.
inline constexpr std::int64_t kAzureBlockBytes = 4 << 20;

// Pravega splits a write only at the end of a chunk, so the size of a chunk limits both the size and the number of its blocks. Smaller
// chunks make the snapshot of the system journal grow faster, which must fit into one block too.
struct ChunkSize {
  std::string_view key;
  std::int64_t bytes;
};
inline constexpr auto kAzureChunkSizes = std::to_array<ChunkSize>({
    {"writer.rollover.size.bytes.max", kAzureBlockBytes},
    {"storage.metadata.rollover.size.bytes.max", kAzureBlockBytes},
    // The index of a segment with one writer grows by only 50 bytes with each block.
    {"attributeindex.attributeSegment.rolling.size.bytes", kAzureBlockBytes / 2},
});

// Google's client allocates two buffers of 15 MiB for an upload of any size. This many uploads use less than half of the heap.
[[nodiscard]] constexpr std::int64_t gcs_threads(std::int64_t heap) { return std::clamp<std::int64_t>(heap / (64 << 20), 4, 200); }

// ECS appends the data of a transaction instead, unless appends are turned off.
[[nodiscard]] constexpr bool joins_by_multipart_copy(std::string_view type, bool appends) {
  return type == "S3" || (type == "EXTENDEDS3" && !appends);
}

}  // namespace pvg::storage_limits

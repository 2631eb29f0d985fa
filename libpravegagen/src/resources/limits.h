// Bounds that no type gives.
#pragma once

#include <cstddef>
#include <cstdint>
#include <limits>

namespace pvg::limits {

// The documents of one input, including the items of lists.
inline constexpr std::size_t kDocuments = 10'000;

// Far above any cluster, and what is made for each replica still fits into memory and into an API server.
inline constexpr std::int64_t kReplicas = 10'000;

// The totals of one input. They keep a short input from producing gigabytes of objects.
inline constexpr std::int64_t kRepeatedObjects = 50'000;   // The Services of single segment stores, and the StatefulSets of zones.
inline constexpr std::int64_t kRepeatedBytes = 128 << 20;  // The text of the input that those objects repeat.
inline constexpr std::int64_t kClaims = 200'000;

// The ledger, journal and index directories of one bookie.
inline constexpr std::int64_t kDirectories = 500;

// ZooKeeper's server ids, which the operator counts from 1, are a byte.
inline constexpr std::int64_t kZookeeperServers = 255;

// ZooKeeper reads most of its numbers into a Java int.
inline constexpr std::int64_t kJavaInt = std::numeric_limits<std::int32_t>::max();

}  // namespace pvg::limits

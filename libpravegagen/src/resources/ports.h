// The ports of the servers, and the one that segment stores listen on: an option, with a default of the operators'.
#pragma once

#include <cstdint>
#include <optional>
#include <string_view>

#include "schema/table.h"

namespace pvg {

inline constexpr std::int32_t kDnsPort = 53;
inline constexpr std::int32_t kOpenshiftDnsPort = 5353;  // The port of the DNS pods, which a NetworkPolicy sees.
inline constexpr std::int32_t kZookeeperClientPort = 2181;
inline constexpr std::int32_t kBookiePort = 3181;
inline constexpr std::int32_t kBookieHttpPort = 8080;
inline constexpr std::int32_t kGrpcPort = 9090;  // of the controller
inline constexpr std::int32_t kControllerRestPort = 10080;
inline constexpr std::int32_t kSegmentStoreRestPort = 6061;

inline constexpr std::string_view kSegmentStorePortOption = "pravegaservice.service.listener.port";
inline constexpr std::int32_t kDefaultSegmentStorePort = 12345;

// A number from 1 to 65535, and nothing else.
[[nodiscard]] std::optional<std::int32_t> parse_port(std::string_view text);

// nullopt when the option is no port number: the operator makes 0 of it, which the API server refuses (pravega-operator
// controllers/pravega_segmentstore.go, strconv.Atoi with its error dropped).
[[nodiscard]] std::optional<std::int32_t> segment_store_port(const TextMap& options);

}  // namespace pvg

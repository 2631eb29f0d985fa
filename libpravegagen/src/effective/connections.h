// The outgoing connections that a server's configuration names.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "effective/server_config.h"

namespace pvg::effective {

enum class Purpose : std::uint8_t { dns, zookeeper, awaited_server, peer, storage, metrics, proxy, api_server };

struct Connection {
  Purpose purpose = Purpose::peer;
  std::string host;       // A qualified host (ensemble.h). It is empty if the configuration does not name it.
  std::int32_t port = 0;  // Zero stands for every port.
  std::string_view protocol = "TCP";
};

// A connection to the pod itself is omitted, and so is one whose address is not known.
[[nodiscard]] std::vector<Connection> configured_connections(const ServerConfig& server, std::string_view namespace_);

}  // namespace pvg::effective

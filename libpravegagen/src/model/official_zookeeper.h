// The scripts that run ZooKeeper's official image, which has no scripts for resizing an ensemble. They need bash, coreutils, grep, sed,
// getent and ZooKeeper's own programs.
//
// The volumes have the same layout as with pravega/zookeeper, and that image's scripts work with the same ConfigMap. During a switch from
// one image to the other, members of both kinds start with it.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace pvg::scripts {

// The file has the same name as the start script of pravega/zookeeper, because env.sh recognizes a start by that name.
[[nodiscard]] std::string official_zookeeper_start();

// The readiness probe, which also promotes a new member to a voter. The start script copies it to /data/conf, because the ConfigMap no
// longer contains it during a switch back to pravega/zookeeper.
[[nodiscard]] std::string official_zookeeper_ready();

// The liveness probe. It passes if the server responds, even without a quorum.
[[nodiscard]] std::string official_zookeeper_live(std::int32_t client_port);

// With TLS, the last part of env.sh. It makes the server reload renewed keystores.
[[nodiscard]] std::string official_zookeeper_stores(std::string_view mounted, std::string_view seen);

}  // namespace pvg::scripts

// Restarts the servers that read their certificate only at startup, after the kubelet has updated the mounted Secret: controllers, and
// ZooKeeper before 3.8.5. Segment stores, bookies and later versions of ZooKeeper reload the certificate themselves.
//
// The readiness probe stops the server, and the kubelet starts the container again. This needs no RBAC permissions and no controller.
// The replicas take turns by the clock. A turn lasts 67 seconds, a prime number so that no probe period misses it every time. No
// restart begins in its last 27 seconds, so the next replica sees the previous one as down even if their clocks differ.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace pvg::hardened {

// Returns shell code for the start of a controller's readiness probe. A ready controller restarts only while another one is ready, unless
// it is the only one. The headless Service `peer_service` lists all controllers, and their addresses determine the order of the turns.
[[nodiscard]] std::string controller_certificate_restart(std::string_view peer_service, std::int32_t rest_port);

// Returns bash code for a member's readiness script, which must have read env.sh. A member restarts only while all other members serve,
// if it does not serve itself, or if its certificate has expired.
[[nodiscard]] std::string zookeeper_certificate_restart();

}  // namespace pvg::hardened

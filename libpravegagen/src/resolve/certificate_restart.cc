#include "resolve/certificate_restart.h"

#include <utility>

#include "model/scripts.h"
#include "model/shell_template.h"

namespace pvg::hardened {

namespace {

// The server is the oldest Java process of the container. It has an outdated certificate if it started before the kubelet last wrote the
// directory. Its start time is up to two seconds early because of rounding, and it reads the certificate later than that.
std::string certificate_restart_script(std::string_view directory, std::string may_restart) {
  constexpr std::string_view kScript =
#include "shell/certificate-restart.sh.inc"
      ;
  return shell_script(kScript, {{"__MAY_RESTART__\n", std::move(may_restart)}, {"__DIRECTORY__", std::string(directory)}});
}

}  // namespace

std::string controller_certificate_restart(std::string_view peer_service, std::int32_t rest_port) {
  constexpr std::string_view kTurn =
#include "shell/certificate-controller-turn.sh.inc"
      ;
  return certificate_restart_script("/etc/secret-volume", shell_script(kTurn, {{"__PEER_SERVICE__", scripts::quoted(peer_service)},
                                                                               {"__PORT__", std::to_string(rest_port)}}));
}

std::string zookeeper_certificate_restart() {
  constexpr std::string_view kTurn =
#include "shell/zookeeper-certificate-turn.sh.inc"
      ;
  return certificate_restart_script("/etc/zookeeper-tls", std::string(kTurn));
}

}  // namespace pvg::hardened

#include "model/official_zookeeper.h"

#include "model/shell_template.h"

namespace pvg::scripts {

std::string official_zookeeper_start() {
  constexpr std::string_view kScript =
#include "shell/zookeeper-official-start.sh.inc"
      ;
  return std::string(kScript);
}

std::string official_zookeeper_ready() {
  constexpr std::string_view kScript =
#include "shell/zookeeper-official-ready.sh.inc"
      ;
  return std::string(kScript);
}

std::string official_zookeeper_live(std::int32_t client_port) {
  return "exec 3<>/dev/tcp/localhost/" + std::to_string(client_port) + " && echo ruok >&3 && cat <&3";
}

std::string official_zookeeper_stores(std::string_view mounted, std::string_view seen) {
  constexpr std::string_view kScript =
#include "shell/zookeeper-official-stores.sh.inc"
      ;
  return "\n" + shell_script(kScript, {{"__MOUNTED__", std::string(mounted)}, {"__SEEN__", std::string(seen)}});
}

}  // namespace pvg::scripts

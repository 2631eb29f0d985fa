// Replaces the parts of the command that evaluate Jsonnet. Each replacement reports that the native build is required.
#include <cstdlib>
#include <string>

#include "fleet/overlay_server.h"
#include "io/overlays.h"
#include "io/platform.h"

namespace cli {

namespace {

[[noreturn]] void reject_evaluation() {
  require_native_build("evaluating Jsonnet");
  std::abort();
}

}  // namespace

int print_jsonnet_value(const std::string& /*path*/, const Arguments& /*arguments*/) { reject_evaluation(); }

pvg::OverlayFunction overlay_function(const Arguments& /*arguments*/) {
  return [](std::string_view /*objects*/, const auto& /*overlays*/, std::string& /*answer*/) -> bool { reject_evaluation(); };
}

OverlayServer::OverlayServer(const pvg::OverlayFunction& /*function*/) {}
OverlayServer::~OverlayServer() = default;

bool OverlayServer::apply(std::string_view /*objects*/, const std::vector<pvg::Overlay>& /*overlays*/, std::string& /*answer*/) {
  reject_evaluation();
}

}  // namespace cli

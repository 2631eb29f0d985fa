// Replaces the parts of the command that start other processes. Each replacement reports that the native build is required.
#include <cstdlib>
#include <string>

#include "apply/run_plan.h"
#include "fleet/overlay_server.h"
#include "io/data_health.h"
#include "io/kubectl.h"
#include "io/overlays.h"
#include "io/platform.h"

namespace cli {

namespace {

[[noreturn]] void reject_feature(std::string_view feature, std::string_view alternative = {}) {
  require_native_build(feature, alternative);
  std::abort();
}

[[noreturn]] void reject_evaluation() { reject_feature("evaluating Jsonnet"); }

[[noreturn]] void reject_kubectl() {
  reject_feature("reading the cluster with kubectl", "pass the output of 'kubectl get -o json' with --live");
}

}  // namespace

// NOLINTNEXTLINE(performance-unnecessary-value-param): the signature is that of the native build.
Failure run_kubectl(KubectlCall /*call*/) { reject_kubectl(); }

void read_data_health(const Connection& /*connection*/, std::string_view /*status*/, const ReadStream& /*read*/) { reject_kubectl(); }

int plan_and_run(const Arguments& /*arguments*/, const Teardown& /*teardown*/) {
  reject_feature("changing the cluster with kubectl", "run the script that 'plan -o script' or 'teardown -o script' prints");
}

int print_jsonnet_value(const std::string& /*path*/, const Arguments& /*arguments*/) { reject_evaluation(); }

pravegagen::OverlayFunction overlay_function(const Arguments& /*arguments*/) {
  return [](std::string_view /*objects*/, const auto& /*overlays*/, std::string& /*answer*/) -> bool { reject_evaluation(); };
}

OverlayServer::OverlayServer(const pravegagen::OverlayFunction& /*function*/) {}
OverlayServer::~OverlayServer() = default;

bool OverlayServer::apply(std::string_view /*objects*/, const std::vector<pravegagen::Overlay>& /*overlays*/, std::string& /*answer*/) {
  reject_evaluation();
}

}  // namespace cli

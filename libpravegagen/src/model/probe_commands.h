// What the operators' health probes run in a container. Hollow as they are (they look at no answer), they are part of the pod
// template, so operator mode keeps them to the letter.
#pragma once

#include <cstdint>
#include <string_view>

#include "kubernetes/objects.h"

namespace pvg::probe_commands {

// pravega-operator pkg/util/pravegacluster.go HealthcheckCommand, SegmentStoreReadinessCheck, ControllerReadinessCheck.
[[nodiscard]] kube::Command pravega_liveness(std::string_view version, std::int32_t port, std::int32_t rest_port);
[[nodiscard]] kube::Command segment_store_readiness(std::string_view version, std::int32_t port, std::int32_t rest_port);
[[nodiscard]] kube::Command controller_readiness(std::string_view version, std::int32_t rest_port, bool authentication);

// bookkeeper-operator controllers/bookie.go makeBookiePodSpec, pkg/util/bookkeepercluster.go HealthcheckCommand.
[[nodiscard]] kube::Command bookie_readiness();
[[nodiscard]] kube::Command bookie_liveness(std::int32_t port);

}  // namespace pvg::probe_commands

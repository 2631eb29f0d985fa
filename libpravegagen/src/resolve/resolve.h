// Specs to model: every decision of a run. The only maker of Model; it is called when the input has no errors, with every
// default filled in.
#pragma once

#include <string_view>

#include "model/model.h"
#include "model/platform.h"
#include "program/link.h"
#include "resources/resource.h"
#include "schema/context.h"

namespace pvg {

// If `only_kind` is set, the model covers only the custom resources of that kind, and has no NetworkPolicies. The program must then have
// no ConfigMaps.
[[nodiscard]] Model resolve(const Program& program, const Links& links, const Platform& platform, Mode mode, std::string_view only_kind);

// Alerts contain the servers' effective settings, so they are resolved after the servers' objects are built.
[[nodiscard]] MonitoringModel resolve_monitoring(const Program& program, const Links& links, const Platform& platform, const Model& model,
                                                 const DeploymentSettings& settings);

// As the operators decide.
[[nodiscard]] PravegaModel resolve_pravega(const PravegaResource& resource);
[[nodiscard]] BookieModel resolve_bookkeeper(const BookkeeperResource& resource);
[[nodiscard]] ZookeeperModel resolve_zookeeper(const ZookeeperResource& resource);

}  // namespace pvg

// Host names and ZooKeeper addresses in a form that does not depend on their spelling.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "effective/server_config.h"

namespace pvg::effective {

enum class Match : std::uint8_t { same, different, unknown };

// Returns the form of a host that Ensemble::hosts describes, as a pod in this namespace resolves it.
[[nodiscard]] std::string qualified_host(std::string_view written, std::string_view namespace_);
// Returns the Service that a qualified host would name inside the Kubernetes cluster.
[[nodiscard]] std::optional<ServiceName> service_of(std::string_view host);

// Parses the ZooKeeper address of a pod in this namespace.
[[nodiscard]] Ensemble ensemble_at(Setting written, std::string_view namespace_);
// Returns the name and namespace of the ZookeeperCluster whose client Service, headless Service or member has this qualified host.
[[nodiscard]] std::optional<ServiceName> zookeeper_of(std::string_view host);
// Returns the same text for all host names of one ZookeeperCluster. Other hosts are unchanged.
[[nodiscard]] std::string ensemble_key(const std::string& host);
[[nodiscard]] bool names_zookeeper(const Ensemble& ensemble, const ServiceName& zookeeper);

[[nodiscard]] Match match_ensembles(const MetadataPlace& one, const MetadataPlace& other);
// Bookies and segment stores belong together if they keep their ledgers at the same path of the same ensemble.
[[nodiscard]] Match match_ledgers(const MetadataPlace& one, const MetadataPlace& other);

}  // namespace pvg::effective

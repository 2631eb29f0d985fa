// A claim is something that no other cluster may use: a name, a storage location, a metadata path or an external address. The clusters of
// one input, the environments of a matrix and the deployments of a fleet are all compared by their claims.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "text/diagnostic.h"

namespace pvg {

struct Graph;
struct Program;
struct RenderConfigSpec;

namespace effective {
class RenderedServers;
}

enum class ClaimKind : std::uint8_t { name, storage, metadata, address };

struct Claim {
  ClaimKind kind = ClaimKind::name;
  // Two claims conflict if this key is equal. Fleet records store it, so its bytes must never change, even where it reads like prose.
  // One place can therefore have several claims: the spelling that earlier releases stored, and the normal forms.
  std::string what;
  Location location;
};

// The keys of node ports start with this text.
inline constexpr std::string_view kNodePortKey = "node port ";
// This is the end of a hint about a conflict that exists only inside one Kubernetes cluster.
inline constexpr std::string_view kOtherKubernetesCluster =
    "; if they run in different Kubernetes clusters, set spec.kubernetesCluster in the RenderConfig of each";
// This is the end of a hint about any other conflict between deployments, because separate networks can have equal addresses.
inline constexpr std::string_view kOtherNetwork =
    "; if the same address leads to different servers, set spec.kubernetesCluster in the RenderConfig of each, and waive PVG1714 there";

// Whether a key names its server by one label, which is another server in each namespace. The normal form that follows it then decides.
[[nodiscard]] bool has_relative_host(std::string_view storage_key);

// Whether a key names its server by a Service, which is another server in each Kubernetes cluster.
[[nodiscard]] bool has_service_host(std::string_view storage_key);
// Returns the Kubernetes cluster in the key of a name, or an empty text.
[[nodiscard]] std::string_view kubernetes_cluster_in(std::string_view name_key);

[[nodiscard]] std::string_view claim_kind_text(ClaimKind kind);
// These describe the consequence of a conflict, and its fix.
[[nodiscard]] std::string_view conflict_effect(ClaimKind kind, std::string_view what);
[[nodiscard]] std::string_view conflict_hint(ClaimKind kind, std::string_view what);

struct ClaimedObjects {
  const Program& program;
  const Graph& graph;
  effective::RenderedServers& servers;
  const RenderConfigSpec& config;
};

// If the Kubernetes cluster has a name, a waiver of PVG1714 limits the claims of a resource to that cluster.
[[nodiscard]] std::vector<Claim> claims_of(const ClaimedObjects& objects);

// Reports the conflicts between the clusters of one input. The decoder has already reported equal names.
void check_claims(const ClaimedObjects& objects, Severity severity, Diagnostics& diagnostics);

struct EnvironmentClaims {
  std::string name;
  std::vector<Claim> claims;
  std::vector<Location> unused_settings;  // These have no effect in this environment.
};

// Reports the conflicts between the selected environment and the others. A conflict that certainly loses data has the given severity.
void check_environments(const ClaimedObjects& objects, std::string_view selected, const std::vector<EnvironmentClaims>& others,
                        Severity severity, Diagnostics& diagnostics);

}  // namespace pvg

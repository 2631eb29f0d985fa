// The platform, decided: RenderConfig with every gap filled. What a pod can ask of the API server follows from it.
#pragma once

#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "program/address.h"
#include "resources/kubernetes_version.h"
#include "resources/render_config.h"
#include "schema/table.h"

namespace pvg {

enum class PodSecurity : std::uint8_t { restricted, baseline, privileged };
enum class Mesh : std::uint8_t { none, istio, linkerd };
// `server_side` is kubectl with --server-side. `terraform` also stands for Pulumi, because both compare the cluster with their own state.
enum class Tool : std::uint8_t { kubectl, server_side, argocd, flux, kpt, helm, applyset, terraform };

// Whether the tool only creates and updates objects.
[[nodiscard]] constexpr bool is_plain_apply(Tool tool) { return tool == Tool::kubectl || tool == Tool::server_side; }

// The annotation that keeps a tool from deleting what is no longer among its objects. kubectl is not in the table: it deletes nothing by
// itself.
struct PruneGuard {
  Tool tool;
  std::string_view annotation;  // empty: the tool deletes, and has none
  std::string_view value;
};
inline constexpr std::array kPruneGuards = {
    PruneGuard{Tool::argocd, "argocd.argoproj.io/sync-options", "Prune=false,Delete=false"},
    PruneGuard{Tool::flux, "kustomize.toolkit.fluxcd.io/prune", "disabled"},
    PruneGuard{Tool::kpt, "client.lifecycle.config.k8s.io/deletion", "detach"},
    PruneGuard{Tool::helm, "helm.sh/resource-policy", "keep"},
    PruneGuard{Tool::applyset, "", ""},
};

// Returns the annotations of all these tools, for an object that must outlive its input whichever tool applies it.
[[nodiscard]] TextMap prune_guard_annotations();

// Fields of the API that not every supported server knows.
enum class Feature : std::uint8_t {
  node_zone_labels,       // a node's zone and region through the downward API
  match_label_keys_beta,  // topologySpreadConstraints[].matchLabelKeys
  native_sidecars,        // initContainers[].restartPolicy
  retention_policy,       // persistentVolumeClaimRetentionPolicy
  eviction_policy,        // unhealthyPodEvictionPolicy
  node_taints_policy,     // topologySpreadConstraints[].nodeTaintsPolicy
};

// How far an autoscaler may go, and what it aims at.
struct ScalerRange {
  std::int32_t min = 0;
  std::int32_t max = 0;
  std::int32_t cpu = 0;  // percent of the request
};

// Which objects for monitoring are made.
struct MonitoringFlags {
  bool pod_monitor = false;
  bool rules = false;
  bool dashboard = false;
  TextMap labels;
};

struct Platform {
  KubernetesVersion kubernetes;
  std::string cluster_domain = "cluster.local";
  TextMap common_labels;
  TextMap common_annotations;
  std::optional<std::int32_t> nodes;
  TextList zones;
  std::optional<std::int32_t> min_domains;
  TextList ip_families;
  std::string registry;
  TextList pull_secrets;
  TextMap digests;
  PodSecurity pod_security = PodSecurity::restricted;
  bool fixed_users = true;  // pods name the ids that they run with
  bool read_only_root = false;
  Value job_metadata;  // The labels, annotations and resources for the pods of Jobs, or null.
  std::string controller_priority;
  std::string segment_store_priority;
  std::string bookie_priority;
  std::string zookeeper_priority;
  Tool tool = Tool::kubectl;
  std::optional<ScalerRange> controller_scaler;
  std::optional<ScalerRange> segment_store_scaler;
  std::optional<BookieAutoscalerConfig> bookie_scaler;
  bool uses_cert_manager = false;
  std::string issuer;  // If it is empty, each custom resource gets a generated CA.
  std::string issuer_kind;
  std::string issuer_group;
  std::string key_store_secret;  // whose value is the password of the key stores
  std::string key_store_key;
  NetworkPolicies network_policies = NetworkPolicies::by_default;
  Mesh mesh = Mesh::none;
  std::vector<AddressRange> api_server;
  std::optional<std::vector<NetworkPolicyPeer>> client_peers;
  std::optional<std::vector<NetworkPolicyPeer>> metrics_peers;
  std::optional<TextList> node_ranges;
  MonitoringFlags monitoring;

  [[nodiscard]] bool has(Feature feature) const;
  // Whether ZooKeeper, the bookies and the objects that they need get an annotation against pruning.
  [[nodiscard]] bool protects_servers() const { return tool == Tool::argocd || tool == Tool::flux; }
  // Whether every one of so many replicas can have a node of its own; true when the nodes are not declared.
  [[nodiscard]] bool has_nodes_for(std::int32_t replicas) const { return !nodes || *nodes >= replicas; }
};

[[nodiscard]] Platform resolve_platform(const RenderConfigSpec& spec);

// An image as this platform pulls it: from the mirror, by its digest.
[[nodiscard]] std::string image_on(const Platform& platform, std::string_view repository, std::string_view tag);

}  // namespace pvg

// RenderConfig, pravegagen.io/v1alpha1: what is known of the platform, not of Pravega. All of it is optional. The rows are in
// render_config_table.cc; what a flag says is set over it by the caller.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "resources/zookeeper_cluster.h"
#include "schema/table.h"
#include "value/value.h"

namespace pvg {

struct ImagesConfig {
  std::optional<std::string> registry;
  std::optional<TextList> pull_secrets;
  std::optional<TextMap> digests;  // "repository:tag" to "sha256:…"
};

// By default, NetworkPolicies close only the internal ports. `networkPolicy.enabled: true` restricts every component in both directions.
enum class NetworkPolicies : std::uint8_t { none, by_default, complete };

struct NetworkPolicyConfig {
  std::optional<bool> enabled;
  std::optional<TextList> api_server;  // addresses (CIDR) of the API server
  std::optional<std::vector<NetworkPolicyPeer>> clients;
  std::optional<std::vector<NetworkPolicyPeer>> metrics;
  std::optional<std::string> mesh;
  std::optional<TextList> nodes;
};

struct MonitoringConfig {
  std::optional<bool> pod_monitor;
  std::optional<bool> rules;
  std::optional<bool> dashboard;
  std::optional<TextMap> labels;
};

struct AutoscalerConfig {
  std::optional<std::int32_t> min;
  std::optional<std::int32_t> max;
  std::optional<std::int32_t> cpu;  // percent of the request
};

struct BookieAutoscalerConfig {
  std::optional<std::int32_t> min;
  std::optional<std::int32_t> max;
  std::optional<std::string> write_rate;
  std::optional<bool> scale_down;
};

struct AutoscalingConfig {
  std::optional<BookieAutoscalerConfig> bookie;
  std::optional<AutoscalerConfig> controller;
  std::optional<AutoscalerConfig> segment_store;
};

struct IssuerReference {
  std::optional<std::string> name;
  std::optional<std::string> kind;
  std::optional<std::string> group;
};

// A value in a Secret of the user's.
struct SecretReference {
  std::optional<std::string> secret_name;
  std::optional<std::string> key;
};

struct CertManagerConfig {
  std::optional<IssuerReference> issuer_ref;
  std::optional<SecretReference> key_store_password;
};

struct PriorityClassesConfig {
  std::optional<std::string> controller;
  std::optional<std::string> segment_store;
  std::optional<std::string> bookie;
  std::optional<std::string> zookeeper;
};

struct JobsConfig {
  std::optional<TextMap> pod_labels;
  std::optional<TextMap> pod_annotations;
  std::optional<Value> resources;
};

// What must survive: a number of losses of each kind.
struct SurvivesConfig {
  std::optional<std::int32_t> bookies;
  std::optional<std::int32_t> nodes;
  std::optional<std::int32_t> zones;
  std::optional<std::int32_t> zookeeper_members;
  std::optional<bool> writes;  // writing goes on, else only the data is kept
};

struct AssertConfig {
  std::optional<SurvivesConfig> survives;
};

// A finding of lint that may stay.
struct LintWaiver {
  std::optional<std::string> check;
  std::optional<std::string> object;  // "StatefulSet/zk"; none: every object
  std::optional<std::string> reason;
};

struct LintConfig {
  std::optional<std::vector<LintWaiver>> waivers;
};

struct OwnerConfig {
  std::optional<std::string> api_version;
  std::optional<std::string> kind;
  std::optional<std::string> name;
  std::optional<std::string> uid;
};

struct RenderConfigSpec {
  std::optional<std::string> mode;
  std::optional<std::string> kubernetes_version;
  std::optional<std::string> kubernetes_cluster;
  std::optional<std::string> cluster_domain;
  std::optional<std::string> namespace_;  // "namespace"
  std::optional<TextMap> common_labels;
  std::optional<TextMap> common_annotations;
  std::optional<bool> owner_references;
  std::optional<OwnerConfig> owner;
  std::optional<std::int32_t> nodes;
  std::optional<TextList> zones;
  std::optional<std::int32_t> min_domains;
  std::optional<TextList> ip_families;
  std::optional<ImagesConfig> images;
  std::optional<std::string> pod_security;
  std::optional<bool> fixed_users;
  std::optional<bool> read_only_root_filesystem;
  std::optional<JobsConfig> jobs;
  std::optional<NetworkPolicyConfig> network_policy;
  std::optional<MonitoringConfig> monitoring;
  std::optional<AutoscalingConfig> autoscaling;
  std::optional<CertManagerConfig> cert_manager;
  std::optional<PriorityClassesConfig> priority_classes;
  std::optional<std::string> tool;  // "for"
  std::optional<std::string> compat;
  std::optional<TextList> overlays;
  std::optional<AssertConfig> assert_;  // "assert"
  std::optional<LintConfig> lint;
};

template <>
const Table& table_of<ImagesConfig>();
template <>
const Table& table_of<NetworkPolicyConfig>();
template <>
const Table& table_of<MonitoringConfig>();
template <>
const Table& table_of<AutoscalerConfig>();
template <>
const Table& table_of<BookieAutoscalerConfig>();
template <>
const Table& table_of<AutoscalingConfig>();
template <>
const Table& table_of<IssuerReference>();
template <>
const Table& table_of<SecretReference>();
template <>
const Table& table_of<CertManagerConfig>();
template <>
const Table& table_of<PriorityClassesConfig>();
template <>
const Table& table_of<JobsConfig>();
template <>
const Table& table_of<SurvivesConfig>();
template <>
const Table& table_of<AssertConfig>();
template <>
const Table& table_of<LintWaiver>();
template <>
const Table& table_of<LintConfig>();
template <>
const Table& table_of<OwnerConfig>();
template <>
const Table& table_of<RenderConfigSpec>();

}  // namespace pvg

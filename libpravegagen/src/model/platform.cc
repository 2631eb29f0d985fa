#include "model/platform.h"

#include "schema/pass_through.h"
#include "text/image_reference.h"
#include "text/trim.h"

namespace pvg {

namespace {

// The first server that has a field without a feature gate of one's own.
KubernetesVersion since(Feature feature) {
  switch (feature) {
    case Feature::node_zone_labels: return {1, 35};
    case Feature::native_sidecars: return {1, 29};
    case Feature::match_label_keys_beta:
    case Feature::retention_policy:
    case Feature::eviction_policy: return {1, 27};
    case Feature::node_taints_policy: return {1, 26};
  }
  return {1, 0};
}

PodSecurity pod_security_of(std::string_view text) {
  if (text == "privileged") return PodSecurity::privileged;
  return text == "baseline" ? PodSecurity::baseline : PodSecurity::restricted;
}

Tool tool_of(std::string_view text) {
  if (text == "argocd") return Tool::argocd;
  if (text == "flux") return Tool::flux;
  if (text == "kpt") return Tool::kpt;
  if (text == "helm") return Tool::helm;
  if (text == "terraform" || text == "pulumi") return Tool::terraform;
  if (text == "server-side") return Tool::server_side;
  return text == "applyset" ? Tool::applyset : Tool::kubectl;
}

void resolve_issuer(const CertManagerConfig& config, Platform& platform) {
  const IssuerReference issuer = config.issuer_ref.value_or(IssuerReference());
  platform.uses_cert_manager = true;
  platform.issuer = issuer.name.value_or("");
  platform.issuer_kind = issuer.kind.value_or("Issuer");
  platform.issuer_group = issuer.group.value_or("cert-manager.io");
  if (config.key_store_password) {
    platform.key_store_secret = config.key_store_password->secret_name.value_or("");
    platform.key_store_key = config.key_store_password->key.value_or("password");
  }
}

void resolve_priorities(const PriorityClassesConfig& classes, Platform& platform) {
  platform.controller_priority = classes.controller.value_or("");
  platform.segment_store_priority = classes.segment_store.value_or("");
  platform.bookie_priority = classes.bookie.value_or("");
  platform.zookeeper_priority = classes.zookeeper.value_or("");
}

std::optional<ScalerRange> range_of(const std::optional<AutoscalerConfig>& config) {
  constexpr std::int32_t kCpu = 70;
  if (!config) return std::nullopt;
  return ScalerRange{config->min.value_or(1), config->max.value_or(1), config->cpu.value_or(kCpu)};
}

Value metadata_value(const std::optional<TextMap>& texts) {
  Value out;
  for (const auto& [key, value] : texts.value_or(TextMap{})) out.set(key, value);
  return out;
}

}  // namespace

bool Platform::has(Feature feature) const { return kubernetes >= since(feature); }

TextMap prune_guard_annotations() {
  TextMap out;
  for (const PruneGuard& guard : kPruneGuards) {
    if (!guard.annotation.empty()) out.emplace(guard.annotation, guard.value);
  }
  return out;
}

Platform resolve_platform(const RenderConfigSpec& spec) {
  Platform platform;
  if (spec.kubernetes_version) {
    platform.kubernetes = parse_kubernetes_version(*spec.kubernetes_version).value_or(KubernetesVersion{});
  }
  if (spec.cluster_domain) platform.cluster_domain = *spec.cluster_domain;
  platform.common_labels = spec.common_labels.value_or(TextMap{});
  platform.common_annotations = spec.common_annotations.value_or(TextMap{});
  platform.nodes = spec.nodes;
  platform.zones = spec.zones.value_or(TextList{});
  platform.min_domains = spec.min_domains;
  platform.ip_families = spec.ip_families.value_or(TextList{});
  if (spec.images) {
    platform.registry = spec.images->registry.value_or("");
    // The API server takes each name once.
    for (const std::string& secret : spec.images->pull_secrets.value_or(TextList{})) {
      TextList& all = platform.pull_secrets;
      if (std::find(all.begin(), all.end(), secret) == all.end()) all.push_back(secret);
    }
    platform.digests = spec.images->digests.value_or(TextMap{});
  }
  platform.pod_security = pod_security_of(spec.pod_security.value_or(""));
  platform.fixed_users = spec.fixed_users.value_or(true);
  platform.read_only_root = spec.read_only_root_filesystem.value_or(false);
  if (spec.jobs) {
    platform.job_metadata =
        Value::map({{"annotations", metadata_value(spec.jobs->pod_annotations)}, {"labels", metadata_value(spec.jobs->pod_labels)}});
    if (spec.jobs->resources)
      platform.job_metadata.set("resources",
                                normalise_pass_through(*spec.jobs->resources, "ResourceRequirements", PassThroughAge::current));
  }
  platform.tool = tool_of(spec.tool.value_or(""));
  if (spec.autoscaling) {
    platform.bookie_scaler = spec.autoscaling->bookie;
    platform.controller_scaler = range_of(spec.autoscaling->controller);
    platform.segment_store_scaler = range_of(spec.autoscaling->segment_store);
  }
  if (spec.cert_manager) resolve_issuer(*spec.cert_manager, platform);
  if (spec.network_policy) {
    if (const std::optional<bool> enabled = spec.network_policy->enabled)
      platform.network_policies = *enabled ? NetworkPolicies::complete : NetworkPolicies::none;
    if (const std::optional<std::string>& mesh = spec.network_policy->mesh) platform.mesh = mesh == "istio" ? Mesh::istio : Mesh::linkerd;
    platform.client_peers = spec.network_policy->clients;
    platform.metrics_peers = spec.network_policy->metrics;
    platform.node_ranges = spec.network_policy->nodes;
    for (const std::string& text : spec.network_policy->api_server.value_or(TextList{})) {
      if (auto range = parse_address_range(text)) platform.api_server.push_back(std::move(*range));
    }
  }
  if (spec.priority_classes) resolve_priorities(*spec.priority_classes, platform);
  if (spec.monitoring) {
    platform.monitoring = {spec.monitoring->pod_monitor.value_or(false), spec.monitoring->rules.value_or(false),
                           spec.monitoring->dashboard.value_or(false), spec.monitoring->labels.value_or(TextMap{})};
  }
  return platform;
}

std::string image_on(const Platform& platform, std::string_view repository, std::string_view tag) {
  std::string plain = concat({repository, ":", tag});
  if (platform.registry.empty() && platform.digests.empty()) return plain;
  const std::string_view host = split_image(repository).host;
  const std::string_view path = repository.substr(host.empty() ? 0 : host.size() + 1);
  std::string out =
      platform.registry.empty() ? plain : concat({platform.registry, platform.registry.ends_with('/') ? "" : "/", path, ":", tag});
  auto digest = platform.digests.find(plain);
  if (digest == platform.digests.end()) digest = platform.digests.find(out);
  if (digest != platform.digests.end()) out += "@" + digest->second;
  return out;
}

}  // namespace pvg

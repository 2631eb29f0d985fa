#include "rules/platform.h"

#include <algorithm>
#include <array>
#include <set>
#include <string>
#include <string_view>
#include <type_traits>

#include "program/address.h"
#include "resources/kubernetes_version.h"
#include "resources/object_names.h"
#include "rules/network_peers.h"
#include "rules/rule_tools.h"
#include "text/kubernetes_names.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

// About a field of the RenderConfig that is set, so that there is one.
[[gnu::cold]] void report(const RunConfig& config, Severity severity, Code code, FieldPath path, std::string message, std::string hint,
                          Diagnostics& diagnostics) {
  diagnostics.add(diagnostic_at(*config.document, severity, code, std::move(path), std::move(message), std::move(hint)));
}

void check_kubernetes_version(const RunConfig& config, Diagnostics& diagnostics) {
  if (!config.spec.kubernetes_version) return;
  const FieldPath path = {"spec", "kubernetesVersion"};
  const std::string& text = *config.spec.kubernetes_version;
  const auto version = parse_kubernetes_version(text);
  if (!version) {
    report(config, Severity::error, Code::bad_version, path, "'" + text + "' is not a valid Kubernetes version",
           "set `kubernetesVersion: \"1.31\"`, for example", diagnostics);
  } else if (*version < kOldestKubernetes) {
    report(config, Severity::error, Code::unsupported_version, path, "the rendered manifests require Kubernetes 1.28 or later, got " + text,
           "upgrade your Kubernetes cluster, then set this field to its version", diagnostics);
  }
}

// Every object has them, so they are wrong once and not with each.
void check_common_texts(const RunConfig& config, Mode mode, Diagnostics& diagnostics) {
  const auto check = [&](const std::optional<TextMap>& texts, const FieldPath& path, bool are_labels) {
    std::size_t bytes = 0;
    for (const auto& [key, value] : value_or_empty(texts)) {
      bytes += key.size() + value.size();
      const auto report_problem = [&, place = path / key](std::string_view what, const std::optional<std::string>& problem) {
        if (!problem) return;
        report(config, Severity::error, Code::illegal_label, place, "the " + std::string(what) + " " + *problem, "", diagnostics);
      };
      report_problem("key", qualified_name_problem(are_labels ? key : lower_case(key)));
      if (are_labels) report_problem("value", label_value_problem(value));
    }
    if (are_labels || bytes <= kMostAnnotationBytes) return;
    report(config, Severity::error, Code::illegal_label, path, "these annotations exceed the API server's total size limit of 256 KiB",
           "move long values to a ConfigMap", diagnostics);
  };
  if (config.spec.jobs) {
    check(config.spec.jobs->pod_labels, {"spec", "jobs", "podLabels"}, true);
    check(config.spec.jobs->pod_annotations, {"spec", "jobs", "podAnnotations"}, false);
    // Every generated selector for the servers includes this label, so a pod without it is never selected.
    if (value_or_empty(config.spec.jobs->pod_labels).contains("app")) {
      report(config, Severity::error, Code::illegal_label, {"spec", "jobs", "podLabels", "app"},
             "this label is reserved for the servers, because their Services and PodDisruptionBudgets select pods by it",
             "remove this label, or use another key", diagnostics);
    }
    for (const std::string_view key : {"app.kubernetes.io/component", "app.kubernetes.io/instance", "app.kubernetes.io/managed-by"}) {
      if (!value_or_empty(config.spec.jobs->pod_labels).contains(key)) continue;
      report(config, Severity::warning, Code::ignored_value, FieldPath{"spec", "jobs", "podLabels"} / key,
             "this label is ignored, because pravegagen identifies its Jobs by it", "remove this label", diagnostics);
    }
  }
  if (mode == Mode::operators) return;
  if (config.spec.common_labels) check(config.spec.common_labels, {"spec", "commonLabels"}, true);
  if (config.spec.common_annotations) check(config.spec.common_annotations, {"spec", "commonAnnotations"}, false);
  if (config.spec.monitoring) check(config.spec.monitoring->labels, {"spec", "monitoring", "labels"}, true);
}

void check_autoscaler(const RunConfig& config, const std::optional<AutoscalerConfig>& scaler, std::string_view name,
                      Diagnostics& diagnostics) {
  if (!scaler || !scaler->min || !scaler->max || *scaler->min <= *scaler->max) return;
  report(config, Severity::error, Code::out_of_range, FieldPath{"spec", "autoscaling"} / name / "min",
         "must not be greater than max (" + std::to_string(*scaler->max) + "), got " + std::to_string(*scaler->min),
         set_hint("min", std::to_string(*scaler->max)) + " or less, or increase max", diagnostics);
}

void check_autoscaling(const Program& program, const RunConfig& config, Diagnostics& diagnostics) {
  if (!config.spec.autoscaling) return;
  const AutoscalingConfig& scaling = *config.spec.autoscaling;
  check_autoscaler(config, scaling.controller, "controller", diagnostics);
  check_autoscaler(config, scaling.segment_store, "segmentStore", diagnostics);
  const auto ignored = [&](const PravegaResource& resource, const auto& scaler, const auto& replicas, FieldPath path) {
    if (!scaler || !replicas) return;
    diagnostics.add(diagnostic_at(*resource.document, Severity::warning, Code::ignored_value, std::move(path),
                                  "this field is ignored because spec.autoscaling in the RenderConfig controls the number of replicas",
                                  "remove this field"));
  };
  for (const PravegaResource& resource : program.pravega) {
    const PravegaSpec& pravega = value_or_empty(resource.spec.pravega);
    ignored(resource, scaling.controller, pravega.controller_replicas,
            field_path<&PravegaClusterSpec::pravega, &PravegaSpec::controller_replicas>());
    ignored(resource, scaling.segment_store, pravega.segment_store_replicas,
            field_path<&PravegaClusterSpec::pravega, &PravegaSpec::segment_store_replicas>());
  }
}

// A component's own Service type overrides the common one. The default is LoadBalancer.
bool is_balanced(const PravegaClusterSpec& spec, const std::optional<std::string>& own_type) {
  const std::string& own = value_or_empty(own_type);
  const std::string& common = value_or_empty(value_or_empty(spec.external_access).type);
  const std::string& type = own.empty() ? common : own;
  return type.empty() || type == "LoadBalancer";
}

// Each segment store that an autoscaler can add has its own Service from the start.
void check_node_ports(const PravegaResource& resource, std::int32_t stores, Diagnostics& diagnostics) {
  const NodePorts& ports = value_or_empty(resource.spec.external_access->node_ports);
  const auto check = [&](std::string_view field, std::optional<std::int32_t> first, std::int64_t count, bool is_taken) {
    if (!first) return;
    const std::int64_t last = *first + count - 1;
    const std::string subject =
        count > 1 ? concat({"the range ", std::to_string(*first), " to ", std::to_string(last)}) : "port " + std::to_string(*first);
    const auto add = [&](Severity severity, const char* problem, const char* hint) {
      diagnostics.add(diagnostic_at(*resource.document, severity, Code::bad_port, FieldPath{"spec", "externalAccess", "nodePorts"} / field,
                                    subject + problem, hint));
    };
    if (is_taken) {
      add(Severity::error, " is already used by another entry of nodePorts",
          "choose another port; each segment store uses one port, counted upward from segmentStore");
    } else if (*first < 30000 || last > 32767) {
      add(last > 65535 ? Severity::error : Severity::warning,
          " is not within 30000 to 32767, so an API server with the default node port range rejects the Service",
          "choose a port within the node port range of your Kubernetes cluster");
    }
  };
  const auto is_of_store = [&](std::optional<std::int32_t> port) {
    return port && ports.segment_store && *port >= *ports.segment_store && *port - *ports.segment_store < stores;
  };
  check("grpc", ports.grpc, 1, is_of_store(ports.grpc));
  check("rest", ports.rest, 1, is_of_store(ports.rest) || ports.rest == ports.grpc);
  check("segmentStore", ports.segment_store, stores, false);
}

void check_external_services(const Program& program, const RunConfig& config, Diagnostics& diagnostics) {
  const auto& scaler = value_or_empty(config.spec.autoscaling).segment_store;
  for (const PravegaResource& resource : program.pravega) {
    if (!value_or_empty(value_or_empty(resource.spec.external_access).enabled)) continue;
    const std::int32_t given = value_or_empty(resource.spec.pravega).segment_store_replicas.value_or(3);
    const std::int32_t stores = scaler && scaler->max ? *scaler->max : given;
    check_node_ports(resource, stores, diagnostics);
    const PravegaSpec& pravega = pravega_of(resource);
    if (!is_balanced(resource.spec, pravega.segment_store_ext_service_type)) continue;
    const bool has_one_name = !names::external_name(value_or_empty(pravega.segment_store_svc_annotations)).empty();
    if (stores > 1 && has_one_name && value_or_empty(pravega.segment_store_load_balancer_ip).empty()) {
      diagnostics.add(diagnostic_at(
          *resource.document, Severity::error, Code::shared_place, pravega_path<&PravegaSpec::segment_store_svc_annotations>(),
          "the ExternalDNS hostname annotation gives all segment stores the same name, so clients would connect to the wrong one",
          "remove the annotation, and set spec.externalAccess.domainName to give each segment store its own name"));
    }
  }
}

// Hardened mode makes the claim for long-term data, and all segment stores write to it.
void check_storage_modes(const Program& program, const RunConfig& config, Diagnostics& diagnostics) {
  const bool has_autoscaler = value_or_empty(config.spec.autoscaling).segment_store.has_value();
  for (const PravegaResource& resource : program.pravega) {
    const LongTermStorage& storage = value_or_empty(pravega_of(resource).longterm_storage);
    const std::optional<Value>& claim = value_or_empty(storage.filesystem).persistent_volume_claim_template;
    const Value::List& modes = items(at(value_or_empty(claim), "accessModes"));
    if (modes.empty() || std::find(modes.begin(), modes.end(), Value("ReadWriteMany")) != modes.end()) continue;
    if (is_on_one_node(pravega_of(resource), config.spec.nodes, has_autoscaler)) continue;
    diagnostics.add(diagnostic_at(
        *resource.document, Severity::warning, Code::ignored_value,
        pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::filesystem, &FileSystemStorage::persistent_volume_claim_template>() /
            "accessModes",
        "these access modes are replaced with ReadWriteMany, because segment stores on different nodes share this volume",
        "set `accessModes: [ReadWriteMany]`"));
  }
}

void check_network(const Program& program, const RunConfig& config, Diagnostics& diagnostics) {
  const NetworkPolicyConfig& network = value_or_empty(config.spec.network_policy);
  if (config.spec.ip_families && *config.spec.ip_families != TextList{"IPv4"}) {
    report(config, Severity::error, Code::not_in_enum, {"spec", "ipFamilies"},
           "the servers use only IPv4, so this list must contain only that family", "set `ipFamilies: [IPv4]`", diagnostics);
  }
  if (!config.spec.network_policy) return;
  const Source no_text;
  DecodeContext context(*config.document, no_text, Mode::hardened, UnknownFields::standard, diagnostics);
  check_policy_peers(program, network, context);
  const FieldPath path = {"spec", "networkPolicy", "apiServer"};
  const TextList& addresses = value_or_empty(network.api_server);
  for (std::size_t i = 0; i < addresses.size(); ++i) {
    if (const std::optional<AddressRange> range = parse_address_range(addresses[i])) {
      check_normalized(*range, path / i, context);
      continue;
    }
    report(config, Severity::error, Code::bad_address_range, path / i, "'" + addresses[i] + "' is not a valid CIDR range",
           "use a range such as 10.0.0.1/32, or 10.0.0.1/32:8443 to include a port", diagnostics);
  }
  const auto is_v6 = [](const std::string& text) { return normal_cidr(text).find(':') != std::string::npos; };
  if (!addresses.empty() && std::all_of(addresses.begin(), addresses.end(), is_v6)) {
    report(config, Severity::warning, Code::bad_address, path,
           "all API server addresses are IPv6; the images support only IPv4, so their pods do not start in an IPv6-only cluster",
           "use an IPv4 or dual-stack Kubernetes cluster", diagnostics);
  }
}

// cert-manager names the keys of its Secrets itself.
template <typename Resource>
void check_store_keys(const Resource& resource, Diagnostics& diagnostics) {
  if (!resource.spec.tls) return;
  const auto check = [&](const std::optional<std::string>& key, std::string_view field) {
    if (!key) return;
    diagnostics.add(diagnostic_at(*resource.document, Severity::warning, Code::ignored_value, FieldPath{"spec", "tls"} / field,
                                  "this field has no effect: cert-manager issues the certificate and chooses the key names in its Secret",
                                  "remove this field"));
  };
  using Tls = std::remove_cvref_t<decltype(*resource.spec.tls)>;
  check(resource.spec.tls->key_store_key, row<&Tls::key_store_key>().name);
  check(resource.spec.tls->trust_store_key, row<&Tls::trust_store_key>().name);
  check(resource.spec.tls->password_key, row<&Tls::password_key>().name);
}

void check_issuer_kind(const RunConfig& config, Diagnostics& diagnostics) {
  const IssuerReference& issuer = value_or_empty(config.spec.cert_manager->issuer_ref);
  const std::string kind = issuer.kind.value_or("Issuer");
  if (issuer.group.value_or("cert-manager.io") != "cert-manager.io" || kind == "Issuer" || kind == "ClusterIssuer") return;
  report(config, Severity::error, Code::not_in_enum, {"spec", "certManager", "issuerRef", "kind"},
         quoted(kind) + " is not a kind of the API group cert-manager.io",
         "set `kind: Issuer` (or ClusterIssuer); for an external issuer, also specify its group", diagnostics);
}

void check_dns_names(const PravegaResource& resource, bool has_issuer, Diagnostics& diagnostics) {
  const PravegaTls& tls = value_or_empty(resource.spec.tls);
  const auto check = [&](std::string_view field, const std::optional<TextList>& names, const std::optional<std::string>& secret) {
    if (!names) return;
    const FieldPath path = FieldPath{"spec", "tls", "dnsNames"} / field;
    for (std::size_t i = 0; i < names->size(); ++i) {
      std::string_view name = (*names)[i];
      if (name.starts_with("*.")) name.remove_prefix(2);
      if (name.ends_with('.')) name.remove_suffix(1);
      if (!dns_subdomain_problem(lower_case(name)) && name.find_first_not_of("0123456789.") != std::string_view::npos) continue;
      diagnostics.add(diagnostic_at(*resource.document, Severity::error, Code::bad_address, path / i,
                                    quoted((*names)[i]) + " is not a valid DNS name",
                                    "use a host name without a scheme or port, such as pravega.example.com or \"*.example.com\""));
    }
    if (has_issuer && !value_or_empty(secret).empty()) return;
    diagnostics.add(diagnostic_at(*resource.document, Severity::warning, Code::ignored_value, path,
                                  "these names have no effect, because no Certificate is generated",
                                  concat({"set spec.certManager in the RenderConfig and spec.tls.static.", field,
                                          "Secret; or put the names into your own certificate"})));
  };
  check("controller", value_or_empty(tls.dns_names).controller, value_or_empty(tls.static_tls).controller_secret);
  check("segmentStore", value_or_empty(tls.dns_names).segment_store, value_or_empty(tls.static_tls).segment_store_secret);
}

void check_certificates(const Program& program, const RunConfig& config, Diagnostics& diagnostics) {
  for (const PravegaResource& resource : program.pravega) check_dns_names(resource, config.spec.cert_manager.has_value(), diagnostics);
  if (!config.spec.cert_manager) return;
  check_issuer_kind(config, diagnostics);
  const auto wants_one = [](const PravegaResource& resource) {
    const PravegaStaticTls& tls = value_or_empty(value_or_empty(resource.spec.tls).static_tls);
    return !value_or_empty(tls.controller_secret).empty() || !value_or_empty(tls.segment_store_secret).empty();
  };
  for (const BookkeeperResource& resource : program.bookkeeper) check_store_keys(resource, diagnostics);
  for (const ZookeeperResource& resource : program.zookeeper) check_store_keys(resource, diagnostics);
  const auto has_tls = [](const auto& resource) { return resource.spec.tls.has_value(); };
  if (std::any_of(program.pravega.begin(), program.pravega.end(), wants_one) ||
      std::any_of(program.bookkeeper.begin(), program.bookkeeper.end(), has_tls) ||
      std::any_of(program.zookeeper.begin(), program.zookeeper.end(), has_tls)) {
    return;
  }
  report(config, Severity::warning, Code::ignored_value, {"spec", "certManager"},
         "no Certificate is generated, because no resource in the input specifies a TLS Secret",
         "set spec.tls.static.controllerSecret and segmentStoreSecret in the PravegaCluster, or spec.tls.secretName in a BookkeeperCluster "
         "or ZookeeperCluster",
         diagnostics);
}

void check_owners(const Program& program, const RunConfig& config, Diagnostics& diagnostics) {
  if (!value_or_empty(config.spec.owner_references)) return;
  std::set<std::string_view> uids;
  for_each_resource(program, [&](const auto& resource) {
    const auto error = [&](Code code, std::string message, std::string hint) {
      diagnostics.add(diagnostic_at(*resource.document, Severity::error, code, {"metadata", "uid"}, std::move(message), std::move(hint)));
    };
    if (resource.uid.empty()) {
      // The uid in a resource of an older API is that of one of the two that it was converted to.
      const bool is_converted = !resource.document->renames.empty();
      error(Code::missing_setting, "ownerReferences are enabled, but " + quoted(resource.name) + " has no UID",
            is_converted ? "run `pravegagen convert`, then set metadata.uid in both resulting resources"
                         : "pass `--owner-uid`, or use the output of `kubectl get -o yaml` as the input");
    } else if (!uids.insert(resource.uid).second) {
      error(Code::duplicate_object, "another resource has the same UID, " + resource.uid,
            "set metadata.uid of each resource to its own UID");
    }
  });
}

void check_bookie_user(const Program& program, const RunConfig& config, Diagnostics& diagnostics) {
  const bool is_root = config.spec.pod_security == "privileged";
  for (const BookkeeperResource& resource : program.bookkeeper) {
    const std::optional<bool>& asks_root = resource.spec.run_as_privileged_user;
    if (!asks_root || *asks_root == is_root) continue;
    diagnostics.add(
        diagnostic_at(*resource.document, Severity::warning, Code::ignored_value,
                      field_path<&BookkeeperClusterSpec::run_as_privileged_user>(), "this field is ignored in hardened mode",
                      "remove this field; the bookies may run as root only if spec.podSecurity in the RenderConfig is \"privileged\""));
  }
}

// These fields have no effect in either mode.
void check_unused_in_both_modes(const RunConfig& config, Diagnostics& diagnostics) {
  if (config.spec.compat) {
    report(config, Severity::warning, Code::ignored_value, {"spec", "compat"},
           "this field is reserved and has no effect, so the manifests can change when you upgrade pravegagen",
           "remove this field; to keep the manifests unchanged, pin the version of pravegagen", diagnostics);
  }
  const SurvivesConfig& survives = value_or_empty(value_or_empty(config.spec.assert_).survives);
  if (survives.writes && !survives.bookies && !survives.nodes && !survives.zones && !survives.zookeeper_members) {
    report(config, Severity::warning, Code::ignored_value, {"spec", "assert", "survives", "writes"},
           "this field has no effect, because no number of failures is asserted", "also set bookies, nodes, zones or zookeeperMembers",
           diagnostics);
  }
}

void check_unused_settings(const RunConfig& config, Diagnostics& diagnostics) {
  const auto warn = [&](FieldPath path, const char* message, const char* hint) {
    report(config, Severity::warning, Code::ignored_value, std::move(path), message, hint, diagnostics);
  };
  const NetworkPolicyConfig& network = value_or_empty(config.spec.network_policy);
  if (config.spec.min_domains && value_or_empty(config.spec.zones).empty()) {
    warn({"spec", "minDomains"}, "this field has no effect, because spec.zones is not set", "list the zones of your nodes in spec.zones");
  }
  if (!value_or_empty(network.api_server).empty() && !network.enabled) {
    warn({"spec", "networkPolicy", "apiServer"},
         "this field has no effect, because the default NetworkPolicies allow all outgoing connections", "also set `enabled: true`");
  }
  const MonitoringConfig& monitoring = value_or_empty(config.spec.monitoring);
  if (!value_or_empty(monitoring.labels).empty() && !monitoring.pod_monitor && !monitoring.rules && !monitoring.dashboard) {
    warn({"spec", "monitoring", "labels"}, "these labels have no effect, because no monitoring objects are generated",
         "remove this field, or enable podMonitor, rules or dashboard");
  }
  if (!config.spec.tool || !config.spec.common_annotations) return;
  for (const auto& [tool, key] :
       {std::pair("argocd", "argocd.argoproj.io/sync-wave"), std::pair("kpt", "config.kubernetes.io/depends-on")}) {
    if (config.spec.tool != tool || !config.spec.common_annotations->contains(key)) continue;
    report(config, Severity::warning, Code::replaced_value, {"spec", "commonAnnotations", key},
           "this annotation replaces the generated order of the objects, so all components are updated at the same time",
           "remove this annotation", diagnostics);
  }
}

}  // namespace

void check_ignored_platform(const RunConfig& config, Diagnostics& diagnostics) {
  constexpr std::array<std::string_view, 15> kIgnored = {
      "autoscaling",   "certManager", "commonAnnotations", "commonLabels",    "fixedUsers",
      "for",           "images",      "ipFamilies",        "minDomains",      "monitoring",
      "networkPolicy", "owner",       "ownerReferences",   "priorityClasses", "readOnlyRootFilesystem"};
  check_unused_in_both_modes(config, diagnostics);
  check_common_texts(config, Mode::operators, diagnostics);
  RenderConfigSpec spec = config.spec;
  for (const Field& row : table_of<RenderConfigSpec>().fields) {
    if (std::find(kIgnored.begin(), kIgnored.end(), row.name) == kIgnored.end() || !row.is_set(row.member(&spec))) continue;
    report(config, Severity::warning, Code::ignored_value, FieldPath{"spec"} / row.name, "this field has no effect in operator mode",
           "remove this field, or use hardened mode (`--mode hardened`)", diagnostics);
  }
}

void check_platform(const Program& program, const RunConfig& config, Diagnostics& diagnostics) {
  check_kubernetes_version(config, diagnostics);
  check_common_texts(config, Mode::hardened, diagnostics);
  check_autoscaling(program, config, diagnostics);
  check_external_services(program, config, diagnostics);
  check_storage_modes(program, config, diagnostics);
  check_network(program, config, diagnostics);
  check_certificates(program, config, diagnostics);
  check_owners(program, config, diagnostics);
  check_bookie_user(program, config, diagnostics);
  check_unused_in_both_modes(config, diagnostics);
  check_unused_settings(config, diagnostics);
}

}  // namespace pvg

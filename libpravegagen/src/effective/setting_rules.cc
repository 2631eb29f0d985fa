// Rules about settings that must agree with a field of the resource or with the server's image.
#include <algorithm>

#include "catalog/bookie_directories.h"
#include "effective/server_checks.h"
#include "resources/bookkeeper_image.h"
#include "resources/ports.h"
#include "resources/spec_access.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

// spec.tls of a ZookeeperCluster generates these settings (zookeeper_tls_lines in resolve/hardened_tls.cc).
constexpr std::string_view kZookeeperTlsSettings =
    "client.portUnification portUnification serverCnxnFactory ssl.clientAuth ssl.keyStore.location ssl.keyStore.password "
    "ssl.quorum.hostnameVerification ssl.quorum.keyStore.location ssl.quorum.keyStore.password ssl.quorum.trustStore.location "
    "ssl.quorum.trustStore.password ssl.trustStore.location ssl.trustStore.password sslQuorum sslQuorumReloadCertFiles";

struct SettingRules {
  const CheckedServer& server;
  std::span<const ActiveProperty> properties;
  const ServerConfig& config = server.config;
  const Value& spec = at(server.input.document.root, "spec");

  [[nodiscard]] const ActiveProperty* given(std::string_view key) const { return given_property(properties, key); }

  void report_at(const ActiveProperty& subject, Severity severity, Code code, std::string_view message, std::string hint) const {
    report_property(server.run, subject, severity, code, message, std::move(hint));
  }

  // An overlay that contradicts a generated setting can also change the objects that depend on it.
  void forbid(const ActiveProperty& subject, std::string_view message, std::string hint) const {
    report_at(subject, subject.cause.route == Cause::Route::overlay ? Severity::warning : server.harm(), Code::forbidden_property, message,
              std::move(hint));
  }

  void zookeeper_tls() const {
    if (at(spec, "tls").is_null() || !server.is_hardened()) return;
    const std::vector<std::string_view> keys = split(kZookeeperTlsSettings, ' ');
    for (const std::vector<Setting>* list : {&config.properties, &config.overridden}) {
      for (const Setting& setting : *list) {
        const Cause cause =
            std::ranges::count(keys, setting.name) > 0 && setting.reference.empty() ? server.cause_of_property(setting) : Cause();
        // On the other routes, an overridden value has its own warning.
        if (!cause || (list == &config.overridden && cause.route != Cause::Route::option)) continue;
        forbid({&setting, cause}, "this setting is generated from spec.tls and cannot be overridden",
               "remove this option, or remove spec.tls and configure all TLS settings in additionalConfig");
      }
    }
  }

  void bookie_tls() const {
    if (at(spec, "tls").is_null() || !server.is_hardened()) return;
    if (const ActiveProperty* factory = given("tlsProviderFactoryClass")) {
      forbid(*factory, "this option is generated from spec.tls and cannot be overridden", "remove this option");
    }
    if (const ActiveProperty* clients = given("tlsClientAuthentication");
        clients != nullptr && config.is_enabled("tlsClientAuthentication")) {
      forbid(*clients, "segment stores present no client certificate, so every bookie would reject their connections",
             "remove this option");
    }
  }

  // The mirror of the upstream webhook checks `options`.
  void bookie_directories() const {
    for (const DataDirectory& directory : config.directories) {
      const ActiveProperty* list = directory.path.starts_with('/') ? nullptr : given(directory.property);
      if (list == nullptr || list->cause.route == Cause::Route::option) continue;
      return report_at(*list, server.harm(), Code::relative_path, "the path " + quoted(directory.path) + " must start with \"/\"",
                       "use absolute paths");
    }
  }

  // Auto-recovery on the bookies chooses where a missing replica goes.
  void bookie_racks() const {
    if (!at(spec, "rackAwareness").is_null() || given("networkTopologyScriptFileName") != nullptr ||
        given("reppDnsResolverClass") != nullptr)
      return;
    const std::string_view policy = config.text("ensemblePlacementPolicy");
    const bool uses_racks = policy.find("ackaware") != std::string_view::npos || policy.find("egionAware") != std::string_view::npos;
    const ActiveProperty* subject =
        config.is_enabled("enforceMinNumRacksPerWriteQuorum") ? given("enforceMinNumRacksPerWriteQuorum") : nullptr;
    if (subject == nullptr && uses_racks) subject = given("ensemblePlacementPolicy");
    if (subject == nullptr) return;
    report_at(*subject, Severity::warning, Code::rack_script_missing,
              "the bookies have no rack information, so rack-aware placement treats them all as one rack",
              "set spec.rackAwareness.zones (hardened mode only); or set the option networkTopologyScriptFileName to the path of your own "
              "topology script");
  }

  // Apache's image has the Prometheus and OpenTelemetry providers. Pravega's image has the Prometheus and Codahale providers.
  void bookie_metrics() const {
    const ActiveProperty* provider = given("statsProviderClass");
    const bool is_apache = config.image_kind == ImageKind::apache_bookkeeper;
    if (provider == nullptr || provider->setting->value.find(is_apache ? ".stats.codahale." : ".stats.otel.") == std::string::npos) return;
    report_at(*provider, server.harm(), Code::unsupported_version,
              is_apache ? kNoCodahale
                        : "only the apache/bookkeeper image contains the OpenTelemetry metrics provider, so these bookies would not start",
              value_hint(provider->cause, *provider->setting, "org.apache.bookkeeper.stats.prometheus.PrometheusMetricsProvider"));
  }

  // MetricsProvider.initialize fails without a reporter. StatsD is enabled by default before 0.9, and Pravega 0.3 has more such reporters.
  void pravega_metrics() const {
    const std::string prefix = config.component == Component::controller ? "controller.metrics." : "metrics.";
    const ActiveProperty* statistics = given(prefix + "statistics.enable");
    if (statistics == nullptr || !config.is_enabled(statistics->setting->name)) return;
    if (config.release && *config.release < release_number(9) && config.property(prefix + "statsD.reporter.enable") == nullptr) return;
    std::string suggested = "prometheus.enable";
    for (const std::string reporter : {"prometheus.enable", "influxDB.reporter.enable", "statsD.reporter.enable"}) {
      if (config.is_enabled(prefix + reporter) || !config.property_or_default(prefix + reporter).known) return;
      const std::string family = lower_case(prefix + reporter.substr(0, reporter.find('.')));
      const auto configures_it = [&](const Setting& one) {
        return lower_case(one.name).starts_with(family) && one.name != prefix + reporter;
      };
      if (std::ranges::any_of(config.properties, configures_it)) suggested = reporter;
    }
    report_at(*statistics, server.harm(), Code::metrics_without_reporter,
              "this option enables metrics, but no metrics reporter is enabled, so the server would not start",
              concat({"also ", set_hint(prefix + suggested, "\"true\""),
                      suggested.starts_with("prometheus") ? " (Pravega 0.11 or later)" : "", ", or remove this option"}));
  }

  // Hardened mode enables TLS if the resource has a certificate, and then gives the segment stores a tls:// address of the controllers.
  void pravega_tls() const {
    const bool is_controller = config.component == Component::controller;
    const std::string prefix = is_controller ? "controller.security.tls." : "pravegaservice.security.tls.";
    const ActiveProperty* enabled = given(prefix + "enable");
    const bool has_certificate = !at(spec, {"tls", "static"}).text_at(is_controller ? "controllerSecret" : "segmentStoreSecret").empty();
    if (enabled == nullptr || config.tls == has_certificate || !server.is_hardened()) return;
    if (has_certificate) {
      return report_at(
          *enabled, Severity::error, Code::tls_not_enabled,
          "this option disables TLS on the server, but in-cluster clients still use TLS because spec.tls.static sets a certificate",
          "remove this option, or remove the certificate from spec.tls.static");
    }
    const bool has_file = config.property(prefix + "server.certificate.location") != nullptr;
    report_at(*enabled, has_file ? Severity::warning : Severity::error, Code::tls_not_enabled,
              has_file
                  ? "this option enables TLS, but spec.tls.static sets no certificate, so in-cluster clients are still configured with a "
                    "plaintext tcp:// address"
                  : "this option enables TLS, but no certificate is set, so the server would not start",
              "remove this option; to enable TLS, set controllerSecret and segmentStoreSecret in spec.tls.static");
  }

  // The rule listener_port checks `options`. In operator mode, the Services follow only that route. An overlay can change the Services too.
  void listener_port() const {
    const ActiveProperty* port = given(kSegmentStorePortOption);
    if (port == nullptr || (port->cause.route == Cause::Route::option && port->setting->found.alias == nullptr)) return;
    const auto port_in = [](std::string_view text) { return segment_store_port({{kSegmentStorePortOption, text}}); };
    const std::optional<std::int32_t> number = port_in(port->setting->value);
    const std::string_view written = server.input.options.text_at(kSegmentStorePortOption);
    const bool is_served = server.is_hardened() || port->cause.route == Cause::Route::overlay ||
                           number == (written.empty() ? kDefaultSegmentStorePort : port_in(written));
    if (!number && port->setting->found.alias == nullptr) {
      report_at(*port, Severity::error, Code::bad_port, "must be an integer from 1 to 65535", "");
    } else if (number && !is_served) {
      forbid(*port,
             "the Services use the listener port from spec.pravega.options, so with this port the segment stores would be unreachable",
             concat({"set ", kSegmentStorePortOption, " in spec.pravega.options instead"}));
    }
  }

  // The REST API and the admin gateway exist since Pravega 0.10.
  void distinct_ports() const {
    if (config.release && *config.release < release_number(10)) return;
    std::vector<std::string> keys = {std::string(kSegmentStorePortOption)};
    for (const std::string listener : {"pravegaservice.admin.gateway", "pravegaservice.rest.listener"}) {
      if (!config.is_enabled(listener + ".enable")) continue;
      const std::string key = listener + ".port";
      const std::optional<std::int32_t> port = parse_port(config.text(key));
      for (const std::string& earlier : keys) {
        if (!port || parse_port(config.text(earlier)) != port) continue;
        const auto [culprit, other] = given(earlier) != nullptr ? std::pair(earlier, key) : std::pair(key, earlier);
        if (given(culprit) == nullptr) continue;
        return report_at(*given(culprit), server.harm(), Code::bad_port,
                         "the segment store also listens on this port for " + other + ", so it would not start", "use another port");
      }
      keys.push_back(key);
    }
  }

  // Pravega 0.13 removed this layout, and the bindings for S3, Azure and Google Cloud Storage never had it.
  void storage_layout() const {
    const ActiveProperty* layout = given(kStorageLayoutOption);
    if (layout == nullptr || layout->setting->value != kRollingStorage || !config.release) return;
    const std::string& type = config.storage.type;
    if (*config.release < release_number(13) && type != "S3" && type != "AZURE" && type != "GCP") return;
    report_at(
        *layout, server.harm(), Code::unsupported_version,
        "Pravega " + config.version + " does not support ROLLING_STORAGE with this storage type, so the segment stores would not start",
        "for a new cluster, remove this option; if the cluster already has ROLLING_STORAGE data, stay on version 0.12 or earlier");
  }
};

using Rule = void (SettingRules::*)() const;
constexpr std::pair<Component, Rule> kSettingRules[] = {
    {Component::zookeeper, &SettingRules::zookeeper_tls},      {Component::bookie, &SettingRules::bookie_tls},
    {Component::bookie, &SettingRules::bookie_directories},    {Component::bookie, &SettingRules::bookie_racks},
    {Component::bookie, &SettingRules::bookie_metrics},        {Component::controller, &SettingRules::pravega_metrics},
    {Component::controller, &SettingRules::pravega_tls},       {Component::segment_store, &SettingRules::pravega_metrics},
    {Component::segment_store, &SettingRules::pravega_tls},    {Component::segment_store, &SettingRules::listener_port},
    {Component::segment_store, &SettingRules::distinct_ports}, {Component::segment_store, &SettingRules::storage_layout},
};

}  // namespace

void check_settings(const CheckedServer& server, std::span<const ActiveProperty> properties) {
  const SettingRules rules{server, properties};
  for (const auto& [component, rule] : kSettingRules) {
    if (component == server.config.component) (rules.*rule)();
  }
}

}  // namespace pvg::effective

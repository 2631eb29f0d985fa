// Rules about metrics.
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "resources/bookkeeper_image.h"
#include "rules/rule_tools.h"
#include "value/quantity.h"

namespace pvg::rules {

namespace {

void provider(const std::optional<MetricsSpec>& metrics, const FieldPath& path, std::string_view impossible, DecodeContext& context) {
  if (!metrics) return;
  const std::string& chosen = value_or_empty(metrics->provider);
  if (chosen.empty() || chosen == "prometheus") return;
  if (chosen == impossible) {
    context.error(Code::not_in_enum, path / row<&MetricsSpec::provider>().name,
                  std::string(chosen == "graphite" ? "Pravega" : "BookKeeper") + " cannot send metrics to " + chosen,
                  "set `provider: prometheus`");
  } else if (!is_set(metrics->host)) {
    context.error(Code::missing_field, path / row<&MetricsSpec::host>().name, "this field is required when the provider is " + chosen);
  }
}

}  // namespace

// A server that counts and has nobody to tell does not start: MetricsProvider.initialize finds no registry.
void metrics_without_reporter(const PravegaResource& resource, DecodeContext& context) {
  if (pravega_of(resource).metrics) return;
  struct Server {
    std::string_view prefix;
    std::string_view counts;
    std::string_view counted_before;
  };
  const TextMap& options = options_of(resource);
  for (const Server& server :
       {Server{"metrics.", "metrics.statistics.enable", "metrics.enableStatistics"},
        Server{"controller.metrics.", "controller.metrics.statistics.enable", "controller.metrics.enableStatistics"}}) {
    const Named counting = named(options, server.counts, server.counted_before);
    if (!is_true(counting.value)) continue;
    const std::string prefix(server.prefix);
    const bool has_reporter =
        is_true(option(options, prefix + "prometheus.enable")) || is_true(option(options, prefix + "influxDB.reporter.enable")) ||
        is_true(option(options, prefix + "enableInfluxDBReporter")) || is_true(option(options, prefix + "statsD.reporter.enable")) ||
        is_true(option(options, prefix + "enableStatsDReporter"));
    if (has_reporter) continue;
    harm(context, Code::metrics_without_reporter, pravega_options_path() / counting.name,
         "this option enables metrics, but no metrics reporter is enabled, so the server would not start",
         "also " + set_hint(prefix + "prometheus.enable", "\"true\"") + " (Pravega 0.11 or later), or remove this option");
  }
}

void pravega_metrics(const PravegaResource& resource, DecodeContext& context) {
  provider(pravega_of(resource).metrics, pravega_path<&PravegaSpec::metrics>(), "graphite", context);
}

void bookie_metrics(const BookkeeperResource& resource, DecodeContext& context) {
  const std::optional<MetricsSpec>& metrics = resource.spec.metrics;
  const FieldPath path = field_path<&BookkeeperClusterSpec::metrics>();
  provider(metrics, path, "statsd", context);
  provider(metrics, path, "influxdb", context);
}

// Apache's image contains BookKeeper's "server" distribution, whose only metrics providers are Prometheus and OpenTelemetry.
// Pravega's image contains BookKeeper 4.14 or older, which has Prometheus and Codahale.
void missing_provider(const BookkeeperResource& resource, DecodeContext& context) {
  constexpr std::string_view kOption = "statsProviderClass";
  constexpr std::string_view kPrometheus = "org.apache.bookkeeper.stats.prometheus.PrometheusMetricsProvider";
  constexpr const char* kMessage =
      "the apache/bookkeeper image does not contain the Codahale metrics provider, which Graphite needs, so the bookies would not start";
  const std::optional<std::string_view> name = option(value_or_empty(resource.spec.options), kOption);
  const bool is_apache = is_apache_bookkeeper(resource.spec);
  if (!is_apache && name && name->find(".stats.otel.") != std::string_view::npos) {
    harm(context, Code::unsupported_version, bookkeeper_options_path() / kOption,
         "only the apache/bookkeeper image contains the OpenTelemetry metrics provider, so these bookies would not start",
         set_hint(kOption, kPrometheus));
  }
  if (!is_apache || context.mode() != Mode::hardened) return;
  if (name && name->find(".stats.codahale.") != std::string_view::npos) {
    context.error(Code::unsupported_version, bookkeeper_options_path() / kOption, kMessage, set_hint(kOption, kPrometheus));
  } else if (!name && value_or_empty(resource.spec.metrics).provider == "graphite") {
    context.error(Code::unsupported_version, field_path<&BookkeeperClusterSpec::metrics, &MetricsSpec::provider>(), kMessage,
                  "set `provider: prometheus`, or use the pravega/bookkeeper image");
  }
}

}  // namespace pvg::rules

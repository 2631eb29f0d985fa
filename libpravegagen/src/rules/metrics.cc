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

void pravega_metrics(const PravegaResource& resource, DecodeContext& context) {
  provider(pravega_of(resource).metrics, pravega_path<&PravegaSpec::metrics>(), "graphite", context);
}

void bookie_metrics(const BookkeeperResource& resource, DecodeContext& context) {
  const std::optional<MetricsSpec>& metrics = resource.spec.metrics;
  const FieldPath path = field_path<&BookkeeperClusterSpec::metrics>();
  provider(metrics, path, "statsd", context);
  provider(metrics, path, "influxdb", context);
}

// effective/setting_rules.cc checks a provider class that the user sets.
void missing_provider(const BookkeeperResource& resource, DecodeContext& context) {
  const BookkeeperClusterSpec& spec = resource.spec;
  if (value_or_empty(spec.metrics).provider != "graphite" || !is_apache_bookkeeper(spec)) return;
  if (UserSettings(resource).overriding("statsProviderClass", {}) != nullptr) return;
  context.error(Code::unsupported_version, field_path<&BookkeeperClusterSpec::metrics, &MetricsSpec::provider>(), std::string(kNoCodahale),
                "set `provider: prometheus`, or use the pravega/bookkeeper image");
}

}  // namespace pvg::rules

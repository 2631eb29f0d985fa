// Rules for fields that hardened mode does not use, or that replace a generated default. A field that has its default value is not
// reported, because the operators write their defaults into the resources that users export.
#include <algorithm>
#include <span>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "program/address.h"
#include "rules/rule_tools.h"
#include "text/trim.h"

namespace pvg::rules {

namespace {

constexpr std::int32_t kOperatorTimeoutMinutes = 10;

void check_operator_timeout(const std::optional<std::int32_t>& minutes, PathMaker path, DecodeContext& context) {
  if (minutes.value_or(0) == 0 || *minutes == kOperatorTimeoutMinutes) return;
  ignored(context, path(), "this timeout has no effect, because only a running operator uses it");
}

void check_account_annotations(const std::optional<TextMap>& annotations, bool is_generated, PathMaker path, DecodeContext& context) {
  if (is_generated || value_or_empty(annotations).empty()) return;
  ignored(context, path(), "these annotations have no effect, because the pods use a ServiceAccount that pravegagen does not generate",
          "remove this field, and annotate your own ServiceAccount");
}

void check_ignored_metrics(const std::optional<MetricsSpec>& metrics, PathMaker path, DecodeContext& context) {
  if (!is_scraped(metrics)) return;
  constexpr const char* kMessage =
      "this field has no effect with the prometheus provider, because Prometheus scrapes the pods on a fixed port";
  if (is_set(metrics->host)) ignored(context, path() / "host", kMessage);
  if (metrics->port) ignored(context, path() / "port", kMessage);
}

void check_unused_authentication(const PravegaResource& resource, DecodeContext& context) {
  const PravegaAuthentication& given = value_or_empty(resource.spec.authentication);
  if (given.enabled.value_or(false)) return;
  const auto check = [&](bool is_given, const char* what, PathMaker path) {
    if (!is_given) return;
    ignored(context, path(),
            std::string(what) + " is not used, because spec.authentication.enabled is not true; the controllers accept every client",
            "enable authentication in spec.authentication, or remove this field");
  };
  using Spec = PravegaClusterSpec;
  if (given.enabled) {  // Otherwise, check_authentication_switch() rejects the Secrets.
    check(is_set(given.password_auth_secret), "this Secret",
          &field_path<&Spec::authentication, &PravegaAuthentication::password_auth_secret>);
    check(!value_or_empty(given.users).empty(), "this list", &field_path<&Spec::authentication, &PravegaAuthentication::users>);
    check(is_set(given.controller_token_secret), "this Secret",
          &field_path<&Spec::authentication, &PravegaAuthentication::controller_token_secret>);
    check(is_set(given.segment_store_token_secret), "this Secret",
          &field_path<&Spec::authentication, &PravegaAuthentication::segment_store_token_secret>);
  }
  const PravegaSpec& pravega = pravega_of(resource);
  if (!pravega.auth_implementations && !pravega.plugins) return;
  if (UserSettings(resource, Component::controller).is_enabled("controller.security.auth.enable")) return;
  check(pravega.auth_implementations.has_value(), "this authentication plugin", &pravega_path<&PravegaSpec::auth_implementations>);
  check(!value_or_empty(value_or_empty(pravega.plugins).images).empty(), "an authentication plugin", &pravega_path<&PravegaSpec::plugins>);
}

// A field from which a server property is generated. An option with the name of that property takes precedence.
struct GeneratedProperty {
  std::string_view field;  // Its path below the object that contains `options`.
  std::string_view option;
  bool is_part = false;  // The field is only a part of the property's value.
};

constexpr GeneratedProperty kPravegaFieldProperties[] = {
    {"longtermStorage.azure.container", "azure.container"},
    {"longtermStorage.azure.endpoint", "azure.endpoint"},
    {"longtermStorage.azure.prefix", "azure.prefix"},
    {"longtermStorage.gcp.bucket", "gcp.bucket"},
    {"longtermStorage.gcp.prefix", "gcp.prefix"},
    {"longtermStorage.s3.bucket", "s3.bucket"},
    {"longtermStorage.s3.endpoint", "s3.connect.config.uri"},
    {"longtermStorage.s3.prefix", "s3.prefix"},
    {"longtermStorage.s3.region", "s3.connect.config.region"},
    {"longtermStorage.s3.role", "s3.connect.config.role"},
    {"metrics.host", "metrics.statsD.connect.host"},
    {"metrics.host", "metrics.influxDB.connect.uri", true},
    {"metrics.port", "metrics.statsD.connect.port"},
    {"metrics.port", "metrics.influxDB.connect.uri", true},
};

constexpr GeneratedProperty kBookieFieldProperties[] = {
    {"autoRecovery", "autoRecoveryDaemonEnabled"},
    {"metrics.host", "codahaleStatsGraphiteEndpoint", true},
    {"metrics.port", "codahaleStatsGraphiteEndpoint", true},
    {"metrics.prefix", "codahaleStatsPrefix"},
};

void check_overridden_fields(std::span<const GeneratedProperty> properties, const UserSettings& user, PathMaker options_path,
                             DecodeContext& context) {
  for (const GeneratedProperty& property : properties) {
    if (user.property(property.option) == nullptr) continue;
    std::vector<PathPart> parts = options_path().parts();
    parts.pop_back();
    for (const std::string_view key : split(property.field, '.')) parts.emplace_back(std::string(key));
    const FieldPath path(std::move(parts));
    const Found found = locate(context.document().root, path);
    if (!found.whole || found.value->is_null()) continue;
    const Value& value = *found.value;
    const bool is_boolean = value.kind() == Kind::boolean;
    const std::string text = value.is_string() ? value.string() : value.kind() == Kind::integer ? std::to_string(value.integer()) : "";
    const UserSettings::Setting* own = user.overriding(property.option, text);
    if (own == nullptr || !own->known) continue;
    const std::string& used = own->value;
    if (is_boolean ? is_true(used) == value.boolean() : property.is_part ? used.find(text) != std::string::npos : used == text) continue;
    if (is_boolean) {
      // Other settings and objects still follow the field.
      context.warning(Code::replaced_value, path, concat({"the option ", property.option, " contradicts this value"}),
                      "remove that option");
      continue;
    }
    // Without the option, the servers would use another storage location.
    context.warning(Code::replaced_value, path, concat({"this value has no effect, because the option ", property.option, " overrides it"}),
                    property.is_part ? "remove this field" : "give this field the value of that option, and then remove the option");
  }
}

}  // namespace

void ignored_fields(const PravegaResource& resource, DecodeContext& context) {
  const PravegaSpec& pravega = pravega_of(resource);
  check_operator_timeout(pravega.rollback_timeout, &pravega_path<&PravegaSpec::rollback_timeout>, context);
  check_account_annotations(pravega.controller_service_account_annotations, !is_set(pravega.controller_service_account_name),
                            &pravega_path<&PravegaSpec::controller_service_account_annotations>, context);
  check_account_annotations(pravega.segment_store_service_account_annotations, !is_set(pravega.segment_store_service_account_name),
                            &pravega_path<&PravegaSpec::segment_store_service_account_annotations>, context);
  check_unused_authentication(resource, context);
  check_overridden_fields(kPravegaFieldProperties, UserSettings(resource, Component::segment_store), &pravega_options_path, context);
  if (constexpr std::string_view kLogging = "logback.configurationFile"; option(options_of(resource), kLogging)) {
    ignored(context, pravega_options_path() / kLogging,
            "this option is replaced with the path of the generated logging configuration, which keeps secrets out of the logs",
            "remove this option; to change the log level, use spec.pravega.debugLogging");
  }
  check_ignored_metrics(pravega.metrics, &pravega_path<&PravegaSpec::metrics>, context);
  // The scripts are init_controller.sh and init_segmentstore.sh in docker/pravega/scripts.
  if (is_set(value_or_empty(pravega.metrics).prefix)) {
    ignored(context, pravega_path<&PravegaSpec::metrics, &MetricsSpec::prefix>(),
            "this prefix has no effect, because the image's start script replaces it with the name of the pod");
  }
  const SegmentStoreSecret& secret = value_or_empty(pravega.segment_store_secret);
  if (is_set(secret.mount_path) && !is_set(secret.secret)) {
    ignored(context, pravega_path<&PravegaSpec::segment_store_secret, &SegmentStoreSecret::mount_path>(),
            "this mount path is ignored because segmentStoreSecret.secret is not set");
  }
  const std::string& influx_path = value_or_empty(value_or_empty(pravega.influx_db_secret).mount_path);
  if (!influx_path.empty() && influx_path != "/etc/influxdb-secret-volume") {
    ignored(context, pravega_path<&PravegaSpec::influx_db_secret, &InfluxDbSecret::mount_path>(),
            "the Secret is not mounted at this path, because hardened mode passes the credentials to the servers as properties");
  }
  const EcsStorage& ecs = value_or_empty(value_or_empty(pravega.longterm_storage).ecs);
  if (is_set(ecs.credentials) && has_query_parameter(value_or_empty(ecs.config_uri), "identity")) {
    ignored(context, pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::ecs, &EcsStorage::credentials>(),
            "this Secret is not used, because configUri has an identity parameter",
            "to use the Secret, remove identity and secretKey from configUri");
  }
}

void ignored_fields(const BookkeeperResource& resource, DecodeContext& context) {
  using Spec = BookkeeperClusterSpec;
  const Spec& spec = resource.spec;
  check_operator_timeout(spec.upgrade_timeout, &field_path<&Spec::upgrade_timeout>, context);
  check_account_annotations(spec.service_account_annotations, !is_set(spec.service_account_name),
                            &field_path<&Spec::service_account_annotations>, context);
  check_ignored_metrics(spec.metrics, &field_path<&Spec::metrics>, context);
  check_overridden_fields(kBookieFieldProperties, UserSettings(resource), &bookkeeper_options_path, context);
  if (is_scraped(spec.metrics) && is_set(spec.metrics->prefix)) {
    ignored(context, field_path<&Spec::metrics, &MetricsSpec::prefix>(), "this prefix has no effect with the prometheus provider");
  }
  if (!spec.block_owner_deletion.value_or(true)) {
    ignored(context, field_path<&Spec::block_owner_deletion>(),
            "this field has no effect in hardened mode, because the PersistentVolumeClaims have no owner");
  }
  const BookkeeperJvmOptions& jvm = value_or_empty(spec.jvm_options);
  if (value_or_empty(jvm.extra_opts).empty()) return;
  const auto is_about_exit = [](const std::string& flag) {
    return flag.find("OnOutOfMemoryError") != std::string::npos && flag.find("HeapDump") == std::string::npos;
  };
  for (const auto* list : {&jvm.memory_opts, &jvm.gc_opts, &jvm.gc_logging_opts, &jvm.extra_opts}) {
    if (std::ranges::any_of(value_or_empty(*list), is_about_exit)) return;
  }
  context.warning(Code::replaced_value, field_path<&Spec::jvm_options, &BookkeeperJvmOptions::extra_opts>(),
                  "this list replaces the default, -XX:+ExitOnOutOfMemoryError, so a bookie that runs out of memory is not restarted",
                  "append -XX:+ExitOnOutOfMemoryError to this list, or -XX:-ExitOnOutOfMemoryError to disable it");
}

void ignored_fields(const ZookeeperResource& resource, DecodeContext& context) {
  using Spec = ZookeeperClusterSpec;
  using Pod = ZookeeperPodPolicy;
  const Spec& spec = resource.spec;
  const Pod& pod = value_or_empty(spec.pod);
  const bool creates_account = pod.create_service_account.value_or(true);
  const bool has_name = is_set(pod.service_account_name);
  check_account_annotations(pod.service_account_annotations, !has_name || (creates_account && pod.service_account_name != "default"),
                            &field_path<&Spec::pod, &Pod::service_account_annotations>, context);
  if (!creates_account && !has_name) {
    ignored(context, field_path<&Spec::pod, &Pod::create_service_account>(),
            "this field has no effect, because spec.pod.serviceAccountName is not set",
            "remove this field, or set spec.pod.serviceAccountName to the name of your ServiceAccount");
  }
  if (value_or_empty(spec.persistence).reclaim_policy == "Delete") {
    ignored(context, field_path<&Spec::persistence, &ZookeeperPersistence::reclaim_policy>(),
            "with this policy, the pravegagen operator deletes ZooKeeper's PersistentVolumeClaims and their data when this resource is "
            "deleted; without the operator, they remain",
            "remove this field; to delete the data on purpose, use `pravegagen teardown --delete-data` or the annotation "
            "pravegagen.io/delete-data");
  }
  if (is_set(spec.kubernetes_cluster_domain) && spec.kubernetes_cluster_domain != "cluster.local") {
    ignored(context, field_path<&Spec::kubernetes_cluster_domain>(),
            "this field has no effect in hardened mode, because the servers detect the DNS domain when they start");
  }
  if (value_or_empty(value_or_empty(spec.probes).liveness_probe).success_threshold.value_or(1) > 1) {
    ignored(context, field_path<&Spec::probes, &Probes::liveness_probe, &Probe::success_threshold>(),
            "this field is ignored; it is always 1 for a liveness probe");
  }
  const Value::List& spread = items(value_or_empty(pod.topology_spread_constraints));
  const auto is_by_zone = [](const Value& constraint) { return constraint.text_at("topologyKey").ends_with("/zone"); };
  if (spread.empty() || spec.replicas == 1 || context.has_one_node() || std::ranges::any_of(spread, is_by_zone) ||
      std::ranges::any_of(items(at(value_or_empty(spec.pod_template), {"spec", "topologySpreadConstraints"})), is_by_zone)) {
    return;
  }
  context.warning(Code::replaced_value, field_path<&Spec::pod, &Pod::topology_spread_constraints>(),
                  "these constraints replace the default spread across zones, so all servers can run in the same zone",
                  "to keep the default, move these constraints to spec.podTemplate.spec.topologySpreadConstraints");
}

// zookeeper-operator writes each entry as a line of zoo.cfg without escaping it, and ZooKeeper reads that file with java.util.Properties.
void unescaped_lines(const ZookeeperResource& resource, DecodeContext& context) {
  for (const auto& [key, value] : value_or_empty(value_or_empty(resource.spec.config).additional_config)) {
    const auto is_special = [](char c) { return c == '\\' || c == '\n' || c == '\r' || static_cast<unsigned char>(c) > 0x7F; };
    if (std::ranges::none_of(trim(value), is_special)) continue;
    context.report(
        Severity::warning, Code::blank_in_value,
        field_path<&ZookeeperClusterSpec::config, &ZookeeperConfig::additional_config>() / std::string_view(key),
        "operator mode does not escape backslashes, line breaks or non-ASCII characters in zoo.cfg, so ZooKeeper reads a different value",
        "use hardened mode (`--mode hardened`), or ignore this warning if the value is already escaped for java.util.Properties",
        Point::value, is_secret_property(Product::zookeeper, key));
  }
}

}  // namespace pvg::rules

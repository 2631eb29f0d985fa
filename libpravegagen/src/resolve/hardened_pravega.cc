#include "resolve/hardened_pravega.h"

#include <algorithm>
#include <array>
#include "model/checksum.h"
#include "model/server_jar.h"
#include "resources/ports.h"

#include "resolve/pod_parts.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace hardened {

namespace {

constexpr Timing kLiveness = {0, 15, 5, 4};
constexpr Timing kReadiness = {0, 10, 5, 3};

// The appender METRICS counts warnings and errors; it writes nothing.
constexpr std::string_view kLogbackStart =
    "<configuration>\n"
    "  <appender name=\"CONSOLE\" class=\"ch.qos.logback.core.ConsoleAppender\">\n"
    "    <encoder>\n"
    "      <charset>UTF-8</charset>\n"
    "      <pattern>%d %-4relative [%thread] %-5level %logger{35} - %msg%n</pattern>\n"
    "    </encoder>\n"
    "  </appender>\n"
    "  <appender name=\"METRICS\" class=\"io.pravega.shared.metrics.MetricsLogAppender\"/>\n"
    "  <logger name=\"io.pravega.controller.util.Config\" level=\"WARN\"/>\n"
    "  <logger name=\"io.pravega.controller.server.ControllerServiceStarter\" level=\"WARN\"/>\n"
    "  <logger name=\"io.pravega.segmentstore.server.host.ServiceStarter\" level=\"WARN\"/>\n";
constexpr std::string_view kLogbackAfterLevel =
    "\">\n"
    "    <appender-ref ref=\"CONSOLE\"/>\n"
    "    <appender-ref ref=\"METRICS\"/>\n"
    "  </root>\n"
    "</configuration>\n";

// `status` and plans read the lines of these classes (health/segment_store_log.cc), so log.level does not apply to them.
constexpr auto kStatusLoggers = std::to_array<std::string_view>(
    {"server.host.ZKSegmentContainerManager", "server.host.ZKSegmentContainerMonitor", "server.logs.DurableLog",
     "server.logs.RecoveryProcessor", "server.writer.StorageWriter", "storage.chunklayer.SystemJournal"});

std::string_view default_log_level(const PravegaResource& resource) {
  return value_or_empty(value_or_empty(resource.spec.pravega).debug_logging) ? "DEBUG" : "INFO";
}

TextMap logging_data(std::string_view loggers, std::string_view root_level) {
  return {{kLoggingFile, concat({kLogbackStart, loggers, "  <root level=\"", root_level, kLogbackAfterLevel})}};
}

// The certificate names the Service, not the loopback address, so it is not verified there. curl would send even this request
// to the proxy that a variable such as http_proxy names.
std::string ask_health(const HealthServer& server, std::string_view arguments, std::string_view what) {
  return concat({"curl -fsS --noproxy '*' ", server.tls ? "-k " : "", "-m 4 ", arguments, server.tls ? "https" : "http",
                 "://localhost:", std::to_string(server.port), "/v1/health/", what});
}

}  // namespace

ConfigModel logging_config(const PravegaResource& resource, const Platform& platform) {
  const std::string_view level = default_log_level(resource);
  // At the level DEBUG, these libraries log the headers of each request, with the passwords of the clients and the tokens for storage.
  std::string loggers = "  <logger name=\"io.grpc.netty\" level=\"WARN\"/>\n  <logger name=\"org.apache.http\" level=\"WARN\"/>\n";
  for (const std::string_view name : kStatusLoggers)
    loggers += concat({"  <logger name=\"io.pravega.segmentstore.", name, "\" level=\"", level, "\"/>\n"});
  return {names::logging_config(resource.name), instance_labels(App::pravega, "", resource.name, platform),
          logging_data(loggers, concat({"${log.level:-", level, "}"}))};
}

// The checksum omits the parts of the file that only matter with log.level, because that option changes the pod template itself.
std::string config_checksum(const PravegaResource& resource, const TextMap& variables) {
  const TextMap logging = logging_data("", default_log_level(resource));
  // The agent changes a server only when it starts.
  static const std::string kJarChecksum = checksum(server_jar::kBase64);
  TextMap agent;
  agent.set(server_jar::kFile, kJarChecksum);
  return checksum({&variables, &logging, &agent});
}

FilesModel logging_files(const PravegaResource& resource) {
  return {std::string(kLoggingVolume), names::logging_config(resource.name), std::string(kLoggingPath), {}};
}

TextMap config_data(const PravegaResource& resource, std::string_view wait_for) {
  const PravegaClusterSpec& spec = resource.spec;
  return {
      {"AUTHORIZATION_ENABLED", detail::yes_or_no(value_or_empty(value_or_empty(spec.authentication).enabled))},
      {"CLUSTER_NAME", resource.name},
      {"WAIT_FOR", wait_for},
      {"ZK_URL", value_or_empty(spec.zookeeper_uri)},
  };
}

TextMap properties(const PravegaSpec& pravega, PropertyReader other_server) {
  constexpr std::array<std::string_view, 3> kSteering = {"hostPathVolumeMounts", "emptyDirVolumeMounts", "configMapVolumeMounts"};
  TextMap out;
  for (const auto& [key, value] : value_or_empty(pravega.options)) {
    const FoundProperty found = find_property(Product::pravega, key);
    if (std::ranges::count(kSteering, key) == 0 && (!found || found.property->reader != other_server)) out.set(key, value);
  }
  out.set("logback.configurationFile", concat({kLoggingPath, "/", kLoggingFile}));
  return out;
}

ImageModel pravega_image_on(const PravegaClusterSpec& spec, const Platform& platform) {
  const PravegaImage& image = value_or_empty(value_or_empty(spec.pravega).image);
  return {image_on(platform, value_or_empty(image.repository), value_or_empty(spec.version)), value_or_empty(image.pull_policy)};
}

std::string controller_url(const PravegaResource& resource) {
  const PravegaSpec& pravega = value_or_empty(resource.spec.pravega);
  return (controller_has_tls(resource.spec) ? "tls://" : "tcp://") +
         names::controller_service(resource.name, value_or_empty(pravega.controller_svc_name_suffix)) + ":" + std::to_string(kGrpcPort);
}

// A controller reports itself not live until segment stores serve, so liveness looks at the status alone.
void resolve_health_probes(const HealthServer& server, const Probes& user, WorkloadModel& workload) {
  if (server.port_name.empty()) {
    workload.liveness.command = kube::shell(ask_health(server, "-o /dev/null ", "liveness"));
  } else {
    if (server.tls) workload.liveness.http_scheme = "HTTPS";
    workload.liveness.http_port = std::string(server.port_name);
    workload.liveness.http_path = "/v1/health/liveness";
  }
  set_timing(kLiveness, user.liveness_probe, workload.liveness);
  finish_probes(workload);
  workload.readiness.command = kube::shell(concat({"[ \"$(", ask_health(server, "", "readiness"), ")\" = true ]"}));
  set_timing(kReadiness, user.readiness_probe, workload.readiness);
}

}  // namespace hardened

PravegaModel harden_pravega(const PravegaResource& resource, const PravegaLinks& links, const Platform& platform) {
  PravegaModel model = {hardened::logging_config(resource, platform), hardened::agent_config(resource, platform),
                        hardened::inline_secrets(resource, platform), hardened::harden_controller(resource, links, platform),
                        hardened::harden_segment_store(resource, links, platform)};
  model.streams = hardened::resolve_streams(resource, platform, model);
  return model;
}

}  // namespace pvg

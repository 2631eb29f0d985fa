// What the hardened controller and segment store share. Private to model/hardened_*.cc.
#pragma once

#include <string>
#include <string_view>
#include <vector>

#include "catalog/properties.h"
#include "resolve/hardened.h"

namespace pvg::hardened {

inline constexpr std::string_view kLoggingVolume = "logging";
inline constexpr std::string_view kLoggingPath = "/etc/pravega-logging";
inline constexpr std::string_view kLoggingFile = "logback.xml";

// `logging`: what logging_config() makes, which both servers read.
[[nodiscard]] ControllerModel harden_controller(const PravegaResource& resource, const PravegaLinks& links, const Platform& platform);
[[nodiscard]] SegmentStoreModel harden_segment_store(const PravegaResource& resource, const PravegaLinks& links, const Platform& platform);

// logback.xml: to the console only, with the classes that print every setting at WARN.
[[nodiscard]] ConfigModel logging_config(const PravegaResource& resource, const Platform& platform);
[[nodiscard]] std::string config_checksum(const PravegaResource& resource, const TextMap& variables);
[[nodiscard]] FilesModel logging_files(const PravegaResource& resource);

// The ConfigMap with the JAR of the identity check and the handover.
[[nodiscard]] ConfigModel agent_config(const PravegaResource& resource, const Platform& platform);
// Adds the identity check to the server's JAVA_OPTS, also if the input replaces that variable. Returns the mount of the JAR.
[[nodiscard]] FilesModel add_agent(const PravegaResource& resource, Component component, WorkloadModel& workload);

// What the start scripts of both servers are told, who wait for the given addresses first.
[[nodiscard]] TextMap config_data(const PravegaResource& resource, std::string_view wait_for);

// Returns the options that are properties of one server. It omits those that only the other server reads, so that a change to them does
// not restart this one.
[[nodiscard]] TextMap properties(const PravegaSpec& pravega, PropertyReader other_server);

[[nodiscard]] ImageModel pravega_image_on(const PravegaClusterSpec& spec, const Platform& platform);

// The address of the controller as the segment stores are told it.
[[nodiscard]] std::string controller_url(const PravegaResource& resource);

// Probes over the REST server of a Pravega server: liveness by the status, readiness by the body. A named port is asked by the
// kubelet; without one the server listens on the pod's own loopback address alone, and is asked from inside.
struct HealthServer {
  std::int32_t port = 0;
  std::string_view port_name;
  bool tls = false;
};
void resolve_health_probes(const HealthServer& server, const Probes& user, WorkloadModel& workload);

// Access from outside: a second Service for the controller; for each segment store a Service, and the permission to read it,
// since a segment store asks the API server for the address that it publishes.
void resolve_external_access(const PravegaResource& resource, ControllerModel& model);
void resolve_external_access(const PravegaResource& resource, SegmentStoreModel& model);

// Returns nothing if the resource declares no scopes.
[[nodiscard]] std::optional<StreamsModel> resolve_streams(const PravegaResource& resource, const Platform& platform,
                                                          const PravegaModel& servers);

// Returns nothing if the resource lists no plugins.
[[nodiscard]] std::optional<PluginsModel> resolve_plugins(const PravegaSpec& pravega, const WorkloadModel& workload);
[[nodiscard]] inline bool has_segment_store_plugins(const PravegaSpec& pravega) {
  return value_or_empty(value_or_empty(pravega.plugins).segment_stores);
}

// Certificates and authentication: properties, mounts, and the secrets that reach the JVM through an argument file.
void resolve_security(const PravegaResource& resource, const UserSettings& user, const Platform& platform, ControllerModel& model,
                      TextMap& properties);
void resolve_security(const PravegaResource& resource, const UserSettings& user, const Platform& platform, SegmentStoreModel& model,
                      TextMap& properties);

// What cert-manager is asked for; nothing without an issuer. The Services must be decided.
void resolve_certificate(const PravegaResource& resource, const Platform& platform, ControllerModel& model);
void resolve_certificate(const PravegaResource& resource, const Platform& platform, SegmentStoreModel& model);
// Its parts, which the certificates of the other kinds are made of too: one without names, and a Service under all its names,
// from the short one to the full one. Without a namespace only the short one is known.
[[nodiscard]] CertificateModel certificate_for(const Platform& platform, const std::string& secret);
void add_service_names(const std::string& service, const std::string& namespace_, const Platform& platform,
                       std::vector<std::string>& names);
[[nodiscard]] bool controller_has_tls(const PravegaClusterSpec& spec);
[[nodiscard]] bool segment_store_has_tls(const PravegaClusterSpec& spec);

// Properties whose values are in Secrets; those of the list come behind the ones that are there.
void add_secret_properties(std::vector<SecretProperty> properties, WorkloadModel& workload);

// hardened_users.cc. The servers' user is nullptr if their credentials are in segmentStoreTokenSecret.
[[nodiscard]] const PravegaUser* server_user(const PravegaClusterSpec& spec);
// Adds the users and the mount of passwordAuthSecret. Returns the path of the password file, or an empty text if there are neither.
[[nodiscard]] std::string resolve_users(const PravegaResource& resource, ControllerModel& model);
// Completes that mount, after mount_only_used_keys has chosen its keys.
void follow_password_file(std::vector<SecretMount>& mounts);
// Mounts the Secret from which a server gets its token for the controllers.
void follow_server_login(const PravegaResource& resource, const std::vector<SecretProperty>& secrets, std::vector<SecretMount>& mounts);

// Secrets among the variables of a container, which then come from inline_secrets().
void take_secret_variables(const PravegaResource& resource, TextMap& variables, WorkloadModel& workload);

// A Secret of what the user wrote inline; nullopt when there is nothing of the kind.
[[nodiscard]] std::optional<ConfigModel> inline_secrets(const PravegaResource& resource, const Platform& platform);

// S3, Azure and Google storage: properties, and credentials through the argument file.
void resolve_object_store(const PravegaResource& resource, SegmentStoreModel& model, TextMap& properties);

// The long-term storage: what the servers are told, and the objects that are made for it.
void resolve_long_term_storage(const PravegaResource& resource, const Platform& platform, SegmentStoreModel& model);

}  // namespace pvg::hardened

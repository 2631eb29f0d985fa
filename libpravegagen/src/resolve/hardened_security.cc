// Certificates and authentication in hardened mode. The files and their places are those of the operators' documentation;
// values of Secrets reach the JVM through an argument file that an init container writes into memory.
#include <algorithm>
#include <utility>

#include "catalog/properties.h"
#include "model/scripts.h"
#include "resolve/hardened_pravega.h"
#include "resolve/pod_parts.h"
#include "resources/object_names.h"
#include "resources/spec_access.h"
#include "text/trim.h"

namespace pvg::hardened {

namespace {

constexpr std::string_view kTlsPath = "/etc/secret-volume";
constexpr std::string_view kAuthority = "ca-cert";
constexpr std::string_view kArgumentPath = "/etc/pravega-secrets";
constexpr std::string_view kArgumentFile = "/etc/pravega-secrets/jvm.args";
// The keys of the token Secrets, and where the operators' documentation (doc/auth.md) keeps the same in lines of a file.
constexpr std::string_view kSigningKey = "delegationToken.signingKey.basis";
constexpr std::string_view kClientMethod = "pravega.client.auth.method";
constexpr std::string_view kClientToken = "pravega.client.auth.token";
constexpr std::string_view kClientDynamic = "pravega.client.auth.loadDynamic";
constexpr std::string_view kControllerLines = "controllerauthdata.txt";
constexpr std::string_view kSegmentStoreLines = "segmentstoreauthdata.txt";
constexpr std::string_view kClientLine = "controller.connect.auth.params";  // METHOD;TOKEN;DYNAMIC

const PravegaStaticTls& tls_of(const PravegaClusterSpec& spec) { return value_or_empty(value_or_empty(spec.tls).static_tls); }

const std::string& segment_store_secret(const PravegaClusterSpec& spec) { return value_or_empty(tls_of(spec).segment_store_secret); }

bool authenticates(const PravegaClusterSpec& spec) { return value_or_empty(value_or_empty(spec.authentication).enabled); }

// What the trust store is called in the Secret of a certificate.
SecretFile authority(const Platform& platform) {
  return {platform.uses_cert_manager ? "ca.crt" : std::string(kAuthority), std::string(kAuthority)};
}

// A server's own certificate. A Secret of the user's holds the files as the image wants them; cert-manager's has names of its own,
// and the password is elsewhere.
SecretMount certificate_mount(const Platform& platform, const std::string& secret, const std::string& server) {
  SecretMount mount{"tls-secret", secret, std::string(kTlsPath)};
  if (!platform.uses_cert_manager) return mount;
  mount.files = {{"tls.crt", server + ".pem"}, {"tls.key", server + ".key.pem"}, authority(platform), {"keystore.jks", server + ".jks"}};
  mount.second_secret = platform.key_store_secret;
  mount.second_files = {{platform.key_store_key, "password"}};
  return mount;
}

std::string tls_file(std::string_view name) { return std::string(kTlsPath) + "/" + std::string(name); }

// What the user writes wins.
void offer(TextMap& properties, std::string_view key, std::string value) { properties.emplace(key, std::move(value)); }

// Values of secret properties that the user wrote inline, taken out of what goes into the ConfigMap.
std::vector<SecretProperty> take_inline_secrets(const PravegaResource& resource, PropertyReader server, TextMap& properties) {
  std::vector<SecretProperty> out;
  for (auto it = properties.begin(); it != properties.end();) {
    if (!is_inline_secret(it->first, it->second)) {
      ++it;
      continue;
    }
    const FoundProperty found = find_property(Product::pravega, it->first);
    if (!found || found.property->reader == server || found.property->reader == PropertyReader::both) {
      out.push_back({it->first, names::inline_secrets(resource.name), it->first});
    }
    it = properties.erase(it);
  }
  return out;
}

void offer(std::vector<SecretProperty>& secrets, SecretProperty property) {
  const auto given =
      std::find_if(secrets.begin(), secrets.end(), [&](const SecretProperty& one) { return one.property == property.property; });
  if (given == secrets.end()) secrets.push_back(std::move(property));
}

SecretProperty signing_key(std::string_view property, const std::string& secret, std::string_view lines) {
  return {std::string(property), secret, std::string(kSigningKey), "", {std::string(lines), std::string(kSigningKey)}};
}

// The JVM reads the argument file with the values of Secrets after JAVA_TOOL_OPTIONS, and before all other options.
bool overrides_secret(const UserSettings& user, std::string_view key) {
  const UserSettings::Setting* own = user.property(key);
  return own != nullptr && own->origin.key != "JAVA_TOOL_OPTIONS";
}

// Offers the credentials for connections to a controller. Segment stores need them to scale streams, and controllers to write watermarks.
void offer_client(const PravegaClusterSpec& spec, const UserSettings& settings, std::vector<SecretProperty>& secrets) {
  if (const PravegaUser* user = server_user(spec)) {
    SecretProperty token{std::string(kClientToken), value_or_empty(user->password_secret), value_or_empty(user->password_key)};
    token.user = value_or_empty(user->name);
    if (!overrides_secret(settings, kClientMethod)) offer(secrets, {std::string(kClientMethod), "", "", "Basic"});
    offer(secrets, std::move(token));
    return;
  }
  const std::string& secret = value_or_empty(value_or_empty(spec.authentication).segment_store_token_secret);
  const bool has_plugin = has_segment_store_plugins(value_or_empty(spec.pravega));
  // Pravega ignores these variables if the method is also set as a system property.
  if (secret.empty() || (has_plugin && settings.variable("pravega_client_auth_method") != nullptr)) return;
  const auto from_secret = [&](std::string_view key, int field, bool is_optional) {
    if (overrides_secret(settings, key)) return;
    offer(
        secrets,
        {std::string(key), secret, std::string(key), "", {std::string(kSegmentStoreLines), std::string(kClientLine), field}, is_optional});
  };
  const bool is_dynamic = has_plugin || equal_ignoring_case(settings.text(kClientDynamic), "true");
  from_secret(kClientMethod, 1, false);
  from_secret(kClientToken, 2, is_dynamic);
  // Without a plugin, this setting would leave a server with no credentials at all.
  if (has_plugin) from_secret(kClientDynamic, 3, true);
}

void offer_influx(const PravegaClusterSpec& spec, std::string_view prefix, std::vector<SecretProperty>& secrets) {
  const std::string& secret = value_or_empty(value_or_empty(value_or_empty(spec.pravega).influx_db_secret).secret);
  if (secret.empty()) return;
  const std::string credentials = std::string(prefix) + "metrics.influxDB.connect.credentials.";
  offer(secrets, {credentials + "username", secret, "username"});
  offer(secrets, {credentials + "pwd", secret, "password"});
}

void add_controller_tls(const PravegaClusterSpec& spec, TextMap& properties) {
  if (!controller_has_tls(spec)) {
    // With TLS of its own it must not be told: its client for watermarks would then speak plain text to the controller.
    if (segment_store_has_tls(spec)) offer(properties, "controller.segmentstore.connect.channel.tls", "true");
    return;
  }
  offer(properties, "controller.security.tls.enable", "true");
  offer(properties, "controller.security.tls.server.certificate.location", tls_file("controller01.pem"));
  offer(properties, "controller.security.tls.server.privateKey.location", tls_file("controller01.key.pem"));
  offer(properties, "controller.security.tls.server.keyStore.location", tls_file("controller01.jks"));
  offer(properties, "controller.security.tls.server.keyStore.pwd.location", tls_file("password"));
  offer(properties, "controller.security.tls.trustStore.location", tls_file(kAuthority));
}

void add_segment_store_tls(const PravegaClusterSpec& spec, TextMap& properties) {
  if (segment_store_has_tls(spec)) {
    offer(properties, "pravegaservice.security.tls.enable", "true");
    offer(properties, "pravegaservice.security.tls.server.certificate.location", tls_file("segmentstore01.pem"));
    offer(properties, "pravegaservice.security.tls.server.privateKey.location", tls_file("segmentstore01.key.pem"));
    offer(properties, "pravegaservice.security.tls.server.keyStore.location", tls_file("segmentstore01.jks"));
    offer(properties, "pravegaservice.security.tls.server.keyStore.pwd.location", tls_file("password"));
    offer(properties, "pravegaservice.security.tls.certificate.autoReload.enable", "true");
  }
  if (!segment_store_has_tls(spec) && !controller_has_tls(spec)) return;
  offer(properties, "autoScale.controller.connect.security.tls.enable", "true");
  offer(properties, kTrustStoreOption, std::string(kDefaultTrustStore));
}

void append(std::vector<SecretProperty>& to, std::vector<SecretProperty> from) {
  for (SecretProperty& property : from) to.push_back(std::move(property));
}

}  // namespace

bool controller_has_tls(const PravegaClusterSpec& spec) { return !value_or_empty(tls_of(spec).controller_secret).empty(); }

bool segment_store_has_tls(const PravegaClusterSpec& spec) { return !segment_store_secret(spec).empty(); }

void add_secret_properties(std::vector<SecretProperty> properties, WorkloadModel& workload) {
  if (properties.empty()) return;
  if (!workload.secret_properties) {
    SecretPropertiesModel model;
    model.container = "secrets";
    model.volume = "secrets";
    model.mount_path = kArgumentPath;
    model.file = kArgumentFile;
    model.resources = resources({"50m", "500m", "64Mi"});
    workload.secret_properties = std::move(model);
  }
  SecretPropertiesModel& model = *workload.secret_properties;
  append(model.properties, std::move(properties));
  model.script = scripts::write_argument_file(model.properties, model.file);
}

void resolve_security(const PravegaResource& resource, const UserSettings& user, const Platform& platform, ControllerModel& model,
                      TextMap& properties) {
  const PravegaClusterSpec& spec = resource.spec;
  const PravegaAuthentication& authentication = value_or_empty(spec.authentication);
  std::vector<SecretProperty> secrets = take_inline_secrets(resource, PropertyReader::controller, properties);
  add_controller_tls(spec, properties);
  if (controller_has_tls(spec)) {
    model.secrets.push_back(certificate_mount(platform, *tls_of(spec).controller_secret, "controller01"));
  } else if (segment_store_has_tls(spec)) {
    // It then trusts what signed the segment stores' certificates.
    model.secrets.push_back({"tls-secret", segment_store_secret(spec), std::string(kTlsPath), {authority(platform)}});
    offer(properties, "controller.security.tls.trustStore.location", tls_file(kAuthority));
  }
  if (authenticates(spec)) {
    offer(properties, "controller.security.auth.enable", "true");
    if (std::string file = resolve_users(resource, model); !file.empty())
      offer(properties, "controller.security.pwdAuthHandler.accountsDb.location", std::move(file));
    const std::string& token = value_or_empty(authentication.controller_token_secret);
    if (!token.empty()) offer(secrets, signing_key("controller.security.auth.delegationToken.signingKey.basis", token, kControllerLines));
    offer_client(spec, user, secrets);
    follow_server_login(resource, secrets, model.secrets);
  }
  offer_influx(spec, "controller.", secrets);
  add_secret_properties(std::move(secrets), model.workload);
}

void resolve_security(const PravegaResource& resource, const UserSettings& user, const Platform& platform, SegmentStoreModel& model,
                      TextMap& properties) {
  const PravegaClusterSpec& spec = resource.spec;
  const PravegaStaticTls& tls = tls_of(spec);
  std::vector<SecretProperty> secrets = take_inline_secrets(resource, PropertyReader::segment_store, properties);
  add_segment_store_tls(spec, properties);
  if (segment_store_has_tls(spec)) {
    model.secrets_before_storage.push_back(certificate_mount(platform, segment_store_secret(spec), "segmentstore01"));
  } else if (controller_has_tls(spec)) {
    model.secrets_before_storage.push_back({"tls-secret", *tls.controller_secret, std::string(kTlsPath), {authority(platform)}});
  }
  if (!value_or_empty(tls.ca_bundle).empty()) {
    model.secrets_before_storage.push_back({"ca-bundle", *tls.ca_bundle, std::string(kTlsPath) + "/ca-bundle", {}});
  }
  if (authenticates(spec)) {
    offer(properties, "autoScale.controller.connect.security.auth.enable", "true");
    const std::string& token = value_or_empty(value_or_empty(spec.authentication).segment_store_token_secret);
    if (!token.empty()) offer(secrets, signing_key("autoScale.security.auth.token.signingKey.basis", token, kSegmentStoreLines));
    offer_client(spec, user, secrets);
    follow_server_login(resource, secrets, model.secrets_before_storage);
  }
  offer_influx(spec, "", secrets);
  add_secret_properties(std::move(secrets), model.workload);
}

void take_secret_variables(const PravegaResource& resource, TextMap& variables, WorkloadModel& workload) {
  Value& env = workload.pass_through.extra_env;
  for (auto it = variables.begin(); it != variables.end();) {
    if (!is_inline_secret(it->first, it->second)) {
      ++it;
      continue;
    }
    if (!env.is_list()) env = Value::list({});
    const Value key = Value::map({{"key", it->first}, {"name", names::inline_secrets(resource.name)}});
    env.push_back(Value::map({{"name", it->first}, {"valueFrom", Value::map({{"secretKeyRef", key}})}}));
    it = variables.erase(it);
  }
}

std::optional<ConfigModel> inline_secrets(const PravegaResource& resource, const Platform& platform) {
  TextMap data;
  const PravegaSpec& pravega = value_or_empty(resource.spec.pravega);
  const CustomStorage& custom = value_or_empty(value_or_empty(pravega.longterm_storage).custom);
  for (const std::optional<TextMap>* map : {&pravega.options, &custom.options, &custom.env}) {
    for (const auto& [key, value] : value_or_empty(*map)) {
      if (is_inline_secret(key, value)) data.set(key, value);
    }
  }
  if (data.empty()) return std::nullopt;
  return ConfigModel{names::inline_secrets(resource.name), instance_labels(App::pravega, "", resource.name, platform), std::move(data)};
}

}  // namespace pvg::hardened

// Rules about TLS: of Pravega, and under it.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "rules/rule_tools.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::rules {

namespace {

// Lines of zoo.cfg that spec.tls makes (resolve/hardened_tls.cc zookeeper_tls_lines), and the passwords, which come from the Secret.
constexpr std::array<std::string_view, 15> kDecidedLines = {"client.portUnification",
                                                            "portUnification",
                                                            "serverCnxnFactory",
                                                            "ssl.clientAuth",
                                                            "ssl.keyStore.location",
                                                            "ssl.keyStore.password",
                                                            "ssl.quorum.hostnameVerification",
                                                            "ssl.quorum.keyStore.location",
                                                            "ssl.quorum.keyStore.password",
                                                            "ssl.quorum.trustStore.location",
                                                            "ssl.quorum.trustStore.password",
                                                            "ssl.trustStore.location",
                                                            "ssl.trustStore.password",
                                                            "sslQuorum",
                                                            "sslQuorumReloadCertFiles"};

}  // namespace

// The operator mounts certificates; what switches TLS on are options.
void tls_switched_on(const PravegaResource& resource, DecodeContext& context) {
  const PravegaStaticTls& tls = value_or_empty(value_or_empty(resource.spec.tls).static_tls);
  const TextMap& options = options_of(resource);
  const auto check = [&](bool given, PathMaker path, std::string_view today, std::string_view before) {
    const bool enabled = option(options, today).value_or("") == "true" || option(options, before).value_or("") == "true";
    if (!given || enabled) return;
    context.warning(Code::tls_not_enabled, path(), "the certificate is mounted, but operator mode does not enable TLS automatically",
                    "add `" + std::string(today) + ": \"true\"` to spec.pravega.options");
  };
  check(is_set(tls.controller_secret), &field_path<&PravegaClusterSpec::tls, &PravegaTls::static_tls, &PravegaStaticTls::controller_secret>,
        "controller.security.tls.enable", "controller.auth.tlsEnabled");
  check(is_set(tls.segment_store_secret),
        &field_path<&PravegaClusterSpec::tls, &PravegaTls::static_tls, &PravegaStaticTls::segment_store_secret>,
        "pravegaservice.security.tls.enable", "pravegaservice.enableTls");
}

// The directory holds what the Secret holds, and file names have a case.
void certificate_files(const PravegaResource& resource, DecodeContext& context) {
  constexpr std::string_view kFolder = "/etc/secret-volume/";
  constexpr std::array<std::string_view, 8> kFiles = {"segmentstore01.pem",
                                                      "segmentstore01.key.pem",
                                                      "segmentstore01.jks",
                                                      "controller01.pem",
                                                      "controller01.key.pem",
                                                      "controller01.jks",
                                                      "ca-cert",
                                                      "password"};
  for (const auto& [key, value] : options_of(resource)) {
    if (!value.starts_with(kFolder)) continue;
    const std::string_view file = std::string_view(value).substr(kFolder.size());
    for (const std::string_view known : kFiles) {
      if (file == known || !equal_ignoring_case(file, known)) continue;
      context.warning(
          Code::misplaced_value, pravega_options_path() / key,
          "this file name differs only in letter case from the usual Secret key " + quoted(known) + ", so the file might not be found",
          set_hint(key, std::string(kFolder) + std::string(known)) + " if your Secret uses that key");
    }
  }
}

// Hardened mode switches TLS on where a certificate is named, and gives the segment stores a tls:// address of the controller.
void tls_switched_off(const PravegaResource& resource, DecodeContext& context) {
  const PravegaStaticTls& tls = value_or_empty(value_or_empty(resource.spec.tls).static_tls);
  const auto check = [&](const std::optional<std::string>& secret, std::string_view today, std::string_view former, std::string_view file,
                         std::string_view former_file) {
    const Named enabled = named(options_of(resource), today, former);
    const bool has_certificate = !value_or_empty(secret).empty();
    if (!enabled.value || is_true(enabled.value) == has_certificate) return;
    if (has_certificate) {
      context.error(
          Code::tls_not_enabled, pravega_options_path() / enabled.name,
          "this option disables TLS on the server, but in-cluster clients still use TLS because spec.tls.static sets a certificate",
          "remove this option, or remove the certificate from spec.tls.static");
    } else if (!named(options_of(resource), file, former_file).value) {
      context.error(Code::tls_not_enabled, pravega_options_path() / enabled.name,
                    "this option enables TLS, but no certificate is set, so the server would not start",
                    "remove this option; to enable TLS, set controllerSecret and segmentStoreSecret in spec.tls.static");
    } else {
      context.warning(Code::tls_not_enabled, pravega_options_path() / enabled.name,
                      "this option enables TLS, but spec.tls.static sets no certificate, so in-cluster clients are still configured with a "
                      "plaintext tcp:// address",
                      "remove this option; to enable TLS, set controllerSecret and segmentStoreSecret in spec.tls.static");
    }
  };
  check(tls.controller_secret, "controller.security.tls.enable", "controller.auth.tlsEnabled",
        "controller.security.tls.server.certificate.location", "controller.auth.tlsCertFile");
  check(tls.segment_store_secret, "pravegaservice.security.tls.enable", "pravegaservice.enableTls",
        "pravegaservice.security.tls.server.certificate.location", "pravegaservice.certFile");
  // Pravega's ClientConfig takes both from the controller's address; the auto-scaler cannot be told otherwise.
  constexpr std::string_view kChannel = "controller.segmentstore.connect.channel.tls";
  if (!is_set(tls.controller_secret) || is_set(tls.segment_store_secret) || option(options_of(resource), kChannel)) return;
  context.error(
      Code::tls_not_enabled, field_path<&PravegaClusterSpec::tls, &PravegaTls::static_tls, &PravegaStaticTls::controller_secret>(),
      "the segment stores also need a certificate, because a client that uses TLS for the controllers uses it for the segment stores too",
      "also set spec.tls.static.segmentStoreSecret");
}

// add_certs_into_truststore (docker/pravega/scripts/common.sh) is called for ECS alone, and writes to the JVM's own file, which is root's.
void authorities(const PravegaResource& resource, DecodeContext& context) {
  const PravegaStaticTls& tls = value_or_empty(value_or_empty(resource.spec.tls).static_tls);
  if (!is_set(tls.ca_bundle)) return;
  context.warning(
      Code::ignored_value, field_path<&PravegaClusterSpec::tls, &PravegaTls::static_tls, &PravegaStaticTls::ca_bundle>(),
      "the JVM trusts this CA bundle only if long-term storage is ECS and the container runs as root with a writable root file system",
      "remove this field. Mount a Secret that contains a Java truststore with spec.pravega.segmentStoreSecret. Then add "
      "-Djavax.net.ssl.trustStore=PATH_TO_TRUSTSTORE to spec.pravega.segmentStoreJVMOptions");
}

void decided_lines(const ZookeeperResource& resource, DecodeContext& context) {
  if (!resource.spec.tls) return;
  for (const auto& [key, value] : value_or_empty(value_or_empty(resource.spec.config).additional_config)) {
    if (std::find(kDecidedLines.begin(), kDecidedLines.end(), key) == kDecidedLines.end()) continue;
    context.error(Code::forbidden_property,
                  field_path<&ZookeeperClusterSpec::config, &ZookeeperConfig::additional_config>() / std::string_view(key),
                  "this setting is generated from spec.tls and cannot be overridden",
                  "remove this option, or remove spec.tls and configure all TLS settings in additionalConfig");
  }
}

void decided_options(const BookkeeperResource& resource, DecodeContext& context) {
  if (!resource.spec.tls) return;
  const TextMap& options = value_or_empty(resource.spec.options);
  const FieldPath path = field_path<&BookkeeperClusterSpec::options>();
  constexpr std::string_view kFactory = "tlsProviderFactoryClass";
  if (option(options, kFactory)) {
    context.error(Code::forbidden_property, path / kFactory, "this option is generated from spec.tls and cannot be overridden",
                  "remove this option");
  }
  constexpr std::string_view kClients = "tlsClientAuthentication";
  if (is_true(option(options, kClients))) {
    context.error(Code::forbidden_property, path / kClients,
                  "segment stores present no client certificate, so every bookie would reject their connections", "remove this option");
  }
}

}  // namespace pvg::rules

// Rules about TLS: of Pravega, and under it.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "rules/rule_tools.h"
#include "settings/container.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::rules {

// The operator mounts certificates; what switches TLS on are options.
void tls_switched_on(const PravegaResource& resource, DecodeContext& context) {
  const PravegaStaticTls& tls = value_or_empty(value_or_empty(resource.spec.tls).static_tls);
  const auto check = [&](bool given, PathMaker path, Component server, std::string_view today) {
    if (!given || UserSettings(resource, server).is_enabled(today)) return;
    context.warning(Code::tls_not_enabled, path(), "the certificate is mounted, but operator mode does not enable TLS automatically",
                    "add `" + std::string(today) + ": \"true\"` to spec.pravega.options");
  };
  check(is_set(tls.controller_secret), &field_path<&PravegaClusterSpec::tls, &PravegaTls::static_tls, &PravegaStaticTls::controller_secret>,
        Component::controller, "controller.security.tls.enable");
  check(is_set(tls.segment_store_secret),
        &field_path<&PravegaClusterSpec::tls, &PravegaTls::static_tls, &PravegaStaticTls::segment_store_secret>, Component::segment_store,
        "pravegaservice.security.tls.enable");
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

void segment_store_certificate(const PravegaResource& resource, DecodeContext& context) {
  const PravegaStaticTls& tls = value_or_empty(value_or_empty(resource.spec.tls).static_tls);
  // Pravega's ClientConfig takes both from the controller's address; the auto-scaler cannot be told otherwise.
  constexpr std::string_view kChannel = "controller.segmentstore.connect.channel.tls";
  if (!is_set(tls.controller_secret) || is_set(tls.segment_store_secret)) return;
  // Pravega's BooleanUtils reads these words as false. With any other value, the controller uses TLS.
  const UserSettings controller(resource, Component::controller);
  const auto is_channel = [&](std::string_view word) { return equal_ignoring_case(trim(controller.text(kChannel)), word); };
  if (is_channel("false") || is_channel("no") || is_channel("n")) return;
  if (UserSettings(resource, Component::segment_store).is_enabled("pravegaservice.security.tls.enable")) return;
  context.error(
      Code::tls_not_enabled, field_path<&PravegaClusterSpec::tls, &PravegaTls::static_tls, &PravegaStaticTls::controller_secret>(),
      "the segment stores also need a certificate, because a client that uses TLS for the controllers uses it for the segment stores too",
      "also set spec.tls.static.segmentStoreSecret");
}

// The streams Job mounts the volume from which the segment stores read their CA, but it does not run their init containers.
void streams_trust_store(const PravegaResource& resource, DecodeContext& context) {
  const PravegaStaticTls& tls = value_or_empty(value_or_empty(resource.spec.tls).static_tls);
  if (!is_set(tls.controller_secret) || value_or_empty(resource.spec.scopes).empty()) return;
  const UserSettings user(resource, Component::segment_store);
  const UserSettings::Setting* path = user.overriding(kTrustStoreOption, kDefaultTrustStore);
  if (path == nullptr) return;
  const std::string volume = effective::Mounts(user.server_container()).at_path(path->value).name;
  const bool is_private = std::ranges::any_of(items(at(user.pod_spec(), "volumes")), [&](const Value& one) {
    return one.text_at("name") == volume && (one.find("emptyDir") != nullptr || one.find("ephemeral") != nullptr);
  });
  if (path->known && !is_private) return;
  context.error(Code::tls_not_enabled, field_path<&PravegaClusterSpec::scopes>(),
                concat({"the streams Job cannot read the CA that the segment stores trust, because ", kTrustStoreOption,
                        is_private ? " is in a volume that only their own pods fill" : " is known only when they start"}),
                "mount the CA from a Secret or a ConfigMap, and set that option to the path of the file");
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

}  // namespace pvg::rules

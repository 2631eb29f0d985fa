// Rules about connections: the address that a segment store advertises, its credentials, and the users that the controllers accept.
#include <algorithm>
#include <utility>

#include "effective/server_checks.h"
#include "model/logins.h"
#include "resources/object_names.h"
#include "rules/rule_tools.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg::effective {

namespace {

// Returns an empty text if the address depends on more than the name and the namespace of the pod.
std::string address_of_pod(const Setting& address, const kube::ObjectMeta& set, std::int32_t ordinal) {
  if (address.known) return address.value;
  std::string out = address.reference;
  for (const auto& [field, value] : {std::pair<std::string_view, std::string>("$(field/metadata.name)", names::pod(set.name, ordinal)),
                                     {"$(field/metadata.namespace)", set.namespace_}}) {
    if (const std::size_t start = out.find(field); start != std::string::npos && !value.empty()) out.replace(start, field.size(), value);
  }
  return out.find_first_of("$/") == std::string::npos ? out : "";
}

std::string wildcard_for(const std::string& host) {
  const std::size_t dot = host.find('.');
  return dot == std::string::npos ? host : "*" + host.substr(dot);
}

bool is_certified(const std::string& host, const Value& certificate) {
  return std::ranges::any_of(items(at(certificate, {"spec", "dnsNames"})), [&](const Value& name) {
    return name.is_string() && (equal_ignoring_case(name.string(), host) || equal_ignoring_case(name.string(), wildcard_for(host)));
  });
}

// With node ports, the NetworkPolicies allow every outgoing connection of the controllers and segment stores.
bool has_node_ports(const CheckedServer& server) {
  const PravegaClusterSpec& spec = std::ranges::find(server.run.program.pravega, server.workload.origin, &PravegaResource::document)->spec;
  return value_or_empty(value_or_empty(spec.external_access).enabled) && rules::has_node_ports(spec);
}

}  // namespace

void check_published_address(const CheckedServer& server, const Value& certificate, bool has_policy) {
  const Setting* address = server.config.property("pravegaservice.service.published.host.nameOrIp");
  const auto* set = std::get_if<kube::StatefulSet>(&server.workload.object);
  if (address == nullptr || set == nullptr || server.config.external_access || address->secret) return;
  const Cause cause = server.cause_of_property(*address);
  const std::int32_t replicas = set->replicas.value_or(2);  // An autoscaler can add a second pod.
  const std::string first = address_of_pod(*address, set->metadata, 0);
  const std::string last = address_of_pod(*address, set->metadata, std::max(replicas - 1, 0));
  if (!cause || first.empty()) return;
  const Setting* port = server.config.property("pravegaservice.service.published.port");
  if (replicas > 1 && first == last && (port == nullptr || port->known)) {
    report(
        server.run, cause, set->replicas && server.config.unread.empty() ? server.harm() : Severity::warning, Code::shared_place,
        "all segment stores advertise the same host and port, so clients would connect to the wrong one",
        "give each pod its own name instead, with the variable PUBLISHED_ADDRESS and a value such as \"$(POD_NAME).streams.example.com\"");
  } else if (!certificate.is_null() && (!is_certified(first, certificate) || !is_certified(last, certificate))) {
    report(server.run, cause, Severity::warning, Code::missing_setting,
           "the segment stores' Certificate does not contain this address, so clients and controllers would reject it",
           "add " + quoted(first == last ? first : wildcard_for(first)) + " to spec.tls.dnsNames.segmentStore");
  } else if (has_policy && first.find(set->service_name) == std::string::npos && !has_node_ports(server)) {
    report(
        server.run, cause, Severity::warning, Code::external_access_note,
        "controllers and segment stores also connect to this address, but their NetworkPolicies allow only direct connections to the pods",
        "if the address belongs to a gateway, allow that traffic in your own NetworkPolicy; then waive this warning");
  }
}

void check_credentials_plugin(const CheckedServer& server) {
  const ServerConfig& config = server.config;
  const Setting* property = config.property("pravega.client.auth.loadDynamic");
  const Setting* dynamic = property != nullptr ? property : config.variable("pravega_client_auth_loadDynamic");
  if (!config.authentication || dynamic == nullptr || !equal_ignoring_case(dynamic->value, "true")) return;
  const auto has_plugins = [](const Value& mount) { return mount.text_at("mountPath").starts_with("/opt/pravega/plugin"); };
  const Cause cause = property != nullptr ? server.cause_of_property(*property) : server.cause_of_variable(*dynamic);
  if (!cause || std::ranges::any_of(items(at(*config.container, "volumeMounts")), has_plugins)) return;
  report(server.run, cause, Severity::warning, Code::missing_setting,
         "the segment stores have no credentials plugin unless their image contains one, so they cannot authenticate and streams do not "
         "scale automatically",
         server.is_hardened()
             ? "set `spec.pravega.plugins.segmentStores: true`"
             : "add the plugin to /opt/pravega/pluginlib in the image, or use hardened mode with spec.pravega.plugins.segmentStores");
}

void check_password_file(const CheckedServer& server) {
  const Setting* location = server.config.property("controller.security.pwdAuthHandler.accountsDb.location");
  const auto has_file = [](const Value& mount) { return mount.text_at("mountPath") == logins::kFilePathWithUsers; };
  const auto has_users = [](const Value& mount) { return mount.text_at("name") == logins::kPasswordsVolume; };
  if (location == nullptr || location->value == concat({logins::kFilePathWithUsers, "/", logins::kFileKey})) return;
  const Cause cause = server.cause_of_property(*location);
  const Value::List& mounts = items(at(*server.config.container, "volumeMounts"));
  if (!cause || std::ranges::none_of(mounts, has_file) || std::ranges::none_of(mounts, has_users)) return;
  report(server.run, cause, server.harm(), Code::authentication_options,
         "the controllers would read this password file, and ignore spec.authentication.passwordAuthSecret",
         "remove this setting, and store the file in the key userdata.txt of that Secret");
}

}  // namespace pvg::effective

// Rules about ports and Services, above all those that are reached from outside.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "resources/object_names.h"
#include "resources/ports.h"
#include "rules/rule_tools.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::rules {

namespace {

// A type and the field that it comes from: getControllerServiceType, getSSServiceType.
struct ServiceType {
  std::string type;
  PathMaker path;
};

ServiceType service_type(const std::optional<std::string>& own, PathMaker own_path, const ExternalAccess& access) {
  if (is_set(own)) return {*own, own_path};
  return {is_set(access.type) ? *access.type : "LoadBalancer", &field_path<&PravegaClusterSpec::external_access, &ExternalAccess::type>};
}

}  // namespace

// ExternalAccess.withDefaults.
void disabled_external_access(const PravegaResource& resource, DecodeContext& context) {
  const ExternalAccess& access = value_or_empty(resource.spec.external_access);
  if (access.enabled.value_or(false)) return;
  const PravegaSpec& pravega = pravega_of(resource);
  const std::string message = "has no effect while externalAccess is not enabled";
  const std::string dropped = "is dropped while externalAccess is not enabled";
  if (is_set(access.type)) ignored(context, field_path<&PravegaClusterSpec::external_access, &ExternalAccess::type>(), dropped);
  if (is_set(access.domain_name)) {
    ignored(context, field_path<&PravegaClusterSpec::external_access, &ExternalAccess::domain_name>(), dropped);
  }
  if (is_set(pravega.controller_ext_service_type)) {
    ignored(context, pravega_path<&PravegaSpec::controller_ext_service_type>(), message);
  }
  if (is_set(pravega.segment_store_ext_service_type)) {
    ignored(context, pravega_path<&PravegaSpec::segment_store_ext_service_type>(), message);
  }
  if (is_set(pravega.segment_store_load_balancer_ip)) {
    ignored(context, pravega_path<&PravegaSpec::segment_store_load_balancer_ip>(), message);
  }
  if (!value_or_empty(pravega.controller_svc_annotations).empty()) {
    ignored(context, pravega_path<&PravegaSpec::controller_svc_annotations>(), message);
  }
  if (!value_or_empty(pravega.segment_store_svc_annotations).empty()) {
    ignored(context, pravega_path<&PravegaSpec::segment_store_svc_annotations>(), message);
  }
}

// The API server takes no other types, and externalTrafficPolicy, which the generator always writes, with those two
// alone.
void service_types(const PravegaResource& resource, DecodeContext& context) {
  const ExternalAccess& access = value_or_empty(resource.spec.external_access);
  if (!access.enabled.value_or(false)) return;
  const PravegaSpec& pravega = pravega_of(resource);
  const ServiceType controller =
      service_type(pravega.controller_ext_service_type, &pravega_path<&PravegaSpec::controller_ext_service_type>, access);
  const ServiceType segment_store =
      service_type(pravega.segment_store_ext_service_type, &pravega_path<&PravegaSpec::segment_store_ext_service_type>, access);
  const auto is_external = [](const std::string& type) { return type == "LoadBalancer" || type == "NodePort"; };
  const bool same_place = controller.path == segment_store.path;
  if (!is_external(segment_store.type)) {
    context.error(Code::bad_service_type, segment_store.path(),
                  "the segment stores' Services must be LoadBalancer or NodePort, not " + quoted(segment_store.type));
  }
  if (!is_external(controller.type) && controller.type != "ClusterIP" && !same_place) {
    context.error(Code::bad_service_type, controller.path(),
                  "the controller's Service must be LoadBalancer, NodePort or ClusterIP, not " + quoted(controller.type));
  }
}

// Segment stores look their own Service up when they start, and exit when they may not.
void external_access_account(const PravegaResource& resource, DecodeContext& context) {
  const ExternalAccess& access = value_or_empty(resource.spec.external_access);
  const PravegaSpec& pravega = pravega_of(resource);
  if (!access.enabled.value_or(false) || is_set(pravega.segment_store_service_account_name)) return;
  context.warning(Code::missing_permission, pravega_path<&PravegaSpec::segment_store_service_account_name>(),
                  "with external access segment stores read the API: their account must be allowed to get pods and "
                  "services, for NodePort nodes too",
                  "name a service account with these permissions");
}

// MakeSegmentStoreExternalServices.
void traffic_policy(const PravegaResource& resource, DecodeContext& context) {
  const std::string& policy = value_or_empty(pravega_of(resource).segment_store_external_traffic_policy);
  if (policy.empty() || equal_ignoring_case(policy, "Cluster") || equal_ignoring_case(policy, "Local")) return;
  context.warning(Code::replaced_value, pravega_path<&PravegaSpec::segment_store_external_traffic_policy>(),
                  quoted(policy) + " is taken for Local", "write Cluster or Local");
}

// MakeSegmentStoreHeadlessService and others: what is no number becomes 0, which the API server refuses.
void listener_port(const PravegaResource& resource, DecodeContext& context) {
  if (segment_store_port(options_of(resource))) return;
  context.error(Code::bad_port, pravega_path<&PravegaSpec::options>() / kSegmentStorePortOption, "not a whole number from 1 to 65535");
}

void external_access(const PravegaResource& resource, DecodeContext& context) {
  const ExternalAccess& access = value_or_empty(resource.spec.external_access);
  if (!value_or_empty(access.enabled)) return;
  const bool node_port = has_node_ports(resource.spec);
  const FieldPath path = field_path<&PravegaClusterSpec::external_access>();
  if (resource.namespace_.empty()) {
    context.error(Code::no_namespace, {"metadata", "namespace"},
                  "external access needs a namespace: the permission of the segment stores names their account with it",
                  "give metadata.namespace or --namespace");
  }
  const bool is_named = value_or_empty(pravega_of(resource).segment_store_svc_annotations).contains(names::kExternalDnsAnnotation);
  if (node_port && (is_set(access.domain_name) || is_named)) {
    context.error(Code::node_port_with_domain,
                  is_named ? pravega_path<&PravegaSpec::segment_store_svc_annotations>() / names::kExternalDnsAnnotation
                           : path / row<&ExternalAccess::domain_name>().name,
                  "with NodePort a segment store that is given a DNS name waits for a load balancer for ever",
                  "leave the domain out, or use LoadBalancer");
  } else if (node_port) {
    context.warning(Code::external_access_note, path / row<&ExternalAccess::type>().name,
                    "with NodePort each segment store publishes the external address of its node, so every node needs one "
                    "(ExternalIP)");
  }
}

void reserved_ports(const PravegaResource& resource, DecodeContext& context) {
  if (!resource.spec.reserved_ports) return;
  const FieldPath path = field_path<&PravegaClusterSpec::reserved_ports>();
  const TextList& ports = *resource.spec.reserved_ports;
  for (std::size_t i = 0; i < ports.size(); ++i) {
    if (parse_port(ports[i])) continue;
    context.error(Code::bad_port, path / i, "'" + ports[i] + "' is no port", "write a number from 1 to 65535");
  }
  const bool enabled = value_or_empty(value_or_empty(resource.spec.external_access).enabled);
  if (enabled && is_set(pravega_of(resource).segment_store_load_balancer_ip)) return;
  context.warning(Code::ignored_value, path, "only segment stores that share an address have ports to choose",
                  "give segmentStoreLoadBalancerIP, or leave this out");
}

// The Services have the five known ports and no others.
void unknown_ports(const ZookeeperResource& resource, DecodeContext& context) {
  constexpr std::array<std::string_view, 5> kKnown = {"client", "quorum", "leader-election", "metrics", "admin-server"};
  const std::optional<Value>& ports = resource.spec.ports;
  if (!ports || !ports->is_list()) return;
  for (std::size_t i = 0; i < ports->items().size(); ++i) {
    const std::string_view name = ports->items()[i].text_at("name");
    if (std::find(kKnown.begin(), kKnown.end(), name) != kKnown.end()) continue;
    const std::string_view near = nearest(name, {kKnown.begin(), kKnown.end()});
    context.warning(Code::ignored_value, field_path<&ZookeeperClusterSpec::ports>() / i,
                    "the port is opened on the pod, but no Service that is made has it",
                    near.empty() ? std::string() : "did you mean " + quoted(near) + "?");
  }
}

// A field of the Service that is not in the API of the operator cannot be set by an annotation of its name.
void not_ready_addresses(const ZookeeperResource& resource, DecodeContext& context) {
  for (const auto& [key, value] : value_or_empty(value_or_empty(resource.spec.headless_service).annotations)) {
    if (key.find("publishNotReadyAddresses") == std::string::npos) continue;
    context.warning(Code::misplaced_value,
                    field_path<&ZookeeperClusterSpec::headless_service, &ZookeeperHeadlessService::annotations>() / key,
                    "publishNotReadyAddresses is a field of the Service, which cannot be set; as an annotation it has no effect");
  }
}

// Neither the servers nor the admin server ask who a client is.
void open_to_outside(const ZookeeperResource& resource, DecodeContext& context) {
  const auto warn = [&](PathMaker path, const char* what) {
    context.warning(Code::external_access_note, path(),
                    std::string("whoever reaches ") + what + " can read and change everything in it, since it asks for no name",
                    "let a firewall or loadBalancerSourceRanges say who may");
  };
  const std::string& type = value_or_empty(value_or_empty(resource.spec.client_service).type);
  if (resource.spec.external_access) warn(&field_path<&ZookeeperClusterSpec::external_access>, "the ensemble");
  if (!type.empty() && type != "ClusterIP") {
    warn(&field_path<&ZookeeperClusterSpec::client_service, &ZookeeperClientService::type>, "the ensemble");
  }
  if (value_or_empty(value_or_empty(resource.spec.admin_server_service).external)) {
    warn(&field_path<&ZookeeperClusterSpec::admin_server_service, &ZookeeperAdminServerService::external>, "the admin server");
  }
}

}  // namespace pvg::rules

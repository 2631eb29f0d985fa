// Rules about ports and Services, above all those that are reached from outside.
#include <algorithm>
#include <array>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "resources/object_names.h"
#include "resources/ports.h"
#include "rules/network_peers.h"
#include "rules/rule_tools.h"
#include "schema/value_text.h"
#include "text/kubernetes_names.h"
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

template <auto Member>
FieldPath access_path() {
  return field_path<&PravegaClusterSpec::external_access, Member>();
}

// A hint must not expose a cluster more widely than the user intended.
std::string service_type_hint(const ServiceType& written, bool allows_cluster_ip) {
  const std::string type = lower_case(written.type);
  if (type.starts_with("nod")) return set_hint_at(written.path(), "NodePort");
  if (type.starts_with('l')) return set_hint_at(written.path(), "LoadBalancer");
  if (type.starts_with("cl"))
    return allows_cluster_ip ? set_hint_at(written.path(), "ClusterIP")
                             : "set `spec.externalAccess.enabled: false` for access only from inside the Kubernetes cluster";
  return set_hint_at(written.path(), "NodePort") + " (or LoadBalancer)";
}

std::optional<std::string> store_variable(const PravegaResource& resource, std::string_view name) {
  const UserSettings user(resource, Component::segment_store);
  if (const UserSettings::Setting* variable = user.variable(name)) return variable->known ? variable->value : variable->reference;
  return std::nullopt;
}

// The manual's recipe for nodes without an ExternalIP appends the index of the pod to PUBLISHED_PORT.
void check_published_ports(const PravegaResource& resource, const ExternalAccess& access, DecodeContext& context) {
  const std::string port = store_variable(resource, "PUBLISHED_PORT").value_or("");
  const std::size_t index = port.find("$(");
  if (index == 0 || index == std::string_view::npos) return;
  const std::int32_t first = value_or_empty(access.node_ports).segment_store.value_or(0);
  if (port.substr(0, index) + "0" == std::to_string(first) && pravega_of(resource).segment_store_replicas <= 10) return;
  context.warning(Code::wrong_reference, pravega_path<&PravegaSpec::segment_store_container_env>(),
                  "PUBLISHED_PORT does not match the node port of every segment store, so clients cannot reach all of them",
                  "use a nodePorts.segmentStore that ends in 0, its other digits in PUBLISHED_PORT, and at most ten segment stores");
}

}  // namespace

// ExternalAccess.withDefaults.
void disabled_external_access(const PravegaResource& resource, DecodeContext& context) {
  const ExternalAccess& access = value_or_empty(resource.spec.external_access);
  if (access.enabled.value_or(false)) return;
  const PravegaSpec& pravega = pravega_of(resource);
  const auto check = [&](bool is_written, PathMaker path) {
    if (!is_written) return;
    ignored(context, path(), "this field has no effect because spec.externalAccess.enabled is not true",
            access.enabled ? "remove this field" : "set `spec.externalAccess.enabled: true`, or remove this field");
  };
  check(is_set(access.type), &access_path<&ExternalAccess::type>);
  check(is_set(access.domain_name), &access_path<&ExternalAccess::domain_name>);
  check(access.node_ports.has_value(), &access_path<&ExternalAccess::node_ports>);
  check(access.load_balancer_source_ranges.has_value(), &access_path<&ExternalAccess::load_balancer_source_ranges>);
  check(is_set(access.load_balancer_class), &access_path<&ExternalAccess::load_balancer_class>);
  check(is_set(pravega.controller_ext_service_type), &pravega_path<&PravegaSpec::controller_ext_service_type>);
  check(is_set(pravega.segment_store_ext_service_type), &pravega_path<&PravegaSpec::segment_store_ext_service_type>);
  check(is_set(pravega.segment_store_load_balancer_ip), &pravega_path<&PravegaSpec::segment_store_load_balancer_ip>);
  check(equal_ignoring_case(value_or_empty(pravega.segment_store_external_traffic_policy), "Cluster"),
        &pravega_path<&PravegaSpec::segment_store_external_traffic_policy>);
  check(!value_or_empty(pravega.controller_svc_annotations).empty(), &pravega_path<&PravegaSpec::controller_svc_annotations>);
  check(!value_or_empty(pravega.segment_store_svc_annotations).empty(), &pravega_path<&PravegaSpec::segment_store_svc_annotations>);
}

void service_settings(const PravegaResource& resource, DecodeContext& context) {
  const ExternalAccess& access = value_or_empty(resource.spec.external_access);
  if (!value_or_empty(access.enabled)) return;
  const FieldPath ranges = access_path<&ExternalAccess::load_balancer_source_ranges>();
  const FieldPath class_name = access_path<&ExternalAccess::load_balancer_class>();
  check_address_ranges(value_or_empty(access.load_balancer_source_ranges), ranges, context);
  if (const auto problem = is_set(access.load_balancer_class) ? qualified_name_problem(*access.load_balancer_class) : std::nullopt) {
    context.error(Code::illegal_label, class_name, "the class " + *problem, "use a name such as service.k8s.aws/nlb");
  }
  const std::string controller = service_type(pravega_of(resource).controller_ext_service_type, nullptr, access).type;
  if (access.load_balancer_source_ranges && (controller == "NodePort" || has_node_ports(resource.spec))) {
    ignored(context, ranges, "source ranges do not restrict Services of type NodePort",
            "remove this field, and restrict the node ports with a firewall");
  }
  if (is_set(access.load_balancer_class) && controller != "LoadBalancer" && has_node_ports(resource.spec)) {
    ignored(context, class_name, "this field has no effect, because no Service has the type LoadBalancer");
  }
  if (controller == "ClusterIP" && access.node_ports && (access.node_ports->grpc || access.node_ports->rest)) {
    ignored(context, access_path<&ExternalAccess::node_ports>(),
            "grpc and rest have no effect, because the controllers' Service has the type ClusterIP", "remove these two ports");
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
                  "the segment store Service type must be LoadBalancer or NodePort, got " + quoted(segment_store.type),
                  service_type_hint(segment_store, false));
  }
  if (!is_external(controller.type) && controller.type != "ClusterIP" && !same_place) {
    context.error(Code::bad_service_type, controller.path(),
                  "the controller Service type must be LoadBalancer, NodePort or ClusterIP, got " + quoted(controller.type),
                  service_type_hint(controller, true));
  }
}

// Segment stores look their own Service up when they start, and exit when they may not.
void external_access_account(const PravegaResource& resource, DecodeContext& context) {
  const ExternalAccess& access = value_or_empty(resource.spec.external_access);
  const PravegaSpec& pravega = pravega_of(resource);
  if (!access.enabled.value_or(false) || is_set(pravega.segment_store_service_account_name)) return;
  context.warning(Code::missing_permission, pravega_path<&PravegaSpec::segment_store_service_account_name>(),
                  "with external access, the segment stores need RBAC permissions to get pods and services (and nodes, for NodePort); "
                  "without them they exit at startup",
                  "set this field to a ServiceAccount that has these permissions");
}

// MakeSegmentStoreExternalServices.
void traffic_policy(const PravegaResource& resource, DecodeContext& context) {
  const std::string& policy = value_or_empty(pravega_of(resource).segment_store_external_traffic_policy);
  if (policy.empty() || equal_ignoring_case(policy, "Cluster") || equal_ignoring_case(policy, "Local")) return;
  context.warning(Code::replaced_value, pravega_path<&PravegaSpec::segment_store_external_traffic_policy>(),
                  quoted(policy) + " is not Cluster or Local, so it is treated as Local",
                  "set `segmentStoreExternalTrafficPolicy: Local` (or Cluster)");
}

void shared_address(const PravegaResource& resource, DecodeContext& context) {
  const PravegaSpec& pravega = pravega_of(resource);
  const bool has_several = pravega.segment_store_replicas.value_or(context.mode() == Mode::hardened ? 3 : 1) > 1;
  if (!value_or_empty(resource.spec.external_access).enabled.value_or(false) || !is_set(pravega.segment_store_load_balancer_ip) ||
      !has_several)
    return;
  const std::string& policy = value_or_empty(pravega.segment_store_external_traffic_policy);
  const bool is_metallb = shares_metallb_address(pravega);
  const bool is_cluster = policy.empty() ? is_metallb && context.mode() == Mode::hardened : equal_ignoring_case(policy, "Cluster");
  if (is_cluster || (!policy.empty() && !is_metallb)) return;
  context.warning(
      Code::missing_setting, pravega_path<&PravegaSpec::segment_store_external_traffic_policy>(),
      "with the traffic policy Local, MetalLB gives the shared address to only one segment store",
      concat({"set `segmentStoreExternalTrafficPolicy: Cluster`", is_metallb ? "" : ", or Local if your load balancer supports that"}));
}

// MakeSegmentStoreHeadlessService and others: what is no number becomes 0, which the API server refuses.
void listener_port(const PravegaResource& resource, DecodeContext& context) {
  if (segment_store_port(options_of(resource))) return;
  context.error(Code::bad_port, pravega_path<&PravegaSpec::options>() / kSegmentStorePortOption, "must be an integer from 1 to 65535");
}

void external_access(const PravegaResource& resource, DecodeContext& context) {
  const ExternalAccess& access = value_or_empty(resource.spec.external_access);
  if (!value_or_empty(access.enabled)) return;
  const bool node_port = has_node_ports(resource.spec);
  const FieldPath path = field_path<&PravegaClusterSpec::external_access>();
  if (resource.namespace_.empty()) {
    context.error(
        Code::no_namespace, {"metadata", "namespace"},
        "external access requires a namespace, because the segment store's RBAC binding refers to its ServiceAccount by namespace",
        "set `metadata.namespace` or pass `--namespace`");
  }
  const bool is_named = value_or_empty(pravega_of(resource).segment_store_svc_annotations).contains(names::kExternalDnsAnnotation);
  if (node_port && (is_set(access.domain_name) || is_named)) {
    context.error(Code::node_port_with_domain,
                  is_named ? pravega_path<&PravegaSpec::segment_store_svc_annotations>() / names::kExternalDnsAnnotation
                           : path / row<&ExternalAccess::domain_name>().name,
                  "a DNS name cannot be used with NodePort: the segment stores would wait indefinitely for a load balancer",
                  "remove this field, or use the Service type LoadBalancer");
  } else if (node_port && store_variable(resource, "K8_EXTERNAL_ACCESS") == "") {
    check_published_ports(resource, access, context);  // The image's entry point then does not look up the address.
  }
}

void reserved_ports(const PravegaResource& resource, DecodeContext& context) {
  if (!resource.spec.reserved_ports) return;
  const FieldPath path = field_path<&PravegaClusterSpec::reserved_ports>();
  const TextList& ports = *resource.spec.reserved_ports;
  for (std::size_t i = 0; i < ports.size(); ++i) {
    if (parse_port(ports[i])) continue;
    context.error(Code::bad_port, path / i, "'" + ports[i] + "' is not a valid port", "use an integer from 1 to 65535");
  }
  const bool enabled = value_or_empty(value_or_empty(resource.spec.external_access).enabled);
  if (enabled && is_set(pravega_of(resource).segment_store_load_balancer_ip)) return;
  context.warning(Code::ignored_value, path,
                  "reserved ports have no effect unless external access is enabled and the segment stores share one load balancer IP",
                  "remove this field, or enable external access and set spec.pravega.segmentStoreLoadBalancerIP");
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
                    "no generated Service exposes this port; the Services expose only the ports named client, quorum, leader-election, "
                    "metrics and admin-server",
                    near.empty() ? std::string() : "did you mean the name " + quoted(near) + "?");
  }
}

// A field of the Service that is not in the API of the operator cannot be set by an annotation of its name.
void not_ready_addresses(const ZookeeperResource& resource, DecodeContext& context) {
  for (const auto& [key, value] : value_or_empty(value_or_empty(resource.spec.headless_service).annotations)) {
    if (key.find("publishNotReadyAddresses") == std::string::npos) continue;
    context.warning(Code::misplaced_value,
                    field_path<&ZookeeperClusterSpec::headless_service, &ZookeeperHeadlessService::annotations>() / key,
                    "this annotation has no effect: publishNotReadyAddresses is a field of the Service spec, not an annotation",
                    "remove this annotation");
  }
}

}  // namespace pvg::rules

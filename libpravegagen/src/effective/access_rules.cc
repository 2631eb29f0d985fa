#include "effective/access_rules.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "effective/default_clients.h"
#include "effective/exposure.h"
#include "effective/policies.h"
#include "graph/lint_text.h"
#include "resources/spec_access.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg::effective {

namespace {

struct AccessFinding {
  LintFinding lint;
  const Document* resource;
  FieldPath path;
  std::string hint;
};

// The reason why a port does not protect the data behind it, and the advice that follows the statement of a trusted network.
struct OpenPort {
  std::string problem;
  std::string_view advice;
};

bool is_client_port(const ServerConfig& server, std::int64_t port) {
  if (server.component == Component::segment_store) return port == server.integer("pravegaservice.service.listener.port");
  return port == server.integer("controller.service.rpc.listener.port") || port == server.integer("controller.service.rest.listener.port");
}

// Only the client ports of Pravega can authenticate. `server` is null if an overlay has replaced the server's container.
std::optional<OpenPort> open_port(const Exposure& exposure, const RenderedServer* server, bool exports_metrics) {
  if (server == nullptr || server->config.product != Product::pravega || !is_client_port(server->config, exposure.port)) {
    return OpenPort{concat({", and port ", std::to_string(exposure.port), " does not authenticate its clients"}),
                    "otherwise restrict the Service to trusted addresses, or remove it"};
  }
  const ServerConfig& config = server->config;
  if (config.authentication && config.tls) {
    const bool is_rest =
        config.component == Component::controller && exposure.port == config.integer("controller.service.rest.listener.port");
    if (!is_rest || !exports_metrics) return std::nullopt;
    return OpenPort{
        concat({", and port ", std::to_string(exposure.port),
                " serves the metrics without authentication, so anyone can read the names of all streams"}),
        "otherwise restrict the Service to trusted addresses, or remove that port, which spec.externalAccess.nodePorts.rest adds"};
  }
  if (config.authentication)
    return OpenPort{" without TLS, so passwords and events travel in plain text", "otherwise enable TLS in spec.tls.static"};
  if (config.tls) return OpenPort{" without authentication, so anyone can read and delete streams", "otherwise enable spec.authentication"};
  return OpenPort{" without authentication and TLS, so anyone can read and delete streams",
                  "otherwise enable spec.authentication and spec.tls.static, or list the trusted addresses in "
                  "spec.externalAccess.loadBalancerSourceRanges"};
}

// Returns the field that asks for the Service, or the name of the resource if an overlay does.
FieldPath exposing_field(const Exposure& exposure) {
  const Node& service = *exposure.service;
  std::string_view field = "externalAccess";
  if (service.component == Component::zookeeper && service.role == Role::service) field = "clientService";
  if (service.role == Role::admin_service) field = "adminServerService";
  const bool is_written = !at(exposure.workload->origin->root, {"spec", field}).is_null();
  return is_written ? FieldPath{"spec"} / field : FieldPath{"metadata", "name"};
}

// Operator mode and the v1alpha1 API lack the field trustedNetwork.
std::string open_service_hint(const OpenPort& open, const Document& resource, Mode mode) {
  constexpr std::string_view kCondition = "if only trusted clients can reach the Service, ";
  if (mode == Mode::hardened && resource.renames.empty()) return concat({kCondition, "set `spec.trustedNetwork: true`; ", open.advice});
  return concat({kCondition, "list `{check: L18, reason: trusted network}` in spec.lint.waivers of the RenderConfig"});
}

std::set<const Document*> trusted_resources(const Program& program) {
  std::set<const Document*> out;
  for_each_resource(program, [&](const auto& resource) {
    if (resource.spec.trusted_network.value_or(false)) out.insert(resource.document);
  });
  return out;
}

// The segment stores have one Service each, so a workload gets one finding for each port.
std::vector<AccessFinding> open_services(const AccessInput& input, const std::vector<Exposure>& exposures) {
  const std::set<const Document*> trusted = trusted_resources(input.program);
  std::set<std::pair<const Node*, std::int64_t>> reported;
  std::vector<AccessFinding> out;
  for (const Exposure& exposure : exposures) {
    const Node& workload = *exposure.workload;
    if (exposure.is_restricted || trusted.contains(workload.origin)) continue;
    const std::shared_ptr<const RenderedServer> server = input.servers.read(workload);
    const std::optional<OpenPort> open =
        open_port(exposure, server.get(), input.servers.settings(workload.origin, Component::controller).exports_prometheus);
    // The client ports of a controller share their settings.
    const bool is_client = server && server->config.product == Product::pravega && is_client_port(server->config, exposure.port);
    if (!open || !reported.emplace(&workload, is_client ? 0 : exposure.port).second) continue;
    std::string message = concat({node_title(*exposure.service), " exposes the ", row_of(workload.component).title,
                                  " outside the Kubernetes cluster", open->problem});
    out.push_back({{"L18", node_title(workload), "", std::move(message)},
                   workload.origin,
                   exposing_field(exposure),
                   open_service_hint(*open, *workload.origin, input.mode)});
  }
  return out;
}

std::vector<AccessFinding> unprotected_backends(const AccessInput& input) {
  std::set<const Document*> with_policy;
  for (const Node& node : input.graph.nodes) {
    if (node.role == Role::network_policy && !is_inactive_policy(node)) with_policy.insert(node.origin);
  }
  std::vector<AccessFinding> out;
  for (std::size_t i = 0; i < input.program.pravega.size(); ++i) {
    std::vector<std::string> open;
    const auto collect = [&](const auto* backend) {
      if (backend != nullptr && !with_policy.contains(backend->document)) open.push_back(resource_title(*backend->document));
    };
    collect(input.links.pravega[i].zookeeper);
    collect(input.links.pravega[i].bookkeeper);
    if (open.empty()) continue;
    const Document* resource = input.program.pravega[i].document;
    for (const Node* controllers : input.servers.workloads_of(resource, Component::controller)) {
      const std::shared_ptr<const RenderedServer> server = input.servers.read(*controllers);
      if (!server || !server->config.authentication) continue;
      std::string message = concat({"no NetworkPolicy is generated for ", join(open, " and "),
                                    ", so any pod can read and delete the data there without authentication"});
      out.push_back({{"L19", node_title(*controllers), "", std::move(message)},
                     resource,
                     {"spec", "authentication"},
                     "enable spec.networkPolicy in the RenderConfig; if you manage your own policies, waive the lint rule L19"});
    }
  }
  return out;
}

// The default policy would block external clients, and any wider one would open the streams to every pod. An overlay can also turn off
// the authentication of a cluster whose policies are already open.
void report_unlisted_clients(const AccessInput& input, const std::vector<Exposure>& exposures, Diagnostics& diagnostics) {
  const NetworkPolicyConfig& policies = value_or_empty(input.config.spec.network_policy);
  if (policies.clients || policies.enabled == false) return;
  for (const PravegaResource& resource : input.program.pravega) {
    if (requires_login(resource.document, input.servers)) continue;
    const auto is_own = [&](const Exposure& exposure) { return exposure.workload->origin == resource.document; };
    const auto has_own_default = [&](const Node& node) { return node.origin == resource.document && has_default_clients(node); };
    const auto exposure = std::ranges::find_if(exposures, is_own);
    const bool is_exposed = exposure != exposures.end();
    const bool states_login = value_or_empty(value_or_empty(resource.spec.authentication).enabled);
    if (!is_exposed && (!states_login || std::ranges::any_of(input.graph.nodes, has_own_default))) continue;
    diagnostics.add(diagnostic_at(
        *resource.document, Severity::error, Code::unlisted_clients,
        is_exposed ? exposing_field(*exposure) : FieldPath{"spec", "authentication"},
        is_exposed
            ? "external access without authentication requires a list of clients, because Pravega admits only its own namespace by default"
            : "an overlay turns off authentication, so any pod could read and delete the streams",
        "set spec.networkPolicy.clients in the RenderConfig, for example to `[{podSelector: {}}, {ipBlock: {cidr: 10.0.0.0/16}}]` with the "
        "addresses of your clients and nodes; or enable authentication"));
  }
}

// A leftover statement would silently permit the next external Service.
void report_unused_statements(const Program& program, const std::vector<Exposure>& exposures, Diagnostics& diagnostics) {
  for_each_resource(program, [&](const auto& resource) {
    const auto is_own = [&](const Exposure& exposure) { return exposure.workload->origin == resource.document; };
    if (!resource.spec.trusted_network.value_or(false) || std::ranges::any_of(exposures, is_own)) return;
    diagnostics.add(diagnostic_at(*resource.document, Severity::warning, Code::ignored_value, {"spec", "trustedNetwork"},
                                  "this field has no effect, because no Service exposes these servers outside the Kubernetes cluster",
                                  "remove this field"));
  });
}

}  // namespace

void check_access(const AccessInput& input, Diagnostics& diagnostics) {
  const auto report_all = [&](const std::vector<AccessFinding>& findings, Severity severity, Code code) {
    for (const AccessFinding& finding : findings) {
      if (is_waived(finding.lint, input.config)) continue;
      diagnostics.add(diagnostic_at(*finding.resource, severity, code, finding.path, finding.lint.message, finding.hint));
    }
  };
  const bool is_hardened = input.mode == Mode::hardened;
  const std::vector<Exposure> exposures = exposures_of(input.graph);
  report_all(open_services(input, exposures), is_hardened ? Severity::error : Severity::warning, Code::open_service);
  if (!is_hardened) return;  // Operator mode has neither NetworkPolicies nor the field trustedNetwork.
  report_all(unprotected_backends(input), Severity::warning, Code::missing_setting);
  report_unlisted_clients(input, exposures, diagnostics);
  report_unused_statements(input.program, exposures, diagnostics);
}

std::vector<LintFinding> lint_access(const AccessInput& input) {
  std::vector<LintFinding> out;
  for (AccessFinding& finding : open_services(input, exposures_of(input.graph))) out.push_back(std::move(finding.lint));
  for (AccessFinding& finding : unprotected_backends(input)) out.push_back(std::move(finding.lint));
  return out;
}

}  // namespace pvg::effective

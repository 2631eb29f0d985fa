#include "effective/certificate_namespace.h"

#include <algorithm>

#include "value/diagnostic_at.h"

namespace pvg::effective {

namespace {

// A gateway's address need not contain the namespace, and spec.tls.dnsNames can supply the full name.
bool lacks_advertised_name(const ServerConfig& store, const Value& certificate) {
  const std::string_view address = store.published_address.reference;
  const std::size_t namespace_start = address.find("$(field/metadata.namespace)");
  if (namespace_start == std::string_view::npos) return false;
  const std::string_view before_namespace = address.substr(0, namespace_start);
  const std::string_view service = before_namespace.substr(before_namespace.rfind(')') + 1);  // ".SERVICE."
  return std::ranges::none_of(items(at(certificate, {"spec", "dnsNames"})),
                              [&](const Value& name) { return name.is_string() && name.string().find(service) != std::string::npos; });
}

void report_missing_namespace(const Document& resource, std::string_view servers, Diagnostics& diagnostics) {
  diagnostics.add(diagnostic_at(
      resource, Severity::error, Code::no_namespace, {"metadata", "namespace"},
      "without a namespace, the Certificate lacks the full DNS names of the " + std::string(servers) + ", so clients would reject it",
      "set `metadata.namespace` or pass `--namespace`"));
}

}  // namespace

void check_certificate_namespaces(const Program& program, const RunConfig& config, RenderedServers& servers, Diagnostics& diagnostics) {
  if (!config.spec.cert_manager) return;
  // Apache Curator verifies the result of a reverse lookup, which is always a full name.
  for (const ZookeeperResource& resource : program.zookeeper) {
    if (resource.namespace_.empty() && resource.spec.tls) report_missing_namespace(*resource.document, "members", diagnostics);
  }
  for (const PravegaResource& resource : program.pravega) {
    if (!resource.namespace_.empty()) continue;
    const Value certificate = servers.segment_store_certificate(resource.document);
    const std::vector<const Node*> workloads = servers.workloads_of(resource.document, Component::segment_store);
    if (certificate.is_null() || workloads.empty()) continue;
    const std::shared_ptr<const RenderedServer> store = servers.read(*workloads.front());
    if (store && lacks_advertised_name(store->config, certificate))
      report_missing_namespace(*resource.document, "segment stores", diagnostics);
  }
}

}  // namespace pvg::effective

// What cert-manager is asked for: one certificate for each server that the resource names a Secret for, with every name under
// which clients find it.
#include <algorithm>

#include "program/metadata.h"
#include "resolve/certificate_restart.h"
#include "resolve/hardened.h"
#include "resolve/hardened_pravega.h"
#include "resolve/pod_parts.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::hardened {

namespace {

// A name can end with a dot.
void add_dns_name(std::string_view name, std::vector<std::string>& names) {
  name = trim(name);
  if (name.ends_with('.')) name.remove_suffix(1);
  if (!name.empty() && std::find(names.begin(), names.end(), name) == names.end()) names.emplace_back(name);
}

// Adds the names that ExternalDNS creates for the Service. Its annotation is a comma-separated list.
void add_external(const ExternalServiceModel& service, std::vector<std::string>& names) {
  for (const std::string_view name : split(names::external_name(service.annotations), ',')) add_dns_name(name, names);
}

// The Rust client, and with it those for Python and Node.js, treats a wildcard with fewer than two more labels as malformed. It rejects
// the certificate unless an earlier name has matched.
void move_short_wildcards_last(std::vector<std::string>& names) {
  std::ranges::stable_partition(names, [](const std::string& name) { return !name.starts_with('*') || std::ranges::count(name, '.') > 1; });
}

void restart_controllers_on_renewal(const PravegaResource& resource, ControllerModel& model) {
  model.peer_service = names::controller(resource.name) + "-headless";
  kube::Command& probe = model.workload.readiness.command;
  probe = kube::shell(controller_certificate_restart(model.peer_service, model.rest_port) + probe[probe.size() - 1]);
}

}  // namespace

void add_service_names(const std::string& service, const std::string& namespace_, const Platform& platform,
                       std::vector<std::string>& names) {
  names.push_back(service);
  if (namespace_.empty()) return;
  names.push_back(service + "." + namespace_);
  names.push_back(service + "." + namespace_ + ".svc");
  names.push_back(names::service_domain(service, namespace_, platform.cluster_domain));
}

CertificateModel certificate_for(const Platform& platform, const std::string& secret) {
  CertificateModel model;
  model.secret = secret;
  model.issuer = platform.issuer;
  model.issuer_kind = platform.issuer_kind;
  model.issuer_group = platform.issuer_group;
  model.password_secret = platform.key_store_secret;
  model.password_key = platform.key_store_key;
  return model;
}

void resolve_certificate(const PravegaResource& resource, const Platform& platform, ControllerModel& model) {
  const std::string& secret = value_or_empty(value_or_empty(value_or_empty(resource.spec.tls).static_tls).controller_secret);
  if (secret.empty()) return;
  restart_controllers_on_renewal(resource, model);
  if (!platform.uses_cert_manager) return;
  CertificateModel made = certificate_for(platform, secret);
  add_service_names(model.service_name, resource.namespace_, platform, made.dns_names);
  made.dns_names.emplace_back("localhost");  // under which a controller comes to itself, to write watermarks
  if (model.external_service) add_external(*model.external_service, made.dns_names);
  for (const std::string& name : value_or_empty(value_or_empty(resource.spec.tls->dns_names).controller))
    add_dns_name(name, made.dns_names);
  move_short_wildcards_last(made.dns_names);
  model.workload.certificate = std::move(made);
}

void resolve_certificate(const PravegaResource& resource, const Platform& platform, SegmentStoreModel& model) {
  const std::string& secret = value_or_empty(value_or_empty(value_or_empty(resource.spec.tls).static_tls).segment_store_secret);
  if (!platform.uses_cert_manager || secret.empty()) return;
  CertificateModel made = certificate_for(platform, secret);
  add_service_names(model.headless_service, resource.namespace_, platform, made.dns_names);
  add_service_names("*." + model.headless_service, resource.namespace_, platform, made.dns_names);
  for (const ExternalServiceModel& service : model.external_services) add_external(service, made.dns_names);
  for (const std::string& name : value_or_empty(value_or_empty(resource.spec.tls->dns_names).segment_store))
    add_dns_name(name, made.dns_names);
  move_short_wildcards_last(made.dns_names);
  model.workload.certificate = std::move(made);
}

// A server trusts another component through that component's Secret, so custom resources need not share a CA. Each CA therefore has one
// owner and one namespace, and does not depend on the other resources of the input.
void resolve_cas(const Platform& platform, Model& model) {
  if (!platform.issuer.empty()) return;
  for_each_workload(model, [&](Component component, WorkloadModel& workload) {
    if (!workload.certificate) return;
    const std::string kind(workload.origin->root.text_at("kind"));
    const std::string cluster(metadata_text(workload.origin->root, "name"));
    const std::string& name = workload.certificate->issuer = names::generated_ca(kind, cluster);
    if (!model.cas.empty() && model.cas.back().origin == workload.origin) return;
    const bool is_shared = component == Component::segment_store || component == Component::controller;
    const TextMap labels = is_shared ? instance_labels(App::pravega, "", cluster, platform) : workload.labels.object;
    model.cas.push_back({is_shared ? Component::pravega : component,
                         workload.origin,
                         {name, workload.namespace_, {}, labels, prune_guard_annotations()},
                         kind,
                         cluster});
  });
}

}  // namespace pvg::hardened

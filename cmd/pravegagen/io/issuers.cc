#include "io/issuers.h"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "io/try_get.h"
#include "status/ca_renewal.h"

namespace cli {

namespace {

void append_listed(const Connection& connection, std::string_view namespace_, std::string types, std::vector<pvg::ComparedObject>& out) {
  if (const auto objects = try_get(connection, namespace_, {std::move(types)})) out.insert(out.end(), objects->begin(), objects->end());
}

bool is_key_of_cert_manager(const pvg::effective::SecretReference& reference) {
  return reference.key == "tls.crt" || reference.key == "keystore.jks";
}

}  // namespace

std::vector<pvg::ComparedObject> read_issuers(const Connection& connection, const pvg::ObservedObjects& objects) {
  const std::string namespaced = "certificates.cert-manager.io,issuers.cert-manager.io";
  std::set<std::string> namespaces;
  for (const auto& [key, object] : objects) {
    if (object.workload && std::ranges::any_of(object.workload->secrets, is_key_of_cert_manager))
      namespaces.insert(object.cluster.namespace_);
  }
  std::vector<pvg::ComparedObject> out;
  for (const std::string& namespace_ : namespaces) append_listed(connection, namespace_, namespaced, out);
  const auto has_cluster_issuer = [](const pvg::ComparedObject& one) {
    return at(one.tree, {"spec", "issuerRef"}).text_at("kind") == "ClusterIssuer";
  };
  if (std::ranges::none_of(out, has_cluster_issuer)) return out;
  append_listed(connection, {}, "clusterissuers.cert-manager.io", out);
  append_listed(connection, pvg::kClusterIssuerNamespace, namespaced, out);
  return out;
}

}  // namespace cli

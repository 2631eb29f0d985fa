#include "components/components.h"
#include "components/pod.h"
#include "resources/object_names.h"

namespace pvg {

namespace {

constexpr std::string_view kCertManagerApi = "cert-manager.io/v1";

}  // namespace

// The key is PKCS8, the only form that the servers' gRPC reads; the key store is for their REST interface. Java rejects a
// self-signed certificate without a subject, so the common name is the first DNS name, which is a Service name and therefore short enough.
void add_certificate(const WorkloadModel& workload, Component component, Graph& graph) {
  if (!workload.certificate) return;
  const CertificateModel& model = *workload.certificate;
  Value::List names;
  for (const std::string& name : model.dns_names) names.push_back(Value(name));
  Value::List usages;
  for (const std::string_view usage : {"digital signature", "key encipherment", "server auth"}) usages.push_back(Value(usage));
  if (model.client_too) usages.push_back(Value("client auth"));
  const Value password = Value::map({{"key", model.password_key}, {"name", model.password_secret}});
  kube::OtherObject certificate;
  certificate.api_version = kCertManagerApi;
  certificate.kind = "Certificate";
  certificate.metadata = build::metadata(model.secret, workload, workload.labels.object);
  certificate.spec =
      Value::map({{"commonName", model.dns_names.front()},
                  {"dnsNames", Value(std::move(names))},
                  {"issuerRef", Value::map({{"group", model.issuer_group}, {"kind", model.issuer_kind}, {"name", model.issuer}})},
                  {"keystores", Value::map({{"jks", Value::map({{"create", true}, {"passwordSecretRef", password}})}})},
                  {"privateKey",
                   Value::map({{"algorithm", "RSA"}, {"encoding", "PKCS8"}, {"rotationPolicy", "Always"}, {"size", std::int32_t{2048}}})},
                  {"secretName", model.secret},
                  {"usages", Value(std::move(usages))}});
  graph.add(component, Role::certificate, workload.origin, std::move(certificate));
}

// Clients read their CA only at startup, and recognize it by its subject and its key. Neither may ever change, also not between releases:
// with `rotationPolicy: Never`, cert-manager reuses the key in an existing Secret, and stops if its algorithm or size differs.
void add_ca(const CaModel& model, Graph& graph) {
  constexpr std::string_view kTwentyYears = "175200h";
  const auto add = [&](Role role, std::string kind, const std::string& name, Value spec) {
    kube::OtherObject object{std::string(kCertManagerApi), std::move(kind), model.metadata, std::move(spec)};
    object.metadata.name = name;
    graph.add(model.component, role, model.origin, std::move(object));
  };
  const std::string& name = model.metadata.name;
  const std::string signer = name + std::string(names::kSelfSignedSuffix);
  add(Role::self_signed_issuer, "Issuer", signer, Value::map({{"selfSigned", Value(Value::Map())}}));
  add(Role::ca, "Certificate", name,
      Value::map({{"commonName", model.cluster_name},
                  {"duration", kTwentyYears},
                  {"isCA", true},
                  {"issuerRef", Value::map({{"group", "cert-manager.io"}, {"kind", "Issuer"}, {"name", signer}})},
                  {"privateKey", Value::map({{"algorithm", "RSA"}, {"rotationPolicy", "Never"}, {"size", std::int32_t{4096}}})},
                  {"secretName", name},
                  {"subject", Value::map({{"organizationalUnits", Value::list({Value(model.cluster_kind)})},
                                          {"organizations", Value::list({Value("pravegagen")})}})}}));
  add(Role::issuer, "Issuer", name, Value::map({{"ca", Value::map({{"secretName", name}})}}));
}

}  // namespace pvg

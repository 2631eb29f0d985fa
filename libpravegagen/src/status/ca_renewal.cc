#include "status/ca_renewal.h"

#include <algorithm>
#include <chrono>
#include <optional>
#include <set>
#include <string>
#include <utility>

#include "text/timestamp.h"
#include "text/trim.h"

namespace pvg {

namespace {

class IssuerChain {
 public:
  explicit IssuerChain(const std::vector<ComparedObject>& objects) : objects_(objects) {}

  // Returns the self-signed Certificate from which the certificate in this Secret descends, or nullptr. Clients trust only that root, so
  // an intermediate CA can change its key.
  [[nodiscard]] const ComparedObject* root_of(std::string_view namespace_, std::string_view secret) const {
    const ComparedObject* certificate = certificate_of(namespace_, secret);
    for (std::size_t depth = 0; certificate != nullptr && depth < objects_.size(); ++depth) {
      const ComparedObject* issuer = issuer_of(*certificate);
      if (issuer == nullptr) return nullptr;
      const Value& spec = at(issuer->tree, "spec");
      if (spec.find("selfSigned") != nullptr) return certificate;
      certificate = certificate_of(issuer->namespace_.empty() ? kClusterIssuerNamespace : std::string_view(issuer->namespace_),
                                   at(spec, "ca").text_at("secretName"));
    }
    return nullptr;
  }

 private:
  [[nodiscard]] const ComparedObject* certificate_of(std::string_view namespace_, std::string_view secret) const {
    const auto found = std::ranges::find_if(objects_, [&](const ComparedObject& one) {
      return one.kind == ObjectKind::certificate && one.namespace_ == namespace_ && at(one.tree, "spec").text_at("secretName") == secret;
    });
    return found == objects_.end() ? nullptr : &*found;
  }

  [[nodiscard]] const ComparedObject* issuer_of(const ComparedObject& certificate) const {
    const Value& reference = at(certificate.tree, {"spec", "issuerRef"});
    if (const std::string_view group = reference.text_at("group"); !group.empty() && group != "cert-manager.io") return nullptr;
    const bool is_shared = reference.text_at("kind") == "ClusterIssuer";
    const auto found = std::ranges::find_if(objects_, [&](const ComparedObject& one) {
      return one.name == reference.text_at("name") &&
             (is_shared ? one.kind == "ClusterIssuer" : one.kind == "Issuer" && one.namespace_ == certificate.namespace_);
    });
    return found == objects_.end() ? nullptr : &*found;
  }

  const std::vector<ComparedObject>& objects_;
};

// Before cert-manager 1.18, an unset policy means Never. An update of cert-manager changes that for existing Certificates too.
std::optional<Trouble> renewal_trouble(const ComparedObject& root) {
  const Value& status = at(root.tree, "status");
  const std::string subject = concat({"Certificate ", root.namespace_, "/", root.name});
  const auto day = [&](std::string_view field) { return status.text_at(field).substr(0, status.text_at(field).find('T')); };
  if (at(root.tree, {"spec", "isCA"}) != Value(true)) {
    return Trouble{Weight::note, Reason::ca_key_rotation,
                   concat({subject,
                           " is self-signed, so its clients reject it after each renewal; remove certManager.issuerRef, or set it "
                           "to a CA issuer"})};
  }
  if (at(root.tree, {"spec", "privateKey"}).text_at("rotationPolicy") != "Never") {
    const std::string_view date = day("renewalTime");
    return Trouble{Weight::note, Reason::ca_key_rotation,
                   concat({"cert-manager 1.18 and later gives the CA a new key when it renews ", subject, date.empty() ? "" : " on ", date,
                           ", and clients then reject the servers; set spec.privateKey.rotationPolicy of that Certificate to Never"})};
  }
  const auto start = parse_timestamp(status.text_at("notBefore"));
  const auto end = parse_timestamp(status.text_at("notAfter"));
  if (!start || !end || std::chrono::seconds(*end - *start) >= std::chrono::days(365)) return std::nullopt;
  return Trouble{
      Weight::note, Reason::ca_expiring,
      concat({"the CA expires on ", day("notAfter"), ", and a renewal does not update the copies of your clients; set spec.duration of ",
              subject, " to 87600h, and give your clients the new certificate"})};
}

}  // namespace

void observe_ca_renewal(const std::vector<ComparedObject>& cert_manager, ObservedObjects& objects) {
  const IssuerChain chain(cert_manager);
  std::set<std::pair<ClusterName, const ComparedObject*>> reported;
  for (auto& [key, object] : objects) {
    if (!object.workload) continue;
    for (const effective::SecretReference& reference : object.workload->secrets) {
      const ComparedObject* root = chain.root_of(object.cluster.namespace_, reference.secret);
      if (root == nullptr || !reported.emplace(object.cluster, root).second) continue;
      if (std::optional<Trouble> trouble = renewal_trouble(*root)) object.troubles.push_back(std::move(*trouble));
    }
  }
}

}  // namespace pvg

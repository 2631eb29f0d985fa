// The rules for the CA that signs the certificates of a running cluster. Servers and clients read their CA only at startup.
#include <algorithm>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "change/comparison.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::change {

namespace {

// Returns the issuers of the servers' Certificates as "Kind/name", for each cluster that has any. Only an overlay causes several.
std::map<ClusterName, std::set<std::string>> issuers_by_cluster(const std::vector<ComparedObject>& objects) {
  std::map<ClusterName, std::set<std::string>> out;
  for (const ComparedObject& object : objects) {
    if (object.kind != ObjectKind::certificate || at(object.tree, {"spec", "isCA"}) == Value(true)) continue;
    const Value& issuer = at(object.tree, {"spec", "issuerRef"});
    const std::string_view kind = issuer.text_at("kind");
    out[cluster_of(object)].insert(concat({kind.empty() ? "Issuer" : kind, "/", issuer.text_at("name")}));
  }
  return out;
}

// The Secrets of cert-manager have other keys than the user's own, so the volumes show whether only the Certificates were deleted.
bool replaces_own_certificates(const Cluster& cluster, const Comparison& comparison) {
  return std::ranges::any_of(comparison.input.differences, [&](const ObjectDifference& one) {
    const auto is_it = [&](const ComparedObject* old) { return object_key(*old) == object_key(one.object); };
    const auto old = std::ranges::find_if(cluster.before, is_it);
    const auto is_volume = [](const FieldChange& field) { return field.path.starts_with("spec.template.spec.volumes"); };
    return old != cluster.before.end() && std::ranges::any_of(one.fields, is_volume) && comparison.old_server(**old).config.tls;
  });
}

Finding new_ca_finding(std::string_view cause, std::string hint) {
  return {Verdict::data_loss, Code::new_ca, "", concat({cause, ", so clients that trust only the current CA could no longer connect"}),
          std::move(hint)};
}

}  // namespace

void check_issuers(Comparison& comparison) {
  const auto old_issuers = issuers_by_cluster(comparison.input.before.objects);
  for (const auto& [name, issuers] : issuers_by_cluster(comparison.input.after.objects)) {
    const auto cluster = comparison.clusters.find(name);
    if (cluster == comparison.clusters.end() || cluster->second.before.empty() || cluster->second.after.empty()) continue;
    const ComparedObject& workload = *cluster->second.after.front();
    const std::string generated = "Issuer/" + names::generated_ca(name.kind, name.name);
    const auto old = old_issuers.find(name);
    if (old == old_issuers.end()) {
      if (!issuers.contains(generated) || !replaces_own_certificates(cluster->second, comparison)) continue;
      comparison.report_cluster(workload, new_ca_finding("a generated CA would replace the CA of your own certificates",
                                                         "set certManager.issuerRef to an issuer that uses the current CA"));
    } else if (old->second == issuers) {
      continue;
    } else if (issuers.contains(generated) && !old->second.contains(generated)) {
      comparison.report_cluster(workload, new_ca_finding("a generated CA would replace " + *old->second.begin(),
                                                         "set certManager.issuerRef to that issuer again"));
    } else if (old->second.contains(generated) && !issuers.contains(generated)) {
      comparison.report_cluster(workload, new_ca_finding(*issuers.begin() + " would replace the generated CA",
                                                         "remove certManager.issuerRef, or first make your clients trust both CAs"));
    } else {
      comparison.report_cluster(
          workload, {Verdict::prefers_plan, Code::tls_step, "issuer",
                     "if you apply this change without a plan, the servers load certificates from the new issuer at different times, so "
                     "they can reject each other",
                     "make your clients trust both CAs, then run `pravegagen apply`, which restarts the servers in order"});
    }
  }
}

}  // namespace pvg::change

#include "effective/claims.h"

#include <algorithm>
#include <map>
#include <set>
#include <utility>
#include <variant>

#include "effective/rendered_servers.h"
#include "program/metadata.h"
#include "resources/object_names.h"
#include "resources/ports.h"
#include "resources/render_config.h"
#include "resources/spec_access.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

// These are parts of stored keys (Claim::what), not messages. Rewording one would hide conflicts with existing fleet records.
constexpr std::string_view kKeyCluster = " of the Kubernetes cluster ";
constexpr std::string_view kKeyEnsemble = " in the ZooKeeper ensemble ";

std::string in_namespace(std::string_view namespace_, std::string_view name) {
  return concat({namespace_, namespace_.empty() ? "" : "/", name});
}

// A claim with the details for a diagnostic.
struct Taken {
  ClaimKind kind = ClaimKind::name;
  std::string description;  // Messages show this text and never the key.
  const Document* document = nullptr;
  FieldPath path;
  bool is_certain = true;  // A ConfigMap or Secret outside the input can otherwise set another place.
  bool is_listed = true;   // The name of a generated PVC follows from that of its cluster, so claims_of() omits it.
  std::string what = {};
  bool is_compared = true;  // Otherwise, the key exists only for the records of earlier releases.
  bool is_local = false;    // The key has a meaning only inside one Kubernetes cluster.

  [[nodiscard]] Diagnostic conflict(Severity severity, std::string_view use) const {
    return diagnostic_at(*document, severity, Code::shared_place, path, concat({description, use, ", so ", conflict_effect(kind, what)}),
                         std::string(conflict_hint(kind, what)));
  }
};

class Claims {
 public:
  explicit Claims(const ClaimedObjects& objects) : objects_(objects) {}

  std::vector<Taken> take() {
    for_each_resource(objects_.program, [&](const auto& resource) {
      const std::string name = concat({kind_of(resource), " ", in_namespace(resource.namespace_, resource.name)});
      add({ClaimKind::name, "the name " + resource.name, resource.document, {"metadata", "name"}}, name, true);
    });
    for (const PravegaResource& resource : objects_.program.pravega) {
      const effective::IndexedServer* stores = objects_.servers.indexed(resource.document, Component::segment_store);
      if (stores == nullptr) continue;
      add_storage(resource, *stores);
      add_metadata(resource, *stores);
    }
    for (const Node& node : objects_.graph.nodes) {
      if (const auto* service = std::get_if<kube::Service>(&node.object)) add_addresses(*service, node.origin);
    }
    return std::move(taken_);
  }

 private:
  // A v1alpha1 document contains two resources, so the type decides.
  static std::string_view kind_of(const ZookeeperResource& /*resource*/) { return "ZookeeperCluster"; }
  static std::string_view kind_of(const BookkeeperResource& /*resource*/) { return "BookkeeperCluster"; }
  static std::string_view kind_of(const PravegaResource& /*resource*/) { return "PravegaCluster"; }

  void add(Taken claim, std::string_view key, bool is_local) {
    const std::string& cluster = value_or_empty(objects_.config.kubernetes_cluster);
    claim.what = is_local && !cluster.empty() ? concat({key, kKeyCluster, cluster}) : std::string(key);
    claim.is_local = is_local;
    if (keys_.emplace(claim.document, claim.what).second) taken_.push_back(std::move(claim));
  }

  void add_storage(const PravegaResource& resource, const effective::IndexedServer& stores) {
    const effective::StoragePlace& place = stores.storage;
    if (place.normal.empty()) return;
    const LongTermStorage& storage = value_or_empty(pravega_of(resource).longterm_storage);
    Taken claim{ClaimKind::storage, "the long-term storage location " + place.written, resource.document,
                pravega_path<&PravegaSpec::longterm_storage>()};
    claim.is_certain = !stores.has_unread_sources || !storage.custom;
    claim.is_listed = claim.is_certain &&
                      (place.claim != names::storage_claim(resource.name) || value_or_empty(storage.filesystem).persistent_volume_claim);
    add(claim, place.written, !place.claim.empty());
    taken_.back().is_compared = place.written == place.normal || !has_relative_host(place.written);
    add(claim, place.normal, place.is_local);
  }

  // Lists that overlap name one ensemble, so each host has its own key.
  void add_metadata(const PravegaResource& resource, const effective::IndexedServer& stores) {
    if (stores.metadata_path.empty()) return;
    const auto add_ensemble = [&](const std::string& hosts, bool is_local) {
      add({ClaimKind::metadata, concat({"the ZooKeeper path ", stores.metadata_path, " on ", hosts}), resource.document,
           field_path<&PravegaClusterSpec::zookeeper_uri>()},
          concat({stores.metadata_path, kKeyEnsemble, hosts}), is_local);
    };
    const std::string& written = stores.ensemble.written.value;
    const bool names_service = written.find(".svc") != std::string::npos;
    if (written == resource.spec.zookeeper_uri) {
      const auto [hosts, is_local] = written_hosts(written, resource.namespace_);
      if (!hosts.empty()) add_ensemble(hosts, is_local);
    }
    for (const Address& address : stores.ensemble.hosts) {
      const std::int32_t port = effective::zookeeper_of(address.host) ? kZookeeperClientPort : address.port.value_or(kZookeeperClientPort);
      const std::string key = effective::ensemble_key(address.host);
      add_ensemble(port == kZookeeperClientPort ? key : concat({key, ":", std::to_string(port)}),
                   names_service || std::ranges::count(key, '.') <= 1);
    }
  }

  // Returns the whole list as earlier releases stored it, and whether it names a Service. The list is empty if it would be equal for the
  // members of different namespaces.
  static std::pair<std::string, bool> written_hosts(std::string_view uri, std::string_view namespace_) {
    std::vector<std::string> hosts;
    bool is_local = false;
    for (const Address& address : parse_addresses(uri)) {
      const std::string qualified = effective::qualified_host(address.host, namespace_);
      const auto dots = std::ranges::count(address.host, '.');
      const bool is_name = !address.host.starts_with('[');
      if (dots == 1 && qualified.size() > address.host.size()) return {};
      is_local = is_local || (is_name && dots <= 1) || qualified.size() < address.host.size();
      hosts.push_back(is_name && dots == 0 ? concat({address.host, ".", namespace_}) : address.host.substr(0, qualified.size()));
    }
    std::ranges::sort(hosts);
    return {join(hosts, ","), is_local};
  }

  void add_addresses(const kube::Service& service, const Document* origin) {
    const auto add_address = [&](std::string_view noun, const std::string& key, bool is_local) {
      add({ClaimKind::address, concat({"the ", noun, key}), origin, {"spec", "externalAccess"}}, key, is_local);
    };
    for (const Address& address : parse_addresses(names::external_name(service.metadata.annotations))) {
      add_address("external hostname ", address.host, false);
      add_address("external hostname ", lower_case(address.host), false);
    }
    for (const kube::ServicePort& port : service.ports) {
      if (!service.load_balancer_ip.empty())
        add_address("load balancer address ", concat({service.load_balancer_ip, ":", std::to_string(port.port)}), false);
      if (const std::int32_t number = port.node_port.value_or(0); number > 0)
        add_address("", concat({kNodePortKey, std::to_string(number)}), true);
    }
  }

  const ClaimedObjects& objects_;
  std::set<std::pair<const Document*, std::string>> keys_;
  std::vector<Taken> taken_;
};

// Each pod can have its own address, and each place several keys, so one report for each resource and kind is enough.
using ReportedConflicts = std::set<std::pair<const Document*, ClaimKind>>;

bool waives_conflicts(const RenderConfigSpec& config, const Document& resource) {
  return std::ranges::any_of(value_or_empty(value_or_empty(config.lint).waivers), [&](const LintWaiver& waiver) {
    return waiver.check == code_text(Code::shared_place) && (!waiver.object || waiver.object == resource_title(resource));
  });
}

// Returns the host of the URI in a key, or nullopt if the key has no URI of a server.
std::optional<std::string> uri_host(std::string_view storage_key) {
  constexpr std::string_view kAt = " at ";
  const std::size_t server = storage_key.rfind(kAt);
  const std::string_view uri = server == std::string_view::npos ? storage_key : storage_key.substr(server + kAt.size());
  const bool is_server = uri.starts_with("http://") || uri.starts_with("https://") || uri.starts_with("hdfs://");
  return is_server ? std::optional(lower_case(effective::uri_address(uri.substr(0, uri.find(' '))).host)) : std::nullopt;
}

bool has_service_domain(std::string_view host) { return effective::qualified_host(host, {}).size() < host.size(); }

// SERVICE.NAMESPACE looks like any other name with two labels.
bool has_usual_top_level_domain(std::string_view host) {
  constexpr std::string_view kDomains[] = {"cloud",    "com",   "corp", "edu",   "example", "gov", "home",
                                           "internal", "intra", "lan",  "local", "net",     "org"};
  const std::string_view domain = host.substr(host.rfind('.') + 1);
  const bool is_country = domain.size() == 2 && domain.find_first_of("0123456789") == std::string_view::npos;
  return domain.empty() || is_country || std::ranges::count(kDomains, domain) > 0;
}

// Decides whether a key that two environments have in common names one place.
class EnvironmentPair {
 public:
  EnvironmentPair(const std::vector<Taken>& selected, const EnvironmentClaims& other) {
    std::string_view other_cluster;
    for (const Claim& claim : other.claims) {
      keys_.insert(claim.what);
      if (claim.kind == ClaimKind::name) other_cluster = kubernetes_cluster_in(claim.what);
    }
    for (const Taken& name : selected) {
      if (!name.what.starts_with("PravegaCluster ")) continue;
      // Two PravegaClusters with the same name and namespace can run only in different Kubernetes clusters. That is not certain if the
      // namespace comes from a flag, which can differ for each environment.
      const bool has_same_name = keys_.contains(name.what);
      const bool sets_namespace = !metadata_text(name.document->root, "namespace").empty();
      const std::string_view cluster = kubernetes_cluster_in(name.what);
      const bool names_other_cluster = !cluster.empty() && !other_cluster.empty() && cluster != other_cluster;
      may_be_apart_ = may_be_apart_ || has_same_name;
      is_apart_ = is_apart_ || names_other_cluster || (has_same_name && sets_namespace);
    }
  }

  [[nodiscard]] bool shares(const Taken& taken) const {
    if (!keys_.contains(taken.what) || !taken.is_compared || taken.kind == ClaimKind::name) return false;
    if (taken.is_local) return !may_be_apart_;
    return !is_apart_ || !has_service_host(taken.what);
  }

 private:
  std::set<std::string_view> keys_;
  bool may_be_apart_ = false;
  bool is_apart_ = false;
};

}  // namespace

bool has_relative_host(std::string_view storage_key) {
  const std::optional<std::string> host = uri_host(storage_key);
  return host && host->find_first_of(".[") == std::string::npos;
}

bool has_service_host(std::string_view storage_key) {
  if (storage_key.find(kKeyCluster) != std::string_view::npos) return false;
  if (const std::optional<std::string> host = uri_host(storage_key)) {
    const bool is_short_name = effective::service_of(*host) && !has_usual_top_level_domain(*host);
    return has_service_domain(*host) || is_short_name;
  }
  // The node resolves the name of an NFS server, so only the full name of a Service is certain.
  const std::size_t path = storage_key.find(":/");
  return path != std::string_view::npos && has_service_domain(storage_key.substr(0, path));
}

std::string_view kubernetes_cluster_in(std::string_view name_key) {
  const std::size_t start = name_key.find(kKeyCluster);
  return start == std::string_view::npos ? std::string_view() : name_key.substr(start + kKeyCluster.size());
}

std::string_view claim_kind_text(ClaimKind kind) {
  switch (kind) {
    case ClaimKind::name: return "name";
    case ClaimKind::storage: return "storage";
    case ClaimKind::metadata: return "metadata";
    case ClaimKind::address: return "address";
  }
  return {};
}

std::string_view conflict_effect(ClaimKind kind, std::string_view what) {
  switch (kind) {
    case ClaimKind::name: return "one cluster would replace the other";
    case ClaimKind::storage: return "the two clusters would overwrite each other's data";
    case ClaimKind::metadata: return "each cluster would treat the other's segments and ledgers as its own";
    case ClaimKind::address: break;
  }
  return what.starts_with(kNodePortKey) ? "the API server would reject the second Service" : "clients of one cluster would reach the other";
}

std::string_view conflict_hint(ClaimKind kind, std::string_view what) {
  switch (kind) {
    case ClaimKind::name: return "change metadata.name or metadata.namespace";
    case ClaimKind::storage:
      return "give the new cluster its own prefix, path or PersistentVolumeClaim in spec.pravega.longtermStorage; keep the location of a "
             "cluster that has data";
    case ClaimKind::metadata: return "rename the new cluster, or point its spec.zookeeperUri to a different ZooKeeper ensemble";
    case ClaimKind::address: break;
  }
  return what.starts_with(kNodePortKey) ? "give each cluster its own ports in spec.externalAccess.nodePorts"
                                        : "give each cluster its own external hostnames and load balancer IP address";
}

std::vector<Claim> claims_of(const ClaimedObjects& objects) {
  const std::string& cluster = value_or_empty(objects.config.kubernetes_cluster);
  std::vector<Claim> out;
  std::vector<Claim> in_cluster;  // These keys still conflict if a waiver has removed the global ones.
  for (Taken& taken : Claims(objects).take()) {
    if (!taken.is_listed) continue;
    const Location place = taken.conflict(Severity::error, {}).location.value_or(Location{taken.document->source, {}});
    if (!cluster.empty() && !taken.is_local && taken.is_compared) {
      in_cluster.push_back({taken.kind, concat({taken.what, kKeyCluster, cluster}), place});
      if (waives_conflicts(objects.config, *taken.document)) continue;
    }
    out.push_back({taken.kind, std::move(taken.what), place});
  }
  out.insert(out.end(), in_cluster.begin(), in_cluster.end());
  return out;
}

void check_claims(const ClaimedObjects& objects, Severity severity, Diagnostics& diagnostics) {
  if (objects.program.pravega.size() < 2) return;
  const std::vector<Taken> all = Claims(objects).take();
  std::map<std::string_view, const Taken*> owners;
  ReportedConflicts reported;
  for (const Taken& taken : all) {
    const Taken& first = *owners.emplace(taken.what, &taken).first->second;
    if (&first == &taken || !taken.is_compared || taken.kind == ClaimKind::name || !reported.emplace(taken.document, taken.kind).second)
      continue;
    const Value& owner = first.document->root;
    const std::string use = concat({" is already used by ", owner.text_at("kind"), " ",
                                    in_namespace(metadata_text(owner, "namespace"), metadata_text(owner, "name"))});
    diagnostics.add(taken.conflict(taken.is_certain && first.is_certain ? severity : Severity::warning, use));
  }
}

void check_environments(const ClaimedObjects& objects, std::string_view selected, const std::vector<EnvironmentClaims>& others,
                        Severity severity, Diagnostics& diagnostics) {
  const std::vector<Taken> all = Claims(objects).take();
  for (const EnvironmentClaims& other : others) {
    const EnvironmentPair pair(all, other);
    ReportedConflicts reported;
    for (const Taken& taken : all) {
      if (!pair.shares(taken) || waives_conflicts(objects.config, *taken.document)) continue;
      if (!reported.emplace(taken.document, taken.kind).second) continue;
      const bool loses_data = taken.is_certain && taken.kind != ClaimKind::address;
      Diagnostic conflict = taken.conflict(loses_data ? severity : Severity::warning,
                                           concat({" is used by both environments ", quoted(selected), " and ", quoted(other.name)}));
      conflict.hint += taken.is_local || has_service_host(taken.what) ? kOtherKubernetesCluster : kOtherNetwork;
      diagnostics.add(std::move(conflict));
    }
  }
}

}  // namespace pvg

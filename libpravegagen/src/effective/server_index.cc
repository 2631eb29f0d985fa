#include "effective/server_index.h"

#include <algorithm>
#include <set>
#include <utility>

#include "text/trim.h"

namespace pvg::effective {

namespace {

constexpr std::string_view kEnsembleSizeOption = "bookkeeper.ensemble.size";
constexpr std::string_view kAckQuorumOption = "bookkeeper.ack.quorum.size";

// The three kinds of keys find the candidates for a relation, so that no question visits every server.
std::vector<std::string> ledger_keys(const IndexedServer& server) {
  const auto key = [&](std::string_view ensemble) { return concat({"ledgers ", ensemble, " ", server.ledgers.ledger_path.value}); };
  std::vector<std::string> out;
  for (const Address& address : server.ledgers.ensemble.hosts) out.push_back(key(ensemble_key(address.host)));
  out.erase(std::unique(out.begin(), out.end()), out.end());
  if (out.empty()) out.push_back(key(server.workload.namespace_));
  return out;
}

// Bookies without a namespace can be applied to that of the segment stores.
std::vector<std::string> service_keys(const IndexedServer& server) {
  std::vector<std::string> out;
  for (const ServiceName& service : server.bookie_services) {
    out.push_back(concat({"service ", service.name, ".", service.namespace_}));
    if (server.component != Component::bookie) out.push_back(concat({"service ", service.name, "."}));
  }
  return out;
}

std::vector<std::string> namespace_keys(const IndexedServer& server) { return {"namespace " + server.workload.namespace_}; }

}  // namespace

LedgerModel ledger_quorums(const ServerConfig& store) {
  const auto size = [&](std::string_view key) { return static_cast<std::int32_t>(std::max<std::int64_t>(store.integer(key), 1)); };
  const bool enforces_racks = store.is_enabled("bookkeeper.write.quorum.racks.minimumCount.enable");
  return {size(kEnsembleSizeOption), size("bookkeeper.write.quorum.size"), size(kAckQuorumOption),
          enforces_racks ? size("bookkeeper.write.quorum.racks.count.min") : 0};
}

IndexedServer::IndexedServer(const ServerConfig& config, ServiceName name, const Node* rendered)
    : workload(std::move(name)),
      node(rendered),
      component(config.component),
      has_unread_sources(!config.unread.empty()),
      ledgers{config.ensemble, config.ledger_path, config.zookeeper_tls},
      connections(configured_connections(config, workload.namespace_)) {
  if (component == Component::bookie) bookie_services.push_back({config.headless_service, workload.namespace_});
  if (component != Component::segment_store) return;
  for (const Connection& connection : connections) {
    if (connection.purpose != Purpose::awaited_server) continue;
    if (std::optional<ServiceName> service = service_of(connection.host)) bookie_services.push_back(std::move(*service));
  }
  if (const Setting* address = config.property(kLedgerEnsembleOption)) ledgers.ensemble = ensemble_at(*address, workload.namespace_);
  ensemble = config.ensemble;
  if (const std::string_view cluster = config.text(kClusterNameOption); !cluster.empty())
    metadata_path = concat({ensemble.chroot, "/pravega/", cluster});
  const auto is_known = [&](std::string_view key) { return config.property(key) == nullptr || config.property(key)->known; };
  if (is_known(kEnsembleSizeOption) && is_known(kAckQuorumOption)) quorums = ledger_quorums(config);
  storage = storage_place(config, workload.namespace_);
}

const IndexedServer& ServerIndex::add(IndexedServer server) {
  const IndexedServer& added = all_.emplace_back(std::move(server));
  if (added.component != Component::bookie && added.component != Component::segment_store) return added;
  for (const auto keys : {ledger_keys, service_keys, namespace_keys}) {
    for (std::string& key : keys(added)) by_key_[{added.component, std::move(key)}].push_back(&added);
  }
  return added;
}

std::vector<const IndexedServer*> ServerIndex::with_keys(const std::vector<std::string>& keys, Component wanted) const {
  std::vector<const IndexedServer*> out;
  std::set<const IndexedServer*> seen;
  for (const std::string& key : keys) {
    const auto found = by_key_.find({wanted, key});
    if (found == by_key_.end()) continue;
    for (const IndexedServer* server : found->second) {
      if (seen.insert(server).second) out.push_back(server);
    }
  }
  return out;
}

RelatedServers ServerIndex::related(const IndexedServer& server, Component wanted) const {
  std::vector<const IndexedServer*> found = with_keys(ledger_keys(server), wanted);
  std::erase_if(found, [&](const IndexedServer* other) { return match_ledgers(server.ledgers, other->ledgers) != Match::same; });
  if (!found.empty()) return {std::move(found), true};
  // Two addresses can reach one ensemble without a common host, so the bookies that a segment store waits for are the next best evidence.
  found = with_keys(service_keys(server), wanted);
  if (!found.empty()) return {std::move(found), false};
  found = with_keys(namespace_keys(server), wanted);
  std::erase_if(found, [&](const IndexedServer* other) {
    const bool may_have_other_path = server.has_unread_sources || other->has_unread_sources;
    return (may_have_other_path ? match_ensembles : match_ledgers)(server.ledgers, other->ledgers) == Match::different;
  });
  return {std::move(found), false};
}

std::optional<LedgerModel> ServerIndex::quorums_of(const IndexedServer& bookies) const {
  std::optional<LedgerModel> out;
  for (const IndexedServer* writer : writers_of(bookies).servers) {
    if (!writer->quorums) continue;
    if (!out) out = writer->quorums;
    out->ensemble = std::max(out->ensemble, writer->quorums->ensemble);
    out->write_quorum = std::min(out->write_quorum, writer->quorums->write_quorum);
    out->ack_quorum = std::min(out->ack_quorum, writer->quorums->ack_quorum);
  }
  return out;
}

}  // namespace pvg::effective

// The servers of one state, which can be rendered or live, and the relations between them.
#pragma once

#include <list>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "effective/connections.h"
#include "effective/ensemble.h"
#include "effective/storage_place.h"
#include "model/effective_settings.h"

namespace pvg::effective {

// The part of a workload's configuration that concerns other servers. It does not point into the objects.
struct IndexedServer {
  // `rendered` is null for a live workload.
  IndexedServer(const ServerConfig& config, ServiceName name, const Node* rendered);

  ServiceName workload;
  const Node* node;
  Component component;
  bool has_unread_sources;  // An object that is not available can override any setting.
  MetadataPlace ledgers;
  std::vector<Connection> connections;
  // Bookies have their headless Service here. Segment stores have the Services of the bookies that they wait for.
  std::vector<ServiceName> bookie_services;

  // The other members describe only segment stores.
  Ensemble ensemble;                   // It has Pravega's own metadata, and usually also that of the ledgers.
  std::string metadata_path;           // It is empty if it is not known.
  std::optional<LedgerModel> quorums;  // It is empty if a size is not known.
  StoragePlace storage;
};

// The servers that certainly share ledgers with another one or, if there are none, those that can do so.
struct RelatedServers {
  std::vector<const IndexedServer*> servers;
  bool is_certain = false;
};

// The server that a question is about need not be in the index.
class ServerIndex {
 public:
  const IndexedServer& add(IndexedServer server);
  [[nodiscard]] const std::list<IndexedServer>& all() const { return all_; }

  // Returns the bookies that store the ledgers of a segment store, or the same ledgers as other bookies.
  [[nodiscard]] RelatedServers bookies_of(const IndexedServer& server) const { return related(server, Component::bookie); }
  [[nodiscard]] RelatedServers writers_of(const IndexedServer& bookies) const { return related(bookies, Component::segment_store); }
  // Returns the largest ensemble size and the smallest quorums of the writers, or nullopt if none is known.
  [[nodiscard]] std::optional<LedgerModel> quorums_of(const IndexedServer& bookies) const;

 private:
  [[nodiscard]] RelatedServers related(const IndexedServer& server, Component wanted) const;
  [[nodiscard]] std::vector<const IndexedServer*> with_keys(const std::vector<std::string>& keys, Component wanted) const;

  std::list<IndexedServer> all_;
  std::map<std::pair<Component, std::string>, std::vector<const IndexedServer*>> by_key_;
};

// Returns the quorums of a segment store, with the defaults for values that are not known.
[[nodiscard]] LedgerModel ledger_quorums(const ServerConfig& store);

}  // namespace pvg::effective

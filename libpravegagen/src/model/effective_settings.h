// The typed values that the servers really run with, whichever route and spelling set them. The layer `effective` computes them from the
// rendered objects. Alerts, fault tolerance, `status` and sizing read them here, and never from `options`.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

namespace pvg {

// A ledger is stored on an ensemble of bookies, and each entry on a write quorum of them. An ack quorum must confirm each write.
struct LedgerModel {
  std::int32_t ensemble = 0;
  std::int32_t write_quorum = 0;
  std::int32_t ack_quorum = 0;
  std::int32_t racks = 0;  // The minimum number of racks in a write quorum, or 0 if racks are not enforced.
};

// The members that do not apply to a server keep these values, and so do all members if an overlay has removed the server.
struct EffectiveSettings {
  std::optional<std::size_t> unread_sources;  // The number of ConfigMaps and Secrets outside the input.
  std::optional<std::int64_t> heap;
  std::optional<std::int64_t> memory_limit;
  bool has_tls = false;
  bool has_authentication = false;
  bool exports_prometheus = false;  // Bookies and controllers.
  std::string ledger_path;          // Bookies and segment stores. It is empty if it depends on an object outside the input.
  std::string ledger_ensemble;      // The ZooKeeper address for that path. It is empty if it is not known.

  std::int64_t outstanding_requests = 0;  // ZooKeeper's globalOutstandingLimit.

  bool has_auto_recovery = false;  // It runs inside the bookies.
  double read_only_disk_usage = 0;

  LedgerModel ledgers = {3, 3, 2, 0};
  bool sets_ledger_path = false;
  std::int64_t segment_containers = 0;
  std::int64_t cache_bytes = 0;
  std::int64_t cache_target_percent = 0;
};

// Each list is parallel to the resources of its kind in the Program.
struct DeploymentSettings {
  std::vector<EffectiveSettings> zookeeper;
  std::vector<EffectiveSettings> bookies;
  std::vector<EffectiveSettings> segment_stores;
  std::vector<EffectiveSettings> controllers;
};

}  // namespace pvg

// How much space a bookie needs on each of its volumes, and which write rate the remaining space sustains.
// docs/design.md explains the formulas. Sizes are floating-point bytes, because products of the user's numbers can overflow.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "effective/server_config.h"

namespace pvg::effective {

// A PVC of each bookie, and the number of directories of each kind on it.
struct BookieVolume {
  std::string name;
  std::int64_t bytes = 0;
  int journals = 0;
  int ledgers = 0;
  int indexes = 0;
};

struct BookieDisks {
  std::vector<BookieVolume> volumes;
  int ledger_directories = 0;
  double journal_files = 0;  // The number of full files in each journal directory.
  double journal_file = 0;
  double journal_preallocation = 0;
  double entry_log = 0;
  double index_reserve = 0;
  // The ledger storage takes a checkpoint either after an amount of data or after a time. The other member is zero.
  double checkpoint_bytes = 0;
  double checkpoint_seconds = 0;
  double gc_seconds = 0;
  double compaction_seconds = 0;  // Zero if compaction is disabled.
};

// What the segment containers of one Pravega cluster keep on the bookies.
struct LedgerWriters {
  double containers = 0;
  double bytes_each = 0;  // The ledger that contains a container's last checkpoint, and the writes since then.
  double replicas = 1;
  double flush_seconds = 0;
  double ledger_bytes = 0;

  // The writes that queue up during a pause of 10 seconds must fit into one ledger. Otherwise, a segment store can run out of heap.
  [[nodiscard]] double safe_rate() const { return containers * ledger_bytes / 10; }
};

[[nodiscard]] BookieDisks bookie_disks(const ServerConfig& bookie);
[[nodiscard]] LedgerWriters ledger_writers(const ServerConfig& segment_store);

// The bytes per second that a bookie is assumed to write: 80 % of a disk with 125 MB/s, which is the baseline of common cloud volumes.
inline constexpr std::int64_t kBookieRate = 100'000'000;

struct Capacity {
  BookieDisks disks;
  LedgerWriters writers;
  std::int64_t bookies = 0;

  // These are the parts of a volume that are in use at any write rate.
  [[nodiscard]] double journal_bytes(const BookieVolume& volume) const;
  [[nodiscard]] double ledger_bytes(const BookieVolume& volume) const;
  [[nodiscard]] double index_bytes(const BookieVolume& volume) const;
  // Returns the smallest size of the volume that holds these parts and a reserve.
  [[nodiscard]] double least_size(const BookieVolume& volume) const;
  // Whether an idle segment container can keep every entry log from being deleted.
  [[nodiscard]] bool lacks_compaction() const { return writers.containers > 1 && disks.compaction_seconds == 0; }
  // Returns the bytes of events per second for the whole cluster, or nullopt if the size of the ledger volumes is unknown.
  [[nodiscard]] std::optional<std::int64_t> write_rate() const;
  // Returns the same rate for bookies that write kBookieRate, whatever the size of their volumes.
  [[nodiscard]] std::int64_t disk_rate() const;
};

// Returns a text such as "about 70 MiB/s".
[[nodiscard]] std::string write_rate_text(std::int64_t bytes_per_second);

}  // namespace pvg::effective

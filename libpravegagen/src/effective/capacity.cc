#include "effective/capacity.h"

#include <algorithm>
#include <cmath>

#include "catalog/bookie_directories.h"
#include "value/quantity.h"

namespace pvg::effective {

namespace {

constexpr double kMebibyte = kMebi;

// Compaction needs free space on a ledger volume. Other volumes lose space only to the file system.
double usable_share(const BookieVolume& volume) { return volume.ledgers > 0 ? 0.8 : 0.9; }

// Returns the part of all writes that one bookie receives.
double bookie_share(const Capacity& capacity) {
  return std::min(1.0, capacity.writers.replicas / static_cast<double>(std::max<std::int64_t>(capacity.bookies, 1)));
}

double retained_bytes(const Capacity& capacity) {
  return capacity.writers.containers * capacity.writers.bytes_each * bookie_share(capacity);
}

double directory_share(const BookieDisks& disks, const BookieVolume& volume) {
  return static_cast<double>(volume.ledgers) / std::max(disks.ledger_directories, 1);
}

}  // namespace

BookieDisks bookie_disks(const ServerConfig& bookie) {
  BookieDisks out;
  for (const DataDirectory& directory : bookie.directories) {
    const bool is_ledger = directory.property == kLedgerDirectories.option;
    if (is_ledger) ++out.ledger_directories;
    if (directory.volume.bytes <= 0) continue;
    auto volume = std::ranges::find(out.volumes, directory.volume.name, &BookieVolume::name);
    if (volume == out.volumes.end()) volume = out.volumes.insert(volume, {directory.volume.name, directory.volume.bytes});
    ++(is_ledger ? volume->ledgers : directory.property == kJournalDirectories.option ? volume->journals : volume->indexes);
  }
  out.journal_files = bookie.amount("journalMaxBackups") + 1;
  out.journal_file = bookie.amount("journalMaxSizeMB") * kMebibyte;
  out.journal_preallocation = bookie.amount("journalPreAllocSizeMB") * kMebibyte;
  out.index_reserve = bookie.amount("minUsableSizeForIndexFileCreation");
  out.entry_log = bookie.amount("logSizeLimit");
  const std::string_view storage = bookie.text("ledgerStorageClass");
  // SortedLedgerStorage closes an entry log only after it has written a whole memory table.
  const double table = storage.ends_with(".SortedLedgerStorage") ? bookie.amount("skipListSizeLimit") : 0;
  if (table > 0) out.entry_log = std::ceil(out.entry_log / table) * table;
  if (storage.ends_with(".DbLedgerStorage") || bookie.is_enabled("entryLogPerLedgerEnabled")) {
    out.checkpoint_seconds = bookie.amount("flushInterval") / 1000;
  } else {
    out.checkpoint_bytes = out.entry_log + table;
  }
  out.gc_seconds = bookie.amount("gcWaitTime") / 1000;
  for (const std::string kind : {"major", "minor"}) {
    const double interval = bookie.amount(kind + "CompactionInterval");
    if (interval > 0 && bookie.amount(kind + "CompactionThreshold") > 0) out.compaction_seconds = interval;
  }
  return out;
}

LedgerWriters ledger_writers(const ServerConfig& segment_store) {
  // MetadataCheckpointPolicy counts writes, and one write has at most 1 MiB.
  const double since_checkpoint = std::max(segment_store.amount("durablelog.checkpoint.commit.count.min") * kMebibyte,
                                           std::min(segment_store.amount("durablelog.checkpoint.commit.threshold.count") * kMebibyte,
                                                    segment_store.amount("durablelog.checkpoint.commit.length.total")));
  return {segment_store.amount("pravegaservice.container.count"), segment_store.amount("bookkeeper.ledger.size.max") + since_checkpoint,
          std::max(1.0, segment_store.amount("bookkeeper.write.quorum.size")),
          segment_store.amount("writer.flush.threshold.milliseconds") / 1000, segment_store.amount("bookkeeper.ledger.size.max")};
}

double Capacity::journal_bytes(const BookieVolume& volume) const {
  if (volume.journals == 0) return 0;
  return (volume.journals * ((disks.journal_files * disks.journal_file) + disks.journal_preallocation)) + disks.checkpoint_bytes;
}

// One entry log is open, and the oldest one is only partly in use.
double Capacity::ledger_bytes(const BookieVolume& volume) const {
  return volume.ledgers == 0 ? 0 : (retained_bytes(*this) * directory_share(disks, volume)) + (2 * disks.entry_log);
}

// The index has 8 bytes for each entry, and an entry has at least about 128 bytes.
double Capacity::index_bytes(const BookieVolume& volume) const {
  return volume.indexes == 0 ? 0 : disks.index_reserve + (retained_bytes(*this) / 16);
}

double Capacity::least_size(const BookieVolume& volume) const {
  return (journal_bytes(volume) + ledger_bytes(volume) + index_bytes(volume)) / usable_share(volume);
}

std::optional<std::int64_t> Capacity::write_rate() const {
  if (std::ranges::none_of(disks.volumes, [](const BookieVolume& volume) { return volume.ledgers > 0; })) return std::nullopt;
  if (lacks_compaction()) return 0;
  const double ledger_seconds = writers.flush_seconds + disks.gc_seconds + (writers.containers > 1 ? disks.compaction_seconds : 0);
  double rate = writers.safe_rate() > 0 ? writers.safe_rate() : 1e15;
  for (const BookieVolume& volume : disks.volumes) {
    const double room = (static_cast<double>(volume.bytes) - least_size(volume)) * usable_share(volume);
    if (room < 0) return 0;
    const double seconds = (ledger_seconds * directory_share(disks, volume)) + (volume.journals > 0 ? disks.checkpoint_seconds : 0);
    if (seconds > 0) rate = std::min(rate, room / seconds / bookie_share(*this));
  }
  return static_cast<std::int64_t>(rate);
}

std::int64_t Capacity::disk_rate() const { return std::llround(static_cast<double>(kBookieRate) / bookie_share(*this)); }

std::string write_rate_text(std::int64_t bytes_per_second) {
  return bytes_per_second < kMebi ? "less than 1 MiB/s" : "about " + std::to_string(bytes_per_second / kMebi) + " MiB/s";
}

}  // namespace pvg::effective

// Rules that warn when the files that a server keeps cannot fit on its volumes.
#include <algorithm>
#include <cmath>
#include <string>
#include <vector>

#include "effective/server_checks.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"
#include "value/quantity.h"

namespace pvg::effective {

namespace {

std::string rounded_up(double number) { return std::to_string(std::llround(std::ceil(std::min(number, 1e18)))); }

std::string space_text(double bytes) {
  return bytes < 10 * kGibi && std::fmod(bytes, kGibi) != 0 ? rounded_up(bytes / kMebi) + "Mi" : rounded_up(bytes / kGibi) + "Gi";
}

void check_bookie_volume(const RunFacts& run, const Document& document, const Capacity& capacity, const BookieVolume& volume) {
  const double least = capacity.least_size(volume);
  // audit_volume_values.cc reports a size that lacks its unit.
  if (least <= static_cast<double>(volume.bytes) || volume.bytes < kMebi) return;
  const BookieDisks& disks = capacity.disks;
  std::vector<std::string> parts;
  std::string alternatives;
  if (volume.journals > 0) {
    parts.push_back(concat({space_text(capacity.journal_bytes(volume)), " of journal (",
                            volume.journals > 1 ? std::to_string(volume.journals) + " directories x " : "", rounded_up(disks.journal_files),
                            " files of ", space_text(disks.journal_file), ", plus the writes since the last checkpoint)"}));
    alternatives += ", or reduce the options journalMaxSizeMB and journalMaxBackups";
  }
  if (volume.ledgers > 0) {
    const std::string ledgers =
        concat({", plus its share of ", rounded_up(capacity.writers.containers), " segment containers x ",
                space_text(capacity.writers.bytes_each), " x ", rounded_up(capacity.writers.replicas), " replicas"});
    parts.push_back(concat({space_text(capacity.ledger_bytes(volume)), " of ledgers (2 entry logs of ", space_text(disks.entry_log),
                            capacity.writers.containers > 0 ? ledgers : "", ")"}));
    alternatives += ", or reduce the option logSizeLimit and Pravega's option bookkeeper.ledger.size.max";
  }
  if (volume.indexes > 0) parts.push_back(space_text(capacity.index_bytes(volume)) + " of index files and their reserve");
  FieldPath path = {"spec", "storage"};
  for (const std::string kind : {"index", "journal", "ledger"}) {
    if (volume.name.starts_with(kind)) path = path / (kind + "VolumeClaimTemplate") / "resources" / "requests" / "storage";
  }
  // The derived file sizes of hardened mode grow with a small volume, so the proposed size has a margin.
  const double proposed = least + (run.mode == Mode::hardened && volume.bytes < 10 * kGibi ? least / 2 : 0);
  run.diagnostics.add(
      diagnostic_at(document, Severity::warning, Code::small_volume, std::move(path),
                    concat({"sustained writes can fill this volume (", Quantity::of_bytes(volume.bytes).text(), "), and the bookie then ",
                            volume.journals > 0 ? "stops" : "becomes read-only", ": it keeps up to ", join(parts, " and ")}),
                    concat({"request at least ", rounded_up(proposed / kGibi), "Gi", alternatives})));
}

}  // namespace

void check_capacity(const RunFacts& run, const Document& bookkeeper, const Capacity& capacity) {
  for (const BookieVolume& volume : capacity.disks.volumes) check_bookie_volume(run, bookkeeper, capacity, volume);
  if (!capacity.lacks_compaction()) return;
  run.diagnostics.add(
      diagnostic_at(bookkeeper, Severity::warning, Code::small_volume, {"spec", "options"},
                    "compaction is disabled, so an idle segment container keeps the entry logs until the ledger volumes are full",
                    "remove the options minorCompactionInterval and minorCompactionThreshold"));
}

void check_zookeeper_capacity(const CheckedServer& server) {
  constexpr double kWeekInHours = 168;
  const ServerConfig& config = server.config;
  if (config.product != Product::zookeeper || config.directories.empty()) return;
  const auto warn = [&](FieldPath path, std::string message, std::string hint) {
    server.run.diagnostics.add(
        diagnostic_at(server.input.document, Severity::warning, Code::small_volume, std::move(path), std::move(message), std::move(hint)));
  };
  // Another rule reports a value that ZooKeeper cannot read.
  const Setting purge = config.property_or_default("autopurge.purgeInterval");
  const bool is_valid = purge.known && !property_value_problem(*purge.found.property, purge.value);
  if (const double hours = config.amount(purge.name); is_valid && (hours == 0 || hours > kWeekInHours)) {
    warn({"spec", "config", "autoPurgePurgeInterval"},
         concat({"ZooKeeper keeps every snapshot and transaction log ", hours == 0 ? "indefinitely" : "for " + rounded_up(hours) + " hours",
                 ", and it stops when its volume is full"}),
         "set `autoPurgePurgeInterval: 1`");
  }
  const Volume& volume = config.directories.back().volume;  // The last directory contains the transaction logs.
  const double logs = std::max(3.0, config.amount("autopurge.snapRetainCount")) + 1;
  const double log = config.amount("preAllocSize") * 1024;
  if (volume.bytes < kMebi || logs * log < static_cast<double>(volume.bytes)) return;
  warn({"spec", "persistence", volume.name == "data" ? "spec" : "dataLogVolumeClaimTemplate", "resources", "requests", "storage"},
       concat({"ZooKeeper keeps at least ", rounded_up(logs), " transaction logs of ", space_text(log), ", which can fill this volume (",
               Quantity::of_bytes(volume.bytes).text(), ")"}),
       "request at least " + rounded_up(2 * logs * log / kGibi) + "Gi, or reduce autoPurgeSnapRetainCount or preAllocSize in spec.config");
}

}  // namespace pvg::effective

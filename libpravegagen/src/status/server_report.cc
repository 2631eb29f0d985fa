#include "status/server_report.h"

#include <algorithm>
#include <charconv>
#include <map>
#include <set>
#include <string>
#include <utility>

#include "model/scripts.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::string_view kVolumeFull = "VolumeFull";

bool has_phrase(std::string_view text, std::string_view phrase) { return text.find(phrase) != std::string_view::npos; }

// Returns an empty text if one of the delimiters is missing.
std::string_view text_between(std::string_view text, std::string_view before, std::string_view after) {
  const std::size_t start = text.find(before);
  if (start == std::string_view::npos) return {};
  text.remove_prefix(start + before.size());
  return has_phrase(text, after) ? text.substr(0, text.find(after)) : std::string_view();
}

std::int64_t leading_number(std::string_view text) {
  std::int64_t out = 0;
  std::from_chars(text.data(), text.data() + text.size(), out);
  return out;
}

// The pod's volumes still have their data, so no finding may offer to replace them.
void add_cause(Trouble cause, ObservedObject& pod) {
  for (Trouble& trouble : pod.troubles) trouble.replace_if = {};
  if (std::ranges::count(pod.troubles, cause.message, &Trouble::message) == 0) pod.troubles.insert(pod.troubles.begin(), std::move(cause));
}

// `volume` is the name of the volume in the pod.
std::string full_volume_advice(const ObservedObject& pod, std::string_view volume) {
  if (pod.component == Component::segment_store) {
    return "expand the PVC of spec.pravega.longtermStorage (for a persistentVolumeClaimTemplate, increase its size and run `pravegagen "
           "apply`), or truncate streams";
  }
  if (pod.component == Component::zookeeper) {
    return "increase resources.requests.storage in spec.persistence, check spec.config.autoPurgePurgeInterval, and run `pravegagen apply`";
  }
  if (volume.starts_with("journal")) {
    return "in hardened mode, `pravegagen apply` frees it; if it stays full, increase "
           "spec.storage.journalVolumeClaimTemplate.resources.requests.storage, or reduce the options journalMaxSizeMB and "
           "journalMaxBackups";
  }
  return concat({"increase spec.storage.", volume.starts_with("index") ? "index" : "ledger",
                 "VolumeClaimTemplate.resources.requests.storage and run `pravegagen apply`"});
}

void observe_crash_log(std::string_view log, ObservedObject& pod) {
  // A bookie that runs without the generated start script reports lost metadata in this way (Cookie.verifyInternal).
  if (!text_between(log, "InvalidCookieException: instanceId ", " is not matching").empty()) {
    add_cause({Weight::blocks, "MetadataMissing",
               "the volumes belong to another BookKeeper instance than the one in ZooKeeper; keep them, and restore ZooKeeper's volumes"},
              pod);
  }
  const std::size_t error =
      std::min({log.find("No space left on device"), log.find("Disk quota exceeded"), log.find("NoWritableLedgerDirException")});
  if (error == std::string_view::npos) return;
  std::string_view volume = "data";
  if (pod.component == Component::bookie) {
    // The first BookKeeper class of the stack trace shows which files the bookie was writing.
    const std::string_view trace = log.substr(error);
    const std::size_t journal = std::min(trace.find(".bookie.Journal"), trace.find(".txn"));
    const std::size_t index = std::min(trace.find(".bookie.FileInfo"), trace.find(".bookie.IndexPersistenceMgr"));
    const std::size_t ledger =
        std::min({trace.find("EntryLog"), trace.find("LedgerStorage"), trace.find("LedgerDirs"), trace.find("LogMark")});
    volume = journal <= std::min(index, ledger) ? "journal" : index < ledger ? "index" : "ledger";
  }
  add_cause({Weight::blocks, std::string(kVolumeFull), concat({"the ", volume, " volume is full; ", full_volume_advice(pod, volume)})},
            pod);
}

// Each line of `df -P` ends with the usage and the mount point.
void observe_disk_usage(std::string_view table, ObservedObject& pod) {
  constexpr std::int64_t kNearlyFull = 90;
  for (const std::string_view line : split(table, '\n')) {
    const std::size_t sign = line.find("% /");
    const auto volume = sign == std::string_view::npos ? pod.claim_mounts.end() : pod.claim_mounts.find(line.substr(sign + 2));
    if (volume == pod.claim_mounts.end()) continue;
    const std::int64_t percent = leading_number(line.substr(line.rfind(' ', sign) + 1));
    if (percent < kNearlyFull) continue;
    // Other bookies can take the writes of a full one, but nothing replaces long-term storage.
    const bool stops_writes = percent >= 100 && volume->second == names::kStorageVolume;
    add_cause(
        {stops_writes ? Weight::blocks : Weight::note, std::string(kVolumeFull),
         concat({"the volume at ", volume->first, " is ", std::to_string(percent), "% full; ", full_volume_advice(pod, volume->second)})},
        pod);
  }
}

// ZKSegmentContainerMonitor logs its containers every 10 seconds until all of them run, and it logs each start and stop.
void observe_segment_containers(std::string_view log, ObservedObject& pod) {
  std::set<std::string_view> missing;
  std::map<std::string_view, int> failures;
  for (const std::string_view line : split(log, '\n')) {
    if (has_phrase(line, "Container Changes: ")) {
      missing.clear();
      for (const std::string_view id : split(text_between(line, "Desired = [", "]"), ',')) missing.insert(trim(id));
      for (const std::string_view id : split(text_between(line, "Current = [", "]"), ',')) missing.erase(trim(id));
    }
    missing.erase(text_between(line, " Container ", " has been registered"));
    // A container that moves to another segment store is unregistered too.
    --failures[text_between(line, "Stopping Container ", ".")];
    for (const std::string_view id :
         {text_between(line, "Starting container ", " failed"), text_between(line, " Container ", " has been unregistered")}) {
      if (++failures[id] > 0) missing.insert(id);
    }
  }
  for (const auto& [id, count] : failures) {
    if (count > 1) missing.insert(id);
  }
  missing.erase("");
  if (missing.empty()) return;
  const std::string ids = join({missing.begin(), missing.end()}, ", ");
  const std::string advice = has_phrase(log, "CacheFullException")
                                 ? "their unflushed writes exceed the cache, so increase the segment stores' memory, and "
                                   "-XX:MaxDirectMemorySize and pravegaservice.cache.size.max if you set them"
                                 : "the pod's log shows the cause";
  if (std::ranges::any_of(missing, [&](std::string_view id) { return failures[id] > 1; })) {
    pod.troubles.push_back({Weight::blocks, "SegmentContainerFailing", "segment containers fail repeatedly (" + ids + "); " + advice});
  } else {
    pod.troubles.push_back({Weight::waits, "SegmentContainerStarting", "segment containers are not running yet (" + ids + ")"});
  }
}

}  // namespace

Value last_server_exit(const Value& pod) {
  for (const Value& container : items(at(pod, {"status", "containerStatuses"}))) {
    if (std::ranges::count(names::kServerContainers, container.text_at("name")) == 0) continue;
    return at(container, {at(container, {"state", "terminated"}).is_null() ? "lastState" : "state", "terminated"});
  }
  return {};
}

void observe_last_exit(const Value& tree, ObservedObject& pod) {
  const Value exit = last_server_exit(tree);
  if (at(exit, "exitCode") == Value(scripts::kUnknownDataExitCode)) {
    add_cause({Weight::blocks, "MetadataMissing", std::string(trim(exit.text_at("message")))}, pod);
  } else if (pod.component == Component::bookie || pod.component == Component::zookeeper) {
    observe_crash_log(exit.text_at("message"), pod);
  }
}

void observe_server_report(const Value& report, ObservedObject& pod) {
  if (const std::string_view error = report.text_at("error"); !error.empty()) {
    pod.troubles.push_back({Weight::note, "DataHealthUnknown", concat({"cannot check the segment containers: ", error})});
  }
  observe_disk_usage(report.text_at("diskUsage"), pod);
  if (pod.component != Component::segment_store) {
    observe_crash_log(report.text_at("log"), pod);
    return;
  }
  observe_segment_containers(report.text_at("log"), pod);
  const std::string_view settings = report.text_at("settings");
  pod.bookie_address = text_between(settings, "WAIT_FOR=", "\n");
  if (pod.bookie_address.empty()) return;
  pod.ensemble_size = 3;
  // Pravega prefers the older name.
  for (const std::string_view option : {"-Dbookkeeper.ensemble.size=", "-Dbookkeeper.bkEnsembleSize="}) {
    if (has_phrase(settings, option)) pod.ensemble_size = leading_number(settings.substr(settings.rfind(option) + option.size()));
  }
}

}  // namespace pvg

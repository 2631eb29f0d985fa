#include "status/server_report.h"

#include <algorithm>
#include <array>
#include <charconv>
#include <string>
#include <utility>

#include "change/servers.h"
#include "compare/object_shapes.h"
#include "effective/server_config.h"
#include "health/segment_store_log.h"
#include "live/views.h"
#include "model/scripts.h"
#include "resources/component.h"
#include "resources/object_names.h"
#include "status/certificate_expiry.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::string_view kStorageConsequence = "; new data stays on the bookies, and writes stop when they or the cache are full";

constexpr auto kMissingPatches = std::to_array<std::string_view>({"agent: runs without the patches "});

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
    add_cause({Weight::blocks, Reason::metadata_missing,
               "the volumes belong to another BookKeeper instance than the one in ZooKeeper; keep them, and see \"Disaster recovery\" in "
               "the manual"},
              pod);
  }
  // The member cannot load a snapshot or a transaction that it has written under a higher limit (BinaryInputArchive.checkLength).
  if (pod.component == Component::zookeeper && has_phrase(log, "Unreasonable length")) {
    add_cause({Weight::blocks, Reason::max_buffer_too_low,
               "the member's data has a record that exceeds jute.maxbuffer; keep the volume, and raise -Djute.maxbuffer in "
               "SERVER_JVMFLAGS to its previous value"},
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
  add_cause({Weight::blocks, Reason::volume_full, concat({"the ", volume, " volume is full; ", full_volume_advice(pod, volume)})}, pod);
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
        {stops_writes ? Weight::blocks : Weight::note, Reason::volume_full,
         concat({"the volume at ", volume->first, " is ", std::to_string(percent), "% full; ", full_volume_advice(pod, volume->second)})},
        pod);
  }
}

void observe_state(std::string_view state, std::string_view detail, ObservedObject& pod) {
  using health::State;
  for (const State one : {State::serving, State::read_only, State::starting, State::failing, State::offline, State::hidden, State::down}) {
    if (state == state_text(one)) pod.state = one;
  }
  if (pod.state == State::failing) pod.troubles.push_back({Weight::blocks, Reason::segment_container_failing, std::string(detail)});
  if (pod.state == State::offline) pod.troubles.push_back({Weight::blocks, Reason::segment_container_offline, std::string(detail)});
  if (pod.state == State::hidden && pod.pod && pod.pod->is_ready)
    pod.troubles.push_back({Weight::note, Reason::data_health_unknown, concat({"cannot check the segment containers: ", detail})});
  if (pod.state == State::starting) pod.troubles.push_back({Weight::waits, Reason::segment_container_starting, std::string(detail)});
  if (pod.state != State::down) return;
  pod.troubles.push_back(
      pod.component == Component::bookie
          ? Trouble{Weight::waits, Reason::not_registered, "the pod is ready, but clients cannot find or reach its bookie"}
          : Trouble{Weight::note, Reason::outside_quorum,
                    "the pod is ready, but its server does not vote; check its log and its network, and stop no other member"});
}

void observe_failed_flushes(std::int64_t count, ObservedObject& pod) {
  constexpr std::int64_t kPersistent = 5;
  if (count <= 0) return;
  pod.troubles.push_back({count < kPersistent ? Weight::note : Weight::blocks, Reason::storage_fails,
                          concat({"failed attempts to write to long-term storage in the last ", std::to_string(health::kLogSeconds),
                                  " seconds: ", std::to_string(count), kStorageConsequence, "; the pod's log shows the cause"})});
}

void observe_failed_snapshots(std::string_view containers, ObservedObject& pod) {
  if (containers.empty()) return;
  add_cause({Weight::blocks, Reason::snapshots_fail,
             concat({"segment containers cannot save their snapshots (", containers,
                     "), so they might never start again; do not restart or scale the segment stores, and see \"Snapshots fail\" in the "
                     "manual"})},
            pod);
}

// The first line is the variable WAIT_FOR, and the others are JVM options.
void observe_settings(std::string_view settings, ObservedObject& pod) {
  constexpr std::string_view kAwaited = "WAIT_FOR=";
  if (!has_phrase(settings, kAwaited)) return;
  const auto variable = [](std::string_view name, std::string_view value) { return Value::map({{"name", name}, {"value", value}}); };
  const Value variables =
      Value::list({variable("WAIT_FOR", text_between(settings, kAwaited, "\n")), variable("JAVA_TOOL_OPTIONS", settings)});
  const Value containers = Value::list({Value::map({{"name", names::kSegmentStoreContainer}, {"env", variables}})});
  const Value spec = Value::map({{"template", Value::map({{"spec", Value::map({{"containers", containers}})}})}});
  const ComparedObject workload{"apps/v1", "StatefulSet", pod.cluster.namespace_, pod.name, nullptr, Value::map({{"spec", spec}})};
  const effective::IndexedServer store = change::indexed_server(workload, change::server_config(workload, {}));
  pod.bookie_services = store.bookie_services;
  pod.ensemble_size = store.quorums.value_or(LedgerModel()).ensemble;
}

void observe_missing_patches(std::string_view log, ObservedObject& pod) {
  const std::string_view names = text_between(log, kMissingPatches.front(), "\n");
  if (names.empty()) return;
  pod.troubles.push_back(
      {Weight::note, Reason::patches_missing,
       concat({"the agent cannot apply the patches ", names,
               " to this build of Pravega, so the server can have their faults; see \"The agent's patches\" in the manual"})});
}

void observe_server_report(const Value& report, ObservedObject& pod) {
  if (const std::string_view error = report.text_at("error"); !error.empty() && pod.pod && pod.pod->is_ready) {
    const std::string_view subject = pod.component == Component::zookeeper ? "quorum" : "segment containers";
    pod.troubles.push_back({Weight::note, Reason::data_health_unknown, concat({"cannot check the ", subject, ": ", error})});
  }
  if (report.find("state") != nullptr) observe_state(report.text_at("state"), report.text_at("detail"), pod);
  pod.is_leader = pod.is_leader || at(report, "leader") == Value(true);
  for (const std::string_view key : {"lastLines", "log"}) {
    std::optional<Trouble> cause = pod.pod && pod.pod->is_ready ? std::nullopt : wrong_architecture(report.text_at(key));
    if (cause) return add_cause(std::move(*cause), pod);
  }
  observe_missing_patches(report.text_at(report.find("patches") != nullptr ? "patches" : "log"), pod);
  observe_disk_usage(report.text_at("diskUsage"), pod);
  if (std::optional<Trouble> expiry = certificate_trouble(report.text_at("certificates"))) {
    // Other findings remain valid before the expiry.
    if (expiry->weight == Weight::blocks) {
      add_cause(std::move(*expiry), pod);
    } else {
      pod.troubles.push_back(std::move(*expiry));
    }
  }
  if (pod.component != Component::segment_store) {
    observe_crash_log(report.text_at("log"), pod);
    return;
  }
  if (const std::string_view log = report.text_at("log"); !log.empty()) {
    health::Server store{pod.name};
    read_segment_containers(log, log, store);
    observe_state(state_text(store.state), store.detail, pod);
    observe_failed_flushes(store.failed_flushes, pod);
    observe_failed_snapshots(store.failed_snapshots, pod);
  }
  observe_failed_flushes(integer_at(report, {"failedFlushes"}), pod);
  observe_failed_snapshots(report.text_at("failedSnapshots"), pod);
  const std::string_view settings = report.text_at("settings");
  // The pod has answered another command, so its node is reachable.
  if (at(report, "diskTimeout") == Value(true) && !settings.empty()) {
    pod.troubles.push_back({Weight::blocks, Reason::storage_fails,
                            concat({"a volume does not respond", kStorageConsequence, "; check the server of long-term storage"})});
  }
  observe_settings(settings, pod);
}

}  // namespace

Value last_server_exit(const Value& pod) {
  const Value* server = effective::pod_server_container(pod);
  for (const Value& container : items(at(pod, {"status", "containerStatuses"}))) {
    if (server == nullptr || container.text_at("name") != server->text_at("name")) continue;
    return at(container, {at(container, {"state", "terminated"}).is_null() ? "lastState" : "state", "terminated"});
  }
  return {};
}

std::optional<Trouble> refused_start(const Value& pod) {
  const Value exit = last_server_exit(pod);
  const std::string_view message = trim(exit.text_at("message"));
  if (at(exit, "exitCode") == Value(scripts::kIdentityMismatchExitCode))
    return Trouble{Weight::blocks, Reason::identity_mismatch, std::string(message)};
  if (at(exit, "exitCode") == Value(scripts::kPatchFailedExitCode))
    return Trouble{Weight::blocks, Reason::patch_failed, std::string(message)};
  if (at(exit, "exitCode") != Value(scripts::kUnknownDataExitCode)) return std::nullopt;
  return Trouble{Weight::blocks, Reason::metadata_missing,
                 concat({message, " If they are lost, see \"Disaster recovery\" in the manual."})};
}

void observe_last_exit(const Value& tree, ObservedObject& pod) {
  if (std::optional<Trouble> refusal = refused_start(tree)) {
    add_cause(std::move(*refusal), pod);
  } else if (pod.component == Component::bookie || pod.component == Component::zookeeper) {
    observe_crash_log(last_server_exit(tree).text_at("message"), pod);
  }
}

health::Query missing_patches_query(std::string pod, std::string_view container) {
  constexpr std::int64_t kSeconds = 70;
  return {std::move(pod), container, {}, kSeconds, kMissingPatches};
}

Component queried_component(const ClusterName& cluster) {
  return cluster.kind == ObjectKind::zookeeper_cluster    ? Component::zookeeper
         : cluster.kind == ObjectKind::bookkeeper_cluster ? Component::bookie
                                                          : Component::segment_store;
}

Value::List health_documents(const ClusterName& cluster, const health::Health& health) {
  Value::List out;
  const auto add = [&](std::string_view kind, std::string_view name) -> Value& {
    const Value metadata = Value::map({{"name", name}, {"namespace", cluster.namespace_}});
    out.push_back(Value::map({{"apiVersion", "pravegagen.io/v1alpha1"}, {"kind", kind}, {"metadata", metadata}}));
    return out.back();
  };
  const Component component = queried_component(cluster);
  if (component == Component::bookie && !health.problem.empty()) {
    add("BookieHealth", cluster.name).set("error", health.problem);
  } else if (component == Component::bookie) {
    Value& bookies = add("BookieHealth", cluster.name);
    Value::List ids;
    for (const std::string& id : health.read_only_bookies) ids.push_back(id);
    bookies.set("readOnlyBookies", std::move(ids));
    if (health.writable_bookies) bookies.set("writableBookies", *health.writable_bookies);
    bookies.set("underReplicatedLedgers", health.under_replicated_ledgers);
  }
  for (const health::Server& server : health.servers) {
    if (server.state != health::State::unknown) {
      Value& report = add("ServerHealth", server.pod);
      report.set("state", state_text(server.state));
      report.set("detail", server.detail);
      if (server.is_leader) report.set("leader", true);
      if (server.failed_flushes > 0) report.set("failedFlushes", server.failed_flushes);
      if (!server.failed_snapshots.empty()) report.set("failedSnapshots", server.failed_snapshots);
    } else if (component == Component::segment_store) {
      add("ServerHealth", server.pod).set("error", server.detail);
    } else if (component == Component::zookeeper && out.empty()) {
      add("ServerHealth", server.pod).set("error", health.problem);
    }
  }
  return out;
}

bool observe_answer(const ComparedObject& document, ObservedObjects& objects) {
  if (document.kind != "ServerHealth" || api_group(document.api_version) != "pravegagen.io") return false;
  const auto pod = objects.find(object_key({ObjectKind::pod, document.namespace_, document.name}));
  if (pod != objects.end()) observe_server_report(document.tree, pod->second);
  return true;
}

}  // namespace pvg

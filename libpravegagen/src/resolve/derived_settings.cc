#include "resolve/derived_settings.h"

#include <algorithm>
#include <bit>
#include <string>

#include "catalog/bookie_directories.h"
#include "catalog/compaction.h"
#include "catalog/properties.h"
#include "catalog/storage_limits.h"
#include "resources/component.h"
#include "resources/operator_values.h"
#include "resources/spec_access.h"
#include "schema/pass_through_type.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg::hardened {

namespace {

constexpr std::int64_t kDefaultVolume = 10 * kGibi;

std::int64_t requested_bytes(const std::optional<Value>& claim) {
  const std::optional<Quantity> size = claim ? quantity_of(storage_request(*claim)) : std::nullopt;
  return size ? size->value() : kDefaultVolume;
}

// The files of a bookie gain nothing from a larger volume.
std::int64_t counted_bytes(const std::optional<Value>& claim) { return std::min(requested_bytes(claim), kDefaultVolume); }

// Rounds down to a power of two, so that most changes of a small volume leave the result unchanged.
std::int64_t file_bytes(std::int64_t share, std::int64_t least_mebi, std::int64_t most_mebi) {
  return static_cast<std::int64_t>(std::bit_floor(static_cast<std::uint64_t>(std::clamp(share / kMebi, least_mebi, most_mebi)))) * kMebi;
}

// One ledger of each container fits into a quarter of a bookie's ledger volumes. Ledgers are as large as that permits, up to Pravega's
// default, because a segment store can run out of heap if the writes that queue up during a pause exceed one ledger.
std::int64_t ledger_bytes(std::int64_t containers, const BookkeeperResource* bookkeeper) {
  std::int64_t volume = kDefaultVolume;
  std::int64_t volumes = 1;
  if (bookkeeper != nullptr) {
    const BookkeeperStorage& storage = value_or_empty(bookkeeper->spec.storage);
    volume = requested_bytes(storage.ledger_volume_claim_template);
    if (storage.layout != "shared") volumes = std::ssize(directory_paths(kLedgerDirectories, value_or_empty(bookkeeper->spec.options)));
  }
  const std::int64_t share = volume / 4 / std::max<std::int64_t>(containers, 1);
  return file_bytes(std::min(share, kGibi) * volumes, 32, 1024);
}

// Returns the server's CPU, memory and ephemeral storage after podTemplate is applied.
Value server_resources(Component component, const WorkloadModel& workload) {
  const Value& patch = at(server_patch(workload.pod_patch, component), "resources");
  Value out;
  for (const std::string_view part : {"limits", "requests"}) {
    Value amounts;
    for (const std::string_view name : {"cpu", "ephemeral-storage", "memory"}) {
      const Value* patched = at(patch, part).find(name);
      const Value& amount = patched != nullptr ? *patched : at(workload.pass_through.resources, {part, name});
      if (!amount.is_null()) amounts.set(name, amount);
    }
    if (!amounts.empty()) out.set(part, std::move(amounts));
  }
  return out;
}

// A container whose resources podTemplate sets keeps its small defaults. A limit from the user could be below the server's request.
void inherit_resources(const Value& of_server, const WorkloadModel& workload, std::string_view name_prefix, Value& resources) {
  for (const Value& container : items(at(workload.pod_patch, {"spec", "initContainers"}))) {
    if (container.text_at("name").starts_with(name_prefix) && container.find("resources") != nullptr) return;
  }
  resources = of_server;
}

// Adds a property unless the user has set it, under any name and by any route.
void offer_unless_set(const UserSettings& user, std::string_view key, std::string value, TextMap& properties) {
  if (user.property(key) == nullptr) properties.emplace(key, std::move(value));
}

void add_storage_settings(const UserSettings& user, std::int64_t heap, TextMap& properties) {
  namespace limits = storage_limits;
  const auto offer = [&](std::string_view key, std::string value) { offer_unless_set(user, key, std::move(value), properties); };
  const std::string_view type = user.text(limits::kType);
  if (limits::joins_by_multipart_copy(type, user.is_enabled(limits::kAppends))) offer(limits::kDefragmentation, "false");
  if (type == "GCP") offer(limits::kThreads, std::to_string(limits::gcs_threads(heap)));
  if (type != "AZURE") return;
  for (const limits::ChunkSize& size : limits::kAzureChunkSizes) offer(size.key, std::to_string(size.bytes));
}

}  // namespace

void add_bookie_disk_settings(const BookkeeperClusterSpec& spec, const UserSettings& user, TextMap& variables) {
  // The generated variables do not depend on the user's variables, which override them. The start script then adapts the intervals.
  TextMap in_spec;
  for (const UserSettings::Setting& setting : user.properties) {
    if (UserSettings::is_in_spec(setting)) in_spec.set(setting.name, setting.value);
  }
  const auto offer = [&](std::string_view key, const std::string& value) {
    if (!in_spec.contains(key)) variables.emplace(concat({"BK_", key}), value);
  };
  const auto number = [&](std::string_view key) { return number_in(variables, concat({"BK_", key}), number_in(in_spec, key, 0)); };
  const BookkeeperStorage& storage = value_or_empty(spec.storage);
  const std::int64_t journal = counted_bytes(storage.journal_volume_claim_template);
  const std::int64_t journals =
      storage.layout == "shared" ? std::ssize(directory_paths(kJournalDirectories, value_or_empty(spec.options))) : 1;
  offer("journalMaxSizeMB", std::to_string(file_bytes(journal / 8 / journals, 16, 256) / kMebi));
  offer("journalMaxBackups", "1");
  // A bookie takes a checkpoint when it closes an entry log, so the journal must also hold one entry log.
  offer("logSizeLimit",
        std::to_string(file_bytes(std::min(journal / 8, counted_bytes(storage.ledger_volume_claim_template) / 16), 16, 128)));
  // An idle segment container leaves a few entries in every entry log. Only compaction frees such a log.
  offer("gcWaitTime", std::to_string(compaction::kGcMilliseconds));
  offer("minorCompactionInterval", std::to_string(compaction::minor_interval(number("gcWaitTime"))));
  offer("majorCompactionInterval", std::to_string(compaction::major_interval(number("gcWaitTime"), number("minorCompactionInterval"))));
  // Compaction blocks garbage collection, and the default rate would take minutes for a log of small entries.
  if (!in_spec.contains("compactionRate")) offer("compactionRateByEntries", "50000");
  // A bookie must become read-only while compaction still has space, and must then keep compacting.
  offer("diskCheckInterval", "2000");
  offer("isForceGCAllowWhenNoSpace", "true");
}

void add_segment_store_settings(const UserSettings& user, const PravegaLinks& links, const memory::Plan& memory, TextMap& properties) {
  const auto offer = [&](std::string_view key, std::int64_t value) { offer_unless_set(user, key, std::to_string(value), properties); };
  add_storage_settings(user, memory.heap, properties);
  const std::int64_t direct_memory = memory.direct;
  const std::int64_t ledger = ledger_bytes(user.integer(kContainerCountOption), links.bookkeeper);
  offer("bookkeeper.ledger.size.max", ledger);
  // A container keeps the writes since its last checkpoint on the bookies, and it cannot start unless they fit into the cache. By default,
  // they can be 300 MiB.
  const std::int64_t checkpoint = file_bytes(std::min(ledger / 4, direct_memory / 16), 32, 128);
  offer("durablelog.checkpoint.commit.length.total", checkpoint);
  offer("durablelog.checkpoint.commit.count.min", checkpoint / kMebi);
  // Unacknowledged writes occupy direct memory in the segment store and in the bookies. The default is 256 MiB for each container.
  offer("bookkeeper.write.outstanding.bytes.max", 32 * kMebi);
  // Only this timeout replaces a bookie that stops responding. By default, writes wait or queue in memory for 60 seconds.
  offer("bookkeeper.write.timeout.milliseconds", 10000);
  // The pause before a retry of a ZooKeeper request reaches 31 times this value. By default, it outlasts a lost quorum by minutes.
  offer("pravegaservice.zk.connect.retries.interval.milliseconds", kZookeeperRetryMilliseconds);
  // Writes to a container pause until it has recovered. By default, a segment store recovers two at a time.
  offer("pravegaservice.container.parallelStarts", 4);

  // These properties are not options of Pravega, so the catalog does not know them.
  const auto offer_property = [&](std::string_view name, const char* value) { offer_unless_set(user, name, value, properties); };
  // By default, a recovery waits 2 seconds for an unreachable bookie in each batch of 64 entries, and 30 seconds in the last one. Only the
  // rack-aware policy of BookKeeper's client reads from registered bookies first. It needs no racks.
  offer_property("org.apache.bookkeeper.conf.readsystemproperties", "true");
  offer_property("ensemblePlacementPolicy", "org.apache.bookkeeper.client.RackawareEnsemblePlacementPolicy");
  offer_property("reorderReadSequenceEnabled", "true");
  // By default, each of the 200 storage threads keeps a direct buffer of its largest file read, which is up to 1 MiB. After a reader has
  // caught up, too little memory can remain for network buffers.
  offer_property("jdk.nio.maxCachedBufferSize", "131072");

  // Half of the direct memory is the cache, and the rest is for network buffers. A container fails if the cache overflows, and it can admit
  // all outstanding writes of a connection, up to 128 MiB, in one batch. With a small cache, it must therefore throttle earlier than at
  // 90%.
  constexpr std::string_view kSize = "pravegaservice.cache.size.max";
  constexpr std::string_view kMost = "pravegaservice.cache.utilization.percent.max";
  constexpr std::string_view kTarget = "pravegaservice.cache.utilization.percent.target";
  const std::int64_t half = std::max<std::int64_t>(direct_memory / 2, 1);
  std::int64_t cache = half;
  const bool has_own_size = user.overriding(kSize, std::to_string(half)) != nullptr;
  const bool has_own_thresholds = user.property(kMost) != nullptr || user.property(kTarget) != nullptr;
  if (half < 1536 * kMebi && !has_own_size && !has_own_thresholds) {
    // The cache allocates memory on demand. It needs more than its half to recover a log that was written with the default checkpoints.
    cache = std::max(half, std::min(direct_memory - (128 * kMebi), 640 * kMebi));
    const std::int64_t most = std::max<std::int64_t>(100 - (160 * kMebi * 100 / half), 50);
    offer(kMost, most * half / cache);
    offer(kTarget, (most - 15) * half / cache);
  }
  properties.emplace(kSize, std::to_string(cache));
}

void add_controller_settings(const UserSettings& user, TextMap& properties) {
  // The health endpoints answer from a cache, which is refreshed every 10 seconds by default. A refresh only reads flags in memory.
  offer_unless_set(user, "controller.health.frequency.seconds", "1", properties);
}

std::int64_t processor_count(const Quantity& cpu_limit) { return std::clamp<std::int64_t>(cpu_limit.value(), 2, 1024); }

void add_processor_count(const UserSettings& user, const WorkloadModel& workload, TextList& jvm_options) {
  const Value resources = server_resources(user.component, workload);
  const std::optional<Quantity> limit = quantity_of(&at(resources, {"limits", "cpu"}));
  if (!limit || limit->is_zero() || user.has_jvm_option(kProcessorCountOption)) return;
  jvm_options.push_back(concat({kProcessorCountOption, std::to_string(processor_count(*limit))}));
}

void size_init_containers(Model& model) {
  for_each_workload(model, [](Component component, WorkloadModel& workload) {
    const Value resources = server_resources(component, workload);
    for (PreparationModel& one : workload.preparations) inherit_resources(resources, workload, one.container, one.resources);
    if (workload.secret_properties)
      inherit_resources(resources, workload, workload.secret_properties->container, workload.secret_properties->resources);
  });
  const auto size_plugins = [](Component component, auto& server) {
    if (server.plugins)
      inherit_resources(server_resources(component, server.workload), server.workload, "plugin-", server.plugins->resources);
  };
  for (PravegaModel& pravega : model.pravega) {
    size_plugins(Component::controller, pravega.controller);
    size_plugins(Component::segment_store, pravega.segment_store);
  }
}

}  // namespace pvg::hardened

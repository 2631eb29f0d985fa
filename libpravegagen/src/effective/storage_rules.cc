// Rules about the location of long-term storage, and about settings with which it rejects Pravega's writes.
#include <algorithm>
#include <string>

#include "catalog/storage_limits.h"
#include "effective/server_checks.h"
#include "resources/spec_access.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg::effective {

namespace {

// Reports at the property if the user has set it, and otherwise at the place that selects the storage.
void require_value(const CheckedServer& server, std::span<const ActiveProperty> properties, std::string_view key, std::string_view value,
                   const std::string& message, bool loses_data = false) {
  if (!server.config.property_or_default(key).known) return;
  const auto given = [&](std::string_view name) {
    return std::ranges::find_if(properties, [&](const ActiveProperty& one) { return one.cause && one.setting->name == name; });
  };
  if (const auto own = given(key); own != properties.end()) {
    std::string hint = value_hint(own->cause, *own->setting, value);
    if (loses_data) return report_certain_loss(server.run, own->cause, Code::storage_limit, message, std::move(hint));
    return report_property(server.run, *own, Severity::warning, Code::storage_limit, message, std::move(hint));
  }
  const auto type = given(storage_limits::kType);
  const Cause field{Cause::Route::field, &server.input.document, &at(server.input.document.root, {"spec", "pravega"})};
  const Cause& cause = type != properties.end() ? type->cause : field;
  std::string hint = concat({"set `", key, ": \"", value, "\"` in spec.pravega.options"});
  if (loses_data) return report_certain_loss(server.run, cause, Code::storage_limit, message, std::move(hint));
  report(server.run, cause, Severity::warning, Code::storage_limit, message, std::move(hint));
}

std::string stalls(std::string_view cause) {
  return concat({cause, "; the segment stores then stop writing to long-term storage, and the bookies fill up"});
}

}  // namespace

// These are the values of sizing/starter.cc.
void check_placeholders(const RunFacts& run, const PravegaResource& pravega, RenderedServers& servers) {
  const pvg::LongTermStorage& storage = value_or_empty(pravega_of(pravega).longterm_storage);
  const auto check = [&](const std::optional<std::string>& value, std::string_view placeholder, std::string_view type,
                         std::string_view field, Severity severity) {
    if (value != placeholder) return;
    const IndexedServer* stores = servers.indexed(pravega.document, Component::segment_store);
    const std::string_view used = stores != nullptr ? std::string_view(stores->storage.written) : std::string_view();
    const bool is_overridden = !used.empty() && used.find(placeholder) == std::string_view::npos;
    if (is_overridden) return;
    const FieldPath path = pravega_path<&PravegaSpec::longterm_storage>();
    run.diagnostics.add(diagnostic_at(
        *pravega.document, severity, Code::placeholder, (type == "nfs" ? path / "filesystem" : path) / type / field,
        "this value is the placeholder of `pravegagen init`; the location of long-term storage cannot change later",
        "replace it with your own location, and check the other fields of this storage; if a cluster already has data there, waive PVG1326 "
        "in spec.lint.waivers of the RenderConfig"));
  };
  // The reserved name of the NFS server is also usual in examples, so only the whole export identifies an unedited file.
  const auto& nfs = value_or_empty(value_or_empty(storage.filesystem).nfs);
  check(nfs.server, "nfs.example.com", "nfs", "server", nfs.path == "/exports/pravega" ? run.harm() : Severity::warning);
  check(value_or_empty(storage.s3).bucket, "example-streams", "s3", "bucket", run.harm());
  check(value_or_empty(storage.gcp).bucket, "example-streams", "gcp", "bucket", run.harm());
  check(value_or_empty(storage.azure).endpoint, "https://example.blob.core.windows.net", "azure", "endpoint", run.harm());
  check(value_or_empty(storage.hdfs).uri, "hdfs://namenode.example.com:8020/", "hdfs", "uri", run.harm());
}

void check_storage_limits(const CheckedServer& server, std::span<const ActiveProperty> properties) {
  namespace limits = storage_limits;
  const ServerConfig& config = server.config;
  const bool appends = config.is_enabled(limits::kAppends);
  // Pravega ignores the minimum size if appends are turned off.
  const bool skips_small_chunks = appends && config.amount("storage.concat.size.bytes.min") >= limits::kS3PartBytes;
  if (limits::joins_by_multipart_copy(config.storage.type, appends) && config.is_enabled(limits::kDefragmentation) && !skips_small_chunks) {
    require_value(server, properties, limits::kDefragmentation, "false",
                  stalls("Pravega joins the chunks of transactions with a multipart copy, which S3 rejects for parts below 5 MiB"));
  }
  if (config.storage.type == "GCP" && config.memory.heap) {
    const std::int64_t threads = limits::gcs_threads(*config.memory.heap);
    if (config.amount(limits::kThreads) > 2.0 * static_cast<double>(threads)) {
      require_value(server, properties, limits::kThreads, std::to_string(threads),
                    "each storage thread needs 30 MiB of heap for an upload to Google Cloud Storage, so the segment stores can run out of "
                    "memory when they flush many segments");
    }
  }
  if (config.storage.type != "AZURE") return;
  if (!appends) {
    require_value(server, properties, limits::kAppends, "true",
                  "without appends, Pravega's snapshot grows with each flush and can exceed Azure's block size after about 40 days; the "
                  "segment container then cannot start again",
                  true);
  }
  if (has_agent(*config.pod)) return;  // It splits a large write, and leaves a full blob.
  for (const limits::ChunkSize& size : limits::kAzureChunkSizes) {
    if (config.amount(size.key) <= static_cast<double>(size.bytes)) continue;
    require_value(server, properties, size.key, std::to_string(size.bytes),
                  stalls(concat({size.key, " lets a blob exceed Azure's limit of 50,000 blocks, after 17 days at the earliest"})));
  }
  // Existing segments keep their larger chunks.
  if (constexpr std::string_view kFlushSize = "writer.flush.size.bytes.max"; config.amount(kFlushSize) > limits::kAzureBlockBytes) {
    require_value(server, properties, kFlushSize, std::to_string(limits::kAzureBlockBytes),
                  stalls(concat({"Azure rejects a block above 4 MiB, which ", kFlushSize, " permits"})));
  }
}

}  // namespace pvg::effective

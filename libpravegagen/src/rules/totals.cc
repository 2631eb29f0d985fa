#include "rules/totals.h"

#include <algorithm>
#include <string>

#include "catalog/bookie_directories.h"
#include "resources/limits.h"
#include "resources/spec_access.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg {

namespace {

std::int64_t directory_count(const BookkeeperResource& resource) {
  std::int64_t count = 0;
  for (const Directories& kind : {kLedgerDirectories, kJournalDirectories, kIndexDirectories}) {
    count += 1 + std::ranges::count(option(value_or_empty(resource.spec.options), kind.option).value_or(""), ',');
  }
  return count;
}

// Each item also counts with the syntax around it.
std::int64_t text_bytes(const Value& value) {
  constexpr std::int64_t kSyntax = 16;
  std::int64_t bytes = value.is_string() ? std::ssize(value.string()) : 0;
  for (const Value& item : items(value)) bytes += kSyntax + text_bytes(item);
  for (const Member& member : members(value)) bytes += kSyntax + std::ssize(member.key) + text_bytes(member.value);
  return bytes;
}

std::int64_t common_bytes(const RenderConfigSpec& config) {
  std::int64_t bytes = 0;
  for (const auto* entries : {&config.common_labels, &config.common_annotations}) {
    for (const auto& [key, value] : value_or_empty(*entries)) bytes += std::ssize(key) + std::ssize(value);
  }
  return bytes;
}

// Reports the resource with which the total exceeds its limit.
struct Total {
  std::int64_t limit;
  std::string_view subject;
  Diagnostics& diagnostics;
  std::int64_t sum = 0;

  void add(std::int64_t count, const Document& resource, PathMaker path) {
    const bool had_room = fits();
    sum += std::max<std::int64_t>(count, 0);
    if (!had_room || fits()) return;
    diagnostics.add(diagnostic_at(
        resource, Severity::error, Code::too_large, path(),
        concat({"with this resource, the input has ", std::to_string(sum), " ", subject, ", but the limit is ", std::to_string(limit)}),
        "reduce this count, or render each deployment separately"));
  }
  [[nodiscard]] bool fits() const { return sum <= limit; }
};

}  // namespace

bool check_totals(const Program& program, const RenderConfigSpec& config, Diagnostics& diagnostics) {
  Total objects{limits::kRepeatedObjects, "Services for segment stores and StatefulSets for zones", diagnostics};
  Total bytes{limits::kRepeatedBytes, "bytes of settings that repeat for each segment store or zone", diagnostics};
  const std::int64_t common = common_bytes(config);
  Total claims{limits::kClaims, "PersistentVolumeClaims", diagnostics};
  for (const ZookeeperResource& resource : program.zookeeper) {
    const std::int64_t volumes = value_or_empty(resource.spec.persistence).data_log_volume_claim_template ? 2 : 1;
    claims.add(volumes * resource.spec.replicas.value_or(3), *resource.document, &field_path<&ZookeeperClusterSpec::replicas>);
  }
  for (const BookkeeperResource& resource : program.bookkeeper) {
    const std::int64_t zones = std::ssize(value_or_empty(value_or_empty(resource.spec.rack_awareness).zones));
    const PathMaker path = &field_path<&BookkeeperClusterSpec::rack_awareness, &RackAwareness::zones>;
    objects.add(zones, *resource.document, path);
    const Value& spec = at(resource.document->root, "spec");
    if (zones > 1) bytes.add(zones * (common + text_bytes(spec) - text_bytes(at(spec, "rackAwareness"))), *resource.document, path);
    const std::int64_t volumes = value_or_empty(resource.spec.storage).layout == "shared" ? 3 : directory_count(resource);
    claims.add(volumes * std::max<std::int64_t>(resource.spec.replicas.value_or(4), zones), *resource.document,
               &field_path<&BookkeeperClusterSpec::replicas>);
  }
  const std::optional<std::int32_t>& autoscaled = value_or_empty(value_or_empty(config.autoscaling).segment_store).max;
  for (const PravegaResource& resource : program.pravega) {
    if (!value_or_empty(resource.spec.external_access).enabled.value_or(false)) continue;
    const std::int64_t services = std::max(autoscaled.value_or(0), pravega_of(resource).segment_store_replicas.value_or(3));
    const Value& spec = at(resource.document->root, "spec");
    const std::int64_t each =
        common + text_bytes(at(spec, "externalAccess")) + text_bytes(at(spec, {"pravega", "segmentStoreSvcAnnotations"}));
    objects.add(services, *resource.document, &pravega_path<&PravegaSpec::segment_store_replicas>);
    if (objects.fits()) bytes.add(services * each, *resource.document, &pravega_path<&PravegaSpec::segment_store_replicas>);
  }
  return objects.fits() && bytes.fits() && claims.fits();
}

void check_directory_counts(const Program& program, Diagnostics& diagnostics) {
  for (const BookkeeperResource& resource : program.bookkeeper) {
    const std::int64_t count = directory_count(resource);
    if (count <= limits::kDirectories) continue;
    diagnostics.add(
        diagnostic_at(*resource.document, Severity::error, Code::too_large, bookkeeper_options_path() / kLedgerDirectories.option,
                      concat({"each bookie has ", std::to_string(count), " ledger, journal and index directories, but the limit is ",
                              std::to_string(limits::kDirectories)}),
                      "list one directory for each disk"));
  }
}

}  // namespace pvg

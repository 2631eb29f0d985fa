#include "resources/spec_access.h"

#include <charconv>

#include "catalog/properties.h"
#include "catalog/property_value.h"
#include "catalog/shell_text.h"
#include "text/trim.h"

namespace pvg {

std::optional<std::string_view> option(const TextMap& options, std::string_view key) {
  const auto found = options.find(key);
  if (found == options.end()) return std::nullopt;
  return found->second;
}

std::int64_t number_in(const TextMap& options, std::string_view key, std::int64_t otherwise) {
  const auto text = option(options, key);
  if (!text) return otherwise;
  std::int64_t number = otherwise;
  std::from_chars(text->data(), text->data() + text->size(), number);
  return number;
}

std::string_view storage_type(const LongTermStorage& storage) {
  if (storage.filesystem) return "FILESYSTEM";
  if (storage.ecs) return "EXTENDEDS3";
  if (storage.hdfs) return "HDFS";
  if (storage.s3) return "S3";
  if (storage.azure) return "AZURE";
  if (storage.gcp) return "GCP";
  return storage.custom ? "" : "FILESYSTEM";
}

void add_custom_storage_options(const LongTermStorage& storage, TextMap& options) {
  for (const auto& [name, value] : value_or_empty(value_or_empty(storage.custom).options)) {
    const auto other = option(options, name);
    if (!other || value > *other) options.set(name, value);
  }
}

bool is_inline_secret(std::string_view name, std::string_view value) {
  return !value.empty() && find_variable(value) == std::string_view::npos && is_secret_property(Product::pravega, name);
}

bool is_true(std::optional<std::string_view> value) { return value && property_switch(Product::pravega, *value).value_or(false); }

TextMap ledger_path_variables(std::string_view path) {
  const std::vector<std::string_view> parts = split(path, '/');
  constexpr std::size_t kParts = 5;
  if (parts.size() != kParts || !parts[0].empty() || parts[1].empty() || parts[2].empty() || parts[3].empty() || parts[4] != "ledgers")
    return {};
  TextMap out = {{"PRAVEGA_CLUSTER_NAME", std::string(parts[2])}};
  // Not what the image takes anyway.
  if (parts[1] != "pravega") out.set("PRAVEGA_PATH", std::string(parts[1]));
  if (parts[3] != "bookkeeper") out.set("BK_CLUSTER_NAME", std::string(parts[3]));
  return out;
}

bool is_on_one_node(const PravegaSpec& pravega, std::optional<std::int32_t> nodes, bool has_autoscaler) {
  return nodes == 1 || (!has_autoscaler && pravega.segment_store_replicas == 1);
}

bool shares_metallb_address(const PravegaSpec& pravega) {
  const TextMap& annotations = value_or_empty(pravega.segment_store_svc_annotations);
  const bool allows_sharing =
      annotations.contains("metallb.io/allow-shared-ip") || annotations.contains("metallb.universe.tf/allow-shared-ip");
  return allows_sharing && !value_or_empty(pravega.segment_store_load_balancer_ip).empty();
}

}  // namespace pvg

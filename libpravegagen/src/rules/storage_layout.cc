#include "rules/storage_layout.h"

#include "resources/version.h"
#include "rules/rule_tools.h"

namespace pvg {

std::string_view default_storage_layout(std::string_view version) {
  return is_version_below(version, "0.10.0") ? kRollingStorage : std::string_view("CHUNKED_STORAGE");
}

StorageLayout storage_layout(const PravegaClusterSpec& spec, std::string_view version) {
  const PravegaSpec& pravega = value_or_empty(spec.pravega);
  FieldPath options = pravega_options_path() / kStorageLayoutOption;
  if (const auto value = option(value_or_empty(pravega.options), kStorageLayoutOption)) return {*value, std::move(options)};
  const CustomStorage& custom = value_or_empty(value_or_empty(pravega.longterm_storage).custom);
  if (const auto value = option(value_or_empty(custom.options), kStorageLayoutOption)) {
    return {*value,
            pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::custom, &CustomStorage::options>() / kStorageLayoutOption};
  }
  const TextList& jvm = value_or_empty(pravega.segment_store_jvm_options);
  for (std::size_t i = 0; i < jvm.size(); ++i) {
    const std::string_view text = jvm[i];
    const std::size_t equals = text.find('=');
    if (equals == std::string_view::npos || !text.starts_with("-D") || text.substr(2, equals - 2) != kStorageLayoutOption) continue;
    return {text.substr(equals + 1), pravega_path<&PravegaSpec::segment_store_jvm_options>() / i};
  }
  return {default_storage_layout(version), std::move(options)};
}

bool has_rolling_storage(const PravegaClusterSpec& spec, std::string_view version) {
  const LongTermStorage& storage = value_or_empty(value_or_empty(spec.pravega).longterm_storage);
  return is_version_below(version, "0.13.0") && !storage.s3 && !storage.azure && !storage.gcp;
}

}  // namespace pvg

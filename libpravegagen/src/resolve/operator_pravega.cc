#include "resolve/operator_pravega.h"

#include "resolve/pod_parts.h"
#include "resolve/resolve.h"

namespace pvg {

namespace detail {

std::string external_service_type(const PravegaClusterSpec& spec, const std::optional<std::string>& own) {
  if (!value_or_empty(own).empty()) return *own;
  const std::string& type = value_or_empty(value_or_empty(spec.external_access).type);
  return type.empty() ? "LoadBalancer" : type;
}

std::int32_t max_unavailable(std::int32_t replicas, const std::optional<std::int32_t>& wanted) {
  return replicas == 1 ? 0 : value_or_empty(wanted);
}

TextMap pravega_pod_annotations(const PravegaClusterSpec& spec, const std::optional<TextMap>& user) {
  TextMap out = {{"pravega.version", value_or_empty(spec.version)}};
  for (const auto& [key, value] : value_or_empty(user)) out.set(key, value);
  return out;
}

ImageModel pravega_image(const PravegaClusterSpec& spec) {
  const PravegaImage& given = value_or_empty(value_or_empty(spec.pravega).image);
  return {image(value_or_empty(given.repository), value_or_empty(spec.version)), value_or_empty(given.pull_policy)};
}

Value not_privileged() { return Value::map({{"privileged", false}}); }

}  // namespace detail

PravegaModel resolve_pravega(const PravegaResource& resource) {
  return {std::nullopt, std::nullopt, std::nullopt, detail::resolve_controller(resource), detail::resolve_segment_store(resource)};
}

}  // namespace pvg

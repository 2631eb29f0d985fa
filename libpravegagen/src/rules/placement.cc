// Rules about where pods run: affinities, spreading, racks.
#include <algorithm>
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "resources/operator_values.h"
#include "rules/rule_tools.h"

namespace pvg::rules {

void affinities(const PravegaResource& resource, DecodeContext& context) {
  const PravegaSpec& pravega = pravega_of(resource);
  check_affinity(pravega.controller_pod_affinity, &pravega_path<&PravegaSpec::controller_pod_affinity>, context);
  check_affinity(pravega.segment_store_pod_affinity, &pravega_path<&PravegaSpec::segment_store_pod_affinity>, context);
}

void racks(const BookkeeperResource& resource, DecodeContext& context) {
  if (!resource.spec.rack_awareness) return;
  const TextList& zones = value_or_empty(resource.spec.rack_awareness->zones);
  const FieldPath path = field_path<&BookkeeperClusterSpec::rack_awareness, &RackAwareness::zones>();
  if (zones.size() < 2) {
    context.error(Code::rack_zones, path, "rack awareness requires at least two zones", "list two or more zones, or remove rackAwareness");
  }
  TextList sorted = zones;
  std::sort(sorted.begin(), sorted.end());
  if (std::adjacent_find(sorted.begin(), sorted.end()) != sorted.end()) {
    context.error(Code::rack_zones, path, "a zone is listed twice", "remove the duplicate");
  }
  const std::int32_t bookies = resource.spec.replicas.value_or(4);
  if (bookies < static_cast<std::int32_t>(zones.size())) {
    context.error(Code::rack_zones, path,
                  "each zone needs at least one bookie, but there are " + std::to_string(zones.size()) + " zones and spec.replicas is " +
                      std::to_string(bookies),
                  set_hint("spec.replicas", std::to_string(zones.size())) + " or more, or list fewer zones");
  }
}

void affinity(const BookkeeperResource& resource, DecodeContext& context) {
  check_affinity(resource.spec.affinity, &field_path<&BookkeeperClusterSpec::affinity>, context);
}

void affinity(const ZookeeperResource& resource, DecodeContext& context) {
  check_affinity(value_or_empty(resource.spec.pod).affinity, &field_path<&ZookeeperClusterSpec::pod, &ZookeeperPodPolicy::affinity>,
                 context);
}

// The pods carry app: <cluster>; a selector of other labels spreads nothing.
void spread_selectors(const ZookeeperResource& resource, DecodeContext& context) {
  const ZookeeperPodPolicy& pod = value_or_empty(resource.spec.pod);
  if (!pod.topology_spread_constraints || !pod.topology_spread_constraints->is_list()) return;
  TextMap labels = value_or_empty(resource.spec.labels);
  labels.emplace("release", resource.name);
  for (const auto& [key, value] : value_or_empty(pod.labels)) labels.set(key, value);
  labels.set("app", resource.name);
  labels.set("kind", "ZookeeperMember");
  for (std::size_t i = 0; i < pod.topology_spread_constraints->items().size(); ++i) {
    const Value* selector = member_of(&pod.topology_spread_constraints->items()[i], "labelSelector");
    const Value* wanted = member_of(selector, "matchLabels");
    if (wanted == nullptr || !wanted->is_map()) continue;
    const bool matches = std::all_of(wanted->members().begin(), wanted->members().end(), [&](const Member& label) {
      const auto found = labels.find(label.key);
      return found != labels.end() && label.value.is_string() && found->second == label.value.string();
    });
    if (matches) continue;
    context.warning(Code::selector_misses_pods,
                    field_path<&ZookeeperClusterSpec::pod, &ZookeeperPodPolicy::topology_spread_constraints>() / i / "labelSelector",
                    "this selector matches no pods of this cluster, so the constraint does not spread them",
                    set_hint("labelSelector", "{matchLabels: {app: " + resource.name + "}}"));
  }
}

}  // namespace pvg::rules

// Where pods may run, as Kubernetes writes it: anti-affinity and topology spread, made of the label_selector() of a component.
#pragma once

#include <cstdint>

#include "model/platform.h"
#include "schema/table.h"
#include "value/value.h"

namespace pvg::placement {

inline constexpr std::string_view kHostLabel = "kubernetes.io/hostname";
inline constexpr std::string_view kZoneLabel = "topology.kubernetes.io/zone";
inline constexpr std::string_view kRequiredRules = "requiredDuringSchedulingIgnoredDuringExecution";

// {matchLabels: …}
[[nodiscard]] Value label_selector(const TextMap& labels);

// Whether an object with these labels matches one of `matchExpressions`, or a whole selector. A missing selector matches nothing.
[[nodiscard]] bool matches_expression(const Value& expression, const Value& labels);
[[nodiscard]] bool selects(const Value& selector, const Value& labels);

// No two pods on one host; only a preference when the declared nodes are fewer than the replicas.
[[nodiscard]] Value apart_on_hosts(const Value& selector, bool required);

// Restricts an affinity to the nodes of one zone. Node selector terms are ORed, so the zone is added to each term.
void require_zone(std::string_view zone, Value& affinity);

// Adds a preference for amd64 nodes, unless the affinity has one about the architecture. A requirement would exclude emulation.
void prefer_amd64(Value& affinity);

// Adds tolerations that evict a pod from a failed node after 20 seconds instead of five minutes, unless the given ones decide that.
[[nodiscard]] Value leave_failed_nodes(Value::List tolerations);

// The member of an object. If the member is not an object, it is replaced with an empty one.
[[nodiscard]] Value& object_at(Value& object, std::string_view member);

enum class Binding : std::uint8_t { must, should };

// One topology spread constraint with a skew of one. One that must hold honours taints, so that a lost node or zone does not
// count as an empty one and hold up the others.
[[nodiscard]] Value spread(std::string_view topology_key, Binding binding, const Value& selector);

[[nodiscard]] Value spread_over_hosts(Binding binding, const Value& selector);
[[nodiscard]] Value spread_over_zones(Binding binding, const Value& selector);

// Returns the zone constraint for pods with data. It is required only if zones are declared, because it excludes nodes without a zone
// label.
[[nodiscard]] Value spread_data_over_zones(const Platform& platform, const Value& selector);

// Whether the node selector and the node affinity of a pod spec allow the zone. Requirements on other labels are assumed to match some
// node of each zone.
[[nodiscard]] bool allows_zone(const Value& spec, const std::string& zone);

// Whether required anti-affinity allows only one pod with these labels in each domain of the topology key.
[[nodiscard]] bool is_apart(const Value& affinity, const Value& labels, std::string_view topology_key);

}  // namespace pvg::placement

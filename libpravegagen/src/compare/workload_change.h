// What a change of a StatefulSet or Deployment comes to: whether its pods are made anew, whether it must be, what its claims do.
// What is done about it is rollout.h's.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "compare/object_difference.h"

namespace pvg {

struct ClaimGrowth {
  std::string claim_template;
  std::string size;
};

struct WorkloadChange {
  bool pods = false;                            // the pod template is another one
  bool recreate = false;                        // a field that the server never changes is another one
  bool selector = false;                        // among these the selector: the pods there are do not have its labels
  bool updates_itself = true;                   // the new one replaces its pods without being asked
  std::optional<std::int64_t> replicas_before;  // none: an autoscaler's
  std::optional<std::int64_t> replicas_after;
  std::vector<ClaimGrowth> growth;
  std::vector<std::string> new_claims;  // templates
  std::vector<std::string> lost_claims;
  std::vector<std::string> kept_claims;  // fields of templates that only claims made later will have
  std::string image_before;              // of the first container; both empty when it stays
  std::string image_after;

  [[nodiscard]] bool scales() const { return replicas_before && replicas_after && *replicas_before != *replicas_after; }
  [[nodiscard]] bool shrinks() const { return scales() && *replicas_after < *replicas_before; }
};

// Of a difference of the kind `changed`; the objects are those that it is of.
[[nodiscard]] WorkloadChange workload_change(const ObjectDifference& difference, const ComparedObject& before, const ComparedObject& after);

// Returns whether a quantity increases.
[[nodiscard]] bool is_growth(const FieldChange& field);

inline constexpr std::string_view kAttributesClass = "volumeAttributesClassName";

// Whether the API server accepts this change, apart from an expansion, for a bound PVC. `path` is that of the field inside the PVC.
[[nodiscard]] bool is_claim_update(std::string_view path, const FieldChange& field);

// These accept a PVC, a volumeClaimTemplate or a patch. The comparison is false if either side has no size.
[[nodiscard]] const Value& requested_storage(const Value& claim);
[[nodiscard]] std::string_view attributes_class(const Value& claim);
[[nodiscard]] bool requests_less(const Value& claim, const Value& other);

// Names of a set's claim templates.
[[nodiscard]] std::vector<std::string> claim_templates(const ComparedObject& set);
[[nodiscard]] std::optional<std::int64_t> replicas_of(const ComparedObject& workload);

}  // namespace pvg

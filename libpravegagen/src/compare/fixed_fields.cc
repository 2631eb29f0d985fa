#include "compare/fixed_fields.h"

#include <algorithm>

namespace pvg {

const std::vector<FixedField>& fixed_fields() {
  static const std::vector<FixedField> fields = {
      {"StatefulSet", {"spec", "selector"}, NewValue::recreate_alone},
      {"StatefulSet", {"spec", "serviceName"}, NewValue::recreate_alone},
      {"StatefulSet", {"spec", "podManagementPolicy"}, NewValue::recreate_alone},
      {"Deployment", {"spec", "selector"}, NewValue::recreate},
      {"Service", {"spec", "clusterIP"}, NewValue::recreate},
      {"Service", {"spec", "loadBalancerClass"}, NewValue::recreate},
      {"Job", {"spec", "template"}, NewValue::recreate},
      {"PersistentVolume", {"spec", "nfs"}, NewValue::never},
      {"RoleBinding", {"roleRef"}, NewValue::recreate},
      {"ClusterRoleBinding", {"roleRef"}, NewValue::recreate},
  };
  return fields;
}

bool is_at_or_below(std::string_view path, std::string_view field) {
  return path.starts_with(field) && (path.size() == field.size() || path[field.size()] == '.' || path[field.size()] == '[');
}

bool is_fixed(std::string_view kind, std::string_view path) {
  if (kind == "StatefulSet" && is_at_or_below(path, "spec.volumeClaimTemplates")) return true;
  if (kind == "PersistentVolumeClaim")
    return is_at_or_below(path, "spec") && path != "spec.resources.requests.storage" && path != "spec.volumeAttributesClassName";
  const std::vector<FixedField>& fields = fixed_fields();
  return std::any_of(fields.begin(), fields.end(),
                     [&](const FixedField& fixed) { return fixed.kind == kind && is_at_or_below(path, fixed.path.text()); });
}

}  // namespace pvg

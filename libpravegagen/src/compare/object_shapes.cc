#include "compare/object_shapes.h"

#include <algorithm>
#include <array>
#include <utility>

namespace pvg {

namespace {

using Shape = KubernetesField::Shape;

// A field of a type that Kubernetes' table does not have. The target is a type of either table, "Quantity", or empty.
struct Row {
  std::string_view type;
  std::string_view member;
  std::string_view target;
  Shape shape = Shape::one;
  std::string_view keys = {};
  bool left_out_when_empty = false;
};

constexpr auto kRows = std::to_array<Row>({
    {"StatefulSet", "metadata", "ObjectMeta"},
    {"StatefulSet", "spec", "StatefulSetSpec"},
    {"StatefulSetSpec", "template", "PodTemplateSpec"},
    {"StatefulSetSpec", "volumeClaimTemplates", "ClaimTemplate", Shape::list, "metadata.name"},
    {"StatefulSetSpec", "selector", "LabelSelector"},
    {"ClaimTemplate", "metadata", "ObjectMeta"},
    {"ClaimTemplate", "spec", "PersistentVolumeClaimSpec"},
    {"Deployment", "metadata", "ObjectMeta"},
    {"Deployment", "spec", "DeploymentSpec"},
    {"DeploymentSpec", "template", "PodTemplateSpec"},
    {"DeploymentSpec", "selector", "LabelSelector"},
    {"Job", "metadata", "ObjectMeta"},
    {"Job", "spec", "JobSpec"},
    {"JobSpec", "template", "PodTemplateSpec"},
    {"Service", "metadata", "ObjectMeta"},
    {"Service", "spec", "ServiceSpec"},
    {"ServiceSpec", "ports", "ServicePort", Shape::list, "port,protocol"},
    {"ServiceSpec", "publishNotReadyAddresses", "", Shape::one, "", true},
    {"ServiceSpec", "loadBalancerIP", "", Shape::one, "", true},
    {"ServicePort", "name", "", Shape::one, "", true},
    {"ServiceAccount", "metadata", "ObjectMeta"},
    {"ServiceAccount", "imagePullSecrets", "", Shape::list, "name"},
    {"ServiceAccount", "secrets", "", Shape::list, "name"},
    {"ConfigMap", "metadata", "ObjectMeta"},
    {"ConfigMap", "binaryData", "", Shape::map, "", true},
    {"ConfigMap", "data", "", Shape::map, "", true},
    {"Secret", "metadata", "ObjectMeta"},
    {"Secret", "data", "", Shape::map, "", true},
    {"PersistentVolumeClaim", "metadata", "ObjectMeta"},
    {"PersistentVolumeClaim", "spec", "PersistentVolumeClaimSpec"},
    {"PersistentVolume", "metadata", "ObjectMeta"},
    {"PersistentVolume", "spec", "PersistentVolumeSpec"},
    {"PersistentVolumeSpec", "capacity", "Quantity", Shape::map},
    {"PersistentVolumeSpec", "nfs", "NFSVolumeSource"},
    {"PersistentVolumeSpec", "storageClassName", "", Shape::one, "", true},
    {"PodDisruptionBudget", "metadata", "ObjectMeta"},
    {"PodDisruptionBudget", "spec", "PodDisruptionBudgetSpec"},
    {"PodDisruptionBudgetSpec", "selector", "LabelSelector"},
    {"Role", "metadata", "ObjectMeta"},
    {"Role", "rules", "PolicyRule", Shape::list},
    {"ClusterRole", "metadata", "ObjectMeta"},
    {"ClusterRole", "rules", "PolicyRule", Shape::list},
    {"RoleBinding", "metadata", "ObjectMeta"},
    {"RoleBinding", "roleRef", "RoleRef"},
    {"RoleBinding", "subjects", "Subject", Shape::list},
    {"ClusterRoleBinding", "metadata", "ObjectMeta"},
    {"ClusterRoleBinding", "roleRef", "RoleRef"},
    {"ClusterRoleBinding", "subjects", "Subject", Shape::list},
    {"NetworkPolicy", "metadata", "ObjectMeta"},
    {"NetworkPolicy", "spec", "NetworkPolicySpec"},
    {"NetworkPolicySpec", "podSelector", "LabelSelector"},
    {"NetworkPolicySpec", "ingress", "NetworkPolicyRule", Shape::list, "", true},
    {"NetworkPolicySpec", "egress", "NetworkPolicyRule", Shape::list, "", true},
    {"NetworkPolicyRule", "ports", "NetworkPolicyPort", Shape::list, "", true},
    {"NetworkPolicyRule", "from", "", Shape::list, "", true},
    {"NetworkPolicyRule", "to", "", Shape::list, "", true},
    {"HorizontalPodAutoscaler", "metadata", "ObjectMeta"},
    {"HorizontalPodAutoscaler", "spec", "HorizontalPodAutoscalerSpec"},
});

bool is_own_type(std::string_view name) {
  return std::any_of(kRows.begin(), kRows.end(), [&](const Row& row) { return row.type == name; });
}

FieldShape shape_of(const Row& row) {
  FieldShape out;
  out.shape = row.shape;
  out.keys = row.keys;
  out.left_out_when_empty = row.left_out_when_empty;
  out.quantity = row.target == "Quantity";
  out.type = find_kubernetes_type(row.target);
  if (!out.type && !out.quantity) out.own = row.target;
  return out;
}

FieldShape shape_of(const KubernetesField& field) {
  FieldShape out;
  out.shape = field.shape;
  out.keys = field.map_keys().empty() ? field.merge_key() : field.map_keys();
  out.quantity = field.kind == KubernetesField::Kind::quantity;
  out.left_out_when_empty = field.omit_empty && !field.pointer;
  if (field.kind == KubernetesField::Kind::object) out.type = field.type;
  return out;
}

}  // namespace

std::string_view api_group(std::string_view api_version) {
  const std::size_t slash = api_version.find('/');
  return slash == std::string_view::npos ? std::string_view() : api_version.substr(0, slash);
}

FieldShape object_shape(std::string_view api_version, std::string_view kind) {
  const std::string_view group = api_group(api_version);
  const bool is_kubernetes = group.find('.') == std::string_view::npos || group.ends_with(".k8s.io");
  FieldShape out;
  if (is_kubernetes && is_own_type(kind)) out.own = kind;
  return out;
}

bool is_known(const FieldShape& shape) { return shape.type || !shape.own.empty(); }

FieldShape member_shape(const FieldShape& shape, std::string_view member) {
  if (shape.shape == Shape::map) {
    FieldShape out = shape;
    out.shape = Shape::one;
    out.left_out_when_empty = false;
    return out;
  }
  if (shape.type) {
    const KubernetesField* field = find_field(*shape.type, member);
    return field == nullptr ? FieldShape() : shape_of(*field);
  }
  const auto found =
      std::find_if(kRows.begin(), kRows.end(), [&](const Row& row) { return row.type == shape.own && row.member == member; });
  return shape.own.empty() || found == kRows.end() ? FieldShape() : shape_of(*found);
}

FieldShape item_shape(FieldShape list) {
  list.shape = Shape::one;
  list.keys = {};
  list.left_out_when_empty = false;
  return list;
}

std::string_view type_name(const FieldShape& shape) { return shape.type ? name_of(*shape.type) : shape.own; }

namespace {

// Where the root may be written to, so is what is found: a shared list or mapping on the way gets an owner of its own.
template <typename Tree>
Tree* walk(Tree& root, std::string_view path) {
  Tree* at = &root;
  while (at != nullptr && !path.empty()) {
    const std::size_t dot = std::min(path.find('.'), path.size());
    at = at->find(path.substr(0, dot));
    path.remove_prefix(std::min(dot + 1, path.size()));
  }
  return at;
}

}  // namespace

const Value* member_at(const Value& root, std::string_view path) { return walk(root, path); }

Value* member_at(Value& root, std::string_view path) { return walk(root, path); }

}  // namespace pvg

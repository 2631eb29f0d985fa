#include "components/finish.h"

namespace pvg {

namespace {

// What belongs to no namespace cannot have an owner in one: the garbage collector would take it away. Claims outlive what
// they were made for, and so does a generated CA.
bool can_be_owned(const kube::Object& object) {
  return !std::holds_alternative<kube::PersistentVolume>(object) && !std::holds_alternative<kube::ClusterRole>(object) &&
         !std::holds_alternative<kube::ClusterRoleBinding>(object) && !std::holds_alternative<kube::PersistentVolumeClaim>(object);
}

void set_owner(const Owners& owners, Node& node) {
  const auto owner = owners.find(node.origin);
  if (owner != owners.end() && can_be_owned(node.object) && node.role != Role::ca) metadata_of(node.object).owner = owner->second;
}

}  // namespace

void finish(const Platform& platform, const Owners& owners, const Foundations& foundations, Graph& graph) {
  for (Node& node : graph.nodes) {
    set_owner(owners, node);
    if (auto* service = std::get_if<kube::Service>(&node.object)) service->ip_families = platform.ip_families;
    TextMap& annotations = metadata_of(node.object).annotations;
    for (const auto& [key, value] : platform.common_annotations) annotations.emplace(key, value);
  }
  add_tool_annotations(platform, foundations, graph);
}

void own_claims(const Owners& owners, Graph& graph) {
  for (Node& node : graph.nodes) {
    auto* set = std::get_if<kube::StatefulSet>(&node.object);
    if (set == nullptr || node.component == Component::zookeeper) continue;
    const auto owner = owners.find(node.origin);
    if (owner == owners.end() || owner->second.uid.empty()) continue;
    for (kube::ClaimTemplate& claim : set->claim_templates) claim.metadata.owner = owner->second;
  }
}

}  // namespace pvg

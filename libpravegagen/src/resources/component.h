// The components of a deployment. Code that lists the components, or that maps one to a name, reads this table.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <initializer_list>
#include <string_view>

#include "resources/object_names.h"

namespace pvg {

// Objects of the same role are rendered in this order. The last component has the objects that belong to a PravegaCluster as a whole.
enum class Component : std::uint8_t { zookeeper, bookie, auto_recovery, long_term_storage, segment_store, controller, pravega };

class ComponentSet {
 public:
  constexpr ComponentSet(std::initializer_list<Component> components) {
    for (const Component one : components) bits_ |= bit(one);
  }
  [[nodiscard]] constexpr bool contains(Component component) const { return (bits_ & bit(component)) != 0; }

 private:
  static constexpr unsigned bit(Component component) { return 1U << static_cast<unsigned>(component); }

  unsigned bits_ = 0;
};

// No member has a default, so the compiler rejects an incomplete row.
struct ComponentRow {
  Component component;
  std::string_view owner_kind;
  std::string_view key;             // The name in JSON results, overlays and file names.
  std::string_view title;           // The name in plans.
  std::string_view restart_name;    // The value of --restart. It is empty if the component has no pods, like the next three.
  std::string_view container;       // The main container.
  std::string_view label;           // The value of the label `component`. ZooKeeper's pods lack it.
  std::string_view upgrade_reason;  // The reason of the condition Upgrading, as the upstream operators write it.
  int wave;                         // The sync wave of its workloads, without the additional waves of zones.
  ComponentSet needs;               // The servers without which its pods cannot start.
  bool is_server;                   // Clients depend on it, so rules check its configuration and the operators count its pods.

  [[nodiscard]] constexpr bool has_pods() const { return !container.empty(); }
};

// Plans create and change the components in this order.
// clang-format off
inline constexpr auto kComponents = std::to_array<ComponentRow>({
    {Component::long_term_storage, "PravegaCluster", "longTermStorage", "long-term storage", "", "", "", "", 5, {}, false},
    {Component::zookeeper, "ZookeeperCluster", "zookeeper", "ZooKeeper members", "zookeeper",
     names::kZookeeperContainer, "", "Updating Zookeeper", 2, {}, true},
    {Component::bookie, "BookkeeperCluster", "bookie", "bookies", "bookie",
     names::kBookieContainer, "bookie", "Updating Bookkeeper", 3, {Component::zookeeper}, true},
    {Component::segment_store, "PravegaCluster", "segmentStore", "segment stores", "segment-store",
     names::kSegmentStoreContainer, "pravega-segmentstore", "Updating Segmentstore", 4, {Component::zookeeper, Component::bookie}, true},
    {Component::controller, "PravegaCluster", "controller", "controllers", "controller",
     names::kControllerContainer, "pravega-controller", "Updating Controller", 5, {Component::zookeeper, Component::bookie}, true},
    {Component::auto_recovery, "BookkeeperCluster", "autoRecovery", "AutoRecovery", "bookie",
     names::kAutoRecoveryContainer, "autorecovery", "Updating Bookkeeper", 5, {Component::zookeeper}, false},
    {Component::pravega, "PravegaCluster", "pravega", "monitoring objects", "", "", "", "", 5, {}, false},
});
// clang-format on
static_assert(kComponents.size() == static_cast<std::size_t>(Component::pravega) + 1, "Each component needs a row.");

[[nodiscard]] constexpr const ComponentRow& row_of(Component component) {
  return *std::ranges::find(kComponents, component, &ComponentRow::component);
}

// Returns the first row with this value in a column, or nullptr. An empty value matches no row.
[[nodiscard]] constexpr const ComponentRow* find_component(std::string_view ComponentRow::* column, std::string_view value) {
  for (const ComponentRow& row : kComponents) {
    if (!value.empty() && row.*column == value) return &row;
  }
  return nullptr;
}

[[nodiscard]] constexpr std::string_view component_text(Component component) { return row_of(component).key; }

[[nodiscard]] constexpr bool is_server_container(std::string_view name) {
  const ComponentRow* row = find_component(&ComponentRow::container, name);
  return row != nullptr && row->is_server;
}

// Returns the component of a pod or workload from its owner's kind and its label `component`, or nullptr.
[[nodiscard]] constexpr const ComponentRow* labeled_component(std::string_view owner_kind, std::string_view label) {
  const ComponentRow* row = find_component(&ComponentRow::label, label);
  if (row != nullptr && row->owner_kind == owner_kind) return row;
  return owner_kind == "PravegaCluster" ? nullptr : find_component(&ComponentRow::owner_kind, owner_kind);
}

}  // namespace pvg

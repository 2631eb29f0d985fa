#include "graph/object_map.h"

#include <algorithm>
#include <map>
#include <set>
#include <string_view>
#include <utility>

#include "graph/write_node.h"
#include "program/metadata.h"
#include "text/ascii.h"

namespace pvg {

namespace {

constexpr std::string_view kClusters = "clusters";

std::string_view kind_of(const Document& resource) { return resource.root.text_at("kind"); }

// "Deployment" to "deployment".
std::string key_of_kind(std::string_view kind) {
  std::string key(kind);
  if (!key.empty()) key.front() = lower(key.front());
  return key;
}

// Where a component has two kinds of object for a role (Role and ClusterRole), or people think of the kind, it is the kind.
std::string key_of(const Node& node) {
  const bool by_kind = node.role == Role::workload || node.role == Role::permission || node.role == Role::permission_binding;
  return by_kind ? key_of_kind(kube::kind(node.object)) : std::string(role_text(node.role));
}

// One for each pod, however many there are.
bool is_per_pod(const Node& node) { return node.role == Role::external_service && node.component != Component::controller; }

// The clusters of a run, and how each is called when its kind has several.
class Clusters {
 public:
  explicit Clusters(const Graph& graph) {
    std::set<const Document*> seen;
    for (const Node& node : graph.nodes) {
      if (!seen.insert(node.origin).second) continue;
      ++of_kind_[kind_of(*node.origin)];
      ++of_name_[{kind_of(*node.origin), metadata_text(node.origin->root, "name")}];
    }
  }

  // Empty when it is the only one of its kind.
  [[nodiscard]] std::string name_of(const Document& resource) const {
    const std::string_view kind = kind_of(resource);
    if (of_kind_.at(kind) == 1) return {};
    std::string name(metadata_text(resource.root, "name"));
    if (of_name_.at({kind, name}) == 1) return name;
    return std::string(metadata_text(resource.root, "namespace")) + "/" + name;
  }

 private:
  std::map<std::string_view, int> of_kind_;
  std::map<std::pair<std::string_view, std::string_view>, int> of_name_;
};

Value& entered(Value& map, const std::string& key) {
  if (map.find(key) == nullptr) map.set(key, Value(Value::Map()));
  return *map.find(key);
}

}  // namespace

std::string place_text(const ObjectPlace& place) {
  FieldPath path;
  for (const std::string& key : place) path = path / std::string_view(key);
  return path.text();
}

std::string place_pointer(const ObjectPlace& place) {
  std::string out;
  out.reserve(48);
  for (const std::string& key : place) {
    const std::size_t slash = key.find('/');  // Only "NAMESPACE/NAME" needs an escape.
    out.append("/").append(key, 0, slash);
    if (slash != std::string::npos) out.append("~1").append(key, slash + 1);
  }
  return out;
}

std::vector<ObjectPlace> object_places(const Graph& graph) {
  const Clusters clusters(graph);
  std::vector<ObjectPlace> places;
  places.reserve(graph.nodes.size());
  std::vector<std::pair<const Node*, ObjectPlace*>> sorted;
  sorted.reserve(graph.nodes.size());
  for (const Node& node : graph.nodes) {
    ObjectPlace& place = places.emplace_back();
    std::string name = clusters.name_of(*node.origin);
    place.reserve(name.empty() ? 2 : 4);
    if (!name.empty()) place.insert(place.end(), {std::string(kClusters), std::move(name)});
    place.emplace_back(component_text(node.component));
    place.push_back(key_of(node));
    sorted.emplace_back(&node, &place);
  }
  std::ranges::sort(sorted, [](const auto& a, const auto& b) {
    return a.first->component != b.first->component ? a.first->component < b.first->component : *a.second < *b.second;
  });
  // The objects of each pod have the plural key even if there is only one pod.
  for (auto first = sorted.begin(); first != sorted.end();) {
    const auto last = std::find_if(first + 1, sorted.end(), [&](const auto& other) { return *other.second != *first->second; });
    for (const bool are_several = last - first > 1; first != last; ++first) {
      if (!are_several && !is_per_pod(*first->first)) continue;
      first->second->back() += 's';
      first->second->push_back(kube::metadata(first->first->object).name);
    }
  }
  return places;
}

Value object_map(const Graph& graph) {
  const std::vector<ObjectPlace> places = object_places(graph);
  Value map = Value(Value::Map());
  std::map<std::string_view, std::size_t> clusters;  // their places among the members
  for (auto each = places.begin(); const Node& node : graph.nodes) {
    const ObjectPlace& place = *each++;
    Value* at = &map;
    auto key = place.begin();
    if (*key == kClusters) {
      Value::Map& members = entered(map, *key++).members();
      const auto [cluster, is_new] = clusters.emplace(*key, members.size());
      if (is_new) members.push_back({*key, {}, Value(Value::Map())});
      at = &members[cluster->second].value;
      ++key;
    }
    for (; key != place.end(); ++key) at = &entered(*at, *key);
    *at = tree_of(node);
  }
  return map;
}

}  // namespace pvg

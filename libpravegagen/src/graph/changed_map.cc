#include "graph/changed_map.h"

#include <algorithm>
#include <list>
#include <map>
#include <string_view>
#include <utility>

#include "graph/object_map.h"
#include "graph/object_view.h"
#include "graph/write_node.h"
#include "resources/limits.h"

namespace pvg {

namespace {

using Objects = std::map<ObjectPlace, const Value*>;

// A mapping with one of these is meant to be an object and not a level above objects.
constexpr std::string_view kObjectKeys[] = {"apiVersion", "kind", "metadata", "spec", "data"};

bool is_meant_as_object(const Value& value) {
  return std::any_of(std::begin(kObjectKeys), std::end(kObjectKeys), [&](std::string_view key) { return value.find(key) != nullptr; });
}

std::string missing_in(const Value& object) {
  if (object.text_at("apiVersion").empty()) return "apiVersion";
  if (object.text_at("kind").empty()) return "kind";
  const Value* metadata = object.find("metadata");
  return metadata == nullptr || metadata->text_at("name").empty() ? "metadata.name" : "";
}

// Where an object that has no such place is, by the last key: a patch of controller.deployment with two clusters in the run.
std::string other_place(const ObjectPlace& place, const std::vector<ObjectPlace>& known) {
  const auto ends_alike = [&](const ObjectPlace& other) {
    return other.size() > place.size() && std::equal(place.rbegin(), place.rend(), other.rbegin());
  };
  const auto is_one_of_several = [&](const ObjectPlace& other) {
    return other.size() == place.size() + 1 && other[place.size() - 1] == place.back() + "s";
  };
  for (const ObjectPlace& other : known) {
    if (ends_alike(other) || is_one_of_several(other)) return "with this input, the object is at " + place_text(other);
  }
  return "define a complete object, or patch an existing one with Jsonnet's `+:` operator";
}

void collect(const Value& value, ObjectPlace& place, const std::vector<ObjectPlace>& known, Objects& objects,
             std::vector<MapProblem>& problems) {
  if (value.is_null()) return;
  const std::string where = place.empty() ? "the result" : place_text(place);
  if (!value.is_map()) {
    problems.push_back(
        {where + " is " + std::string(kind_text(value.kind())) + ", not a Kubernetes object or a map of Kubernetes objects", ""});
    return;
  }
  if (is_meant_as_object(value)) {
    const std::string missing = missing_in(value);
    if (exceeds_replica_limit(value)) {
      problems.push_back({where + " exceeds the limit of " + std::to_string(limits::kReplicas) + " replicas", "reduce its spec.replicas"});
    } else if (missing.empty()) {
      objects.emplace(place, &value);
    } else {
      problems.push_back({where + " is not a valid Kubernetes object: it has no " + missing, other_place(place, known)});
    }
    return;
  }
  for (const Member& member : value.members()) {
    place.push_back(member.key);
    collect(member.value, place, known, objects, problems);
    place.pop_back();
  }
}

Value without_nulls(const Value& value) {
  if (value.is_list()) {
    Value::List items;
    for (const Value& item : value.items()) items.push_back(without_nulls(item));
    return Value(std::move(items));
  }
  if (!value.is_map()) return value;
  Value::Map members;
  for (const Member& member : value.members()) {
    if (!member.value.is_null()) members.push_back({member.key, member.key_span, without_nulls(member.value)});
  }
  return Value(std::move(members));
}

// By kind, as far as the order of application asks for it. Kinds that a cluster may lack come at the end.
Role role_of(std::string_view kind) {
  constexpr std::pair<std::string_view, Role> kRoles[] = {
      {"ServiceAccount", Role::service_account},
      {"Role", Role::permission},
      {"ClusterRole", Role::permission},
      {"RoleBinding", Role::permission_binding},
      {"ClusterRoleBinding", Role::permission_binding},
      {"ConfigMap", Role::config_map},
      {"Secret", Role::secret},
      {"PersistentVolume", Role::volume},
      {"PersistentVolumeClaim", Role::claim},
      {"Service", Role::service},
      {"NetworkPolicy", Role::network_policy},
      {"PodDisruptionBudget", Role::disruption_budget},
      {"Job", Role::workload},
      {"CronJob", Role::workload},
      {"DaemonSet", Role::workload},
      {"Deployment", Role::workload},
      {"StatefulSet", Role::workload},
      {"HorizontalPodAutoscaler", Role::autoscaler},
  };
  const auto found = std::find_if(std::begin(kRoles), std::end(kRoles), [&](const auto& row) { return row.first == kind; });
  return found == std::end(kRoles) ? Role::dashboard : found->second;
}

Component component_of(const ObjectPlace& place) {
  for (const ComponentRow& row : kComponents) {
    if (std::find(place.begin(), place.end(), row.key) != place.end()) return row.component;
  }
  return Component::pravega;
}

void overlay(const Value& object, const Document* config, Node& node) {
  node.overlaid = without_nulls(object);
  node.overlaid_by = config;
  node.object = object_view(node.overlaid);
}

}  // namespace

std::vector<MapProblem> take_object_map(const Value& map, const Document* config, Graph& graph) {
  std::vector<MapProblem> problems;
  if (graph.nodes.empty()) return problems;
  const std::vector<ObjectPlace> places = object_places(graph);
  Objects objects;
  ObjectPlace place;
  collect(map, place, places, objects, problems);
  if (problems.empty() && objects.empty()) {
    problems.push_back(
        {"the result contains no Kubernetes objects", "make the overlay return the objects that it receives, with your changes applied"});
  }
  if (!problems.empty()) return problems;

  const Document* some_resource = graph.nodes.front().origin;
  std::list<Node> nodes;
  for (auto each = places.begin(); Node& rendered : graph.nodes) {
    const auto found = objects.find(*each++);
    if (found == objects.end()) continue;
    Node& node = nodes.emplace_back(std::move(rendered));
    if (!(*found->second == tree_of(node))) overlay(*found->second, config, node);
    objects.erase(found);
  }
  for (const auto& [where, object] : objects) {
    Node& node = nodes.emplace_back(
        Node{component_of(where), role_of(object->text_at("kind")), some_resource, kube::OtherObject(), Value(), nullptr});
    overlay(*object, config, node);
  }
  graph.nodes = std::move(nodes);
  return problems;
}

}  // namespace pvg

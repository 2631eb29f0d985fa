#include "compare/foreign_fields.h"

#include <algorithm>
#include <string>
#include <string_view>
#include <utility>

#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

bool is_one_of(std::string_view word, std::string_view words) { return std::ranges::count(split(words, ' '), word) > 0; }

// The safety of a plan depends on the first group. Each field of the second group excludes a field that we render.
bool is_reserved_field(std::string_view key) {
  return key.starts_with("pravegagen.io/") ||
         is_one_of(key,
                   "status replicas updateStrategy paused ordinals persistentVolumeClaimRetentionPolicy volumeClaimTemplates "
                   "ownerReferences finalizers exec httpGet tcpSocket grpc minAvailable maxUnavailable");
}

void add_field_set(const Value& fields, Value& all) {
  if (all.is_null() && fields.is_map()) all = Value::Map();
  for (const Member& field : members(fields)) {
    if (all.find(field.key) == nullptr) all.set(field.key, Value());
    add_field_set(field.value, *all.find(field.key));
  }
}

// Returns the key of a list item in managedFields, or an empty string if the list has only one owner.
std::string item_key(std::string_view list, const Value& item) {
  const std::string_view field = is_one_of(list, "containers initContainers env volumes imagePullSecrets") ? "name"
                                 : list == "volumeMounts"                                                  ? "mountPath"
                                 : list != "ports"                                                         ? ""
                                 : item.find("port") == nullptr                                            ? "containerPort"
                                                                                                           : "port";
  if (field.empty()) return {};
  Value key = Value::map({{field, at(item, field)}});
  if (list == "ports") key.set("protocol", item.find("protocol") == nullptr ? "TCP" : item.text_at("protocol"));
  return "k:" + compact_json(key);
}

// The fields below one place of an object that the installers and the other managers own.
struct FieldOwners {
  const Value& installers;
  const Value& others;
  // An admission webhook adds fields without an owner. Defaults have none either, but they are never labels, annotations or list items.
  bool knows_installers;

  [[nodiscard]] FieldOwners below(std::string_view key) const { return {at(installers, key), at(others, key), knows_installers}; }
  [[nodiscard]] bool is_foreign(bool has_default) const {
    return installers.is_null() && (!others.is_null() || (knows_installers && !has_default));
  }
};

void move_members(std::string_view name, Value& live, Value& manifest, const FieldOwners& owners);

void move_items(std::string_view name, Value& live, Value& manifest, const FieldOwners& owners) {
  if (owners.installers.is_map() && owners.installers.empty()) return;
  Value::List own;
  Value::List merged = items(manifest);
  std::size_t index = 0;
  for (Value& item : live.items()) {
    const std::string key = item_key(name, item);
    if (key.empty()) return;
    const auto same = std::ranges::find_if(merged, [&](const Value& other) {
      return item_key(name, other) == key || (name == "ports" && other.text_at("name") == item.text_at("name"));
    });
    if (same == merged.end() && owners.below(key).is_foreign(false)) {
      // The item keeps its position, because a different order restarts the pods.
      merged.push_back(item);
      for (std::size_t i = merged.size() - 1; i > index; --i) std::swap(merged[i], merged[i - 1]);
    } else {
      if (same != merged.end() && name != "env" && name != "volumes") move_members({}, item, *same, owners.below(key));
      own.push_back(item);
    }
    ++index;
  }
  live = std::move(own);
  if (!merged.empty()) manifest = std::move(merged);
}

void move_members(std::string_view name, Value& live, Value& manifest, const FieldOwners& owners) {
  if (!live.is_map() || !(manifest.is_map() || manifest.is_null())) return;
  const bool has_free_keys = is_one_of(name, "labels annotations");
  // The other fields of a Service or a strategy depend on its type.
  if (!has_free_keys && name != "data" && manifest.find("type") != nullptr && !(at(live, "type") == at(manifest, "type"))) return;
  const Value original = live;
  for (const Member& member : members(original)) {
    const std::string& key = member.key;
    if (has_free_keys ? key.starts_with("pravegagen.io/") : is_reserved_field(key)) continue;
    const FieldOwners below = owners.below("f:" + key);
    const bool is_collection = member.value.is_map() && is_one_of(key, "labels annotations data");
    Value rendered = at(manifest, key);
    Value value = member.value;
    if (rendered.is_null() && !is_collection && below.is_foreign(!has_free_keys)) {
      std::swap(rendered, value);
    } else if (value.is_list()) {
      move_items(key, value, rendered, below);
    } else if (is_collection || !rendered.is_null()) {
      move_members(key, value, rendered, below);
    }
    if (value == member.value) continue;
    const bool is_moved = value.empty() && at(manifest, key).is_null();
    manifest.set(key, std::move(rendered));
    live.set(key, std::move(value));
    if (is_moved) live.erase(key);
  }
}

}  // namespace

bool is_installer(const Value& entry) {
  if (const std::string_view subresource = entry.text_at("subresource"); !subresource.empty()) return subresource != "status";
  if (is_one_of(entry.text_at("manager"),
                "pravegagen autoscaler kubectl kubectl-create kubectl-replace kubectl-client-side-apply kubectl-last-applied "
                "before-first-apply helm helm-controller kustomize-controller argocd-controller pravega-operator bookkeeper-operator "
                "zookeeper-operator")) {
    return true;
  }
  const std::string fields = compact_json(at(entry, "fieldsV1"));
  return std::ranges::any_of(split("selector app.kubernetes.io/part-of pravegagen.io/checksum ZK_URL env.sh", ' '),
                             [&](std::string_view key) { return fields.find(concat({"\"f:", key, "\""})) != std::string::npos; });
}

void move_foreign_fields(Value& live, Value& manifest) {
  Value installers;
  Value others;
  for (const Value& entry : items(at(live, {"metadata", "managedFields"}))) {
    add_field_set(at(entry, "fieldsV1"), is_installer(entry) ? installers : others);
  }
  // An entry for only the replica count or an annotation does not show what was installed.
  const bool knows_installers = !at(installers, {"f:metadata", "f:labels"}).empty() || !at(installers, "f:data").empty() ||
                                !at(installers, {"f:spec", "f:selector"}).is_null();
  if (manifest.is_map() && (knows_installers || !others.empty())) move_members({}, live, manifest, {installers, others, knows_installers});
}

}  // namespace pvg

#include "plan/references.h"

#include <algorithm>
#include <array>
#include <map>

#include "text/trim.h"

namespace pvg {

namespace {

// A field whose value is a name, an object with a name, or a list of such objects. If `kind` is empty, the value has its own kind.
struct ReferenceField {
  std::string_view field;
  std::string_view kind;
};

constexpr auto kReferenceFields = std::to_array<ReferenceField>({
    {"claimName", "PersistentVolumeClaim"},
    {"configMap", "ConfigMap"},
    {"configMapKeyRef", "ConfigMap"},
    {"configMapRef", "ConfigMap"},
    {"imagePullSecrets", "Secret"},
    {"nodePublishSecretRef", "Secret"},
    {"passwordSecretRef", "Secret"},
    {"roleRef", ""},
    {"secret", "Secret"},
    {"secretKeyRef", "Secret"},
    {"secretName", "Secret"},
    {"secretRef", "Secret"},
    {"serviceAccountName", "ServiceAccount"},
    {"serviceName", "Service"},
    {"subjects", ""},
    {"volumeName", "PersistentVolume"},
});

struct ReferenceWalk {
  std::string_view namespace_;
  const std::function<void(const std::string&)>& visit;

  void walk(const Value& value) const {
    for (const Value& item : items(value)) walk(item);
    for (const Member& member : members(value)) {
      if (member.key == "metadata" || member.key == "status") continue;
      if (member.key == "data" || member.key == "value" || member.key == "args" || member.key == "command") {
        addresses(member.value);
        continue;
      }
      const auto known = std::ranges::find(kReferenceFields, member.key, &ReferenceField::field);
      if (known != kReferenceFields.end()) target(known->kind, member.value);
      walk(member.value);
    }
  }

  void target(std::string_view kind, const Value& value) const {
    for (const Value& item : items(value)) target(kind, item);
    const std::string_view name = value.is_string() ? std::string_view(value.string()) : value.text_at("name");
    const std::string_view elsewhere = value.text_at("namespace");
    if (!name.empty()) visit(reference_key(kind.empty() ? value.text_at("kind") : kind, elsewhere.empty() ? namespace_ : elsewhere, name));
  }

  // A host is SERVICE or POD.SERVICE, optionally followed by the namespace and the cluster domain.
  void addresses(const Value& value) const {
    for (const Member& member : members(value)) addresses(member.value);
    for (const Value& item : items(value)) addresses(item);
    if (!value.is_string()) return;
    const std::string_view text = value.string();
    for (std::size_t colon = text.find(':'); colon != std::string_view::npos; colon = text.find(':', colon + 1)) {
      if (colon + 1 == text.size() || text[colon + 1] < '0' || text[colon + 1] > '9') continue;
      const std::string_view start = text.substr(0, colon);
      const std::vector<std::string_view> labels =
          split(start.substr(start.find_last_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-") + 1), '.');
      for (std::size_t i = 0; i < std::min<std::size_t>(labels.size(), 2); ++i) {
        const bool is_local = i + 1 == labels.size() || namespace_.empty();
        visit(reference_key("Service", is_local ? namespace_ : labels[i + 1], labels[i]));
      }
    }
  }
};

}  // namespace

std::string reference_key(std::string_view kind, std::string_view namespace_, std::string_view name) {
  return concat({kind, " ", is_cluster_scoped(kind) ? "" : namespace_, "/", name});
}

void for_each_reference(const ComparedObject& user, const std::function<void(const std::string&)>& visit) {
  ReferenceWalk{user.namespace_, visit}.walk(user.tree);
}

std::vector<KeptObject> take_referenced(std::vector<const ComparedObject*>& candidates, std::vector<const ComparedObject*> users) {
  const auto key_of_object = [](const ComparedObject* object) { return reference_key(object->kind, object->namespace_, object->name); };
  std::map<std::string, const ComparedObject*> unreferenced;
  for (const ComparedObject* object : candidates) unreferenced.emplace(key_of_object(object), object);
  std::vector<KeptObject> kept;
  for (std::size_t i = 0; i < users.size() && !unreferenced.empty(); ++i) {
    const ComparedObject* user = users[i];
    for_each_reference(*user, [&](const std::string& key) {
      const auto found = unreferenced.find(key);
      if (found == unreferenced.end()) return;
      kept.push_back({found->second, user});
      users.push_back(found->second);
      unreferenced.erase(found);
    });
  }
  std::erase_if(candidates, [&](const ComparedObject* object) { return !unreferenced.contains(key_of_object(object)); });
  return kept;
}

}  // namespace pvg

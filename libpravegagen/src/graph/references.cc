#include "graph/references.h"

#include <algorithm>
#include <array>
#include <vector>

#include "text/trim.h"

namespace pvg {

namespace {

// A field whose value is a name, an object with a name, or a list of such objects. If `kind` is empty, the value has its own kind.
struct ReferenceField {
  std::string_view field;
  std::string_view kind;
  EdgeType type;
};

constexpr auto kReferenceFields = std::to_array<ReferenceField>({
    {"claimName", "PersistentVolumeClaim", EdgeType::mounts},
    {"configMap", "ConfigMap", EdgeType::mounts},
    {"configMapKeyRef", "ConfigMap", EdgeType::reads},
    {"configMapRef", "ConfigMap", EdgeType::reads},
    {"imagePullSecrets", "Secret", EdgeType::reads},
    {"issuerRef", "", EdgeType::reads},
    {"nodePublishSecretRef", "Secret", EdgeType::reads},
    {"passwordSecretRef", "Secret", EdgeType::reads},
    {"roleRef", "", EdgeType::binds},
    {"scaleTargetRef", "", EdgeType::scales},
    {"secret", "Secret", EdgeType::mounts},
    {"secretKeyRef", "Secret", EdgeType::reads},
    {"secretName", "Secret", EdgeType::mounts},
    {"secretRef", "Secret", EdgeType::reads},
    {"serviceAccountName", "ServiceAccount", EdgeType::runs_as},
    {"serviceName", "Service", EdgeType::governed_by},
    {"subjects", "", EdgeType::grants_to},
    {"volumeName", "PersistentVolume", EdgeType::binds},
});

struct ReferenceWalk {
  std::string_view namespace_;
  const std::function<void(const Reference&)>& visit;
  bool is_certificate;

  void walk(const Value& value) const {
    for (const Value& item : items(value)) walk(item);
    for (const Member& member : members(value)) {
      if (member.key == "metadata" || member.key == "status") continue;
      if (member.key == "data" || member.key == "value" || member.key == "args" || member.key == "command") {
        addresses(member.value);
        continue;
      }
      const auto known = std::ranges::find(kReferenceFields, member.key, &ReferenceField::field);
      if (known != kReferenceFields.end()) target(*known, member.value, at(value, "optional") == Value(true));
      walk(member.value);
    }
  }

  void target(const ReferenceField& field, const Value& value, bool is_optional) const {
    for (const Value& item : items(value)) target(field, item, is_optional);
    const std::string_view name = value.is_string() ? std::string_view(value.string()) : value.text_at("name");
    const std::string_view elsewhere = value.text_at("namespace");
    if (name.empty()) return;
    visit({field.kind.empty() ? value.text_at("kind") : field.kind, elsewhere.empty() ? namespace_ : elsewhere, name,
           is_certificate && field.field == "secretName" ? EdgeType::issues : field.type,
           is_optional || at(value, "optional") == Value(true)});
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
      const std::string_view port = text.substr(colon + 1, text.find_first_not_of("0123456789", colon + 1) - colon - 1);
      const std::vector<std::string_view> labels =
          split(start.substr(start.find_last_not_of("abcdefghijklmnopqrstuvwxyz0123456789.-") + 1), '.');
      for (std::size_t i = 0; i < std::min<std::size_t>(labels.size(), 2); ++i) {
        const bool is_local = i + 1 == labels.size() || namespace_.empty();
        visit({"Service", is_local ? namespace_ : labels[i + 1], labels[i], EdgeType::connects_to, false, port});
      }
    }
  }
};

}  // namespace

std::string reference_key(std::string_view kind, std::string_view namespace_, std::string_view name) {
  return concat({kind, " ", is_cluster_scoped(kind) ? "" : namespace_, "/", name});
}

void for_each_reference(const Value& object, std::string_view namespace_, const std::function<void(const Reference&)>& visit) {
  ReferenceWalk{namespace_, visit, object.text_at("kind") == "Certificate"}.walk(object);
}

}  // namespace pvg

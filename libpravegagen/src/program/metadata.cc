#include "program/metadata.h"

#include <algorithm>
#include <optional>

#include "schema/decode.h"
#include "schema/value_text.h"
#include "text/kubernetes_names.h"

namespace pvg {

namespace {

// What we read, and the rest of what an ObjectMeta has.
struct ObjectMetadata {
  std::optional<std::string> name;
  std::optional<std::string> namespace_;
  std::optional<std::string> uid;
  std::optional<TextMap> labels;
  std::optional<TextMap> annotations;
  std::optional<TextList> finalizers;
};

constexpr std::string_view kServerKeys[] = {
    "clusterName",       "creationTimestamp", "deletionGracePeriodSeconds",
    "deletionTimestamp", "generateName",      "generation",
    "managedFields",     "ownerReferences",   "resourceVersion",
    "selfLink",
};

bool is_server_key(std::string_view key) { return std::find(std::begin(kServerKeys), std::end(kServerKeys), key) != std::end(kServerKeys); }

// Reports a name that Kubernetes would refuse; `problem` is what is wrong with its syntax.
void report_bad_name(std::string_view what, const std::string& name, const std::optional<std::string>& problem, const Path& path,
                     DecodeContext& context) {
  if (name.find("${") != std::string::npos || name.find("{{") != std::string::npos) {
    context.error(Code::template_text, path.own(),
                  "the " + std::string(what) + " " + quoted(name) + " contains a variable or template that was not substituted",
                  "substitute the variables first, for example with `envsubst` or `helm template`");
  } else if (problem) {
    context.error(Code::bad_name, path.own(), "the " + std::string(what) + " " + quoted(name) + " " + *problem);
  }
}

// One of the wrong type has been reported already. An empty namespace is as good as none.
void check_names(const ObjectMetadata& meta, const Value& metadata, const Path& path, DecodeContext& context) {
  const Value* given = metadata.find("name");
  const std::string name = meta.name.value_or("");
  if (!name.empty()) {
    report_bad_name("name", name, dns_subdomain_problem(name), path / "name", context);
  } else if (meta.name || given == nullptr || given->is_null()) {
    const bool generated = metadata.find("generateName") != nullptr;
    context.error(
        Code::missing_name, (path / "name").own(), "the resource has no name",
        generated ? "set metadata.name; generateName is not supported because the names of the generated objects are derived from the name"
                  : "set metadata.name");
  }
  const std::string namespace_name = meta.namespace_.value_or("");
  if (!namespace_name.empty()) {
    report_bad_name("namespace", namespace_name, dns_label_problem(namespace_name), path / "namespace", context);
  }
}

}  // namespace

template <>
const Table& table_of<ObjectMetadata>() {
  static constexpr Field kFields[] = {
      field<&ObjectMetadata::name>("name", {.doc = "Name of the cluster. The names of the generated objects are derived from it."}),
      field<&ObjectMetadata::namespace_>("namespace", {.doc = "Namespace of the generated objects."}),
      field<&ObjectMetadata::uid>("uid", {.doc = "UID assigned by the API server. Required to generate ownerReferences."}),
      field<&ObjectMetadata::labels>("labels", {.doc = "Labels of the resource."}),
      field<&ObjectMetadata::annotations>("annotations", {.doc = "Annotations of the resource."}),
      field<&ObjectMetadata::finalizers>("finalizers", {.doc = "Finalizers that must complete before the resource is deleted."}),
  };
  static constexpr Table kTable{"ObjectMeta", kFields, "Name, namespace and labels of a resource."};
  return kTable;
}

const Table& metadata_table() { return table_of<ObjectMetadata>(); }
std::span<const std::string_view> metadata_server_keys() { return kServerKeys; }

const Value& condition_of(const Value& object, std::string_view type) {
  static const Value kNoCondition;
  for (const Value& one : items(at(object, {"status", "conditions"}))) {
    if (one.text_at("type") == type) return one;
  }
  return kNoCondition;
}

bool is_condition_true(const Value& object, std::string_view type) { return condition_of(object, type).text_at("status") == "True"; }

Metadata decode_metadata(DecodeContext& context) {
  const Value* given = context.document().root.find("metadata");
  const Path root;
  const Path path = root / "metadata";
  ObjectMetadata meta;
  const bool is_map = given != nullptr && given->is_map();
  if (!is_map && given != nullptr && !given->is_null()) {
    decode(*given, table_of<ObjectMetadata>(), path, &meta, context);
  } else {
    Value ours = Value(Value::Map());
    if (is_map) {
      for (const Member& member : given->members()) {
        if (!is_server_key(member.key)) ours.members().push_back(member);
      }
    }
    decode(ours, table_of<ObjectMetadata>(), path, &meta, context);
    check_names(meta, is_map ? *given : ours, path, context);
  }
  Metadata out{meta.name.value_or(""),          meta.namespace_.value_or(""),         meta.uid.value_or(""),
               meta.labels.value_or(TextMap()), meta.annotations.value_or(TextMap()), false};
  for (const std::string& finalizer : meta.finalizers.value_or(TextList())) {
    if (std::string_view(finalizer).starts_with(kOperatorFinalizer)) out.has_operator_finalizer = true;
  }
  return out;
}

}  // namespace pvg

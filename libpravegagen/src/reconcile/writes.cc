#include "reconcile/writes.h"

#include <utility>

#include "program/metadata.h"

namespace pvg::reconcile {

namespace {

Value write_with_body(std::string_view verb, const Value& object, Value body, std::string_view field_manager) {
  return Value::map({{"verb", verb},
                     {"object", reference_to(object)},
                     {"body", std::move(body)},
                     {"fieldManager", field_manager.empty() ? "pravegagen" : field_manager}});
}

}  // namespace

Value reference_to(const Value& object) {
  Value out = Value::map({{"apiVersion", object.text_at("apiVersion")}, {"kind", object.text_at("kind")}});
  for (const std::string_view member : {"namespace", "name", "uid"}) {
    if (!metadata_text(object, member).empty()) out.set(member, metadata_text(object, member));
  }
  return out;
}

Value apply_write(const Value& manifest, std::string_view field_manager) {
  return write_with_body("apply", manifest, manifest, field_manager);
}

Value patch_write(const Value& live, Value patch, bool is_exclusive, std::string_view field_manager) {
  Value metadata = at(patch, "metadata");
  if (const std::string_view uid = metadata_text(live, "uid"); !uid.empty()) metadata.set("uid", uid);
  if (const std::string_view version = metadata_text(live, "resourceVersion"); is_exclusive && !version.empty()) {
    metadata.set("resourceVersion", version);
  }
  if (!metadata.is_null()) patch.set("metadata", std::move(metadata));
  return write_with_body("patch", live, std::move(patch), field_manager);
}

Value metadata_write(const Value& live, std::string_view member, Value value) {
  const bool is_list = value.is_list();
  return patch_write(live, Value::map({{"metadata", Value::map({{member, std::move(value)}})}}), is_list);
}

Value delete_write(const Value& live, std::string_view propagation_policy) {
  return Value::map({{"verb", "delete"}, {"object", reference_to(live)}, {"propagationPolicy", propagation_policy}});
}

Value merge_patch(const Value& from, const Value& to) {
  Value patch = Value(Value::Map());
  for (const Member& old : members(from)) {
    if (!at(to, old.key).is_null() || old.value.is_null()) continue;
    if (old.key != "labels" && old.key != "annotations") {
      patch.set(old.key, Value());
    } else if (!old.value.empty()) {
      patch.set(old.key, merge_patch(old.value, Value()));
    }
  }
  for (const Member& wanted : members(to)) {
    const Value& old = at(from, wanted.key);
    if (wanted.value.is_null() || old == wanted.value) continue;
    const bool is_merged = old.is_map() && wanted.value.is_map();
    Value change = is_merged ? merge_patch(old, wanted.value) : wanted.value;
    if (!is_merged || !change.empty()) patch.set(wanted.key, std::move(change));
  }
  return patch;
}

}  // namespace pvg::reconcile

#include "operations/operation.h"

#include "program/metadata.h"
#include "text/trim.h"

namespace pvg {

namespace {

template <typename Result, typename Variant>
Result* manifests_in(Variant& operation) {
  if (auto* apply = std::get_if<op::Apply>(&operation)) return &apply->manifests;
  if (auto* change = std::get_if<op::Change>(&operation)) return &change->manifests;
  auto* shell = std::get_if<op::Shell>(&operation);
  return shell == nullptr || shell->manifests.objects.empty() ? nullptr : &shell->manifests;
}

}  // namespace

ObjectRef ObjectRef::pod(std::int64_t ordinal) const { return {"v1", "Pod", namespace_, name + "-" + std::to_string(ordinal)}; }

std::string ObjectRef::api_path(std::string_view in_namespace) const {
  std::string plural = lower_case(kind);
  if (plural.ends_with("cy")) plural.replace(plural.size() - 1, 1, "ie");
  plural += plural.ends_with('s') ? "es" : "s";
  return concat({api_version == "v1" ? "/api/" : "/apis/", api_version,
                 is_cluster_scoped(kind) ? "" : concat({"/namespaces/", in_namespace}), "/", plural, "/", name});
}

ObjectRef reference_of(const Value& object) {
  const auto metadata = [&](std::string_view key) { return std::string(metadata_text(object, key)); };
  return {std::string(object.text_at("apiVersion")), std::string(object.text_at("kind")), metadata("namespace"), metadata("name"),
          metadata("uid")};
}

std::string selector_text(const Value& labels) {
  std::string out;
  for (const Member& label : members(labels)) out += concat({out.empty() ? "" : ",", label.key, "=", labels.text_at(label.key)});
  return out;
}

op::Manifests* Action::manifests() { return manifests_in<op::Manifests>(operation); }

const op::Manifests* Action::manifests() const { return manifests_in<const op::Manifests>(operation); }

}  // namespace pvg

#include "model/container_references.h"

#include <algorithm>
#include <string>
#include <utility>

#include "text/trim.h"

namespace pvg {

namespace {

void collect_resource_references(const Value& part, std::vector<const Value*>& out) {
  for (const Value& item : items(part)) collect_resource_references(item, out);
  for (const Member& member : members(part)) {
    if (member.key == "resourceFieldRef" && !member.value.text_at("containerName").empty()) out.push_back(&member.value);
    collect_resource_references(member.value, out);
  }
}

void redirect_resource_references(std::string_view old_name, std::string_view new_name, Value& part) {
  const auto names_old = [&](const Value* reference) { return reference->text_at("containerName") == old_name; };
  if (std::ranges::none_of(resource_references(part), names_old)) return;
  if (part.is_list()) {
    for (Value& item : part.items()) redirect_resource_references(old_name, new_name, item);
    return;
  }
  for (Member& member : part.members()) {
    if (member.key == "resourceFieldRef") member.value.set("containerName", new_name);
    redirect_resource_references(old_name, new_name, member.value);
  }
}

// OpenTelemetry, Vault, Velero and the identity webhooks of EKS and AKS select containers with such annotations.
bool lists_containers(std::string_view key) {
  const std::string_view name = key.substr(key.find('/') + 1);
  return lower_case(name).find("container") != std::string::npos || key == "vault.hashicorp.com/agent-copy-volume-mounts";
}

// An empty new name removes the item. The result is null if no item is left.
Value with_container_replaced(const Value& list, std::string_view old_name, std::string_view new_name) {
  const char separator = list.string().find(';') == std::string::npos ? ',' : ';';
  std::vector<std::string> names;
  for (const std::string_view name : split(list.string(), separator)) names.emplace_back(trim(name));
  if (std::ranges::count(names, old_name) == 0) return list;
  std::ranges::replace(names, old_name, new_name);
  std::erase(names, "");
  return names.empty() ? Value() : Value(join(names, {&separator, 1}));
}

// An empty new name removes the references.
void replace_in_annotations(std::string_view old_name, std::string_view new_name, Value& pod_template) {
  const Value::Map annotations = members(at(pod_template, {"metadata", "annotations"}));
  if (annotations.empty()) return;
  Value out = Value::Map();
  for (const Member& one : annotations) {
    if (annotated_container(one.key) == old_name) {
      if (!new_name.empty()) out.set(concat({one.key.substr(0, one.key.size() - old_name.size()), new_name}), one.value);
      continue;
    }
    const bool is_list = one.value.is_string() && annotated_container(one.key).empty() && lists_containers(one.key);
    Value value = is_list ? with_container_replaced(one.value, old_name, new_name) : one.value;
    if (!value.is_null()) out.set(one.key, std::move(value));
  }
  pod_template.find("metadata")->set("annotations", std::move(out));
}

}  // namespace

std::vector<const Value*> resource_references(const Value& part) {
  std::vector<const Value*> out;
  collect_resource_references(part, out);
  return out;
}

std::string_view annotated_container(std::string_view key) {
  for (const std::string_view prefix :
       {"container.apparmor.security.beta.kubernetes.io/", "container.seccomp.security.alpha.kubernetes.io/"}) {
    if (key.starts_with(prefix)) return key.substr(prefix.size());
  }
  return {};
}

void rename_container_references(std::string_view old_name, std::string_view new_name, Value& pod_template) {
  if (old_name.empty() || old_name == new_name) return;
  replace_in_annotations(old_name, new_name, pod_template);
  redirect_resource_references(old_name, new_name, *pod_template.find("spec"));
}

void remove_container_references(std::string_view name, Value& pod_template) {
  if (name.empty()) return;
  replace_in_annotations(name, {}, pod_template);
  const std::string first(items(at(pod_template, {"spec", "containers"})).front().text_at("name"));
  if (first != name) redirect_resource_references(name, first, *pod_template.find("spec"));
}

}  // namespace pvg

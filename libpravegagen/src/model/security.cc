#include "model/security.h"

#include <algorithm>
#include <utility>

#include "model/placement.h"

namespace pvg::security {

namespace {

const Value& runtime_default() {
  static const Value kProfile = Value::map({{"type", "RuntimeDefault"}});
  return kProfile;
}

bool is_privileged(const Platform& platform) { return platform.pod_security == PodSecurity::privileged; }

std::vector<Value*> all_containers(Value& pod) {
  std::vector<Value*> out;
  for (const char* list : {"initContainers", "containers"}) {
    if (!at(pod, list).is_list()) continue;
    for (Value& container : pod.find(list)->items()) {
      if (container.is_map()) out.push_back(&container);
    }
  }
  return out;
}

}  // namespace

Value pod_context_without_volumes(const Platform& platform) {
  if (is_privileged(platform)) return Value();
  static const Value kAny = Value::map({{"runAsNonRoot", true}, {"seccompProfile", runtime_default()}});
  static const Value kFixed =
      Value::map({{"runAsGroup", kUser}, {"runAsNonRoot", true}, {"runAsUser", kUser}, {"seccompProfile", runtime_default()}});
  return platform.fixed_users ? kFixed : kAny;
}

Value pod_context(const Platform& platform, const Value& user) {
  constexpr std::size_t kOurs = 6;
  Value out{Value::Map()};
  out.members().reserve(kOurs);
  if (platform.fixed_users) out.set("fsGroup", kUser);
  // No walk over a full volume at every start.
  out.set("fsGroupChangePolicy", "OnRootMismatch");
  const Value common = pod_context_without_volumes(platform);
  for (const Member& member : members(common)) out.members().emplace_back(member);
  if (user.is_map()) {
    // A user who wants root has said so: the two would contradict each other.
    const Value* run_as = user.find("runAsUser");
    if (run_as != nullptr && run_as->kind() == Kind::integer && run_as->integer() == 0) out.erase("runAsNonRoot");
    for (const Member& member : user.members()) out.set(member.key, member.value);
  }
  return out;
}

Value container_context(const Platform& platform) {
  static const Value kRestricted =
      Value::map({{"allowPrivilegeEscalation", false}, {"capabilities", Value::map({{"drop", Value::list({"ALL"})}})}});
  return is_privileged(platform) ? Value() : kRestricted;
}

void make_root_read_only(Value& pod) {
  for (Value* container : all_containers(pod)) {
    Value& context = placement::object_at(*container, "securityContext");
    if (at(context, "readOnlyRootFilesystem").is_null()) context.set("readOnlyRootFilesystem", true);
  }
}

std::string mount_tmp(const std::vector<std::string_view>& containers, Value& pod) {
  std::string volume = "tmp";
  while (item_with(at(pod, "volumes"), "name", volume) != nullptr) volume.insert(0, "own-");
  bool is_needed = false;
  for (Value* container : all_containers(pod)) {
    const std::string name(container->text_at("name"));
    const Value& mounts = at(*container, "volumeMounts");
    const bool is_read_only = at(*container, {"securityContext", "readOnlyRootFilesystem"}) == Value(true);
    const bool has_tmp = item_with(mounts, "mountPath", "/tmp") != nullptr || item_with(mounts, "mountPath", "/tmp/") != nullptr;
    if (!is_read_only || has_tmp || std::ranges::count(containers, name) == 0) continue;
    // Two JVMs with the same PID must not share /tmp, because they would map the same hsperfdata file.
    Value mount = Value::map({{"mountPath", "/tmp"}, {"name", volume}});
    if (name != containers.front()) mount.set("subPath", name);
    append_item(*container, "volumeMounts", std::move(mount));
    is_needed = true;
  }
  if (!is_needed) return {};
  append_item(pod, "volumes", Value::map({{"emptyDir", Value(Value::Map())}, {"name", volume}}));
  return volume;
}

}  // namespace pvg::security

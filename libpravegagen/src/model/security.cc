#include "model/security.h"

namespace pvg::security {

namespace {

const Value& runtime_default() {
  static const Value kProfile = Value::map({{"type", "RuntimeDefault"}});
  return kProfile;
}

bool is_privileged(const Platform& platform) { return platform.pod_security == PodSecurity::privileged; }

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

}  // namespace pvg::security

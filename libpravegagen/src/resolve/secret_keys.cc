#include "resolve/secret_keys.h"

#include <algorithm>
#include <set>
#include <string>

#include "value/json_writer.h"

namespace pvg::hardened {

namespace {

// A plugin can read any file. So can another container that mounts the volume, and a server whose settings name the directory.
bool may_read_other_keys(const PravegaResource& resource, const UserSettings& user, const SecretMount& mount) {
  const PravegaSpec& pravega = value_or_empty(resource.spec.pravega);
  if (pravega.plugins || pravega.auth_implementations) return true;
  const auto names_directory = [&](std::string_view text) { return text.find(mount.mount_path) != std::string_view::npos; };
  const auto is_in_variable = [&](const UserSettings::Setting& one) {
    return names_directory(one.value) || names_directory(one.reference);
  };
  if (std::ranges::any_of(user.environment, is_in_variable) || names_directory(compact_json(user.server_container()))) return true;
  for (const std::string_view list : {"containers", "initContainers"}) {
    for (const Value& container : items(at(user.pod_spec(), list))) {
      const auto is_volume = [&](const Value& one) { return one.text_at("name") == mount.volume; };
      if (std::ranges::any_of(items(at(container, "volumeMounts")), is_volume)) return true;
    }
  }
  return false;
}

}  // namespace

void mount_only_used_keys(const PravegaResource& resource, const UserSettings& user, const TextMap& properties,
                          std::vector<SecretMount>& mounts) {
  for (SecretMount& mount : mounts) {
    if (!mount.files.empty() || may_read_other_keys(resource, user, mount)) continue;
    const std::string directory = mount.mount_path + "/";
    std::set<std::string> keys;
    for (const auto& [name, value] : properties) {
      if (value.starts_with(directory)) keys.insert(value.substr(directory.size()));
    }
    for (const std::string& key : keys) mount.files.push_back({key, key});
  }
}

}  // namespace pvg::hardened

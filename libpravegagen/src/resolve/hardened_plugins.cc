// The init containers that put plugins on the class path of a Pravega server.
#include "resolve/hardened_pravega.h"

namespace pvg::hardened {

namespace {

constexpr std::string_view kPluginVolume = "plugins";
constexpr std::string_view kPluginSource = "/opt/pravega/plugin/lib";
// The start scripts of both servers have this directory on their class path.
constexpr std::string_view kPluginPath = "/opt/pravega/pluginlib";

}  // namespace

// The images in `plugins` copy their own files. A `source` in `authImplementations` can contain wildcards, so a shell expands it, but does
// not split or evaluate it.
std::optional<PluginsModel> resolve_plugins(const PravegaSpec& pravega, const WorkloadModel& workload) {
  PluginsModel plugins;
  plugins.volume = kPluginVolume;
  plugins.mount_path = kPluginPath;
  for (const std::string& image : value_or_empty(value_or_empty(pravega.plugins).images)) {
    const std::string name = "plugin-" + std::to_string(plugins.copies.size());
    plugins.copies.push_back({name, image, {}, {}, std::string(kPluginSource)});
  }
  const AuthImplementations& handlers = value_or_empty(pravega.auth_implementations);
  for (const AuthHandler& handler : value_or_empty(handlers.auth_handlers)) {
    const std::string name = "plugin-" + std::to_string(plugins.copies.size());
    plugins.copies.push_back({name,
                              value_or_empty(handler.image),
                              {"/bin/sh", "-c", "IFS=; cp $0 \"$1\"", value_or_empty(handler.source), std::string(kPluginSource)},
                              {},
                              std::string(kPluginSource)});
  }
  if (plugins.copies.empty()) return std::nullopt;
  const std::string& path = value_or_empty(handlers.mount_path);
  plugins.also_mounted_at = std::string(kPluginSource);
  if (!path.empty()) plugins.mount_path = path;
  plugins.pull_policy = workload.image.pull_policy;
  plugins.size_limit = "256Mi";
  plugins.resources = resources({"50m", "500m", "128Mi"});
  plugins.security_context = workload.pass_through.container_security_context;
  return plugins;
}

}  // namespace pvg::hardened

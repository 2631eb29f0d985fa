// What the user has set for one server, by any route of its custom resource: options, JVM options, variables, the ConfigMap of variables,
// and the server's own container in the pod template. Sidecars do not count. It contains nothing that pravegagen generates.
#pragma once

#include <string>
#include <string_view>

#include "resources/component.h"
#include "resources/resource.h"
#include "settings/server_config.h"

namespace pvg {

// Returns the item of a pod template override that changes the main container of the component, or null.
[[nodiscard]] const Value& server_patch(const Value& pod_template, Component component);

// The settings are read as the server's start script would read them, so each property has its catalog key and the value that takes
// precedence among the user's own.
class UserSettings : private effective::ServerConfig {
 public:
  using Setting = effective::Setting;

  // `server` is the controller or the segment store.
  UserSettings(const PravegaResource& resource, Component server);
  explicit UserSettings(const BookkeeperResource& resource);
  explicit UserSettings(const ZookeeperResource& resource);
  UserSettings(const UserSettings&) = delete;
  UserSettings& operator=(const UserSettings&) = delete;

  using ServerConfig::component;
  using ServerConfig::environment;
  using ServerConfig::integer;
  using ServerConfig::is_enabled;
  using ServerConfig::jvm_options;
  using ServerConfig::properties;
  using ServerConfig::property;
  using ServerConfig::text;
  using ServerConfig::variable;

  // The user's containers and volumes, and the user's part of the server's container, with the pod template merged into them.
  [[nodiscard]] const Value& pod_spec() const { return *pod; }
  [[nodiscard]] const Value& server_container() const { return *container; }

  [[nodiscard]] bool has_jvm_option(std::string_view prefix) const;

  // For a property that is generated unless `options` contains its key. Returns the user's value if the server uses it, and otherwise
  // nullptr: a value that loses to the generated one counts as unset.
  [[nodiscard]] const Setting* overriding(std::string_view key, std::string_view generated) const;

  // Whether a value is written in `options` or in a list of JVM options, and not in a variable.
  [[nodiscard]] static bool is_in_spec(const Setting& setting);

 private:
  void read(Value::Map pod_parts, const Value& env, const std::optional<Value>& pod_template);
  void start(ServerConfig& server, const TextMap& options) const;

  Value template_;
  TextMap options_;
  TextList jvm_list_;
  TextMap field_variables_;  // The variables that pass fields of the resource to the start script.
  const TextMap* config_map_ = nullptr;
};

}  // namespace pvg

#include "settings/server_config.h"

#include <algorithm>

#include "catalog/immutable_options.h"
#include "catalog/property_value.h"
#include "resources/version.h"
#include "settings/container.h"

namespace pvg::effective {

const Setting* ServerConfig::variable(std::string_view name) const { return find_setting(environment, name); }

const Setting* ServerConfig::property(std::string_view key) const { return find_setting(properties, key); }

Setting ServerConfig::property_or_default(std::string_view key) const {
  if (const Setting* setting = property(key)) return *setting;
  Setting out{std::string(key), std::string(text(key))};
  out.spelling = key;
  out.found = find_property(product, key);
  out.secret = out.found && out.found.property->secret;
  return out;
}

std::string_view ServerConfig::text(std::string_view key) const {
  if (const Setting* setting = property(key)) return setting->value;
  // Since 0.10, the image's configuration file replaces the default of the server.
  if (key == kStorageLayoutOption) return is_version_below(version, "0.10.0") ? kRollingStorage : "CHUNKED_STORAGE";
  if (key == "dataLogDir") return text("dataDir");
  const FoundProperty found = find_property(product, key);
  return found ? default_in_image(*found.property) : std::string_view();
}

double ServerConfig::amount(std::string_view key) const {
  const Property& known = *find_property(product, key).property;
  const Setting* setting = property(key);
  const std::string_view otherwise = default_in_image(known);
  for (const std::string_view value : {setting != nullptr ? std::string_view(setting->value) : otherwise, otherwise}) {
    if (const std::optional<double> number = property_operand(known, value).number) return std::max(0.0, *number);
  }
  return 0;
}

std::int64_t ServerConfig::integer(std::string_view key) const { return static_cast<std::int64_t>(std::min(amount(key), 1e18)); }

bool ServerConfig::is_enabled(std::string_view key) const { return property_switch(product, text(key)).value_or(false); }

std::string_view ServerConfig::system_property(std::string_view name) const {
  std::string_view out;
  for (const Setting& option : jvm_options) {
    if (option.name == name) out = std::string_view(option.value).substr(std::min(name.size() + 3, option.value.size()));
  }
  return out;
}

}  // namespace pvg::effective

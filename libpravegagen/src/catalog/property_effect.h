// Whether a property that is set has an effect where it is: it may be dead, of another release, dropped or overridden
// by the image, or written by the operator itself.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

#include "catalog/properties.h"

namespace pvg {

// What decides about it beside the property.
struct PropertySurroundings {
  std::optional<std::int64_t> release;        // of the product, where it is known
  std::optional<std::int64_t> image_release;  // of a bookie: Pravega's
  // The long-term storage.
  bool filesystem = false;
  bool ecs = false;
  bool hdfs = false;
  bool custom = false;
  bool outside = false;       // segment stores are reached from outside
  bool http = false;          // a bookie serves HTTP
  bool apache_image = false;  // The bookie's start script does not override the TLS properties.
};

struct PropertyReason {
  std::string message;
  std::string hint;
};

// nullopt when it has one.
[[nodiscard]] std::optional<PropertyReason> reason_without_effect(const FoundProperty& found, std::string_view name,
                                                                  const PropertySurroundings& around);

// Returns the hint for a property that would have an effect in `home`. It does not advise a running cluster to change its data's layout.
[[nodiscard]] std::string move_hint(const Property& property, std::string_view home);

// What keeps the server, or its pod, from working with the property; nullopt when nothing does.
[[nodiscard]] std::optional<PropertyReason> forbidden_property(const Property& property, std::string_view value);

// "Pravega", "BookKeeper", "ZooKeeper".
[[nodiscard]] std::string_view product_text(Product product);

// "Pravega 0.13", "Pravega 0.10.2".
[[nodiscard]] std::string release_text(Product product, std::int64_t release);

}  // namespace pvg

#include "catalog/property_effect.h"

#include <algorithm>

#include "catalog/property_names.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg {

namespace {

constexpr std::string_view kRemove = "remove this option";

PropertyReason without(std::string why, std::string hint = std::string(kRemove)) {
  return {"this property has no effect: " + std::move(why), std::move(hint)};
}

std::string release_digits(Product product, std::int64_t release) {
  const std::string_view major = product == Product::pravega ? "0." : product == Product::bookkeeper ? "4." : "3.";
  const std::int64_t patch = release % release_number(1);
  std::string text = std::string(major) + std::to_string(release / release_number(1));
  if (patch > 0) text += "." + std::to_string(patch);
  return text;
}

// What took its place, under the name that the release has for it.
std::string write_instead(const Property& property, std::optional<std::int64_t> release = {}) {
  if (property.instead().empty()) return std::string(kRemove);
  const FoundProperty other = find_property(property.product, property.instead());
  const std::string_view name = other ? name_in_release(*other.property, release) : std::string_view();
  return "use " + std::string(name.empty() || name == other.property->key() ? property.instead() : name) + " instead";
}

// The operators' webhook may want the name of today all the same, so the older one is written beside it.
std::optional<PropertyReason> wrong_release(const FoundProperty& found, std::int64_t release) {
  const Property& property = *found.property;
  const bool has_own = found.alias != nullptr && found.alias->since != Property::kNever;
  const std::int64_t first = has_own ? found.alias->since : property.since;
  if (release < property.removed && release >= std::min<std::int64_t>(first, property.since)) return std::nullopt;
  const std::string unread = release_text(property.product, release) + " ignores this property: ";
  if (release >= property.removed) {
    return PropertyReason{unread + "it was removed in " + release_text(property.product, property.removed), write_instead(property)};
  }
  const std::string_view older = name_in_release(property, release);
  return PropertyReason{unread + "it was added in " + release_text(property.product, first),
                        older.empty() ? std::string(kRemove) : "also set the property under its older name, " + quoted(older)};
}

// apply-config-from-env of BookKeeper's image changes what its configuration file has, and adds nothing.
std::optional<PropertyReason> dropped_by_image(const Property& property, std::int64_t release) {
  if (property.image_since <= release && release < property.image_until) return std::nullopt;
  if (property.reader != PropertyReader::server) return std::nullopt;
  if (property.image_since == Property::kNever) {
    return without("the bookie image ignores properties that are not listed in its bk_server.conf");
  }
  const bool later = release < property.image_since;
  const std::uint16_t border = later ? property.image_since : property.image_until;
  return without("the bookie image supports it only " + std::string(later ? "since" : "before") + " version " +
                 release_digits(Product::pravega, border));
}

PropertyReason dead(const Property& property, std::optional<std::int64_t> release) {
  return without(std::string(product_text(property.product)) + " never reads it", write_instead(property, release));
}

PropertyReason overridden(const Property& property, std::string_view by) {
  return without(std::string(by) + " overrides it", write_instead(property));
}

PropertyReason client_only(const Property& property) {
  return without(property.product == Product::pravega
                     ? std::string("only Pravega client applications read it")
                     : "only the " + std::string(product_text(property.product)) + " client library reads it, not the server");
}

std::optional<PropertyReason> image_reason(const Property& property, const PropertySurroundings& around) {
  constexpr std::string_view kImage = "the image's entrypoint script";
  const auto when = [&](bool condition) { return condition ? std::optional(overridden(property, kImage)) : std::nullopt; };
  switch (property.effect) {
    case Effect::image: return when(!around.apache_image || !property.key().starts_with("tls"));
    case Effect::image_with_ecs: return when(around.ecs);
    case Effect::image_with_hdfs: return when(around.hdfs);
    case Effect::image_with_filesystem: return when(around.filesystem);
    case Effect::image_with_storage: return when(around.ecs || around.hdfs || around.filesystem);
    case Effect::image_outside: return when(around.outside);
    case Effect::image_with_http:
      if (!around.http) return std::nullopt;
      return without("while the bookie's HTTP server is enabled, metrics are served on its port");
    default: return std::nullopt;
  }
}

}  // namespace

std::string_view product_text(Product product) {
  switch (product) {
    case Product::pravega: return "Pravega";
    case Product::bookkeeper: return "BookKeeper";
    default: return "ZooKeeper";
  }
}

std::string release_text(Product product, std::int64_t release) {
  return std::string(product_text(product)) + " " + release_digits(product, release);
}

std::optional<PropertyReason> reason_without_effect(const FoundProperty& found, std::string_view name, const PropertySurroundings& around) {
  const Property& property = *found.property;
  switch (property.effect) {
    case Effect::dead:
      if (around.release.value_or(property.effect_since) >= property.effect_since) return dead(property, around.release);
      break;
    case Effect::cli: return without("only the Pravega admin CLI reads it");
    case Effect::standalone: return without("only standalone (single-process) Pravega reads it");
    case Effect::client: return client_only(property);
    case Effect::rendered:
      // Pravega's cluster name can replace the generated one. The checks of the effective configuration report it if it does not.
      if (property.product == Product::pravega) break;
      return overridden(property, "the generated configuration");
    case Effect::jvm:
      return without("ZooKeeper reads it only as a JVM system property, not from the configuration file",
                     "add -D" + std::string(name) + "=VALUE to the variable SERVER_JVMFLAGS in spec.pod.env instead");
    case Effect::doubled:
      return without("its name must not start with \"zookeeper.\", because ZooKeeper adds that prefix itself",
                     "did you mean " + quoted(name.substr(name.find('.') + 1)) + "?");
    default: break;
  }
  if (auto reason = image_reason(property, around)) return reason;
  if (around.release) {
    if (auto reason = wrong_release(found, *around.release)) return reason;
  }
  return around.image_release ? dropped_by_image(property, *around.image_release) : std::nullopt;
}

std::string move_hint(const Property& property, std::string_view home) {
  if (property.immutable == Immutable::no) return concat({"move it to ", home});
  return concat({"remove this value; only for a new cluster, move it to ", home, ", because a change can hide existing data"});
}

std::optional<PropertyReason> forbidden_property(const Property& property, std::string_view value) {
  if (property.effect == Effect::stops) {
    return PropertyReason{
        "ZooKeeper would not start: this property belongs in the dynamic configuration, which the servers manage themselves",
        std::string(kRemove)};
  }
  if (property.effect != Effect::fixed || trim(value) == property.instead()) return std::nullopt;
  return PropertyReason{
      "the Services and probes always use port " + std::string(property.instead()) + ", so the server would be unreachable",
      std::string(kRemove)};
}

}  // namespace pvg

// Rules about options and numbers that something replaces or takes apart.
#include <string>
#include <string_view>

#include "catalog/properties.h"
#include "catalog/shell_text.h"
#include "rules/rule_tools.h"
#include "schema/value_text.h"
#include "text/trim.h"

namespace pvg::rules {

namespace {

// The operator takes 0 for its default; hardened mode does not, and a server refuses to start with it.
template <auto Member>
void needs_ticks(const ZookeeperResource& resource, DecodeContext& context) {
  if (value_or_empty(resource.spec.config).*Member != 0) return;
  context.error(Code::out_of_range, field_path<&ZookeeperClusterSpec::config, Member>(), "must not be 0; ZooKeeper would not start",
                "remove this field to use the default");
}

}  // namespace

void replaced_numbers(const PravegaResource& resource, DecodeContext& context) {
  const Path root;
  check_replaced_numbers(table_of<PravegaClusterSpec>(), &resource.spec, root / "spec", context);
}

// All options are joined with blanks, and the image's script splits them there and runs the rest through a shell. Hardened mode
// quotes what it can.
void shell_signs_in_options(const PravegaResource& resource, DecodeContext& context) {
  const bool quotes = context.mode() == Mode::hardened;
  const auto check = [&](const TextMap& options, PathMaker path) {
    for (const auto& [key, value] : options) {
      const std::string_view literal = std::string_view(value).substr(0, find_variable(value));
      const std::size_t sign = find_shell_sign(literal);
      if (quotes ? !is_lost_on_shell(value) && !is_lost_on_shell(key) : sign == std::string_view::npos) continue;
      const std::string said =
          quotes ? "the image's start script does not preserve line breaks, tabs or consecutive spaces in an option"
          : literal[sign] == ' ' || literal[sign] == '\t' || literal[sign] == '\n'
              ? "the value contains whitespace, so the image's start script splits -D" + key + "=… into separate JVM arguments"
              : "the image's start script passes -D" + key + "=… through a shell, which interprets the character " + literal[sign];
      context.report(harm_severity(context), Code::blank_in_value, path() / key, said, {}, Point::value,
                     is_secret_property(Product::pravega, key));
    }
  };
  check(options_of(resource), &pravega_path<&PravegaSpec::options>);
  const LongTermStorage& storage = value_or_empty(pravega_of(resource).longterm_storage);
  check(value_or_empty(value_or_empty(storage.custom).options),
        &pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::custom, &CustomStorage::options>);
}

// Both become arguments of the JVM in the order of their letters, and the JVM takes the last.
void repeated_options(const PravegaResource& resource, DecodeContext& context) {
  const LongTermStorage& storage = value_or_empty(pravega_of(resource).longterm_storage);
  for (const auto& [key, value] : value_or_empty(value_or_empty(storage.custom).options)) {
    const auto other = option(options_of(resource), key);
    if (!other || *other == value || is_secret_key(key)) continue;
    context.warning(Code::property_spelled_twice,
                    pravega_path<&PravegaSpec::longterm_storage, &LongTermStorage::custom, &CustomStorage::options>() / key,
                    std::string("spec.pravega.options sets this property to a different value; the value ") +
                        (value < *other ? "in spec.pravega.options" : "set here") +
                        " is used, because it is the later of the two values in alphabetical order",
                    "set the property in only one place");
  }
}

void debug_logging(const PravegaResource& resource, DecodeContext& context) {
  if (!pravega_of(resource).debug_logging.value_or(false)) return;
  context.warning(Code::ignored_value, pravega_path<&PravegaSpec::debug_logging>(),
                  "this field has no effect: it sets the environment variable log.level, but the start script cannot read a variable with "
                  "a dot in its name",
                  "remove this field and add `log.level: DEBUG` to spec.pravega.options");
}

void replaced_numbers(const BookkeeperResource& resource, DecodeContext& context) {
  const Path root;
  check_replaced_numbers(table_of<BookkeeperClusterSpec>(), &resource.spec, root / "spec", context);
}

void replaced_numbers(const ZookeeperResource& resource, DecodeContext& context) {
  const Path root;
  check_replaced_numbers(table_of<ZookeeperClusterSpec>(), &resource.spec, root / "spec", context);
}

// The controller stamps the time into an annotation and resets the flag (controllers/zookeepercluster_controller.go).
void rolling_restart(const ZookeeperResource& resource, DecodeContext& context) {
  if (!resource.spec.trigger_rolling_restart.value_or(false)) return;
  context.warning(Code::ignored_value, field_path<&ZookeeperClusterSpec::trigger_rolling_restart>(),
                  "this field only triggers an action in a running zookeeper-operator; it does not change the rendered manifests",
                  "remove this field and run `kubectl rollout restart` on the StatefulSet instead");
}

void ticks(const ZookeeperResource& resource, DecodeContext& context) {
  needs_ticks<&ZookeeperConfig::init_limit>(resource, context);
  needs_ticks<&ZookeeperConfig::tick_time>(resource, context);
  needs_ticks<&ZookeeperConfig::sync_limit>(resource, context);
}

}  // namespace pvg::rules

#include "settings/user_settings.h"

#include <algorithm>
#include <utility>

#include "catalog/jvm_options.h"
#include "model/java_options.h"
#include "resources/bookkeeper_image.h"
#include "resources/spec_access.h"
#include "schema/pass_through_type.h"
#include "schema/strategic_merge.h"
#include "settings/container.h"
#include "settings/start_scripts.h"
#include "text/trim.h"

namespace pvg {

namespace {

// The names of the two ConfigMaps that the container reads here. Kubernetes permits neither, so no ConfigMap of the user has them.
constexpr std::string_view kSpecSource = "(spec)";
constexpr std::string_view kInputSource = "(input)";

Value variables_source(std::string_view name) { return Value::map({{"configMapRef", Value::map({{"name", name}})}}); }

Value variables_object(const TextMap& variables) {
  Value data;
  for (const auto& [name, value] : variables) data.set(name, value);
  return Value::map({{"data", std::move(data)}});
}

Value list_or_empty(const std::optional<Value>& list) { return {items(value_or_empty(list))}; }

}  // namespace

const Value& server_patch(const Value& pod_template, Component component) {
  static const Value kNoPatch;
  const Value* found = item_with(at(pod_template, {"spec", "containers"}), "name", row_of(component).container);
  return found == nullptr ? kNoPatch : *found;
}

UserSettings::UserSettings(const PravegaResource& resource, Component server) : options_(options_of(resource)) {
  const PravegaSpec& spec = pravega_of(resource);
  component = server;
  product = Product::pravega;
  version = value_or_empty(resource.spec.version);
  if (server == Component::controller) {
    jvm_list_ = single_jvm_options(value_or_empty(spec.controller_jvm_options));
    read({{"initContainers", {}, list_or_empty(spec.controller_init_containers)}}, list_or_empty(spec.controller_env_vars),
         spec.controller_pod_template);
    return;
  }
  jvm_list_ = single_jvm_options(value_or_empty(spec.segment_store_jvm_options));
  const LongTermStorage& storage = value_or_empty(spec.longterm_storage);
  add_custom_storage_options(storage, options_);
  field_variables_ = value_or_empty(value_or_empty(storage.custom).env);
  if (const std::string_view type = storage_type(storage); !type.empty()) field_variables_.set("TIER2_STORAGE", std::string(type));
  config_map_ = &resource.variables;
  read({{"containers", {}, list_or_empty(spec.segment_store_containers)},
        {"initContainers", {}, list_or_empty(spec.segment_store_init_containers)},
        {"volumes", {}, list_or_empty(spec.segment_store_additional_volumes)}},
       list_or_empty(spec.segment_store_container_env), spec.segment_store_pod_template);
}

UserSettings::UserSettings(const BookkeeperResource& resource)
    : options_(value_or_empty(resource.spec.options)), config_map_(&resource.variables) {
  component = Component::bookie;
  product = Product::bookkeeper;
  image_kind = is_apache_bookkeeper(resource.spec) ? effective::ImageKind::apache_bookkeeper : effective::ImageKind::pravega_bookkeeper;
  const BookkeeperJvmOptions& jvm = value_or_empty(resource.spec.jvm_options);
  for (const auto& [name, list] : {std::pair{"BOOKIE_MEM_OPTS", &jvm.memory_opts},
                                   {"BOOKIE_GC_OPTS", &jvm.gc_opts},
                                   {"BOOKIE_GC_LOGGING_OPTS", &jvm.gc_logging_opts},
                                   {"BOOKIE_EXTRA_OPTS", &jvm.extra_opts}}) {
    if (*list) field_variables_.set(name, join(single_jvm_options(**list), " "));
  }
  read({}, Value::list({}), resource.spec.pod_template);
}

UserSettings::UserSettings(const ZookeeperResource& resource) {
  read({}, list_or_empty(value_or_empty(resource.spec.pod).env), resource.spec.pod_template);
}

void UserSettings::read(Value::Map pod_parts, const Value& env, const std::optional<Value>& pod_template) {
  Value spec(std::move(pod_parts));
  Value::List containers = {Value::map({{"env", env}, {"name", row_of(component).container}})};
  for (const Value& sidecar : items(at(spec, "containers"))) containers.push_back(sidecar);
  spec.set("containers", std::move(containers));
  template_ = Value::map({{"spec", std::move(spec)}});
  if (pod_template) template_ = strategic_merge(std::move(template_), *pod_template, "PodTemplateSpec");
  pod = &at(template_, "spec");
  container = &server_patch(template_, component);
  start(*this, options_);
}

void UserSettings::start(ServerConfig& server, const TextMap& options) const {
  TextMap variables = field_variables_;
  if (product == Product::pravega) {
    variables.set("JAVA_OPTS", start_script_text(sorted_java_options(jvm_list_, {&options})));
  } else {
    for (const auto& [key, value] : options) variables.set("BK_" + key, value);
  }
  const Value from_spec = variables_object(variables);
  const Value from_input = config_map_ != nullptr ? variables_object(*config_map_) : Value();
  const effective::FindObject find = [&](std::string_view /*kind*/, std::string_view name) -> const Value* {
    if (name == kSpecSource) return &from_spec;
    return name == kInputSource ? &from_input : nullptr;
  };
  // A JAVA_OPTS from another object cannot be read, so it is assumed to repeat the options.
  Value::List env = items(at(*container, "env"));
  erase_if(env, [](const Value& one) { return one.text_at("name") == "JAVA_OPTS" && one.find("valueFrom") != nullptr; });
  const Value sources = Value::list({variables_source(kSpecSource), variables_source(kInputSource)});
  server.environment = effective::environment_of(Value::map({{"env", std::move(env)}, {"envFrom", sources}}), find, server.unread);
  effective::run_start_script(server, find);
}

bool UserSettings::has_jvm_option(std::string_view prefix) const {
  return std::ranges::any_of(jvm_options, [&](const Setting& one) { return (one.known ? one.value : one.reference).starts_with(prefix); });
}

const UserSettings::Setting* UserSettings::overriding(std::string_view key, std::string_view generated) const {
  const Setting* own = property(key);
  if (own == nullptr || options_.contains(key)) return own;
  TextMap options = options_;
  options.set(key, std::string(generated));
  ServerConfig both = *this;
  both.jvm_options.clear();
  both.properties.clear();
  start(both, options);
  const Setting* used = both.property(key);
  return used != nullptr && used->value == own->value && used->reference == own->reference ? own : nullptr;
}

bool UserSettings::is_in_spec(const Setting& setting) { return setting.origin.object == kSpecSource; }

}  // namespace pvg

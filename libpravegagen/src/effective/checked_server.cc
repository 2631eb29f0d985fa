#include "effective/checked_server.h"

#include <algorithm>
#include <utility>

#include "catalog/jvm_options.h"
#include "catalog/shell_text.h"
#include "schema/value_text.h"
#include "text/trim.h"
#include "value/diagnostic_at.h"

namespace pvg::effective {

namespace {

using Route = Cause::Route;

bool find_path_to(const Value& from, const Value* node, std::vector<PathPart>& parts) {
  if (&from == node) return true;
  for (const Member& member : members(from)) {
    parts.emplace_back(member.key);
    if (find_path_to(member.value, node, parts)) return true;
    parts.pop_back();
  }
  for (std::size_t i = 0; i < items(from).size(); ++i) {
    parts.emplace_back(i);
    if (find_path_to(items(from)[i], node, parts)) return true;
    parts.pop_back();
  }
  return false;
}

// Kubernetes uses the last item of a list that has the name.
const Value* last_named(const Value& list, std::string_view name) {
  const Value* out = nullptr;
  for (const Value& item : items(list)) {
    if (item.text_at("name") == name) out = &item;
  }
  return out;
}

const Value& template_container(const CheckedServer& server) {
  const Value& containers = at(server.input.pod_template, {"spec", "containers"});
  const Value* container = last_named(containers, server.config.container->text_at("name"));
  return container != nullptr ? *container : ServerInput::kNotWritten;
}

Cause in_input(const CheckedServer& server, Route route, const Value* node) {
  return node == nullptr || node->is_null() ? Cause() : Cause{route, &server.input.document, node};
}

Cause by_overlay(const CheckedServer& server, std::string_view what, const Origin& origin = {}) {
  const bool is_in_workload = origin.object.empty();
  const std::string_view kind = is_in_workload                        ? kube::kind(server.workload.object)
                                : origin.kind == Origin::Kind::secret ? "Secret"
                                                                      : "ConfigMap";
  const std::string& name = is_in_workload ? kube::metadata(server.workload.object).name : origin.object;
  return {Route::overlay, nullptr, nullptr, concat({what, " in ", kind, "/", name})};
}

bool has_same_setting(const std::vector<Setting>& list, const Setting& setting) {
  return std::ranges::any_of(list, [&](const Setting& other) {
    return other.name == setting.name && other.value == setting.value && (setting.known || other.reference == setting.reference);
  });
}

// The shell can change a text on its way, so a text with special characters matches any value.
bool could_become(std::string_view written, std::string_view value) {
  return trim(written) == trim(value) || find_shell_sign(written) != std::string_view::npos;
}

// Finds the last item of the JVM lists with an option that starts with `prefix` and could produce `rest` after it.
const Value* jvm_list_item(const Value& lists, std::string_view prefix, std::string_view rest) {
  const Value* out = nullptr;
  for (const Member& list : members(lists)) {
    if (const Value* item = jvm_list_item(list.value, prefix, rest)) out = item;
  }
  for (const Value& item : items(lists)) {
    if (!item.is_string() || item.string().find(prefix) == std::string::npos) continue;
    for (const std::string& option : single_jvm_options({item.string()})) {
      if (!option.starts_with(prefix)) continue;
      const std::string_view written = std::string_view(option).substr(prefix.size());
      if (written.empty() ? rest.empty() : written.front() == '=' && could_become(written.substr(1), rest)) out = &item;
    }
  }
  return out;
}

// Finds the variable in which a setting is written. `part` is its text, in case the variable also includes others with $(NAME).
// Such a variable can have a property twice, so the `value` of a property decides which one the user wrote.
Cause variable_cause(const CheckedServer& server, const Origin& origin, std::string_view part, const std::string* value = nullptr) {
  if (origin.kind == Origin::Kind::image) return {};
  const bool is_in_env = origin.kind == Origin::Kind::env;
  if (is_in_env) {
    for (const Value* list : {&at(template_container(server), "env"), &server.input.env}) {
      const Value* item = last_named(*list, origin.key);
      if (item == nullptr) continue;
      const std::string_view text = item->text_at("value");
      const bool is_list = origin.key.ends_with("OPTS") || origin.key.ends_with("OPTIONS") || origin.key.ends_with("FLAGS");
      const std::string option = concat({"-D", part});
      const bool has_other_value = value != nullptr && text.find(option + "=") != std::string_view::npos &&
                                   jvm_list_item(Value::list({text}), option, *value) == nullptr;
      const bool has_part = text.find(part) != std::string_view::npos && !has_other_value;
      if (!is_list || text.find("$(") == std::string_view::npos || has_part) {
        return in_input(server, Route::variable, item);
      }
    }
  }
  const std::string& namespace_ = kube::metadata(server.workload.object).namespace_;
  for (const InputConfigMap& map : server.run.program.config_maps) {
    const bool is_source =
        is_in_env ? map.name == trim(server.input.env_vars.is_string() ? server.input.env_vars.string() : "") : map.name == origin.object;
    const Value* entry =
        is_source && !map.made_up && map.namespace_ == namespace_ ? at(map.document->root, "data").find(origin.key) : nullptr;
    if (entry != nullptr && (!is_in_env || (entry->is_string() && entry->string().find(part) != std::string::npos))) {
      return {Route::variable, map.document, entry};
    }
  }
  return is_in_env ? Cause() : in_input(server, Route::variable, at(server.input.custom_storage, "env").find(origin.key));
}

// Points to the value of an item of an `env` list, not to the whole item.
Cause at_variable_value(Cause cause) {
  if (const Value* value = cause.route == Route::variable ? cause.node->find("value") : nullptr) cause.node = value;
  return cause;
}

}  // namespace

const Value ServerInput::kNotWritten;

FieldPath Cause::path() const {
  std::vector<PathPart> parts;
  if (document != nullptr) find_path_to(document->root, node, parts);
  return FieldPath(std::move(parts));
}

ServerInput server_input(const Document& document, Component component) {
  const Value& spec = at(document.root, "spec");
  if (component == Component::zookeeper) {
    const Value& pod = at(spec, "pod");
    return {.document = document,
            .options = at(spec, {"config", "additionalConfig"}),
            .env = at(pod, "env"),
            .resources = at(pod, "resources"),
            .pod_template = at(spec, "podTemplate"),
            .typed_config = at(spec, "config"),
            .mounts = at(spec, "volumeMounts"),
            .storage = at(spec, "persistence")};
  }
  if (component == Component::bookie) {
    return {.document = document,
            .options = at(spec, "options"),
            .jvm_lists = at(spec, "jvmOptions"),
            .env_vars = at(spec, "envVars"),
            .resources = at(spec, "resources"),
            .pod_template = at(spec, "podTemplate"),
            .storage = at(spec, "storage")};
  }
  const Value& pravega = at(spec, "pravega");
  if (component == Component::controller) {
    return {.document = document,
            .options = at(pravega, "options"),
            .jvm_lists = at(pravega, "controllerjvmOptions"),
            .env = at(pravega, "controllerEnvVars"),
            .resources = at(pravega, "controllerResources"),
            .pod_template = at(pravega, "controllerPodTemplate")};
  }
  return {.document = document,
          .options = at(pravega, "options"),
          .custom_storage = at(pravega, {"longtermStorage", "custom"}),
          .jvm_lists = at(pravega, "segmentStoreJVMOptions"),
          .env = at(pravega, "segmentStoreContainerEnv"),
          .env_vars = at(pravega, "segmentStoreEnvVars"),
          .resources = at(pravega, "segmentStoreResources"),
          .pod_template = at(pravega, "segmentStorePodTemplate")};
}

Cause CheckedServer::cause_of_property(const Setting& property) const {
  if (before_overlays != nullptr && !has_same_setting(before_overlays->properties, property) &&
      !has_same_setting(before_overlays->overridden, property)) {
    return by_overlay(*this, property.spelling, property.origin);
  }
  if (Cause cause = variable_cause(*this, property.origin, property.spelling, &property.value)) return at_variable_value(std::move(cause));
  const Property* known = property.found.property;
  const bool is_generated = known != nullptr && known->effect == Effect::rendered && config.product == Product::zookeeper;
  if (is_generated && config.property(property.name) == &property) {
    const std::string_view field = known->instead();
    return in_input(*this, Route::field, input.typed_config.find(field.substr(field.rfind('.') + 1)));
  }
  for (const Value* options : {&input.options, &at(input.custom_storage, "options")}) {
    const Value* entry = options->find(property.spelling);
    if (entry != nullptr && !entry->is_null() && (!entry->is_string() || could_become(entry->string(), property.value))) {
      return in_input(*this, Route::option, entry);
    }
  }
  if (input.jvm_lists.empty()) return {};
  return in_input(*this, Route::jvm_list, jvm_list_item(input.jvm_lists, "-D" + property.spelling, property.value));
}

Cause CheckedServer::cause_of_option(const Setting& option) const {
  const std::string_view name = std::string_view(option.value).substr(0, option.value.find('='));
  if (before_overlays != nullptr && !has_same_setting(before_overlays->jvm_options, option)) return by_overlay(*this, name, option.origin);
  if (Cause cause = variable_cause(*this, option.origin, option.value)) {
    return option.origin.key == "ZK_SERVER_HEAP" ? at_variable_value(std::move(cause)) : cause;
  }
  if (option.origin.kind == Origin::Kind::image) return {};
  const std::string_view value = std::string_view(option.value).substr(std::min(name.size() + 1, option.value.size()));
  return in_input(*this, Route::jvm_list, jvm_list_item(input.jvm_lists, name, value));
}

Cause CheckedServer::cause_of_variable(const Setting& variable) const {
  if (before_overlays != nullptr && !has_same_setting(before_overlays->environment, variable)) {
    return by_overlay(*this, variable.name, variable.origin);
  }
  return variable_cause(*this, variable.origin, {});
}

Cause CheckedServer::cause_of_limit() const {
  if (before_overlays != nullptr && before_overlays->memory_limit != config.memory_limit) return by_overlay(*this, "the memory limit");
  for (const Value* amount : {&at(template_container(*this), {"resources", "limits", "memory"}), &at(input.resources, {"limits", "memory"}),
                              &at(input.resources, {"requests", "memory"})}) {
    if (!amount->is_null()) return in_input(*this, Route::field, amount);
  }
  return {};
}

Cause CheckedServer::cause_of_pod_field(std::string_view field) const {
  if (before_overlays != nullptr && at(*before_overlays->pod, field) != at(*config.pod, field)) return by_overlay(*this, field);
  return in_input(*this, Route::field, at(input.pod_template, "spec").find(field));
}

Cause CheckedServer::cause_of_volume(const DataDirectory& directory) const {
  const Volume& volume = directory.volume;
  for (std::size_t i = 0; before_overlays != nullptr && i < before_overlays->directories.size(); ++i) {
    const DataDirectory& before = before_overlays->directories[i];
    if (before.path == directory.path && (before.volume.kind != volume.kind || before.volume.read_only != volume.read_only)) {
      return by_overlay(*this, "the volume of " + directory.path);
    }
  }
  const Value& mounts = at(template_container(*this), "volumeMounts");
  for (const Value* list : {&mounts, &at(input.pod_template, {"spec", "volumes"}), &input.mounts}) {
    if (const Value* item = volume.name.empty() ? nullptr : last_named(*list, volume.name)) return in_input(*this, Route::field, item);
  }
  for (const std::string_view key : {"emptyDirVolumeMounts", "hostPathVolumeMounts"}) {
    if (!volume.name.empty() && input.options.text_at(key).find(volume.name + "=") != std::string_view::npos) {
      return in_input(*this, Route::field, input.options.find(key));
    }
  }
  const Setting* property = config.property(directory.property);
  if (Cause cause = property != nullptr ? cause_of_property(*property) : Cause()) return cause;
  // A patch directive in podTemplate can remove a mount.
  return volume.name.empty() ? in_input(*this, Route::field, &mounts) : Cause();
}

void report(const RunFacts& run, const Cause& cause, Severity severity, Code code, std::string message, std::string hint, bool secret) {
  Diagnostic out{code, severity, {}, {}, {}, std::move(hint), {}, false};
  if (cause.route != Route::overlay) {
    out = diagnostic_at(*cause.document, severity, code, cause.path(), std::move(message), std::move(out.hint));
    out.secret = secret;
  } else {
    if (run.overlay_config != nullptr)
      out = diagnostic_at(*run.overlay_config, severity, code, {"spec", "overlays"}, {}, std::move(out.hint));
    const std::string author =
        run.overlays.size() == 1 && !run.overlays[0].empty() ? "the overlay \"" + run.overlays[0] + "\"" : "an overlay";
    out.message = concat({author, " sets ", cause.subject, ": ", message});
  }
  run.diagnostics.add(std::move(out));
}

std::string value_hint(const Cause& cause, const Setting& property, std::string_view value) {
  if (cause.route == Route::overlay) return concat({"set it to ", yaml_string(value), " in the overlay"});
  const bool is_jvm_option = cause.node->is_string() && cause.node->string().find("-D") != std::string::npos;
  if (!is_jvm_option) return set_hint_at(cause.path(), yaml_string(value));
  const bool has_prefix = cause.node->string().find("-Dzookeeper." + property.spelling) != std::string::npos;
  return concat({"use -D", has_prefix ? "zookeeper." : "", property.spelling, "=", value});
}

}  // namespace pvg::effective

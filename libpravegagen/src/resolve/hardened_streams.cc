// The Job that creates and updates the declared scopes and streams. It connects to the controllers as the segment stores do.
#include <algorithm>
#include <string>
#include <utility>

#include "model/scripts.h"
#include "model/shell_template.h"
#include "model/stream_entries.h"
#include "resolve/hardened_pravega.h"
#include "resources/object_names.h"
#include "resources/spec_access.h"
#include "settings/container.h"
#include "text/trim.h"

namespace pvg::hardened {

namespace {

constexpr std::string_view kClientPropertyPrefix = "pravega.client.auth.";
constexpr std::string_view kClientVariablePrefix = "pravega_client_auth_";

constexpr std::string_view kApplyStreamsScript =
#include "shell/streams-apply.sh.inc"
    ;
constexpr std::string_view kAwaitControllerScript =
#include "shell/streams-await-controller.sh.inc"
    ;
constexpr std::string_view kStreamsJar =
#include "model/streams_jar.inc"
    ;

// Returns the client's properties in the order of the segment stores' JVM, where a later value takes precedence.
std::vector<SecretProperty> client_properties(const UserSettings& user, const WorkloadModel& stores) {
  std::vector<SecretProperty> out;
  bool is_for_client = false;
  for (const SecretProperty& one : value_or_empty(stores.secret_properties).properties) {
    if (!one.property.empty()) is_for_client = one.property.starts_with(kClientPropertyPrefix);
    if (is_for_client) out.push_back(one);
  }
  for (const UserSettings::Setting& setting : user.properties) {
    if (!setting.name.starts_with(kClientPropertyPrefix)) continue;
    // Only JAVA_TOOL_OPTIONS comes before the values from Secrets.
    const auto place = setting.origin.key == "JAVA_TOOL_OPTIONS" ? out.begin() : out.end();
    if (setting.known && !is_inline_secret(setting.name, setting.value)) {
      out.insert(place, {setting.name, "", "", setting.value});
    } else if (const auto source = effective::secret_key_of(setting)) {
      out.insert(place, {setting.name, source->secret, source->key});
    }
  }
  return out;
}

// Pravega's client reads only the variables with this prefix, but a plugin can read any.
Value client_variables(const PravegaResource& resource, const UserSettings& user, bool has_plugins) {
  Value::List out;
  for (const auto& [name, value] : resource.variables) {
    const bool is_used = name.starts_with(kClientVariablePrefix) && user.variable(name)->origin.kind == effective::Origin::Kind::config_map;
    if (is_used) out.push_back(Value::map({{"name", name}, {"value", value}}));
  }
  for (const Value& variable : items(at(user.server_container(), "env"))) {
    const std::string_view name = variable.text_at("name");
    const bool is_for_server = name.find("JAVA_") != std::string_view::npos || name == "PRAVEGA_SEGMENTSTORE_OPTS";
    if (!name.starts_with(kClientVariablePrefix) && (!has_plugins || is_for_server)) continue;
    erase_if(out, [&](const Value& earlier) { return earlier.text_at("name") == name; });
    out.push_back(variable);
  }
  return pass_through(Value(std::move(out)), "[]EnvVar");
}

// A plugin finds its credentials in the volumes that the user mounts, and they can be bound to the ServiceAccount.
void add_plugin_sources(const PravegaSpec& pravega, const UserSettings& user, const SegmentStoreModel& stores, StreamsModel& job) {
  job.plugins = stores.plugins;
  job.template_of = Component::segment_store;
  const std::string_view secret = trim(value_or_empty(value_or_empty(pravega.segment_store_secret).secret));
  for (const EnvSourceModel& source : stores.env_from) {
    if (source.name == secret || source.name == trim(value_or_empty(pravega.segment_store_env_vars))) job.env_from.push_back(source);
  }
  for (const SecretMount& mount : stores.secrets_before_storage) {
    if (mount.volume == "ss-secret") job.secrets.push_back(mount);
  }
  Value::List volumes;
  Value::List mounts;
  for (const Value& volume : items(at(user.pod_spec(), "volumes"))) {
    if (volume.find("secret") == nullptr && volume.find("configMap") == nullptr && volume.find("projected") == nullptr) continue;
    const std::size_t known = mounts.size();
    for (const Value& mount : items(at(user.server_container(), "volumeMounts"))) {
      if (mount.text_at("name") == volume.text_at("name")) mounts.push_back(mount);
    }
    if (mounts.size() > known) volumes.push_back(volume);
  }
  job.workload.pass_through.extra_volumes = pass_through(Value(std::move(volumes)), "[]Volume");
  job.workload.pass_through.extra_mounts = pass_through(Value(std::move(mounts)), "[]VolumeMount");
}

StreamsModel::Lifetime lifetime_for(Tool tool) {
  if (is_plain_apply(tool)) return StreamsModel::Lifetime::until_success;
  return tool == Tool::argocd || tool == Tool::flux ? StreamsModel::Lifetime::replaced : StreamsModel::Lifetime::pruned;
}

}  // namespace

std::optional<StreamsModel> resolve_streams(const PravegaResource& resource, const Platform& platform, const PravegaModel& servers) {
  StreamsModel job;
  for (std::string& file : streams::files(value_or_empty(resource.spec.scopes))) {
    job.configs.push_back({names::streams_config(resource.name, job.configs.size()),
                           instance_labels(App::pravega, "", resource.name, platform),
                           {{streams::kEntriesKey, std::move(file)}}});
  }
  if (job.configs.empty()) return std::nullopt;
  const PravegaSpec& pravega = pravega_of(resource);
  const SegmentStoreModel& stores = servers.segment_store;
  const UserSettings user(resource, Component::segment_store);
  const bool has_tls = controller_has_tls(resource.spec);
  job.cluster = resource.name;
  job.lifetime = lifetime_for(platform.tool);

  WorkloadModel& workload = job.workload;
  workload.origin = resource.document;
  workload.namespace_ = resource.namespace_;
  workload.image = stores.workload.image;
  workload.job_metadata = stores.workload.job_metadata;
  // The controllers' NetworkPolicy admits the pods with this label.
  workload.labels.object = instance_labels(App::pravega, names::kStreamCheckJob, resource.name, platform);
  workload.pass_through.resources = resources({"50m", "1", "512Mi"});
  workload.pass_through.extra_env = client_variables(resource, user, stores.plugins.has_value());
  workload.env = {{"CONTROLLER_URL", controller_url(resource)}, {"JAR", std::string(kStreamsJar)}};
  const UserSettings::Setting* trust_store = user.overriding(kTrustStoreOption, kDefaultTrustStore);
  if (has_tls) job.trust_store = trust_store != nullptr ? trust_store->value : kDefaultTrustStore;
  if (stores.plugins) add_plugin_sources(pravega, user, stores, job);
  add_secret_properties(client_properties(user, stores.workload), workload);

  const std::string class_path = "/tmp/streams.jar:/opt/pravega/lib/*" + (job.plugins ? ":" + job.plugins->mount_path + "/*" : "");
  job.script = shell_script(kApplyStreamsScript, {{"__CLASS_PATH__", scripts::quoted(class_path)}});
  const std::string url =
      concat({has_tls ? "https://" : "http://", servers.controller.service_name, ":", std::to_string(servers.controller.rest_port)});
  job.await_script = shell_script(kAwaitControllerScript, {{"__URL__", scripts::quoted(url)}});
  return job;
}

}  // namespace pvg::hardened

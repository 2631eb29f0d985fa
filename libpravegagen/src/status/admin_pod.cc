#include "status/admin_pod.h"

#include <algorithm>
#include <cstdint>
#include <utility>
#include <vector>

#include "compare/own_job.h"
#include "effective/server_config.h"
#include "graph/images.h"
#include "model/job_pod.h"
#include "model/placement.h"
#include "model/server_jar.h"
#include "model/shell_template.h"
#include "resources/object_names.h"
#include "resources/pravega_image.h"
#include "text/trim.h"

namespace pvg {

namespace {

using placement::object_at;

constexpr std::string_view kScript =
#include "shell/admin-pod.sh.inc"
    ;
constexpr std::string_view kJavaWrapper =
#include "shell/admin-java.sh.inc"
    ;
constexpr std::string_view kDirectory = "/etc/pravega-admin";
constexpr std::string_view kVolume = "pravega-admin";

// The project's own image does not contain the CLI.
std::string image_with_cli(const Value& server, const Platform& platform) {
  const std::string image(server.text_at("image"));
  const ImageName name = parse_image(image);
  return is_pravega_java17(name.repository) && !name.tag.empty() ? image_on(platform, "pravega/pravega", name.tag) : image;
}

Value admin_container(const Value& server, const std::string& rest_url, const Platform& platform) {
  const Value is_ready = Value::map({{"command", Value::list({"test", "-e", concat({kDirectory, "/ready"})})}});
  Value out =
      Value::map({{"name", names::kAdminPod},
                  {"image", image_with_cli(server, platform)},
                  {"command", Value::list({"/bin/sh", "-c", shell_script(kScript, {{"__JAVA_WRAPPER__\n", std::string(kJavaWrapper)}})})},
                  {"env", items(at(server, "env"))},
                  {"volumeMounts", items(at(server, "volumeMounts"))},
                  {"readinessProbe", Value::map({{"exec", is_ready}, {"periodSeconds", std::int32_t{2}}})}});
  erase_if(out.find("env")->items(), [](const Value& one) { return one.text_at("name") == "JAVA_HOME"; });
  append_item(out, "env", Value::map({{"name", "JAVA_HOME"}, {"value", kDirectory}}));
  append_item(out, "env", Value::map({{"name", "CONTROLLER_REST_URL"}, {"value", rest_url}}));
  append_item(out, "env", Value::map({{"name", "PRAVEGA_ADMIN_OPTS"}, {"value", concat({"@", kDirectory, "/options"})}}));
  append_item(out, "volumeMounts", Value::map({{"mountPath", kDirectory}, {"name", kVolume}}));
  return out;
}

// The CLI does not need the identity check, and a cluster of an earlier release lacks the ConfigMap with its JAR.
void remove_agent(Value& pod) {
  const auto is_agent_volume = [](const Value& one) { return one.text_at("name") == server_jar::kVolume; };
  Value& container = pod.find("containers")->items().front();
  erase_if(pod.find("volumes")->items(), is_agent_volume);
  erase_if(container.find("volumeMounts")->items(), is_agent_volume);
  Value::List& env = container.find("env")->items();
  erase_if(env, [](const Value& one) { return one.text_at("value") == server_jar::kJavaOptions; });
  for (Value& variable : env) {
    const std::string_view value = variable.text_at("value");
    if (value.ends_with(server_jar::kAgentOption))
      variable.set("value", std::string(value.substr(0, value.size() - server_jar::kAgentOption.size())));
  }
}

// The CLI signs no tokens and sends no metrics. The script of the init container requires a value, so it gets a placeholder.
void remove_unused_properties(const SecretPropertiesModel& secrets, Value& writer) {
  Value::List env = items(at(writer, "env"));
  for (std::size_t i = 0; i < secrets.properties.size(); ++i) {
    const std::string& property = secrets.properties[i].property;
    if (!property.starts_with("autoScale.") && !property.starts_with("metrics.")) continue;
    const std::string variable = "SECRET_" + std::to_string(i);
    const std::string lines = "LINES_" + std::to_string(i);
    erase_if(env, [&](const Value& one) { return one.text_at("name") == variable || one.text_at("name") == lines; });
    env.push_back(Value::map({{"name", variable}, {"value", "unused"}}));
  }
  writer.set("env", std::move(env));
}

// The CLI verifies the servers, but it presents no certificate, so it needs neither their private key nor the password of their key store.
void keep_only_authority(Value& volume) {
  std::vector<Value> sources = {at(volume, "secret")};
  for (const Value& source : items(at(volume, {"projected", "sources"}))) sources.push_back(at(source, "secret"));
  for (const Value& source : sources) {
    for (const Value& item : items(at(source, "items"))) {
      if (item.text_at("path") != "ca-cert") continue;
      const std::string_view secret = source.text_at(source.find("name") != nullptr ? "name" : "secretName");
      volume.erase("projected");
      volume.set("secret", Value::map({{"items", Value::list({item})}, {"secretName", secret}}));
    }
  }
}

void remove_unused_secrets(const WorkloadModel& stores, Value& pod) {
  for (Value& volume : pod.find("volumes")->items()) {
    if (volume.text_at("name") == "tls-secret") keep_only_authority(volume);
  }
  if (!stores.secret_properties || !at(pod, "initContainers").is_list()) return;
  for (Value& container : pod.find("initContainers")->items()) {
    if (container.text_at("name") == stores.secret_properties->container) remove_unused_properties(*stores.secret_properties, container);
  }
}

// A ReadWriteOnce volume of long-term storage can be mounted only on the node of a running segment store.
Value near_segment_stores(const Value& stores) {
  const Value term = Value::map({{"labelSelector", at(stores, {"spec", "selector"})}, {"topologyKey", "kubernetes.io/hostname"}});
  const Value rule = Value::map({{"podAffinityTerm", term}, {"weight", std::int32_t{100}}});
  return Value::map({{"preferredDuringSchedulingIgnoredDuringExecution", Value::list({rule})}});
}

}  // namespace

Value admin_pod(std::string_view cluster, const ComparedObject& stores, const WorkloadModel& model, const std::string& rest_url,
                const Platform& platform) {
  const Value* server = effective::server_container(stores.tree);
  if (server == nullptr) return {};
  const Value labels = Value::map(
      {{"app.kubernetes.io/component", names::kAdminPod}, {"app.kubernetes.io/instance", cluster}, {"app.kubernetes.io/name", "pravega"}});
  Value pod = job_pod(at(stores.tree, {"spec", "template"}), JobRole::server_copy, admin_container(*server, rest_url, platform), labels);
  if (!platform.job_metadata.is_null()) add_job_metadata(platform.job_metadata, JobRole::server_copy, pod);

  Value& metadata = object_at(pod, "metadata");
  object_at(metadata, "labels").erase("app.kubernetes.io/managed-by");  // With this label, `status` would count the pod as a server.
  metadata.set("name", concat({cluster, "-admin"}));
  if (!stores.namespace_.empty()) metadata.set("namespace", stores.namespace_);

  Value& spec = object_at(pod, "spec");
  object_at(spec, "affinity").set("podAffinity", near_segment_stores(stores.tree));
  if (image_with_cli(*server, platform) != server->text_at("image")) placement::prefer_amd64(object_at(spec, "affinity"));
  append_item(spec, "volumes", Value::map({{"emptyDir", Value::map({{"medium", "Memory"}})}, {"name", kVolume}}));
  remove_agent(spec);
  remove_unused_secrets(model, spec);
  reduce_to_client(stores, spec);
  return Value::map({{"apiVersion", "v1"}, {"kind", "Pod"}, {"metadata", at(pod, "metadata")}, {"spec", at(pod, "spec")}});
}

}  // namespace pvg

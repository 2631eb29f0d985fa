// The Java agent of controllers and segment stores.
#include <algorithm>
#include <string>
#include <utility>

#include "model/server_jar.h"
#include "resolve/hardened_pravega.h"
#include "resources/component.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::hardened {

namespace {

constexpr std::string_view kJavaOptionsVariable = "JAVA_OPTS";

auto find_variable(Value::List& env, std::string_view name) {
  return std::ranges::find(env, name, [](const Value& one) { return one.text_at("name"); });
}

// Returns false if the list does not set JAVA_OPTS.
bool add_agent_to_own_options(Value::List& env) {
  const auto own = find_variable(env, kJavaOptionsVariable);
  if (own == env.end()) return false;
  if (own->find("valueFrom") == nullptr) {
    own->set("value", concat({own->text_at("value"), server_jar::kAgentOption}));
    return true;
  }
  own->set("name", "GIVEN_JAVA_OPTS");
  env.push_back(Value::map({{"name", kJavaOptionsVariable}, {"value", concat({"$(GIVEN_JAVA_OPTS)", server_jar::kAgentOption})}}));
  return true;
}

}  // namespace

ConfigModel agent_config(const PravegaResource& resource, const Platform& platform) {
  return {names::agent_config(resource.name),
          instance_labels(App::pravega, "", resource.name, platform),
          {{"README", "The JAR has the Java agent of the servers, and the handover. Its source is libpravegagen/java in pravegagen."}}};
}

FilesModel add_agent(const PravegaResource& resource, Component component, WorkloadModel& workload) {
  Value::List env = items(workload.pass_through.extra_env);
  if (component == Component::controller && find_variable(env, "POD_NAMESPACE") == env.end()) {
    const Value field = Value::map({{"apiVersion", "v1"}, {"fieldPath", "metadata.namespace"}});
    env.push_back(Value::map({{"name", "POD_NAMESPACE"}, {"valueFrom", Value::map({{"fieldRef", field}})}}));
  }
  bool has_agent = add_agent_to_own_options(env);
  if (at(workload.pod_patch, {"spec", "containers"}).is_list()) {
    for (Value& container : workload.pod_patch.find("spec")->find("containers")->items()) {
      const bool sets_variables = container.text_at("name") == row_of(component).container && at(container, "env").is_list();
      if (sets_variables && add_agent_to_own_options(container.find("env")->items())) has_agent = true;
    }
  }
  if (!has_agent) env.push_back(Value::map({{"name", kJavaOptionsVariable}, {"value", server_jar::kJavaOptions}}));
  workload.pass_through.extra_env = Value(std::move(env));
  return {std::string(server_jar::kVolume), names::agent_config(resource.name), std::string(server_jar::kDirectory), {}};
}

}  // namespace pvg::hardened

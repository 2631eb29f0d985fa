#include "components/components.h"
#include "components/pod.h"
#include "model/server_jar.h"

namespace pvg {

void add_logging(const ConfigModel& logging, const WorkloadModel& workload, Graph& graph) {
  graph.add(Component::pravega, Role::logging, workload.origin, build::config_map(logging, workload));
}

void add_agent(const ConfigModel& agent, const WorkloadModel& workload, Graph& graph) {
  kube::ConfigMap config = build::config_map(agent, workload);
  config.binary_data.set(server_jar::kFile, std::string(server_jar::kBase64));
  graph.add(Component::pravega, Role::agent, workload.origin, std::move(config));
}

void add_inline_secrets(const ConfigModel& secrets, const WorkloadModel& workload, Graph& graph) {
  graph.add(Component::pravega, Role::secret, workload.origin,
            kube::Secret{build::metadata(secrets.name, workload, secrets.labels), secrets.data});
}

}  // namespace pvg

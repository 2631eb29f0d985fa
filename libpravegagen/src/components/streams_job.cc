// The Job that creates and updates the declared scopes and streams, and the ConfigMaps from which it reads them.
#include <algorithm>
#include <limits>

#include "components/components.h"
#include "components/pod.h"
#include "graph/pod_index.h"
#include "kubernetes/encode.h"
#include "model/checksum.h"
#include "model/job_pod.h"
#include "model/stream_entries.h"
#include "resources/object_names.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

// Each ConfigMap is a directory of the volume.
Value entries_volume(const std::vector<ConfigModel>& configs) {
  Value::List sources;
  for (const ConfigModel& config : configs) {
    Value::List files;
    for (const std::string_view key : {streams::kChecksumKey, streams::kEntriesKey})
      files.push_back(Value::map({{"key", key}, {"path", concat({std::to_string(sources.size() + 1), "/", key})}}));
    sources.push_back(Value::map({{"configMap", Value::map({{"items", std::move(files)}, {"name", config.name}})}}));
  }
  return Value::map({{"name", "pravega-streams"}, {"projected", Value::map({{"sources", std::move(sources)}})}});
}

// An init container runs only once, but the password can change while the main container retries. The main container does its work instead.
void write_credentials_at_each_start(const StreamsModel& model, kube::PodSpec& pod, kube::Container& main) {
  const kube::Container writer = std::get<kube::Container>(pod.init_containers.front());
  pod.init_containers.erase(pod.init_containers.begin());
  main.command = kube::shell(concat({"(\n", model.workload.secret_properties->script, "\n) || exit\n", model.script}));
  main.env.insert(main.env.end(), writer.env.begin(), writer.env.end());
  main.volume_mounts.back() = writer.volume_mounts.back();
}

// Returns the containers and the volumes of the Job.
Value streams_pod_parts(const StreamsModel& model) {
  const WorkloadModel& workload = model.workload;
  const PodPassThrough& user = workload.pass_through;
  kube::PodTemplate pod;
  kube::Container main = build::plain_container(streams::kContainer, workload, kube::shell(model.script), user.resources);
  main.volume_mounts.emplace_back(build::mount("pravega-streams", "/etc/pravega-streams"));
  pod.spec.volumes.emplace_back(entries_volume(model.configs));
  main.env_from = build::env_from(model.env_from);
  for (const EnvModel& variable : workload.env) main.env.emplace_back(build::text_env(variable.name, variable.value));
  build::append_user(main.env, user.extra_env);
  build::append_user(main.volume_mounts, user.extra_mounts);
  build::append_user(pod.spec.volumes, user.extra_volumes);
  build::add_secret_properties(workload, pod.spec, main);
  if (workload.secret_properties) write_credentials_at_each_start(model, pod.spec, main);
  if (model.plugins) build::add_plugins(*model.plugins, workload, pod.spec, main);
  build::mount_secrets(model.secrets, pod.spec, main);
  // The main container reads the current checksum when it starts, so that must follow the wait.
  pod.spec.init_containers.emplace_back(build::plain_container("await-controller", workload, kube::shell(model.await_script), {}));
  pod.spec.containers.emplace_back(std::move(main));
  return at(kube::pod_template_value(pod), "spec");
}

Value server_template(const StreamsModel& model, Component component, const Graph& graph) {
  const auto server = std::ranges::find_if(graph.nodes, [&](const Node& node) {
    return node.origin == model.workload.origin && node.component == component && node.role == Role::workload;
  });
  const kube::PodTemplate& pod = *pod_template_of(*server);
  return pod.merged.is_null() ? kube::pod_template_value(pod) : pod.merged;
}

Value streams_pod(const StreamsModel& model, const Graph& graph) {
  const Value parts = streams_pod_parts(model);
  Value labels;
  for (const auto& [key, value] : model.workload.labels.object) labels.set(key, value);
  Value container = items(at(parts, "containers")).front();
  container.erase("image");  // The server's pod template can override both.
  container.erase("imagePullPolicy");
  Value pod = job_pod(server_template(model, model.template_of, graph), JobRole::client, container, labels);
  add_job_metadata(model.workload.job_metadata, JobRole::client, pod);

  Value& spec = *pod.find("spec");
  const Value main = items(at(spec, "containers")).front();
  Value::List init_containers = items(at(parts, "initContainers"));
  for (Value& one : init_containers) {
    if (one.text_at("image") == model.workload.image.reference) one.set("image", at(main, "image"));
    for (const char* field : {"resources", "securityContext"}) {
      if (const Value* value = main.find(field)) one.set(field, *value);
    }
  }
  spec.set("initContainers", std::move(init_containers));
  Value::List volumes = items(at(spec, "volumes"));
  for (const Value& volume : items(at(parts, "volumes"))) volumes.push_back(volume);
  if (!volumes.empty()) spec.set("volumes", std::move(volumes));
  if (!model.trust_store.empty()) add_trust_store(server_template(model, Component::segment_store, graph), model.trust_store, spec);
  return pod;
}

void add_job_variable(Value variable, kube::Job& job) {
  job.pod.merged.find("spec")->find("containers")->items().front().find("env")->push_back(std::move(variable));
}

// Nothing prunes the Job after a plain apply. It therefore disappears when it succeeds, so that a revert can run it again. Until then it
// retries, which keeps a failure visible, and it stops when a newer input has been applied.
void run_until_success(const std::string& config, kube::Job& job) {
  const Value key = Value::map({{"key", streams::kChecksumKey}, {"name", config}, {"optional", true}});
  add_job_variable(Value::map({{"name", streams::kCurrentChecksumVariable}, {"valueFrom", Value::map({{"configMapKeyRef", key}})}}), job);
  job.pod.merged.find("spec")->set("restartPolicy", "OnFailure");
  job.backoff_limit = std::numeric_limits<std::int32_t>::max();
  job.ttl_seconds_after_finished = 0;
}

}  // namespace

void add_streams(const StreamsModel& model, Graph& graph) {
  const WorkloadModel& workload = model.workload;
  kube::Job job;
  job.pod.merged = streams_pod(model, graph);
  job.backoff_limit = streams::kRetries;
  std::string entries;
  for (const ConfigModel& config : model.configs) entries += config.data.at(streams::kEntriesKey);
  const std::string own_checksum = checksum(compact_json(job.pod.merged) + entries);
  const bool is_plain = model.lifetime == StreamsModel::Lifetime::until_success;
  // Only the Job of a plain apply must notice a newer pod template. The values of a chart change that template, but no ConfigMap.
  const std::string shared_checksum = is_plain ? own_checksum : checksum(entries);
  add_job_variable(Value::map({{"name", streams::kOwnChecksumVariable}, {"value", shared_checksum}}), job);
  if (is_plain) run_until_success(model.configs.front().name, job);
  // The pod template of a Job is immutable, so the name contains its checksum unless the tool replaces the Job.
  const bool is_replaced = model.lifetime == StreamsModel::Lifetime::replaced;
  job.metadata = build::metadata(names::streams_job(model.cluster, is_replaced ? "" : own_checksum), workload, workload.labels.object);
  for (ConfigModel config : model.configs) {
    config.data.set(streams::kChecksumKey, shared_checksum);
    graph.add(Component::pravega, Role::streams, workload.origin, build::config_map(config, workload));
  }
  graph.add(Component::pravega, Role::streams_job, workload.origin, std::move(job));
}

}  // namespace pvg

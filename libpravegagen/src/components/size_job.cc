#include "components/pod.h"
#include "kubernetes/encode.h"
#include "model/checksum.h"
#include "model/job_pod.h"
#include "resources/object_names.h"
#include "value/yaml_writer.h"

namespace pvg::build {

kube::Object size_job(const ZookeeperModel& model, const kube::PodTemplate& server) {
  const ZookeeperSizeJobModel& job = *model.size_job;
  kube::Object object{kube::Job()};
  kube::Job& out = std::get<kube::Job>(object);
  Value labels;
  for (const auto& [key, value] : job.labels) labels.set(key, value);
  // A tool can create the Job although the guard has rejected the new size in the ConfigMap.
  const Value key = Value::map({{"key", "env.sh"}, {"name", model.config.name}, {"optional", true}});
  const Value variable = Value::map({{"name", "ENV_SH"}, {"valueFrom", Value::map({{"configMapKeyRef", key}})}});
  const Value container = Value::map({{"command", Value::list({"bash", "-c", job.script})},
                                      {"env", Value::list({variable})},
                                      {"name", "size"},
                                      {"resources", job.resources}});
  out.pod.merged = job_pod(server.merged.is_null() ? kube::pod_template_value(server) : server.merged, JobRole::client, container, labels);
  out.pod.merged.find("spec")->set("restartPolicy", "OnFailure");
  add_job_metadata(model.workload.job_metadata, JobRole::client, out.pod.merged);
  out.backoff_limit = job.backoff_limit;
  out.ttl_seconds_after_finished = job.ttl_seconds_after_finished;
  // The pod template of a Job is immutable, so the name contains its hash.
  constexpr std::size_t kUsualBytes = 4096;
  std::string text;
  text.reserve(kUsualBytes);
  YamlWriter writer(text);
  kube::encode(writer, object);
  out.metadata = metadata(names::zookeeper_size_job(model.cluster, model.workload.replicas, checksum(text)), model.workload, job.labels);
  out.metadata.labels.set(kNotBackedUpLabel, "true");
  return object;
}

}  // namespace pvg::build

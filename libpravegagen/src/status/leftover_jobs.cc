#include "status/leftover_jobs.h"

#include <algorithm>

#include "compare/workload_change.h"
#include "live/jobs.h"
#include "model/stream_entries.h"
#include "resources/object_names.h"
#include "text/trim.h"
#include "value/json_writer.h"

namespace pvg {

namespace {

// Returns the settings that a Job inherits from its server, and that decide whether its pod can start.
std::string inherited_start_settings(const PodView& pod) {
  const Value::List& containers = pod.containers();
  const auto server = std::ranges::find_if(containers, [](const Value& one) { return is_server_container(one.text_at("name")); });
  Value::List out;
  if (!containers.empty()) out.push_back(at(server == containers.end() ? containers.front() : *server, "image"));
  for (const char* field :
       {"imagePullSecrets", "nodeSelector", "priorityClassName", "runtimeClassName", "serviceAccountName", "tolerations"})
    out.push_back(at(pod.tree(), {"spec", field}));
  return compact_json(Value(std::move(out)));
}

std::string_view own_streams_checksum(const PodView& pod) {
  for (const Value& container : pod.containers()) {
    for (const Value& variable : items(at(container, "env"))) {
      if (variable.text_at("name") == streams::kOwnChecksumVariable) return variable.text_at("value");
    }
  }
  return {};
}

bool is_replaced_streams_job(const ObservedObject& job, const ClusterMembers& members) {
  const auto config = std::ranges::find_if(members.objects, [](const ObservedObject* one) { return one->kind == ObjectKind::config_map; });
  if (config != members.objects.end() && !job.jobs.checksum.empty() && (*config)->jobs.checksum != job.jobs.checksum) return true;
  return !members.expected.empty() && members.expected.front()->job.empty();
}

// The size Job of the latest input deletes itself after its success, so only the StatefulSet then shows that input.
bool is_replaced_size_job(const ObservedObject& job, const ClusterMembers& members) {
  if (std::ranges::count(members.expected, job.name, &ExpectedWorkload::job) > 0) return false;
  return std::ranges::any_of(members.objects, [&](const ObservedObject* other) {
    if (other->workload) return job.jobs.expires && other->jobs.start_settings != job.jobs.start_settings;
    return other->jobs.role == Role::size_job && other->jobs.creation_time > job.jobs.creation_time;
  });
}

}  // namespace

void observe_job_facts(const ComparedObject& object, ObservedObject& out) {
  JobFacts& facts = out.jobs;
  if (is_workload(object)) facts.start_settings = inherited_start_settings(WorkloadView(object).pod_template());
  const Value& owner = ObjectView(object).controller();
  if (object.kind == ObjectKind::pod && owner.text_at("kind") == ObjectKind::job) facts.name = owner.text_at("name");
  if (object.kind != ObjectKind::job) return;
  const JobView job(object);
  facts.name = object.name;
  if (has_generated_name(object, out.cluster))
    facts.role = out.cluster.kind == ObjectKind::zookeeper_cluster ? Role::size_job : Role::streams_job;
  facts.expires = is_deleted_when_done(object);
  facts.creation_time = job.creation_time();
  facts.checksum = own_streams_checksum(job.pod_template());
  facts.start_settings = inherited_start_settings(job.pod_template());
}

std::optional<ObservedObject> observed_job_record(const ComparedObject& object) {
  ObservedObject out;
  out.is_guess = true;
  out.kind = object.kind;
  out.name = object.name;
  if (const std::optional<ClusterName> cluster = cluster_of_plan_job(object); cluster && JobView(object).has_failed()) {
    out.cluster = *cluster;
    out.troubles = {{Weight::note, Reason::leftover_job,
                     "this Job of a plan or a teardown has failed; repeat that command, or run `pravegagen apply` to abandon the change"}};
    return out;
  }
  if (object.kind != ObjectKind::config_map) return std::nullopt;
  out.cluster = cluster_of(object);
  out.jobs.checksum = at(object.tree, "data").text_at(streams::kChecksumKey);
  if (object.name != names::streams_config(out.cluster.name) || out.jobs.checksum.empty()) return std::nullopt;
  return out;
}

std::set<std::string> leftover_jobs(const ClusterMembers& members) {
  std::set<std::string> out;
  for (const ObservedObject* job : members.objects) {
    if (!job->jobs.role || job->troubles.empty()) continue;
    if (job->jobs.role == Role::size_job ? is_replaced_size_job(*job, members) : is_replaced_streams_job(*job, members))
      out.insert(job->name);
  }
  return out;
}

}  // namespace pvg

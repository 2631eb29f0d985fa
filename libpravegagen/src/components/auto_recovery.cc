// The Deployment that runs AutoRecovery. Its pod is derived from a bookie's pod, so that it has the same image, settings and node pool.
#include <algorithm>

#include "components/components.h"
#include "components/pod.h"
#include "kubernetes/encode.h"
#include "model/container_references.h"
#include "model/job_pod.h"
#include "model/placement.h"
#include "resources/object_names.h"

namespace pvg {

namespace {

Value main_container(const BookieModel& bookies) {
  const WorkloadModel& workload = *bookies.auto_recovery;
  kube::Container container = build::container(names::kAutoRecoveryContainer, workload);
  if (!workload.startup) container.readiness_probe = container.liveness_probe = std::nullopt;
  if (bookies.http_port) container.ports = build::container_ports({{"http", *bookies.http_port}});
  kube::PodTemplate pod;
  pod.spec.containers.emplace_back(std::move(container));
  const Value own = at(kube::pod_template_value(pod), {"spec", "containers"}).items().front();
  Value out;
  for (const std::string_view field : {"command", "livenessProbe", "name", "ports", "readinessProbe", "resources", "startupProbe"}) {
    if (const Value* value = own.find(field)) out.set(field, *value);
  }
  return out;
}

// An init container that uses a bookie's PVC prepares that volume, so it is removed too.
void remove_claims(Value& pod) {
  Value& spec = *pod.find("spec");
  Value::List volumes = items(at(spec, "volumes"));
  erase_if(volumes, [](const Value& one) { return one.find("persistentVolumeClaim") != nullptr || one.find("ephemeral") != nullptr; });
  spec.set("volumes", volumes);
  const auto is_missing = [&](const Value& mount) {
    return std::ranges::none_of(std::as_const(volumes), [&](const Value& one) { return one.text_at("name") == mount.text_at("name"); });
  };
  Value& container = spec.find("containers")->items().front();
  container.erase("volumeDevices");
  if (at(container, "volumeMounts").is_list()) erase_if(container.find("volumeMounts")->items(), is_missing);
  const auto uses_claim = [&](const Value& one) {
    return !at(one, "volumeDevices").empty() || std::ranges::any_of(items(at(one, "volumeMounts")), is_missing);
  };
  const Value init_containers = at(spec, "initContainers");
  for (const Value& one : items(init_containers)) {
    if (uses_claim(one)) remove_container_references(one.text_at("name"), pod);
  }
  if (init_containers.is_list()) erase_if(spec.find("initContainers")->items(), uses_claim);
}

Value derived_pod(const BookieModel& bookies, const Value& bookie) {
  const WorkloadModel& workload = *bookies.auto_recovery;
  const Value labels = at(placement::label_selector(workload.labels.pod), "matchLabels");
  Value pod = job_pod(bookie, JobRole::daemon, main_container(bookies), labels);
  for (const auto& [key, value] : workload.pod_annotations) placement::object_at(*pod.find("metadata"), "annotations").set(key, value);

  Value& spec = *pod.find("spec");
  for (const std::string_view field : {"resourceClaims", "resources"}) spec.erase(field);
  remove_claims(pod);
  spec.set("tolerations", placement::leave_failed_nodes(items(at(spec, "tolerations"))));
  if (at(spec, "initContainers").is_list()) {
    for (Value& one : spec.find("initContainers")->items()) {
      if (!at(one, {"resources", "claims"}).is_null()) one.find("resources")->erase("claims");
      if (build::is_generated_init_container(workload, one.text_at("name"))) one.set("resources", workload.pass_through.resources);
    }
  }
  for (const std::string_view list : {"initContainers", "volumes"}) {
    if (at(spec, list).empty()) spec.erase(list);
  }

  Value& container = spec.find("containers")->items().front();
  Value::List variables = items(at(container, "env"));
  for (const EnvModel& one : workload.env) variables.push_back(Value::map({{"name", one.name}, {"value", one.value}}));
  container.set("env", std::move(variables));
  return pod;
}

}  // namespace

kube::PodTemplate auto_recovery_pod(const BookieModel& bookies, const Value& bookie) {
  kube::PodTemplate pod;
  pod.merged = derived_pod(bookies, bookie);
  build::finish_pod(*bookies.auto_recovery, pod);
  return pod;
}

void add_auto_recovery(const BookieModel& bookies, const kube::PodTemplate& bookie, Graph& graph) {
  const WorkloadModel& workload = *bookies.auto_recovery;
  kube::Deployment out;
  out.metadata = build::metadata(workload.name, workload, workload.labels.object);
  out.replicas = workload.replicas;
  // Nothing waits for this pod, so an update needs no room for a second one.
  out.max_surge = 0;
  out.max_unavailable = 1;
  out.revision_history_limit = 3;
  out.selector = workload.labels.selector;
  out.pod = auto_recovery_pod(bookies, bookie.merged.is_null() ? kube::pod_template_value(bookie) : bookie.merged);
  graph.add(Component::auto_recovery, Role::workload, workload.origin, std::move(out));
}

}  // namespace pvg

#include "resolve/hardened_auto_recovery.h"

#include <algorithm>

#include "model/checksum.h"
#include "model/scripts.h"
#include "resolve/hardened.h"
#include "resources/memory.h"
#include "resources/object_names.h"
#include "text/trim.h"

namespace pvg::hardened {

namespace {

// An autoscaler or a chart value adds bookies without a new rendering.
bool can_have_several(const BookieModel& bookies, const Platform& platform) {
  const bool chart_can_scale = platform.tool == Tool::helm && platform.has_nodes_for(2);
  return bookies.workload.replicas > 1 || (bookies.autoscaler && bookies.autoscaler->max > 1) || chart_can_scale;
}

// The label `app` differs from the bookies' one, because users select the bookies by it.
ComponentLabels auto_recovery_labels(const BookkeeperResource& resource, const Platform& platform) {
  const std::string_view component = row_of(Component::auto_recovery).label;
  const TextMap selector = {{"app", "bookkeeper-autorecovery"}, {"bookkeeper_cluster", resource.name}, {"component", component}};
  return labels(App::bookkeeper, component, resource.name, selector, selector, {}, platform);
}

// The process exits when its worker fails or its ZooKeeper session expires. The start script waits for ZooKeeper before it is probed.
void add_probes(WorkloadModel& workload) {
  workload.liveness.http_port = std::string("http");
  workload.liveness.http_path = "/heartbeat";
  workload.readiness = workload.liveness;
  set_timing({0, 15, 5, 4}, std::nullopt, workload.liveness);
  set_timing({0, 10, 5, 3}, std::nullopt, workload.readiness);
  finish_probes(workload);
}

}  // namespace

bool separates_auto_recovery(const BookkeeperClusterSpec& spec, const UserSettings& user) {
  return spec.auto_recovery.value_or(true) && user.variable(kEmbeddedAutoRecovery) == nullptr;
}

std::optional<WorkloadModel> auto_recovery_workload(const BookkeeperResource& resource, const Platform& platform,
                                                    const BookieModel& bookies) {
  if (!can_have_several(bookies, platform)) return std::nullopt;
  const WorkloadModel& bookie = bookies.workload;
  WorkloadModel workload;
  workload.origin = resource.document;
  workload.name = names::auto_recovery(resource.name);
  workload.namespace_ = resource.namespace_;
  workload.replicas = 1;
  workload.labels = auto_recovery_labels(resource, platform);
  workload.image = bookie.image;
  workload.scratch = bookie.scratch;
  workload.preparations = bookie.preparations;
  workload.secret_properties = bookie.secret_properties;
  workload.read_only_root = bookie.read_only_root;
  workload.disposable_volumes = {"tmp"};  // The pod inherits this volume if the root file system is read-only.
  workload.command = {"bash", "-c", scripts::auto_recovery_start()};
  workload.pod_annotations.set(kChecksumAnnotation, bookie.pod_annotations.at(kChecksumAnnotation));
  workload.pod_patch = pass_through(resource.spec.auto_recovery_pod_template, "partial PodTemplateSpec");

  const Value resources = pass_through(resource.spec.auto_recovery_resources, "ResourceRequirements");
  const memory::Plan plan = memory::plan(memory::kAutoRecovery, {}, memory::limit_in(resources));
  workload.pass_through.resources = memory::resources(resources, plan, "50m", "1");
  // The thread pools and the memory of the allocator grow with the processor count.
  workload.env.push_back({"AUTORECOVERY_OPTS", join(memory::with_sizes({"-XX:ActiveProcessorCount=2"}, plan, memory::kAutoRecovery), " ")});
  // A user who replaces the bookies' readiness probe can have changed the HTTP server, whose options apply here too.
  if (!replaces_probe(bookie, Component::bookie, "readinessProbe")) add_probes(workload);
  return workload;
}

}  // namespace pvg::hardened

#include "status/observed_object.h"

#include <algorithm>
#include <array>
#include <utility>

#include "catalog/secrets.h"
#include "compare/object_shapes.h"
#include "live/ownership.h"
#include "live/views.h"
#include "model/checksum.h"
#include "model/stream_entries.h"
#include "operations/operation.h"
#include "program/documents.h"
#include "resources/component.h"
#include "status/controller_uri.h"
#include "status/leftover_jobs.h"
#include "status/needed_secrets.h"
#include "status/server_report.h"
#include "text/image_reference.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg {

namespace {

constexpr std::string_view kIfVolumeLost = "If the volume itself is permanently lost";
constexpr std::string_view kIfDataInvalid =
    "If the log shows an invalid cookie or damaged data files, no volume is full, and ZooKeeper has its data";

Trouble trouble_of(const ConditionView& condition, Weight weight) {
  return {weight, condition.reason(), masked_message(condition.message())};
}

// Returns the version of the server's own container, which need not be the first one.
std::string version_of(const PodView& pod) {
  std::string first;
  std::string server;
  for (const Value& container : pod.containers()) {
    const std::string_view tag = split_image(container.text_at("image")).tag;
    if (first.empty()) first = tag;
    if (server.empty() && is_server_container(container.text_at("name"))) server = tag;
  }
  return server.empty() ? first : server;
}

void observe_workload(const WorkloadView& live, ObservedObject& out) {
  ObservedWorkload& workload = out.workload.emplace();
  workload.wanted = live.replicas();
  workload.current = live.existing_pods();
  workload.ready = live.ready_pods();
  workload.updated = live.updated_pods();
  workload.is_seen = live.is_observed();
  workload.revision = live.update_revision();
  workload.on_delete = live.updates_on_delete();
  workload.is_held = workload.on_delete && !live.annotation(kHeldAnnotation).empty();
  workload.held = std::clamp<std::int64_t>(live.partition(), 0, std::max<std::int64_t>(workload.wanted, 0));
  workload.version = version_of(live.pod_template());
  workload.checksum = live.pod_template().annotation(kChecksumAnnotation);
  workload.secrets = effective::secret_references(at(live.pod_template().tree(), "spec"));
  if (workload.current < workload.wanted) out.awaited = Awaited::pod;
  out.service = live.service_name();
  if (const auto progress = live.condition("Progressing"); progress.is_false())
    out.troubles.push_back(trouble_of(progress, Weight::blocks));
  if (const auto failure = live.condition("ReplicaFailure"); failure.is_true()) out.troubles.push_back(trouble_of(failure, Weight::blocks));
  if (at(live.tree(), {"spec", "paused"}) == Value(true))
    out.troubles.push_back({Weight::blocks, Reason::paused, "the rollout is paused; run `kubectl rollout resume` to continue"});
}

std::string exit_text(const Value& exit) {
  return concat({"last terminated with exit code ", std::to_string(integer_at(exit, {"exitCode"})), " (", exit.text_at("reason"), ")"});
}

// Reports a container that does not start, or that has failed.
void add_container_trouble(const Value& container, std::vector<Trouble>& out) {
  const std::string name = concat({"container ", container.text_at("name"), ": "});
  const Value& waiting = at(container, {"state", "waiting"});
  const Value& exit = at(container, {"state", "terminated"});
  const Value& last_exit = at(container, {"lastState", "terminated"});
  // The runtime reports the error itself if it cannot create the process. Otherwise, only the log has it.
  const std::optional<Trouble> architecture = wrong_architecture((waiting.is_null() ? exit : last_exit).text_at("message"));
  if (architecture) out.push_back(*architecture);
  const std::string_view replace_if = architecture ? "" : kIfDataInvalid;
  if (const ReportedReason failure = start_failure(container); !failure.empty()) {
    const std::string message = concat({name, waiting.text_at("message"), last_exit.is_null() ? "" : "; " + exit_text(last_exit)});
    out.push_back({Weight::blocks, failure, message, failure == Reason::crash_loop_back_off ? replace_if : ""});
  } else if (integer_at(exit, {"exitCode"}) != 0) {
    const ReportedReason cause(exit.text_at("reason"));
    out.push_back({Weight::blocks, cause, name + exit_text(exit), cause == Reason::error ? replace_if : ""});
  } else if (!last_exit.is_null()) {
    // A bookie also exits with code 0 after a failure.
    const std::string count = std::to_string(integer_at(container, {"restartCount"}));
    out.push_back({Weight::note, Reason::restarted,
                   concat({name, "restarts: ", count, "; ", exit_text(last_exit), " at ", last_exit.text_at("finishedAt")})});
  }
}

// A StatefulSet creates the replacement only when the old pod is gone.
Trouble terminating_trouble(const PodView& pod, bool delays_replacement) {
  std::string message = concat({"the pod is being deleted, and its grace period ends at ", pod.deletion_time()});
  for (const Value& finalizer : pod.finalizers()) {
    if (finalizer.is_string()) message += "; it waits for the finalizer " + finalizer.string();
  }
  return {delays_replacement ? Weight::waits : Weight::note, Reason::terminating, std::move(message)};
}

// The scheduler gives the same reason for a full cluster, a volume that is being provisioned, and one that is missing or pinned to an
// unavailable node. Only its message tells them apart.
Trouble scheduling_trouble(const ConditionView& scheduled) {
  const auto mentions = [&](std::string_view phrase) { return scheduled.message().find(phrase) != std::string_view::npos; };
  constexpr auto kUnusableVolume = std::to_array<std::string_view>(
      {"volume node affinity", "PersistentVolume's node affinity", "no available volume zone", "non-existent p", "is being deleted"});
  Trouble out = trouble_of(scheduled, mentions("unbound immediate PersistentVolumeClaims") ? Weight::waits : Weight::blocks);
  if (std::ranges::any_of(kUnusableVolume, mentions)) out.replace_if = kIfVolumeLost;
  return out;
}

// Returns the termination message of a failed pod of the streams Job.
std::optional<Trouble> streams_failure(const PodView& pod) {
  const auto is_streams = [](const Value& container) { return container.text_at("name") == streams::kContainer; };
  if (std::ranges::none_of(pod.containers(), is_streams)) return std::nullopt;
  for (const Value& container : pod.container_statuses()) {
    // A container that has succeeded after a failure keeps the message in its last state.
    const Value& current = at(container, {"state", "terminated"});
    const Value& exit = current.is_null() ? at(container, {"lastState", "terminated"}) : current;
    std::string message = masked_message(trim(exit.text_at("message")));
    if (integer_at(exit, {"exitCode"}) == 0 || message.empty()) continue;
    for (std::size_t end = message.find('\n'); end != std::string::npos; end = message.find('\n', end)) message.replace(end, 1, "; ");
    // The Job replaces a failed pod, or it has failed itself.
    if (pod.phase() == PodPhase::failed) return Trouble{Weight::note, Reason::streams_failed, std::move(message)};
    return Trouble{Weight::blocks, Reason::streams_failed,
                   message + " (the Job retries; after you apply a corrected input, it ends within five minutes)"};
  }
  return std::nullopt;
}

std::vector<Trouble> pod_troubles(const PodView& pod) {
  if (std::optional<Trouble> failure = streams_failure(pod)) return {std::move(*failure)};
  if (pod.phase() == PodPhase::succeeded) return {};
  if (pod.phase() == PodPhase::failed) {
    // Its controller creates another pod, and this one remains as a record.
    const Value& status = at(pod.tree(), "status");
    const ReportedReason reason(status.text_at("reason"));
    return {{Weight::note, reason.empty() ? Reason::failed : reason, std::string(status.text_at("message"))}};
  }
  std::vector<Trouble> out;
  if (pod.is_unschedulable()) out.push_back(scheduling_trouble(pod.condition("PodScheduled")));
  for (const Value& container : pod.container_statuses()) add_container_trouble(container, out);
  if (std::ranges::count(out, Weight::note, &Trouble::weight) == std::ssize(out) && !pod.is_ready())
    out.push_back({Weight::waits, Reason::not_ready, std::string(pod.condition("Ready").message())});
  return out;
}

void observe_claim_mounts(const PodView& pod, ObservedObject& out) {
  for (const Value& volume : pod.volumes()) {
    if (volume.find("persistentVolumeClaim") == nullptr) continue;
    for (const Value& container : pod.containers()) {
      for (const Value& mount : items(at(container, "volumeMounts"))) {
        if (mount.text_at("name") == volume.text_at("name")) out.claim_mounts.emplace(mount.text_at("mountPath"), mount.text_at("name"));
      }
    }
  }
}

void observe_pod(const PodView& live, ObservedObject& out) {
  const bool is_going = live.is_being_deleted();
  if (!is_going) out.troubles = pod_troubles(live);
  if (live.phase() == PodPhase::pending && !is_going && !live.node().empty()) out.awaited = Awaited::start;
  // A node shutdown or an eviction leaves an ended pod behind, which is not a member of the cluster.
  if (live.controller().text_at("kind") == ObjectKind::job || live.has_ended()) return;
  const bool is_of_set = live.controller().text_at("kind") == ObjectKind::stateful_set;
  if (is_going) out.troubles = {terminating_trouble(live, is_of_set)};
  if (is_of_set && live.is_on_lost_node())
    out.troubles = {{is_going ? Weight::blocks : Weight::waits, Reason::node_lost, lost_node_advice(live), kIfVolumeLost}};
  if (live.is_unready()) observe_last_exit(live.tree(), out);
  const std::vector<std::string_view> claims = live.claim_names();
  out.pod = {.owner = std::string(live.controller().text_at("name")),
             .revision = std::string(live.revision()),
             .version = version_of(live),
             .is_ready = live.condition("Ready").is_true(),
             .is_going = is_going,
             .creation_time = std::string(live.creation_time()),
             .node = std::string(live.node()),
             .claims = {claims.begin(), claims.end()}};
  observe_claim_mounts(live, out);
}

// These provisioners accept ReadWriteMany, but create a directory on one node, and do not always keep the pods on that node.
std::string_view local_provisioner(const ClaimView& claim) {
  for (const char* key : {"volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner"}) {
    const std::string_view name = claim.annotation(key);
    if (name == "k8s.io/minikube-hostpath" || name == "docker.io/hostpath" || name == "microk8s.io/hostpath") return name;
  }
  return {};
}

std::vector<Trouble> claim_troubles(const ClaimView& claim) {
  if (claim.is_being_deleted() && claim.has_storage_finalizer()) {
    return {{Weight::blocks, Reason::terminating,
             "the PVC was deleted, so no new pod can mount it, but a finalizer keeps its data; to recover it, run `pravegagen apply FILE`; "
             "to delete the data, run `pravegagen teardown --delete-data FILE`"}};
  }
  if (claim.phase() == ClaimPhase::lost)
    return {{Weight::blocks, Reason::lost, "the PersistentVolume of this PVC no longer exists", kIfVolumeLost}};
  if (claim.is_being_deleted()) {
    return {
        {Weight::note, Reason::terminating, "the PVC is deleted as soon as no pod uses it", "If other servers have replicas of its data"}};
  }
  if (claim.phase() == ClaimPhase::bound) return {};
  const std::string_view storage_class = claim.storage_class();
  if (storage_class.empty() && claim.phase() == ClaimPhase::pending && claim.volume_name().empty()) {
    return {
        {Weight::blocks, Reason::unbound, "the PVC has no StorageClass and no matching PersistentVolume; create a default StorageClass"}};
  }
  return {{Weight::waits, Reason::unbound,
           "the PVC is not yet bound to a volume" + (storage_class.empty() ? "" : " of StorageClass " + std::string(storage_class))}};
}

// A volume that is too small still works, so these findings do not affect readiness.
void observe_expansion(const ClaimView& claim, ObservedObject& out) {
  const std::string_view actual = at(claim.tree(), {"status", "capacity"}).text_at("storage");
  const std::string_view requested = at(claim.tree(), {"spec", "resources", "requests"}).text_at("storage");
  const std::optional<Quantity> capacity = Quantity::parse(actual);
  const std::optional<Quantity> request = Quantity::parse(requested);
  if (!capacity || !request || *capacity >= *request) return;
  std::string message = concat({"the volume has ", actual, ", but the PVC requests ", requested});
  for (const std::string_view type : {"ControllerResizeError", "NodeResizeError"}) {
    if (const ConditionView error = claim.condition(type); error.is_true()) {
      out.troubles.push_back({Weight::note, Reason::expansion_failed, concat({message, ": ", error.message()})});
      return;
    }
  }
  if (claim.condition("FileSystemResizePending").is_true()) {
    message += "; the node has not resized the file system yet, which can require a restart of the pod";
  } else {
    out.awaited = Awaited::expansion;
  }
  out.troubles.push_back({Weight::note, Reason::expansion_pending, std::move(message)});
}

// The volume still works with its previous parameters.
void observe_modification(const ClaimView& claim, ObservedObject& out) {
  const Value& progress = at(claim.tree(), {"status", "modifyVolumeStatus"});
  if (progress.text_at("status").empty()) return;
  const std::string message =
      concat({"the volume does not have VolumeAttributesClass ", progress.text_at("targetVolumeAttributesClassName")});
  if (const ConditionView error = claim.condition("ModifyVolumeError"); error.is_true()) {
    out.troubles.push_back({Weight::note, Reason::modification_failed, concat({message, ": ", error.message()})});
  } else if (progress.text_at("status") == "Infeasible") {
    out.troubles.push_back({Weight::note, Reason::modification_failed, message + ", because the CSI driver rejects its parameters"});
  } else {
    out.troubles.push_back({Weight::note, Reason::modification_pending, message + " yet; check that this class exists"});
  }
}

void observe_claim(const ClaimView& claim, ObservedObject& out) {
  out.troubles = claim_troubles(claim);
  out.volume = claim.volume_name();
  out.local_provisioner = local_provisioner(claim);
  if (claim.phase() == ClaimPhase::pending) out.awaited = Awaited::volume;
  if (out.troubles.empty()) observe_expansion(claim, out);
  observe_modification(claim, out);
}

void observe_health(const Value& tree, ObservedObject& out) {
  if (const std::string_view error = tree.text_at("error"); !error.empty()) {
    out.troubles = {{Weight::note, Reason::data_health_unknown,
                     "cannot check for read-only bookies and under-replicated ledgers: " + std::string(error)}};
    return;
  }
  DataHealth& data = out.data.emplace();
  for (const Value& id : items(at(tree, "readOnlyBookies"))) {
    if (!id.is_string()) continue;
    data.read_only_bookies.push_back(id.string());
    out.troubles.push_back({Weight::note, Reason::read_only,
                            "bookie " + id.string() + " rejects writes; its disk may be full, or a plan is decommissioning it"});
  }
  if (tree.find("writableBookies") != nullptr) data.writable_bookies = integer_at(tree, {"writableBookies"});
  data.under_replicated_ledgers = integer_at(tree, {"underReplicatedLedgers"});
  if (data.under_replicated_ledgers > 0) {
    out.troubles.push_back({Weight::note, Reason::under_replicated,
                            "some ledgers are missing replicas; auto-recovery needs a spare writable bookie to restore them"});
  }
}

std::vector<Trouble> service_troubles(const Value& tree) {
  const bool has_address = !at(tree, {"status", "loadBalancer", "ingress"}).empty();
  if (at(tree, "spec").text_at("type") != "LoadBalancer" || has_address) return {};
  return {{Weight::waits, Reason::no_address, "the load balancer has not assigned an external address yet"}};
}

std::vector<Trouble> job_troubles(const JobView& job) {
  if (job.has_failed()) return {trouble_of(job.condition("Failed"), Weight::blocks)};
  if (job.is_complete()) return {};
  return {{Weight::waits, Reason::running, "the Job has not completed yet"}};
}

// Where pods are missing, a budget that allows nothing does what it is for.
std::vector<Trouble> budget_troubles(const Value& tree) {
  const std::int64_t pods = integer_at(tree, {"status", "expectedPods"});
  const bool is_whole = pods > 0 && integer_at(tree, {"status", "currentHealthy"}) >= pods;
  if (!is_whole || integer_at(tree, {"status", "disruptionsAllowed"}) > 0) return {};
  return {
      {Weight::note, Reason::no_eviction, "no evictions are allowed even though all pods are healthy, so their nodes cannot be drained"}};
}

}  // namespace

std::string_view weight_text(Weight weight) {
  switch (weight) {
    case Weight::note: return "note";
    case Weight::waits: return "waits";
    case Weight::blocks: return "blocks";
  }
  return {};
}

std::optional<ObservedObject> observed_object(const ComparedObject& object) {
  ObservedObject out;
  if (object.kind == "BookieHealth" && api_group(object.api_version) == "pravegagen.io") {
    out.cluster = {"BookkeeperCluster", object.namespace_, object.name};
    out.kind = out.cluster.kind;
    out.name = object.name;
    observe_health(object.tree, out);
    return out;
  }
  if (std::optional<ObservedObject> record = observed_job_record(object)) return record;
  const bool is_resource = is_our_group(api_group(object.api_version));
  const Owner owner = is_resource ? Owner{{object.kind, object.namespace_, object.name}, Evidence::marks} : owner_of(object);
  if (owner.evidence == Evidence::hint || owner.cluster.name.empty()) return std::nullopt;
  out.cluster = owner.cluster;
  out.is_guess = owner.evidence == Evidence::name;
  if (!is_resource) out.component = component_of(object, out.cluster);
  out.kind = object.kind;
  out.name = object.name;
  out.uid = ObjectView(object).uid();
  const Value& tree = object.tree;
  if (is_workload(object)) {
    observe_workload(WorkloadView(tree), out);
  } else if (object.kind == ObjectKind::pod) {
    observe_pod(PodView(tree), out);
  } else if (object.kind == ObjectKind::claim) {
    observe_claim(ClaimView(tree), out);
  } else if (object.kind == ObjectKind::service) {
    out.troubles = service_troubles(tree);
  } else if (object.kind == ObjectKind::job) {
    out.troubles = job_troubles(JobView(tree));
    if (JobView(tree).awaits_first_pod()) out.awaited = Awaited::pod;
  } else if (object.kind == ObjectKind::disruption_budget) {
    out.troubles = budget_troubles(tree);
  } else if (!is_resource) {
    return std::nullopt;
  }
  observe_job_facts(object, out);
  if (out.cluster.kind == ObjectKind::pravega_cluster && out.component != Component::segment_store) observe_controllers(object, out);
  return out;
}

std::string_view template_checksum(const ComparedObject& workload) {
  return WorkloadView(workload).pod_template().annotation(kChecksumAnnotation);
}

void observe_event(const Value& event, ObservedObject& object) {
  if (object.uid != at(event, "involvedObject").text_at("uid")) return;
  const ReportedReason reason(event.text_at("reason"));
  const std::string message = masked_message(event.text_at("message"));
  if (object.awaited == Awaited::volume &&
      reason.is_one_of({Reason::provisioning_failed, Reason::failed_binding, Reason::volume_mismatch})) {
    object.troubles = {{Weight::blocks, Reason::unbound, message}};
  } else if (object.awaited == Awaited::expansion && reason == Reason::volume_resize_failed) {
    object.troubles = {{Weight::note, Reason::expansion_failed, concat({object.troubles.front().message, ": ", message})}};
    object.awaited = Awaited::nothing;
  } else if (object.awaited == Awaited::start &&
             reason.is_one_of({Reason::failed_attach_volume, Reason::failed_mount, Reason::failed_create_pod_sand_box})) {
    // A failed mount also follows a failed attachment, which is then the cause. Kubernetes retries all three.
    for (Trouble& trouble : object.troubles) {
      if (trouble.weight == Weight::waits && trouble.reason != Reason::failed_attach_volume) trouble = {Weight::waits, reason, message};
    }
  } else if (object.awaited == Awaited::pod && reason == Reason::failed_create) {
    const std::string time(
        std::max({event.text_at("lastTimestamp"), event.text_at("eventTime"), at(event, "series").text_at("lastObservedTime")}));
    if (!object.failed_create || object.failed_create->time <= time) object.failed_create = FailedCreate{time, message};
  }
}

std::optional<Trouble> wrong_architecture(std::string_view output) {
  if (lower_case(output).find("exec format error") == std::string::npos) return std::nullopt;
  return Trouble{
      Weight::blocks, Reason::wrong_architecture,
      "an image of the pod is not built for the CPU architecture of its node (\"exec format error\"); for a pravega/* image, add "
      "`nodeSelector: {kubernetes.io/arch: amd64}` to the component's pod template, and run `pravegagen apply`"};
}

std::string lost_node_advice(const PodView& pod) {
  const std::string_view node = pod.node();
  return concat({"node ", node,
                 " does not respond, so the pod is not recreated; bring the node back, or shut it down and run `kubectl delete node ", node,
                 "`, which keeps the PVCs"});
}

}  // namespace pvg

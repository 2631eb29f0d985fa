#include "status/observed_object.h"

#include <algorithm>
#include <array>
#include <utility>

#include "catalog/secrets.h"
#include "compare/object_shapes.h"
#include "compare/workload_change.h"
#include "model/checksum.h"
#include "operations/live_fields.h"
#include "operations/operation.h"
#include "program/documents.h"
#include "resources/component.h"
#include "status/controller_uri.h"
#include "status/server_report.h"
#include "text/trim.h"
#include "value/quantity.h"

namespace pvg {

namespace {

constexpr std::string_view kIfVolumeLost = "If the volume itself is permanently lost";
constexpr std::string_view kIfDataInvalid =
    "If the log shows an invalid cookie or damaged data files, no volume is full, and ZooKeeper has its data";

std::string_view text_at(const Value& root, std::string_view path) {
  const Value* value = member_at(root, path);
  return value != nullptr && value->is_string() ? std::string_view(value->string()) : std::string_view();
}

std::int64_t number_at(const Value& root, std::string_view path, std::int64_t otherwise = 0) {
  const Value* value = member_at(root, path);
  return value != nullptr && value->kind() == Kind::integer ? value->integer() : otherwise;
}

template <typename Action>
void for_each_item(const Value& root, std::string_view path, Action action) {
  const Value* list = member_at(root, path);
  if (list == nullptr || !list->is_list()) return;
  for (const Value& item : list->items()) action(item);
}

// The condition of this type, or nullptr.
const Value* condition(const Value& root, std::string_view type) {
  const Value* found = nullptr;
  for_each_item(root, "status.conditions", [&](const Value& one) {
    if (one.text_at("type") == type) found = &one;
  });
  return found;
}
bool is(const Value* condition, std::string_view status) { return condition != nullptr && condition->text_at("status") == status; }

Trouble trouble_of(const Value& condition, Weight weight) {
  return {weight, std::string(condition.text_at("reason")), masked_message(condition.text_at("message"))};
}

// "0.13.0" of "host:5000/pravega/pravega:0.13.0@sha256:…".
std::string tag_of(std::string_view image) {
  image = image.substr(0, image.find('@'));
  const std::size_t colon = image.rfind(':');
  const bool is_tag = colon != std::string_view::npos && image.find('/', colon) == std::string_view::npos;
  return is_tag ? std::string(image.substr(colon + 1)) : std::string();
}

// Of the server's own container; a pod may have others in front of it.
std::string version_of(const Value& pod) {
  std::string first;
  std::string server;
  for_each_item(pod, "spec.containers", [&](const Value& container) {
    const std::string tag = tag_of(container.text_at("image"));
    if (first.empty()) first = tag;
    if (is_server_container(container.text_at("name"))) server = tag;
  });
  return server.empty() ? first : server;
}

// Whose objects there are: as the operators label them, and as hardened mode does.
struct Part {
  std::string_view kind;
  std::string_view name;
  std::optional<Component> component;
};

Part part_by_labels(const Value& labels) {
  for (const auto& [kind, key] : {std::pair("PravegaCluster", "pravega_cluster"), {"BookkeeperCluster", "bookkeeper_cluster"}}) {
    const std::string_view name = labels.text_at(key);
    if (name.empty()) continue;
    const ComponentRow* row = labeled_component(kind, labels.text_at("component"));
    return {kind, name, row == nullptr ? std::nullopt : std::optional(row->component)};
  }
  if (labels.text_at("kind") == "ZookeeperMember") return {"ZookeeperCluster", labels.text_at("app"), Component::zookeeper};
  if (labels.text_at("app.kubernetes.io/managed-by") != "pravegagen") return {};
  const std::string_view instance = labels.text_at("app.kubernetes.io/instance");
  const std::string_view application = labels.text_at("app.kubernetes.io/name");
  if (application == "pravega") return {"PravegaCluster", instance, std::nullopt};
  if (application == "bookkeeper") return {"BookkeeperCluster", instance, Component::bookie};
  if (application == "zookeeper") return {"ZookeeperCluster", instance, Component::zookeeper};
  return {};
}

// What has no label of its own that names the ensemble: a Service, claim or budget that is called after it.
Part part_by_name(const ComparedObject& object, const Value& labels) {
  const std::string_view app = labels.text_at("app");
  if (app.empty()) return {};
  const std::string name(app);
  const bool fits = (object.kind == "Service" && object.name.starts_with(name + "-")) ||
                    (object.kind == "PersistentVolumeClaim" &&
                     (object.name.starts_with("data-" + name + "-") || object.name.starts_with("datalog-" + name + "-"))) ||
                    (object.kind == "PodDisruptionBudget" && object.name == name);
  return fits ? Part{"ZookeeperCluster", app, Component::zookeeper} : Part();
}

Part part_of(const ComparedObject& object, bool& is_guess) {
  if (is_our_group(api_group(object.api_version))) return {object.kind, object.name, std::nullopt};
  const std::string_view path = is_workload(object)                    ? "spec.template.metadata.labels"
                                : object.kind == "PodDisruptionBudget" ? "spec.selector.matchLabels"
                                                                       : "metadata.labels";
  const Value* labels = member_at(object.tree, path);
  if (labels == nullptr) return {};
  const Part part = part_by_labels(*labels);
  is_guess = part.name.empty();
  return is_guess ? part_by_name(object, *labels) : part;
}

ObservedWorkload workload_of(const ComparedObject& object) {
  const Value& tree = object.tree;
  ObservedWorkload out;
  out.wanted = replicas_of(object).value_or(1);
  out.current = number_at(tree, "status.replicas");
  out.ready = number_at(tree, "status.readyReplicas");
  out.updated = number_at(tree, "status.updatedReplicas");
  out.is_seen = number_at(tree, "status.observedGeneration") >= number_at(tree, "metadata.generation");
  out.revision = text_at(tree, "status.updateRevision");
  out.on_delete = text_at(tree, "spec.updateStrategy.type") == "OnDelete";
  out.is_held = out.on_delete && !annotation_text(tree, kHeldAnnotation).empty();
  out.held =
      std::clamp<std::int64_t>(number_at(tree, "spec.updateStrategy.rollingUpdate.partition"), 0, std::max<std::int64_t>(out.wanted, 0));
  if (const Value* pods = member_at(tree, "spec.template")) out.version = version_of(*pods);
  out.checksum = template_checksum(object);
  return out;
}

std::vector<Trouble> workload_troubles(const Value& tree) {
  std::vector<Trouble> out;
  if (const Value* progress = condition(tree, "Progressing"); is(progress, "False")) out.push_back(trouble_of(*progress, Weight::blocks));
  if (const Value* failure = condition(tree, "ReplicaFailure"); is(failure, "True")) out.push_back(trouble_of(*failure, Weight::blocks));
  const Value* paused = member_at(tree, "spec.paused");
  if (paused != nullptr && *paused == Value(true))
    out.push_back({Weight::blocks, "Paused", "the rollout is paused; run `kubectl rollout resume` to continue"});
  return out;
}

std::string ended(const Value& container, std::string_view state) {
  const Value* last = member_at(container, state);
  if (last == nullptr) return {};
  const std::string code = std::to_string(number_at(*last, "exitCode"));
  return "last terminated with exit code " + code + " (" + std::string(last->text_at("reason")) + ")";
}

// A container that does not start, or ends again and again.
void add_container_trouble(const Value& container, std::vector<Trouble>& out) {
  const std::string name = "container " + std::string(container.text_at("name"));
  const std::string_view reason = text_at(container, "state.waiting.reason");
  // The runtime reports the error itself if it cannot create the process. Otherwise, only the log has it.
  const std::string_view state = reason.empty() ? "state.terminated.message" : "lastState.terminated.message";
  const std::optional<Trouble> architecture = wrong_architecture(text_at(container, state));
  if (architecture) out.push_back(*architecture);
  const std::string_view replace_if = architecture ? "" : kIfDataInvalid;
  if (!reason.empty() && reason != "ContainerCreating" && reason != "PodInitializing") {
    std::string message = name + ": " + std::string(text_at(container, "state.waiting.message"));
    const std::string before = ended(container, "lastState.terminated");
    if (!before.empty()) message += "; " + before;
    out.push_back({Weight::blocks, std::string(reason), std::move(message), reason == "CrashLoopBackOff" ? replace_if : ""});
  } else if (number_at(container, "state.terminated.exitCode") != 0) {
    const std::string_view cause = text_at(container, "state.terminated.reason");
    out.push_back(
        {Weight::blocks, std::string(cause), name + ": " + ended(container, "state.terminated"), cause == "Error" ? replace_if : ""});
  } else if (member_at(container, "lastState.terminated") != nullptr) {
    // A bookie also exits with code 0 after a failure.
    out.push_back({Weight::note, "Restarted",
                   concat({name, ": restarts: ", std::to_string(number_at(container, "restartCount")), "; ",
                           ended(container, "lastState.terminated"), " at ", text_at(container, "lastState.terminated.finishedAt")})});
  }
}

// A StatefulSet creates the replacement only when the old pod is gone.
Trouble terminating_trouble(const Value& pod, bool delays_replacement) {
  std::string message = concat({"the pod is being deleted, and its grace period ends at ", text_at(pod, "metadata.deletionTimestamp")});
  for (const Value& finalizer : items(at(pod, {"metadata", "finalizers"}))) {
    if (finalizer.is_string()) message += "; it waits for the finalizer " + finalizer.string();
  }
  return {delays_replacement ? Weight::waits : Weight::note, "Terminating", std::move(message)};
}

// A volume that is still being made keeps a pod waiting, and its claim tells of it. The reason is the same as where no node has room.
Weight scheduling_weight(const Value& scheduled) {
  const bool is_volume = scheduled.text_at("message").find("unbound immediate PersistentVolumeClaims") != std::string_view::npos;
  return is_volume ? Weight::waits : Weight::blocks;
}

// The scheduler has no reason code for a volume that is missing or pinned to an unavailable node.
bool has_unusable_volume(const Value& scheduled) {
  constexpr auto kPhrases = std::to_array<std::string_view>(
      {"volume node affinity", "PersistentVolume's node affinity", "no available volume zone", "non-existent p", "is being deleted"});
  return std::any_of(kPhrases.begin(), kPhrases.end(),
                     [&](std::string_view phrase) { return scheduled.text_at("message").find(phrase) != std::string_view::npos; });
}

std::vector<Trouble> pod_troubles(const Value& tree) {
  std::vector<Trouble> out;
  const std::string_view phase = text_at(tree, "status.phase");
  if (phase == "Succeeded") return out;
  if (phase == "Failed") {
    // Another one is made in its place; it stays as a trace of what happened.
    const std::string_view reason = text_at(tree, "status.reason");
    out.push_back({Weight::note, reason.empty() ? "Failed" : std::string(reason), std::string(text_at(tree, "status.message"))});
    return out;
  }
  if (const Value* scheduled = condition(tree, "PodScheduled"); is(scheduled, "False")) {
    out.push_back(trouble_of(*scheduled, scheduling_weight(*scheduled)));
    if (has_unusable_volume(*scheduled)) out.back().replace_if = kIfVolumeLost;
  }
  for (const std::string_view list : {"status.initContainerStatuses", "status.containerStatuses"}) {
    for_each_item(tree, list, [&](const Value& container) { add_container_trouble(container, out); });
  }
  const Value* ready = condition(tree, "Ready");
  if (std::ranges::count(out, Weight::note, &Trouble::weight) == std::ssize(out) && !is(ready, "True")) {
    out.push_back({Weight::waits, "NotReady", ready == nullptr ? std::string() : std::string(ready->text_at("message"))});
  }
  return out;
}

const Value* controller_of(const Value& tree) {
  const Value* found = nullptr;
  for_each_item(tree, "metadata.ownerReferences", [&](const Value& owner) {
    const Value* controls = owner.find("controller");
    if (controls != nullptr && *controls == Value(true)) found = &owner;
  });
  return found;
}

void observe_pod(const Value& tree, ObservedObject& out) {
  const bool is_going = member_at(tree, "metadata.deletionTimestamp") != nullptr;
  if (!is_going) out.troubles = pod_troubles(tree);
  const Value* owner = controller_of(tree);
  const std::string_view owner_kind = owner == nullptr ? "" : owner->text_at("kind");
  const std::string_view phase = text_at(tree, "status.phase");
  if (phase == "Pending" && !is_going && !text_at(tree, "spec.nodeName").empty()) out.awaited = Awaited::start;
  // A node shutdown or an eviction leaves an ended pod behind, which is not a member of the cluster.
  if (owner_kind == "Job" || phase == "Failed" || phase == "Succeeded") return;
  if (is_going) out.troubles = {terminating_trouble(tree, owner_kind == "StatefulSet")};
  if (owner_kind == "StatefulSet" && is_on_lost_node(tree)) {
    out.troubles = {{is_going ? Weight::blocks : Weight::waits, "NodeLost", lost_node_advice(tree), kIfVolumeLost}};
  }
  ObservedPod pod;
  if (owner != nullptr) pod.owner = owner->text_at("name");
  pod.revision = text_at(tree, "metadata.labels.controller-revision-hash");
  pod.version = version_of(tree);
  pod.is_ready = is(condition(tree, "Ready"), "True");
  pod.is_going = is_going;
  pod.node = text_at(tree, "spec.nodeName");
  pod.creation_time = text_at(tree, "metadata.creationTimestamp");
  if (!pod.is_ready && !is_going) observe_last_exit(tree, out);
  out.pod = std::move(pod);
  for_each_item(tree, "spec.volumes", [&](const Value& volume) {
    if (volume.find("persistentVolumeClaim") == nullptr) return;
    out.pod->claims.emplace_back(text_at(volume, "persistentVolumeClaim.claimName"));
    for_each_item(tree, "spec.containers", [&](const Value& container) {
      for (const Value& mount : items(at(container, "volumeMounts"))) {
        if (mount.text_at("name") == volume.text_at("name")) out.claim_mounts.emplace(mount.text_at("mountPath"), mount.text_at("name"));
      }
    });
  });
}

// These provisioners accept ReadWriteMany, but create a directory on one node, and do not always keep the pods on that node.
std::string_view local_provisioner(const Value& claim) {
  for (const char* key : {"volume.kubernetes.io/storage-provisioner", "volume.beta.kubernetes.io/storage-provisioner"}) {
    const std::string_view name = at(claim, {"metadata", "annotations"}).text_at(key);
    if (name == "k8s.io/minikube-hostpath" || name == "docker.io/hostpath" || name == "microk8s.io/hostpath") return name;
  }
  return {};
}

std::vector<Trouble> claim_troubles(const Value& tree) {
  const std::string_view phase = text_at(tree, "status.phase");
  if (is_being_deleted(tree) && has_storage_finalizer(tree)) {
    return {{Weight::blocks, "Terminating",
             "the PVC was deleted, so no new pod can mount it, but a finalizer keeps its data; to recover it, run `pravegagen apply FILE`; "
             "to delete the data, run `pravegagen teardown --delete-data FILE`"}};
  }
  if (phase == "Lost") return {{Weight::blocks, "Lost", "the PersistentVolume of this PVC no longer exists", kIfVolumeLost}};
  if (member_at(tree, "metadata.deletionTimestamp") != nullptr) {
    return {{Weight::note, "Terminating", "the PVC is deleted as soon as no pod uses it", "If other servers have replicas of its data"}};
  }
  if (phase == "Bound") return {};
  const std::string_view storage_class = text_at(tree, "spec.storageClassName");
  if (storage_class.empty() && phase == "Pending" && text_at(tree, "spec.volumeName").empty()) {
    return {{Weight::blocks, "Unbound", "the PVC has no StorageClass and no matching PersistentVolume; create a default StorageClass"}};
  }
  return {{Weight::waits, "Unbound",
           "the PVC is not yet bound to a volume" + (storage_class.empty() ? "" : " of StorageClass " + std::string(storage_class))}};
}

// A volume that is too small still works, so these findings do not affect readiness.
void observe_expansion(const Value& tree, ObservedObject& out) {
  const std::string_view actual = text_at(tree, "status.capacity.storage");
  const std::string_view requested = text_at(tree, "spec.resources.requests.storage");
  const std::optional<Quantity> capacity = Quantity::parse(actual);
  const std::optional<Quantity> request = Quantity::parse(requested);
  if (!capacity || !request || *capacity >= *request) return;
  std::string message = concat({"the volume has ", actual, ", but the PVC requests ", requested});
  for (const std::string_view type : {"ControllerResizeError", "NodeResizeError"}) {
    if (const Value* error = condition(tree, type); is(error, "True")) {
      out.troubles.push_back({Weight::note, "ExpansionFailed", concat({message, ": ", error->text_at("message")})});
      return;
    }
  }
  if (is(condition(tree, "FileSystemResizePending"), "True")) {
    message += "; the node has not resized the file system yet, which can require a restart of the pod";
  } else {
    out.awaited = Awaited::expansion;
  }
  out.troubles.push_back({Weight::note, "ExpansionPending", std::move(message)});
}

// The volume still works with its previous parameters.
void observe_modification(const Value& tree, ObservedObject& out) {
  const Value& progress = at(tree, {"status", "modifyVolumeStatus"});
  if (progress.text_at("status").empty()) return;
  const std::string message =
      concat({"the volume does not have VolumeAttributesClass ", progress.text_at("targetVolumeAttributesClassName")});
  if (const Value* error = condition(tree, "ModifyVolumeError"); is(error, "True")) {
    out.troubles.push_back({Weight::note, "ModificationFailed", concat({message, ": ", error->text_at("message")})});
  } else if (progress.text_at("status") == "Infeasible") {
    out.troubles.push_back({Weight::note, "ModificationFailed", message + ", because the CSI driver rejects its parameters"});
  } else {
    out.troubles.push_back({Weight::note, "ModificationPending", message + " yet; check that this class exists"});
  }
}

bool awaits_first_pod(const Value& job) {
  if (is(condition(job, "Complete"), "True") || is(condition(job, "Failed"), "True")) return false;
  return number_at(job, "status.active") == 0 && number_at(job, "status.failed") == 0 && number_at(job, "status.succeeded") == 0;
}

void observe_health(const Value& tree, ObservedObject& out) {
  if (const std::string_view error = tree.text_at("error"); !error.empty()) {
    out.troubles = {
        {Weight::note, "DataHealthUnknown", "cannot check for read-only bookies and under-replicated ledgers: " + std::string(error)}};
    return;
  }
  DataHealth& data = out.data.emplace();
  for_each_item(tree, "readOnlyBookies", [&](const Value& id) {
    if (!id.is_string()) return;
    data.read_only_bookies.push_back(id.string());
    out.troubles.push_back(
        {Weight::note, "ReadOnly", "bookie " + id.string() + " rejects writes; its disk may be full, or a plan is decommissioning it"});
  });
  if (tree.find("writableBookies") != nullptr) data.writable_bookies = number_at(tree, "writableBookies");
  data.under_replicated_ledgers = number_at(tree, "underReplicatedLedgers");
  if (data.under_replicated_ledgers > 0) {
    out.troubles.push_back({Weight::note, "UnderReplicated",
                            "some ledgers are missing replicas; auto-recovery needs a spare writable bookie to restore them"});
  }
}

std::vector<Trouble> service_troubles(const Value& tree) {
  const Value* addresses = member_at(tree, "status.loadBalancer.ingress");
  const bool has_address = addresses != nullptr && !addresses->empty();
  if (text_at(tree, "spec.type") != "LoadBalancer" || has_address) return {};
  return {{Weight::waits, "NoAddress", "the load balancer has not assigned an external address yet"}};
}

std::vector<Trouble> job_troubles(const Value& tree) {
  if (const Value* failed = condition(tree, "Failed"); is(failed, "True")) return {trouble_of(*failed, Weight::blocks)};
  if (is(condition(tree, "Complete"), "True")) return {};
  return {{Weight::waits, "Running", "the Job has not completed yet"}};
}

// Where pods are missing, a budget that allows nothing does what it is for.
std::vector<Trouble> budget_troubles(const Value& tree) {
  const std::int64_t pods = number_at(tree, "status.expectedPods");
  const bool is_whole = pods > 0 && number_at(tree, "status.currentHealthy") >= pods;
  if (!is_whole || number_at(tree, "status.disruptionsAllowed") > 0) return {};
  return {{Weight::note, "NoEviction", "no evictions are allowed even though all pods are healthy, so their nodes cannot be drained"}};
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
  const Part part = part_of(object, out.is_guess);
  if (part.name.empty()) return std::nullopt;
  out.cluster = {std::string(part.kind), object.namespace_, std::string(part.name)};
  out.component = part.component;
  out.kind = object.kind;
  out.name = object.name;
  const Value& tree = object.tree;
  out.uid = text_at(tree, "metadata.uid");
  if (is_workload(object)) {
    out.workload = workload_of(object);
    if (out.workload->current < out.workload->wanted) out.awaited = Awaited::pod;
    out.service = text_at(tree, "spec.serviceName");
    out.troubles = workload_troubles(tree);
  } else if (object.kind == "Pod") {
    observe_pod(tree, out);
  } else if (object.kind == "PersistentVolumeClaim") {
    out.troubles = claim_troubles(tree);
    out.local_provisioner = local_provisioner(tree);
    if (text_at(tree, "status.phase") == "Pending") out.awaited = Awaited::volume;
    if (out.troubles.empty()) observe_expansion(tree, out);
    observe_modification(tree, out);
  } else if (object.kind == "Service") {
    out.troubles = service_troubles(tree);
  } else if (object.kind == "Job") {
    out.troubles = job_troubles(tree);
    if (awaits_first_pod(tree)) out.awaited = Awaited::pod;
  } else if (object.kind == "PodDisruptionBudget") {
    out.troubles = budget_troubles(tree);
  } else if (!is_our_group(api_group(object.api_version))) {
    return std::nullopt;
  }
  if (out.cluster.kind == "PravegaCluster" && out.component != Component::segment_store) observe_controllers(object, out);
  return out;
}

std::string_view template_checksum(const ComparedObject& workload) {
  return annotation_text(at(workload.tree, {"spec", "template"}), kChecksumAnnotation);
}

void observe_event(const Value& event, ObservedObject& object) {
  if (object.uid != text_at(event, "involvedObject.uid")) return;
  const std::string_view reason = event.text_at("reason");
  const std::string message = masked_message(event.text_at("message"));
  if (object.awaited == Awaited::volume && (reason == "ProvisioningFailed" || reason == "FailedBinding" || reason == "VolumeMismatch")) {
    object.troubles = {{Weight::blocks, "Unbound", message}};
  } else if (object.awaited == Awaited::expansion && reason == "VolumeResizeFailed") {
    object.troubles = {{Weight::note, "ExpansionFailed", concat({object.troubles.front().message, ": ", message})}};
    object.awaited = Awaited::nothing;
  } else if (object.awaited == Awaited::start &&
             (reason == "FailedAttachVolume" || reason == "FailedMount" || reason == "FailedCreatePodSandBox")) {
    // A failed mount also follows a failed attachment, which is then the cause. Kubernetes retries all three.
    for (Trouble& trouble : object.troubles) {
      if (trouble.weight == Weight::waits && trouble.reason != "FailedAttachVolume")
        trouble = {Weight::waits, std::string(reason), message};
    }
  } else if (object.awaited == Awaited::pod && reason == "FailedCreate") {
    const std::string time(
        std::max({event.text_at("lastTimestamp"), event.text_at("eventTime"), text_at(event, "series.lastObservedTime")}));
    if (!object.failed_create || object.failed_create->time <= time) object.failed_create = FailedCreate{time, message};
  }
}

std::optional<Trouble> wrong_architecture(std::string_view output) {
  if (lower_case(output).find("exec format error") == std::string::npos) return std::nullopt;
  return Trouble{
      Weight::blocks, "WrongArchitecture",
      "an image of the pod is not built for the CPU architecture of its node (\"exec format error\"); for a pravega/* image, add "
      "`nodeSelector: {kubernetes.io/arch: amd64}` to the component's pod template, and run `pravegagen apply`"};
}

std::string lost_node_advice(const Value& pod) {
  const std::string_view node = at(pod, "spec").text_at("nodeName");
  return concat({"node ", node,
                 " does not respond, so the pod is not recreated; bring the node back, or shut it down and run `kubectl delete node ", node,
                 "`, which keeps the PVCs"});
}

}  // namespace pvg

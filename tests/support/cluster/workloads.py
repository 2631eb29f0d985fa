"""The StatefulSet controller. It also runs Deployments, which it treats as parallel StatefulSets without volumes."""

from .objects import PVC, Stored, at, claim_names, claims_of, is_deleting, is_ready, merged, ordinal, pod_names
from .pods import schedule


def is_parallel(workload):
    return workload["kind"] == "Deployment" or workload["spec"].get("podManagementPolicy") == "Parallel"


def updates_on_delete(workload):
    return at(workload, "spec", "updateStrategy", "type") == "OnDelete"


def owner_references(workload):
    return [{"kind": workload["kind"], "name": workload.name, "uid": workload.uid, "controller": True}]


def create_for(cluster, workload, kind, metadata, spec):
    obj = cluster.store({"apiVersion": "v1", "kind": kind, "metadata": metadata, "spec": spec})
    if workload.uid in cluster.foreign:
        cluster.foreign.add(obj.uid)
    return obj


def create_claims(cluster, workload, pod_name):
    """Returns whether the pod can use all of its PVCs."""
    names = claim_names(workload, pod_name)
    for name, template in zip(names, workload["spec"].get("volumeClaimTemplates") or ()):
        if not cluster.get(PVC, name):
            own = {"name": name, "namespace": workload["metadata"]["namespace"], "labels": workload["spec"]["selector"]["matchLabels"]}
            create_for(cluster, workload, PVC, merged(template["metadata"], own), template["spec"])
        elif workload.uid not in cluster.foreign:
            cluster.acquire(cluster.get(PVC, name))
    return not any(is_deleting(cluster.get(PVC, name)) for name in names)


def create_pod(cluster, workload, name):
    if name in cluster.rejected_pods or not create_claims(cluster, workload, name):
        return
    revision = workload.revision
    # Without a partition, a pod that the rolling update has not reached is recreated with its previous revision.
    if at(workload, "spec", "updateStrategy") == {"type": "RollingUpdate"} and ordinal(name) < (at(workload, "status", "currentReplicas") or 0):
        revision = workload["status"]["currentRevision"]
    template = cluster.templates[revision]
    metadata = {"name": name, "namespace": workload["metadata"]["namespace"], "ownerReferences": owner_references(workload),
                "labels": {**template["metadata"]["labels"], "controller-revision-hash": revision}}
    containers = [{"name": one["name"], "image": one["image"]} for one in template["spec"]["containers"]]
    volumes = [{"persistentVolumeClaim": {"claimName": claim}} for claim in (*claim_names(workload, name), *claims_of(template))]
    volumes += [one for one in template["spec"].get("volumes", ()) if one["name"] == "pravega-agent"]
    spec = {"containers": containers, "volumes": volumes, "subdomain": workload["spec"].get("serviceName")}
    pod = create_for(cluster, workload, "Pod", metadata, {key: value for key, value in spec.items() if value})
    cluster.mounts[pod.uid] = claim_names(workload, name)
    schedule(cluster, pod)


def sync_fails(workload, pods, mounts):
    """The controller cannot add a volume to an existing pod, and that error ends its work before the rolling update."""
    return any(pod and not set(claim_names(workload, pod.name)) <= set(mounts[pod.uid]) for pod in pods)


def next_pod_to_update(workload, pods, mounts):
    """Returns the pod that a rolling update deletes next, if any. The list has one pod or None for each desired ordinal."""
    if updates_on_delete(workload) or sync_fails(workload, pods, mounts):
        return None
    if not is_parallel(workload) and not all(map(is_ready, pods)):
        return None
    for pod in reversed(pods[at(workload, "spec", "updateStrategy", "rollingUpdate", "partition") or 0:]):
        if pod and pod.revision != workload.revision and not is_deleting(pod):
            return pod
        if not is_ready(pod):
            break
    return None


def manage_pods(cluster, workload):
    names = pod_names(workload)
    for name in names:
        pod = cluster.get("Pod", name)
        if not pod:
            create_pod(cluster, workload, name)
        elif "nodeName" not in pod["spec"]:
            create_claims(cluster, workload, name)
        if not is_parallel(workload) and not is_ready(pod):
            return
    pods = cluster.pods_of(workload)
    for pod in reversed(pods):
        if pod.name not in names:
            cluster.delete("Pod", pod.name)
            if not is_parallel(workload):
                return
    if any(pod.revision != workload.revision for pod in pods):
        outdated = next_pod_to_update(workload, [cluster.get("Pod", name) for name in names], cluster.mounts)
        if outdated:
            cluster.before_update(workload, outdated)
            cluster.delete("Pod", outdated.name)


def update_status(cluster, workload, just_started=()):
    pods = cluster.pods_of(workload)
    ready = [pod.name for pod in pods if is_ready(pod)]
    revisions = [pod.revision for pod in pods if not is_deleting(pod)]
    current = at(workload, "status", "currentRevision") or workload.revision
    if not updates_on_delete(workload) and revisions.count(workload.revision) == len(ready) == len(pods) == workload["spec"]["replicas"]:
        current = workload.revision
    # After a failed sync, the controller does not return when minReadySeconds has passed, but only after a backoff of up to 1,000 s.
    uncounted = {pod.name for pod in pods if pod.revision == workload.revision} if sync_fails(workload, pods, cluster.mounts) else just_started
    available = [name for name in ready if name not in uncounted or not workload["spec"].get("minReadySeconds")]
    optional = {"readyReplicas": len(ready), "updatedReplicas": revisions.count(workload.revision), "currentReplicas": revisions.count(current)}
    status = {"observedGeneration": workload["metadata"]["generation"], "replicas": len(pods), "availableReplicas": len(available),
              "updateRevision": workload.revision, "currentRevision": current, **{key: count for key, count in optional.items() if count}}
    cluster.set_status(workload, status).revision = workload.revision


def run_workload(cluster, workload, just_started):
    if is_deleting(workload):
        return
    if workload.revision not in cluster.templates:
        cluster.templates[workload.revision] = Stored(workload["spec"]["template"])
    for pod in cluster.pods_of(workload):
        if "ownerReferences" not in pod["metadata"]:
            cluster.commit(merged(pod, {"metadata": {"ownerReferences": owner_references(workload)}}))
    manage_pods(cluster, workload)
    update_status(cluster, workload, just_started)

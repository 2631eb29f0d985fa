"""The scheduler, the binding of PersistentVolumes, and the kubelet."""
from __future__ import annotations

import re
import typing

from .objects import PVC, at, has_condition, is_deleting, merged, selects, server_of, to_json

HOSTNAME, ZONE = "kubernetes.io/hostname", "topology.kubernetes.io/zone"
REQUIRED = "requiredDuringSchedulingIgnoredDuringExecution"


class PodFault(typing.NamedTuple):
    """Keeps the pods and Jobs whose names match from starting. It does not end by itself, and it does not affect a running pod."""

    pattern: str
    reason: str  # Unschedulable, ImagePullBackOff or CrashLoopBackOff.
    cure: str | None = None  # A pod starts if its template, or a ConfigMap that it reads, contains this text.


def fault_of(cluster, name, template):
    """Returns the reason why a pod with this name and template cannot start, if a PodFault applies."""
    for fault in (fault for fault in cluster.pod_faults if re.fullmatch(fault.pattern, name)):
        text = to_json(template)
        text += "".join(to_json(one) for one in cluster.all("ConfigMap") if f'"{one.name}"' in text)
        if not fault.cure or fault.cure not in text:
            return fault.reason
    return None


def create_nodes(count, zones=("a", "b", "c")):
    return {f"node-{i}": {HOSTNAME: f"node-{i}", ZONE: zones[i % len(zones)]} for i in range(count)}


def waiting_status(pod, reason):
    container = {"name": server_of(pod), "restartCount": 3 if reason == "CrashLoopBackOff" else 0, "state": {"waiting": {"reason": reason}}}
    return {"phase": "Running" if container["restartCount"] else "Pending", "containerStatuses": [container],
            "conditions": [{"type": "Ready", "status": "False", "reason": "ContainersNotReady"}]}


def find_node(cluster, pod):
    def affinity(one, kind):
        return at(cluster.templates.get(one.revision), "spec", "affinity", kind, REQUIRED)

    if fault_of(cluster, pod.name, cluster.templates.get(pod.revision)) == "Unschedulable":
        return None
    if cluster.nodes is None or pod.uid in cluster.foreign:
        return f"node-of-{pod.name}"
    taken = set()
    for other in cluster.all("Pod"):
        node = cluster.nodes.get(other["spec"].get("nodeName"))
        # Required anti-affinity is symmetric: the rules of the running pods also apply to the new pod.
        for owner, subject in ((pod, other), (other, pod)) if node else ():
            for term in affinity(owner, "podAntiAffinity") or ():
                if selects(term["labelSelector"], subject["metadata"].get("labels")):
                    taken.add((term["topologyKey"], node[term["topologyKey"]]))
    terms = at(affinity(pod, "nodeAffinity"), "nodeSelectorTerms") or [{}]
    return next((name for name, labels in cluster.nodes.items() if taken.isdisjoint(labels.items()) and any(selects(t, labels) for t in terms)), None)


def bind_volumes(cluster):
    for volume in cluster.all("PersistentVolume"):
        for claim in cluster.all(PVC):
            if claim["spec"].get("volumeName") == volume.name and claim.name not in cluster.provisioned_claims:
                reference = {"apiVersion": "v1", "kind": PVC, "namespace": claim["metadata"]["namespace"], "name": claim.name, "uid": claim.uid}
                cluster.commit(merged(volume, {"spec": {"claimRef": reference}}))


def schedule(cluster, pod):
    claims = [cluster.get(PVC, name) for name in cluster.mounts.get(pod.uid, ())]
    if all(claim and not is_deleting(claim) for claim in claims) and (node := find_node(cluster, pod)):
        cluster.commit(merged(pod, {"spec": {"nodeName": node}, "status": waiting_status(pod, "ContainerCreating")}))
    else:
        condition = {"type": "PodScheduled", "status": "False", "reason": "Unschedulable", "message": "no node is available"}
        cluster.set_status(pod, {"phase": "Pending", "conditions": [condition]})


def start(cluster, pod):
    """Starts the server of a pod. Returns the reason if it cannot start."""
    if any("missing" in container["image"] for container in pod["spec"]["containers"]):
        return "ImagePullBackOff"
    if (reason := fault_of(cluster, pod.name, cluster.templates.get(pod.revision))) and reason != "Unschedulable":
        return reason
    claims = [cluster.get(PVC, name) for name in cluster.mounts.get(pod.uid, ())]
    if cluster.holds_pods or any(at(claim, "status", "phase") != "Bound" for claim in claims):
        return "ContainerCreating"
    if pod.uid in cluster.failed_pods:
        return "CrashLoopBackOff"
    if pod.uid in cluster.foreign:
        return None
    if server_of(pod) == "bookie" and not cluster.bookkeeper.start(pod, claims):
        return "CrashLoopBackOff"
    if server_of(pod) == "zookeeper" and not cluster.ensemble_of(pod.name).join(pod):
        return "CrashLoopBackOff"
    return None


def start_pods(cluster):
    """Returns the names of the pods that have become ready."""
    started = set()
    for pod in cluster.all("Pod"):
        if has_condition(pod, "Ready") or is_deleting(pod) or pod.uid in cluster.lost_pods:
            continue
        if "nodeName" not in pod["spec"]:
            schedule(cluster, pod)
        elif reason := start(cluster, pod):
            cluster.set_status(pod, waiting_status(pod, reason))
        else:
            cluster.set_status(pod, {"phase": "Running", "conditions": [{"type": "Ready", "status": "True", "lastTransitionTime": cluster.now()}]})
            started.add(pod.name)
    return started

"""The garbage collector, PVC protection, and the end of a pod's grace period."""

from .api_server import PVC_PROTECTION
from .objects import claims_of, is_deleting, merged, server_of


def dependents(cluster, owner):
    return [obj for obj in cluster.objects.values() if any(one["uid"] == owner.uid for one in obj["metadata"].get("ownerReferences", ()))]


def finalize(cluster, obj, finalizer):
    """Does the work of a built-in finalizer, and returns whether it is complete."""
    if finalizer == PVC_PROTECTION:
        return not any(obj.name in (*cluster.mounts.get(pod.uid, ()), *claims_of(pod)) and "nodeName" in pod["spec"] for pod in cluster.all("Pod"))
    if finalizer == "orphan":
        for one in dependents(cluster, obj):
            owners = [owner for owner in one["metadata"]["ownerReferences"] if owner["uid"] != obj.uid]
            cluster.commit(merged(one, {"metadata": {"ownerReferences": owners or None}}))
        return True
    if finalizer == "foregroundDeletion":
        for one in dependents(cluster, obj):
            cluster.delete(one["kind"], one.name)
        return not dependents(cluster, obj)
    return False


def collect_garbage(cluster):
    for key in [key for key, obj in cluster.objects.items() if is_deleting(obj)]:
        obj = cluster.objects[key]
        if obj.uid not in cluster.lost_pods and all(finalize(cluster, obj, finalizer) for finalizer in obj["metadata"].get("finalizers", ())):
            if obj["kind"] == "Pod" and server_of(obj) == "zookeeper":
                cluster.ensemble_of(obj.name).stop(obj)
            cluster.remove(obj)
    uids = {obj.uid for obj in cluster.objects.values()}
    for obj in list(cluster.objects.values()):
        owners = obj["metadata"].get("ownerReferences")
        if owners and uids.isdisjoint([owner["uid"] for owner in owners]):
            cluster.delete(obj["kind"], obj.name)

"""A provisioner and the PersistentVolume controller, for the PVCs whose names are in Cluster.provisioned_claims."""
from __future__ import annotations

import typing

from .api_server import BIND_COMPLETED
from .objects import PVC, Stored, at, is_deleting, merged, storage_bytes

if typing.TYPE_CHECKING:
    from .model import Cluster

VOLUME = "PersistentVolume"


def reference_to(claim: Stored) -> dict[str, str]:
    return {"apiVersion": "v1", "kind": PVC, "namespace": claim["metadata"].get("namespace", "default"), "name": claim.name, "uid": claim.uid}


def is_reserved_for(volume: Stored, claim: Stored) -> bool:
    reference = at(volume, "spec", "claimRef") or {}
    return bool(reference.get("name") == claim.name and reference.get("uid") in (None, claim.uid))


def find_volume(cluster: Cluster, claim: Stored) -> Stored | None:
    if name := claim["spec"].get("volumeName"):
        volume = cluster.get(VOLUME, name)
        return volume if volume and is_reserved_for(volume, claim) else None
    for volume in cluster.all(VOLUME):
        capacity = {"spec": {"resources": {"requests": volume["spec"]["capacity"]}}}
        if is_reserved_for(volume, claim) and storage_bytes(capacity) >= storage_bytes(claim):
            return volume
    spec = {"capacity": claim["spec"]["resources"]["requests"], "persistentVolumeReclaimPolicy": "Delete"}
    return cluster.store({"apiVersion": "v1", "kind": VOLUME, "metadata": {"name": f"pvc-{claim.uid}"}, "spec": spec})


def provision_volumes(cluster: Cluster) -> None:
    for claim in (one for one in cluster.all(PVC) if one.name in cluster.provisioned_claims):
        if at(claim, "metadata", "annotations", BIND_COMPLETED):
            is_bound = at(cluster.get(VOLUME, claim["spec"]["volumeName"]), "spec", "claimRef", "uid") == claim.uid
            cluster.commit(merged(claim, {"status": {"phase": "Bound" if is_bound else "Lost"}}))
        elif not is_deleting(claim) and (volume := find_volume(cluster, claim)):
            cluster.commit(merged(volume, {"spec": {"claimRef": reference_to(claim)}}))
            cluster.commit(merged(claim, {"metadata": {"annotations": {BIND_COMPLETED: "yes"}},
                                          "spec": {"volumeName": volume.name}, "status": {"phase": "Bound"}}))
        else:
            cluster.commit(merged(claim, {"status": {"phase": "Pending"}}))
    for volume in cluster.all(VOLUME) if cluster.provisioned_claims else ():
        is_released = at(volume, "spec", "claimRef", "uid") not in (None, *cluster.uids(PVC).values())
        if is_released and volume["spec"]["persistentVolumeReclaimPolicy"] == "Delete":
            cluster.remove(volume)

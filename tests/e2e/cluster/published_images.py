"""Conditions of real clusters that the other cases do not have: the oldest accepted images, and volumes that exist once on each node."""
from __future__ import annotations

import pathlib

from cluster import Cluster, timed, wait_until
from health import options
from moves import BK, PV, ZK, Owner
from repairs import require

PASSWORD = "not-for-the-log"


def oldest(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The oldest Apache images that get no warning form a cluster, start on their data, and run the Jobs of a scale-down."""
    owner = Owner(cluster, pravegagen, {f"{ZK}.image.tag": "3.8.0", f"{ZK}.replicas": 3, f"{BK}.version": "4.17.2", f"{BK}.replicas": 2})
    owner.installs()
    owner.changes("two bookies become one, which restarts", {f"{BK}.replicas": 1}, "--restart=bookie")


def node_local_storage(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """As on minikube, long-term storage is a directory of root on the second node. The ZooKeeper image of Pravega also has a secret flag."""
    owner = Owner(cluster, pravegagen, {
        "RenderConfig.spec.nodes": 2, f"{PV}.pravega.segmentStoreReplicas": 2,
        **options({"pravegaservice.container.count": 2, "controller.container.count": 2}),
        f"{PV}.pravega.longtermStorage.filesystem.persistentVolumeClaimTemplate": {"accessModes": ["ReadWriteMany"], "storageClassName": "local-path"},
        f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"}, f"{ZK}.pod.env": [{"name": "SERVER_JVMFLAGS", "value": f"-Dkey={PASSWORD}"}]})
    stack, claim = owner.stack, "pravega-tier2"
    owner.typist.types(f"{owner.command('render')} >objects.yaml\n"
                       "kubectl apply --server-side -l app.kubernetes.io/component=long-term-storage -f objects.yaml\n")
    stack.kubectl("wait", "pvc", claim, "--for=jsonpath={.status.phase}=Bound")
    stack.kubectl("annotate", "--overwrite", "pvc", claim, "volume.kubernetes.io/storage-provisioner=k8s.io/minikube-hostpath")
    directory = cluster.state / "volumes" / cluster.get("pvc", claim)["metadata"]["uid"]
    kubelet = cluster.inside("pgrep", "-f", "^[^ ]*kubelet .*node-2").split()[0]
    cluster.inside("nsenter", "--target", kubelet, "--mount", "mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", directory)
    owner.typist.types("kubectl apply --server-side -f objects.yaml\n")

    def report() -> str:
        text = owner.typist.types('pravegagen status || echo "exit code $?"\n')
        has_failed = any("chown -R" in stack.log(f"pravega-pravega-segment-store-{ordinal}", "-c", "long-term-storage") for ordinal in range(2))
        return "" if has_failed and f"{claim}: NotShared" in text and "exit code 5" in text else text

    with timed("status reports that the volume is not shared"):
        wait_until("status explains the problem", 240, report)
    stack.kubectl("wait", "pod/zookeeper-0", "--for=condition=Ready", "--timeout=3m")
    traced = [line for line in stack.log("zookeeper-0").splitlines() if line.startswith("+")]
    require(traced and PASSWORD not in "".join(traced), f"the start script has traced {traced}")


CASES = {"oldest-images": (oldest, 1), "node-local-storage": (node_local_storage, 2)}

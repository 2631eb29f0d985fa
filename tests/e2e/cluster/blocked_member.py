"""A ZooKeeper pod that cannot be scheduled keeps Kubernetes from recreating a later one. The command that `status` prints starts it."""
from __future__ import annotations

import json
import pathlib

from cluster import Cluster, Failed, Stack, timed, wait_until
from pages import Typist

ZONE = "topology.kubernetes.io/zone"


def restore_quorum(cluster: Cluster, typist: Typist, namespace: str, image: str) -> None:
    stack = Stack(cluster, namespace, "none")
    (typist.folder / "zk.yaml").write_text("apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\n"
                                           f"metadata: {{name: zk, namespace: {namespace}}}\nspec: {{image: {image}}}\n")
    typist.types(f"kubectl create namespace {namespace}\npravegagen apply --yes zk.yaml\n")
    stack.kubectl("exec", "zk-0", "--", "zkCli.sh", "create", "/before")
    volume = cluster.get("-n", namespace, "pvc/data-zk-0")["spec"]["volumeName"]
    cluster.kubectl("label", "pv", volume, f"{ZONE}=lost")
    stack.kubectl("delete", "pod", "zk-0")
    stack.kubectl("delete", "pod", "zk-1")
    (status,) = json.loads(typist.types("pravegagen status -o json zk.yaml 2>/dev/null || true\n"))["clusters"]
    (command,) = [finding["repair"]["command"] for finding in status["findings"] if finding["reason"] == "HeldUp"]

    def write() -> str:
        try:
            stack.kubectl("exec", "zk-1", "--", "timeout", "30", "zkCli.sh", "set", "/before", "after")
        except Failed as failure:
            return str(failure)
        return ""

    with timed(f"{namespace}: the ensemble accepts writes without zk-0"):
        typist.types(f"{command}\n")
        wait_until("the ensemble has a quorum", 180, write)
    cluster.kubectl("label", "pv", volume, f"{ZONE}-")
    stack.wait()
    typist.types("pravegagen diff --from-cluster zk.yaml\n")
    cluster.kubectl("delete", "namespace", namespace)


def run(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    typist = Typist(cluster, pravegagen)
    cluster.kubectl("label", "nodes", "--all", "--overwrite", f"{ZONE}=a")
    restore_quorum(cluster, typist, "official", "{repository: zookeeper, tag: 3.9.6}")
    restore_quorum(cluster, typist, "pravega", "{repository: pravega/zookeeper, tag: 0.2.15}")


CASES = {"blocked-member": (run, 3)}

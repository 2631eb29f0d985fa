"""ZooKeeper changes its size without the Job that stores it, which is the slowest that Job can be after a plain apply."""
from __future__ import annotations

import json
import pathlib

from cluster import Cluster, Failed, Stack, timed, wait_until
from pages import Typist

IMAGES = {"pravega": {"repository": "pravega/zookeeper", "tag": "0.2.15"}, "official": {"repository": "zookeeper", "tag": "3.9.6"}}


def without_size_job(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Runs one ensemble of each image, side by side."""
    typist = Typist(cluster, pravegagen)
    stack = Stack(cluster, "default", "none")

    def has_voters(size: int) -> None:
        def wrong() -> str:
            left = []
            for name in IMAGES:
                lines = stack.kubectl("exec", f"{name}-0", "--", "bash", "-c", "exec 3<>/dev/tcp/localhost/2181; echo conf >&3; cat <&3").splitlines()
                found = sorted((line.split("=")[0], ":participant" in line) for line in lines if line.startswith("server."))
                if found != [(f"server.{member + 1}", True) for member in range(size)]:
                    left.append(f"{name}: {found}")
            return "\n".join(left)

        stack.wait(600)
        wait_until(f"{size} voting members", 60, wrong)

    def resize(size: int) -> None:
        documents = [{"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderConfig", "spec": {"nodes": 1}},
                     *({"apiVersion": "zookeeper.pravega.io/v1beta1", "kind": "ZookeeperCluster", "metadata": {"name": name},
                        "spec": {"replicas": size, "image": image}} for name, image in IMAGES.items())]
        (typist.folder / "zk.yaml").write_text("\n---\n".join(map(json.dumps, documents)))
        with timed(f"{size} members"):
            typist.types("pravegagen render zk.yaml | kubectl apply --server-side -l 'app.kubernetes.io/component!=zookeeper-size' -f -\n")
            has_voters(size)

    resize(5)
    for name in IMAGES:
        stack.kubectl("exec", f"{name}-0", "--", "zkCli.sh", "create", "/kept", "value")
    with timed("the last member restarts and joins again"):
        stack.kubectl("delete", "pod", *(f"{name}-4" for name in IMAGES))
        has_voters(5)
    resize(3)
    resize(5)
    for name in IMAGES:
        if "\nvalue" not in stack.kubectl("exec", f"{name}-4", "--", "zkCli.sh", "get", "/kept"):
            raise Failed(f"{name}: the znode is lost")


CASES = {"without-size-job": (without_size_job, 2)}

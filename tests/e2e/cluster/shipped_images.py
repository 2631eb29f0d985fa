"""The archives of scripts/images on the nodes. To test those of a release, set PRAVEGAGEN_IMAGES to its directory."""
from __future__ import annotations

import functools
import os
import pathlib
import subprocess
from collections.abc import Callable

from cluster import Cluster, Failed
from moves import PV, Owner
from pages import ROOT

PRAVEGA = "pravega-java17"


@functools.cache
def archive_of(name: str) -> pathlib.Path:
    if directory := os.environ.get("PRAVEGAGEN_IMAGES"):
        (archive,) = pathlib.Path(directory).resolve().glob(f"{name}-[0-9]*-amd64.tar")
        return archive
    return pathlib.Path(subprocess.check_output([ROOT / "scripts/images", "--arch=amd64", name], text=True).strip())


def images(cluster: Cluster, node: str, *words: object) -> None:
    containerd = cluster.inside("sh", "-c", f"ps -o pid=,comm= $(ip netns pids {node}) | awk '$2 == \"containerd\" {{ print $1 }}'").strip()
    cluster.inside("nsenter", f"--target={containerd}", "--mount", "--pid", "ctr", "-n", "k8s.io", "images", *words)


def expect_java(cluster: Cluster, version: int) -> None:
    """Checks the Java version of every Pravega server, and that each segment store has loaded epoll."""
    pods = cluster.get("pods", "-A", "-l", "app.kubernetes.io/component in (controller,segment-store)")["items"]
    running = [pod["metadata"] for pod in pods if "deletionTimestamp" not in pod["metadata"]]
    if len(running) < 2:
        raise Failed("no controller and segment store are running")
    for pod in running:
        script = "java -fullversion 2>&1; grep -h -m 1 -o libnetty_transport_native_epoll /proc/[0-9]*/maps || true"
        found = cluster.kubectl("-n", pod["namespace"], "exec", pod["name"], "--", "sh", "-c", script)
        if f'"{version}.' not in found or ("segment-store" in pod["name"] and "epoll" not in found):
            raise Failed(f"{pod['name']}: expected Java {version} and epoll, found {found}")


def with_shipped_pravega(case: Callable[[Cluster, pathlib.Path], object], cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Runs a case with its input unchanged. The shipped image takes the name of the default image."""
    for node in cluster.nodes:
        images(cluster, node, "import", archive_of(PRAVEGA))
        images(cluster, node, "tag", "--force", f"localhost/{PRAVEGA}:0.13.0", "docker.io/pravega/pravega:0.13.0")
    case(cluster, pravegagen)
    expect_java(cluster, 17)


def switch(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    images(cluster, "node-1", "import", archive_of(PRAVEGA))
    owner = Owner(cluster, pravegagen, {})
    owner.installs()
    for repository, java in ((f"localhost/{PRAVEGA}", 17), ("pravega/pravega", 11)):
        owner.changes(f"switched to {repository}", {f"{PV}.pravega.image.repository": repository})
        expect_java(cluster, java)


CASES = {"image-switch": (switch, 1)}

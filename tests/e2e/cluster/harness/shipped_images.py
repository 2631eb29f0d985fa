"""The archives of scripts/images on the nodes. To test those of a release, set PRAVEGAGEN_IMAGES to its directory."""
from __future__ import annotations

import functools
import os
import pathlib
import subprocess

from harness.cluster import ROOT, Cluster
from harness.deployment import Deployment
from harness.outcomes import require
from harness.settings import PV, Settings

IMAGE_FIELD = f"{PV}.pravega.image.repository"
SHIPPED_PRAVEGA: Settings = {IMAGE_FIELD: "localhost/pravega-java17"}
PUBLISHED_PRAVEGA: Settings = {IMAGE_FIELD: "pravega/pravega"}


@functools.cache
def archive_of(name: str) -> pathlib.Path:
    if directory := os.environ.get("PRAVEGAGEN_IMAGES"):
        (archive,) = pathlib.Path(directory).resolve().glob(f"{name}-[0-9]*-amd64.tar")
        return archive
    return pathlib.Path(subprocess.check_output([ROOT / "scripts/images", "--arch=amd64", name], text=True).strip())


def import_image(cluster: Cluster, name: str, node: str = "node-1") -> None:
    containerd = cluster.inside("sh", "-c", f"ps -o pid=,comm= $(ip netns pids {node}) | awk '$2 == \"containerd\" {{ print $1 }}'").strip()
    cluster.inside("nsenter", f"--target={containerd}", "--mount", "--pid", "ctr", "-n", "k8s.io", "images", "import", archive_of(name))


def import_shipped_pravega(site: Deployment) -> None:
    for node in site.nodes:
        import_image(site.cluster, "pravega-java17", node)


def expect_java(site: Deployment, version: int) -> None:
    """Checks the Java version of every Pravega server, and that each segment store has loaded epoll."""
    pods = [pod.name for pod in site.history.of("controller", "segment-store") if not pod.deleted_at]
    require(len(pods) >= 2, "no controller and segment store are running")
    for pod in pods:
        script = "java -fullversion 2>&1; grep -h -m 1 -o libnetty_transport_native_epoll /proc/[0-9]*/maps || true"
        found = site.kubectl("exec", pod, "--", "sh", "-c", script)
        lacks_epoll = "segment-store" in pod and "epoll" not in found
        require(f'"{version}.' in found and not lacks_epoll, f"{pod}: expected Java {version} and epoll, found {found}")

"""Records the states and the logs of the pods of one namespace, including the pods that are deleted later."""
from __future__ import annotations

import contextlib
import dataclasses
import json
import os
import pathlib
import re
import subprocess
import threading
import time
from typing import Any

from harness.cluster import Cluster, K

SERVERS = ("controller", "segment-store", "bookie", "zookeeper")  # Each depends on those after it.


@dataclasses.dataclass
class Pod:
    """The latest state of one pod. A pod that is recreated under the same name is another Pod."""

    cluster: Cluster
    manifest: Any
    gone: bool = False
    restarts: int = 0
    exit_code: int | None = None  # The main container last exited with this code. The status loses it when the kubelet removes the dead container.
    deleted_at: float = 0.0
    stopped_at: float = 0.0

    @property
    def name(self) -> str:
        return str(self.manifest["metadata"]["name"])

    @property
    def uid(self) -> str:
        return str(self.manifest["metadata"]["uid"])

    @property
    def labels(self) -> dict[str, str]:
        return dict(self.manifest["metadata"].get("labels", {}))

    @property
    def address(self) -> str:
        return str(self.manifest["status"].get("podIP", ""))

    @property
    def container(self) -> Any:
        return self.manifest["spec"]["containers"][0]

    @property
    def status(self) -> Any:
        """The status of the main container."""
        return next((one for one in self.manifest["status"].get("containerStatuses", []) if one["name"] == self.container["name"]), {"state": {}})

    @property
    def ready(self) -> bool:
        conditions = self.manifest["status"].get("conditions", [])
        return not self.deleted_at and any(one["type"] == "Ready" and one["status"] == "True" for one in conditions)

    @property
    def is_server(self) -> bool:
        """AutoRecovery counts as a server. Test clients and the pods of Jobs do not."""
        return self.labels.get("app.kubernetes.io/component") in (*SERVERS, "autorecovery")

    @property
    def node_directory(self) -> pathlib.Path:
        return self.cluster.state / self.manifest["spec"].get("nodeName", "unscheduled")

    @property
    def log_directory(self) -> pathlib.Path:
        """Its path resembles that of a node's logs, so that the option --logs copies it."""
        return self.cluster.state / "node-history/log/pods" / f"{self.manifest['metadata']['namespace']}_{self.name}_{self.uid}"

    def keep_logs(self) -> None:
        """A hard link follows the log as it grows, and remains when the kubelet rotates or deletes the original."""
        original = self.node_directory / "log/pods" / self.log_directory.name
        with contextlib.suppress(FileNotFoundError):
            for file in original.glob("*/*.log"):
                link = self.log_directory / file.parent.name / f"{file.stem}-{file.stat().st_ino}.log"
                link.parent.mkdir(parents=True, exist_ok=True)
                with contextlib.suppress(FileExistsError):
                    os.link(file, link)

    def log(self, container: str = "*") -> str:
        """Returns the output of every run of the containers, without the prefix that the container runtime adds to each line."""
        files = sorted(self.log_directory.glob(f"{container}/*.log"), key=lambda file: file.stat().st_mtime_ns)
        text = "".join(file.read_text(errors="replace") for file in files)
        return re.sub(r"(?m)^\S+ std(?:out|err) (?:F |P (.*)\n)", r"\1", text)

    def processes(self) -> dict[int, str]:
        """Maps the IDs of the main container's processes, as this process sees them, to their command lines."""
        container_id = self.status.get("containerID", "").partition("://")[2]
        found = {}
        for process in pathlib.Path("/proc").glob("[0-9]*") if container_id else ():
            with contextlib.suppress(OSError):
                if container_id in (process / "cgroup").read_text():
                    found[int(process.name)] = (process / "cmdline").read_text(errors="replace")
        return found


class PodHistory:
    """Follows a watch of the API server, which costs much less CPU than polling with kubectl."""

    def __init__(self, cluster: Cluster, namespace: str) -> None:
        self._cluster = cluster
        self._pods: dict[str, Pod] = {}
        self.ready_members: list[int] = []  # The number of ready ZooKeeper members after each event.
        self._watch = subprocess.Popen([K, "get", "--raw", f"/api/v1/namespaces/{namespace}/pods?watch=1&timeoutSeconds=86400"],
                                       stdout=subprocess.PIPE, stderr=subprocess.DEVNULL, text=True)  # It ends with the cluster.
        threading.Thread(target=self._follow, daemon=True).start()

    def all(self) -> list[Pod]:
        return sorted(self._pods.copy().values(), key=lambda pod: pod.name)

    def of(self, *components: str) -> list[Pod]:
        """Returns the existing pods of zookeeper, bookie, controller or segment-store."""
        return [pod for pod in self.all() if not pod.gone and pod.labels.get("app.kubernetes.io/component") in components]

    def _follow(self) -> None:
        for line in self._watch.stdout or ():
            if not line.endswith("\n"):  # The cluster has ended in the middle of an event.
                return
            event = json.loads(line)
            manifest = event["object"]
            pod = self._pods.setdefault(manifest["metadata"]["uid"], Pod(self._cluster, manifest))
            pod.manifest = manifest
            pod.keep_logs()
            if ended := pod.status["state"].get("terminated") or pod.status.get("lastState", {}).get("terminated"):
                pod.exit_code = ended["exitCode"]
            if "deletionTimestamp" in manifest["metadata"]:
                pod.deleted_at = pod.deleted_at or time.monotonic()
                if "terminated" in pod.status["state"] or event["type"] == "DELETED":
                    pod.stopped_at = pod.stopped_at or time.monotonic()
            else:  # The final status of a deleted pod may not say why a container restarted.
                statuses = [one for key in ("initContainerStatuses", "containerStatuses") for one in manifest["status"].get(key, [])]
                pod.restarts = sum(one["restartCount"] for one in statuses)
            pod.gone = event["type"] == "DELETED"
            self.ready_members.append(sum(member.ready for member in self.of("zookeeper")))

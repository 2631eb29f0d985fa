"""The pods of one namespace, and a test client that counts the events that it has written to them."""
from __future__ import annotations

import contextlib
import json
import pathlib
import re
import time
from collections.abc import Callable
from typing import Any

from image_store import Store

from harness.cluster import Cluster
from harness.outcomes import Failed, require, wait_until
from harness.pod_history import Pod, PodHistory


class Stack:
    def __init__(self, cluster: Cluster, namespace: str, name: str = "pravega") -> None:
        self.cluster = cluster
        self.nodes = cluster.nodes  # The nodes that run the pods. Cases may stop all but the first one, which runs the clients.
        self.written = 0
        self.variables: dict[str, str] = {}  # The environment of the clients.
        self.trusts = ""  # Clients use TLS if this is the name of a Secret with the key ca.crt.
        self.outside = ""  # The address of the controllers, if clients run outside the Kubernetes cluster.
        self._clients = 0
        self._known_restarts: dict[str, int] = {}
        self._watch(namespace, name)

    def _watch(self, namespace: str, name: str) -> None:
        self.namespace, self.name, self.controller = namespace, name, f"{name}-pravega-controller"
        self.history = PodHistory(self.cluster, namespace)

    # Objects

    def kubectl(self, *words: object, text: str | None = None) -> str:
        return self.cluster.kubectl("-n", self.namespace, *words, text=text)

    def get(self, *words: object) -> Any:
        return self.cluster.get("-n", self.namespace, *words)

    def apply(self, *objects: Any, force: bool = False) -> None:
        self.kubectl("apply", "--server-side", f"--force-conflicts={force}", "-f", "-",
                     text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def uids(self, kinds: str, part: str = "") -> set[str]:
        """Returns the UIDs of the objects with the part in their name, without test clients and the pods of Jobs."""
        found = self.get(kinds, "-l", "app!=test-client,!job-name")["items"]
        return {one["metadata"]["uid"] for one in found if part in one["metadata"]["name"]}

    def has_none(self, kinds: str, part: str = "") -> None:
        """Fails if an object of these kinds has the part in its name."""
        left = [name for name in self.kubectl("get", kinds, "-o", "name").split() if part in name]
        require(not left, f"these objects remain: {' '.join(left)}")

    def volume_directory(self, claim: str) -> pathlib.Path:
        return self.cluster.state / "volumes" / str(self.get("pvc", claim)["metadata"]["uid"])

    # Pods

    def pods(self) -> list[Any]:
        return list(self.get("pods", "-l", "app!=test-client")["items"])

    def log(self, pod: str, *flags: str) -> str:
        """The result is empty while the container does not run."""
        try:
            return self.kubectl("logs", pod, *flags)
        except Failed:
            return ""

    def zookeeper_cli(self, pod: str, *words: str) -> str:
        return self.kubectl("exec", pod, "--", "zkCli.sh", "-waitforconnection", *words)

    def processes(self, pod: str) -> list[str]:
        """Returns the IDs of the pod's JVMs inside the cluster. The first one is the server, and later ones belong to probes and hooks."""
        uids = [one.uid for one in self.history.all() if one.name == pod and not one.gone]
        script = 'for p in $(ps -C java -o pid= --sort=start_time); do ! grep -qs "pod$0" /proc/$p/cgroup || echo $p; done'
        return [process for uid in uids for process in self.cluster.inside("sh", "-c", script, uid).split()]

    def signal(self, name: str, process: str) -> None:
        """A process inside a container cannot stop or kill its PID 1, so the signal comes from outside."""
        self.cluster.inside("sh", "-c", f"kill -{name} {process} || [ ! -d /proc/{process} ]")

    def forget_restarts(self) -> None:
        self._known_restarts = {pod.uid: pod.restarts for pod in self.history.all()}

    def restarts_of(self, pod: Pod) -> int:
        """Counts the container restarts since the installation or the start of the case."""
        return pod.restarts - self._known_restarts.get(pod.uid, 0)

    def restarted(self) -> dict[str, int]:
        """Returns the restarts of each server that has any, including pods that are deleted by now."""
        return {pod.name: self.restarts_of(pod) for pod in self.history.all() if pod.is_server and self.restarts_of(pod)}

    def nothing_restarted(self) -> None:
        require(not (restarted := self.restarted()), f"containers restarted: {restarted}")

    def unready(self) -> str:
        """Lists the workloads that lack current pods, and the pods that are neither ready nor complete."""
        left = []
        for one in self.get("statefulsets,deployments,pods", "-l", "app!=test-client")["items"]:
            meta, status = one["metadata"], one["status"]
            if one["kind"] != "Pod":
                if status.get("observedGeneration") != meta["generation"] or status.get("updatedReplicas", 0) != one["spec"]["replicas"]:
                    left.append(f"{meta['name']}: not yet {one['spec']['replicas']} pods of this revision")
            elif status["phase"] != "Succeeded":
                conditions = status.get("conditions", [])
                if ("Ready", "True") not in [(it["type"], it["status"]) for it in conditions] or "deletionTimestamp" in meta:
                    states = [[it["restartCount"], it["state"]] for it in status.get("containerStatuses", [])]
                    left.append(f"{meta['name']}: {json.dumps(states or conditions)}")
        return "\n".join(left)

    def wait(self, limit: float = 300) -> None:
        try:
            wait_until("all pods are ready", limit, self.unready)
        except Failed as failure:
            names = [name for name in (pod["metadata"]["name"] for pod in self.pods()) if f"{name}:" in str(failure)]
            said = [f"{name}: {line[:300]}" for name in names for line in [text for text in self.log(name).splitlines() if "ERROR" in text][-3:]]
            raise Failed("\n".join([str(failure), *said])) from None

    def await_installation(self) -> None:
        """With Pravega's image, a new bookie exits with code 0 if another one has just created the metadata. Nothing else may restart."""
        def lost_race(pod: Pod) -> bool:
            return "pravega/bookkeeper" in pod.container["image"] and (pod.restarts, pod.exit_code) == (1, 0)

        self.wait(600)
        crashed = [pod.name for pod in self.history.all() if pod.is_server and self.restarts_of(pod) and not lost_race(pod)]
        require(not crashed, f"these pods restarted during the installation: {crashed}")
        self.forget_restarts()

    def keeps_out(self, pod: str, address: str) -> None:
        """Fails if the pod can connect to HOST/PORT."""
        host, port = address.split("/")
        connect = f"import socket; socket.create_connection((b'{host}', {port}), 5)"
        said = self.kubectl("exec", pod, "--", "sh", "-c", f'getent hosts {host} && (python3 -c "{connect}" 2>&1 | grep -Eq "timed out|refused" && echo out || true)')
        if not said.endswith("out\n"):
            raise Failed(f"{pod} reaches {address}")

    # The test client

    def start_client(self, *steps: str, limit: int = 400, cpu: str = "0") -> str:
        """Starts the test client in a pod on the first node, which no case stops."""
        self._clients += 1
        name = f"client-{self._clients}"
        script = 'exec java -XX:TieredStopAtLevel=1 -Xverify:none -Xmx256m -cp "/opt/classes:$(cat /opt/classpath)" Client "$@"'
        variables = {"CONTROLLER_URI": f"{'tls' if self.trusts else 'tcp'}://{self.controller}:9090", **self.variables}
        if self.trusts:
            variables["CLIENT_TRUST"] = "/trust/ca.crt"
        container = {"name": "client", "image": "test/client:1", "command": ["bash", "-c", script, "client", str(limit), *steps],
                     "env": [{"name": key, "value": value} for key, value in variables.items()], "resources": {"requests": {"cpu": cpu}},
                     "volumeMounts": [{"name": "trust", "mountPath": "/trust"}]}
        volume = {"name": "trust", "secret": {"secretName": self.trusts or "none", "optional": True}}
        pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": "test-client"}},
               "spec": {"restartPolicy": "Never", "nodeName": self.nodes[0], "containers": [container], "volumes": [volume]}}
        self.kubectl("create", "-f", "-", text=json.dumps(pod))
        return name

    def finish_client(self, name: str, limit: float = 450) -> None:
        def phase() -> str:
            return str(self.get("pod", name)["status"]["phase"])

        wait_until(f"{name} ends", limit, lambda: "" if phase() in ("Succeeded", "Failed") else "it runs")
        said = self.kubectl("logs", name)
        if phase() == "Failed":
            raise Failed(f"{name}: " + "\n".join(line for line in said.splitlines() if line.startswith("client:")) + said[-1500:])

    def client(self, *steps: str) -> None:
        if self.outside:
            store = Store(print)
            paths = f"{store.classes}/client:{store.classpath('client')}"
            self.cluster.inside("env", f"CONTROLLER_URI=tcp://{self.outside}", "java", "-XX:TieredStopAtLevel=1", "-Xmx256m", "-cp", paths, "Client", 240, *steps)
            return
        self.finish_client(self.start_client(*steps))

    def serves(self, count: int = 1000) -> None:
        """Writes more events and reads all that were ever acknowledged."""
        steps = [f"write:{self.written}:{count}", f"read:{self.written + count}"]
        self.client(*([] if self.written else ["create"]), *steps)
        self.written += count

    def recovers(self) -> None:
        """A new segment store has an empty cache, so it reads the events from the bookies and from long-term storage."""
        self.kubectl("delete", "pod", "-l", "component=pravega-segmentstore")
        self.wait()
        self.serves()

    def survives(self, loss: Callable[[], object]) -> None:
        """Causes a fault or a change while a client writes, and then reads every acknowledged event."""
        writer = self.start_client(f"write:{self.written}:100000:20", limit=3600)
        wait_until("a client writes", 120, lambda: "" if "acknowledged" in self.log(writer) else "not yet")
        loss()
        time.sleep(10)
        with contextlib.suppress(Failed):  # A writer that has failed reports the reason.
            self.kubectl("exec", writer, "--", "touch", "/tmp/enough")
        self.finish_client(writer)
        (count,) = re.findall(r"all (\d+) acknowledged", self.log(writer))
        self.written += int(count)
        self.client(f"read:{self.written}")

"""Runs the rendered pods of a controller and a segment store as plain processes, with ZooKeeper and a bookie in a private network."""
from __future__ import annotations

import base64
import json
import os
import pathlib
import re
import shutil
import signal
import subprocess
from typing import Any

from image_store import java_11

from harness.agent_servers import JVM, Servers
from harness.cluster import JAVA, ROOT
from harness.outcomes import wait_until

Object = dict[str, Any]
WORKLOADS = {"controller": "Deployment", "segmentstore": "StatefulSet"}
BOOKIE = "io.pravega.segmentstore.storage.impl.bookkeeper.BookKeeperServiceRunner"
HOSTS = "pravega-pravega-controller pravega-pravega-controller.streams.svc"


def render(pravegagen: pathlib.Path, version: str, authentication: Object, options: dict[str, str]) -> list[Object]:
    quorums = {f"bookkeeper.{name}.size": "1" for name in ("ensemble", "write.quorum", "ack.quorum")}
    listener = {"pravegaservice.service.listener.host.nameOrIp": "localhost"}
    containers = {"pravegaservice.container.count": "1", "controller.container.count": "1"}
    spec = {"version": version, "zookeeperUri": "localhost:2181", "bookkeeperUri": "localhost:3181", "authentication": authentication,
            "pravega": {"controllerReplicas": 1, "segmentStoreReplicas": 1, "options": quorums | listener | containers | options,
                        "segmentStoreResources": {"requests": {"cpu": "1", "memory": "2Gi"}, "limits": {"memory": "2Gi"}}}}
    cluster = {"apiVersion": "pravega.pravega.io/v1beta1", "kind": "PravegaCluster", "metadata": {"name": "pravega", "namespace": "streams"}, "spec": spec}
    done = subprocess.run([pravegagen, "render", "-o", "json", "-"], input=json.dumps(cluster), capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    rendered: list[Object] = json.loads(done.stdout)
    return rendered


class Pod:
    """The volumes of a pod and the files of its image are in a directory, whose name is added to each of their paths."""

    def __init__(self, root: pathlib.Path, spec: Object, objects: list[Object], secrets: dict[str, dict[str, str]]) -> None:
        self.root, self.spec, self.secrets = root, spec, secrets
        self.config_maps = {one["metadata"]["name"]: one for one in objects if one["kind"] == "ConfigMap"}
        self.containers = [*spec["initContainers"], *spec["containers"]]
        self.mounts = {mount["mountPath"]: mount["name"] for container in self.containers for mount in container["volumeMounts"]}

    def local(self, text: str) -> str:
        return re.sub("|".join(map(re.escape, [*self.mounts, "/opt/pravega"])), lambda path: f"{self.root}{path[0]}", text)

    def install(self, classpath: str, plugins: list[pathlib.Path]) -> None:
        image = self.root / "opt/pravega"
        shutil.copytree(ROOT / "packaging/images/pravega", image)
        for script in (*image.glob("bin/*"), *image.glob("scripts/*")):
            script.write_text(self.local(script.read_text()))
        (image / "conf/classpath").write_text(":".join([classpath, *map(str, plugins)]))
        (image / "lib").mkdir()
        for number, jar in enumerate(classpath.split(":")):
            (image / f"lib/{number}.jar").symlink_to(jar)
        volumes = {volume["name"]: volume for volume in self.spec["volumes"]}
        for path, name in self.mounts.items():
            directory = pathlib.Path(self.local(path))
            directory.mkdir(parents=True, exist_ok=True)
            for source in volumes[name].get("projected", {}).get("sources", [volumes[name]]):
                for file, content in self._files(source).items():
                    (directory / file).parent.mkdir(parents=True, exist_ok=True)
                    (directory / file).write_bytes(content)

    def _files(self, source: Object) -> dict[str, bytes]:
        if reference := source.get("configMap"):
            found = self.config_maps[reference["name"]]
            keys = {key: base64.b64decode(value) for key, value in found.get("binaryData", {}).items()}
            keys |= {key: value.encode() for key, value in found.get("data", {}).items()}
        elif reference := source.get("secret"):
            keys = {key: value.encode() for key, value in self.secrets[reference.get("secretName") or reference["name"]].items()}
        else:
            return {}
        return {item["path"]: keys[item["key"]] for item in reference["items"] if item["key"] in keys} if "items" in reference else keys

    def command(self, container: Object) -> list[str]:
        variables = {"PATH": f"{java_11()}/bin:{os.environ['PATH']}"}
        for source in container.get("envFrom", []):
            variables |= self.config_maps[source["configMapRef"]["name"]]["data"]
        for variable in container.get("env", []):
            source = variable.get("valueFrom", {})
            if reference := source.get("secretKeyRef"):
                value = self.secrets[reference["name"]].get(reference["key"], "")
            elif source:
                value = {"metadata.namespace": "streams", "metadata.name": self.root.name}[source["fieldRef"]["fieldPath"]]
            else:
                value = re.sub(r"\$\((\w+)\)", lambda name: variables.get(name[1], name[0]), variable["value"])
            variables[variable["name"]] = value
        variables.pop("WAIT_FOR", None)  # That script needs BusyBox.
        variables["JAVA_TOOL_OPTIONS"] = (f"-XX:TieredStopAtLevel=1 -XX:-UseContainerSupport -Dlog.level=WARN -Dpravegagen.volumes={self.root}/etc "
                                          f"-Djdk.net.hosts.file={self.root.parent}/hosts")
        words = [*container.get("command", ["/opt/pravega/scripts/entrypoint.sh"]), *container.get("args", [])]
        return ["env", "-i", *map(self.local, [*(f"{name}={value}" for name, value in variables.items()), *words])]


class Pravega(Servers):
    """The profile selects the class path of the servers. Clients always have the newest one."""

    def __init__(self, directory: pathlib.Path, pravegagen: pathlib.Path, cleanup: Any, profile: str, secrets: dict[str, dict[str, str]]) -> None:
        super().__init__(directory, pravegagen, cleanup)
        self.profile, self.secrets = profile, secrets
        self._running: dict[str, subprocess.Popen[bytes]] = {}
        (directory / "hosts").write_text(f"127.0.0.1 localhost {os.uname().nodename} {HOSTS}\n")
        self._serve("127.0.0.1:3181", *self.java(), "-DbasePort=3181", "-DbookieCount=1", "-DzkPort=2181", f"-Djava.io.tmpdir={directory}",
                    "-DzkLedgersPath=/pravega/pravega/bookkeeper/ledgers", "-cp", self.store.classpath("pravega"), BOOKIE)

    def java(self) -> list[str]:
        return [f"{java_11()}/bin/java", *JVM[1:], f"-Dlogback.configurationFile={self.directory}/logback.xml",
                f"-Djdk.net.hosts.file={self.directory}/hosts"]

    def client(self, name: str) -> list[str]:
        """Returns the command that runs a program of harness/java."""
        classes = self.store.compiled(JAVA / f"{name}.java", "pravega")
        return [*self.inside, *self.java(), "-cp", f"{classes}:{self.store.classpath('pravega')}", name]

    def replace(self, server: str, objects: list[Object], plugins: list[pathlib.Path]) -> None:
        """Starts the pod of a server, after the previous one has stopped. Only long-term storage remains."""
        root = self.directory / server
        if previous := self._running.get(server):
            previous.terminate()
            previous.wait(120)
            for part in ("etc", "opt"):
                shutil.rmtree(root / part)
        (workload,) = (one for one in objects if one["kind"] == WORKLOADS[server])
        pod = Pod(root, workload["spec"]["template"]["spec"], objects, self.secrets)
        pod.install(self.store.classpath(self.profile), plugins)
        *init_containers, main = map(pod.command, pod.containers)
        with (self.directory / f"{server}.log").open("a") as log:
            for command in init_containers:
                subprocess.run(command, stdout=log, stderr=log, cwd=root, check=True)
            self._running[server] = self._cleanup.enter_context(subprocess.Popen([*self.inside, *main], stdout=log, stderr=log, cwd=root))
        self._cleanup.callback(self._running[server].send_signal, signal.SIGKILL)

    def await_ready(self) -> None:
        def problem() -> str:
            for server, process in self._running.items():
                assert process.poll() is None, (self.directory / f"{server}.log").read_text()[-3000:]
            probe = [*self.inside, "curl", "-s", "--noproxy", "*", "-m", "10", "http://localhost:10080/v1/health/readiness"]
            reply = subprocess.run(probe, capture_output=True, text=True, check=False).stdout
            return "" if reply == "true" else reply or "no reply"

        wait_until("the controller is ready", 180, problem)

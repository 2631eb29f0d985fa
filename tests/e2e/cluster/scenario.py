"""Scenarios are small installations that run side by side, each in its own namespace. A failed check does not stop a scenario."""
from __future__ import annotations

import concurrent.futures
import contextlib
import json
import os
import pathlib
import signal
import time
import traceback
from collections.abc import Callable, Iterable, Iterator, Mapping
from typing import Any

import manifest_checks
from capture import Traffic, capture
from certificates import PASSWORD, Authority, secret
from cluster import Cluster, Failed, Stack, Store, wait_until
from pod_history import Pod, PodHistory

SERVERS = ("controller", "segment-store", "bookie", "zookeeper")  # Each depends on those after it.
APACHE_BOOKIES = {"image": {"imageSpec": {"repository": "apache/bookkeeper", "pullPolicy": "IfNotPresent"}}, "version": "4.17.3"}


def resources(memory: str, cpu: str = "10m") -> dict[str, Any]:
    return {"requests": {"cpu": cpu, "memory": memory}, "limits": {"memory": memory}}


def official_zookeeper(tag: str = "3.9.6") -> dict[str, Any]:
    return {"image": {"repository": "zookeeper", "tag": tag}}


# The API version, kind, name and spec of each input document. The images are the defaults, those of the Pravega project.
DOCUMENTS: dict[str, tuple[str, str, str, dict[str, Any]]] = {
    "config": ("pravegagen.io/v1alpha1", "RenderConfig", "config", {"nodes": 1}),
    "zookeeper": ("zookeeper.pravega.io/v1beta1", "ZookeeperCluster", "zk", {"replicas": 1, "pod": {"resources": resources("512Mi", "50m")}}),
    "bookkeeper": ("bookkeeper.pravega.io/v1alpha1", "BookkeeperCluster", "bk", {
        "replicas": 3, "options": {"ledgerDirectories": "/bk/ledgers-0,/bk/ledgers-1"}, "resources": resources("896Mi"),
        "jvmOptions": {"memoryOpts": ["-Xmx256m", "-XX:MaxDirectMemorySize=256m"], "gcOpts": ["-XX:+UseSerialGC"]}}),
    "pravega": ("pravega.pravega.io/v1beta1", "PravegaCluster", "pv", {"pravega": {
        "controllerReplicas": 1, "controllerResources": resources("768Mi"),
        "segmentStoreReplicas": 1, "segmentStoreResources": resources("1408Mi"),
        "segmentStoreJVMOptions": ["-Xmx512m", "-XX:MaxDirectMemorySize=640m"],
        "options": {"bookkeeper.ensemble.size": "3", "bookkeeper.write.quorum.size": "3", "bookkeeper.ack.quorum.size": "2",
                    "pravegaservice.container.count": "2", "controller.container.count": "2"},
        "longtermStorage": {"filesystem": {"persistentVolumeClaimTemplate": {
            "storageClassName": "standard", "accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "10Gi"}}}}}}}),
}


def merged(value: Any, change: Any) -> Any:
    """Merges dictionaries, in which None removes a key. Any other value is replaced."""
    if not isinstance(value, dict) or not isinstance(change, dict):
        return change
    return {key: part for key, part in {**value, **{key: merged(value.get(key), part) for key, part in change.items()}}.items() if part is not None}


class Scenario(Stack):
    """One installation, its input, and the results of its checks."""

    def __init__(self, cluster: Cluster, pravegagen: pathlib.Path, name: str) -> None:
        super().__init__(cluster, name, "pv-pravega-controller")
        self.program = pravegagen
        self.directory = cluster.state / "scenarios" / name
        self.directory.mkdir(parents=True)
        self.specs: dict[str, Any] = {}
        self.objects: list[Any] = []
        self.failures: list[str] = []
        self.expects_failure = False
        self._began = time.monotonic()
        cluster.kubectl("create", "namespace", name)
        self.history = PodHistory(cluster, name)

    # Results

    def report(self, result: str, text: str) -> None:
        print(f"{result:5} {self.namespace}, {time.monotonic() - self._began:.0f} s: {text}\n", end="", flush=True)

    def check(self, what: str, problems: Iterable[str] = ()) -> None:
        if found := list(problems):
            self.failures.append("\n        ".join([what, *found[:10]]))
            self.report("found" if self.expects_failure else "FAIL", self.failures[-1])
        else:
            self.report("ok", what)

    def expect(self, what: str, actual: object, expected: object) -> None:
        self.check(what, [] if actual == expected else [f"expected {expected}, found {actual}"])

    @contextlib.contextmanager
    def step(self, what: str) -> Iterator[None]:
        """Reports a failure in the block and continues after it."""
        try:
            yield
        except Failed as failure:
            self.check(what, [str(failure)])
        else:
            self.check(what)

    # Input and manifests

    def configure(self, **changes: dict[str, Any]) -> None:
        """Changes the specs of DOCUMENTS. The input contains the RenderConfig and every document that was ever passed here."""
        for key, change in {"config": {}, **changes}.items():
            self.specs[key] = merged(self.specs.get(key, DOCUMENTS[key][3]), change)

    def pravegagen(self, *words: str) -> str:
        documents = [{"apiVersion": version, "kind": kind, "spec": self.specs[key], **({} if key == "config" else {"metadata": {"name": name}})}
                     for key, (version, kind, name, _) in DOCUMENTS.items() if key in self.specs]
        (self.directory / "input.yaml").write_text("\n---\n".join(map(json.dumps, documents)))
        return self.cluster.inside(self.program, *words, "-n", self.namespace, self.directory / "input.yaml")

    def planned(self, kind: str, suffix: str, *command: str) -> list[Any]:
        """Returns the manifests of one kind and name suffix, in the order in which the stages of `plan` or `teardown` apply them."""
        stages = json.loads(self.pravegagen(*command, "-o", "json"))["stages"]
        return [one for stage in stages for action in stage["actions"] for one in action.get("manifests", [])
                if one["kind"] == kind and one["metadata"]["name"].endswith(suffix)]

    def render(self, **changes: dict[str, Any]) -> None:
        self.configure(**changes)
        self.objects = json.loads(self.pravegagen("render", "-o", "json"))
        self.check_manifests()

    def check_manifests(self) -> None:
        self.check("every Service leads to pods and ports, and the servers know every setting",
                   manifest_checks.broken_services(self.objects) + manifest_checks.unknown_settings(self.objects, Store(print).known()))

    def apply(self, *objects: Any) -> None:
        """Takes over the fields that `kubectl scale` has changed."""
        self.kubectl("apply", "--server-side", "--force-conflicts", "-f", "-",
                     text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def roll_out(self, what: str = "all pods are ready", **changes: dict[str, Any]) -> None:
        self.render(**changes)
        self.apply(*self.objects)
        self.wait(600)
        self.check(what)

    def issue_certificate(self, name: str, *services: str) -> str:
        """Creates or replaces a Secret with key stores from a new CA. Returns the serial number of the certificate."""
        domain = f"{self.namespace}.svc.{self.cluster.domain}"
        hosts = [*services, *(f"*.{service}.{domain}" for service in services),
                 *(f"{service}.{suffix}" for service in services for suffix in (self.namespace, f"{self.namespace}.svc", domain))]
        authority = Authority(self.directory / f"{name}-{time.monotonic_ns()}")
        files = authority.issue(name, hosts)
        self.apply(secret(name, {"keystore.jks": files["keystore.jks"], "truststore.jks": files["truststore.jks"], "password": PASSWORD}))
        return authority.last_serial()

    # Pods

    def unready(self) -> str:
        """Asks the API server only when the watch shows no unready server. Fails early if a server keeps crashing."""
        waiting = [pod for pod in self.history.of(*SERVERS) if not pod.ready]
        if crashing := [f"{pod.name}: keeps crashing\n{pod.log()[-1000:]}" for pod in waiting if pod.restarts >= 3]:
            raise Failed("\n".join(crashing))
        return "\n".join(f"{pod.name}: {json.dumps(pod.status['state'])}" for pod in waiting) or super().unready()

    def stop(self, *components: str) -> list[Pod]:
        """Deletes all pods of one component at once, then those of the next. They stay away until the next rollout."""
        stopped = []
        for component in components:
            pods = self.history.of(component)
            selector = f"app.kubernetes.io/component={component}"
            self.kubectl("scale", "statefulsets,deployments", "-l", selector, "--replicas=0")
            self.kubectl("delete", "pods", "-l", selector, "--ignore-not-found", "--wait=false")
            self.wait_for_deletion(pods)
            stopped += pods
        return stopped

    @staticmethod
    def wait_for_deletion(pods: list[Pod]) -> None:
        wait_until("the pods are deleted", 400, lambda: " ".join(pod.name for pod in pods if not pod.gone))

    def crash(self, statefulset: str, replicas: int) -> None:
        """Kills the servers from that ordinal on with SIGKILL, and scales the StatefulSet down so that they stay away."""
        pods = [pod for pod in self.history.of(*SERVERS)
                if pod.name.startswith(f"{statefulset}-") and int(pod.labels["apps.kubernetes.io/pod-index"]) >= replicas]
        processes = [process for pod in pods for process in pod.processes()]
        if not processes:
            raise Failed(f"{statefulset} has no process to kill")
        for process in processes:
            with contextlib.suppress(ProcessLookupError):
                os.kill(process, signal.SIGKILL)
        self.kubectl("scale", f"statefulset/{statefulset}", f"--replicas={replicas}")
        self.kubectl("delete", "pod", *(pod.name for pod in pods), "--ignore-not-found", "--grace-period=1")

    def start_job(self, job: Any) -> str:
        name = str(job["metadata"]["name"])
        self.delete_job(name)
        self.apply(job)
        return name

    def delete_job(self, name: str) -> None:
        self.kubectl("delete", "job", name, "--cascade=foreground", "--ignore-not-found")

    def job_pods(self, name: str) -> list[Pod]:
        return [pod for pod in self.history.all() if not pod.gone and pod.labels.get("job-name") == name]

    def wait_for_job(self, name: str) -> None:
        self.kubectl("wait", "--for=condition=complete", f"job/{name}", "--timeout=5m")

    def zookeeper(self, *command: str) -> str:
        """Runs zkCli.sh against the client Service, and returns its output even if the command fails."""
        return self.kubectl("exec", "zk-0", "--", "sh", "-c", 'zkCli.sh -waitforconnection -server zk-client:2181 "$@" 2>&1 || true', "sh", *command)

    def capture(self, port: int, text: str) -> contextlib.AbstractContextManager[Traffic]:
        return capture(self.cluster, port, text, lambda: {pod.address for pod in self.history.all()})


def run_one(cluster: Cluster, pravegagen: pathlib.Path, name: str, function: Callable[[Scenario], object]) -> list[str]:
    scenario = Scenario(cluster, pravegagen, name)
    try:
        function(scenario)
    except Failed as failure:
        scenario.check("the scenario cannot continue", [str(failure)])
    except (LookupError, OSError, ValueError):  # A server's unexpected answer must not end the other scenarios.
        scenario.check("the scenario cannot continue", [traceback.format_exc()])
    scenario.report("FAIL" if scenario.failures else "ok", "the scenario has ended")
    scenario.kubectl("delete", "statefulsets,deployments,jobs", "--all", "--wait=false")
    scenario.kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false")
    return scenario.failures


def side_by_side(scenarios: Mapping[str, Callable[[Scenario], object]], at_once: int) -> Callable[[Cluster, pathlib.Path], None]:
    """Returns a case that starts the scenarios in order. The environment variable SCENARIOS, a list of names with commas, selects some."""
    def case(cluster: Cluster, pravegagen: pathlib.Path) -> None:
        names = os.environ["SCENARIOS"].split(",") if os.environ.get("SCENARIOS") else list(scenarios)
        if unknown := set(names) - set(scenarios):
            raise Failed(f"SCENARIOS: unknown: {', '.join(sorted(unknown))}; this case has {', '.join(scenarios)}")
        with concurrent.futures.ThreadPoolExecutor(at_once) as pool:
            failures = list(pool.map(lambda name: run_one(cluster, pravegagen, name, scenarios[name]), names))
        if failed := [name for name, found in zip(names, failures) if found]:
            raise Failed(f"{len(failed)} of {len(names)} scenarios failed: {', '.join(failed)}")

    return case

"""The deployment of availability.yaml with two clients, the faults that can hit it, and the measurement of what the clients see."""
from __future__ import annotations

import contextlib
import itertools
import os
import pathlib
import shutil
import statistics
import time
from collections.abc import Callable, Iterator

import gallery
import yaml
from cluster import HERE, Cluster, Failed, Stack, timed, wait_until
from load import Client, summary
from manual_client import block
from moves import Owner
from prometheus import Object

RUNS = int(os.environ.get("RUNS", "3"))
CALM_SECONDS = 15
ZOOKEEPER, BOOKIE, STORE, CONTROLLER = "zookeeper", "bookkeeper-bookie", "pravega-pravega-segment-store", "pravega-pravega-controller"
AUTO_RECOVERY = "bookkeeper-autorecovery"
# Each client writes 40 events of 1 KiB per second.
WRITES = {"only": "verify", "mebibytes": 1 << 20, "event_bytes": 1024, "bytes_per_second": 40 << 10, "segments": 16, "stall": 400}


class Bench(Owner):
    """The first node runs only the clients: one with Pravega's default retries, and one that is set up as the manual recommends."""

    def __init__(self, cluster: Cluster, pravegagen: pathlib.Path, settings: dict[str, object]) -> None:
        super().__init__(cluster, pravegagen, settings)
        self.cluster = cluster
        self.stack = Stack(cluster, gallery.NAMESPACE, CONTROLLER)
        self.around = gallery.Surroundings(cluster, self.stack, self.typist.folder, pravegagen)
        self.clients: dict[str, Client] = {}
        shutil.copy(HERE / "availability.yaml", self.typist.folder / self.input)
        self.typist.types(f"kubectl cordon node-1\nkubectl create namespace {gallery.NAMESPACE}\n"
                          f"kubectl config set-context --current --namespace={gallery.NAMESPACE}\n")

    def install(self) -> None:
        with timed("installed"):
            self.typist.types(f"{self.command('render')} | kubectl apply --server-side -f -\n")
            self.stack.wait(600)

    @contextlib.contextmanager
    def serving(self) -> Iterator[None]:
        """Installs the deployment and starts the clients. At the end, they must have read every event that was acknowledged."""
        self.install()
        self.start_clients()
        yield
        for name, client in self.clients.items():
            print(f"      {name}: {client.stop()['sample']['verified']} events were written and verified", flush=True)

    def start_clients(self) -> None:
        self.stack.outside = self.around.outside()
        pod = {"nodeName": "node-1"}
        recommended = yaml.safe_load(block("maintenance.md", "yaml", "sysctls"))["spec"]
        self.clients = {"default": Client(self.stack, pod=pod, default_retries="true", **WRITES),
                        "manual": Client(self.stack, pod={**pod, **recommended}, **WRITES)}
        self.settle()

    def samples(self, client: Client, since: float) -> list[Object]:
        history = client.history(int(time.time() - since) + 200)
        if history and history[-1]["state"] != "running":
            raise Failed(f"{client.name}: {summary(history[-1])}")
        return [report["sample"] for report in history if report["sample"]["time"] >= since]

    def settle(self) -> None:
        """Waits until all pods are ready, and until both clients have written and read without a pause for a while."""
        def lagging() -> str:
            for name, client in self.clients.items():
                last = self.samples(client, max(ready, time.time() - CALM_SECONDS))
                if len(last) < CALM_SECONDS - 2 or any(new["wait"] > 2 or new["written"] - new["verified"] > 200 or new["written"] == old["written"]
                                                       for old, new in itertools.pairwise(last)):
                    return f"{name}: {last}"
            return ""

        self.stack.wait(600)
        ready = time.time()
        wait_until("the clients keep up", 400, lagging)

    def starts(self) -> dict[str, object]:
        return {pod["metadata"]["name"]: (pod["metadata"]["uid"], [one["restartCount"] for one in pod["status"].get("containerStatuses", [])])
                for pod in self.stack.pods() if "job-name" not in pod["metadata"]["labels"]}

    def trial(self, name: str, fault: Callable[[], list[str]]) -> dict[str, float]:
        """Returns the longest wait of each client. The fault returns the prefixes of the pods that it hits; no other pod may restart."""
        before, began = self.starts(), time.time()
        hit = tuple(fault())
        self.settle()
        after = self.starts()
        if others := [pod for pod, start in before.items() if after.get(pod) != start and not pod.startswith(hit)]:
            raise Failed(f"{name}: the fault did not hit these pods, but they restarted: {others}")
        waits, texts = {}, []
        for kind, client in self.clients.items():
            samples = self.samples(client, began)
            waits[kind] = max(sample["wait"] for sample in samples)
            stalled = sum(new["written"] == old["written"] for old, new in itertools.pairwise(samples))
            texts.append(f"{kind} {waits[kind]} s (stalled for {stalled} s)")
        print(f"      {name}, {time.time() - began:.0f} s: {', '.join(texts)}", flush=True)
        return waits

    def measure(self, name: str, fault: Callable[[Bench, int], list[str]], runs: int = RUNS) -> None:
        """The fault gets the number of the run, so that it can hit another pod each time."""
        results = [self.trial(name, lambda run=run: fault(self, run)) for run in range(runs)]
        for kind in self.clients:
            waits = [result[kind] for result in results]
            print(f"      {name}, {kind} client: median {statistics.median(waits):.1f} s ({min(waits)} to {max(waits)})", flush=True)

    def processes(self, pod: str) -> list[str]:
        """Returns the IDs of the pod's JVMs, the oldest first."""
        script = 'for p in $(ps -C java -o pid= --sort=start_time); do ! grep -qszxF "HOSTNAME=$0" /proc/$p/environ || echo $p; done'
        return self.cluster.inside("sh", "-c", script, pod).split()

    def signal(self, name: str, process: str) -> None:
        self.cluster.inside("sh", "-c", f"kill -{name} {process} || [ ! -d /proc/{process} ]")

    @contextlib.contextmanager
    def frozen(self, pod: str) -> Iterator[None]:
        server = self.processes(pod)[0]
        self.signal("STOP", server)
        yield
        self.signal("CONT", server)

    def await_restart(self, pod: str, cause: Callable[[], object]) -> None:
        before = self.starts()[pod]
        cause()
        wait_until(f"{pod} restarts", 300, lambda: "" if self.starts().get(pod, before) != before else "it has not restarted")

    def pods_by_node(self) -> dict[str, list[str]]:
        pods = [pod for pod in self.stack.pods() if pod["status"]["phase"] == "Running"]
        return {node: [pod["metadata"]["name"] for pod in pods if pod["spec"]["nodeName"] == node] for node in self.cluster.nodes[1:]}

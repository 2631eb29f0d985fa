"""The deployment of inputs/availability.yaml, and two clients that measure how long their writes pause."""
from __future__ import annotations

import contextlib
import itertools
import shutil
import time
from collections.abc import Callable, Iterator
from typing import Any

import yaml

from harness.cluster import INPUTS, Object
from harness.deployment import Deployment
from harness.load import Client, summary
from harness.manual import block
from harness.outcomes import Failed, report, timed, wait_until
from harness.settings import Settings

CALM_SECONDS = 15
# Each client writes 40 events of 1 KiB per second.
WRITES: dict[str, Any] = {"only": "verify", "mebibytes": 1 << 20, "event_bytes": 1024, "bytes_per_second": 40 << 10, "segments": 16, "stall": 400}
ON_FIRST_NODE = {"nodeName": "node-1"}


def install_available(site: Deployment, settings: Settings | None = None, program: str = "pravegagen") -> None:
    """The first node runs only the clients."""
    shutil.copy(INPUTS / "availability.yaml", site.folder / "cluster.yaml")
    site.kubectl("cordon", site.nodes[0])
    site.settings.update(settings or {})
    with timed("installed"):
        site.apply_manifests(program)
        site.await_installation()


def starts(site: Deployment) -> dict[str, object]:
    """Maps each server to a value that changes when its pod is replaced or a container restarts."""
    return {pod["metadata"]["name"]: (pod["metadata"]["uid"], [one["restartCount"] for one in pod["status"].get("containerStatuses", [])])
            for pod in site.pods() if "job-name" not in pod["metadata"]["labels"]}


class Writers:
    """One client has Pravega's default retries, and the other is set up as the manual recommends."""

    def __init__(self, site: Deployment) -> None:
        self._site = site
        recommended = yaml.safe_load(block("maintenance.md", "yaml", "sysctls"))["spec"]
        self.clients = {"default": Client(site, pod=ON_FIRST_NODE, default_retries="true", **WRITES),
                        "manual": Client(site, pod=ON_FIRST_NODE | recommended, **WRITES)}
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

        self._site.wait(600)
        ready = time.time()
        wait_until("the clients keep up", 400, lagging)

    def trial(self, name: str, fault: Callable[[], list[str]]) -> dict[str, float]:
        """Returns the longest wait of each client. The fault returns the prefixes of the pods that it hits; no other pod may restart."""
        before, began = starts(self._site), time.time()
        hit = tuple(fault())
        self.settle()
        after = starts(self._site)
        if others := [pod for pod, start in before.items() if after.get(pod) != start and not pod.startswith(hit)]:
            raise Failed(f"{name}: the fault did not hit these pods, but they restarted: {others}")
        waits, texts = {}, []
        for kind, client in self.clients.items():
            samples = self.samples(client, began)
            waits[kind] = max(sample["wait"] for sample in samples)
            stalled = sum(new["written"] == old["written"] for old, new in itertools.pairwise(samples))
            texts.append(f"{kind} {waits[kind]} s (stalled for {stalled} s)")
        report(f"{name}, {time.time() - began:.0f} s: {', '.join(texts)}")
        return waits


@contextlib.contextmanager
def writing(site: Deployment) -> Iterator[Writers]:
    """At the end of the block, both clients must have read every event that was acknowledged."""
    writers = Writers(site)
    yield writers
    for name, client in writers.clients.items():
        report(f"{name}: {client.stop()['sample']['verified']} events were written and verified")

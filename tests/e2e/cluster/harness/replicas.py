"""Samples the ledgers' metadata, to show when a replica is missing."""
from __future__ import annotations

import dataclasses
import functools
import itertools
import json
from collections.abc import Callable

from image_store import Store

from harness.cluster import JAVA
from harness.deployment import Deployment
from harness.outcomes import report, require, timed, wait_until
from harness.settings import LEDGERS


@dataclasses.dataclass
class Sample:
    seconds: float
    ensembles: list[set[str]]
    running: set[str]
    read_only: set[str]

    def lacks_replicas(self) -> bool:
        return any(ensemble - self.running for ensemble in self.ensembles)

    def lists(self, pod: str) -> bool:
        return any(bookie.startswith(f"{pod}-") for ensemble in self.ensembles for bookie in ensemble)

    def runs(self, pod: str) -> bool:
        return any(bookie.startswith(f"{pod}-") for bookie in self.running)


def duration(samples: list[Sample], holds: Callable[[Sample], bool]) -> float:
    return sum(after.seconds - sample.seconds for sample, after in itertools.pairwise(samples) if holds(sample))


class Sampler:
    """Runs ReplicaSampler.java in a pod."""

    def __init__(self, site: Deployment) -> None:
        self._site = site
        site.kubectl("create", "configmap", "sampler", f"--from-file={Store(print).compiled(JAVA / 'ReplicaSampler.java', 'bookkeeper')}")
        script = ('exec java -XX:TieredStopAtLevel=1 -Xverify:none -Xmx128m -cp "/sampler:$(cat /opt/classpath)" ReplicaSampler '
                  f"zk://zookeeper-client:2181{LEDGERS}")
        container = {"name": "sampler", "image": "pravega/bookkeeper:0.13.0", "command": ["bash", "-c", script],
                     "volumeMounts": [{"name": "sampler", "mountPath": "/sampler"}]}
        labels = {"app": "test-client", "app.kubernetes.io/component": "bookie-copies"}  # The NetworkPolicy admits the second label.
        site.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "sampler", "labels": labels},
                    "spec": {"nodeName": site.nodes[0], "containers": [container], "volumes": [{"name": "sampler", "configMap": {"name": "sampler"}}]}})
        wait_until("the sampler runs", 120, lambda: "" if self.samples() else site.log("sampler")[-2000:] or "no output")

    def samples(self) -> list[Sample]:
        lines = (json.loads(line) for line in self._site.log("sampler").splitlines() if line.startswith('{"millis"') and line.endswith("}"))
        return [Sample(line["millis"] / 1000, list(map(set, line["ensembles"])), {*line["writable"], *line["readOnly"]}, set(line["readOnly"]))
                for line in lines]

    def latest(self) -> Sample:
        return self.samples()[-1]

    def during(self, what: str, change: Callable[[], object]) -> list[Sample]:
        """Runs the change while a client writes, and returns the samples of that time."""
        start = len(self.samples()) - 1
        with timed(what):
            self._site.survives(change)
        samples = self.samples()[start:]
        gap = max(after.seconds - sample.seconds for sample, after in itertools.pairwise(samples))
        report(f"{len(samples)} samples, at most {gap:.1f} s apart; a replica was missing for "
               f"{duration(samples, Sample.lacks_replicas):.1f} s; {self._site.written} events read back")
        require(not samples[-1].lacks_replicas(), f"a replica is still missing: {samples[-1]}")
        return samples

    def busy_bookie(self) -> str:
        return min(self.latest().ensembles[0]).rsplit("-", 1)[0]

    def give_ledger(self, pod: str) -> None:
        """The first ledgers are on the bookies that started first. A test of an empty bookie would prove nothing."""
        for _ in range(5):
            if self.latest().lists(pod):
                return
            self._site.recovers()  # Each segment container creates a ledger when it starts.


@functools.cache
def sampler_of(site: Deployment) -> Sampler:
    """The first call starts the sampler."""
    return Sampler(site)

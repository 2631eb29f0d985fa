"""No alert fires during a first installation, normal operation and a rolling restart, and every dashboard query returns data.

The environment variable HEALTH_SECONDS sets the duration of normal operation (default: 1200).
"""
from __future__ import annotations

import json
import os
import pathlib
import subprocess
import time
from collections.abc import Iterable, Sequence

from cluster import HERE, Cluster, Failed, Stack, timed, wait_until
from moves import BK, CONFIG, PV, ZK
from prometheus import Object, Prometheus

INPUT = HERE.parents[2] / "golden/hardened/monitoring/input.yaml"
VOLUME_SIZE = "512m"
RATE_INTERVAL = "2m"  # Grafana's $__rate_interval for the default scrape interval of the Prometheus Operator
RECOVERY_DELAY = 700  # seconds; auto-recovery may react to a restarted bookie until lostBookieRecoveryDelay has passed


def memory(limit: str) -> Object:
    return {"limits": {"memory": limit}, "requests": {"memory": limit, "cpu": "100m"}}


def options(values: dict[str, object]) -> dict[str, object]:
    return {f'{PV}.pravega.options["{name}"]': str(value) for name, value in values.items()}


SETTINGS: dict[str, object] = {
    f"{CONFIG}.nodes": 1,
    f"{ZK}.pod.resources": memory("768Mi"),
    f"{BK}.resources": memory("1Gi"),
    f"{BK}.jvmOptions.memoryOpts": ["-Xmx384m", "-XX:MaxDirectMemorySize=256m"],
    f"{PV}.pravega.controllerResources": memory("1Gi"),
    f"{PV}.pravega.segmentStoreReplicas": 2,
    f"{PV}.pravega.segmentStoreResources": memory("1536Mi"),
    f"{PV}.pravega.segmentStoreJVMOptions": ["-Xmx512m", "-XX:MaxDirectMemorySize=512m"],
    **options({
        # Three different sizes, so that each has its own alert.
        "bookkeeper.ensemble.size": 3, "bookkeeper.write.quorum.size": 2, "bookkeeper.ack.quorum.size": 1,
        "pravegaservice.cache.size.max": 128 << 20,
        # A stream scales within a minute, and data reaches long-term storage within seconds.
        "autoScale.cooldown.time.seconds": 1, "autoScale.mute.time.seconds": 1, "writer.flush.threshold.milliseconds": 5000}),
}


def render(pravegagen: pathlib.Path, settings: dict[str, object], source: pathlib.Path = INPUT) -> list[Object]:
    flags = [f"--set={path}={json.dumps(value)}" for path, value in settings.items()]
    done = subprocess.run([pravegagen, "render", "-o", "json", *flags, source], check=False, capture_output=True, text=True)
    if done.returncode:
        raise Failed(done.stderr)
    return list(json.loads(done.stdout))


def claims_of(objects: list[Object]) -> list[Object]:
    """Returns the rendered PVCs, and the PVCs that the StatefulSets would create."""
    claims = [one for one in objects if one["kind"] == "PersistentVolumeClaim"]
    for one in objects:
        for template in one["spec"].get("volumeClaimTemplates", []) if one["kind"] == "StatefulSet" else []:
            names = (f"{template['metadata']['name']}-{one['metadata']['name']}-{ordinal}" for ordinal in range(one["spec"]["replicas"]))
            claims += [{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": name}, "spec": template["spec"]} for name in names]
    return claims


class Monitored(Stack):
    """A Pravega deployment on a single node, with Prometheus. A failed check is recorded, and the case continues."""

    def __init__(self, cluster: Cluster, objects: list[Object], extra_jobs: Sequence[Object] = ()) -> None:
        super().__init__(cluster, "streams", "pv-pravega-controller")
        self.objects = objects
        self.prometheus = Prometheus(cluster, objects, extra_jobs)
        self._failures: list[str] = []
        self._volumes: dict[str, pathlib.Path] = {}
        self._kubelet = int(cluster.inside("pgrep", "-x", "kubelet"))
        cluster.kubectl("create", "namespace", self.namespace)

    def on_node(self, *command: object) -> str:
        return self.cluster.inside("nsenter", "--target", self._kubelet, "--mount", *command)

    def install(self) -> None:
        """Mounts a size-limited file system on each volume before a pod uses it. No Prometheus Operator runs, so its kinds are not applied."""
        with timed("installed"):
            self.apply(*claims_of(self.objects))
            self.kubectl("wait", "pvc", "--all", "--for=jsonpath={.status.phase}=Bound", "--timeout=2m")
            for volume in self.cluster.get("pv")["items"]:
                path = self._volumes[volume["spec"]["claimRef"]["name"]] = volume["spec"]["local"]["path"]
                self.on_node("mount", "-t", "tmpfs", "-o", f"size={VOLUME_SIZE},mode=755", "tmpfs", path)
            self.apply(*(one for one in self.objects if not one["apiVersion"].startswith("monitoring.coreos.com/")))
            self.wait(600)
            self.serves(200)

    def fill(self, claim: str, percent: int) -> None:
        """Raises the usage of a volume to this percentage. Zero frees the space again."""
        filler = f"{self._volumes[claim]}/filler"
        if not percent:
            self.on_node("rm", "-f", filler)
            return
        size, used = map(int, self.on_node("df", "-B1", "--output=size,used", self._volumes[claim]).split()[2:])
        self.on_node("sh", "-c", 'touch "$0" && fallocate --offset "$(stat -c %s "$0")" --length "$1" "$0"', filler, size * percent // 100 - used)

    def check(self, what: str, problems: Iterable[str]) -> None:
        failures = [f"{what}: {problem}" for problem in problems]
        print("\n".join(f"FAIL  {failure}" for failure in failures) or f"ok    {what}", flush=True)
        self._failures += failures

    def check_silence(self, what: str, variant: str, since: float) -> None:
        pending = self.prometheus.history(f'max by (alertname) (ALERTS{{variant="{variant}",alertstate="pending"}})', since)
        for series in pending:
            times = [when - since for when, _ in series["values"]]
            print(f"      {series['metric']['alertname']} was pending between {times[0]:.0f} s and {times[-1]:.0f} s")
        self.check(f"no alert fires during {what}", sorted({name for name, _ in self.prometheus.fired(variant, since)}))

    def finish(self) -> None:
        if self._failures:
            raise Failed("\n".join([*self._failures, f"The Prometheus configuration and data are in {self.prometheus.directory}."]))


def operate(stack: Monitored, seconds: float) -> None:
    end = time.monotonic() + seconds
    with timed("a stream scales, and transactions are committed and aborted"):
        stack.client("scale", "transactions")
    while time.monotonic() < end:
        stack.serves(3000)
        time.sleep(max(0, min(600, end - time.monotonic())))


def restart(stack: Monitored) -> None:
    with timed("rolling restart of all components"):
        stack.kubectl("rollout", "restart", "statefulsets,deployments")
        stack.wait(900)
        stack.serves(200)


def check_dashboard(stack: Monitored) -> None:
    """Run this after a restart: segment stores read from the bookies only when they start."""
    (dashboard,) = [json.loads(text) for one in stack.objects if "grafana_dashboard" in one["metadata"].get("labels", {})
                    for text in one["data"].values()]
    queries = [(panel["title"], target["expr"].replace("$__rate_interval", RATE_INTERVAL))
               for panel in dashboard["panels"] for target in panel.get("targets", [])]

    def has_data(query: str) -> bool:
        return any(value != "NaN" for series in stack.prometheus.history(query, stack.prometheus.started) for _, value in series["values"])

    stack.check(f"all {len(queries)} dashboard queries return data", [f"{title}: {query}" for title, query in queries if not has_data(query)])


def health(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    stack = Monitored(cluster, render(pravegagen, SETTINGS))
    stack.install()
    operate(stack, float(os.environ.get("HEALTH_SECONDS", "1200")))
    stack.check_silence("the installation and normal operation", "rendered", stack.prometheus.started)
    since = time.time()
    restart(stack)
    time.sleep(RECOVERY_DELAY)
    check_dashboard(stack)
    wait_until("no alert is pending", 1800, lambda: " ".join(stack.prometheus.active("established")))
    stack.check_silence("a rolling restart", "established", since)
    stack.finish()


CASES = {"health": (health, 1)}

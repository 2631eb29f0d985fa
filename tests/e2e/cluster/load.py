"""Sustained writes on volumes that enforce their declared size."""
from __future__ import annotations

import contextlib
import itertools
import json
import pathlib
import subprocess
import time
from collections.abc import Callable, Sequence

from cluster import HERE, Cluster, Failed, K, Stack, Store, timed
from health import claims_of, options
from moves import BK, PV, TWO_COPIES, ZK, Owner
from prometheus import Object

MOST_USED_PERCENT = 80
OUTAGE_SECONDS = 120
PRAVEGA_BOOKIES = {f"{BK}.image.imageSpec.repository": "pravega/bookkeeper", f"{BK}.version": "0.13.0"}
NUMBERS = itertools.count()


def volume_sizes(**sizes: str) -> dict[str, object]:
    return {f"{BK}.storage.{name}VolumeClaimTemplate.resources.requests.storage": size for name, size in sizes.items()}


def containers(count: int) -> dict[str, object]:
    return options({"pravegaservice.container.count": count, "controller.container.count": count})


# The stream has four segments, so at least four of the containers are idle and keep entry logs in use.
SMALL_VOLUMES = {**volume_sizes(journal="768Mi", ledger="2Gi"), **containers(8), **options({"writer.flush.threshold.milliseconds": 5000})}


class Client:
    """Runs Load.java in a pod, or outside the cluster if the stack has an address for that.

    The keyword arguments are its system properties. `acknowledged` is the result of an earlier writer, and `pod` has more fields of the pod.
    """

    program = "Load"

    def __init__(self, stack: Stack, acknowledged: Sequence[int] = (), pod: Object | None = None, **properties: object) -> None:
        self.stack, self.name = stack, f"load-{next(NUMBERS)}"
        self.file = stack.cluster.state / self.name
        store = Store(print)
        classes = store.compiled(HERE / f"{self.program}.java", "client")
        controller = f"{'tls' if stack.trusts else 'tcp'}://{stack.outside or f'{stack.controller}:9090'}"
        properties = {"stream": self.name, "controller": controller, "org.slf4j.simpleLogger.defaultLogLevel": "error", **properties}
        # The optimizing compiler pays off only in a long run.
        level = 4 if properties.get("mebibytes", 0) > 2048 and "bytes_per_second" not in properties else 1
        words = [f"-XX:TieredStopAtLevel={level}", "-Xverify:none", "-XX:+UseSerialGC", "-Xmn256m", "-Xmx1g",
                 *(f"-D{key}={value}" for key, value in properties.items()), self.program, *map(str, acknowledged)]
        if stack.outside:
            with self.file.open("w") as log:  # The process ends with the cluster.
                subprocess.Popen([K, "--sh", "java", f"-Denough={self.file}.enough", "-cp", f"{classes}:{store.classpath('client')}", *words],
                                 stdout=log, stderr=log)
            return
        stack.kubectl("create", "configmap", self.name, f"--from-file={classes}")
        variables = {**stack.variables, **({"CA_FILE": "/trust/ca.crt"} if stack.trusts else {})}
        container = {"name": "load", "image": "test/client:1", "resources": {"requests": {"cpu": "100m"}},
                     "command": ["bash", "-c", 'exec java -cp "/classes:$(cat /opt/classpath)" "$@"', "load", *words],
                     "env": [{"name": name, "value": value} for name, value in variables.items()],
                     "volumeMounts": [{"name": name, "mountPath": f"/{name}"} for name in ("classes", "trust")]}
        volumes = [{"name": "classes", "configMap": {"name": self.name}},
                   {"name": "trust", "secret": {"secretName": stack.trusts or "none", "optional": True}}]
        stack.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": self.name, "labels": {"app": "test-client"}},
                     "spec": {**(pod or {}), "restartPolicy": "Never", "containers": [container], "volumes": volumes}})

    def history(self, lines: int) -> list[Object]:
        """Returns the progress reports in the last lines of the log. The client prints one report every second."""
        log = self.file.read_text() if self.stack.outside else self.stack.log(self.name, f"--tail={lines}")
        return [json.loads(line[6:]) for line in log.splitlines()[-lines:] if line.startswith("load: ") and line.endswith("]}")]

    def progress(self) -> Object:
        return (self.history(50) or [{}])[-1]

    def stop(self) -> Object:
        """Ends the writer, and returns the result when every acknowledged event is verified."""
        if self.stack.outside:
            self.file.with_suffix(".enough").touch()
        else:
            with contextlib.suppress(Failed):  # A client that has failed reports the reason.
                self.stack.kubectl("exec", self.name, "--", "touch", "/tmp/enough")
        return self.finish()

    def finish(self, observe: Callable[[Object], object] = lambda _: None, expected: str = "done") -> Object:
        """Calls `observe` every three seconds until the client ends, and returns its result."""
        previous, changed = None, time.monotonic()
        while (progress := self.progress()).get("state", "running") == "running":
            if progress != previous:
                previous, changed = progress, time.monotonic()
            if time.monotonic() - changed > 420:
                raise Failed(f"{self.name} reports no progress:\n{self.stack.log(self.name, '--tail=20')}")
            observe(progress)
            time.sleep(3)
        if progress["state"] != expected:
            raise Failed(f"{self.name}: {summary(progress)}")
        return progress


def summary(progress: Object) -> str:
    return ", ".join(f"{key} {value}" for key, value in progress.items() if key not in ("sample", "acknowledged"))


class Sized(Owner):
    """A deployment on one node whose PVCs have ext4 file systems of their declared size. A tmpfs would count as the pod's memory."""

    def install(self, renderer: str = "pravegagen", expandable: str = "") -> None:
        """The PVC `expandable` gets twice its size, and a file occupies one half. Resizing a mounted ext4 would need CAP_SYS_RESOURCE."""
        cluster = self.stack.cluster
        self.typist.types(f"{self.command('render -o json').replace('pravegagen', renderer, 1)} >objects.json\n")
        objects = json.loads((self.typist.folder / "objects.json").read_text())
        self.kubelet = int(cluster.inside("pgrep", "-x", "kubelet"))
        self.paths: dict[str, str] = {}
        self.peaks: dict[str, int] = {}
        with timed("installed"):
            self.stack.apply(*claims_of(objects))
            self.stack.kubectl("wait", "pvc", "--all", "--for=jsonpath={.status.phase}=Bound", "--timeout=3m")
            for volume in cluster.get("pv")["items"]:
                claim, size = volume["spec"]["claimRef"]["name"], volume["spec"]["capacity"]["storage"].rstrip("i")
                path = self.paths[claim] = volume["spec"]["local"]["path"]
                script = 'truncate -s "+$1" "$0.img"; mkfs.ext4 -q -m0 "$0.img"; mount -o loop,discard "$0.img" "$0"'
                if claim == expandable:
                    script = f'truncate -s "$1" "$0.img"; {script}; fallocate -l "$1" "$0/reserved"'
                self.on_node("sh", "-ec", script, path, size)
            self.stack.apply(*objects)
            self.stack.wait(600)

    def expand(self, claim: str) -> None:
        self.on_node("rm", f"{self.paths[claim]}/reserved")

    def on_node(self, *command: object) -> str:
        return self.stack.cluster.inside("nsenter", "--target", self.kubelet, "--mount", *command)

    def long_term_storage(self) -> str:
        (path,) = [path for claim, path in self.paths.items() if claim.startswith("pravega-")]
        return path

    def sample_volumes(self) -> None:
        for claim, used in zip(self.paths, self.on_node("df", "--output=pcent", *self.paths.values()).split()[1:], strict=True):
            kind = claim.split("-")[0]
            self.peaks[kind] = max(self.peaks.get(kind, 0), int(used.rstrip("%")))

    def run_load(self, during: Callable[[], object] = lambda: None, **properties: int) -> Object:
        """Every event must be verified, and no container may restart."""
        samples = itertools.count(1)

        def observe(progress: Object) -> None:
            self.sample_volumes()
            during()
            if next(samples) % 25 == 0:
                print(f"      {summary(progress)}; peak usage in percent: {self.peaks}", flush=True)

        try:
            result = Client(self.stack, **properties).finish(observe)
        finally:
            if self.stack.restarted():
                exits = [one["lastState"] for pod in self.stack.pods() for one in pod["status"].get("containerStatuses", [])]
                raise Failed(f"containers restarted: {self.stack.restarted()} {exits}; peak usage in percent: {self.peaks}")
        print(f"      {summary(result)}; peak usage in percent: {self.peaks}", flush=True)
        return result

    def sustains(self, mebibytes: int, rate: int, during: Callable[[], object] = lambda: None, **properties: int) -> None:
        self.run_load(during, mebibytes=mebibytes, rate=rate, **properties)
        if max(self.peaks.values()) > MOST_USED_PERCENT:
            raise Failed(f"a volume was more than {MOST_USED_PERCENT}% full")
        for pod in self.stack.kubectl("get", "pods", "-l", "component=bookie", "-o", "name").split():
            if "Transitioning Bookie to ReadOnly" in self.stack.kubectl("logs", pod):
                raise Failed(f"{pod} became read-only")


def small(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    owner = Sized(cluster, pravegagen, dict(SMALL_VOLUMES))
    owner.install()
    if "epoll" not in owner.stack.kubectl("exec", "pravega-pravega-segment-store-0", "--", "sh", "-c", "cat /proc/1/task/*/comm || true"):
        raise Failed("the segment store does not use epoll, unlike the one in Pravega's image")
    owner.sustains(2560, 20)


def laptop(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The JVMs use the optimizing compiler and see a node with 16 CPUs. Pravega's Java 11 does not see its limits under cgroup v2 either."""
    def environment(container: str, *flags: str) -> Object:
        variables = {"_JAVA_OPTIONS": " ".join(("-XX:TieredStopAtLevel=4", "-XX:ActiveProcessorCount=16", *flags)), "MALLOC_ARENA_MAX": "128"}
        return {"spec": {"containers": [{"name": container, "env": [{"name": name, "value": value} for name, value in variables.items()]}]}}

    whole_node = ("-XX:-UseContainerSupport", "-XX:+AlwaysActAsServerClassMachine")
    owner = Sized(cluster, pravegagen, {
        f"{ZK}.podTemplate": environment("zookeeper"), f"{BK}.podTemplate": environment("bookie"),
        f"{PV}.pravega.controllerPodTemplate": environment("pravega-controller", *whole_node),
        f"{PV}.pravega.segmentStorePodTemplate": environment("pravega-segmentstore", *whole_node)})
    owner.install()
    with owner.stack.peak_memory():
        owner.sustains(3 * 4096, 20)
        with timed("the segment store recovers its log"):
            owner.stack.recovers()


def defaults(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """One pod of each component with the default images, memory and volumes. The CPU requests fit into one node."""
    small_request = {"requests": {"cpu": "300m"}, "limits": {"cpu": "2"}}
    owner = Sized(cluster, pravegagen, {
        "RenderConfig.spec.nodes": 1, f"{ZK}.replicas": 1, f"{BK}.replicas": 1, f"{BK}.resources": small_request,
        f"{PV}.pravega": {"controllerReplicas": 1, "segmentStoreReplicas": 1, "segmentStoreResources": small_request},
        **dict.fromkeys(TWO_COPIES, "1")})
    owner.typist.types("sed -i -En '/^(---|apiVersion|kind|metadata)/p' cluster.yaml\n")
    owner.install()
    owner.sustains(3 * 10240, 20)


def replicated(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Three bookies with two ledger volumes each, on 29.5 GiB in all. Long-term storage blocks writes as an unreachable NFS server does."""
    owner = Sized(cluster, pravegagen, {
        **TWO_COPIES, **containers(4), **volume_sizes(journal="2Gi", ledger="2Gi", index="512Mi"), f"{BK}.replicas": 3,
        f"{BK}.options.ledgerDirectories": "/bk/ledgers0,/bk/ledgers1", f"{PV}.pravega.segmentStoreReplicas": 2,
        f"{PV}.pravega.longtermStorage.filesystem.persistentVolumeClaimTemplate.resources.requests.storage": "9Gi"})
    owner.install()
    start, frozen = time.monotonic() + 90, False

    def freeze(wanted: bool) -> None:
        nonlocal frozen
        if wanted != frozen:
            owner.on_node("fsfreeze", "--freeze" if wanted else "--unfreeze", owner.long_term_storage())
            print(f"      long-term storage is {'unavailable' if wanted else 'available'}", flush=True)
        frozen = wanted

    try:
        # Each bookie stores two thirds of the events.
        owner.sustains(3 * 2048 * 3 // 2, 15, lambda: freeze(0 <= time.monotonic() - start < OUTAGE_SECONDS), stall=2 * OUTAGE_SECONDS)
    finally:
        freeze(False)


def memory(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The laptop file has the lowest memory limits. The writer has no rate limit, and the reader starts 2 GiB behind."""
    owner = Sized(cluster, pravegagen, {})
    owner.install()
    owner.run_load(mebibytes=4096, lag=2048, event_bytes=1 << 20)
    owner.run_load(mebibytes=2560, lag=2048, event_bytes=100)


CASES = {"load": (small, 1), "load-laptop": (laptop, 1), "load-defaults": (defaults, 1), "load-replicated": (replicated, 1), "load-memory": (memory, 1)}

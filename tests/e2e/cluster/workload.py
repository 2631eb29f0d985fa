"""An application's workload on each type of long-term storage. Three clusters run side by side, which saturates two CPUs."""
from __future__ import annotations

import concurrent.futures
import contextlib
import json
import os
import pathlib
import re
import threading
import time
from collections.abc import Callable, Iterator

import gallery
from cluster import Cluster, Failed, timed, wait_until
from health import options
from load import Client, volume_sizes
from moves import PV, Owner
from recovery import released_command
from repairs import require

BOOKIE, STORE = "bookkeeper-bookie-0", "pravega-pravega-segment-store-0"
STORAGE = f"{PV}.pravega.longtermStorage"
STEPS = ("transactions", "scaling", "retention", "table", "deletion")
# A ledger volume of this size has entry logs of 32 MiB, and an idle bookie keeps at most two. The workload writes more than 160 MiB.
IDLE_MIB = 64
SETTINGS = {**volume_sizes(ledger="512Mi"),
            **options({"autoScale.cooldown.time.seconds": 1, "autoScale.mute.time.seconds": 1, "controller.retention.frequency.minutes": 1})}
LIST_LEDGERS = r"exec 3<>/dev/tcp/localhost/8080; printf 'GET /api/v1/ledger/list HTTP/1.0\r\n\r\n' >&3; sed '1,/^\r$/d' <&3"
STARTING = threading.Lock()


class Application(Client):
    program = "Workload"


class Site(Owner):
    """The laptop file in its own namespace, with one type of storage."""

    def __init__(self, cluster: Cluster, pravegagen: pathlib.Path, name: str, port: int) -> None:
        super().__init__(cluster, pravegagen, dict(SETTINGS), name)
        self.name = name
        self.around = gallery.Surroundings(cluster, self.stack, cluster.state / f"storage-{name}", pravegagen, port=port)
        self.around.folder.mkdir()
        self.unverified: dict[str, tuple[str, ...]] = {}

    def timed(self, what: str) -> contextlib.AbstractContextManager[None]:
        return timed(f"{self.name}: {what}")

    def install(self, prepare: Callable[[gallery.Surroundings], object], settings: dict[str, object], release: str = "") -> None:
        self.settings.update(settings)
        with STARTING:
            program = released_command(self, release) if release else "pravegagen"
            prepare(self.around)
            output = self.typist.types(f"{self.command('render').replace('pravegagen', program, 1)} 2>log | kubectl apply --server-side -f -\ncat log\n")
            require("PVG1601" not in output, f"an option is unknown:\n{output}")
            self.stack.kubectl("wait", f"statefulset/{BOOKIE[:-2]}", "--for=jsonpath={.status.readyReplicas}=1", "--timeout=5m")
        self.stack.wait(600)

    def run(self, scope: str, *steps: str) -> None:
        Application(self.stack, scope=scope, steps=",".join(steps)).finish()

    def write(self, scope: str, *steps: str) -> None:
        with self.timed(", ".join(steps)):
            self.run(scope, *steps)
        self.unverified[scope] = steps

    def ledgers(self) -> set[str]:
        return set(json.loads(self.stack.kubectl("exec", BOOKIE, "--", "bash", "-c", LIST_LEDGERS)))

    def ledger_mib(self) -> int:
        return int(self.stack.kubectl("exec", BOOKIE, "--", "du", "-sm", "/bk/ledgers").split()[0])

    def restart_store(self) -> None:
        self.stack.kubectl("delete", "pod", STORE)
        self.stack.wait()

    def status(self) -> str:
        return self.typist.types('pravegagen status || echo "exit code $?"\n')

    def await_stall(self) -> None:
        with self.timed("status reports the stalled storage"):
            wait_until("status is blocked", 150, lambda: "" if re.search(r"(?s)LongTermStorageFails.*exit code 5", text := self.status()) else text)

    def update(self) -> None:
        with self.timed("updated by one apply"):
            self.typist.types(f"{self.command('apply --yes')}\n")

    def verify(self) -> None:
        """The data can come only from long-term storage, because its ledgers are deleted, and the segment store starts with an empty cache."""
        used = self.ledgers()
        require(not (restarted := self.stack.restarted()), f"containers restarted: {restarted}")
        with self.timed("the ledgers of the workload are deleted"):
            self.restart_store()  # It closes the last ledger.
            self.run("checkpoints", "checkpoints")
            wait_until("the ledgers are deleted", 240, lambda: " ".join(used & self.ledgers()))
            wait_until("the volume shrinks", 120, lambda: "" if (size := self.ledger_mib()) <= IDLE_MIB else f"{size} MiB")
        print(f"      {self.name}: ledgers left: {len(self.ledgers())}, in {self.ledger_mib()} MiB", flush=True)
        with self.timed("verified after a restart"):
            self.restart_store()
            for scope, steps in self.unverified.items():
                self.run(scope, *(f"verify-{step}" for step in steps))
        require("exit code" not in (text := self.status()), text)  # A closed connection can cause a note.

    @contextlib.contextmanager
    def stopped(self, program: str) -> Iterator[None]:
        self.stack.cluster.inside("pkill", "-STOP", "-x", program)
        try:
            yield
        finally:
            self.stack.cluster.inside("pkill", "-CONT", "-x", program)

    def counter(self, name: str) -> float:
        page = self.stack.kubectl("exec", STORE, "--", "curl", "-fsS", "http://localhost:6061/prometheus")
        (value,) = re.findall(rf'(?m)^pravega_segmentstore_{name}_ms_seconds_count{{.*container="0".*}} (\S+)$', page)
        return float(value)


def nfs(site: Site) -> None:
    """The server also stops responding. `status` must say so, and the metrics must behave as the alert LongTermStorageFails expects."""
    def prepare(around: gallery.Surroundings) -> None:
        gallery.nfs(around)
        around.cluster.inside("chown", "1000:1000", around.folder / "export")

    site.install(prepare, {STORAGE: {"filesystem": {"nfs": {"server": "10.0.0.2", "path": "/export/streams", "size": "10Gi"}}},
                           f"{PV}.pravega.metrics": {"provider": "prometheus"}})
    site.write("application", *STEPS)
    writer = Client(site.stack, only="verify", mebibytes=1024, bytes_per_second=500_000)
    wait_until("a client writes", 120, lambda: "" if writer.progress().get("written_mib") else "not yet")
    with site.stopped("ganesha.nfsd"):
        site.await_stall()
        site.await_stall()  # The first flush starts within 30 seconds.
        samples = []
        for _ in range(2):
            samples.append((site.counter("storagewriter_iteration_elapsed"), site.counter("bookkeeper_total_write_latency")))
            time.sleep(6)
    require(samples[0][0] == samples[1][0] and samples[0][1] < samples[1][1], f"iterations and writes: {samples}")
    writer.stop()
    site.verify()


def s3(site: Site) -> None:
    """The manifests of the released commit stop at the second transaction of a segment."""
    site.install(gallery.amazon, {STORAGE: {"s3": {"bucket": "my-streams", "region": "us-east-1", "credentialsSecret": "s3",
                                                   "endpoint": f"http://{site.around.address}"}}}, release="51a3a2b1")
    site.write("released", "transactions")
    site.await_stall()
    require("smaller than the minimum allowed" in site.stack.log(STORE, "--tail=500"), "the storage fails for another reason")
    site.update()
    site.write("application", *STEPS)
    site.verify()


def block_counts(site: Site) -> dict[str, int]:
    """Azurite saves its metadata every five seconds."""
    time.sleep(6)
    collections = json.loads(site.stack.cluster.inside("cat", site.around.folder / "__azurite_db_blob__.json"))["collections"]
    (blobs,) = (one["data"] for one in collections if one["name"] == "$BLOBS_COLLECTION$")
    return {blob["name"]: len(blob.get("committedBlocksInOrder") or ()) for blob in blobs}


def check_log_level(site: Site) -> None:
    """With the level WARN, only the classes that `status` reads log at INFO."""
    classes = set(re.findall(r"\] INFO +\S*?(\w+) - ", site.stack.log(STORE)))
    needed = {"ZKSegmentContainerManager", "ZKSegmentContainerMonitor", "DurableLog", "RecoveryProcessor", "SystemJournal"}
    require(classes - {"StorageWriter"} == needed, f"these classes log at INFO: {classes}")
    require("cannot check the segment containers" not in (text := site.status()), text)


def azure(site: Site) -> None:
    """The released commit writes one block to each blob. Afterward, the segment store appends, and still reads the earlier blobs."""
    site.install(gallery.azure, {STORAGE: {"azure": {"container": "streams", "credentialsSecret": "storage",
                                                     "endpoint": f"http://{site.around.address}/devstoreaccount1"}},
                                 **options({"azure.container.create": "true"})}, release="7c1c3eb2")
    site.write("released", "transactions")
    wait_until("the transactions are flushed", 90, lambda: "" if any("released/" in name for name in block_counts(site)) else "not yet")
    before = block_counts(site)
    require(max(before.values()) == 1, f"the released commit has appended to a blob: {before}")
    site.settings.update(options({"log.level": "WARN"}))
    site.update()
    site.write("application", *STEPS)
    site.verify()
    check_log_level(site)
    after = block_counts(site)
    require(max(after.values()) > 1, "no blob has received a second block")
    print(f"      azure: {len(before)} blobs before the update, and {len(after)} afterward with at most {max(after.values())} blocks", flush=True)


def gcs(site: Site) -> None:
    site.install(gallery.google, {STORAGE: {"gcp": {"bucket": "my-streams", "credentialsSecret": "storage"}},
                                  f"{PV}.pravega.segmentStoreSecret": {"secret": "authorities", "mountPath": "/authorities"},
                                  f"{PV}.pravega.segmentStoreJVMOptions": ["-Xmx512m", "-XX:MaxDirectMemorySize=640m",
                                                                           "-Djavax.net.ssl.trustStore=/authorities/store.jks"]})
    site.write("application", *STEPS)
    site.verify()


def hdfs(site: Site) -> None:
    site.install(gallery.hdfs, {STORAGE: {"hdfs": {"uri": f"hdfs://{gallery.OUTSIDE}:8020/", "root": "/pravega", "replicationFactor": 1}}})
    site.write("application", *STEPS)
    site.verify()


# The index selects the port, and HDFS needs the first one. The last entries take the longest, so they start first.
SCENARIOS = {"hdfs": hdfs, "gcs": gcs, "nfs": nfs, "azure": azure, "s3": s3}


def stores(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    names = os.environ.get("SCENARIOS", ",".join(reversed(SCENARIOS))).split(",")
    sites = [Site(cluster, pravegagen, name, gallery.PORT + list(SCENARIOS).index(name)) for name in names]
    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        runs = {site.name: pool.submit(SCENARIOS[site.name], site) for site in sites}
        for name, done in runs.items():
            done.add_done_callback(lambda done, name=name: print(f"{'FAILED' if done.exception() else 'ok'}    {name} {done.exception() or ''}", flush=True))
    if failed := [name for name, done in runs.items() if done.exception()]:
        raise Failed(f"failed: {', '.join(failed)}") from runs[failed[0]].exception()


def many_streams(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """One pod of each component has the memory of `init --size=small`. The segment store is killed after 1,000 streams are written."""
    ones = {f"bookkeeper.{size}.size": 1 for size in ("ensemble", "write.quorum", "ack.quorum")}
    owner = Owner(cluster, pravegagen, {"RenderConfig.spec": {"nodes": 1}, "ZookeeperCluster.spec.replicas": 1, "BookkeeperCluster.spec.replicas": 1,
                                        f"{PV}.pravega.controllerReplicas": 1, f"{PV}.pravega.segmentStoreReplicas": 1, **options(ones)})
    owner.typist.types("pravegagen init --size=small >cluster.yaml\n")
    owner.installs()
    stack = owner.stack
    with stack.peak_memory(), timed("1,000 streams are created and written"):
        Application(stack, scope="many", steps="many", streams=1000).finish()
    require(not stack.restarted(), f"containers restarted: {stack.restarted()}")
    writer = Client(stack, only="verify", mebibytes=1024, bytes_per_second=100_000, segments=32, stall=300)
    wait_until("a client writes", 120, lambda: "" if writer.progress().get("written_mib") else "not yet")
    with stack.peak_memory():
        cluster.inside("pkill", "-KILL", "-f", "host[.]ServiceStarter")
        wait_until("the segment store restarts", 120, lambda: "" if stack.restarted() else "not yet")
        stack.wait()
        print(f"      longest write after the segment store was killed: {writer.stop()['longest_wait']} s", flush=True)
        with timed("all streams are verified"):
            Application(stack, scope="many", steps="verify-many", streams=1000).finish()
    require(stack.restarted() == {STORE: 1}, f"containers restarted: {stack.restarted()}")


CASES = {"workload": (stores, 2, "cluster.local", 14), "many-streams": (many_streams, 1)}

"""Sustained writes on volumes of their declared size. No container restarts, no bookie becomes read-only, and a reader verifies each event."""
from __future__ import annotations

import time

from harness.cluster import Object
from harness.deployment import Deployment
from harness.load import Application, Client
from harness.memory import peak_memory
from harness.outcomes import check_equal, report, timed, wait_until
from harness.runner import Setup, on
from harness.settings import BK, CONFIG, FIRST_STORE, PV, STORES, TWO_COPIES, ZK, containers, copies, volume_sizes
from harness.shipped_images import SHIPPED_PRAVEGA, expect_java, import_shipped_pravega
from harness.sustained_load import run_load, sustains
from harness.volumes import install_on_ext4, volumes_of

OUTAGE_SECONDS = 120
SIDE_BY_SIDE = Setup(at_once=2, memory_gib=18)


@on(Setup(within=SIDE_BY_SIDE))
def test_load_defaults(site: Deployment) -> None:
    """The writes fill the default ledger volume three times. One pod of each component runs, with CPU requests that fit into one node."""
    small_request = {"requests": {"cpu": "300m"}, "limits": {"cpu": "2"}}
    site.types("sed -i -En '/^(---|apiVersion|kind|metadata)/p' cluster.yaml\n")
    install_on_ext4(site, {f"{CONFIG}.nodes": 1, f"{ZK}.replicas": 1, f"{BK}.replicas": 1, f"{BK}.resources": small_request,
                           f"{PV}.pravega": {"controllerReplicas": 1, "segmentStoreReplicas": 1, "segmentStoreResources": small_request}, **copies(1)})
    sustains(site, 3 * 10240, 20)


def install_on_large_node(site: Deployment) -> None:
    """The JVMs use the optimizing compiler and see a node with 16 CPUs. Pravega's Java 11 does not see its limits under cgroup v2 either."""
    def pod_template(container: str, *flags: str) -> Object:
        variables = {"_JAVA_OPTIONS": " ".join(("-XX:TieredStopAtLevel=4", "-XX:ActiveProcessorCount=16", *flags)), "MALLOC_ARENA_MAX": "128"}
        return {"spec": {"containers": [{"name": container, "env": [{"name": name, "value": value} for name, value in variables.items()]}]}}

    whole_node = ("-XX:-UseContainerSupport", "-XX:+AlwaysActAsServerClassMachine")
    install_on_ext4(site, {f"{ZK}.podTemplate": pod_template("zookeeper"), f"{BK}.podTemplate": pod_template("bookie"),
                           f"{PV}.pravega.controllerPodTemplate": pod_template("pravega-controller", *whole_node),
                           f"{PV}.pravega.segmentStorePodTemplate": pod_template("pravega-segmentstore", *whole_node)})


@on(Setup(1, install_on_large_node, within=SIDE_BY_SIDE))
def test_load_laptop(site: Deployment) -> None:
    """The file of `init` takes 20 MiB/s, and each server keeps a tenth of its memory limit free."""
    with peak_memory(site):
        sustains(site, 3 * 4096, 20)
        with timed("the segment store recovers its log"):
            site.recovers()


@on(SIDE_BY_SIDE)
def test_many_streams(site: Deployment) -> None:
    """One pod of each component has the memory of `init --size=small`. The segment store is killed after 1,000 streams are written."""
    site.types("pravegagen init --size=small >cluster.yaml\n")
    site.install({CONFIG: {"nodes": 1}, f"{ZK}.replicas": 1, f"{BK}.replicas": 1, f"{PV}.pravega.controllerReplicas": 1, STORES: 1, **copies(1)})
    with peak_memory(site), timed("1,000 streams are created and written"):
        Application(site, scope="many", steps="many", streams=1000).finish()
    site.nothing_restarted()
    writer = Client(site, only="verify", mebibytes=1024, bytes_per_second=100_000, segments=32, stall=300)
    wait_until("a client writes", 120, lambda: "" if writer.progress().get("written_mib") else "not yet")
    with peak_memory(site):
        site.signal("KILL", site.processes(FIRST_STORE)[0])
        wait_until("the segment store restarts", 120, lambda: "" if site.restarted() else "not yet")
        site.wait()
        report(f"longest write after the segment store was killed: {writer.stop()['longest_wait']} s")
        with timed("all streams are verified"):
            Application(site, scope="many", steps="verify-many", streams=1000).finish()
    check_equal("only the killed segment store has restarted", site.restarted(), {FIRST_STORE: 1})


@on(Setup(1, install_on_large_node))
def test_load_memory(site: Deployment) -> None:
    """The laptop file has the lowest memory limits. The writer has no rate limit, and the reader starts 2 GiB behind."""
    run_load(site, mebibytes=4096, lag=2048, event_bytes=1 << 20)
    run_load(site, mebibytes=2560, lag=2048, event_bytes=100)


@on(Setup(prepare=import_shipped_pravega))
def test_load_replicated(site: Deployment) -> None:
    """Three bookies have two ledger volumes each, and Pravega runs the shipped image. Long-term storage blocks as an unreachable NFS server does."""
    install_on_ext4(site, {
        **TWO_COPIES, **SHIPPED_PRAVEGA, **containers(4), **volume_sizes(journal="2Gi", ledger="2Gi", index="512Mi"), f"{BK}.replicas": 3,
        f"{BK}.options.ledgerDirectories": "/bk/ledgers0,/bk/ledgers1", f"{PV}.pravega.segmentStoreReplicas": 2,
        f"{PV}.pravega.longtermStorage.filesystem.persistentVolumeClaimTemplate.resources.requests.storage": "9Gi"})
    expect_java(site, 17)
    volumes = volumes_of(site)
    start, frozen = time.monotonic() + 90, False

    def freeze(wanted: bool) -> None:
        nonlocal frozen
        if wanted != frozen:
            volumes.on_node("fsfreeze", "--freeze" if wanted else "--unfreeze", volumes.paths["pravega-tier2"])
            report(f"long-term storage is {'unavailable' if wanted else 'available'}")
        frozen = wanted

    try:
        # Each bookie stores two thirds of the events.
        sustains(site, 3 * 2048 * 3 // 2, 15, lambda: freeze(0 <= time.monotonic() - start < OUTAGE_SECONDS), stall=2 * OUTAGE_SECONDS)
    finally:
        freeze(False)

"""An application uses transactions, checkpoints, scaling, retention and a table, on each type of long-term storage and with both Pravega images."""
from __future__ import annotations

import json
import re
import time
from collections.abc import Callable, Sequence

from harness import storage_servers
from harness.deployment import Deployment
from harness.load import Client
from harness.outcomes import report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import BK, FIRST_BOOKIE, FIRST_STORE, PV, Settings, options
from harness.shipped_images import PUBLISHED_PRAVEGA, SHIPPED_PRAVEGA, expect_java, import_shipped_pravega
from harness.workload import IDLE_MIB, STEPS, install_for_workload, restart_store, run_steps

LIST_LEDGERS = r"exec 3<>/dev/tcp/localhost/8080; printf 'GET /api/v1/ledger/list HTTP/1.0\r\n\r\n' >&3; sed '1,/^\r$/d' <&3"
# Three deployments saturate two CPUs. The longest cases come first.
THREE_AT_ONCE = Setup(2, at_once=3, prepare=import_shipped_pravega, memory_gib=14)


def ledgers(site: Deployment) -> set[str]:
    return set(json.loads(site.kubectl("exec", FIRST_BOOKIE, "--", "bash", "-c", LIST_LEDGERS)))


def ledger_mib(site: Deployment) -> int:
    return int(site.kubectl("exec", FIRST_BOOKIE, "--", "du", "-sm", "/bk/ledgers").split()[0])


def switch_image(site: Deployment, image: Settings, java: int) -> None:
    site.settings |= image
    site.run("apply --yes")
    expect_java(site, java)


def verify(site: Deployment, **earlier: Sequence[str]) -> None:
    """The data can come only from long-term storage, because its ledgers are deleted, and the segment store starts with an empty cache."""
    site.nothing_restarted()
    switch_image(site, SHIPPED_PRAVEGA, 17)
    run_steps(site, "shipped", "transactions")
    used = ledgers(site)
    with timed("the ledgers of the workload are deleted"):
        restart_store(site)  # It closes the last ledger.
        run_steps(site, "checkpoints", "checkpoints")
        wait_until("the ledgers are deleted", 240, lambda: " ".join(used & ledgers(site)))
        wait_until("the volume shrinks", 120, lambda: "" if (size := ledger_mib(site)) <= IDLE_MIB else f"{size} MiB")
    run_steps(site, "shipped", "verify-transactions")
    switch_image(site, PUBLISHED_PRAVEGA, 11)
    for scope, steps in {"application": STEPS, "shipped": ["transactions"], **earlier}.items():
        run_steps(site, scope, *(f"verify-{step}" for step in steps))
    require("\nexit code" not in (output := site.status()), output)  # A closed connection can cause a note.


def use_release(site: Deployment, commit: str, storage: Callable[[Deployment], Settings]) -> None:
    """Installs the manifests of a released commit, and commits transactions in the scope `released`."""
    # The update restarts the only ZooKeeper member. The released bookie exits if that outlasts its session, as the changelog says.
    site.settings[f"{BK}.options.zkTimeout"] = "40000"
    install_for_workload(site, storage, site.released_command(commit))
    run_steps(site, "released", "transactions")


def await_stall(site: Deployment) -> None:
    site.status_shows("LongTermStorageFails", "exit code 5", limit=150)


@on(THREE_AT_ONCE)
def test_workload_s3(site: Deployment) -> None:
    """The manifests of the released commit stop at the second transaction of a segment. One `apply` repairs that."""
    use_release(site, "51a3a2b1", storage_servers.s3)
    await_stall(site)
    require("smaller than the minimum allowed" in site.log(FIRST_STORE, "--tail=500"), "the storage fails for another reason")
    site.run("apply --yes")
    run_steps(site, "application", *STEPS)
    verify(site, released=["transactions"])


def block_counts(site: Deployment) -> dict[str, int]:
    """Azurite saves its metadata every five seconds."""
    time.sleep(6)
    collections = json.loads(site.cluster.inside("cat", site.directory("storage") / "__azurite_db_blob__.json"))["collections"]
    (blobs,) = (one["data"] for one in collections if one["name"] == "$BLOBS_COLLECTION$")
    return {blob["name"]: len(blob.get("committedBlocksInOrder") or ()) for blob in blobs}


def check_log_level(site: Deployment) -> None:
    """With the level WARN, only the classes that `status` reads log at INFO."""
    classes = set(re.findall(r"\] INFO +\S*?(\w+) - ", site.log(FIRST_STORE)))
    needed = {"ZKSegmentContainerManager", "ZKSegmentContainerMonitor", "DurableLog", "RecoveryProcessor", "SystemJournal"}
    require(classes - {"StorageWriter"} == needed, f"these classes log at INFO: {classes}")
    require("cannot check the segment containers" not in (text := site.status()), text)


@on(THREE_AT_ONCE)
def test_workload_azure(site: Deployment) -> None:
    """The released commit writes one block to each blob. Afterward, the segment store appends, and still reads the earlier blobs."""
    use_release(site, "7c1c3eb2", storage_servers.azure)
    wait_until("the transactions are flushed", 90, lambda: "" if any("released/" in name for name in block_counts(site)) else "not yet")
    before = block_counts(site)
    require(max(before.values()) == 1, f"the released commit has appended to a blob: {before}")
    site.settings.update(options({"log.level": "WARN"}))
    site.run("apply --yes")
    run_steps(site, "application", *STEPS)
    verify(site, released=["transactions"])
    check_log_level(site)
    after = block_counts(site)
    require(max(after.values()) > 1, "no blob has received a second block")
    report(f"{len(before)} blobs before the update, and {len(after)} afterward with at most {max(after.values())} blocks")


def counter(site: Deployment, name: str) -> float:
    page = site.kubectl("exec", FIRST_STORE, "--", "curl", "-fsS", "http://localhost:6061/prometheus")
    (value,) = re.findall(rf'(?m)^pravega_segmentstore_{name}_ms_seconds_count{{.*container="0".*}} (\S+)$', page)
    return float(value)


@on(THREE_AT_ONCE)
def test_workload_nfs(site: Deployment) -> None:
    """The server also stops responding. `status` must report that, and the metrics must behave as the alert LongTermStorageFails expects."""
    site.settings[f"{PV}.pravega.metrics"] = {"provider": "prometheus"}
    install_for_workload(site, storage_servers.nfs)
    run_steps(site, "application", *STEPS)
    writer = Client(site, only="verify", mebibytes=1024, bytes_per_second=500_000)
    wait_until("a client writes", 120, lambda: "" if writer.progress().get("written_mib") else "not yet")
    samples = []
    site.cluster.inside("pkill", "-STOP", "-x", "ganesha.nfsd")
    try:
        await_stall(site)
        await_stall(site)  # The first flush starts within 30 seconds.
        for _ in range(2):
            samples.append((counter(site, "storagewriter_iteration_elapsed"), counter(site, "bookkeeper_total_write_latency")))
            time.sleep(6)
    finally:
        site.cluster.inside("pkill", "-CONT", "-x", "ganesha.nfsd")
    require(samples[0][0] == samples[1][0] and samples[0][1] < samples[1][1], f"iterations and writes: {samples}")
    writer.stop()
    verify(site)


@on(THREE_AT_ONCE)
def test_workload_gcs(site: Deployment) -> None:
    install_for_workload(site, lambda site: storage_servers.google(site, "-Xmx512m", "-XX:MaxDirectMemorySize=640m"))
    run_steps(site, "application", *STEPS)
    verify(site)


@on(THREE_AT_ONCE)
def test_workload_hdfs(site: Deployment) -> None:
    install_for_workload(site, storage_servers.hdfs)
    run_steps(site, "application", *STEPS)
    verify(site)

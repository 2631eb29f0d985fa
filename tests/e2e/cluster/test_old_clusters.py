"""Faults that a cluster meets only after months. Small limits make them arrive within minutes."""
from __future__ import annotations

import collections
import re
import statistics
from datetime import datetime

from harness import storage_servers
from harness.deployment import Deployment
from harness.load import Client, summary
from harness.outcomes import check_equal, report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import FIRST_STORE, PV, STORE, STORES, Settings, options
from harness.workload import restart_store, run_steps

LAST_THAT_SCANS = "a4d1476d"
BLOCKS = 15


def tiny_ledgers(count: int) -> Settings:
    """The first checkpoint follows that many ledgers, because a container can restart if it begins a ledger while it truncates its log."""
    return options({"bookkeeper.ledger.size.max": 16 << 10, "writer.flush.threshold.milliseconds": 2000,
                    **{f"durablelog.checkpoint.commit.{name}": 2 * count + 1000 for name in ("count.min", "threshold.count")}})


def write_ledgers(site: Deployment, count: int) -> None:
    """Fills each ledger with one event. Small events then lead to a truncation, so that a start has as little to read as usual."""
    def await_line(pattern: str) -> None:
        def is_logged() -> bool:
            logs = "".join(site.log(pod.name, "--tail=3000") for pod in site.history.of("segment-store") if not pod.gone)
            return any(int(number) > count for number in re.findall(pattern, logs))

        wait_until(f"a store logs {pattern}", 600, lambda: "" if is_logged() else "not yet")

    with timed(f"{count} ledgers are written"):
        # A queue of these events would stall the container.
        Client(site, only="write", mebibytes=count * 19 >> 10, event_bytes=17 << 10, pending=1, segments=1).finish()
        writer = Client(site, only="write", mebibytes=2048, event_bytes=16, pending=1, segments=1)
        await_line(r"MetadataCheckpointOperation\((\d+)\) stored")
        writer.stop()
        await_line(r"Truncated up to .* LedgerId = (\d+)")


def container_start(site: Deployment) -> float:
    """Restarts the segment store, and returns the seconds that its container takes to start."""
    restart_store(site)
    lines = site.log(FIRST_STORE, "--timestamps").splitlines()
    began, ended = (datetime.fromisoformat(next(line for line in lines if text in line).split()[0])
                    for text in ("Starting Container 0.", "Container 0 has been registered."))
    return (ended - began).total_seconds()


def skipped_epochs(log: str) -> int:
    return sum(int(last) - int(first) + 1 for first, last in re.findall(r"skips the epochs (\d+) to (\d+)", log))


@on(Setup())
def test_start_after_many_ledgers(site: Deployment) -> None:
    """With 10 ms for each request to S3, a segment container starts after 10,000 ledgers in at most twice the time of a new one."""
    # Any start reads up to 100 journals that follow the last snapshot. That would vary more than the time under test.
    site.install(storage_servers.distant_s3(site) | options({"storage.journal.snapshot.update.count.max": 5}))
    new = [container_start(site) for _ in range(3)]
    site.settings |= tiny_ledgers(10_000)
    site.run_apply()
    write_ledgers(site, 10_000)
    old, skipped = container_start(site), skipped_epochs(site.log(FIRST_STORE))
    report(f"a new container starts in {new} s, and one that skips {skipped} epochs in {old} s")
    require(skipped >= 10_000 and old <= 2 * statistics.median(new), "the start depends on the ledgers")
    site.serves()


SIDE_BY_SIDE = Setup(at_once=2)


@on(SIDE_BY_SIDE)
def test_update_of_scanning_stores(site: Deployment) -> None:
    """A released store would scan for more than 220 s. `apply` moves the container to none, and a writer with default retries continues."""
    site.install(storage_servers.distant_s3(site) | tiny_ledgers(2000) | {STORES: 3}, site.released_command(LAST_THAT_SCANS))
    write_ledgers(site, 2000)
    writer = Client(site, only="verify", mebibytes=1 << 20, event_bytes=1024, bytes_per_second=5 << 10, default_retries="true", stall=400)
    writer.await_writes()
    old_stores = site.history.of("segment-store")
    starts = [pod.log().count("Starting Container") for pod in old_stores]
    require("All segment stores restart together" in site.run("plan --from-cluster"), "the plan does not mention the pause")
    site.run_apply()
    result = writer.stop()
    report(summary(result))
    check_equal("no released store starts a container", [pod.log().count("Starting Container") for pod in old_stores], starts)
    require(sum(skipped_epochs(site.log(f"{STORE}-{number}")) for number in range(3)) >= 2000, "no store has skipped the epochs")
    require(result["longest_wait"] < 90, "the pause is too long")
    site.serves()


@on(SIDE_BY_SIDE)
def test_full_azure_blobs(site: Deployment) -> None:
    """The released cluster stalls at its first full blob. After the update, its stream and a new one fill three blobs, also after a restart."""
    def full_blobs() -> collections.Counter[str]:
        log = (site.directory("storage") / "log").read_text()
        return collections.Counter(re.findall(r"full blob: \S*load/(\S+)/0\.#epoch\.0\.E-", log))

    def fill_three_blobs() -> None:
        before = full_blobs()
        wait_until("each stream fills three blobs", 300, lambda: " ".join(one.name for one in writers if (full_blobs() - before)[one.name] < 3))

    def quiet_writer() -> Client:
        writer = Client(site, only="verify", mebibytes=1 << 20, event_bytes=16, bytes_per_second=64, segments=1, stall=600)
        writer.await_writes()
        return writer

    site.install(storage_servers.azure(site, BLOCKS) | options({"writer.flush.threshold.milliseconds": 500}), site.released_command(LAST_THAT_SCANS))
    writers = [quiet_writer()]
    site.status_shows("LongTermStorageFails")
    require("BlockCountExceedsLimit" in site.log(FIRST_STORE, "--tail=2000"), "the storage fails for another reason")
    site.run_apply()
    writers.append(quiet_writer())
    fill_three_blobs()
    run_steps(site, "application", "transactions")
    require("BlockCountExceedsLimit" not in site.log(FIRST_STORE), "Azure has rejected a block")
    restart_store(site)
    fill_three_blobs()
    results = {writer.name: writer.stop() for writer in writers}
    restart_store(site)  # The events must come from the blobs, not from the cache.
    for stream, result in results.items():
        verified = Client(site, result["acknowledged"], only="read", stream=stream, event_bytes=16, segments=1).finish()["sample"]["verified"]
        report(f"{stream}: {verified} events were read from {full_blobs()[stream]} full blobs")
    run_steps(site, "application", "verify-transactions")
    site.serves()


@on(SIDE_BY_SIDE)
def test_single_controller(site: Deployment) -> None:
    """The only controller compacts the state of its reader group. It does so in one of 20 checks, and checks every 2 seconds."""
    site.install()
    run_steps(site, "application", "long-reader-names")
    (controller,) = site.history.of("controller")
    wait_until("the state is compacted", 600, lambda: "" if "Compacted state is written" in controller.log() else "not yet")
    run_steps(site, "application", "transactions", "verify-transactions")
    site.nothing_restarted()


@on(Setup())
def test_direct_memory(site: Deployment) -> None:
    """Overload restarts no segment store of the laptop file. One whose cache has taken all direct memory restarts."""
    def overload() -> list[Client]:
        return [Client(site, mebibytes=1 << 20, event_bytes=1 << 20, window=128, stall=300) for _ in range(3)]

    def last_exit() -> str:
        state = site.get("pod", FIRST_STORE)["status"]["containerStatuses"][0]["lastState"]
        return str(state.get("terminated", {}).get("message", ""))

    site.install()
    writers = overload()
    wait_until("the overload lasts two minutes", 400, lambda: " ".join(one.name for one in writers if one.progress().get("seconds", 0) < 120))
    report(f"{[summary(writer.stop()) for writer in writers]}; {site.log(FIRST_STORE).count('java.lang.OutOfMemoryError')} errors were caught")
    site.nothing_restarted()

    site.settings |= {f"{PV}.pravega.segmentStoreJVMOptions": ["-Xmx512m", "-XX:MaxDirectMemorySize=384m"],
                      **options({"pravegaservice.cache.size.max": 380 << 20})}
    site.run_apply()
    overload()
    wait_until("the segment store restarts", 400, lambda: "" if "no free direct memory" in last_exit() else last_exit() or "it runs")
    site.forget_restarts()

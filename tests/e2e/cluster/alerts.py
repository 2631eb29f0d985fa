"""Each alert fires for its fault and for no other, and resolves afterward. The rules run 20 times as fast as rendered.

The faults of a scenario accumulate, which saves the time for a recovery after each one. An alert is still attributed to a single fault:
it must not become pending before that fault starts. The environment variable SCENARIOS selects scenarios by name, separated by spaces.
"""
from __future__ import annotations

import contextlib
import dataclasses
import os
import pathlib
import time
from collections.abc import Callable, Iterator, Sequence
from functools import partial

import faults
import health
from cluster import Cluster, Failed, timed, wait_until
from health import Monitored, render
from moves import BK
from prometheus import SPEEDUP

DWELL = 15  # seconds; each fault lasts at least this long before the next starts, so that unexpected alerts become pending
HOLD = 60  # seconds; the last fault lasts at least this long, so that unexpected alerts with `for: 15m` fire
PATIENCE = 240  # seconds; the longest `for` duration is 180 seconds here
# Auto-recovery waits up to five minutes before it retries a ledger. That time must shrink with the rules.
# The image ignores this setting in `options`, so it is passed as a system property.
SETTINGS = {**health.SETTINGS, f"{BK}.jvmOptions.extraOpts": [
    "-Dorg.apache.bookkeeper.conf.readsystemproperties=true", f"-DlockReleaseOfFailedLedgerGracePeriod={300_000 // SPEEDUP}"],
    f"{BK}.options.lostBookieRecoveryDelay": str(600 // SPEEDUP),
    # A stalled segment store logs one warning for each maximum delay, so that delay must shrink too.
    **health.options({"durablelog.throttler.max.delay.millis": 25_000 // SPEEDUP})}
# These alerts look back so far that they outlast their scenarios.
SLOW_TO_RESOLVE = {"LongTermStorageFullSoon", "ZookeeperElections"}


@dataclasses.dataclass(frozen=True)
class Fault:
    name: str
    cause: Callable[[Monitored], contextlib.AbstractContextManager[None]]
    fires: str  # These alerts must fire.
    allows: str = ""  # These alerts may fire as a consequence.
    masked: bool = False  # The next fault would resolve the alerts, so they must fire before it starts.


def each(*suffixes: str) -> str:
    return " ".join(component + suffix for component in faults.SERVERS for suffix in suffixes)


SCENARIOS = {
    "monitoring": (
        Fault("kube-state-metrics is down", faults.no_state_metrics, each("Unknown") + " AutoRecoveryUnknown"),
        Fault("Prometheus selects no PodMonitor", faults.no_pod_monitors, each("Unscraped") + " AutoRecoveryUnscraped")),
    "crashes": (
        # AutoRecovery has only one pod, so Prometheus can scrape none while it restarts.
        Fault("servers crash repeatedly", faults.crashes, each("Restarting") + " AutoRecoveryRestarting",
              f"{each('Missing')} AutoRecoveryMissing AutoRecoveryUnscraped "
              "SegmentContainersMissing BookieUnderReplicated ZookeeperFollowersBehind"),),
    "capacity": (
        Fault("volumes fill up", partial(faults.filled, percent=85, claims="data-zk-0 ledger-bk-bookie-0 journal-bk-bookie-1 index-bk-bookie-2"),
              "ZookeeperDiskFilling BookieLedgerDiskFilling BookieJournalDiskFilling BookieIndexDiskFilling"),
        Fault("the size Job fails", faults.failed_size_job, "ZookeeperSizeNotWritten"),
        Fault("memory is nearly exhausted", faults.held_memory, each("HeapNearlyFull", "MemoryNearLimit"))),
    "storage": (
        Fault("long-term storage grows", partial(faults.filled, percent=60, claims=faults.LONG_TERM_STORAGE), "LongTermStorageFullSoon"),
        Fault("long-term storage is full", faults.full_storage,
              "LongTermStorageFilling LongTermStorageFull LongTermStorageFails SegmentStoreThrottled SegmentStoreCacheNearlyFull",
              "SegmentContainersMissing SegmentStoreRestarting")),
    "disks": (
        Fault("ZooKeeper's disks are slow", faults.slow_disks, "ZookeeperSlowDisk ZookeeperRequestsQueue"),
        # The remaining bookies are too few for a new ledger, so a segment container fails at its next write.
        Fault("two bookies have full disks",
              partial(faults.filled, percent=95, claims="ledger-bk-bookie-0 ledger-1-bk-bookie-0 ledger-bk-bookie-1 ledger-1-bk-bookie-1"),
              "BookieLedgerDiskFilling BookieLedgerDirectoryFull BookieReadOnly BookieTooFewWritable",
              "SegmentContainersMissing SegmentStoreMissing SegmentStoreDrainBlocked SegmentStoreNone SegmentStoreRestarting")),
    "outage": (
        Fault("the log of a segment container is disabled", faults.disabled_log, "SegmentContainerOffline SegmentContainersMissing", masked=True),
        # Consecutive elections can outlast a controller's session. The controller is then not ready until it has restarted its services.
        Fault("ZooKeeper's leaders pause repeatedly", faults.elections, "ZookeeperElections", "ControllerMissing ControllerDrainBlocked"),
        Fault("one pod of each component is lost", partial(faults.lost_pods, Zookeeper=2, Bookie=3, SegmentStore=1, Controller=1),
              f"{each('Missing', 'DrainBlocked')} ZookeeperFollowersBehind", "BookieUnderReplicated"),
        Fault("all controllers are lost", partial(faults.lost_pods, Controller=0), "ControllerNone ControllerUnscraped"),
        Fault("all segment stores are lost", partial(faults.lost_pods, SegmentStore=0), "SegmentStoreNone SegmentStoreUnscraped"),
        Fault("two bookies are left", partial(faults.lost_pods, Bookie=2), "BookieNoEnsemble BookieTooFewWritable",
              "BookieUnderReplicated BookieEntriesUnreadable"),
        Fault("one bookie is left", partial(faults.lost_pods, Bookie=1), "BookieNoWriteQuorum BookieUnderReplicated BookieEntriesUnreadable",
              masked=True),
        Fault("all bookies are lost", partial(faults.lost_pods, Bookie=0), "BookieNoAckQuorum BookieUnscraped"),
        Fault("AutoRecovery is lost", partial(faults.lost_pods, AutoRecovery=0), "AutoRecoveryMissing AutoRecoveryUnscraped"),
        Fault("ZooKeeper is partitioned", faults.partition, "ZookeeperNoLeader"),
        Fault("one ZooKeeper member is left", partial(faults.lost_pods, Zookeeper=1), "ZookeeperNoMajority")),
}


def await_alerts(stack: Monitored, names: set[str], since: float, firing: bool) -> None:
    """Waits until the alerts have fired or, if `firing` is false, are at least pending. The caller reports those that never fire."""
    def missing() -> str:
        pending = set() if firing else stack.prometheus.active("fast")
        return " ".join(names - pending - {name for name, _ in stack.prometheus.fired("fast", since)})

    with contextlib.suppress(Failed):
        wait_until("the alerts fire", PATIENCE, missing)


def judge(stack: Monitored, starts: Sequence[tuple[Fault, float]]) -> None:
    allowed: set[str] = set()
    fired = stack.prometheus.fired("fast", starts[0][1])
    ends = [start for _, start in starts[1:]] + [time.time()]
    for (fault, start), end in zip(starts, ends, strict=True):
        allowed |= {*fault.fires.split(), *fault.allows.split()}
        # Prometheus truncates the time at which an alert became pending to whole seconds.
        caused = {name for name, pending in fired if int(start) <= pending < int(end)}
        missing = set(fault.fires.split()) - {name for name, _ in stack.prometheus.fired("fast", start)}
        stack.check(fault.name, [*(f"{name} did not fire" for name in sorted(missing)),
                                 *(f"{name} fired unexpectedly" for name in sorted(caused - allowed))])
        print(f"      at {start:.0f}, for {end - start:.0f} s: {' '.join(sorted(caused))}", flush=True)


@contextlib.contextmanager
def repaired(stack: Monitored, fault: Fault) -> Iterator[None]:
    """Causes a fault and always repairs it. A failed repair is recorded, so that it does not prevent the other repairs."""
    repair = contextlib.ExitStack()
    repair.enter_context(fault.cause(stack))
    try:
        yield
    finally:
        try:
            repair.close()
        except Failed as failure:
            stack.check(f"repair after: {fault.name}", [str(failure)])


def run_scenario(stack: Monitored, scenario: Sequence[Fault]) -> None:
    starts = []
    with contextlib.ExitStack() as repairs:
        for fault in scenario:
            start = time.time()
            starts.append((fault, start))
            try:
                repairs.enter_context(repaired(stack, fault))
            except Failed as failure:
                stack.check(fault.name, [str(failure)])
                continue
            earliest_end = time.time() + (HOLD if fault is scenario[-1] else DWELL)
            await_alerts(stack, set(fault.fires.split()), start, firing=fault.masked)
            time.sleep(max(0, earliest_end - time.time()))
        await_alerts(stack, {name for fault in scenario for name in fault.fires.split()}, starts[0][1], firing=True)
        judge(stack, starts)


def await_recovery(stack: Monitored, ignored: set[str]) -> None:
    stack.wait(600)
    wait_until("all alerts resolve", PATIENCE, lambda: " ".join(stack.prometheus.active("fast") - ignored))


def check_coverage(stack: Monitored, *scenarios: Sequence[Fault]) -> None:
    tested = {name for scenario in scenarios for fault in scenario for name in fault.fires.split()}
    stack.check(f"each of the {len(stack.prometheus.rules)} rendered alerts has a fault", sorted(set(stack.prometheus.rules) ^ tested))


def run_scenarios(stack: Monitored, names: Sequence[str]) -> None:
    await_recovery(stack, SLOW_TO_RESOLVE)
    for name in names:
        try:
            with timed(f"scenario {name}"):
                run_scenario(stack, SCENARIOS[name])
            with timed("recovery"):
                await_recovery(stack, SLOW_TO_RESOLVE)
        except Failed as failure:
            stack.check(f"scenario {name}", [str(failure)])


def alerts(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    names = os.environ.get("SCENARIOS", "").split() or list(SCENARIOS)
    if unknown := set(names) - set(SCENARIOS):
        raise Failed(f"unknown scenarios: {' '.join(sorted(unknown))}; choose from {' '.join(SCENARIOS)}")
    stack = Monitored(cluster, render(pravegagen, SETTINGS))
    check_coverage(stack, *SCENARIOS.values())
    stack.install()
    run_scenarios(stack, names)
    stack.finish()


CASES = {"alerts": (alerts, 1)}

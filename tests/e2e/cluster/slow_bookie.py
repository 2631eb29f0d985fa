"""One bookie runs at a tenth of its speed under sustained load. SCENARIOS selects the quorums, such as 3-3-2."""
from __future__ import annotations

import os
import pathlib
import time

from availability import plain
from cluster import Cluster, Failed
from fault_bench import BOOKIE, STORE, Bench
from load import Client, summary
from moves import TWO_COPIES

SLOW_BOOKIE = f"{BOOKIE}-0"
SLOW_SECONDS = 180


def slow_down(bench: Bench) -> None:
    before = bench.starts()
    # Servers that have just started delay writes as much as a slow bookie does, so another client warms them up.
    Client(bench.stack, pod={"nodeName": "node-1"}, mebibytes=320, rate=8, segments=16).finish()
    client = Client(bench.stack, pod={"nodeName": "node-1"}, mebibytes=1 << 20, rate=8, segments=16)
    time.sleep(20)  # The client's JVM warms up.
    print(f"      before the fault: {summary(client.progress())}", flush=True)
    script = 'while ((SECONDS < $1)) && kill -STOP "$0"; do sleep 0.9; kill -CONT "$0"; sleep 0.1; done'
    bench.cluster.inside("bash", "-c", script, bench.processes(SLOW_BOOKIE)[0], SLOW_SECONDS)
    result = client.stop()
    bench.stack.wait(600)
    restarted = [pod for pod, start in bench.starts().items() if start != before[pod]]
    if restarted:
        raise Failed(f"these pods restarted: {restarted}")
    peaks = [int(bench.cluster.inside("awk", "/^VmHWM/ { print $2 }", f"/proc/{bench.processes(f'{STORE}-{ordinal}')[0]}/status")) >> 10 for ordinal in range(3)]
    print(f"      {summary(result)}; peak memory of the segment stores in MiB: {peaks}", flush=True)


def run(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """3-3-3 is the default and the choice of the production file. The small file has 2-2-2."""
    bench = plain(cluster, pravegagen)
    for quorums in os.environ.get("SCENARIOS", "3-3-3,2-2-2").split(","):
        bench.settings.update(zip(TWO_COPIES, quorums.split("-"), strict=True))
        bench.typist.types(f"{bench.command('apply --yes')}\n")
        print(f"      quorums {quorums}", flush=True)
        slow_down(bench)


CASES = {"slow-bookie": (run, 5)}

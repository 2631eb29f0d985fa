"""ZooKeeper has no quorum for three minutes, while ledgers roll over. The cluster must then recover by itself."""
from __future__ import annotations

import pathlib
import time
from concurrent.futures import ThreadPoolExecutor

from cluster import Cluster, Failed, Stack, wait_until
from fault_bench import BOOKIE, CONTROLLER, STORE, ZOOKEEPER, Bench
from health import options
from load import Client

OUTAGE_SECONDS = 180
RECOVERY_SECONDS = 60
# A running client needs a controller again, and gRPC waits up to 120 seconds plus 20% between two attempts to connect.
RECONNECT_SECONDS = 144
SMALL_LEDGERS = options({"bookkeeper.ledger.size.max": 4 << 20})
ON_FIRST_NODE = {"nodeName": "node-1"}


def missing_quorum(stack: Stack) -> str:
    address = stack.cluster.get("-n", stack.namespace, "pod", f"{ZOOKEEPER}-0")["status"]["podIP"]
    answer = stack.cluster.inside("sh", "-c", 'echo srvr | timeout 2 socat -t 2 - "tcp:$0:2181" || true', address)
    return "" if "Mode: " in answer else f"{ZOOKEEPER}-0 answers: {answer}"


def lose_quorum(bench: Bench) -> float:
    """Returns the time at which the quorum was last seen missing."""
    nodes = bench.cluster.nodes[1:]
    bench.cluster.kubectl("cordon", *nodes)
    bench.stack.kubectl("delete", "pod", f"{ZOOKEEPER}-1", f"{ZOOKEEPER}-2", "--grace-period=1")
    time.sleep(OUTAGE_SECONDS)
    if not missing_quorum(bench.stack):
        raise Failed("ZooKeeper still has a quorum")
    bench.cluster.kubectl("uncordon", *nodes)
    wait_until("the quorum returns", 180, lambda: missing_quorum(bench.stack))
    return time.time() - 3


def recovers(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    bench = Bench(cluster, pravegagen, dict(SMALL_LEDGERS))
    bench.install()
    writer = Client(bench.stack, pod=ON_FIRST_NODE, only="verify", mebibytes=1 << 20, rate=1, window=8, segments=16, stall=600)
    wait_until("ledgers have rolled over", 180, lambda: "" if writer.progress().get("sample", {}).get("written", 0) > 3000 else "too few events")
    before = bench.starts()
    returned = lose_quorum(bench)
    stalled_at = writer.progress()["sample"]["written"]

    def resume() -> float:
        wait_until("the client writes again", 400, lambda: "" if writer.progress()["sample"]["written"] > stalled_at + 100 else "it waits")
        return time.time() - returned

    def create_stream() -> float:
        # A client that started earlier would measure its own pauses between retries, which grow to 20 seconds.
        bench.stack.kubectl("wait", "--for=jsonpath={.status.readyReplicas}", f"deployment/{CONTROLLER}", "--timeout=5m")
        print(f"      a controller was ready after {time.time() - returned:.0f} s", flush=True)
        bench.stack.client("create")
        created = time.time() - returned
        bench.stack.client("write:0:16", "read:16")
        return created

    with ThreadPoolExecutor() as pool:
        delays = [task.result() for task in (pool.submit(resume), pool.submit(create_stream))]
    bench.stack.wait(600)
    result = writer.stop()
    restarted = [pod for pod, start in bench.starts().items() if before.get(pod) != start]
    longest = max(sample["wait"] for sample in (report["sample"] for report in writer.history(2000)))
    print(f"      after the quorum returned, the client wrote again within {delays[0]:.0f} s, and a new client had created a stream within "
          f"{delays[1]:.0f} s\n      longest wait: {longest} s; verified events: {result['sample']['verified']}; restarted: {restarted}", flush=True)
    if longest < OUTAGE_SECONDS / 2:
        raise Failed("the writer did not wait for the quorum, so no ledger was rolled over")
    if delays[0] > RECOVERY_SECONDS + RECONNECT_SECONDS or delays[1] > RECOVERY_SECONDS:
        raise Failed(f"the cluster must serve within {RECOVERY_SECONDS} s")
    if any(pod.startswith((BOOKIE, STORE)) for pod in restarted):
        raise Failed("a bookie or a segment store has restarted")


CASES = {"quorum-return": (recovers, 5)}

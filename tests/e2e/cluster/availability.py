"""The fault benchmark: how long writes pause while one thing restarts or fails. docs/performance.md states its results.

A lost event, a failed write and a restart of a pod that the fault did not hit fail a case. SCENARIOS selects faults, and RUNS is their count.
"""
from __future__ import annotations

import functools
import os
import pathlib
import re
import time
from collections.abc import Callable

import gallery
from cluster import Cluster, wait_until
from fault_bench import AUTO_RECOVERY, BOOKIE, CONTROLLER, RUNS, STORE, ZOOKEEPER, Bench
from load import PRAVEGA_BOOKIES
from moves import CONFIG, PV, ZK

STORES = f"{PV}.pravega.segmentStoreReplicas"
PRAVEGA_IMAGES = {**PRAVEGA_BOOKIES, f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"}}
SECURITY = {
    f"{CONFIG}.certManager": {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "key-stores", "key": "password"}},
    f"{ZK}.tls.secretName": "zookeeper-tls",
    f"{PV}.tls.static": {"controllerSecret": "controller-tls", "segmentStoreSecret": "segment-store-tls"},
    f"{PV}.authentication": {"enabled": True, "passwordAuthSecret": "users", "controllerTokenSecret": "controller-token",
                             "segmentStoreTokenSecret": "segment-store-token"},
}


def restart(bench: Bench, _run: int, component: str = "segment-store", pods: str = STORE) -> list[str]:
    bench.typist.types(f"{bench.command(f'apply --yes --restart={component}')}\n")
    return [pods]


def drain(bench: Bench, _run: int) -> list[str]:
    """Drains each node as soon as the pods of the previous one are ready again."""
    for node in bench.cluster.nodes[1:]:
        bench.cluster.kubectl("drain", node, "--delete-emptydir-data", "--timeout=10m")
        bench.cluster.kubectl("uncordon", node)
        bench.stack.wait(600)
    return [""]


def remove_store(bench: Bench, _run: int) -> list[str]:
    for replicas in (2, 3):
        bench.settings[STORES] = replicas
        bench.typist.types(f"{bench.command('apply --yes')}\n")
    return [f"{STORE}-2"]


def freeze_member(bench: Bench, run: int) -> list[str]:
    """Freezes a member for 40 seconds. A server also counts as hit if another member rejects its session within 12 seconds.

    A follower reports heartbeats to the leader once per second, so the freeze can lose one. A server that knows only the Service
    and gets the frozen member again needs more than 13 seconds, and its restart fails the case.
    """
    member, *others = (f"{ZOOKEEPER}-{(run + offset) % 3}" for offset in range(3))
    with bench.frozen(member):
        time.sleep(12)
        logs = "".join(bench.stack.kubectl("logs", other, "--since=14s") for other in others)
        time.sleep(28)
    addresses = re.findall(r"Invalid session \S+ for client /([\d.]+):", logs)
    expired = [pod["metadata"]["name"] for pod in bench.stack.pods() if pod["status"].get("podIP") in addresses]
    if expired:
        print(f"      ZooKeeper ended the sessions of {', '.join(expired)}", flush=True)
    return [member, *expired]


def freeze_quorum(bench: Bench, run: int) -> list[str]:
    """Freezes two members for a minute. The controllers and AutoRecovery cannot run without a session, so they count as hit."""
    members = [f"{ZOOKEEPER}-{(run + offset) % 3}" for offset in range(2)]
    with bench.frozen(members[0]), bench.frozen(members[1]):
        time.sleep(60)
    time.sleep(100)
    return [*members, CONTROLLER, AUTO_RECOVERY]


def freeze_bookie(bench: Bench, run: int) -> list[str]:
    pod = f"{BOOKIE}-{run % 3}"
    with bench.frozen(pod):
        time.sleep(50)
    return [pod]


def signal_store(name: str, bench: Bench, run: int) -> list[str]:
    """A frozen segment store stays frozen until its liveness probe restarts it."""
    pod = f"{STORE}-{run % 3}"
    bench.await_restart(pod, lambda: bench.signal(name, bench.processes(pod)[0]))
    return [pod]


def cut_off_node(bench: Bench, run: int) -> list[str]:
    """Drops all traffic of a node with a segment store, a bookie and a ZooKeeper member, and connects the node again after 50 seconds."""
    placed = bench.pods_by_node()
    nodes = [node for node, pods in placed.items() if all(any(pod.startswith(kind) for pod in pods) for kind in (STORE, BOOKIE, ZOOKEEPER))]
    node = nodes[run % len(nodes)]
    print(f"      {node} runs {', '.join(placed[node])}", flush=True)
    bench.cluster.inside("ip", "link", "set", node, "nomaster")
    time.sleep(int(os.environ.get("OUTAGE_SECONDS", "50")))
    bench.cluster.inside("ip", "link", "set", node, "master", "switch")
    wait_until(f"{node} is ready", 180, lambda: bench.cluster.kubectl("get", "node", node, "-o", "jsonpath={..taints}"))
    return placed[node]


FAULTS: dict[str, Callable[[Bench, int], list[str]]] = {
    "restart": restart,
    "removed-store": remove_store,
    "drain": drain,
    "zookeeper-restart": functools.partial(restart, component="zookeeper", pods=ZOOKEEPER),
    "bookie-restart": functools.partial(restart, component="bookie", pods=BOOKIE),
    "controller-restart": functools.partial(restart, component="controller", pods=CONTROLLER),
    "frozen-member": freeze_member,
    "frozen-quorum": freeze_quorum,
    "frozen-bookie": freeze_bookie,
    "frozen-store": functools.partial(signal_store, "STOP"),
    "killed-store": functools.partial(signal_store, "KILL"),
    "unreachable-node": cut_off_node,
}


def plain(cluster: Cluster, pravegagen: pathlib.Path) -> Bench:
    return Bench(cluster, pravegagen, {})


def with_pravega_images(cluster: Cluster, pravegagen: pathlib.Path) -> Bench:
    return Bench(cluster, pravegagen, dict(PRAVEGA_IMAGES))


def secured(cluster: Cluster, pravegagen: pathlib.Path) -> Bench:
    """Clients authenticate and use TLS, and the servers connect to ZooKeeper with TLS."""
    bench = Bench(cluster, pravegagen, dict(SECURITY))
    gallery.issuer(bench.around)
    gallery.passwords(bench.around)
    return bench


def exposed(cluster: Cluster, pravegagen: pathlib.Path) -> Bench:
    """The servers run Pravega's three images, and the clients connect from outside the cluster through node ports."""
    bench = Bench(cluster, pravegagen, {**PRAVEGA_IMAGES, f"{PV}.externalAccess": {"enabled": True, "type": "NodePort"}})
    gallery.node_ports(bench.around)
    return bench


def benchmark(deployment: Callable[[Cluster, pathlib.Path], Bench], *faults: str) -> tuple[Callable[[Cluster, pathlib.Path], None], int]:
    def case(cluster: Cluster, pravegagen: pathlib.Path) -> None:
        bench = deployment(cluster, pravegagen)
        with bench.serving():
            for name in os.environ.get("SCENARIOS", ",".join(faults)).split(","):
                bench.measure(name, FAULTS[name], RUNS * 3 if name == "frozen-member" else RUNS)

    return case, 5


CASES = {
    "pause-restarts": benchmark(plain, "restart", "removed-store"),
    "pause-other-restarts": benchmark(plain, "zookeeper-restart", "bookie-restart", "controller-restart"),
    "pause-drains": benchmark(plain, "drain"),
    "pause-faults": benchmark(plain, "frozen-member", "frozen-bookie", "frozen-store", "killed-store", "unreachable-node"),
    "pause-quorum": benchmark(plain, "frozen-quorum"),
    "pause-quorum-4.14": benchmark(with_pravega_images, "frozen-quorum"),
    "pause-tls": benchmark(secured, "restart"),
    "pause-outside": benchmark(exposed, "restart"),
}

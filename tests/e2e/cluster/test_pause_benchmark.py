"""Measures how long writes pause while one thing restarts or fails. RUNS sets the number of trials for each fault.

A case fails if a client waits more than 1.5 times as long as the upper end of its range in docs/performance.md. It also fails for a lost event,
a failed write, and a restart of a pod that the fault did not hit.
"""
from __future__ import annotations

import os
import statistics
import time
from collections.abc import Callable
from functools import partial

import pytest
from harness import cert_manager, faults
from harness.credentials import create_users
from harness.deployment import Deployment
from harness.gallery import node_port_address
from harness.handover import handovers
from harness.outcomes import check, report, wait_until
from harness.pause_limits import CLIENTS, excessive_waits
from harness.runner import Setup, on
from harness.settings import (
    ANY_CLIENT,
    AUTHENTICATION,
    AUTO_RECOVERY,
    BOOKIE,
    CERT_MANAGER,
    CONTROLLER,
    PRAVEGA_IMAGES,
    PV,
    STORE,
    STORES,
    TLS,
    ZOOKEEPER,
)
from harness.writers import install_available, starts, writing

RUNS = int(os.environ.get("RUNS", "1"))
UNREACHABLE_SECONDS = 50


# Each fault gets the number of the trial, so that it can hit another pod each time. It returns the prefixes of the pods that it hits.

def restart_stores(site: Deployment, _run: int) -> list[str]:
    with handovers(site):
        site.run("apply --yes --restart=segment-store")
    return [STORE]


def restart(component: str, pods: str, site: Deployment, _run: int) -> list[str]:
    before = site.history.of(component)
    site.run(f"apply --yes --restart={component}")
    check(f"every {component} pod is replaced", [pod.name for pod in before if not pod.deleted_at])
    return [pods]


def restart_bookies(site: Deployment, run: int) -> list[str]:
    """`--restart=bookie` includes AutoRecovery."""
    (auto_recovery,) = site.history.of("autorecovery")
    hit = restart("bookie", BOOKIE, site, run)
    wait_until("AutoRecovery is replaced", 30, lambda: "" if auto_recovery.deleted_at else f"{auto_recovery.name} is still running")
    return [*hit, AUTO_RECOVERY]


def drain(site: Deployment, _run: int) -> list[str]:
    """Drains each node as soon as the pods of the previous one are ready again."""
    with handovers(site):
        for node in site.cluster.nodes[1:]:
            site.kubectl("drain", node, "--delete-emptydir-data", "--timeout=10m")
            site.kubectl("uncordon", node)
            site.wait(600)
    return [""]


def remove_store(site: Deployment, _run: int) -> list[str]:
    with handovers(site):
        for replicas in (2, 3):
            site.settings[STORES] = replicas
            site.run("apply --yes")
    return [f"{STORE}-2"]


def freeze_member(site: Deployment, run: int) -> list[str]:
    member = f"{ZOOKEEPER}-{run % 3}"
    with faults.frozen(site, member):
        time.sleep(40)
    return [member]


def freeze_quorum(site: Deployment, run: int) -> list[str]:
    """Freezes two members for a minute. The controllers and AutoRecovery cannot run without a session, so they count as hit."""
    members = [f"{ZOOKEEPER}-{(run + offset) % 3}" for offset in range(2)]
    with faults.frozen(site, members[0]), faults.frozen(site, members[1]):
        time.sleep(60)
    time.sleep(100)
    return [*members, CONTROLLER, AUTO_RECOVERY]


def freeze_bookie(site: Deployment, run: int) -> list[str]:
    pod = f"{BOOKIE}-{run % 3}"
    with faults.frozen(site, pod):
        time.sleep(50)
    return [pod]


def signal_store(name: str, site: Deployment, run: int) -> list[str]:
    """A frozen segment store stays frozen until its liveness probe restarts it."""
    pod = f"{STORE}-{run % 3}"
    before = starts(site)[pod]
    site.signal(name, site.processes(pod)[0])
    wait_until(f"{pod} restarts", 300, lambda: "" if starts(site).get(pod, before) != before else "it has not restarted")
    return [pod]


def cut_off_node(site: Deployment, run: int) -> list[str]:
    """Drops all traffic of a node with a segment store, a bookie and a ZooKeeper member, and then connects the node again."""
    running = [pod for pod in site.pods() if pod["status"]["phase"] == "Running"]
    placed = {node: [pod["metadata"]["name"] for pod in running if pod["spec"]["nodeName"] == node] for node in site.cluster.nodes[1:]}
    nodes = [node for node, pods in placed.items() if all(any(pod.startswith(kind) for pod in pods) for kind in (STORE, BOOKIE, ZOOKEEPER))]
    node = nodes[run % len(nodes)]
    report(f"{node} runs {', '.join(placed[node])}")
    site.cluster.inside("ip", "link", "set", node, "nomaster")
    time.sleep(UNREACHABLE_SECONDS)
    site.cluster.inside("ip", "link", "set", node, "master", "switch")
    wait_until(f"{node} is ready", 180, lambda: site.cluster.kubectl("get", "node", node, "-o", "jsonpath={..taints}"))
    return placed[node]


def measure(site: Deployment, event: str, fault: Callable[[Deployment, int], list[str]]) -> None:
    with writing(site) as writers:
        trials = [writers.trial(event, partial(fault, site, run)) for run in range(RUNS)]
    for client in CLIENTS:
        waits = [trial[client] for trial in trials]
        report(f"{event}, {client} client: median {statistics.median(waits):.1f} s ({min(waits)} to {max(waits)})")
    check("the pauses are within their limits", [problem for trial in trials for problem in excessive_waits(event, trial)])
    if fault is cut_off_node:
        # The node returns before any limit is reached, so the limits miss a recovery that waits for the node's bookie.
        check("the manual's client writes again before the node returns",
              [f"it waited for {trial['manual']} s" for trial in trials if trial["manual"] >= UNREACHABLE_SECONDS])


def install_secured(site: Deployment) -> None:
    """Clients authenticate and use TLS, and the servers connect to ZooKeeper with TLS."""
    cert_manager.start(site.cluster)
    cert_manager.create_issuer(site)
    create_users(site)
    install_available(site, CERT_MANAGER | TLS | AUTHENTICATION)


def install_exposed(site: Deployment) -> None:
    """The servers run Pravega's three images, and the clients connect from outside the cluster through node ports."""
    install_available(site, {**PRAVEGA_IMAGES, **ANY_CLIENT, f"{PV}.externalAccess": {"enabled": True, "type": "NodePort"}, f"{PV}.trustedNetwork": True})
    site.outside = node_port_address(site)


PLAIN, SECURED, EXPOSED = (Setup(5, install, namespace="streams") for install in (install_available, install_secured, install_exposed))
# Each case has a deployment, the start of its row in docs/performance.md, and a fault.
PAUSES: dict[str, tuple[Setup, str, Callable[[Deployment, int], list[str]]]] = {
    "restart": (PLAIN, "Rolling restart of the segment stores", restart_stores),
    "removed-store": (PLAIN, "A segment store is removed", remove_store),
    "drain": (PLAIN, "Every node is drained", drain),
    "zookeeper-restart": (PLAIN, "Rolling restart of ZooKeeper", partial(restart, "zookeeper", ZOOKEEPER)),
    "bookie-restart": (PLAIN, "Rolling restart of the bookies", restart_bookies),
    "controller-restart": (PLAIN, "Rolling restart of the controllers", partial(restart, "controller", CONTROLLER)),
    "frozen-member": (PLAIN, "A ZooKeeper member is frozen", freeze_member),
    "frozen-quorum": (PLAIN, "Two of the three members are frozen", freeze_quorum),
    "frozen-bookie": (PLAIN, "A bookie is frozen", freeze_bookie),
    "frozen-store": (PLAIN, "A segment store is frozen", partial(signal_store, "STOP")),
    "killed-store": (PLAIN, "A segment store is killed", partial(signal_store, "KILL")),
    "unreachable-node": (PLAIN, "A node with a segment store", cut_off_node),
    "restart-tls": (SECURED, "The same with TLS", restart_stores),
    "restart-outside": (EXPOSED, "The same with Pravega's three images, for clients outside", restart_stores),
    "frozen-quorum-old-images": (EXPOSED, "The same with Pravega's three images |", freeze_quorum),
}


@pytest.mark.parametrize("name", [pytest.param(name, marks=on(setup)) for name, (setup, _, _) in PAUSES.items()])
def test_pause(site: Deployment, name: str) -> None:
    measure(site, *PAUSES[name][1:])

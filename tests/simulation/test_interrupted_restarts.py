"""A plan changes an object that the servers read only at startup. The executor is killed after each write, and must not forget the restart."""
from __future__ import annotations

from typing import Any

import events
import pytest
from cluster.resources import BK, PV, ZK
from scenarios import HARDENED, OPERATOR_MODE, Change, Deployment
from simulation import converge, create_world, format_trace
from world import Event

ROLE = {"eks.amazonaws.com/role-arn": "arn:aws:iam::111122223333:role/new"}
# Each row has the deployment, the change, the object that it writes, and the prefixes of the pods that read the object.
CHANGES = {
    "identity of the controllers": (HARDENED, Change("role", {PV: {"pravega": {"controllerServiceAccountAnnotations": ROLE}}}),
                                    "ServiceAccount/pravega-pravega-controller", ("pravega-pravega-controller",)),
    "identity and another bookie": (HARDENED, Change("role", {BK: {"serviceAccountAnnotations": ROLE, "replicas": 6}}), "ServiceAccount/bk-bookie", ("bk",)),
    "ConfigMap in operator mode": (OPERATOR_MODE, Change("tick", {ZK: {"config": {"tickTime": 3000}}}), "ConfigMap/zk-configmap", ("zk",)),
}


def run_killed(driver: Any, deployment: Deployment, change: Change, *pending: Event) -> tuple[Any, set[str], set[str]]:
    """Returns the world, the pods that ran before the change, and those of them that were replaced."""
    world = create_world(driver, deployment, change, *pending)
    before = world.cluster.uids("Pod")
    assert (converge(world), world.pending) == ("done", []), format_trace(world)
    return world, set(before), {name for name, uid in before.items() if world.cluster.uids("Pod").get(name) != uid}


@pytest.mark.sampled
@pytest.mark.parametrize("case", CHANGES)
@pytest.mark.parametrize("name", ["next", "reconcile", "apply", "script"])
def test_restart_survives_a_kill(executors: Any, name: str, case: str) -> None:
    deployment, change, written, readers = CHANGES[case]
    reference, _, _ = run_killed(executors[name], deployment, change)
    last = next(number for number, line in enumerate(reference.writes, 1) if written in line) + 2
    for count in range(1, last + 1):
        world, pods, replaced = run_killed(executors[name], deployment, change, Event(events.kill, writes=count))
        assert replaced == {pod for pod in pods if pod.startswith(readers)}, format_trace(world)

"""The API server stores a write, but the executor receives an error. Each write of a change loses its reply in turn."""

import pytest
from cluster import ApiError
from cluster.resources import BK, ZK
from scenarios import BOOKKEEPER, CONFIGURE_ZOOKEEPER, HARDENED, LARGE_ZOOKEEPER, ZOOKEEPER, replace, restart, scale
from simulation import converge, create_world, format_trace
from world import Event

CHANGES = [(ZOOKEEPER, CONFIGURE_ZOOKEEPER), (ZOOKEEPER, restart("zookeeper")), (ZOOKEEPER, replace("zk-1")), (LARGE_ZOOKEEPER, scale(ZK, 3)),
           (BOOKKEEPER, replace("bk-bookie-1")), (BOOKKEEPER, scale(BK, 4)), (HARDENED, restart("segment-store"))]


def lose_reply(world, _):
    """Kubernetes finishes its work before the executor reaches the API server again."""
    world.event_count += 1
    world.log("EVENT the reply to this write is lost")
    world.run_controllers(60, 5)
    raise ApiError(500, "etcdserver: request timed out")


def deletions(world):
    return [line for line in world.writes if line.startswith(("delete Pod/", "delete PersistentVolumeClaim/"))]


def check_each_write(driver, deployment, change):
    reference = create_world(driver, deployment, change)
    assert converge(reference) == "done"
    # The records on PVCs trigger no event.
    for count in range(1, sum("pravegagen.io/record" not in line for line in reference.writes) + 1):
        world = create_world(driver, deployment, change, Event(lose_reply, writes=count))
        assert (converge(world), world.pending, deletions(world)) == ("done", [], deletions(reference)), format_trace(world)


@pytest.mark.parametrize(("deployment", "change"), CHANGES, ids=lambda one: one.name)
@pytest.mark.parametrize("name", ["next", "reconcile"])
def test_library_deletes_nothing_twice(executors, name, deployment, change):
    check_each_write(executors[name], deployment if executors[name].accepts(deployment) else HARDENED, change)


@pytest.mark.sampled
@pytest.mark.parametrize(("deployment", "change"), CHANGES, ids=lambda one: one.name)
@pytest.mark.parametrize("name", ["apply", "script"])
def test_command_deletes_nothing_twice(executors, name, deployment, change):
    check_each_write(executors[name], deployment, change)

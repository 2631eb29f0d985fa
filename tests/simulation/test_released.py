"""Today's executors finish the plans that the executors of released commits began."""

import contextlib
import dataclasses
import itertools

import drivers
import events
import pytest
import yaml
from cluster.library import Library
from cluster.resources import BK, PV, ZK
from released_build import released_build, releases_since
from scenarios import CONFIGURE_ZOOKEEPER, HARDENED, OPERATOR_MODE, Input, restart, scale, upgrade
from simulation import converge, create_world, format_trace
from world import Event, KilledError

CHANGES = {
    "upgrade": (HARDENED, CONFIGURE_ZOOKEEPER + upgrade(BK, "4.17.4") + upgrade(PV, "0.13.0")),
    "scale-down": (HARDENED, scale(BK, 4)),
    "scale-up": (HARDENED, scale(ZK, 5)),
    "restart": (HARDENED, restart("bookie")),
    "operator-mode": (OPERATOR_MODE, upgrade(BK, "0.13.0")),
}


class Hook(drivers.Apply):
    """Runs `apply` with the flags of the pod that the Argo CD plugin renders."""

    def command(self, gateway, given, *words, **options):
        if words[0] == "apply":
            environment = {"ARGOCD_APP_NAME": "app", "ARGOCD_APP_NAMESPACE": "default",
                           "ARGOCD_APP_PARAMETERS": '[{"name": "hookImage", "string": "pravegagen:test"}]'}
            rendered = super().command(gateway, given, "render", "--argocd", options={"set": given.settings}, environment=environment)[1]
            (container,) = [obj["spec"]["containers"][0] for obj in yaml.safe_load_all(rendered) if obj["kind"] == "Pod"]
            words = ("apply", *(word for word in container.get("command", []) + container.get("args", []) if word.startswith("-")))
        return super().command(gateway, given, *words, **options)


def executors_of(build, library, helpers):
    command = build / "cmd/pravegagen/pravegagen"
    return {"operator": drivers.Reconcile(library), "command": drivers.Apply(command, helpers), "hook": Hook(command, helpers)}


@pytest.fixture(scope="module", params=releases_since("51a3a2b1"))
def commit(request):
    return request.param


@pytest.fixture(scope="module")
def released(commit, cluster_helpers):
    with Library(released_build(commit) / "tests/api/reconcile/call_driver", is_released=True) as library:
        found = executors_of(released_build(commit), library, cluster_helpers)
        for driver in (found["command"], found["hook"]):
            driver.install = lambda deployment, cluster, driver=driver: drivers.Reconcile.install(driver, deployment, cluster)
        yield found


@pytest.mark.parametrize("change", CHANGES)
@pytest.mark.parametrize("executor", ["command", "hook", "operator"])
def test_half_finished_plan_is_finished(released, built, library, cluster_helpers, executor, change):
    """The released executor installs the cluster, and is killed after each write of the change in turn."""
    current = executors_of(built("."), library, cluster_helpers)[executor]
    for writes in itertools.count(1):
        world = create_world(released[executor], *CHANGES[change], Event(events.kill, writes=writes))
        with contextlib.suppress(KilledError):
            assert world.driver.run(world).state == "done"
        is_last, world.pending = bool(world.pending), []
        world.driver, world.memory, world.known_reads, world.own_rollouts = current, {}, [], {}
        deployment, step = CHANGES[change]
        if deployment is HARDENED:  # The first NetworkPolicy of a running cluster needs this upgrade step.
            deployment = dataclasses.replace(deployment, config=("networkPolicy.clients=[{podSelector: {}}]",))
        world.input = Input(deployment, step)
        try:
            assert converge(world) == "done"
        except AssertionError as error:
            error.add_note(format_trace(world))
            raise
        if is_last:
            break
    assert writes > 1

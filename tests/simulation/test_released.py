"""Runs the executors of released commits. The simulation must find their known faults, and today's must finish their plans."""

import contextlib
import itertools
import re

import drivers
import events
import pytest
import yaml
from cluster.library import Library
from cluster.resources import BK, PV, ZK
from incidents import Incident
from lifecycle import Lifecycle
from released_build import released_build
from safety import ViolationError
from scenarios import CONFIGURE_ZOOKEEPER, HARDENED, OPERATOR_MODE, Input, restart, scale, upgrade
from simulation import converge, create_world, format_trace
from world import Event, KilledError

KNOWN_FAULTS = {
    "51a3a2b1": {
        "a rollout completes the deletion of PVCs": "invariant 1: .*completes the deletion of",
        "a drain leaves too few writable bookies": "invariant 5: a Job makes a bookie read-only",
        "a rollout continues while a bookie is down": r"invariant 2: in the rolling update of bk-bookie, .* while bk-bookie-\d is down",
        "a finished upgrade can be downgraded": "invariant 1: the downgrade is done",
    },
    "7c1c3eb2": {
        "a teardown that keeps the data destroys it": r"(?s)invariant 1: .*completes the deletion of.*tears the cluster down \(keep data\)",
        "one pod that is down blocks another component": r"(?s)invariant 6: the change has not reached .*permanently down.*Replicas to 4",
        "the Job that precedes the cure needs the cure": r"(?s)invariant 6: .*requests: cure.*Job/bk-bookie\S*-copies.*no running pod",
    },
}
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
    return {"next": drivers.Next(library), "operator": drivers.Reconcile(library), "command": drivers.Apply(command, helpers),
            "hook": Hook(command, helpers)}


@pytest.fixture(scope="module", params=KNOWN_FAULTS)
def commit(request):
    return request.param


@pytest.fixture(scope="module")
def released(commit, cluster_helpers):
    with Library(released_build(commit) / "tests/api/reconcile/call_driver") as library:
        found = executors_of(released_build(commit), library, cluster_helpers)
        for driver in (found["command"], found["hook"]):
            driver.install = lambda deployment, cluster, driver=driver: drivers.Reconcile.install(driver, deployment, cluster)
        yield found


def test_seeds_find_the_known_faults(commit, released):
    missing = dict(KNOWN_FAULTS[commit])
    for seed, kind in itertools.product(range(1, 2001), (Incident, Lifecycle)):
        if not missing:
            break
        story = kind(released["next"], seed)
        try:
            story.run()
        except ViolationError as error:
            for fault in [fault for fault, pattern in missing.items() if re.match(pattern, f"{error}\n{format_trace(story.world)}")]:
                print(f"Seed {seed} finds that {fault}: {error}")
                del missing[fault]
    assert not missing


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
        world.input = Input(*CHANGES[change])
        try:
            assert converge(world) == "done"
        except AssertionError as error:
            error.add_note(format_trace(world))
            raise
        if is_last:
            break
    assert writes > 1

"""The connection fails, or a call of kubectl hangs. Every executor that runs kubectl has the same retries and time limits."""

import re
import select
from unittest import mock

import pytest
from cluster.gateway import HangError
from cluster.kubectl import Kubectl
from scenarios import CONFIGURE_ZOOKEEPER, HARDENED, ZOOKEEPER, restart
from simulation import create_world, format_trace
from test_snapshots import AZURE

EXECUTORS = ["apply", "script", "json", "workflow"]
MEMBERS = ["zk-2", "zk-1", "zk-0"]
STORES = [f"pravega-pravega-segment-store-{ordinal}" for ordinal in (2, 1, 0)]
REFUSED = 1, "", "The connection to the server was refused\n"
# A call at which a fault starts, and whether the API server has handled that call.
MOMENTS = {
    "read": (" get .*pod", False), "dry run": ("--dry-run=server", False), "query": (" exec ", False),
    "apply": (" apply (?!.*--dry-run)", False), "stored apply": (" apply (?!.*--dry-run)", True),
    "deletion": (" delete --raw", False), "stored deletion": (" delete --raw", True),
}


class Run:
    """Runs one change. `fault` gets each command and a function that performs it, and returns the reply."""

    def __init__(self, driver, deployment, change):
        self.world, self.gateway = create_world(driver, deployment, change), None
        self.outage = range(0)

    def finish(self, fault):
        world, connect, pause = self.world, self.world.driver.connect, self.world.pause

        def run(command):
            if int(world.cluster.seconds) in self.outage and command.verb != "config" and "local" not in command.flags:
                return REFUSED
            return fault(command, lambda: Kubectl.run(self.gateway.kubectl, command))

        def connect_with_faults(cluster):
            self.gateway = connect(cluster)
            self.gateway.kubectl.run = run
            return self.gateway

        def pause_exactly(seconds=0):
            # Otherwise, the clock of an idle cluster would skip the outage.
            if int(world.cluster.seconds) in self.outage:
                world.cluster.seconds += seconds * 10
            else:
                pause(seconds)

        with mock.patch.object(world.driver, "connect", connect_with_faults), mock.patch.object(world, "pause", pause_exactly):
            return world.driver.run(world)

    def finish_with_outage(self, pattern, is_handled, seconds, meanwhile=lambda: None):
        def fault(command, perform):
            if self.outage or not self.has_started(command) or not re.search(pattern, f" {command.line}", re.IGNORECASE):
                return perform()
            if is_handled:
                perform()
            meanwhile()
            self.outage = range(int(self.world.cluster.seconds), int(self.world.cluster.seconds) + seconds)
            return REFUSED

        outcome = self.finish(fault)
        assert self.outage, "no call matches"
        return outcome

    def hang(self, seconds):
        self.world.cluster.seconds += seconds
        raise HangError

    def has_started(self, command):
        """The earlier calls belong to the planner."""
        return self.world.writes or command.is_write

    def stopped(self):
        return [line.removeprefix("delete Pod/") for line in self.world.writes if line.startswith("delete Pod/")]

    def assert_result(self, outcome, state, stopped):
        assert (outcome.state, self.stopped()) == (state, stopped), format_trace(self.world)


@pytest.mark.sampled
@pytest.mark.parametrize("moment", MOMENTS)
@pytest.mark.parametrize("executor", EXECUTORS)
def test_rollout_outlasts_an_outage(executors, executor, moment):
    run = Run(executors[executor], ZOOKEEPER, CONFIGURE_ZOOKEEPER)
    run.assert_result(run.finish_with_outage(*MOMENTS[moment], 100), "done", MEMBERS)


@pytest.mark.parametrize("executor", EXECUTORS)
def test_executor_gives_up_after_two_minutes(executors, executor):
    run = Run(executors[executor], ZOOKEEPER, CONFIGURE_ZOOKEEPER)
    outcome = run.finish_with_outage(" delete --raw", False, 3600)
    run.assert_result(outcome, "blocked", [])
    assert "lost the connection to the api server" in outcome.details.lower()
    assert 120 <= run.world.cluster.seconds - run.outage.start < 150


@pytest.mark.parametrize(("executor", "pattern"), [("apply", " delete --raw"), ("script", " delete --raw"), ("script", r"jsonpath=\{.metadata.namespace\};end$")])
def test_checks_from_before_an_outage_permit_no_deletion(executors, executor, pattern):
    run = Run(executors[executor], ZOOKEEPER, CONFIGURE_ZOOKEEPER)
    run.assert_result(run.finish_with_outage(pattern, False, 30, lambda: run.world.cluster.lose_pod("zk-0")), "blocked", [])


@pytest.mark.parametrize("kept", [0, 0.5], ids=["empty", "truncated"])
@pytest.mark.parametrize("executor", ["apply", "script"])
def test_lost_output_stops_the_plan(executors, executor, kept):
    """After the first write, kubectl succeeds but loses the output of each read."""
    def fault(command, perform):
        code, output, errors = perform()
        return code, output[:int(len(output) * kept)] if command.verb == "get" and run.world.writes else output, errors

    run = Run(executors[executor], ZOOKEEPER, CONFIGURE_ZOOKEEPER)
    outcome = run.finish(fault)
    run.assert_result(outcome, "blocked", [])
    assert "kubectl succeeded" in outcome.details


def test_deployment_restarts_once_after_a_lost_reply(executors):
    run = Run(executors["json"], HARDENED, restart("controller"))
    assert run.finish_with_outage(" patch deployment.*restartedAt", True, 30).state == "done"
    assert sum(" template" in line for line in run.world.writes) == 1, format_trace(run.world)


@pytest.mark.sampled
@pytest.mark.parametrize("moment", MOMENTS)
@pytest.mark.parametrize("executor", EXECUTORS)
def test_rollout_outlasts_a_call_that_hangs(executors, executor, moment):
    run, (pattern, is_handled), hung = Run(executors[executor], ZOOKEEPER, CONFIGURE_ZOOKEEPER), MOMENTS[moment], []

    def fault(command, perform):
        if hung or not run.has_started(command) or not re.search(pattern, f" {command.line}", re.IGNORECASE):
            return perform()
        hung.append(is_handled and perform())
        return run.hang(21 if moment == "query" else 91)

    run.assert_result(run.finish(fault), "done", MEMBERS)
    assert hung


@pytest.mark.parametrize(("component", "verb"), [("zookeeper", "exec"), ("segment-store", "logs")])
@pytest.mark.parametrize("executor", ["apply", "script"])
def test_no_pod_stops_while_the_queries_hang(executors, executor, component, verb):
    run = Run(executors[executor], HARDENED, restart(component))

    def fault(command, perform):
        return run.hang(400) if command.verb == verb else perform()

    run.assert_result(run.finish(fault), "blocked", [])


@pytest.mark.parametrize("deployment", [HARDENED, AZURE], ids=lambda one: one.name)
@pytest.mark.parametrize("executor", ["apply", "script"])
def test_logs_are_read_once_and_in_parallel(executors, executor, deployment):
    run, reads = Run(executors[executor], deployment, restart("segment-store")), []

    def fault(command, perform):
        if command.verb == "logs" and run.stopped():
            reads.append((len(run.stopped()), command.arguments[0]))
            # The first read gets its reply only after another request has arrived.
            assert len(reads) > 1 or select.select([run.gateway.listener], [], [], 15)[0], "the logs are read one at a time"
        return perform()

    run.assert_result(run.finish(fault), "done", STORES)
    assert sorted(reads) == sorted((stops, store) for stops in (1, 2) for store in STORES)

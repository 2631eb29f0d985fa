"""Runs seeded simulations of the executors. See README.md."""

import pytest
from incidents import Incident
from lifecycle import Lifecycle
from simulation import format_trace

RECONCILE_INTERVAL = 8
pytestmark = pytest.mark.sampled


def pytest_generate_tests(metafunc):
    last = 80 if metafunc.function is test_library else 8
    metafunc.parametrize("seed", metafunc.config.getoption("seeds") or range(1, last + 1))


def simulate(request, executor, seed):
    """A seed runs a change among faults that end, and then a change on a cluster that stays broken."""
    print(f"Replay: pytest-3 tests/simulation/test_seeds.py::{request.function.__name__} --seeds={seed} -s")
    for kind in (Incident, Lifecycle):
        story = kind(executor, seed)
        try:
            print(f"Result: {story.run()}")
        finally:
            print(format_trace(story.world, None if request.session.testscollected == 1 else 20))


def test_library(request, executors, seed):
    simulate(request, executors["next" if seed % RECONCILE_INTERVAL else "reconcile"], seed)


def test_apply(request, executors, seed):
    simulate(request, executors["apply"], seed)


def test_script(request, executors, seed):
    simulate(request, executors["script"], seed)


def test_json_commands(request, executors, seed):
    simulate(request, executors["json"], seed)

"""Runs seeded simulations of the executors. See README.md."""

import pytest
from lifecycle import Lifecycle
from simulation import format_trace

RECONCILE_INTERVAL = 8
pytestmark = pytest.mark.sampled


def pytest_generate_tests(metafunc):
    last = 80 if metafunc.function is test_library else 8
    metafunc.parametrize("seed", metafunc.config.getoption("seeds") or range(1, last + 1))


def simulate(request, executor, seed):
    lifecycle = Lifecycle(executor, seed)
    print(f"Replay: pytest-3 tests/simulation/test_seeds.py::{request.function.__name__} --seeds={seed} -s")
    try:
        print(f"Result: {lifecycle.run()}")
    finally:
        print(format_trace(lifecycle.world, None if request.session.testscollected == 1 else 20))


def test_library(request, executors, seed):
    simulate(request, executors["next" if seed % RECONCILE_INTERVAL else "reconcile"], seed)


def test_apply(request, executors, seed):
    simulate(request, executors["apply"], seed)


def test_script(request, executors, seed):
    simulate(request, executors["script"], seed)

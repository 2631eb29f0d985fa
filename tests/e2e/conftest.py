"""Fixtures for the control plane with simulated pods. cluster/conftest.py has the one for real nodes."""
import concurrent.futures
import contextlib

import pytest
from suite import guard
from suite.plane import Plane, binaries


@pytest.fixture(scope="class")
def start_plane(request, pravegagen):
    """Returns a function that starts a control plane. It stops after the test, or after the last test of a class."""
    logs = request.config.getoption("logs")
    with contextlib.ExitStack() as planes:
        def start(plane=None, api_only=False, with_guard=False, **options):
            plane = plane or Plane(binaries(), **options)
            planes.callback(plane.stop, logs and logs / request.node.name)
            plane.start(api_only)
            if with_guard:
                guard.install(plane, pravegagen)
            return plane

        yield start


@pytest.fixture(scope="class")
def concurrently(request):
    """Returns a function that starts `run(name)` for each selected case of the class, and maps the names to their futures.

    Cases that mostly wait share a control plane in this way. Each test then waits for its own result.
    """
    with contextlib.ExitStack() as pools:
        def start(run, workers):
            pool = concurrent.futures.ThreadPoolExecutor(workers)
            pools.callback(pool.shutdown, wait=False, cancel_futures=True)
            return {name: pool.submit(run, name) for name in start.names}

        start.names = [item.callspec.params["name"] for item in request.session.items if item.cls is request.cls]
        yield start

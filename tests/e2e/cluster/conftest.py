"""Runs each case on the deployment that its mark `on` describes, and records its time."""
from __future__ import annotations

import contextlib
import time

import pytest
from harness.agent_servers import Servers
from harness.cluster import HERE
from harness.runner import Runner, marks_of

TIMES = HERE / "seconds.tsv"


@pytest.fixture(scope="session")
def runner(request, pravegagen):
    with contextlib.closing(Runner(pravegagen, request.session.items, request.config.getoption("logs"))) as shared:
        yield shared


@pytest.fixture(scope="module")
def servers(tmp_path_factory, pravegagen):
    with contextlib.ExitStack() as cleanup:
        yield Servers(tmp_path_factory.mktemp("agent"), pravegagen, cleanup)


@pytest.fixture
def site(runner):
    """A case receives a Deployment in place of this value, because it may start before pytest reaches it."""
    return runner


def record(name, case_seconds, lane_seconds):
    header, *rows = TIMES.read_text().splitlines()
    rows = [row for row in rows if not row.startswith(f"{name}\t")] + [f"{name}\t{case_seconds:.0f}\t{lane_seconds:.0f}"]
    TIMES.write_text("\n".join([header, *sorted(rows), ""]))


@pytest.hookimpl(tryfirst=True)
def pytest_pyfunc_call(pyfuncitem):
    if not marks_of(pyfuncitem):
        return None
    began = time.monotonic()
    seconds = pyfuncitem.funcargs["site"].run(pyfuncitem)
    if pyfuncitem.config.getoption("update"):
        record(f"{pyfuncitem.path.stem}::{pyfuncitem.name}", seconds, time.monotonic() - began)
    return True

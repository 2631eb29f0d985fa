"""Starts the clusters and the deployments that the cases share. See "How cases share deployments" in README.md."""
from __future__ import annotations

import collections
import concurrent.futures
import contextlib
import dataclasses
import itertools
import pathlib
import re
import shutil
import threading
import time
from collections.abc import Callable, Iterator, Mapping, Sequence
from typing import Any

import pytest

from harness.cluster import Cluster
from harness.deployment import Deployment
from harness.outcomes import Failed, report, timed


@dataclasses.dataclass(frozen=True, eq=False)
class Setup:
    """Consecutive cases with the same Setup object share one cluster."""

    nodes: int = 1
    install: Callable[[Deployment], object] | None = None  # It creates the deployment that the cases use one after another.
    at_once: int = 1  # If this is more than 1, the cases run side by side in their own namespaces.
    prepare: Callable[[Deployment], object] = lambda _: None  # It changes the whole cluster, before the first case.
    policies: bool = False  # If this is true, the nodes enforce NetworkPolicies.
    namespace: str = ""  # The default is `default`, or the name of the case if it runs beside others.
    domain: str = "cluster.local"
    memory_gib: int = 12
    within: Setup | None = None  # The nodes join the cluster of that Setup, and run only the pods of this one.


def on(setup: Setup, install: Callable[[Deployment], object] | None = None, consumes: bool = False, namespace: str = "") -> Any:
    """Marks a case. Side by side, the cases with the same `install` share its deployment. A case that consumes it leaves it unusable."""
    consumes = consumes or not (setup.install or install)
    if setup.within:
        return pytest.mark.on.with_args(setup=setup.within, install=setup.install, consumes=consumes, namespace=setup.namespace, nodes=setup.nodes)
    return pytest.mark.on.with_args(setup=setup, install=install, consumes=consumes, namespace=namespace, nodes=0)


def marks_of(item: pytest.Function) -> Mapping[str, Any]:
    mark = item.get_closest_marker("on")
    return mark.kwargs if mark else {}


def name_of(item: pytest.Function) -> str:
    """Turns test_added_log_volume[official] into added-log-volume-official."""
    return re.sub("[^a-z0-9]+", "-", item.name.removeprefix("test_")).strip("-")


@contextlib.contextmanager
def described_failure(site: Deployment) -> Iterator[None]:
    """Prints the pods, and the logs of the unready servers, if the block fails."""
    try:
        yield
    except Exception:
        with contextlib.suppress(Failed):  # The cluster can have ended.
            logs = (f"{pod.name}:\n{site.log(pod.name, '--tail=40')}" for pod in site.history.all() if pod.is_server and not (pod.gone or pod.ready))
            report("\n".join([site.kubectl("get", "pods", "-o", "wide"), *logs]))
        raise


def keep_logs(cluster: Cluster, directory: pathlib.Path) -> None:
    with contextlib.suppress(Failed, OSError):  # Pods can be deleted meanwhile, and the cluster can have ended.
        shutil.copytree(cluster.state / "logs", directory / "cluster", dirs_exist_ok=True)
        (directory / "events").write_text(cluster.kubectl("get", "pods,events", "--all-namespaces", "-o", "wide"))
    for pods in cluster.state.glob("node-*/log/pods"):
        with contextlib.suppress(OSError):
            shutil.copytree(pods, directory, dirs_exist_ok=True)


def remove(site: Deployment) -> None:
    """Stops the pods at once, so that they take no CPU time from the other cases."""
    with contextlib.suppress(Failed):  # The cluster ends after its last case.
        if site.namespace != "default":
            site.kubectl("delete", "namespace", site.namespace, "--wait=false", "--ignore-not-found")
        site.kubectl("delete", "statefulsets,deployments,jobs", "--all", "--wait=false")
        site.kubectl("delete", "pods", "--all", "--grace-period=1", "--wait=false")


class Runner:
    def __init__(self, pravegagen: pathlib.Path, items: Sequence[pytest.Function], logs: pathlib.Path | None) -> None:
        self._pravegagen, self._items, self._logs = pravegagen, items, logs
        self._cleanup = contextlib.ExitStack()
        self._setup: Setup | None = None
        self._site: Deployment
        self._results: dict[pytest.Function, concurrent.futures.Future[float]] = {}

    def close(self) -> None:
        self._setup = None
        self._cleanup.close()

    def run(self, item: pytest.Function) -> float:
        """Returns the seconds of the case itself, without the start of its cluster and a shared installation."""
        marks = marks_of(item)
        setup = marks["setup"]
        try:
            if setup is not self._setup:
                self._start(setup, item)
            if setup.at_once == 1:
                seconds = self._call(item, self._site, must_stay_ready=not marks["consumes"])
        except BaseException:
            self.close()  # The next case gets a new cluster.
            raise
        if setup.at_once > 1:
            return self._results[item].result()
        if marks["consumes"]:
            self.close()
        return seconds

    def _start(self, setup: Setup, first: pytest.Function) -> None:
        self.close()
        chains = self._chains_from(first) if setup.at_once > 1 else []
        own_nodes = [marks_of(chain[0])["nodes"] for chain in chains]
        cluster = Cluster(setup.nodes + sum(own_nodes), setup.domain, setup.memory_gib)
        threads = concurrent.futures.ThreadPoolExecutor(setup.at_once)
        self._cleanup.callback(threads.shutdown, cancel_futures=True)  # Running cases fail when their cluster has ended.
        self._cleanup.callback(cluster.close)
        if self._logs:
            self._cleanup.callback(keep_logs, cluster, self._logs / name_of(first))
        self._site = Deployment(cluster, self._pravegagen, setup.namespace or "default")
        with described_failure(self._site):
            if setup.policies:
                cluster.enforce_policies()
            setup.prepare(self._site)
            if setup.install:
                setup.install(self._site)
        self._setup = setup
        self._results = {item: concurrent.futures.Future() for chain in chains for item in chain}
        shared_pool = cluster.nodes[:setup.nodes] if any(own_nodes) else []
        spare_nodes = iter(cluster.nodes[setup.nodes:])
        for chain, count in zip(chains, own_nodes, strict=True):
            threads.submit(self._run_chain, chain, cluster, list(itertools.islice(spare_nodes, count)) or shared_pool)

    def _chains_from(self, first: pytest.Function) -> list[list[pytest.Function]]:
        """Groups the cases that share the cluster of this one by their deployment."""
        setup = marks_of(first)["setup"]
        chains = collections.defaultdict(list)
        for item in itertools.takewhile(lambda item: marks_of(item).get("setup") is setup, self._items[self._items.index(first):]):
            chains[marks_of(item)["install"] or item].append(item)
        return list(chains.values())

    def _run_chain(self, items: list[pytest.Function], cluster: Cluster, pool: Sequence[str]) -> None:
        """Runs cases that share a deployment, beside other chains. Without a pool, their pods can use every node."""
        site = None
        for item in items:
            marks, result = marks_of(item), self._results[item]
            threading.current_thread().name = name_of(item)
            try:
                if site is None:
                    site = Deployment(cluster, self._pravegagen, marks["namespace"] or name_of(item), pool)
                    if marks["install"]:
                        with described_failure(site):
                            marks["install"](site)
                result.set_result(self._call(item, site, must_stay_ready=not marks["consumes"]))
            except Exception as failure:  # noqa: BLE001 - run() raises it again.
                report(f"FAILED: {failure}")  # pytest reports the cases in order, which can be much later.
                result.set_exception(failure)
            if site and (result.exception() or marks["consumes"] or item is items[-1]):
                remove(site)
                site = None

    @staticmethod
    def _call(item: pytest.Function, site: Deployment, must_stay_ready: bool) -> float:
        began = time.monotonic()
        site.forget_restarts()
        with described_failure(site), timed(f"passed: {name_of(item)}"):
            item.obj(site, **(item.callspec.params if hasattr(item, "callspec") else {}))
            if must_stay_ready:
                site.wait()
        return time.monotonic() - began

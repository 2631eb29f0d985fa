"""Runs rollouts with the StatefulSet controller of the newest Kubernetes release, in which MaxUnavailableStatefulSet is enabled."""
from __future__ import annotations

import contextlib
import pathlib
import subprocess
import time
from collections.abc import Callable, Iterator

from .interference import Scenario, expect
from .live import Watch
from .plane import HERE, Plane, binaries
from .planning import BK

BOOKIES = 5
CHANGE = {(BK, "spec/annotations"): {"example.com/revision": "2"}}
APPLY = "pravegagen render input.yaml | {} | kubectl apply --server-side -f -"
WITHOUT_PARTITION = r"sed -zE 's/ +rollingUpdate:\n +partition: 0\n//g'"


def plane_without_controller() -> Plane:
    plane = Plane(binaries(), nodes=9)
    plane.env.update(PLANE_KCM_ARGS="--controllers=*,-statefulset", PLANE_APISERVER_ARGS="--feature-gates=MaxUnavailableStatefulSet=true")
    return plane


@contextlib.contextmanager
def controller(plane: Plane, directory: pathlib.Path) -> Iterator[None]:
    program = directory / "statefulset-controller"
    subprocess.run(["go", "-C", HERE.parent / "statefulset-controller", "build", "-o", program, "."], check=True)
    with (directory / "controller.log").open("w") as log, subprocess.Popen([program, plane.state / "kubeconfig"], stderr=log) as process:
        try:
            yield
        finally:
            process.kill()


class FirstBookies(Watch):
    """Collects the UID of every pod that is named bk-bookie-0."""

    uids: frozenset[str] = frozenset()

    def changed(self) -> None:
        self.uids |= {pod["metadata"]["uid"] for pod in self.pods.values() if pod["metadata"]["name"] == "bk-bookie-0"}


def count_recreations(s: Scenario, edit: str) -> int:
    """A slow pod holds a plain rollout up at the last bookie. Meanwhile, the first bookie is evicted."""
    s.install(BOOKIES)
    s.run(APPLY.format(edit))
    s.patch("Pod", f"bk-bookie-{BOOKIES - 1}", {"metadata": {"annotations": {"plane/stop-after": "60s"}}})
    s.edit(CHANGE)
    s.run(APPLY.format(edit))
    s.wait("the rollout", lambda: not s.objects("Pod", f"bk-bookie-{BOOKIES - 1}"))
    with FirstBookies(s.cluster.plane, s.namespace) as watch:
        s.api.delete("v1", "Pod", s.namespace, "bk-bookie-0")
        time.sleep(10)
    return len(watch.uids) - 1


def endless_deletion(s: Scenario) -> None:
    """without the partition, the controller deletes an evicted pod again and again"""
    count = count_recreations(s, WITHOUT_PARTITION)
    print(f"Without the partition, the pod was created {count} times in 10 seconds.")
    expect(count > 3, f"the pod was created only {count} times")


def eviction(s: Scenario) -> None:
    """an evicted pod is recreated once"""
    count = count_recreations(s, "cat")
    expect(count == 1, f"the pod was created {count} times")


def update(s: Scenario) -> None:
    """a plan sets OnDelete although the API server has added maxUnavailable, and leaves no difference"""
    s.install(BOOKIES)
    before = s.uids("Pod", "bk-bookie-?")
    s.edit(CHANGE)
    s.run()
    expect(len(before) == BOOKIES and not before & s.uids("Pod"), "a pod was not replaced")
    s.run("pravegagen diff --from-cluster input.yaml")


def interruption(s: Scenario) -> None:
    """a plain apply, without --force-conflicts, completes an interrupted plan"""
    s.install(BOOKIES)
    s.edit(CHANGE)
    with s.paused(lambda call: "delete" in call.split() and "bk-bookie-2" in call):
        s.kill()
    s.run(APPLY.format("cat"))
    s.run("kubectl rollout status statefulset/bk-bookie --timeout=2m\npravegagen diff --from-cluster input.yaml")


SCENARIOS: dict[Callable[[Scenario], None], tuple[str, ...]] = {
    endless_deletion: ("apply",), eviction: ("apply",), update: ("apply", "script"), interruption: ("apply", "script")}

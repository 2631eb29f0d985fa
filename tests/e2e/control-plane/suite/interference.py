"""Changes the cluster while `pravegagen apply` or a script runs, and checks that neither destroys anything because of it.

A kubectl wrapper holds each call until the test releases it, so the second actor always acts between the same two calls.
"""
from __future__ import annotations

import contextlib
import fnmatch
import json
import os
import pathlib
import signal
import subprocess
import time
from collections.abc import Callable, Iterator
from typing import Any

import yaml

from .cases import load_all
from .live import PATIENCE, NotYet, ready, wait_until
from .planning import BK, LARGER, PLANS, SIZE, ZK, Cluster, edited

KUBECTL = """#!/bin/bash
if [ -e hold ]; then
  echo "$*" >"new.$$" && mv "new.$$" "held.$$"
  while [ -e hold ] && [ -e "held.$$" ]; do sleep 0.02; done
  rm -f "held.$$"
fi
"$REAL_KUBECTL" "$@"
code=$?
echo "$code $*" >>calls
exit "$code"
"""
UPDATE = {"apply": "pravegagen apply --yes {} input.yaml",
          "script": "pravegagen plan --from-cluster {} -o script input.yaml >plan.sh; bash plan.sh"}
TEARDOWN = {"apply": "pravegagen teardown --delete-data --apply --yes input.yaml",
            "script": "pravegagen teardown --delete-data -o script input.yaml >plan.sh; bash plan.sh --yes zk"}
PVC = "PersistentVolumeClaim"
VERSIONS = {"StatefulSet": "apps/v1", "Deployment": "apps/v1", "Job": "batch/v1"}
Changes = dict[tuple[str, str], Any]


class Scenario:
    """A namespace with its own kubeconfig, and one of the two executors. The input takes its namespace from the context."""

    def __init__(self, cluster: Any, executor: str) -> None:
        self.cluster, self.executor, self.api, self.namespace = cluster, executor, cluster.api, cluster.namespace
        self.folder: pathlib.Path = cluster.folder
        self.process: Any = None
        self.resources: Any = []
        self.flags = ""
        for log in ("calls", "output"):
            (self.folder / log).touch()
        (self.folder / "kubectl").write_text(KUBECTL)
        (self.folder / "kubectl").chmod(0o755)
        (self.folder / "pravegagen").symlink_to(pathlib.Path(cluster.pravegagen).resolve())
        self.config = json.loads(cluster.plane.kubectl("config", "view", "--minify", "--flatten", "-o", "json").stdout)
        self.config["contexts"][0]["context"]["namespace"] = self.namespace
        self.write_config()

    def write_config(self) -> None:
        (self.folder / "kubeconfig.new").write_text(yaml.safe_dump(self.config))
        (self.folder / "kubeconfig.new").replace(self.folder / "kubeconfig")

    def edit(self, changes: Changes) -> None:
        self.resources = edited(self.resources, changes)
        self.cluster.file("input", self.resources)

    def install(self, bookies: int = 0, flags: str = "") -> None:
        base = load_all((PLANS / "base.yaml").read_text().replace(", namespace: plans", ""))
        self.resources, self.flags = base[:2 if bookies else 1], flags
        self.edit({(BK, "spec/replicas"): bookies, (BK, "spec/zookeeperUri"): "zk-client:2181"} if bookies else {})
        self.run(f"pravegagen render {flags} input.yaml | kubectl apply --server-side -f -")
        self.run(f"pravegagen status --wait={PATIENCE}s zk")
        self.await_ready("bk-bookie", bookies)

    def start(self, command: str = "") -> None:
        """Starts a shell command. The default updates the cluster to the input."""
        plane = self.cluster.plane
        env = {**os.environ, "PATH": f"{self.folder}:{os.environ['PATH']}", "HOME": str(plane.folder),
               "KUBECONFIG": str(self.folder / "kubeconfig"), "REAL_KUBECTL": str(plane.bin / "kubectl")}
        (self.folder / "calls").write_text("")
        with (self.folder / "output").open("w") as out:
            self.process = subprocess.Popen(["bash", "-euo", "pipefail", "-c", command or UPDATE[self.executor].format(self.flags)], cwd=self.folder,
                                            env=env, stdin=subprocess.DEVNULL, stdout=out, stderr=out, start_new_session=True)

    def finish(self, *codes: int) -> None:
        self.wait("the end of the command", lambda: self.process.poll() is not None, PATIENCE * 2)
        expect(self.process.returncode in codes, f"the exit code is {self.process.returncode}, expected one of {codes}")

    def run(self, command: str = "", code: int = 0) -> str:
        self.start(command)
        self.finish(code)
        return self.output()

    def kill(self) -> None:
        if self.process and self.process.poll() is None:
            os.killpg(self.process.pid, signal.SIGKILL)
            self.process.wait()

    @contextlib.contextmanager
    def paused(self, when: Callable[[str], object], command: str = "") -> Iterator[None]:
        """Starts the command, and runs the block before the first kubectl call whose arguments satisfy `when`."""
        def is_reached() -> bool:
            expect(self.process.poll() is None, "the command ended before the second actor could act")
            for held in self.folder.glob("held.*"):
                if when(held.read_text()):
                    return True
                held.unlink()
            return False

        (self.folder / "hold").touch()
        self.start(command)
        self.wait("the moment to interfere", is_reached)
        yield
        (self.folder / "hold").unlink()

    def converge(self) -> None:
        """Runs one more update, after which nothing may be left to do."""
        self.run()
        expect("No changes are needed" in self.run(f"pravegagen plan --from-cluster {self.flags} input.yaml"), "the plan is not empty")

    def output(self) -> str:
        return (self.folder / "output").read_text()

    def calls(self, text: str = "") -> list[str]:
        """Returns the kubectl calls that contain the text. Each starts with its exit code."""
        return [line for line in (self.folder / "calls").read_text().splitlines() if text in line]

    def objects(self, kind: str, pattern: str = "*") -> dict[str, Any]:
        """Returns the objects that are not being deleted."""
        return {one["metadata"]["name"]: one for one in self.api.items(VERSIONS.get(kind, "v1"), kind, self.namespace)
                if fnmatch.fnmatch(one["metadata"]["name"], pattern) and "deletionTimestamp" not in one["metadata"]}

    def uids(self, kind: str, pattern: str = "*") -> set[tuple[str, str]]:
        return {(name, one["metadata"]["uid"]) for name, one in self.objects(kind, pattern).items()}

    def expect_kept(self, kind: str, before: set[tuple[str, str]]) -> None:
        lost = sorted(name for name, _ in before - self.uids(kind))
        expect(before and not lost, f"{kind}: {lost} of {len(before)} were deleted")

    def patch(self, kind: str, name: str, patch: Any) -> None:
        answer = self.api.merge(VERSIONS.get(kind, "v1"), kind, self.namespace, name, patch, fieldManager="other")
        expect(answer.ok, answer.message)

    def create(self, kind: str, name: str, spec: Any) -> None:
        answer = self.api.create({"apiVersion": "v1", "kind": kind, "metadata": {"name": name, "namespace": self.namespace}, "spec": spec})
        expect(answer.ok, answer.message)

    def scale_bookies(self, count: int) -> None:
        self.patch("StatefulSet", "bk-bookie", {"spec": {"replicas": count}})
        self.await_ready("bk-bookie", count)

    def await_ready(self, name: str, count: int) -> None:
        self.wait(f"{count} ready pods of {name}", lambda: sum(map(ready, self.objects("Pod", f"{name}-?").values())) == count)

    @staticmethod
    def wait(what: str, condition: Callable[[], object], seconds: float = PATIENCE, pause: float = 0.1) -> None:
        wait_until(what, seconds, lambda: None if condition() else "not reached", pause=pause)


def expect(condition: object, message: str) -> None:
    if not condition:
        raise AssertionError(message)


def pod_fails(s: Scenario) -> None:
    """an upgrade deletes no ready pod while another one is down"""
    s.install(4, f"--mode=operator -n {s.namespace}")
    s.edit({(BK, "spec/options"): {"gcWaitTime": "900001"}, (BK, "spec/version"): "0.13.1"})
    old = s.uids("Pod", "bk-bookie-?")
    with s.paused(lambda _: old - s.uids("Pod")):
        s.await_ready("bk-bookie", 4)
        s.patch("Pod", "bk-bookie-0", {"metadata": {"annotations": {"plane/ready": "false"}}})
        # The finalizer keeps the pod down even if the executor deletes it.
        s.patch("Pod", "bk-bookie-0", {"metadata": {"finalizers": ["example.com/hold"]}})
        s.await_ready("bk-bookie", 3)
        healthy = s.uids("Pod", "bk-bookie-[123]")
    time.sleep(15)
    s.expect_kept("Pod", healthy)
    s.patch("Pod", "bk-bookie-0", {"metadata": {"finalizers": None, "annotations": {"plane/ready": None}}})
    s.finish(0)
    expect(not old & s.uids("Pod"), "some pods were not updated")


def bookie_returns(s: Scenario, job: str = "decommission") -> None:
    """a bookie that returns during its decommission keeps its PVCs"""
    s.install(5)
    claims, remaining = s.uids(PVC), s.uids(PVC, "*-[0-3]")
    s.edit({(BK, "spec/replicas"): 4})
    with s.paused(lambda _: s.objects("Job", f"bk-bookie-4-{job}")):
        s.scale_bookies(5)
    s.finish(1)
    s.expect_kept(PVC, claims)
    drains = s.uids("Job", "*-drain")
    with s.paused(lambda _: s.uids("Job", "*-drain") - drains):
        s.expect_kept(PVC, claims)  # The bookie has run since its first drain, so it must be drained again.
    s.finish(0)
    s.converge()
    expect(s.uids(PVC) == remaining, "the next run did not delete exactly the PVCs of that bookie")


def bookie_returns_late(s: Scenario) -> None:
    """a bookie that returns after the point of no return keeps its PVCs while it runs"""
    bookie_returns(s, "retire")


def scale_up(s: Scenario) -> None:
    """bookies that are added during a drain are not stopped"""
    s.install(5)
    s.edit({(BK, "spec/replicas"): 4})
    with s.paused(lambda _: s.objects("Job", "bk-bookie-4-drain")):
        s.scale_bookies(8)
        pods, claims = s.uids("Pod", "bk-bookie-?"), s.uids(PVC)
    s.finish(1)
    s.edit({(BK, "spec/replicas"): 8})
    with s.paused(lambda _: s.objects("Job", "bk-bookie-4-restore")):
        pass  # The drained bookie must become writable again.
    s.finish(0)
    s.converge()
    s.expect_kept("Pod", pods)
    s.expect_kept(PVC, claims)


def context_switch(s: Scenario) -> None:
    """a teardown keeps its context and its namespace"""
    other = Scenario(Cluster(s.cluster.plane, s.cluster.pravegagen, f"{s.namespace}-other", s.folder), s.executor)
    other.install()
    s.install()
    pods, claims = other.uids("Pod", "zk-?"), other.uids(PVC)
    with s.paused(lambda call: {"patch", "delete"} & set(call.split()), TEARDOWN[s.executor]):
        # A call that follows the namespace deletes the other deployment. A call that follows the context has no permissions.
        context = s.config["contexts"][0]["context"]
        context["namespace"] = other.namespace
        s.config["users"].append({"name": "other", "user": {**s.config["users"][0]["user"], "as": "nobody"}})
        s.config["contexts"].append({"name": "other", "context": {**context, "user": "other"}})
        s.config["current-context"] = "other"
        s.write_config()
    s.finish(0)
    other.expect_kept("Pod", pods)
    other.expect_kept(PVC, claims)
    expect(not s.objects(PVC) and not s.objects("StatefulSet"), "the teardown is incomplete")


def invalid_replacement(s: Scenario) -> None:
    """a StatefulSet is not deleted if the server rejects its replacement"""
    s.install(4, "--unknown-fields=keep")
    sets, pods = s.uids("StatefulSet"), s.uids("Pod", "bk-bookie-?")
    s.edit({(BK, SIZE): {**LARGER, "storageClass": "fast"}})
    s.start()
    s.finish(1, 4, 5)
    s.expect_kept("StatefulSet", sets)
    expect("field not declared in schema" in s.output(), "the server's message is missing")
    s.edit({(BK, SIZE): LARGER})
    s.converge()
    s.expect_kept("Pod", pods)
    expect(s.objects("StatefulSet").keys() == {"zk", "bk-bookie"}, "the dry run created an object")


def foreign_finalizer(s: Scenario) -> None:
    """another controller's finalizer is kept"""
    s.install()
    finalizers = ["gke.networking.io/l4-ilb-v2"]
    s.patch("Service", "zk-client", {"metadata": {"finalizers": finalizers}})
    expect("No changes are needed" in s.run("pravegagen plan --from-cluster input.yaml"), "the finalizer counts as a change")
    s.patch("Service", "zk-client", {"spec": {"selector": {"stale": "yes"}}})  # A server-side apply does not remove every foreign field.
    s.patch("Service", "zk-client", {"metadata": {"labels": {"stale": "yes"}}})
    s.edit({(ZK, "spec/clientService"): {"annotations": {"example.com/changed": "yes"}}})
    s.converge()
    expect(s.objects("Service")["zk-client"]["metadata"].get("finalizers") == finalizers, "the finalizer was removed")


def quota(s: Scenario) -> None:
    """a pod that a quota rejects is reported with the server's message"""
    s.install(4)
    s.create("ResourceQuota", "team", {"hard": {"pods": "7"}})
    s.wait("the quota", lambda: s.objects("ResourceQuota")["team"]["status"].get("used"))
    s.edit({(BK, "spec/replicas"): 5})
    s.start()
    s.wait("the rejection", lambda: s.api.items("v1", "Event", s.namespace, fieldSelector="reason=FailedCreate,involvedObject.name=bk-bookie"))
    if s.executor == "apply":
        s.wait("the server's message", lambda: "exceeded quota" in s.output())
    s.kill()
    expect("exceeded quota" in s.run("pravegagen status bk", 5), "status lacks the server's message")
    s.api.delete("v1", "ResourceQuota", s.namespace, "team")
    s.converge()
    s.run(f"pravegagen status --wait={PATIENCE}s bk")


def uid_precondition(s: Scenario) -> None:
    """the server refuses to delete a PVC that was recreated after the last read"""
    s.install(5)
    s.edit({(BK, "spec/replicas"): 4})
    name = "ledger-bk-bookie-4"
    with s.paused(lambda call: "delete" in call.split() and name in call):
        earlier = s.calls("/persistentvolumeclaims/")
        expect(earlier and all(call.startswith("0 ") for call in earlier), f"`delete --raw` did not delete the journal: {earlier}")
        s.api.delete("v1", PVC, s.namespace, name)
        s.wait("the deletion", lambda: s.api.get("v1", PVC, s.namespace, name).status == 404)
        s.create(PVC, name, LARGER)
        recreated = s.uids(PVC, name)
    s.finish(0, 1)
    s.expect_kept(PVC, recreated)
    plain = [call for call in s.calls(" delete ") if "persistentvolumeclaim" in call.lower() and "--raw" not in call]
    expect(not plain, f"deletions without a precondition: {plain}")


SCENARIOS = (pod_fails, bookie_returns, bookie_returns_late, scale_up, context_switch, invalid_replacement, foreign_finalizer, quota, uid_precondition)


def failures_of(check: Callable[[Scenario], None], scenario: Scenario) -> list[str]:
    try:
        check(scenario)
    except (AssertionError, NotYet) as failure:
        return [f"{type(failure).__name__}: {failure}", *scenario.output().splitlines()[-14:], *(call[:300] for call in scenario.calls()[-4:])]
    finally:
        scenario.kill()
        scenario.api.delete("v1", "Namespace", None, scenario.namespace)
    return []

"""The smallest Pravega deployment in a namespace of its own."""
from __future__ import annotations

import fnmatch
import json
from collections.abc import Callable, Mapping
from typing import Any

from .cases import label, load_all
from .interference import PVC, Changes, Scenario, expect
from .live import wait_until
from .planning import BK, PV, ZK, edited

KINDS = {"v1": ("ConfigMap", PVC, "Pod", "Secret", "Service", "ServiceAccount"), "apps/v1": ("Deployment", "StatefulSet"), "batch/v1": ("Job",),
         "policy/v1": ("PodDisruptionBudget",), "networking.k8s.io/v1": ("NetworkPolicy",)}
CONFIG = "RenderConfig"
APPLY, BOTH = ("apply",), ("apply", "script")
Versions = dict[str, str]


class SmallCluster(Scenario):
    def __init__(self, cluster: Any, executor: str) -> None:
        super().__init__(cluster, executor)
        self.wait("the default objects of the namespace", lambda: self.objects("ServiceAccount") and self.objects("ConfigMap"))

    def deployment(self, changes: Changes | None = None, suffix: str = "", kinds: tuple[str, ...] = (ZK, BK, PV)) -> Any:
        """Returns the resources of `pravegagen init`, named zk, bk and pv."""
        names = {(kind, "metadata/name"): name + suffix for kind, name in ((ZK, "zk"), (BK, "bk"), (PV, "pv"))}
        return [one for one in edited(load_all(self.cluster.tool("init")), {**names, **(changes or {})}) if one["kind"] in (CONFIG, *kinds)]

    def use(self, resources: Any) -> None:
        self.resources = resources
        self.edit({})

    def deploy(self, resources: Any, flags: str = "--server-side") -> None:
        """Installs with kubectl, which is faster than a plan because all components start at once."""
        self.use(resources)
        self.run(f"pravegagen render {self.flags} input.yaml | kubectl apply {flags} -f -")
        self.settle()

    def rendered(self) -> Any:
        return json.loads(self.cluster.tool("render", "-o", "json", self.folder / "input.yaml"))

    def add(self, *objects: Any, manager: str = "other") -> None:
        for one in objects:
            version = next(version for version, kinds in KINDS.items() if one["kind"] in kinds)
            answer = self.api.create({"apiVersion": version, **one, "metadata": {**one["metadata"], "namespace": self.namespace}}, manager)
            expect(answer.ok, answer.message)

    def settle(self) -> None:
        """Waits until Kubernetes has no more reason to update a status."""
        def is_settled(one: Any) -> bool:
            counts = {one["status"].get(key, 0) for key in ("replicas", "updatedReplicas", "availableReplicas")}
            return counts == {one["spec"]["replicas"]} and one["status"].get("observedGeneration") == one["metadata"]["generation"]

        self.wait("the workloads", lambda: all(is_settled(one) for kind in KINDS["apps/v1"] for one in self.objects(kind).values()), pause=1)
        self.wait("the Jobs", lambda: all("completionTime" in job["status"] for job in self.objects("Job").values()), pause=1)

    def versions(self, pattern: str = "*") -> Versions:
        """Returns the resourceVersion of every object whose KIND/NAME matches."""
        return {label(one): one["metadata"]["resourceVersion"] for version, kinds in KINDS.items() for kind in kinds
                for one in self.api.items(version, kind, self.namespace) if fnmatch.fnmatch(label(one), pattern)}

    def expect_untouched(self, before: Versions) -> None:
        now = self.versions()
        changed = [f"{name} was {'changed' if name in now else 'deleted'}" for name in before if now.get(name) != before[name]]
        expect(before and not changed, f"of {len(before)} objects, {changed}")

    def expect_only(self, before: Versions) -> None:
        self.expect_untouched(before)
        wait_until("the deletion", 30, lambda: sorted(self.versions().keys() - before.keys()), pause=1)

    def expect_blocked(self, command: str, *phrases: str) -> None:
        """The command must exit with code 1, print the phrases and write nothing."""
        before = self.versions()
        output = self.run(command, 1)
        expect(all(phrase in output for phrase in phrases), f"the output lacks one of {phrases}")
        self.expect_only(before)

    def expect_no_changes(self) -> None:
        expect("No changes are needed" in self.run(f"pravegagen apply {self.flags} input.yaml"), "apply still has work to do")
        self.run(f"pravegagen diff --from-cluster {self.flags} input.yaml")

    def teardown(self, flags: str = "--delete-data") -> str:
        """Returns the command that tears the input down with the executor of this scenario."""
        command = f"pravegagen teardown {flags} {self.flags} input.yaml"
        name = self.resources[-1]["metadata"]["name"]
        return f"{command} --apply --yes" if self.executor == "apply" else f"{command} -o script >plan.sh; bash plan.sh --yes {name}"


def claim(name: str, labels: dict[str, str]) -> Any:
    return {"kind": PVC, "metadata": {"name": name, "labels": labels},
            "spec": {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Gi"}}}}


Scenarios = Mapping[Callable[[SmallCluster], None], tuple[str, ...]]

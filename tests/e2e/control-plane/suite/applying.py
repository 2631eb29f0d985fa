"""Runs `pravegagen apply` and plan scripts with the real kubectl and Helm.

Every kubectl command has a kuberc that makes `delete` interactive. Most changes are killed after one write, then after two more, and so on.
"""
from __future__ import annotations

import concurrent.futures
import functools
import json
import pathlib
import signal
import subprocess
from typing import Any

from .cases import ROOT, load_all
from .interrupted import MOST_ROUNDS, Killed
from .live import PATIENCE
from .planning import BK, CLAIM, EXPOSED, LARGER, PLANS, PV, SIZE, ZK, FewestReady, checked, edited, replicas

KUBERC = """apiVersion: kubectl.config.k8s.io/v1beta1
kind: Preference
defaults: [{command: delete, options: [{name: interactive, default: "true"}]}]
"""
# The name, whether to kill the runs, and the changes to the previous state.
STEPS: tuple[tuple[str, bool, dict[tuple[str, str], Any]], ...] = (
    ("first installation", True, {(BK, "spec/replicas"): 5, (BK, SIZE): CLAIM}),
    ("upgrade", True, {(BK, "spec/version"): "0.13.1", (PV, "spec/version"): "0.13.1"}),
    ("bookies 5 -> 4", True, {(BK, "spec/replicas"): 4}),
    ("larger and additional volumes, fewer segment stores", False,
     {(BK, SIZE): LARGER, (BK, "spec/options"): {"ledgerDirectories": "/bk/ledgers,/bk/ledgers-1"}, (PV, "spec/pravega/segmentStoreReplicas"): 2}),
)


class Workspace:
    """A namespace, and a shell environment for it."""

    def __init__(self, plane: Any, pravegagen: str, namespace: str, folder: str) -> None:
        self.cluster: Any = Killed(plane, pravegagen, namespace, folder)
        self.folder: pathlib.Path = self.cluster.folder
        self.namespace = namespace
        (self.folder / "bin/pravegagen").symlink_to(pathlib.Path(pravegagen).resolve())
        (self.folder / "kuberc").write_text(KUBERC)
        self.env = {**self.cluster.env, "KUBERC": str(self.folder / "kuberc")}
        self.state: Any = [{**one, "metadata": {**one["metadata"], "namespace": namespace}} for one in load_all((PLANS / "base.yaml").read_text())]
        self.edit({})

    def edit(self, changes: dict[tuple[str, str], Any]) -> None:
        """Writes the changed input to new.yaml, and the previous input to old.yaml."""
        self.cluster.file("old", self.state)
        self.state = edited(self.state, changes)
        self.cluster.file("new", self.state)

    def shell(self, command: str, writes: int = -1) -> str | None:
        """Returns the output, or None if the command was killed after that number of writes."""
        (self.folder / "left").write_text(f"{writes}\n")
        done = subprocess.run(["bash", "-euo", "pipefail", "-c", f"echo $$ >group\n{command}"], cwd=self.folder, env=self.env, text=True, check=False,
                              stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, start_new_session=True, timeout=PATIENCE * 5)
        if done.returncode not in (0, -signal.SIGKILL):
            raise RuntimeError(f"{command} exits with {done.returncode}: {done.stdout[-2000:]}")
        return done.stdout if done.returncode == 0 else None

    def until_complete(self, command: str) -> list[str]:
        for writes in range(1, MOST_ROUNDS):
            if self.shell(command, writes) is not None:
                return [] if writes > 2 else [f"was killed only {writes - 1} times"]
        return [f"is not complete after {MOST_ROUNDS} runs"]

    def objects(self, kinds: str) -> dict[str, Any]:
        found = json.loads(self.cluster.plane.kubectl("get", kinds, "-n", self.namespace, "-o", "json").stdout)
        return {f"{one['kind']}/{one['metadata']['name']}": one for one in found["items"]}

    def differences(self) -> list[str]:
        path = self.folder / "new.yaml"
        failures = list(self.cluster.compare(path, load_all(self.cluster.tool("render", path)), []))
        output = self.shell("pravegagen apply new.yaml") or ""
        return failures + ([] if "No changes are needed" in output else [f"another run still has work to do: {output}"])


def change(space: Workspace, changes: dict[tuple[str, str], Any], is_killed: bool) -> list[str]:
    before = replicas(space.objects("sts,deploy").values())
    space.edit(changes)
    command = "pravegagen apply --yes new.yaml"
    with FewestReady(space.cluster) as watch:
        failures = space.until_complete(command) if is_killed else [] if space.shell(command) else ["no output"]
    after = replicas(space.objects("sts,deploy").values())
    failures += [f"{name} is left" for name in space.objects("pvc,job") if f"bk-bookie-{after['bookie']}" in name]
    return [*failures, *space.differences(), *watch.shortfalls(before, after)]


def restart(space: Workspace) -> list[str]:
    def pod_uids() -> set[str]:
        pods = [pod["metadata"] for name, pod in space.objects("pods").items() if name[:-1] == "Pod/zk-" or "-controller-" in name]
        return {pod["uid"] for pod in pods if "deletionTimestamp" not in pod}

    before = pod_uids()
    command = "pravegagen apply --yes --restart=zookeeper --restart=controller new.yaml"
    failures = [] if space.shell(command, 3) is None else ["was not killed"]
    space.shell(command)
    return failures + [f"pod {uid} was not restarted" for uid in before & pod_uids()] + space.differences()


def teardown(space: Workspace) -> list[str]:
    failures = space.until_complete("pravegagen teardown --delete-data --apply --yes new.yaml")
    left = space.objects("sts,deploy,svc,cm,pdb,sa,pvc,job,pods").keys() - {"ServiceAccount/default", "ConfigMap/kube-root-ca.crt"}
    return failures + [f"{name} is left" for name in sorted(left)]


def load_balancer_class(space: Workspace) -> list[str]:
    """The Services get a loadBalancerClass when they are created, as from the webhook of AWS, and an installer's label that the change must remove."""
    annotations = (PV, "spec/pravega/segmentStoreSvcAnnotations")
    space.edit({**EXPOSED, annotations: {"example.com/by": "nobody"}})
    failures = []
    for one in load_all(space.cluster.tool("render", space.folder / "new.yaml")):
        if one.get("spec", {}).get("type") == "LoadBalancer":
            one["spec"]["loadBalancerClass"] = "service.k8s.aws/nlb"
        space.cluster.api.create(one, manager="other")
    for tool, command in (("script", "pravegagen plan --old old.yaml -o script new.yaml >plan.sh; bash plan.sh"), ("apply", "pravegagen apply --yes new.yaml")):
        space.shell(f"kubectl -n {space.namespace} label service/pv-pravega-segment-store-0 stale=yes --field-manager=pravega-operator")
        space.edit({annotations: {"example.com/by": tool}})
        space.shell(command)
        service = space.objects("svc")["Service/pv-pravega-segment-store-0"]
        found = (service["spec"].get("loadBalancerClass"), service["metadata"]["annotations"]["example.com/by"], service["metadata"]["labels"].get("stale"))
        failures += [] if found == ("service.k8s.aws/nlb", tool, None) else [f"{tool}: {found}"]
    space.shell("pravegagen teardown -o script new.yaml >down.sh; bash down.sh")
    return failures + [f"{name} is left" for name in space.objects("sts,deploy,pdb")]


def helm_release(space: Workspace, version: str) -> list[str]:
    """After a plan, a plain `helm upgrade` succeeds, and so does a later upgrade of the fields that the plan wrote."""
    helm = subprocess.run([ROOT / "scripts/tools", version], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()
    upgrade = f"pravegagen render -o chart=chart new.yaml; {helm} upgrade --install streams chart -n {space.namespace}"
    space.state = [one for one in space.state if one["kind"] == ZK]
    space.edit({})
    space.shell(f"{upgrade}; pravegagen diff --from-cluster --for=helm new.yaml")
    commands = ("pravegagen plan --for=helm --old old.yaml -o script new.yaml >plan.sh; bash plan.sh", "pravegagen apply --for=helm --yes new.yaml", ":")
    for command, members in zip(commands, (5, 3, 5), strict=True):
        space.edit({(ZK, "spec/replicas"): members, (ZK, "spec/pod"): {"annotations": {"example.com/change": str(len(command))}}})
        space.shell(f"{command}; {upgrade}; pravegagen diff --from-cluster --for=helm new.yaml")
    found = space.objects("sts")["StatefulSet/zk"]["spec"]["replicas"]
    return [] if found == 5 else [f"StatefulSet/zk has {found} replicas"]


def run(plane: Any, report: Any, pravegagen: str, folder: str) -> None:
    """The namespaces are independent and mostly wait for minReadySeconds, so they run concurrently."""
    def space_of(namespace: str) -> Workspace:
        return Workspace(plane, pravegagen, namespace, folder)

    with concurrent.futures.ThreadPoolExecutor(3) as pool:
        others = {"a change keeps a loadBalancerClass, and the teardown script ignores kuberc": pool.submit(load_balancer_class, space_of("admission")),
                  **{f"{helm}: upgrade after a plan": pool.submit(helm_release, space_of(helm), helm) for helm in ("helm3", "helm4")}}
        space = space_of("changes")  # The kubectl wrapper would count every command in a namespace named "apply" as a write.
        if all(checked(report, f"apply{', killed' * is_killed}: {name}", functools.partial(change, space, changes, is_killed))
               for name, is_killed, changes in STEPS):
            checked(report, "apply, killed: restart", lambda: restart(space))
            checked(report, "apply, killed: teardown with data", lambda: teardown(space))
        for name, future in others.items():
            checked(report, name, future.result)

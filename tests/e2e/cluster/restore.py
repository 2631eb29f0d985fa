"""Backs up and restores the cluster of `pravegagen init` with the commands of docs/backup.md."""
from __future__ import annotations

import json
import pathlib
import shlex
from collections.abc import Callable

import snapshots
from cluster import Cluster, Stack, timed, wait_until
from health import options
from moves import Owner
from pages import ROOT, commands
from repairs import require
from with_operator import KINDS, install_operator, resources, uids, wait_ready, zookeeper_cli

NAMESPACE = "streams"
MORE_CONTAINERS = shlex.join(f"--set={path}={json.dumps(value)}" for path, value in
                             options({"pravegaservice.container.count": 2, "controller.container.count": 2}).items())


def block(phrase: str) -> str:
    """Returns the only command block of the page that contains the phrase."""
    (found,) = (text for _, _, text in commands.BLOCK.findall((ROOT / "docs/backup.md").read_text()) if phrase in text)
    return str(found)


def prepare(cluster: Cluster, pravegagen: pathlib.Path) -> Owner:
    snapshots.install(cluster)
    owner = Owner(cluster, pravegagen, {})
    owner.stack = Stack(cluster, NAMESPACE, "pravega-pravega-controller")
    owner.typist.types(f"kubectl create namespace {NAMESPACE}\nkubectl config set-context --current --namespace={NAMESPACE}\n")
    return owner


def fails(owner: Owner, command: str, code: int, phrase: str) -> None:
    output = owner.typist.types(f'{command.strip()} || echo "exit code $?"\n')
    require(output.endswith(f"exit code {code}\n") and phrase in output, f"{command}: expected exit code {code} and {phrase}:\n{output}")


def round_trip(owner: Owner, install: str, stop: str, start: str, check_volumes: Callable[[], None]) -> None:
    stack, cluster, types = owner.stack, owner.stack.cluster, owner.typist.types
    with timed("installed, and events are written"):
        types(install)
        stack.serves()
    with timed("stopped and backed up"):
        types(stop)
        require(not uids(stack, "pods"), "a server still runs")
        snapshots.serve_during(cluster, lambda: types(block(">pvcs.json") + block(">snapshots.json")))
    with timed("the cluster starts after the backup"):
        types(start)
        require(len(uids(stack, "pods")) == 4 and not stack.unready(), "the commands ended before the servers were ready")
    with timed("the namespace and its volumes are deleted"):
        volumes = uids(stack, "pvc")
        cluster.kubectl("delete", "namespace", NAMESPACE, "--timeout=10m")
        cluster.kubectl("delete", "persistentvolumes,volumesnapshotcontents", "--all")
        cluster.inside("rm", "-r", *(cluster.state / "volumes" / uid for uid in volumes))
    with timed("the PVCs are restored, and another container count is blocked"):
        cluster.kubectl("create", "namespace", NAMESPACE)
        snapshots.serve_during(cluster, lambda: types(block("id=restore-")))
        check_volumes()
    with timed("the restored cluster has every event, and commits a transaction"):
        types(install)
        stack.serves()
        stack.client("transactions")
    # Long-term storage that does not match the metadata fails only at a later start.
    for count in (1, 2):
        with timed(f"restart {count}"):
            types(stop + start)
            stack.serves()
    print(f"      acknowledged events that were read back: {stack.written}", flush=True)


def with_command(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    owner = prepare(cluster, pravegagen)
    start = block("pravegagen apply")
    round_trip(owner, start, block("teardown --apply"), start,
               lambda: fails(owner, f"pravegagen apply --yes {MORE_CONTAINERS} cluster.yaml", 1, "container.count"))
    plan = owner.typist.types("pravegagen plan --from-cluster cluster.yaml\npravegagen diff --from-cluster cluster.yaml\n")
    require("No changes are needed" in plan, f"the plan is not empty:\n{plan}")
    check_uninstall(owner)


def only_uninstall(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    owner = Owner(cluster, pravegagen, {})
    owner.installs()
    check_uninstall(owner)


def check_uninstall(owner: Owner) -> None:
    uninstall, kinds = block("--delete-data"), "pods,pvc,sts,deploy,svc,cm,pdb,sa"
    with timed("the metadata of another cluster stops the teardown"):
        zookeeper_cli(owner.stack, "zookeeper-0", "create", "/pravega/other")
        before = uids(owner.stack, kinds)
        fails(owner, uninstall, 5, "Job/zookeeper-users")
        require(before <= uids(owner.stack, kinds), "the teardown has deleted an object")
        require("deletionTimestamp" not in owner.stack.kubectl("get", kinds, "-o", "json"), "the teardown has started to delete an object")
    with timed("without that metadata, the teardown deletes everything"):
        zookeeper_cli(owner.stack, "zookeeper-0", "delete", "/pravega/other")
        owner.typist.types(uninstall)
        owner.has_none("pvc,sts,deploy,job,pdb")


def with_operator(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    install_operator(cluster, pravegagen)
    owner = prepare(cluster, pravegagen)

    def is_not_blocked() -> str:
        conditions = [one for resource in resources(owner.stack) for one in resource.get("status", {}).get("conditions", [])]
        stalled = [one for one in conditions if (one["type"], one["status"]) == ("Stalled", "True") and "container.count" in one["message"]]
        return "" if stalled else json.dumps(conditions)

    def check_volumes() -> None:
        owner.typist.types("sed '/container.count:/s/1/2/' cluster.yaml | kubectl apply -f -\n")
        wait_until("the operator reports the container count", 120, is_not_blocked)
        owner.has_none("sts,deploy", "pravega")
        owner.stack.kubectl("delete", KINDS, "--all", "--cascade=foreground")

    round_trip(owner, block("kubectl apply"), block("paused=true"), block("paused-"), check_volumes)
    wait_ready(owner.stack)


CASES = {"restore": (with_command, 1), "restore-operator": (with_operator, 1), "uninstall": (only_uninstall, 1)}

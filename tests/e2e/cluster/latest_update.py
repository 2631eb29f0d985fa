"""Clusters of the latest released commit are updated under the guard, while a client writes. SCENARIOS selects apply, kubectl or operator."""
from __future__ import annotations

import concurrent.futures
import json
import os
import pathlib
import re

from auto_recovery import restarts
from cluster import Cluster, Failed, Stack, timed, wait_until
from load import PRAVEGA_BOOKIES, Client, summary
from moves import BK, POLICIES, TWO_COPIES, Owner
from recovery import released_command
from repairs import require
from with_operator import KINDS, OPERATOR, apply_file, install_operator, resources, wait_ready

COMMIT = "7c1c3eb2"
SETTINGS = {"apply": {**PRAVEGA_BOOKIES, **POLICIES}, "kubectl": {}, "operator": {}}


def install_released(owner: Owner, way: str) -> None:
    """The objects of the operator's cluster have owner references, because they are rendered from the stored resources."""
    released = released_command(owner, COMMIT)
    render = owner.command("render").replace("pravegagen", released, 1)
    if way == "operator":
        apply_file(owner.stack, owner.typist.types(f"{owner.command('convert').replace('pravegagen', released, 1)} 2>/dev/null\n"))
        render = f"kubectl get {KINDS},renderconfig -o yaml >stored.yaml\n{released} render stored.yaml"
    owner.typist.types(f"{render} | kubectl apply --server-side -f -\n")
    owner.stack.wait(600)


def approve_update(stack: Stack) -> None:
    """The operator restarts no pod for a new release until the user approves its plan."""
    def digests() -> list[str]:
        return re.findall(r"pravegagen\.io/approve=\w+", json.dumps([one.get("status") for one in resources(stack)]))

    wait_until("the operator asks for approval", 180, lambda: "" if digests() else "not yet")
    stack.kubectl("annotate", "pravegacluster", "--all", digests()[0])
    wait_until("the operator starts the plan", 180, lambda: " ".join(digests()))


def update(owner: Owner, way: str, pravegagen: pathlib.Path) -> None:
    stack = owner.stack
    with timed(f"{way}: {COMMIT} installs the cluster"):
        install_released(owner, way)
    writer = Client(stack, only="verify", mebibytes=1 << 20, event_bytes=1024, bytes_per_second=20 << 10, stall=400)
    wait_until("the client writes", 180, lambda: "" if writer.progress().get("sample", {}).get("written") else "not yet")
    old_bookies = restarts(stack, "bookie").keys()
    with timed(f"{way}: updated"):
        if way == "operator":
            install_operator(stack.cluster, pravegagen)
            approve_update(stack)
            wait_ready(stack)
        elif way == "apply":
            owner.typist.types(f"{owner.command('apply --yes')}\n{owner.command('diff --from-cluster')}\n")
        else:
            owner.typist.types(f"{owner.command('render')} | kubectl apply --server-side -f -\n")
        stack.wait(900)
    require(not old_bookies & restarts(stack, "bookie").keys(), "a bookie was not replaced")
    auditor = stack.kubectl("exec", "bookkeeper-bookie-0", "--", "bash", "-c",
                            r"exec 3<>/dev/tcp/localhost/8080; printf 'GET /api/v1/autorecovery/who_is_auditor HTTP/1.0\r\n\r\n' >&3; cat <&3")
    require("bookkeeper-autorecovery-" in auditor, f"the new pod is not the auditor: {auditor}")
    print(f"      {way}: {summary(writer.stop())}", flush=True)


def updates(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    cluster.enforce_policies()
    cluster.kubectl("create", "-f", OPERATOR / "chart/crds")
    owners = {way: Owner(cluster, pravegagen, {**TWO_COPIES, f"{BK}.replicas": 3, **SETTINGS[way]}, way)
              for way in os.environ.get("SCENARIOS", ",".join(SETTINGS)).split(",")}
    next(iter(owners.values())).typist.types("pravegagen guard | kubectl apply -f -\n")
    with concurrent.futures.ThreadPoolExecutor(2) as pool:
        tasks = {way: pool.submit(update, owner, way, pravegagen) for way, owner in owners.items()}
    if failures := [f"{way}: {task.exception()}" for way, task in tasks.items() if task.exception()]:
        raise Failed("\n".join(failures))


CASES = {f"update-{COMMIT}": (updates, 1)}

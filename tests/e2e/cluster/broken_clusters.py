"""Plans, `status` and the operator meet a cluster that is broken and stays broken."""
from __future__ import annotations

import base64
import contextlib
import json
import pathlib
import time
from collections.abc import Iterator

from cluster import HERE, Cluster, Stack, timed, wait_until
from image_store import Store
from moves import BK, PV, TWO_COPIES, ZK, Owner
from repairs import BOOKIE, LEDGERS, require
from server_checks import await_condition, expect_failure
from with_operator import BK_KIND, PV_KIND, apply_file, install_operator, uids, wait_ready

STORE, CONTROLLER = "pravega-pravega-segment-store-0", "deployment/pravega-pravega-controller"
SETTINGS: dict[str, object] = {**TWO_COPIES, f"{ZK}.replicas": 3, f"{BK}.replicas": 3,
                               **{f'{PV}.pravega.options["{server}.container.count"]': "6" for server in ("pravegaservice", "controller")}}
PRAVEGA_IMAGES: dict[str, object] = {f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"},
                                     f"{BK}.image.imageSpec.repository": "pravega/bookkeeper", f"{BK}.version": "0.13.0"}
TOLERATIONS = [{"key": "dedicated", "operator": "Exists"}]


@contextlib.contextmanager
def pending(stack: Stack, pod: str, taint: str = "dedicated") -> Iterator[None]:
    """Only a pod with a toleration can be scheduled meanwhile."""
    stack.kubectl("taint", "nodes", "--all", f"{taint}=x:NoSchedule")
    stack.kubectl("delete", "pod", pod)
    wait_until(f"{pod} is unschedulable", 60, lambda: "" if "Unschedulable" in stack.kubectl("get", "pods", "-o", "json") else "not yet")
    yield
    stack.kubectl("taint", "nodes", "--all", f"{taint}-")


def await_controllers(stack: Stack, count: int) -> None:
    stack.kubectl("wait", CONTROLLER, f"--for=jsonpath={{.spec.replicas}}={count}", "--timeout=90s")


def await_new_bookies(stack: Stack, before: set[str]) -> None:
    wait_until("all bookies are new", 480, lambda: " ".join(before & uids(stack, "pods")))
    stack.kubectl("wait", f"statefulset/{BOOKIE}", "--for=jsonpath={.status.readyReplicas}=3", "--timeout=3m")


def plans(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    owner = Owner(cluster, pravegagen, dict(SETTINGS))
    stack = owner.stack
    owner.installs()
    with timed("a controller is added while a ZooKeeper member is Pending"), pending(stack, "zookeeper-2"):
        owner.settings[f"{PV}.pravega.controllerReplicas"] = 2
        # The new controller cannot be scheduled either, so the plan ends without it.
        print(owner.typist.types(f"{owner.command('apply --yes --accept=missing-pods --timeout=90s')} 2>&1\n"))
        await_controllers(stack, 2)
    stack.wait()
    with timed("a toleration reaches the Pending bookie first, without missing-pods"), pending(stack, f"{BOOKIE}-2"):
        before = uids(stack, "pods", BOOKIE)
        owner.settings[f"{BK}.podTemplate.spec.tolerations"] = TOLERATIONS
        output = owner.typist.types(f"{owner.command('apply --yes --timeout=8m')} 2>&1\n")
        require("cannot be queried" not in output, output)
        await_new_bookies(stack, before)
    with timed("a replaced bookie and its Jobs get a new toleration"), pending(stack, f"{BOOKIE}-1", "pool"):
        before = uids(stack, "pvc")
        owner.settings[f"{BK}.podTemplate.spec.tolerations"] = [{"key": "pool", "operator": "Exists"}]
        owner.typist.types(f"{owner.command(f'apply --yes --timeout=10m --replace={BOOKIE}-1')} 2>&1\n")
        require(len(before - uids(stack, "pvc")) == 3, "exactly one bookie must have new PVCs")
    stack.serves()
    with timed("a teardown keeps the pods that protect deleted PVCs"):
        before = uids(stack, "pods,pvc")
        stack.kubectl("delete", "pvc", "--all", "--wait=false")
        for words in ("apply --yes --restart=bookie", "teardown --apply --yes"):
            expect_failure(owner, words, 1, "PVG1921")
        script = owner.typist.types(f"{owner.command('teardown -o script')} >script.sh\nbash script.sh --yes pravega 2>&1 || echo failed\n")
        require("PVG1921" in script and script.endswith("failed\n"), script)
        time.sleep(10)
        require(uids(stack, "pvc") <= before and len(uids(stack, "pvc")) == 13, "a PVC is gone")


def disable_container(stack: Stack, number: int) -> None:
    compiled = base64.b64encode((Store(print).compiled(HERE / "DisableLog.java", "pravega") / "DisableLog.class").read_bytes()).decode()
    script = 'base64 -d >/tmp/DisableLog.class && java -XX:TieredStopAtLevel=1 -Xmx128m -cp "/tmp:$(cat /opt/classpath)" DisableLog "$@"'
    stack.kubectl("exec", "-i", STORE, "--", "env", "-u", "JAVA_TOOL_OPTIONS", "sh", "-c", script, "disable", LEDGERS, number, text=compiled)


def offline_container(owner: Owner) -> None:
    """Pravega's readiness check covers only the last segment container of a store."""
    def status_problem() -> str:
        said = owner.typist.types('pravegagen status || echo "exit code $?"\n')
        return "" if "SegmentContainerOffline" in said and said.endswith("exit code 5\n") else said

    stack = owner.stack
    disable_container(stack, 1)
    started = time.monotonic()
    wait_until("status names the container", 120, status_problem)
    print(f"      status names it after {time.monotonic() - started:.0f} s", flush=True)
    await_condition(stack, PV_KIND, "Serving", "False", "SegmentContainerOffline")
    seconds = time.monotonic() - started
    print(f"      the operator names it after at most {seconds:.0f} s", flush=True)
    require(seconds <= 120, "the operator is too late")
    for _ in range(9):
        time.sleep(10)
        require(not status_problem(), "status has stopped naming the container")
    stack.kubectl("wait", "--for=condition=Ready", f"pod/{STORE}", "--timeout=0")


def operator(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    install_operator(cluster, pravegagen)
    owner = Owner(cluster, pravegagen, dict(SETTINGS))
    stack = owner.stack
    with timed("the operator installs a cluster"):
        apply_file(stack, owner.typist.types(f"{owner.command('convert')} 2>/dev/null\n"))
        wait_ready(stack)
        stack.serves()
    with timed("a controller is added while a ZooKeeper member is Pending"), pending(stack, "zookeeper-2"):
        stack.kubectl("patch", f"{PV_KIND}/pravega", "--type=merge", "-p", json.dumps({"spec": {"pravega": {"controllerReplicas": 2}}}))
        await_controllers(stack, 2)
    stack.wait()
    with timed("a toleration reaches the Pending bookie first"), pending(stack, f"{BOOKIE}-2"):
        before = uids(stack, "pods", BOOKIE)
        stack.kubectl("patch", f"{BK_KIND}/bookkeeper", "--type=merge", "-p", json.dumps({"spec": {"podTemplate": {"spec": {"tolerations": TOLERATIONS}}}}))
        await_new_bookies(stack, before)
    wait_ready(stack)
    stack.serves()
    with timed("one of six segment containers is disabled"):
        offline_container(owner)


def lost_quorum(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The HTTP server of Pravega's bookie handles one request at a time, including the probes."""
    owner = Owner(cluster, pravegagen, {**SETTINGS, **PRAVEGA_IMAGES, f"{BK}.replicas": 4})
    stack = owner.stack
    owner.installs()
    stack.kubectl("cordon", *cluster.nodes)
    stack.kubectl("delete", "pod", "zookeeper-1", "zookeeper-2", "--wait=false")
    lost, durations = time.monotonic(), []
    with timed("status runs every ten seconds without a quorum"):
        while time.monotonic() - lost < 150:
            started = time.monotonic()
            said = owner.typist.types('pravegagen status || echo "exit code $?"\n')
            durations.append(time.monotonic() - started)
            time.sleep(max(0, 10 - durations[-1]))
    print(f"{said}      {len(durations)} calls; the slowest took {max(durations):.1f} s", flush=True)
    require(max(durations) <= 30 and "NoQuorum" in said and said.endswith("exit code 5\n"), "status is too slow, or does not report the quorum")
    time.sleep(45)  # A blocked liveness probe needs several periods to restart a container.
    events = stack.kubectl("get", "events", "-o", "custom-columns=POD:involvedObject.name,TEXT:message").splitlines()
    failures = [line for line in events if line.startswith(BOOKIE) and "iveness probe" in line]
    print(f"      restarts: {stack.restarted()}", flush=True)
    require(not failures, f"liveness probes of bookies have failed: {failures}")
    stack.kubectl("uncordon", *cluster.nodes)
    with timed("the cluster recovers"):
        stack.wait(480)
        stack.serves()


CASES = {"incidents": (plans, 1), "operator-incidents": (operator, 1), "lost-quorum": (lost_quorum, 1)}

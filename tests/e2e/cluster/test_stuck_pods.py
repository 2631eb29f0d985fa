"""Plans and `status` meet pods that cannot be scheduled, and pods that are ready although their servers cannot be spared."""
from __future__ import annotations

import concurrent.futures
import time

from harness import faults
from harness.bookies import TOLERATIONS, VOLUMES, await_new_bookies, install_replicated
from harness.deployment import Deployment
from harness.manual import only_block
from harness.outcomes import check_equal, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import BK, BOOKIE, CONTROLLER, FIRST_BOOKIE, PRAVEGA_ZOOKEEPER, PV, TWO_COPIES, ZK, ZOOKEEPER, containers

SIDE_BY_SIDE = Setup(0, at_once=2, policies=True, memory_gib=16)
PINNED = Setup(2, lambda site: install_replicated(site, {**PRAVEGA_ZOOKEEPER, f"{ZK}.replicas": 3, f"{BK}.replicas": 4}, FIRST_BOOKIE),
               within=SIDE_BY_SIDE)
ONE_NODE = Setup(1, lambda site: site.install({**TWO_COPIES, **containers(6), f"{ZK}.replicas": 3, f"{BK}.replicas": 3}), within=SIDE_BY_SIDE)


@on(PINNED)
def test_needed_bookie(site: Deployment) -> None:
    """Two of four bookies are read-only, and a ledger needs two."""
    def change() -> None:
        faults.set_read_only(site, True, FIRST_BOOKIE, f"{BOOKIE}-1")
        site.settings[f"{BK}.replicas"] = 3
        site.expect_failure("apply --yes", 5, "a ledger needs 2 writable bookies, but only 1 would remain")
        site.settings[f"{BK}.replicas"] = 4
        site.status_shows("read-only bookies: 2,", "writes          continue")
        before = site.uids("pods")
        faults.set_read_only(site, False, FIRST_BOOKIE, f"{BOOKIE}-1")
        site.run_apply()
        require(site.uids("pods") == before, "a pod has restarted")

    with timed("a scale-down leaves the needed bookie writable"):
        site.survives(change)


@on(PINNED)
def test_member_outside_the_quorum(site: Deployment) -> None:
    """The probe of Pravega's ZooKeeper image passes without a quorum."""
    addresses = site.kubectl("get", "pods", "zookeeper-1", "zookeeper-2", "-o", "jsonpath={.items[*].status.podIP}").split()
    process = site.processes("zookeeper-0")[0]
    for address in addresses:
        site.cluster.inside("nsenter", "--target", process, "--net", "ip", "route", "add", "blackhole", address)
    with timed("a member outside the quorum restarts first"):
        site.status_shows("Pod/zookeeper-0: OutsideQuorum", f"ZookeeperCluster zookeeper in namespace {site.namespace}: ready")
        site.run_apply("--restart=zookeeper")
    started = {pod.manifest["metadata"]["creationTimestamp"]: pod.name for pod in site.history.of("zookeeper")}
    require([started[key] for key in sorted(started)] == ["zookeeper-0", "zookeeper-2", "zookeeper-1"], f"the members started at {started}")
    site.serves(200)


@on(PINNED)
def test_lost_node(site: Deployment) -> None:
    """The first bookie loses its node when the rollout has replaced the last one. A script finishes the rollout later."""
    def bookies() -> list[set[str]]:
        return [site.uids("pods", f"{BOOKIE}-{ordinal}") for ordinal in range(4)]

    def change() -> None:
        before, node = bookies(), site.nodes[-1]
        site.settings[f"{BK}.annotations"] = {"example.com/revision": "2"}
        with concurrent.futures.ThreadPoolExecutor() as pool:
            run = pool.submit(site.expect_failure, "apply --yes --timeout=150s", 1, f"{BOOKIE}-0")
            wait_until("the first pod is replaced", 100, lambda: "" if bookies()[3] != before[3] else "not yet")
            site.cluster.power(node, on=False)
            require("cannot be queried" not in run.result(), run.result())
        require(bookies()[1:3] == before[1:3], "another bookie has stopped")
        site.cluster.kubectl("uncordon", node)
        site.cluster.power(node, on=True)
        output = site.run_script("plan --from-cluster")
        require("cannot be queried" not in output and not any(old & new for old, new in zip(before, bookies(), strict=True)), output)
        site.matches_input()

    with timed("a rollout stops while a node is lost"):
        site.survives(change)


def expect_refused_teardown_script(site: Deployment) -> None:
    output = site.types(f"{site.command('teardown -o script')} >script.sh\nbash script.sh --yes pravega || echo failed\n")
    require("PVG1921" in output and output.endswith("failed\n"), output)
    time.sleep(10)  # A PVC disappears some seconds after its pod.


@on(PINNED, consumes=True)
def test_deleted_claims(site: Deployment) -> None:
    """Only their pods protect these PVCs, so neither a restart nor a teardown may stop a bookie."""
    before = site.uids("pods,pvc")
    site.kubectl("delete", "pvc", "-l", "bookkeeper_cluster=bookkeeper", "--wait=false")
    site.expect_failure("status", 5, "Terminating")
    for words in ("apply --yes --restart=bookie", "teardown --apply --yes"):
        site.expect_failure(words, 1, "PVG1921")
    require(site.uids("pods,pvc") == before, "a pod or a PVC is gone")
    with timed("one of those bookies is replaced"):
        site.run_apply(f"--replace={BOOKIE}-3")
        site.recovers()
    # The script is written without the live state, so it stops Pravega before it reaches the bookies.
    before = site.uids("pods,pvc", BOOKIE)
    expect_refused_teardown_script(site)
    require(site.uids("pods,pvc", BOOKIE) == before, "the script has removed a bookie or a PVC")


@on(ONE_NODE)
def test_pending_member(site: Deployment) -> None:
    """A scale-up proceeds while a ZooKeeper member is Pending. The new controller cannot be scheduled either, so the plan ends without it."""
    with faults.pending(site, f"{ZOOKEEPER}-2"):
        site.settings[f"{PV}.pravega.controllerReplicas"] = 2
        site.run("apply --yes --accept=missing-pods --timeout=90s")
        check_equal("the controllers are scaled", site.get("deployment", CONTROLLER)["spec"]["replicas"], 2)


@on(ONE_NODE)
def test_pending_bookie(site: Deployment) -> None:
    """A toleration reaches the Pending bookie first, without missing-pods."""
    with faults.pending(site, f"{BOOKIE}-2"):
        before = site.uids("pods", BOOKIE)
        site.settings[f"{BK}.podTemplate.spec.tolerations"] = TOLERATIONS
        site.run_apply()
        await_new_bookies(site, before)
    site.serves()


@on(ONE_NODE)
def test_replace_pending_bookie(site: Deployment) -> None:
    """The new bookie and its Jobs get a new toleration."""
    with faults.pending(site, f"{BOOKIE}-1", "pool"):
        before = site.uids("pvc")
        site.settings[f"{BK}.podTemplate.spec.tolerations"] = [{"key": "pool", "operator": "Exists"}]
        site.run(f"apply --yes --timeout=10m --replace={BOOKIE}-1")
        require(len(before - site.uids("pvc")) == len(VOLUMES), "exactly one bookie must have new PVCs")
    site.serves()


@on(ONE_NODE, consumes=True)
def test_all_claims_deleted(site: Deployment) -> None:
    """The PVCs of ZooKeeper and of long-term storage are Terminating too, and a teardown keeps each of them."""
    before = site.uids("pvc")
    site.kubectl("delete", "pvc", "--all", "--wait=false")
    site.expect_failure("teardown --apply --yes", 1, "PVG1921")
    expect_refused_teardown_script(site)
    check_equal("no PVC is gone", site.uids("pvc"), before)


@on(Setup(4))
def test_waiting(site: Deployment) -> None:
    """Pods that wait for other pods log the reason, and stop immediately when they are deleted."""
    site.use("streams", "pv")
    site.types(only_block("README.md", site.folder, "render minimal.yaml | kubectl") + "kubectl scale statefulset zk --replicas=0\n")

    def silent() -> str:
        names = [pod.name for pod in site.history.all() if pod.name.startswith(("bk-", "pv-"))]
        return "\n".join(name for name in names if "aiting" not in site.log(name)) if len(names) == 10 else "too few pods"

    wait_until("waiting pods log the reason", 120, silent)
    before = site.history.all()
    site.kubectl("delete", "pod", "--all", "--wait=false")
    wait_until("waiting pods stop", 20, lambda: " ".join(pod.name for pod in before if not pod.gone))

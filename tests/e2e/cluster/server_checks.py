"""Plans, `status` and the operator meet pods that are ready although their servers cannot be spared."""
from __future__ import annotations

import concurrent.futures
import json
import os
import pathlib
import re
import time

import gallery
from cluster import Cluster, Stack, timed, wait_until
from moves import BK, PV, TWO_COPIES, ZK, Owner
from repairs import BOOKIE, LEDGERS, Repairs, require
from with_operator import BK_KIND, PV_KIND, apply_file, install_operator, resources, uids, wait_ready, zookeeper_cli

SET_READ_ONLY = r"""body="{\"readOnly\":$0}"
exec 3<>/dev/tcp/localhost/8080
printf 'PUT /api/v1/bookie/state/readonly HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s' "${#body}" "$body" >&3
head -n 1 <&3 | grep 200"""


def set_read_only(stack: Stack, is_read_only: bool, *ordinals: int) -> None:
    for ordinal in ordinals:
        stack.kubectl("exec", f"{BOOKIE}-{ordinal}", "--", "bash", "-c", SET_READ_ONLY, json.dumps(is_read_only))


def expect_failure(site: Owner, words: str, code: int, text: str) -> str:
    output = site.typist.types(f"{site.command(words)} 2>&1 || echo \"exit code $?\"\n")
    require(output.endswith(f"exit code {code}\n") and text in output, f"expected exit code {code} and '{text}':\n{output}")
    return output


def needed_bookie(site: Repairs) -> None:
    """Two of four bookies are read-only, and a ledger needs two."""
    def change() -> None:
        set_read_only(site.stack, True, 0, 1)
        site.settings[f"{BK}.replicas"] = 3
        expect_failure(site, "apply --yes", 5, "a ledger needs 2 writable bookies, but only 1 would remain")
        site.settings[f"{BK}.replicas"] = 4
        site.status_shows("read-only bookies: 2,", "writes          continue")
        before = uids(site.stack, "pods")
        set_read_only(site.stack, False, 0, 1)
        site.apply()
        require(uids(site.stack, "pods") == before, "a pod has restarted")

    with timed("a scale-down leaves the needed bookie writable"):
        site.stack.survives(change)


def lost_node(site: Repairs) -> None:
    """The first bookie loses its node when the rollout has replaced the last one. A script finishes the rollout later."""
    def bookies() -> list[set[str]]:
        return [uids(site.stack, "pods", f"{BOOKIE}-{ordinal}") for ordinal in range(4)]

    def change() -> None:
        before, node = bookies(), site.cluster.nodes[-1]
        site.settings[f"{BK}.annotations"] = {"example.com/revision": "2"}
        with concurrent.futures.ThreadPoolExecutor() as pool:
            run = pool.submit(expect_failure, site, "apply --yes --timeout=150s", 1, f"{BOOKIE}-0")
            wait_until("the first pod is replaced", 100, lambda: "" if bookies()[3] != before[3] else "not yet")
            site.cluster.power(node, on=False)
            require("cannot be queried" not in run.result(), run.result())
        require(bookies()[1:3] == before[1:3], "another bookie has stopped")
        site.cluster.kubectl("uncordon", node)
        site.cluster.power(node, on=True)
        output = site.typist.types(f"{site.command('plan --from-cluster -o script')} >script.sh\nbash script.sh 2>&1\n")
        require("cannot be queried" not in output and not any(old & new for old, new in zip(before, bookies(), strict=True)), output)
        site.typist.types(f"{site.command('diff --from-cluster')}\n")

    with timed("a rollout stops while a node is lost"):
        site.stack.survives(change)


def member_outside_the_quorum(site: Repairs) -> None:
    """The probe of Pravega's ZooKeeper image passes without a quorum."""
    addresses = site.stack.kubectl("get", "pods", "zookeeper-1", "zookeeper-2", "-o", "jsonpath={.items[*].status.podIP}").split()
    process = site.cluster.inside("sh", "-c", "for p in $(pgrep -x java); do ! grep -qszx HOSTNAME=zookeeper-0 /proc/$p/environ || echo $p; done").split()[0]
    for address in addresses:
        site.cluster.inside("nsenter", "--target", process, "--net", "ip", "route", "add", "blackhole", address)
    with timed("a member outside the quorum restarts first"):
        site.status_shows("Pod/zookeeper-0: OutsideQuorum", "ZookeeperCluster zookeeper in namespace default: ready")
        site.apply("--restart=zookeeper")
    started = {pod["metadata"]["creationTimestamp"]: pod["metadata"]["name"] for pod in site.stack.pods() if re.fullmatch(r"zookeeper-\d", pod["metadata"]["name"])}
    require([started[key] for key in sorted(started)] == ["zookeeper-0", "zookeeper-2", "zookeeper-1"], f"the members started at {started}")
    site.stack.serves(200)


def deleted_claims(site: Repairs) -> None:
    before = uids(site.stack, "pods,pvc")
    site.stack.kubectl("delete", "pvc", "-l", "bookkeeper_cluster=bookkeeper", "--wait=false")
    with timed("deleted PVCs block a restart"):
        expect_failure(site, "status", 5, "Terminating")
        expect_failure(site, "apply --yes --restart=bookie", 1, "PVG1921")
        require(uids(site.stack, "pods,pvc") == before, "a pod or a PVC is gone")
    with timed("one of those bookies is replaced"):
        site.apply(f"--replace={BOOKIE}-3")
        site.stack.recovers()


def plans(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    site = Repairs(cluster, pravegagen, {f"{BK}.replicas": 4, f"{ZK}.replicas": 3, f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"}})
    site.install(pinned=f"{BOOKIE}-0")
    scenarios = {"needed-bookie": needed_bookie, "lost-node": lost_node, "quorum": member_outside_the_quorum, "deleted-claims": deleted_claims}
    for name in os.environ.get("SCENARIOS", ",".join(scenarios)).split(","):
        scenarios[name](site)


def await_condition(stack: Stack, kind: str, name: str, status: str, reason: str = "") -> None:
    def mismatch() -> str:
        conditions = [one for resource in resources(stack) if resource["kind"].lower() == kind for one in resource.get("status", {}).get("conditions", [])]
        return "" if any((one["type"], one["status"], one.get("reason", "")) == (name, status, reason) for one in conditions) else json.dumps(conditions)

    wait_until(f"{name}={status} on the {kind}", 150, mismatch)


def rejected_neighbor(stack: Stack) -> None:
    """A resource in another namespace has a ledger path that contains the metadata of the running cluster."""
    trial = Stack(stack.cluster, "trial", "none")
    stack.cluster.kubectl("create", "namespace", trial.namespace)
    shared = {"zookeeperUri": f"zookeeper-client.{stack.namespace}:2181"}
    trial.apply({"apiVersion": "bookkeeper.pravega.io/v1alpha1", "kind": "BookkeeperCluster", "metadata": {"name": "trial"}, "spec": shared},
                {"apiVersion": "pravega.pravega.io/v1beta1", "kind": "PravegaCluster",
                 "metadata": {"name": "trial", "annotations": {"pravegagen.io/delete-data": "true"}},
                 "spec": {**shared, "pravega": {"options": {"bookkeeper.ledger.path": LEDGERS.removesuffix("/ledgers")}}}})
    await_condition(trial, PV_KIND, "Stalled", "True", "InvalidSpec")
    require(all(one["metadata"].get("finalizers") for one in resources(trial)), "the resources have no finalizers")
    trial.kubectl("delete", f"{PV_KIND},{BK_KIND}", "--all", "--timeout=3m")
    require("available" in zookeeper_cli(stack, "zookeeper-0", "ls", LEDGERS), "the metadata of the running cluster is gone")


def operator(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    install_operator(cluster, pravegagen)
    storage = {"filesystem": {"nfs": {"server": "10.0.0.2", "path": "/export/streams", "size": "10Gi"}}}
    owner = Owner(cluster, pravegagen, {**TWO_COPIES, f"{BK}.replicas": 2, f"{PV}.pravega.longtermStorage": storage})
    stack, around = owner.stack, gallery.Surroundings(cluster, owner.stack, cluster.state / "nfs", pravegagen)
    around.folder.mkdir()
    gallery.nfs(around)
    cluster.inside("chown", "1000:1000", around.folder / "export")
    with timed("the operator installs a cluster with NFS storage"):
        apply_file(stack, owner.typist.types(f"{owner.command('convert')} 2>/dev/null\n"))
        wait_ready(stack)
        stack.serves()
        await_condition(stack, PV_KIND, "Serving", "True")
    set_read_only(stack, True, 0)
    with timed("the resources are not ready while too few bookies are writable"):
        for kind in (BK_KIND, PV_KIND):
            await_condition(stack, kind, "Serving", "False", "TooFewWritableBookies")
            stack.kubectl("wait", "--for=condition=Ready=False", kind, "--all", "--timeout=0")
    set_read_only(stack, False, 0)
    with timed("they are ready again"):
        wait_ready(stack)
    with timed("a rejected resource is deleted"):
        rejected_neighbor(stack)
    with timed("the operator restarts the bookies"):
        before = uids(stack, "pods", BOOKIE)
        stack.kubectl("annotate", f"{BK_KIND}/bookkeeper", "pravegagen.io/restart=true")
        wait_until("both bookies are new", 400, lambda: " ".join(before & uids(stack, "pods")))
        time.sleep(10)
        wait_ready(stack)
    stack.serves()


CASES = {"server-checks": (plans, 2), "operator-server-checks": (operator, 1)}

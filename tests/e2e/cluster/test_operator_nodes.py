"""The operator runs from its chart, and manages real servers."""
from __future__ import annotations

import base64
import json
import re
import time

import pytest
from harness import faults, storage_servers
from harness.bookies import TOLERATIONS, VOLUMES, await_new_bookies
from harness.capture import capture
from harness.certificates import secret
from harness.cluster import JAVA
from harness.deployment import Deployment
from harness.outcomes import report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import (
    ANY_CLIENT,
    BK,
    BOOKIE,
    CONTROLLER,
    FIRST_BOOKIE,
    FIRST_STORE,
    LEDGERS,
    PRAVEGA_BOOKIES,
    PV,
    SHARED_STORAGE,
    STORAGE,
    STORE,
    STORES,
    TWO_COPIES,
    ZK,
    ZOOKEEPER,
    containers,
)
from harness.stack import Stack
from harness.with_operator import (
    BK_KIND,
    OPERATOR,
    PV_KIND,
    ZK_KIND,
    apply_resources,
    await_condition,
    install_operator,
    patch_specs,
    stored_resources,
    wait_ready,
)
from image_store import Store


def install_by_operator(site: Deployment) -> None:
    """A stream is created as soon as the resources are ready. The client fails if that stream exists."""
    with timed("the operator installs the cluster"):
        apply_resources(site, site.output("convert"))
        wait_ready(site)
        site.written = 0
        site.serves()


def install_operated(site: Deployment) -> None:
    site.settings = {**TWO_COPIES, **containers(6), **storage_servers.nfs(site), f"{ZK}.replicas": 3, f"{BK}.replicas": 3}
    install_by_operator(site)


HOST_NAME = "external-dns.alpha.kubernetes.io/hostname"
SIDE_BY_SIDE = Setup(at_once=3, prepare=install_operator, memory_gib=16)
OPERATED = Setup(1, install_operated, within=SIDE_BY_SIDE)


@on(OPERATED)
def test_operator_read_only_bookies(site: Deployment) -> None:
    """The resources are not ready while too few bookies are writable."""
    pods = (FIRST_BOOKIE, f"{BOOKIE}-1")
    await_condition(site, PV_KIND, "Serving", "True")
    faults.set_read_only(site, True, *pods)
    for kind in (BK_KIND, PV_KIND):
        await_condition(site, kind, "Serving", "False", "TooFewWritableBookies")
        site.kubectl("wait", "--for=condition=Ready=False", kind, "--all", "--timeout=0")
    faults.set_read_only(site, False, *pods)
    wait_ready(site)


@on(OPERATED)
def test_operator_rejected_neighbor(site: Deployment) -> None:
    """A resource in another namespace has a ledger path that contains the metadata of the running cluster."""
    trial = Stack(site.cluster, "trial")
    site.add_namespace(trial.namespace)
    shared = {"zookeeperUri": f"zookeeper-client.{site.namespace}:2181"}
    trial.apply({"apiVersion": "bookkeeper.pravega.io/v1alpha1", "kind": "BookkeeperCluster", "metadata": {"name": "trial"}, "spec": shared},
                {"apiVersion": "pravega.pravega.io/v1beta1", "kind": "PravegaCluster",
                 "metadata": {"name": "trial", "annotations": {"pravegagen.io/delete-data": "true"}},
                 "spec": {**shared, "pravega": {"options": {"bookkeeper.ledger.path": LEDGERS.removesuffix("/ledgers")}}}})
    await_condition(trial, PV_KIND, "Stalled", "True", "InvalidSpec")
    require(all(one["metadata"].get("finalizers") for one in stored_resources(trial)), "the resources have no finalizers")
    trial.kubectl("delete", f"{PV_KIND},{BK_KIND}", "--all", "--timeout=3m")
    require("available" in site.zookeeper_cli("zookeeper-0", "ls", LEDGERS), "the metadata of the running cluster is gone")


@on(OPERATED)
def test_operator_pending_member(site: Deployment) -> None:
    """A controller is added while a ZooKeeper member is Pending."""
    with faults.pending(site, f"{ZOOKEEPER}-2"):
        site.kubectl("patch", f"{PV_KIND}/pravega", "--type=merge", "-p", json.dumps({"spec": {"pravega": {"controllerReplicas": 2}}}))
        site.kubectl("wait", f"deployment/{CONTROLLER}", "--for=jsonpath={.spec.replicas}=2", "--timeout=90s")
    wait_ready(site)


@on(OPERATED)
def test_operator_pending_bookie(site: Deployment) -> None:
    """A toleration reaches the Pending bookie first."""
    with faults.pending(site, f"{BOOKIE}-2"):
        before = site.uids("pods", BOOKIE)
        site.kubectl("patch", f"{BK_KIND}/bookkeeper", "--type=merge", "-p", json.dumps({"spec": {"podTemplate": {"spec": {"tolerations": TOLERATIONS}}}}))
        await_new_bookies(site, before)
    wait_ready(site)
    site.serves()


@on(OPERATED)
def test_operator_restart(site: Deployment) -> None:
    before = site.uids("pods", BOOKIE)
    site.kubectl("annotate", f"{BK_KIND}/bookkeeper", "pravegagen.io/restart=true")
    await_new_bookies(site, before)
    wait_ready(site)
    site.serves()


def disable_container(site: Deployment, number: int) -> None:
    compiled = base64.b64encode((Store(print).compiled(JAVA / "DisableLog.java", "pravega") / "DisableLog.class").read_bytes()).decode()
    script = 'base64 -d >/tmp/DisableLog.class && java -XX:TieredStopAtLevel=1 -Xmx128m -cp "/tmp:$(cat /opt/classpath)" DisableLog "$@"'
    site.kubectl("exec", "-i", FIRST_STORE, "--", "env", "-u", "JAVA_TOOL_OPTIONS", "sh", "-c", script, "disable", LEDGERS, number, text=compiled)


@on(OPERATED, consumes=True)
def test_operator_offline_container(site: Deployment) -> None:
    """Pravega's readiness check covers only the last segment container of a store."""
    def status_problem() -> str:
        output = site.status()
        return "" if "SegmentContainerOffline" in output and output.endswith("exit code 5\n") else output

    disable_container(site, 1)
    started = time.monotonic()
    wait_until("status names the container", 120, status_problem)
    report(f"status names it after {time.monotonic() - started:.0f} s")
    await_condition(site, PV_KIND, "Serving", "False", "SegmentContainerOffline")
    seconds = time.monotonic() - started
    report(f"the operator names it after at most {seconds:.0f} s")
    require(seconds <= 120, "the operator is too late")
    for _ in range(9):
        time.sleep(10)
        require(not status_problem(), "status has stopped naming the container")
    site.kubectl("wait", "--for=condition=Ready", f"pod/{FIRST_STORE}", "--timeout=0")


def upgrade_scale_and_replace(site: Deployment) -> None:
    with timed("upgraded"):
        before = site.uids("pods", BOOKIE)
        patch_specs(site, {f"{BK_KIND}/bookkeeper": {"version": "0.13.0"}, f"{PV_KIND}/pravega": {"version": "0.13.0"}})
        require(not before & site.uids("pods"), "the upgrade left a bookie running")
    for replicas in (4, 3):
        with timed(f"{replicas} bookies"):
            patch_specs(site, {f"{BK_KIND}/bookkeeper": {"replicas": replicas}})
            require(len(site.uids("pvc", BOOKIE)) == len(VOLUMES) * replicas, f"the PVCs are not those of {replicas} bookies")
    with timed("a bookie that lost its ledger volume is replaced"):
        claims = site.uids("pvc", FIRST_BOOKIE)
        faults.delete_claims(site, "ledger", FIRST_BOOKIE)
        site.kubectl("annotate", f"{BK_KIND}/bookkeeper", f"pravegagen.io/replace={FIRST_BOOKIE}")
        site.kubectl("wait", f"{BK_KIND}/bookkeeper", f"--for=jsonpath={{.status.pravegagen.handled.replace}}={FIRST_BOOKIE}", "--timeout=15m")
        wait_ready(site)
        require(len(site.uids("pvc", FIRST_BOOKIE) - claims) == len(VOLUMES), "the bookie does not have three new PVCs")


def delete_with_data(site: Deployment) -> None:
    site.kubectl("annotate", f"{PV_KIND},{BK_KIND}", "--all", "pravegagen.io/delete-data=true")
    wait_until("the finalizers are added", 60, lambda: "".join(one["kind"] for one in stored_resources(site) if not one["metadata"].get("finalizers")))
    site.kubectl("delete", f"{PV_KIND},{BK_KIND}", "--all", "--timeout=10m")
    wait_until("only ZooKeeper is left", 120,
               lambda: " ".join(name for name in site.kubectl("get", "pvc,sts,deploy", "-o", "name").split() if ZOOKEEPER not in name))
    nodes = site.zookeeper_cli(f"{ZOOKEEPER}-0", "ls", "-R", "/").splitlines()
    require("/zookeeper" in nodes and not any(node.startswith("/pravega/") for node in nodes), f"ZooKeeper still has {nodes[-20:]}")


@on(Setup(within=SIDE_BY_SIDE))
def test_operator_lifecycle(site: Deployment) -> None:
    """The cluster is upgraded, scaled and repaired while a client writes. Then it is deleted with its data, and created again."""
    site.settings = {**TWO_COPIES, **PRAVEGA_BOOKIES, f"{BK}.replicas": 3, f"{BK}.version": "0.12.0", f"{PV}.version": "0.12.0"}
    install_by_operator(site)
    site.survives(lambda: upgrade_scale_and_replace(site))
    with timed("Pravega and BookKeeper are deleted with their data"):
        delete_with_data(site)
    install_by_operator(site)


def s3_requests(site: Deployment, port: int, key: str) -> int:
    """Counts the requests that are signed with this access key while a client writes and reads."""
    with capture(site.cluster, port, f"Credential={key}/", lambda: {storage_servers.OUTSIDE}) as traffic:
        site.serves()
        time.sleep(45)  # A segment store flushes after 30 seconds.
    require(traffic["bytes"] > 0, "no segment store has used the bucket")
    return traffic["text"]


@on(Setup(within=SIDE_BY_SIDE))
def test_operator_storage_key(site: Deployment) -> None:
    """A new key in the Secret reaches the segment stores while a client writes, and no other server restarts."""
    def rotate() -> None:
        site.apply(secret("s3", {"ACCESS_KEY_ID": "rotated", "SECRET_KEY": "c"}))
        wait_until("the segment stores are replaced", 600, lambda: " ".join(stores & site.uids("pods")))
        wait_ready(site)

    endpoint = storage_servers.start_s3(site)
    port = int(endpoint.rpartition(":")[2])
    site.settings = {**containers(2), STORES: 2,
                     STORAGE: {"s3": {"bucket": "my-streams", "region": "us-east-1", "credentialsSecret": "s3", "endpoint": endpoint}}}
    install_by_operator(site)
    stores = site.uids("pods", STORE)
    others = site.uids("pods") - stores
    with timed("the key is rotated while a client writes"):
        site.survives(rotate)
    require(site.uids("pods") - site.uids("pods", STORE) == others, "another server was replaced")
    require(s3_requests(site, port, "rotated") > 0, "no request has the new key")
    require(s3_requests(site, port, "a") == 0, "a request still has the old key")


def require_domain(site: Deployment, domain: str) -> None:
    """Clients and controllers get the addresses that the segment stores have registered."""
    hosts = site.zookeeper_cli(f"{ZOOKEEPER}-0", "ls", "/pravega/pravega/cluster/hosts").splitlines()
    names = {name for line in hosts for name in re.findall(rf"{STORE}-\d[\w.]+", line)}
    require(names == {f"{STORE}-{ordinal}.{domain}" for ordinal in (0, 1)}, f"the segment stores advertise {hosts[-3:]}")


@on(Setup(within=SIDE_BY_SIDE))
def test_new_domain(site: Deployment) -> None:
    """While a client writes, an interrupted `apply` and then the operator each move the segment stores to a new domain."""
    def interrupted_apply() -> None:
        site.kill_apply("Restart the pods")
        require(site.get("service", FIRST_STORE)["metadata"]["annotations"][HOST_NAME].endswith("second.example.com."), "apply was killed too early")
        site.run_apply()

    domain = f"{PV}.externalAccess.domainName"
    site.settings["*.metadata.namespace"] = site.namespace
    site.install({**containers(2), **SHARED_STORAGE, STORES: 2, f"{PV}.externalAccess.enabled": True, f"{PV}.trustedNetwork": True,
                  **ANY_CLIENT, domain: "first.example.com"})
    require_domain(site, "first.example.com")
    others = site.uids("pods") - site.uids("pods", STORE)
    site.settings[domain] = "second.example.com"
    with timed("apply changes the domain while a client writes"):
        site.survives(interrupted_apply)
    require_domain(site, "second.example.com")
    apply_resources(site, site.output("convert"))
    wait_ready(site)
    with timed("the operator changes the domain while a client writes"):
        site.survives(lambda: patch_specs(site, {f"{PV_KIND}/pravega": {"externalAccess": {"domainName": "third.example.com"}}}))
    require_domain(site, "third.example.com")
    require(site.uids("pods") - site.uids("pods", STORE) == others, "another server was replaced")


@pytest.mark.parametrize("mode", ["hardened", "operator"])
@on(Setup(within=SIDE_BY_SIDE))
def test_solr(site: Deployment, mode: str) -> None:
    """The ZookeeperCluster of Solr's operator accepts clients at the name of each member, also after scaling, and keeps its spec."""
    name = "example-solrcloud-zookeeper"
    with timed("the ensemble is ready"):
        if mode != "hardened":
            apply_resources(site, f"{{apiVersion: pravegagen.io/v1alpha1, kind: RenderConfig, spec: {{mode: {mode}}}}}")
        site.kubectl("apply", "-f", OPERATOR / "testdata/solr.yaml")
        wait_ready(site)
    for member in range(3):
        address = f"{name}-{member}.{name}-headless.{site.namespace}.svc.{site.cluster.domain}:2181"
        site.zookeeper_cli(f"{name}-{(member + 1) % 3}", "-server", address, "create", f"/solr-{member}")
    require("solr-0, solr-1, solr-2" in site.zookeeper_cli(f"{name}-0", "ls", "/"), "a member did not create its node")
    (resource,) = stored_resources(site)
    require(resource["metadata"]["generation"] == 1, f"the spec was changed: {resource['spec']}")
    require(resource["status"]["externalClientEndpoint"] == "N/A", f"the status is {resource['status']}")
    with timed("the ensemble has five members"):
        patch_specs(site, {f"{ZK_KIND}/{name}": {"replicas": 5}})
    with timed("the ensemble has three members again"):
        patch_specs(site, {f"{ZK_KIND}/{name}": {"replicas": 3}})
        config = site.zookeeper_cli(f"{name}-0", "config")
        require(config.count("\nserver.") == 3, f"the members are:\n{config}")

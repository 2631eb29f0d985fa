"""The README's examples, TLS with passwords, and a short load. Pull requests run these cases."""
from __future__ import annotations

from harness import cert_manager, faults
from harness.certificates import PASSWORD, secret
from harness.credentials import create_users
from harness.deployment import Deployment
from harness.gallery import apply_combination, endures_failures
from harness.handover import handovers
from harness.manual import only_block
from harness.outcomes import require, timed
from harness.runner import Setup, on
from harness.settings import BK, CONFIG, FAST_SCALING, FIRST_STORE, PV, STORES
from harness.sustained_load import SMALL_VOLUMES, sustains
from harness.volumes import install_on_ext4


def install_example(site: Deployment) -> None:
    site.use("streams", "pv")
    site.input = "-n streams minimal.yaml"
    with timed("from the first command to 1,000 events written and read"):
        site.types(only_block("README.md", site.folder, "render minimal.yaml | kubectl"))
        site.await_installation()
        site.serves()


def install_secured(site: Deployment) -> None:
    """The replicas and resources of busy.yaml are reduced, and the nodes cannot reach the mirror of closed-network.yaml."""
    cert_manager.start(site.cluster)
    site.apply(secret("key-stores", {"password": PASSWORD}))
    site.trusts = "controller-tls"  # It has the generated CA.
    create_users(site)
    apply_combination(site, "tls", {**FAST_SCALING, f"{CONFIG}.images": {}, f"{CONFIG}.autoscaling.segmentStore.min": 2, STORES: None,
                                    f"{BK}.resources": {}, f"{PV}.pravega.segmentStoreResources": {}, f"{PV}.pravega.controllerReplicas": 2})
    site.await_installation()
    site.serves()


EXAMPLE = Setup(4, install_example)
SECURED = Setup(4, install_secured, policies=True, namespace="streams")


@on(EXAMPLE)
def test_power(site: Deployment) -> None:
    """One node loses its power while a client writes, and then all nodes do."""
    node = faults.busiest_node(site)
    with timed("a node loses its power, and the others serve"):
        site.survives(lambda: site.cluster.lose_node(node))
    site.cluster.power(node, on=True)
    site.wait()
    with timed("all nodes lose their power and come back"):
        faults.restart_all_nodes(site)


@on(EXAMPLE, consumes=True)
def test_readme(site: Deployment) -> None:
    """While a client writes, one pod of each component is deleted, and a plan decommissions a bookie."""
    with timed("a pod of each kind is deleted"):
        site.survives(lambda: faults.delete_one_pod_of_each_server(site))
    site.wait()
    site.changes("a bookie is decommissioned", {f"{BK}.replicas": 3})
    site.has_none("pvc", "bk-bookie-3")


@on(SECURED)
def test_tls(site: Deployment) -> None:
    """The client verifies host names. Watermarks and automatic scaling need the connections between the servers."""
    site.client("watermark", "scale")


@on(SECURED, consumes=True)
def test_tls_failures(site: Deployment) -> None:
    with timed("a segment store stops, and its handover uses ZooKeeper's TLS"), handovers(site):
        site.kubectl("delete", "pod", FIRST_STORE)
    site.wait()
    endures_failures(site)


@on(Setup())
def test_load(site: Deployment) -> None:
    """Small volumes take 20 MiB/s. The case full-journal shows that this input fails with the manifests of 06c057b4."""
    install_on_ext4(site, SMALL_VOLUMES)
    threads = site.kubectl("exec", FIRST_STORE, "--", "sh", "-c", "cat /proc/1/task/*/comm || true")
    require("epoll" in threads, "the segment store does not use epoll, unlike the one in Pravega's image")
    sustains(site, 2560, 20)

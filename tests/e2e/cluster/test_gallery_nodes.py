"""Combinations of the gallery's files serve a client, and survive the loss of pods and nodes. test_basics.py has the combination with TLS."""
from __future__ import annotations

import re
import subprocess

from harness import storage_servers
from harness.cluster import ROOT, path_of
from harness.deployment import Deployment
from harness.gallery import apply_combination, endures_failures, node_port_address
from harness.outcomes import wait_until
from harness.runner import Setup, on
from harness.settings import CONFIG, CONTROLLER, FIRST_STORE, STORAGE
from harness.shipped_images import SHIPPED_PRAVEGA, expect_java, import_shipped_pravega

# Beside a running deployment, the compiler of the storage server would get almost no CPU time.
SIDE_BY_SIDE = Setup(0, at_once=2, prepare=lambda _: path_of("fake-gcs-server"), memory_gib=19)


def add_zones_and_pool(site: Deployment) -> None:
    """Every node joins the pool without its taint, because the other components have no other nodes to run on."""
    for number, node in enumerate(site.nodes):
        site.kubectl("label", "--overwrite", "node", node, f"topology.kubernetes.io/zone=eu-1{'abc'[number % 3]}", "pool=bookies")


def add_monitoring_crds(site: Deployment) -> None:
    kinds = ("PodMonitor.monitoring.coreos.com", "PrometheusRule.monitoring.coreos.com")
    for file in subprocess.check_output([ROOT / "tests/e2e/control-plane/definitions.sh", *kinds], text=True).splitlines():
        site.kubectl("apply", "--server-side", "-f", file)
        site.kubectl("wait", "--for=condition=established", "-f", file)


@on(Setup(6, within=SIDE_BY_SIDE))
def test_gallery_zones(site: Deployment) -> None:
    """Zones, a node pool, several ledger volumes, existing ServiceAccounts and Cloud Storage, with the shipped image and read-only roots."""
    import_shipped_pravega(site)
    add_zones_and_pool(site)
    add_monitoring_crds(site)
    site.apply(*({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": f"my-{component}"}}
                 for component in ("zookeeper", "bookie", "controller", "segment-store")))
    apply_combination(site, "zones", {**storage_servers.google(site), **SHIPPED_PRAVEGA, f"{CONFIG}.readOnlyRootFilesystem": True})
    site.await_installation()
    site.serves()
    expect_java(site, 17)
    endures_failures(site)


@on(Setup(4, namespace="streams", within=SIDE_BY_SIDE))
def test_gallery_load_balancers(site: Deployment) -> None:
    """Clients connect from outside. The segment stores run the shipped image, and use S3 and the ZooKeeper of another namespace."""
    import_shipped_pravega(site)
    site.add_namespace("others")
    site.types("pravegagen init --only=zookeeper --size=small >zookeeper.yaml\n"
               "pravegagen render -n others zookeeper.yaml | kubectl apply --server-side -n others -f -\n")
    apply_combination(site, "load-balancers", {f"{STORAGE}.s3.endpoint": storage_servers.start_s3(site), **SHIPPED_PRAVEGA,
                                               "*.spec.zookeeperUri": "zookeeper-client.others:2181"})
    site.await_installation()
    site.outside = f"{CONTROLLER}-external.streams.example.com:9090"
    site.serves()
    expect_java(site, 17)
    endures_failures(site)


@on(Setup(4, within=SIDE_BY_SIDE))
def test_gallery_node_ports(site: Deployment) -> None:
    """Clients connect from outside. The new NFS export belongs to root, and a segment store prints the command that fixes this."""
    def commands() -> list[str]:
        return re.findall(r"chown -R \d+:\d+", site.log(FIRST_STORE, "-c", "long-term-storage"))

    export = storage_servers.start_nfs(site)
    apply_combination(site, "node-ports", {})
    wait_until("a segment store reports that it may not write", 120, lambda: "" if commands() else "it does not")
    site.cluster.inside(*commands()[0].split(), export)
    site.wait(600)
    site.outside = node_port_address(site)
    site.serves()
    endures_failures(site)

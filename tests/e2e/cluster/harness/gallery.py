"""The files of examples/gallery, combined into four deployments. Each function provides what the comments of its files require."""
from __future__ import annotations

import functools
import re

import yaml

from harness import faults
from harness.cluster import ROOT
from harness.deployment import Deployment
from harness.outcomes import timed
from harness.settings import CONTROLLER, Settings, merged

FILES = ROOT / "examples/gallery"
# In each combination, the first file provides the long-term storage, and later files override the other fields.
COMBINATIONS = {
    "zones": ("google", "argo-cd", "monitoring", "service-accounts", "many-disks", "three-zones", "scheduling"),
    "tls": ("busy", "closed-network", "users", "plugins", "tls"),
    "load-balancers": ("amazon", "existing-zookeeper"),
    "node-ports": ("nfs", "node-ports"),
}
# The case load-defaults has the shape of development.yaml, and the lane workloads uses each type of storage.
COVERED_ELSEWHERE = ("development", "azure", "hdfs")


def combined_input(combination: str) -> str:
    files = [{one["kind"]: one for one in yaml.safe_load_all((FILES / f"{name}.yaml").read_text())} for name in COMBINATIONS[combination]]
    documents = functools.reduce(merged, files)
    documents["PravegaCluster"]["spec"]["pravega"]["longtermStorage"] = files[0]["PravegaCluster"]["spec"]["pravega"]["longtermStorage"]
    if not all("ZookeeperCluster" in file for file in files):
        del documents["ZookeeperCluster"]
    return str(yaml.safe_dump_all(documents.values()))


def apply_combination(site: Deployment, combination: str, settings: Settings) -> None:
    text = combined_input(combination)
    (site.folder / "cluster.yaml").write_text(text)
    for storage_class in set(re.findall(r"storageClassName: ([\w-]+)", text)):
        site.apply({"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": storage_class}, "provisioner": "test/folder"})
    site.apply({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "long-term-storage"},
                "spec": {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "50Gi"}}}})
    site.settings |= {"*.metadata.namespace": site.namespace, **settings}
    site.apply_manifests()


def node_port_address(site: Deployment) -> str:
    (port,) = [port["nodePort"] for port in site.get("service", f"{CONTROLLER}-external")["spec"]["ports"] if port["name"] == "grpc"]
    return f"{site.get('pods', '-l', 'component=pravega-controller')['items'][0]['status']['hostIP']}:{port}"


def endures_failures(site: Deployment) -> None:
    def losses() -> None:
        faults.delete_one_pod_of_each_server(site)
        site.wait()
        node = faults.busiest_node(site)
        site.cluster.lose_node(node)
        site.cluster.power(node, on=True)

    with timed("pods and a node are lost"):
        site.survives(losses)
    with timed("all nodes are restarted"):
        faults.restart_all_nodes(site)

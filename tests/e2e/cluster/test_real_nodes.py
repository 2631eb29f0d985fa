"""Tests the rendered manifests on a Kubernetes cluster with real nodes. See README.md."""
import contextlib

import cases
import pytest
from cluster import Failed


def print_unready_pods(cluster):
    with contextlib.suppress(Failed):  # Pods can be deleted meanwhile, and the cluster can have ended.
        print(cluster.kubectl("get", "pods", "--all-namespaces", "-o", "wide"))
        for pod in cluster.get("pods", "--all-namespaces", "--field-selector=status.phase=Running")["items"]:
            if not all(container["ready"] for container in pod["status"]["containerStatuses"]):
                print(cluster.kubectl("logs", "--prefix", "--tail=60", "-n", pod["metadata"]["namespace"], pod["metadata"]["name"]))


@pytest.mark.parametrize("name", cases.ALL)
def test_case(name, start_nodes, pravegagen):
    case = cases.ALL[name]
    cluster = start_nodes(case.nodes, case.domain, case.memory_gib)
    try:
        case.run(cluster, pravegagen)
    except Exception:
        print_unready_pods(cluster)
        raise

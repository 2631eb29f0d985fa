"""The fixture for a cluster with real nodes."""
import contextlib
import shutil

import pytest
from cluster import Cluster, Failed


def keep_logs(cluster, directory):
    with contextlib.suppress(Failed, OSError):  # Pods can be deleted meanwhile, and the cluster can have ended.
        shutil.copytree(cluster.state / "logs", directory / "cluster", dirs_exist_ok=True)
        (directory / "events").write_text(cluster.kubectl("get", "pods,events", "--all-namespaces", "-o", "wide"))
    for pods in cluster.state.glob("node-*/log/pods"):
        with contextlib.suppress(OSError):
            shutil.copytree(pods, directory, dirs_exist_ok=True)


@pytest.fixture
def start_nodes(request):
    """Returns a function that starts a cluster with the arguments of Cluster. The cluster stops after the test."""
    with contextlib.ExitStack() as clusters:
        def start(*arguments):
            cluster = clusters.enter_context(contextlib.closing(Cluster(*arguments)))
            if logs := request.config.getoption("logs"):
                clusters.callback(keep_logs, cluster, logs / request.node.name)
            return cluster

        yield start

"""A Kubernetes cluster with real nodes, which runs as long as this process."""
from __future__ import annotations

import json
import os
import pathlib
import string
import subprocess
from collections.abc import Sequence
from typing import Any

from harness.outcomes import Failed, report

HERE = pathlib.Path(__file__).resolve().parents[1]
ROOT = HERE.parents[2]
INPUTS, JAVA, NODES = HERE / "inputs", HERE / "harness/java", HERE / "nodes"
K = NODES / "k"

Object = dict[str, Any]


def path_of(name: str) -> str:
    """Returns the path of a program of tests/support/tool-versions."""
    return subprocess.run([ROOT / "scripts/tools", name], check=True, stdout=subprocess.PIPE, text=True).stdout.strip()


class Cluster:
    """The kernel stops up.sh when this process ends, for any reason."""

    def __init__(self, nodes: int, domain: str, memory_gib: int) -> None:
        self.nodes = [f"node-{number + 1}" for number in range(nodes)]
        self.domain = domain
        self._process = subprocess.Popen(["setpriv", "--pdeathsig", "TERM", NODES / "up.sh", str(nodes)], stdout=subprocess.PIPE, text=True,
                                         env={"CLUSTER_MEMORY": str(memory_gib << 30), **os.environ, "CLUSTER_DOMAIN": domain})
        assert self._process.stdout
        report(self._process.stdout.readline().strip() or "the cluster has not started")
        self.state = pathlib.Path(self.inside("sh", "-c", "echo $HOME").strip())

    def close(self) -> None:
        self._process.terminate()
        self._process.wait()

    @staticmethod
    def _run(*command: object, text: str | None = None) -> str:
        done = subprocess.run(list(map(str, command)), check=False, input=text, capture_output=True, text=True)
        if done.returncode:
            raise Failed(f"{' '.join(map(str, command[1:]))}: exit code {done.returncode}\n{done.stdout[-2000:]}{done.stderr[-2000:]}")
        return done.stdout

    def inside(self, *command: object) -> str:
        return self._run(K, "--sh", *command)

    def kubectl(self, *words: object, text: str | None = None) -> str:
        return self._run(K, *words, text=text)

    def get(self, *words: object) -> Any:
        return json.loads(self.kubectl("get", *words, "-o", "json"))

    def enforce_policies(self) -> None:
        """Starts kube-router on each node, as k3s does. It ends with the cluster."""
        self.inside("sh", "-c", "command -v ipset && command -v iptables || { echo 'kube-router needs ipset and iptables'; exit 1; }")
        router = path_of("kube-router")
        for node in self.nodes:
            with (self.state / node / "logs/router.log").open("w") as log:
                subprocess.Popen([K, "--sh", "nsenter", f"--net=/run/netns/{node}", router, "--run-router=false", "--run-service-proxy=false",
                                  "--enable-cni=false", f"--hostname-override={node}", "--service-cluster-ip-range=10.96.0.0/16",
                                  f"--kubeconfig={self.state}/pki/admin.kubeconfig"], stdout=log, stderr=log)

    def prepare_pool(self, nodes: Sequence[str]) -> str:
        """Makes the nodes look like a new cluster, even if a failed case has changed them. Returns the label that selects them."""
        selector = f"test/pool={nodes[0]}"
        for node, letter in zip(nodes, string.ascii_lowercase, strict=False):
            (self.state / node / "off").unlink(missing_ok=True)
            self.kubectl("label", "--overwrite", "node", node, selector, f"topology.kubernetes.io/zone=zone-{letter}")
        self.kubectl("wait", "node", "-l", selector, "--for=condition=Ready", "--timeout=3m")
        self.kubectl("patch", "node", *nodes, "-p", '{"spec": {"taints": null, "unschedulable": null}}')
        return selector

    def power(self, node: str, on: bool) -> None:
        """Turns the power of a node off or on."""
        self.inside("rm" if on else "touch", self.state / node / "off")

    def lose_node(self, node: str) -> None:
        """Turns a node off, and waits until Kubernetes has noticed."""
        self.power(node, on=False)
        self.kubectl("wait", f"node/{node}", "--for=condition=Ready=Unknown", "--timeout=3m")


class Daemon:
    """A process in the cluster's namespaces. It ends with the cluster at the latest."""

    def __init__(self, cluster: Cluster, name: str, *command: object) -> None:
        self._cluster = cluster
        log = cluster.state / f"logs/{name}.log"
        self._process = subprocess.Popen([K, "--sh", "sh", "-c", 'echo $$; exec "$@" >>"$0" 2>&1', log, *map(str, command)],
                                         stdin=subprocess.DEVNULL, stdout=subprocess.PIPE, text=True)
        assert self._process.stdout
        self._pid = int(self._process.stdout.readline())

    def stop(self) -> None:
        if self._process.poll() is None:
            self._cluster.inside("kill", self._pid)
        self._process.wait()

"""The NetworkPolicies of `pravegagen init`, compared with the table of ports in docs/network.md."""
from __future__ import annotations

import json
import pathlib
import re

from cluster import Cluster, Failed, timed, wait_until
from moves import BK, PV, Owner
from pages import ROOT
from servers import METRICS

PROMETHEUS = "app.kubernetes.io/name=prometheus"
# Each probe has a name, a namespace, labels, and the list of peers that selects it.
PROBES = (("stranger", "other", PROMETHEUS, None), ("false-job", "other", "app.kubernetes.io/component=bookie-decommission", None),
          ("neighbor", "monitoring", "app=grafana", None), ("prometheus", "monitoring", PROMETHEUS, "`metrics`"),
          ("application", "default", "app=test-client", "`clients`"))
CONNECT = 'for target; do (timeout 10 bash -c "exec 3<>/dev/tcp/$target" 2>/dev/null && echo "$target") & done; wait'
# An RMI server answers this handshake with the letter N.
HANDSHAKE = r'exec 3<>"/dev/tcp/$1"; (printf "JRMI\0\2K" >&3; timeout 10 head -c1 <&3) || true'
# Stands for any port that Linux assigns, which it does from 32768.
RANDOM = 0


def documented_ports() -> dict[tuple[str, int], str]:
    rows = re.findall(r"(?m)^\| ([A-Z][\w ]+) \| ([\d, ]+|Random) \|.*\|(.*)\|$", (ROOT / "docs/network.md").read_text())
    return {(component.lower().replace(" ", "-"), RANDOM if port == "Random" else int(port)): peers
            for component, ports, peers in rows for port in ports.split(",")}


def listening_ports(owner: Owner) -> dict[str, tuple[str, int]]:
    """Maps ADDRESS/PORT of every listening socket of the servers to its component and port."""
    found = {}
    for pod in (pod for pod in owner.stack.pods() if pod["status"]["phase"] == "Running"):
        table = owner.stack.kubectl("exec", pod["metadata"]["name"], "--", "sh", "-c", "cat /proc/net/tcp*")
        for port in (int(text, 16) for text in re.findall(r":(\w{4}) \w+:0000 0A ", table)):
            found[f"{pod['status']['podIP']}/{port}"] = (pod["metadata"]["labels"]["app.kubernetes.io/component"], port if port < 32768 else RANDOM)
    return found


def check_ports(cluster: Cluster, sockets: dict[str, tuple[str, int]]) -> None:
    table = documented_ports()
    if difference := set(sockets.values()) ^ set(table):
        raise Failed(f"the table and the listening sockets differ: {difference}")
    for name, namespace, labels, peers in PROBES:
        cluster.kubectl("run", "-n", namespace, name, "--image=test/client:1", f"--labels={labels}", "--", "sleep", "infinity")
        cluster.kubectl("wait", "-n", namespace, f"pod/{name}", "--for=condition=Ready", "--timeout=2m")
        expected = {target for target, port in sockets.items() if peers and peers in table[port]}

        def missing(name: str = name, namespace: str = namespace, expected: set[str] = expected) -> str:
            reached = set(cluster.kubectl("exec", "-n", namespace, name, "--", "bash", "-c", CONNECT, "-", *sockets).split())
            if reached - expected:
                raise Failed(f"{name} reaches {[sockets[target] for target in reached - expected]}")
            return " ".join(expected - reached)

        wait_until(f"{name} reaches its ports", 60, missing)
        print(f"      {name} in {namespace} reaches {len(expected)} of {len(sockets)} sockets", flush=True)


def check_metrics(cluster: Cluster, sockets: dict[str, tuple[str, int]]) -> None:
    for target, (component, port) in sockets.items():
        if "`metrics`" in documented_ports()[component, port]:
            _, path, series = {**METRICS, "autorecovery": (8080, "/metrics", "replication_worker_")}[component]
            if series not in cluster.kubectl("exec", "-n", "monitoring", "prometheus", "--", "curl", "-fsS", f"{target.replace('/', ':')}{path}"):
                raise Failed(f"{component} has no series {series}")


def check_jmx(owner: Owner, sockets: dict[str, tuple[str, int]]) -> None:
    """JMX answers its own pod and refuses another one, even if no policy is in the way."""
    def bash(namespace: str, pod: str, script: str, *words: str) -> str:
        return owner.stack.cluster.kubectl("exec", "-n", namespace, pod, "--", "bash", "-c", script, "-", *words)

    pods = {pod["status"]["podIP"]: pod["metadata"]["name"] for pod in owner.stack.pods() if pod["status"]["phase"] == "Running"}
    targets = {target for target, (_, port) in sockets.items() if port == RANDOM}
    owner.stack.apply({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "open"},
                       "spec": {"podSelector": {}, "ingress": [{}]}})
    wait_until("the ports of JMX are open", 60, lambda: " ".join(targets - set(bash("other", "stranger", CONNECT, *targets).split())))
    for target in targets:
        answers = bash("default", pods[target.split("/")[0]], HANDSHAKE, target), bash("other", "stranger", HANDSHAKE, target)
        if answers != ("N", ""):
            raise Failed(f"JMX of {sockets[target][0]} answers its own pod and another one with {answers}")
    owner.stack.kubectl("delete", "networkpolicy", "open")


def check_admin_server(owner: Owner) -> None:
    def request(command: str, *flags: str) -> str:
        return owner.stack.kubectl("exec", "zookeeper-0", "--", "curl", "-sS", *flags, f"localhost:8080/commands/{command}")

    for command, method in (("snapshot", "GET"), ("restore", "POST")):
        status = request(command, "-X", method, "-H", "Authorization: digest any:one", "-o", "/dev/null", "-w", "%{http_code}")
        if status != "503" or json.loads(request("system_properties"))[f"zookeeper.admin.{command}.enabled"] != "false":
            raise Failed(f"the command {command} is not disabled: HTTP status {status}")


def closed_ports(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    cluster.enforce_policies()
    owner = Owner(cluster, pravegagen, {f"{BK}.replicas": 5, f"{BK}.metrics.provider": "prometheus", f"{PV}.pravega.metrics.provider": "prometheus",
                                        f"{PV}.pravega.segmentStoreReplicas": 2})
    owner.typist.types("pravegagen init --size=production > cluster.yaml\nkubectl create namespace other\nkubectl create namespace monitoring\n")
    with timed("the production file is installed and serves a client"):
        owner.typist.types(f"{owner.command('apply')}\n{owner.command('status --check-job')} | kubectl create -f -\n"
                           "kubectl wait --for=condition=complete job/pravega-stream-check --timeout=5m\n")
        owner.stack.serves()
    sockets = listening_ports(owner)
    check_ports(cluster, sockets)
    check_metrics(cluster, sockets)
    check_jmx(owner, sockets)
    check_admin_server(owner)
    owner.changes("a bookie is removed", {f"{BK}.replicas": 4})
    with timed("teardown deletes the cluster and its data"):
        owner.typist.types(f"{owner.command('teardown --delete-data --apply --yes')}\n")
        owner.has_none("pvc,sts,deploy,networkpolicies")


CASES = {"closed-ports": (closed_ports, 5, "cluster.local", 18)}

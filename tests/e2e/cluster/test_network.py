"""The default NetworkPolicies, those of `pravegagen init`, and a deployment in two namespaces."""
from __future__ import annotations

import json
import re

from harness import faults, storage_servers
from harness.cluster import ROOT, Cluster
from harness.deployment import Deployment
from harness.outcomes import Failed, check_equal, report, require, timed, wait_until
from harness.pod_checks import METRIC_ENDPOINTS
from harness.runner import Setup, on
from harness.settings import BK, BOOKIE, CONFIG, FIRST_STORE, POLICIES, PV, STORAGE, TWO_COPIES, Settings
from harness.stack import Stack

PROMETHEUS = "app.kubernetes.io/name=prometheus"
# Each probe has a name, a namespace, labels, and the list of peers that selects it.
PROBES = (("stranger", "other", PROMETHEUS, None), ("false-job", "other", "app.kubernetes.io/component=bookie-decommission", None),
          ("neighbor", "monitoring", "app=grafana", None), ("prometheus", "monitoring", PROMETHEUS, "`metrics`"),
          ("application", "default", "app=test-client", "`clients`"))
CONNECT = 'for target; do (timeout 10 bash -c "exec 3<>/dev/tcp/$target" 2>/dev/null && echo "$target") & done; wait'
# Pravega's image has no bash.
PYTHON_CONNECT = ('for target; do (python3 -c "import socket, sys; host, port = sys.argv[1].split(\'/\'); '
                  'socket.create_connection((host.encode(), int(port)), 10)" "$target" 2>/dev/null && echo "$target") & done; wait')
# An RMI server answers this handshake with the letter N.
HANDSHAKE = r'exec 3<>"/dev/tcp/$1"; (printf "JRMI\0\2K" >&3; timeout 10 head -c1 <&3) || true'
# Stands for any port that Linux assigns, which it does from 32768.
RANDOM = 0
CLIENTS, NAME_LABEL = f"{CONFIG}.networkPolicy.clients", "kubernetes.io/metadata.name"
ZONES = ["zone-a", "zone-b", "zone-c"]
SIDE_BY_SIDE = Setup(0, at_once=2, policies=True, memory_gib=19)


def documented_ports() -> dict[tuple[str, int], str]:
    rows = re.findall(r"(?m)^\| ([A-Z][\w ]+) \| ([\d, ]+|Random) \|.*\|(.*)\|$", (ROOT / "docs/network.md").read_text())
    return {(component.lower().replace(" ", "-"), RANDOM if port == "Random" else int(port)): peers
            for component, ports, peers in rows for port in ports.split(",")}


def listening_ports(site: Deployment) -> dict[str, tuple[str, int]]:
    """Maps ADDRESS/PORT of every listening socket of the servers to its component and port."""
    found = {}
    for pod in (pod for pod in site.pods() if pod["status"]["phase"] == "Running"):
        table = site.kubectl("exec", pod["metadata"]["name"], "--", "sh", "-c", "cat /proc/net/tcp*")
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
        report(f"{name} in {namespace} reaches {len(expected)} of {len(sockets)} sockets")


def check_metrics(cluster: Cluster, sockets: dict[str, tuple[str, int]]) -> None:
    for target, (component, port) in sockets.items():
        if "`metrics`" in documented_ports()[component, port]:
            _, path, series = {**METRIC_ENDPOINTS, "autorecovery": (8080, "/metrics", "replication_worker_")}[component]
            if series not in cluster.kubectl("exec", "-n", "monitoring", "prometheus", "--", "curl", "-fsS", f"{target.replace('/', ':')}{path}"):
                raise Failed(f"{component} has no series {series}")


def check_jmx(site: Deployment, sockets: dict[str, tuple[str, int]]) -> None:
    """JMX answers its own pod and refuses another one, even if no policy is in the way."""
    def bash(namespace: str, pod: str, script: str, *words: str) -> str:
        return site.cluster.kubectl("exec", "-n", namespace, pod, "--", "bash", "-c", script, "-", *words)

    pods = {pod["status"]["podIP"]: pod["metadata"]["name"] for pod in site.pods() if pod["status"]["phase"] == "Running"}
    targets = {target for target, (_, port) in sockets.items() if port == RANDOM}
    site.apply({"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "open"},
                "spec": {"podSelector": {}, "ingress": [{}]}})
    wait_until("the ports of JMX are open", 60, lambda: " ".join(targets - set(bash("other", "stranger", CONNECT, *targets).split())))
    for target in targets:
        answers = bash("default", pods[target.split("/")[0]], HANDSHAKE, target), bash("other", "stranger", HANDSHAKE, target)
        if answers != ("N", ""):
            raise Failed(f"JMX of {sockets[target][0]} answers its own pod and another one with {answers}")
    site.kubectl("delete", "networkpolicy", "open")


def check_admin_server(site: Deployment) -> None:
    def request(command: str, *flags: str) -> str:
        return site.kubectl("exec", "zookeeper-0", "--", "curl", "-sS", *flags, f"localhost:8080/commands/{command}")

    for command, method in (("snapshot", "GET"), ("restore", "POST")):
        status = request(command, "-X", method, "-H", "Authorization: digest any:one", "-o", "/dev/null", "-w", "%{http_code}")
        if status != "503" or json.loads(request("system_properties"))[f"zookeeper.admin.{command}.enabled"] != "false":
            raise Failed(f"the command {command} is not disabled: HTTP status {status}")


@on(Setup(6, namespace="default", within=SIDE_BY_SIDE))
def test_closed_ports(site: Deployment) -> None:
    """Pods in three namespaces reach exactly the ports that docs/network.md lists. test_teams.py runs this file with its TLS and users."""
    site.settings = dict.fromkeys((f"{CONFIG}.certManager", f"{PV}.tls", f"{PV}.authentication"))
    site.settings[f"{BK}.replicas"] = 5
    site.types("pravegagen init --size=production > cluster.yaml\nkubectl create namespace other\nkubectl create namespace monitoring\n")
    with timed("the production file is installed and serves a client"):
        site.run("apply")
        site.types(f"{site.command('status --check-job')} | kubectl create -f -\n"
                   "kubectl wait --for=condition=complete job/pravega-stream-check --timeout=5m\n")
        site.serves()
    sockets = listening_ports(site)
    check_ports(site.cluster, sockets)
    check_metrics(site.cluster, sockets)
    check_jmx(site, sockets)
    check_admin_server(site)
    site.changes("a bookie is removed", {f"{BK}.replicas": 4})
    with timed("teardown deletes the cluster and its data"):
        site.run("teardown --delete-data --apply --yes")
        site.has_none("pvc,sts,deploy,networkpolicies")


def check_reach(site: Deployment, namespace: str, pod: str, expected: set[tuple[str, int]], has_bash: bool = True) -> None:
    """The pod reaches exactly these ports of ZooKeeper, the bookies and AutoRecovery."""
    sockets = {target: port for target, port in listening_ports(site).items() if port[0] in ("zookeeper", "bookie", "autorecovery")}
    wanted = {target for target, port in sockets.items() if port in expected}
    check_equal("the expected ports listen", {sockets[target] for target in wanted}, expected)

    def difference() -> str:
        script = ("bash", "-c", CONNECT) if has_bash else ("sh", "-c", PYTHON_CONNECT)
        reached = set(site.cluster.kubectl("exec", "-n", namespace, pod, "--", *script, "-", *sockets).split())
        return " ".join(str(sockets[target]) for target in reached ^ wanted)

    wait_until(f"{pod} in {namespace} reaches only {expected}", 90, difference)
    report(f"{pod} in {namespace} reaches {len(wanted)} of {len(sockets)} sockets")


def check_first_policy(site: Deployment) -> None:
    """Only the metadata in ZooKeeper shows a Pravega cluster in another namespace."""
    site.kubectl("delete", "networkpolicy", "zk")
    site.kubectl("run", "solr", "--image=test/client:1", "--labels=app=test-client", "--env=ZK_HOST=zk-client:2181", "--", "sleep", "infinity")
    site.expect_failure("apply --yes", 1, "Pod/solr")
    site.kubectl("delete", "pod", "solr", "--grace-period=1")
    site.zookeeper_cli("zk-0", "create", "/pravega/elsewhere")
    output = site.types(f"{site.command('apply --yes')} || true\n")
    require("the metadata of other clusters: elsewhere" in output, output)
    site.has_none("networkpolicy", "zk")
    site.zookeeper_cli("zk-0", "delete", "/pravega/elsewhere")
    site.run_apply()
    site.matches_input()


@on(Setup(4, namespace="streams-by-default", within=SIDE_BY_SIDE))
def test_closed_by_default(site: Deployment) -> None:
    """A plain apply closes the internal ports of the README's example, as a4d1476d has rendered it. Clients, plans and the admin pod still work."""
    def update() -> None:
        site.apply_manifests()
        site.wait(900)

    site.use(site.namespace, "pv")
    (site.folder / "cluster.yaml").write_text(re.findall(r"(?s)# minimal\.yaml\n(.*?)```", (ROOT / "README.md").read_text())[0])
    site.add_namespace("applications")
    outside = Stack(site.cluster, "applications")
    outside.nodes, outside.controller = site.nodes, f"{site.controller}.{site.namespace}"
    with timed("a4d1476d installs the cluster"):
        site.apply_manifests(site.released_command("a4d1476d"))
        site.await_installation()
        outside.serves()
    site.upgrade_steps = {}
    site.expect_failure("apply --yes", 1, "PVG1933")
    site.settings[CLIENTS] = [{"podSelector": {}}, {"namespaceSelector": {"matchLabels": {NAME_LABEL: outside.namespace}}}]
    with timed("a plain apply updates the cluster while a client in another namespace writes"):
        outside.survives(update)
    site.nothing_restarted()
    for namespace, labels in ((site.namespace, "app=test-client"), (outside.namespace, f"{PROMETHEUS},app.kubernetes.io/component=bookie-decommission")):
        site.cluster.kubectl("run", "-n", namespace, "stranger", "--image=test/client:1", f"--labels={labels}", "--", "sleep", "infinity")
        site.cluster.kubectl("wait", "-n", namespace, "pod/stranger", "--for=condition=Ready", "--timeout=2m")
        check_reach(site, namespace, "stranger", {("zookeeper", 7000)})
    site.types(f"{site.command('status --admin-pod')} | kubectl create -f -\nkubectl wait --for=condition=Ready --timeout=5m pod/pv-admin\n")
    check_reach(site, site.namespace, "pv-admin", {("zookeeper", 7000), ("zookeeper", 2181), ("bookie", 3181)}, has_bash=False)
    site.kubectl("delete", "pod", "pv-admin", "--grace-period=1")
    with timed("other users of ZooKeeper block its first policy"):
        check_first_policy(site)
    site.settings[f"{BK}.replicas"] = 3
    with timed("a plan removes a bookie"):
        site.run_apply()
        site.run("status")
        outside.serves()
    with timed("teardown deletes the cluster and its data"):
        site.run("teardown --delete-data --apply --yes")
        site.has_none("pvc,sts,deploy,networkpolicies")


@on(Setup(1, namespace="own-namespace", within=SIDE_BY_SIDE))
def test_other_namespace_is_refused(site: Deployment) -> None:
    """The laptop file serves its own namespace. A pod of another one reaches Pravega only after the input lists that namespace."""
    def reaches(expected: set[str]) -> str:
        reached = set(site.cluster.kubectl("exec", "-n", "strangers", "stranger", "--", "bash", "-c", CONNECT, "-", *sockets).split())
        return " ".join(str(sockets[target]) for target in reached ^ expected)

    site.add_namespace("strangers")
    site.cluster.kubectl("run", "-n", "strangers", "stranger", "--image=test/client:1", f"--labels={PROMETHEUS}", "--", "sleep", "infinity")
    site.install({f"{PV}.pravega.metrics": {}})
    sockets = {target: port for target, port in listening_ports(site).items() if port[0] in ("controller", "segment-store")}
    client_ports = {target for target, (_, port) in sockets.items() if port in (9090, 10080, 12345)}
    check_equal("the client ports listen", len(client_ports), 3)
    check_equal("the other namespace reaches no port", reaches(set()), "")
    report(f"a pod of another namespace reaches 0 of {len(sockets)} sockets of Pravega")
    site.settings[CLIENTS] = [{"namespaceSelector": {"matchLabels": {NAME_LABEL: "strangers"}}}]
    site.run_apply()
    wait_until("the listed namespace reaches the client ports", 90, lambda: reaches(client_ports))
    site.nothing_restarted()


def check_racks(site: Deployment, zones: list[str]) -> None:
    placed = set(re.findall(rf"Adding a new node: /(\S+)/{BOOKIE}-(zone-\w)-", site.log(FIRST_STORE)))
    require(placed == {(zone, zone) for zone in zones}, f"the segment store has placed the bookies in these racks: {placed}")


def check_status(site: Deployment, storage: Stack) -> None:
    """One bookie is too few for a ledger, although every pod of Pravega is ready."""
    def await_status(pattern: str) -> None:
        command = f'{site.command("status")} && echo "exit code 0" || echo "exit code $?"\n'
        wait_until(f"status matches {pattern}", 180, lambda: "" if re.search(pattern, text := site.types(command), re.DOTALL) else text)

    pods = [f"{BOOKIE}-{zone}-0" for zone in ZONES[1:]]
    faults.set_read_only(storage, True, *pods)
    await_status(r"PravegaCluster.*writable bookies: 1, but a ledger needs 2.*exit code 5")
    faults.set_read_only(storage, False, *pods)
    await_status("exit code 0")


@on(Setup(3, namespace="streams", within=SIDE_BY_SIDE))
def test_two_namespaces(site: Deployment) -> None:
    """Under NetworkPolicies, Pravega uses rack-aware bookies in another namespace, and an S3 endpoint from a JVM option."""
    def zones(names: list[str]) -> Settings:
        return {f"{BK}.replicas": len(names), f"{BK}.rackAwareness.zones": names}

    site.add_namespace("storage")
    storage, endpoint = Stack(site.cluster, "storage"), storage_servers.start_s3(site)
    site.settings = {**POLICIES, **TWO_COPIES, **zones(ZONES[:2]), "*.metadata.namespace": "storage", "PravegaCluster.metadata.namespace": "streams",
                     STORAGE: {"s3": {"bucket": "my-streams", "region": "us-east-1", "credentialsSecret": "s3"}},
                     f"{PV}.pravega.segmentStoreJVMOptions": [f"-Ds3.connect.config.uri={endpoint}", "-Ds3.connect.config.uri.override=true"]}
    with timed("installed, and events are written and read"):
        site.run("apply --yes")
        site.serves()
    check_racks(site, ZONES[:2])
    storage.keeps_out(f"{BOOKIE}-zone-a-0", f"{site.controller}.streams/9090")  # This shows that the policies are enforced.
    log = site.directory("storage") / "log"
    wait_until("the events reach the bucket", 120, lambda: "" if re.search(r"PUT /my-streams/pravega/(?!_system)", log.read_text()) else "no object yet")
    site.settings |= zones(ZONES)
    with timed("a zone is added while a client writes"):
        site.survives(lambda: site.run("apply --yes"))
    site.matches_input()
    check_racks(site, ZONES)
    site.nothing_restarted()
    storage.nothing_restarted()
    with timed("status reports too few writable bookies"):
        check_status(site, storage)
    site.changes("the bookies leave a zone", zones(ZONES[1:]))
    storage.has_none("pvc,sts", ZONES[0])
    site.recovers()
    with timed("teardown deletes both parts"):
        site.run("teardown --delete-data --apply --yes")
        site.has_none("configmap,statefulset,networkpolicy", "pravega")
        storage.has_none("pvc,statefulset")

"""What is tried on the nodes, case by case."""
from __future__ import annotations

import dataclasses
import functools
import importlib
import pathlib
from collections.abc import Callable

import credentials
import gallery
import handover
import moves
from cluster import Cluster, Failed, Stack, path_of, timed, wait_until
from pages import Typist, blocks
from shipped_images import with_shipped_pravega


def example(cluster: Cluster, pravegagen: pathlib.Path) -> Stack:
    """The README's example, typed as it stands, serves a client."""
    typist = Typist(cluster, pravegagen)
    (command,) = [block for block in blocks("README.md", typist) if "render minimal.yaml | kubectl" in block]
    stack = Stack(cluster, "streams", "pv-pravega-controller")
    with timed("from the first command to 1,000 events written and read"):
        typist.types(command)
        stack.wait()
        stack.serves()
    return stack


def laptop(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The README's first commands on a single node."""
    typist = Typist(cluster, pravegagen)
    (command,) = [block for block in blocks("README.md", typist) if "pravegagen init" in block]
    with timed("from the first command to 1,000 events written and read"):
        typist.types(command)
        Stack(cluster, "default", "pravega-pravega-controller").serves()
    typist.types(next(block for block in blocks("README.md", typist) if "pravegagen apply" in block))


def readme(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    stack = example(cluster, pravegagen)
    with timed("a pod of each kind is deleted"):
        stack.survives(stack.loses_pods)
    stack.wait()
    owner = moves.Owner(cluster, pravegagen, {})
    list(blocks("README.md", owner.typist))
    owner.stack, owner.input = stack, "-n streams minimal.yaml"
    owner.changes("a bookie is decommissioned", {f"{moves.BK}.replicas": 3})
    owner.has_none("pvc", "bk-bookie-3")


def power(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    stack = example(cluster, pravegagen)
    node = stack.busiest_node()
    with timed("a node loses its power, and the others serve"):
        stack.survives(lambda: cluster.misses(node))
    cluster.power(node, on=True)
    with timed("it comes back"):
        stack.wait()
    with timed("all nodes lose their power and come back"):
        stack.restarts()


def waiting(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Pods that wait for others say for what, and end at once when they are deleted."""
    typist = Typist(cluster, pravegagen)
    list(blocks("README.md", typist))
    typist.types("kubectl create namespace streams\n"
                 "pravegagen render minimal.yaml | kubectl apply --server-side -n streams -f -\n"
                 "kubectl -n streams scale statefulset zk --replicas=0\n")
    stack = Stack(cluster, "streams", "pv-pravega-controller")

    def silent() -> str:
        names = [name for name in map(name_of, stack.pods()) if name.startswith(("bk-", "pv-"))]
        return "\n".join(name for name in names if "aiting" not in stack.log(name)) if len(names) == 10 else "too few pods"

    wait_until("waiting pods say so", 120, silent)
    before = {pod["metadata"]["uid"] for pod in stack.pods()}
    with timed("waiting pods end"):
        stack.kubectl("delete", "pod", "--all", "--wait=false")
        wait_until("waiting pods end", 20, lambda: "\n".join(name_of(pod) for pod in stack.pods() if pod["metadata"]["uid"] in before))


def tutorial(cluster: Cluster, pravegagen: pathlib.Path, init: str = "init") -> None:
    """Every command of the page; a client stands for the command line of the image, which is not on Maven Central."""
    typist = Typist(cluster, pravegagen)
    stack = Stack(cluster, "pravega", "pravega-pravega-controller")
    for block in blocks("docs/tutorial.md", typist):
        if "teardown" in block:
            stack.serves()
        with timed(block.splitlines()[0]):
            typist.types(block.replace("init > cluster.yaml", f"{init} > cluster.yaml"))


def moved(cluster: Cluster, pravegagen: pathlib.Path, tool: str) -> None:
    """A tool puts the objects into another namespace than the resources name."""
    typist = Typist(cluster, pravegagen, helm=path_of("helm4"))
    list(blocks("README.md", typist))
    install = {
        "kustomize": "pravegagen render -n elsewhere -o kustomize=base minimal.yaml\n"
                     "mkdir overlay; echo '{namespace: by-kustomize, resources: [../base]}' >overlay/kustomization.yaml\n"
                     "kubectl create namespace by-kustomize\n"
                     "kubectl apply --server-side -k overlay\n",
        "helm": "pravegagen render -n elsewhere -o chart=chart minimal.yaml\n"
                "helm install pravega chart --namespace by-helm --create-namespace\n",
    }
    stack = Stack(cluster, f"by-{tool}", "pv-pravega-controller")
    with timed(f"moved by {tool}"):
        typist.types(install[tool])
        stack.wait()
        stack.serves()
    with timed("ZooKeeper's volumes name members of another namespace"):
        for member in range(3):
            rename = f"sed -i s/{stack.namespace}/elsewhere/ $(find /data -name 'zoo.cfg.dynamic*')"
            stack.kubectl("exec", f"zk-{member}", "--", "bash", "-c", rename)
        stack.kubectl("delete", "pod", "zk-0", "zk-1", "zk-2", "--grace-period=0", "--force")
        stack.wait()
        stack.serves()


def smaller(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """An ensemble of five becomes one of three by tools that wait for no Job; a member that is lost then stops nobody."""
    typist = Typist(cluster, pravegagen, helm=path_of("helm4"))
    stack = Stack(cluster, "streams", "none")
    (typist.folder / "zk.yaml").write_text("apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {name: zk}\nspec: {replicas: 5}\n")
    render = "pravegagen render --set ZookeeperCluster.spec.replicas=%d zk.yaml | kubectl apply --server-side --force-conflicts -n streams -f -\n"
    change = {
        "apply": ("kubectl create namespace streams\n" + render % 5, render % 3),
        "helm": ("pravegagen render -o chart=chart zk.yaml\nhelm install zk chart --namespace streams --create-namespace\n",
                 "helm upgrade zk chart --namespace streams --set zookeeper.replicas=3\n"),
    }

    def members() -> str:
        said = stack.kubectl("exec", "zk-0", "--", "zkCli.sh", "config")
        return " ".join(line.split("=")[0] for line in said.splitlines() if line.startswith("server."))

    for tool, (five, three) in change.items():
        typist.types(five)
        stack.wait(600)
        if len(members().split()) != 5:
            raise Failed(f"{tool}: five members are {members()}")
        typist.types(three)
        with timed(f"{tool}: three members"):
            wait_until("three members", 240, lambda: "" if members() == "server.1 server.2 server.3" else members())
            stack.wait()
        cluster.kubectl("delete", "namespace", "streams")


def impatient(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """New members of ZooKeeper get their votes though the kubelet ends the probe that gives them, as it does on a busy node."""
    typist = Typist(cluster, pravegagen)
    (typist.folder / "zk.yaml").write_text("apiVersion: zookeeper.pravega.io/v1beta1\nkind: ZookeeperCluster\nmetadata: {name: zk}\n"
                                           "spec: {probes: {readinessProbe: {timeoutSeconds: 1}}}\n")
    typist.types("pravegagen render zk.yaml | kubectl apply --server-side -f -\n")
    Stack(cluster, "default", "none").wait()


def name_of(pod: dict[str, dict[str, str]]) -> str:
    return pod["metadata"]["name"]


@dataclasses.dataclass
class Case:
    run: Callable[[Cluster, pathlib.Path], object]
    nodes: int = 4
    domain: str = "cluster.local"
    memory_gib: int = 12


def cases_of_modules() -> dict[str, Case]:
    """Collects the dictionary CASES of each module in this directory. A value is a function, or a tuple of the fields of Case."""
    found: dict[str, Case] = {}
    for path in sorted(pathlib.Path(__file__).parent.glob("*.py")):
        if any(line.startswith("CASES") for line in path.read_text().splitlines()):
            for name, entry in importlib.import_module(path.stem).CASES.items():
                found[name] = Case(*entry) if isinstance(entry, tuple) else Case(entry)
    return found


FEWER_PODS = ("BookkeeperCluster.spec.replicas=3", "PravegaCluster.spec.pravega.controllerReplicas=1", "PravegaCluster.spec.pravega.segmentStoreReplicas=2")
ALL = {
    "laptop": Case(laptop, 1),
    "readme": Case(readme),
    "power": Case(power),
    "waiting": Case(waiting),
    "impatient": Case(impatient, 3),
    "tutorial": Case(tutorial, 1),
    "production": Case(functools.partial(tutorial, init="init --size=production"), 6),
    **{tool: Case(functools.partial(moved, tool=tool)) for tool in ("kustomize", "helm")},
    "smaller": Case(smaller, 5),
    "secrets": Case(credentials.follows, 1),
    "operators": Case(moves.from_operators, 2),
    "update": Case(functools.partial(moves.update, commit="eb6d549")),
    "update-69744f7": Case(functools.partial(moves.update, commit="69744f7")),
    "update-06c057b4": Case(functools.partial(moves.update, commit="06c057b4")),
    "update-51a3a2b1": Case(functools.partial(moves.update, commit="51a3a2b1")),
    "update-without-plan": Case(functools.partial(moves.update, commit="51a3a2b1", by_plan=False)),
    "upgrades": Case(moves.upgrades, 1),
    "fewer": Case(moves.fewer, 2),
    "other-volumes": Case(moves.other_volumes, 2),
    "zone": Case(moves.zone_given_up),
    "tls": Case(functools.partial(gallery.serves, name="tls", settings=FEWER_PODS)),
    "anew": Case(moves.anew, 1, "k8s.test"),
    **{f"gallery-{name}": Case(functools.partial(gallery.endures, name=name), entry.nodes) for name, entry in gallery.ENTRIES.items()},
    **cases_of_modules(),
}
SHIPPED = {**{name: ALL[name] for name in ("laptop", "tls", "token-plugin", "load", "clients")},
           "handover": Case(functools.partial(handover.releases, versions=("0.13.0",)), 1),
           **{name: Case(functools.partial(gallery.serves, name=name), gallery.ENTRIES[name].nodes)
              for name in ("users", "amazon", "azure", "google", "hdfs")}}
ALL |= {f"shipped-{name}": Case(functools.partial(with_shipped_pravega, case.run), case.nodes) for name, case in SHIPPED.items()}

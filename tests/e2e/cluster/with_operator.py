"""The operator runs as a pod from its Helm chart, and is controlled only through custom resources."""
from __future__ import annotations

import functools
import json
import pathlib
from collections.abc import Callable
from typing import Any

import yaml
from cluster import HERE, Cluster, Failed, Stack, path_of, timed, wait_until
from moves import BK, PV, TWO_COPIES, Owner
from pages import ROOT, Typist, blocks
from repairs import require
from shipped_images import archive_of, images

NAME = "pravegagen-operator"
OPERATOR = ROOT / "operator"
ZK_KIND, BK_KIND, PV_KIND = "zookeepercluster", "bookkeepercluster", "pravegacluster"
KINDS = f"{PV_KIND},{BK_KIND},{ZK_KIND}"


def install_operator(cluster: Cluster, pravegagen: pathlib.Path) -> Typist:
    """Runs the operator on the first node, in a namespace that enforces the restricted Pod Security Standard."""
    chart = next(archive_of(NAME).parent.glob(f"{NAME}-*.tgz"), OPERATOR / "chart")
    typist = Typist(cluster, pravegagen, helm=path_of("helm4"))
    with timed("the operator is installed"):
        images(cluster, "node-1", "import", archive_of(NAME))
        typist.types(f"kubectl create namespace {NAME}\nkubectl label namespace {NAME} pod-security.kubernetes.io/enforce=restricted\n"
                     f"helm install {NAME} {chart} -n {NAME} --set image.repository=localhost/{NAME} "
                     "--set 'nodeSelector.kubernetes\\.io/hostname=node-1'\n"
                     f"kubectl -n {NAME} rollout status deployment/{NAME} --timeout=5m\n")
    return typist


def wait_ready(stack: Stack) -> None:
    """Waits with kubectl, and stops early if a resource is stalled."""
    def problems() -> str:
        try:
            stack.kubectl("wait", "--for=condition=Ready", KINDS, "--all", "--timeout=20s")
        except Failed:
            conditions = [one for resource in resources(stack) for one in resource.get("status", {}).get("conditions", [])]
            require(not any(one["type"] == "Stalled" and one["status"] == "True" for one in conditions), f"stalled: {conditions}")
            return json.dumps(conditions)
        return ""

    wait_until("the resources are ready", 1200, problems)


def resources(stack: Stack) -> list[Any]:
    return list(stack.cluster.get("-n", stack.namespace, KINDS)["items"])


def uids(stack: Stack, kinds: str, part: str = "") -> set[str]:
    """Returns the UIDs of the objects with the part in their name, without test clients and the pods of Jobs."""
    found = stack.cluster.get("-n", stack.namespace, kinds, "-l", "app!=test-client,!job-name")["items"]
    return {one["metadata"]["uid"] for one in found if part in one["metadata"]["name"]}


def zookeeper_cli(stack: Stack, pod: str, *words: str) -> str:
    return stack.kubectl("exec", pod, "--", "zkCli.sh", "-waitforconnection", *words)


def change(stack: Stack, specs: dict[str, dict[str, object]]) -> None:
    for resource, spec in specs.items():
        stack.kubectl("patch", resource, "--type=merge", "-p", json.dumps({"spec": spec}))
    wait_ready(stack)


def lifecycle(stack: Stack, install: Callable[[], object], bookkeeper: str, upgrade: dict[str, dict[str, object]]) -> None:
    def create(what: str) -> None:
        with timed(what):
            install()
            wait_ready(stack)
            stack.written = 0  # The client then creates a stream, and fails if it exists.
            stack.serves()

    def changes() -> None:
        with timed("upgraded"):
            before = uids(stack, "pods", "-bookie-")
            change(stack, upgrade)
            require(not before & uids(stack, "pods"), "the upgrade left a bookie running")
        for replicas in (5, 4):
            with timed(f"{replicas} bookies"):
                change(stack, {f"{BK_KIND}/{bookkeeper}": {"replicas": replicas}})
                require(len(uids(stack, "pvc", "-bookie-")) == 3 * replicas, f"the PVCs are not those of {replicas} bookies")
        with timed("a bookie that lost its ledger volume is replaced"):
            pod = f"{bookkeeper}-bookie-0"
            claims = uids(stack, "pvc", pod)
            stack.kubectl("delete", "pvc", f"ledger-{pod}", "--wait=false")
            stack.kubectl("delete", "pod", pod)
            stack.kubectl("annotate", f"{BK_KIND}/{bookkeeper}", f"pravegagen.io/replace={pod}")
            stack.kubectl("wait", f"{BK_KIND}/{bookkeeper}", f"--for=jsonpath={{.status.pravegagen.handled.replace}}={pod}", "--timeout=15m")
            wait_ready(stack)
            require(len(uids(stack, "pvc", pod) - claims) == 3, "the bookie does not have three new PVCs")

    create("installed, and a stream is created as soon as the resources are ready")
    stack.survives(changes)
    print(f"      acknowledged events that were read back: {stack.written}", flush=True)
    with timed("Pravega and BookKeeper are deleted with their data"):
        stack.kubectl("annotate", f"{PV_KIND},{BK_KIND}", "--all", "pravegagen.io/delete-data=true")
        wait_until("the finalizers are added", 60, lambda: "".join(one["kind"] for one in resources(stack) if not one["metadata"].get("finalizers")))
        stack.kubectl("delete", f"{PV_KIND},{BK_KIND}", "--all", "--timeout=10m")
        (ensemble,) = (one["metadata"]["name"] for one in resources(stack))
        wait_until("only ZooKeeper is left", 120, lambda: " ".join(
            name for name in stack.kubectl("get", "pvc,sts,deploy", "-o", "name").split() if ensemble not in name))
        nodes = zookeeper_cli(stack, f"{ensemble}-0", "ls", "-R", "/").splitlines()
        require("/zookeeper" in nodes and not any(node.startswith("/pravega/") for node in nodes), f"ZooKeeper still has {nodes[-20:]}")
    create("a new cluster of the same name")


def readme(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    typist = install_operator(cluster, pravegagen)
    list(blocks("README.md", typist))
    cluster.kubectl("create", "namespace", "streams")
    upgrade: dict[str, object] = {"image": {"imageSpec": {"repository": "apache/bookkeeper"}}, "version": "4.17.3"}
    lifecycle(Stack(cluster, "streams", "pv-pravega-controller"), lambda: typist.types("kubectl apply -n streams -f minimal.yaml\n"), "bk",
              {f"{BK_KIND}/bk": upgrade})


def apply_file(stack: Stack, text: str) -> None:
    """A RenderConfig needs a name to be stored in the cluster."""
    documents = [{"metadata": {"name": "config"}, **document} for document in yaml.safe_load_all(text)]
    stack.kubectl("apply", "-f", "-", text=yaml.safe_dump_all(documents))


def small(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The same changes with the file of `pravegagen init`, starting from Pravega 0.12."""
    install_operator(cluster, pravegagen)
    owner = Owner(cluster, pravegagen, {**TWO_COPIES, f"{BK}.image.imageSpec.repository": "pravega/bookkeeper", f"{BK}.replicas": 5,
                                        f"{BK}.version": "0.12.0", f"{PV}.version": "0.12.0"})
    text = owner.typist.types(f"{owner.command('convert')} 2>/dev/null\n")
    lifecycle(owner.stack, lambda: apply_file(owner.stack, text), "bookkeeper",
              {f"{BK_KIND}/bookkeeper": {"version": "0.13.0"}, f"{PV_KIND}/pravega": {"version": "0.13.0"}})


def adoption(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The objects of the upstream operators are adopted without a restart, and then moved to hardened mode while a client writes."""
    stack = Stack(cluster, "default", "pravega-pravega-controller")
    with timed("the upstream operators' objects serve a client"):
        cluster.kubectl("create", "-f", OPERATOR / "chart/crds")
        cluster.kubectl("wait", "--for=condition=Established", "crd", "--all")
        cluster.kubectl("apply", "-f", HERE / "operators/claim.yaml")
        apply_file(stack, (HERE / "operators/cluster.yaml").read_text())
        for resource in resources(stack):
            stack.kubectl("patch", resource["kind"], resource["metadata"]["name"], "--type=merge", "-p", '{"metadata":{"finalizers":["cleanUpZookeeper"]}}')
        Typist(cluster, pravegagen).types(f"kubectl get {KINDS} -o yaml | pravegagen render --mode operator - | kubectl create -f -\n")
        stack.wait()
        stack.serves()
    pods, claims = uids(stack, "pods"), uids(stack, "pvc")

    def changes() -> None:
        install_operator(cluster, pravegagen)
        with timed("adopted"):
            wait_ready(stack)
        require(uids(stack, "pods") == pods, "the adoption restarted a pod")
        with timed("moved to hardened mode"):
            stack.kubectl("patch", "renderconfig/config", "--type=merge", "-p", '{"spec":{"podSecurity":"privileged"}}')
            stack.kubectl("annotate", f"{PV_KIND}/pravega", "pravegagen.io/mode=hardened")
            wait_until("the change starts", 600, lambda: json.dumps([one["status"] for one in resources(stack)]) if pods <= uids(stack, "pods") else "")
            wait_ready(stack)
        require(not pods & uids(stack, "pods") and uids(stack, "pvc") == claims, "a pod is not new, or the PVCs have changed")

    stack.survives(changes)
    print(f"      acknowledged events that were read back: {stack.written}", flush=True)


def solr(cluster: Cluster, pravegagen: pathlib.Path, mode: str) -> None:
    """The ZookeeperCluster of Solr's operator accepts clients at the name of each member, also after scaling, and keeps its spec."""
    name = "example-solrcloud-zookeeper"
    install_operator(cluster, pravegagen)
    stack = Stack(cluster, "default", "none")
    with timed("the ensemble is ready"):
        if mode != "hardened":
            apply_file(stack, f"{{apiVersion: pravegagen.io/v1alpha1, kind: RenderConfig, spec: {{mode: {mode}}}}}")
        stack.kubectl("apply", "-f", OPERATOR / "testdata/solr.yaml")
        wait_ready(stack)
    for member in range(3):
        address = f"{name}-{member}.{name}-headless.default.svc.{cluster.domain}:2181"
        zookeeper_cli(stack, f"{name}-{(member + 1) % 3}", "-server", address, "create", f"/solr-{member}")
    require("solr-0, solr-1, solr-2" in zookeeper_cli(stack, f"{name}-0", "ls", "/"), "a member did not create its node")
    (resource,) = resources(stack)
    require(resource["metadata"]["generation"] == 1, f"the spec was changed: {resource['spec']}")
    require(resource["status"]["externalClientEndpoint"] == "N/A", f"the status is {resource['status']}")
    with timed("the ensemble has five members"):
        change(stack, {f"{ZK_KIND}/{name}": {"replicas": 5}})
    with timed("the ensemble has three members again"):
        change(stack, {f"{ZK_KIND}/{name}": {"replicas": 3}})
        config = zookeeper_cli(stack, f"{name}-0", "config")
        require(config.count("\nserver.") == 3, f"the members are:\n{config}")


CASES = {"operator": (readme, 5), "operator-small": (small, 1), "operator-adoption": (adoption, 2),
         **{f"operator-solr-{mode}": (functools.partial(solr, mode=mode), 1) for mode in ("hardened", "operator")}}

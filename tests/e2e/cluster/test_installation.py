"""The first commands of the README and the tutorial, and installations by kustomize, Helm and Argo CD, also in a service mesh."""
from __future__ import annotations

import functools

import pytest
from controllers import Application as ArgoApplication
from controllers import start_argocd
from harness.admission import mutate_pods
from harness.bookies import bookie_count
from harness.cluster import Daemon, path_of
from harness.deployment import Deployment
from harness.manual import blocks, only_block
from harness.outcomes import check_equal, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import BK, BOOKIE, CONFIG, CONTROLLER, PRAVEGA_IMAGES, TWO_COPIES, ZK, ZOOKEEPER
from harness.shipped_images import import_image

SIDECAR = "istio-proxy"
# Like Envoy, the sidecar ends only when its pod is deleted.
INJECTION = """JSONPatch{op: "add", path: "/spec/containers/-", value: Object.spec.containers{
    name: "istio-proxy", image: "test/pause:1", command: ["bash", "-c", "trap exit TERM; sleep infinity & wait"],
    securityContext: Object.spec.containers.securityContext{readOnlyRootFilesystem: true, runAsUser: 1337}}}"""
# The second input of a Helm release has the value that an upgrade has set, and one more bookie.
CHANGES = "--set PravegaCluster.spec.pravega.controllerResources.requests.cpu=150m --set BookkeeperCluster.spec.replicas=2"
SIDE_BY_SIDE = Setup(3, at_once=3, memory_gib=16)


@on(Setup(namespace="default", within=SIDE_BY_SIDE))
def test_laptop(site: Deployment) -> None:
    """The README's first commands work on one node."""
    with timed("from the first command to 1,000 events written and read"):
        site.types(only_block("README.md", site.folder, "pravegagen init"))
        site.serves()
    site.types(only_block("README.md", site.folder, "pravegagen apply"))


@on(SIDE_BY_SIDE)
def test_tutorial(site: Deployment) -> None:
    """The test client replaces the image's command line, which is not on Maven Central."""
    site.use("pravega")
    for text in blocks("docs/tutorial.md", site.folder):
        if "teardown" in text:
            site.serves()
        with timed(text.splitlines()[0]):
            site.types(text)


@on(SIDE_BY_SIDE)
def test_kustomize(site: Deployment) -> None:
    """The tool installs the manifests in another namespace than the input specifies."""
    site.settings = {**PRAVEGA_IMAGES, f"{ZK}.replicas": 3}
    site.run("render -n elsewhere -o kustomize=base")
    site.types(f"mkdir overlay; echo '{{namespace: {site.namespace}, resources: [../base]}}' >overlay/kustomization.yaml\n"
               "kubectl apply --server-side -k overlay\n")
    site.await_installation()
    site.serves()
    with timed("ZooKeeper's volumes name members of another namespace"):
        members = [f"{ZOOKEEPER}-{member}" for member in range(3)]
        for member in members:
            site.kubectl("exec", member, "--", "bash", "-c", f"sed -i s/{site.namespace}/elsewhere/ $(find /data -name 'zoo.cfg.dynamic*')")
        site.kubectl("delete", "pod", *members, "--grace-period=0", "--force")
        site.wait()
        site.serves()


@pytest.mark.parametrize("version", ["3", "4"])
@on(SIDE_BY_SIDE)
def test_helm(site: Deployment, version: str) -> None:
    """The life of a release of the generated chart, whose first input specifies another namespace."""
    def step(what: str, script: str) -> str:
        with timed(what):
            return site.types(script)

    def run_test() -> None:
        output = step("test --logs", "helm test streams --logs --timeout 8m")
        log = site.kubectl("logs", "pravega-stream-check").strip()
        require(log and log in output, f"helm test --logs does not print the log of the test pod:\n{output}")
        site.serves(100)

    site.add_program("helm", path_of(f"helm{version}"))
    step("install", "pravegagen render -n elsewhere -o chart=first cluster.yaml\nhelm install streams first --wait --timeout 8m")
    run_test()
    step("upgrade", "helm upgrade streams first --set controller.cpu.request=150m --wait --timeout 5m")
    controller = site.get("deployment", CONTROLLER)["spec"]["template"]["spec"]["containers"][0]
    check_equal("the value reaches the controller", controller["resources"]["requests"]["cpu"], "150m")
    step("a plan, then an upgrade", f"pravegagen apply --for=helm -n {site.namespace} --yes {CHANGES} cluster.yaml\n"
                                    f"pravegagen render -o chart=second {CHANGES} cluster.yaml\n"
                                    "helm upgrade streams second --reset-values --wait --timeout 5m\n"
                                    f"pravegagen diff --from-cluster --for=helm -n {site.namespace} {CHANGES} cluster.yaml")
    output = step("a scale-down is rejected", "if helm upgrade streams first; then exit 1; fi")
    require("from 2 to 1 removes bookies without decommissioning" in output, f"the scale-down failed for another reason:\n{output}")
    check_equal("both bookies remain", bookie_count(site), 2)
    run_test()


def inject_sidecars(site: Deployment) -> None:
    """Adds a sidecar to every new pod unless the pod has Istio's opt-out label. The test clients are exempt."""
    exempt = (("sidecar.istio.io/inject", "false"), ("app", "test-client"))
    selector = {"matchExpressions": [{"key": key, "operator": "NotIn", "values": [value]} for key, value in exempt]}
    mutate_pods(site, "mesh", selector, [INJECTION], SIDECAR, site.namespace)


def check_mesh_pods(site: Deployment) -> None:
    """Only the servers have the sidecar, and every root file system is read-only."""
    pods = [pod for pod in site.history.all() if pod.labels.get("app") != "test-client"]
    for pod in pods:
        found = pod.manifest["spec"]["containers"] + pod.manifest["spec"].get("initContainers", [])
        names = [container["name"] for container in found]
        require((SIDECAR in names) != ("job-name" in pod.labels), f"{pod.name} has the containers {names}")
        writable = [one["name"] for one in found if not one.get("securityContext", {}).get("readOnlyRootFilesystem")]
        require(not writable, f"these containers have a writable root file system: {writable}")
        if pod.ready and pod.is_server:
            root = site.kubectl("exec", pod.name, "-c", pod.container["name"], "--", "grep", " / ", "/proc/mounts")
            require(root.split()[3].startswith("ro,"), f"the root file system of {pod.name} is mounted for writing")
    owners = {pod.name.split("-")[0] for pod in pods if "job-name" in pod.labels}
    require(owners >= {"zookeeper", "bookkeeper"}, "the installation and the scale-down must each run a Job")


# The Apache images are the oldest ones that get no warning.
MESH_IMAGES = {"pravega": PRAVEGA_IMAGES, "oldest": {f"{ZK}.image.tag": "3.8.0", f"{ZK}.replicas": 3, f"{BK}.version": "4.17.2"}}


@pytest.mark.parametrize("images", MESH_IMAGES)
@on(Setup(within=SIDE_BY_SIDE))
def test_mesh(site: Deployment, images: str) -> None:
    """A single bookie gets required anti-affinity, which the two bookies on this node cannot satisfy before the scale-down."""
    inject_sidecars(site)
    site.install({**MESH_IMAGES[images], f"{CONFIG}.readOnlyRootFilesystem": True, f"{BK}.replicas": 2})
    site.kubectl("wait", "--for=condition=Complete", "job", "--all", "--timeout=2m")
    site.changes("two bookies become one, which restarts", {f"{BK}.replicas": 1}, "--restart=bookie")
    site.has_none("pods,pvc", "bookie-1")
    check_mesh_pods(site)


@on(Setup())
def test_argocd_hook(site: Deployment) -> None:
    """The real Argo CD runs the hook from the shipped image. The hook installs a cluster, and then removes a bookie."""
    def syncs(bookies: int) -> None:
        site.settings[f"{BK}.replicas"] = bookies
        application.commit(site.output("convert"))
        with timed(f"a commit with {bookies} bookies is synced and healthy"):
            wait_until("the sync", 900, application.problems)

    cluster = site.cluster
    import_image(cluster, "pravegagen")
    site.settings = dict(TWO_COPIES)
    site.types("pravegagen guard | kubectl apply -f -\n")
    start_argocd(cluster.kubectl, functools.partial(Daemon, cluster), cluster.state / "argocd", site.pravegagen)
    application = ArgoApplication(cluster.kubectl, cluster.state / "default", "hook")
    application.create()
    syncs(3)
    site.serves()
    site.survives(lambda: syncs(2))
    site.has_none("pods,pvc", f"{BOOKIE}-2")

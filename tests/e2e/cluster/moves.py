"""Clusters with data in them go from one state to another, by the scripts of `plan` and `teardown`."""
from __future__ import annotations

import json
import pathlib
import shlex
import subprocess

from cluster import HERE, Cluster, Failed, K, Stack, timed
from pages import Typist

CONFIG, ZK, BK, PV = (f"{kind}.spec" for kind in ("RenderConfig", "ZookeeperCluster", "BookkeeperCluster", "PravegaCluster"))
TWO_COPIES = {f'{PV}.pravega.options["bookkeeper.{size}.size"]': "2" for size in ("ensemble", "write.quorum", "ack.quorum")}
POLICIES = {f"{CONFIG}.networkPolicy.enabled": True}


class Owner:
    """Somebody who has the laptop's file of `pravegagen init`, and changes it."""

    def __init__(self, cluster: Cluster, pravegagen: pathlib.Path, settings: dict[str, object], namespace: str = "") -> None:
        self.typist = Typist(cluster, pravegagen, f"typist{namespace}")
        self.stack = Stack(cluster, namespace or "default", "pravega-pravega-controller")
        if namespace:
            self.typist.types(f"kubectl create namespace {namespace}\nkubectl config set-context --current --namespace={namespace}\n")
        self.settings = settings
        self.input = "cluster.yaml"
        self.typist.types("pravegagen init > cluster.yaml\n")

    def command(self, words: str) -> str:
        settings = (f"--set={path}={json.dumps(value)}" for path, value in self.settings.items())
        return f"pravegagen {words} {shlex.join(settings)} {self.input}"

    def installs(self, what: str = "installed, events written and read") -> None:
        with timed(what):
            self.typist.types(f"{self.command('render')} | kubectl apply --server-side -f -\n")
            self.stack.wait()
            self.stack.serves()

    def runs(self, words: str) -> None:
        name = self.stack.controller.removesuffix("-pravega-controller")
        self.typist.types(f"{self.command(f'{words} -o script')} > script.sh\nbash script.sh --yes {name}\n")

    def plans(self, flags: str = "") -> None:
        self.runs(f"plan --from-cluster {flags}")
        self.typist.types(f"{self.command('diff --from-cluster')}\n")

    def changes(self, what: str, settings: dict[str, object], flags: str = "") -> None:
        """While a client writes."""
        self.settings.update(settings)
        with timed(what):
            self.stack.survives(lambda: self.plans(flags))

    def has_none(self, kinds: str, part: str = "") -> None:
        """No object of these kinds has that in its name."""
        if left := [name for name in self.stack.kubectl("get", kinds, "-o", "name").split() if part in name]:
            raise Failed(f"left: {' '.join(left)}")


def from_operators(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Root's files, on volumes whose group Kubernetes sets and on long-term storage where it does not, as docs/migration.md has it."""
    owner = Owner(cluster, pravegagen, {})
    for name in ("cluster.yaml", "claim.yaml"):
        (owner.typist.folder / name).write_text((HERE / "operators" / name).read_text())
    with timed("the operators' objects serve"):
        owner.typist.types("kubectl apply -f claim.yaml\npravegagen render --mode operator cluster.yaml | kubectl create -f -\n")
        owner.stack.wait()
        owner.stack.serves()
    if "PVG1913" not in (said := owner.typist.types("pravegagen plan --from-cluster cluster.yaml || true\n")):
        raise Failed(f"root's files in long-term storage are no obstacle:\n{said}")
    owner.changes("hardened mode, with segment stores of root", {f"{PV}.pravega.segmentStoreSecurityContext.runAsUser": 0})
    with timed("user 1000 everywhere"):
        owner.stack.kubectl("scale", "statefulset/pravega-pravega-segment-store", "--replicas=0")
        owner.stack.kubectl("wait", "--for=delete", "pod/pravega-pravega-segment-store-0", "--timeout=5m")
        cluster.inside("chown", "-R", "1000:1000", cluster.state / "volumes" / cluster.get("pvc", "tier2")["metadata"]["uid"])
        owner.settings[f"{PV}.pravega.segmentStoreSecurityContext.runAsUser"] = 1000
        owner.plans()
        owner.stack.serves()


def update(cluster: Cluster, pravegagen: pathlib.Path, commit: str, by_plan: bool = True) -> None:
    """Updates the README's example, as a released commit rendered it, while a client writes. ZooKeeper keeps its quorum."""
    owner = Owner(cluster, pravegagen, {})
    owner.stack = Stack(cluster, "streams", "pv-pravega-controller")
    then = f"git -C {shlex.quote(str(HERE))} show {commit}:golden/hardened/minimal"
    with timed(f"the objects of {commit} serve"):
        owner.typist.types(f"{then}/input.yaml > cluster.yaml\nkubectl create namespace streams\n"
                           f"{then}/expected.yaml | kubectl apply --server-side -f -\n")
        owner.stack.wait()
        owner.stack.serves()
    owner.typist.types("pravegagen validate --old cluster.yaml cluster.yaml\n")
    counts = cluster.state / "ready-members"
    with counts.open("w") as file:
        subprocess.Popen([K, "-n", "streams", "get", "statefulset/zk", "--watch", "-o", "jsonpath={.status.readyReplicas},"], stdout=file,
                         stderr=subprocess.DEVNULL)  # ends with the cluster
    owner.typist.types("pravegagen guard | kubectl apply -f -\n")
    if by_plan:
        owner.changes("updated", {})
    else:
        old_size_job = owner.stack.kubectl("get", "jobs", "-l", "app.kubernetes.io/component=zookeeper-size", "-o", "name").strip()
        with timed("updated"):
            owner.stack.survives(lambda: (owner.typist.types("pravegagen render cluster.yaml | kubectl apply --server-side -f -\n"), owner.stack.wait(900)))
        owner.stack.kubectl("delete", old_size_job)  # The Job's name has changed, and kubectl does not prune.
        owner.typist.types("pravegagen diff --from-cluster cluster.yaml\n")
    print(f"      {owner.stack.written} acknowledged events were read back", flush=True)
    if set(counts.read_text().split(",")[:-1]) != {"2", "3"}:
        raise Failed(f"members of ZooKeeper are to restart one by one; ready were {counts.read_text()}")


def upgrades(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """From release to release, and then to the images that get fixes."""
    old_images: dict[str, object] = {f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"},
                                     f"{BK}.image.imageSpec.repository": "pravega/bookkeeper", f"{BK}.version": "0.10.0"}
    owner = Owner(cluster, pravegagen, {**old_images, **TWO_COPIES, f"{ZK}.replicas": 3, f"{BK}.replicas": 3, f"{PV}.version": "0.10.0"})
    owner.installs()
    for version in ("0.11.0", "0.12.0", "0.13.0"):
        owner.changes(f"to {version}", {f"{BK}.version": version, f"{PV}.version": version})
    for path in old_images:
        del owner.settings[path]
    owner.changes("to the images of ZooKeeper's and BookKeeper's own projects", {})
    owner.stack.recovers()


def fewer(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Members of ZooKeeper and a bookie leave, under network policies."""
    cluster.enforce_policies()
    owner = Owner(cluster, pravegagen, {**POLICIES, **TWO_COPIES, f"{ZK}.replicas": 5, f"{BK}.replicas": 4})
    owner.installs()
    owner.stack.keeps_out("deployment/pravega-pravega-controller", "bookkeeper-bookie-headless/3181")
    owner.changes("five members become three, four bookies three", {f"{ZK}.replicas": 3, f"{BK}.replicas": 3})
    owner.has_none("pvc", "-3")
    with timed("two members are a majority"):
        owner.stack.kubectl("scale", "statefulset/zookeeper", "--replicas=2")
        owner.stack.recovers()


def other_volumes(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Bookies of another name and storage class take over all data, under network policies."""
    cluster.enforce_policies()
    owner = Owner(cluster, pravegagen, {**POLICIES, **TWO_COPIES, f"{BK}.replicas": 2})
    owner.installs()
    owner.typist.types("sed -i 's/{name: bookkeeper}/{name: heirs}/' cluster.yaml\n")
    owner.changes("moved", {f"{BK}.storage.ledgerVolumeClaimTemplate.storageClassName": "local-path"}, "--accept PVG1906=BookkeeperCluster/bookkeeper")
    owner.has_none("pvc,sts,netpol", "bookkeeper")
    owner.stack.keeps_out("deployment/pravega-pravega-controller", "heirs-bookie-headless/3181")
    owner.stack.recovers()


def zone_given_up(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    zones = [f"zone-{letter}" for letter in "abcd"]
    owner = Owner(cluster, pravegagen, {**TWO_COPIES, f"{BK}.replicas": 4, f"{BK}.rackAwareness.zones": zones})
    owner.installs()
    owner.changes("the bookies leave a zone", {f"{BK}.replicas": 3, f"{BK}.rackAwareness.zones": zones[1:]})
    owner.has_none("pvc,sts", zones[0])
    owner.stack.recovers()


def anew(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Taken down and brought back with its data; taken down, its data deleted later, and a new cluster of the same name."""
    owner = Owner(cluster, pravegagen, {f"{CONFIG}.clusterDomain": cluster.domain})
    owner.installs()
    owner.runs("teardown")
    owner.installs("back with its events")
    owner.runs("teardown")
    owner.runs("teardown --delete-data")
    owner.has_none("pvc,sts,deploy,job,pdb")
    owner.stack.written = 0  # the client then refuses a stream that is there
    owner.installs("a new cluster of the same name")

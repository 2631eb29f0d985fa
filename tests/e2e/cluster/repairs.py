"""Decommissions and replaces servers with `pravegagen apply` while a client writes, and measures the redundancy of the ledgers."""
from __future__ import annotations

import base64
import dataclasses
import itertools
import json
import pathlib
import shlex
from collections.abc import Callable
from typing import Any

import certificates
from cluster import HERE, Cluster, Failed, Store, timed, wait_until
from moves import BK, POLICIES, PV, TWO_COPIES, ZK, Owner

BOOKIE = "bookkeeper-bookie"
VOLUMES = ("journal", "ledger", "index")
LEDGERS = "/pravega/pravega/bookkeeper/ledgers"
BASE: dict[str, object] = {**TWO_COPIES, **POLICIES, f"{BK}.replicas": 5,
                           **{f'{PV}.pravega.options["{server}.container.count"]': "4" for server in ("pravegaservice", "controller")}}


def require(holds: object, problem: str) -> None:
    if not holds:
        raise Failed(problem)


@dataclasses.dataclass
class Sample:
    seconds: float
    ensembles: list[set[str]]
    running: set[str]
    read_only: set[str]

    def lacks_replicas(self) -> bool:
        return any(ensemble - self.running for ensemble in self.ensembles)

    def lists(self, pod: str) -> bool:
        return any(bookie.startswith(f"{pod}-") for ensemble in self.ensembles for bookie in ensemble)

    def runs(self, pod: str) -> bool:
        return any(bookie.startswith(f"{pod}-") for bookie in self.running)


def duration(samples: list[Sample], holds: Callable[[Sample], bool]) -> float:
    return sum(after.seconds - sample.seconds for sample, after in itertools.pairwise(samples) if holds(sample))


class Repairs(Owner):
    """An installation with five bookies that store two replicas of each entry, under NetworkPolicies."""

    def __init__(self, cluster: Cluster, pravegagen: pathlib.Path, settings: dict[str, object]) -> None:
        super().__init__(cluster, pravegagen, {**BASE, **settings})
        self.cluster = cluster
        if POLICIES.items() <= self.settings.items():
            cluster.enforce_policies()

    def create(self, *objects: dict[str, Any]) -> None:
        self.stack.kubectl("create", "-f", "-", text=json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))

    def enable_zookeeper_tls(self) -> None:
        files = certificates.Authority(self.cluster.state / "authority").issue("zookeeper", ["zookeeper-client", "zookeeper-headless"])
        self.create(certificates.secret("zookeeper-tls", {**files, "password": certificates.PASSWORD}))
        self.settings[f"{ZK}.tls.secretName"] = "zookeeper-tls"

    def install(self, pinned: str = "") -> None:
        """The volumes of the pinned pod exist only on the last node, which runs no other pod."""
        node = self.cluster.nodes[-1]
        if pinned:
            self.cluster.kubectl("cordon", node)
        for claim in (f"{volume}-{pinned}" for volume in VOLUMES if pinned):
            folder = self.cluster.state / "volumes" / claim
            self.cluster.inside("mkdir", folder)
            term = {"matchExpressions": [{"key": "kubernetes.io/hostname", "operator": "In", "values": [node]}]}
            self.create({"apiVersion": "v1", "kind": "PersistentVolume", "metadata": {"name": claim},
                         "spec": {"capacity": {"storage": "4Gi"}, "accessModes": ["ReadWriteOnce"], "storageClassName": "standard",
                                  "claimRef": {"namespace": "default", "name": claim}, "local": {"path": str(folder)},
                                  "nodeAffinity": {"required": {"nodeSelectorTerms": [term]}}}})
        with timed("installed"):
            self.typist.types(f"{self.command('render')} | kubectl apply --server-side -f -\n")
            if pinned:
                def unscheduled() -> list[str]:
                    return [pod["metadata"]["name"] for pod in self.stack.pods() if "nodeName" not in pod["spec"]]

                wait_until("all pods exist, and only the pinned one waits for a node", 300,
                           lambda: "" if "not yet" not in self.stack.unready() and unscheduled() == [pinned] else self.stack.unready())
                self.cluster.kubectl("uncordon", node)
                wait_until("the pinned pod has its node", 120, lambda: "waiting" if pinned in unscheduled() else "")
                self.cluster.kubectl("cordon", node)
            self.stack.wait(480)
            self.start_sampler()
            self.stack.serves(200)

    def start_sampler(self) -> None:
        folder = Store(print).compiled(HERE / "ReplicaSampler.java", "bookkeeper")
        compiled = {file.name: base64.b64encode(file.read_bytes()).decode() for file in folder.iterdir()}
        script = ('exec java -XX:TieredStopAtLevel=1 -Xverify:none -Xmx128m -cp "/sampler:$(cat /opt/classpath)" ReplicaSampler '
                  f"zk://zookeeper-client:2181{LEDGERS}")
        container = {"name": "sampler", "image": "pravega/bookkeeper:0.13.0", "command": ["bash", "-c", script],
                     "volumeMounts": [{"name": "sampler", "mountPath": "/sampler"}]}
        labels = {"app": "test-client", "app.kubernetes.io/component": "bookie-copies"}  # The NetworkPolicy admits the second label.
        self.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "sampler"}, "binaryData": compiled},
                    {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "sampler", "labels": labels},
                     "spec": {"nodeName": "node-1", "containers": [container], "volumes": [{"name": "sampler", "configMap": {"name": "sampler"}}]}})

    def samples(self) -> list[Sample]:
        lines = (json.loads(line) for line in self.stack.log("sampler").splitlines() if line.startswith('{"millis"') and line.endswith("}"))
        return [Sample(line["millis"] / 1000, list(map(set, line["ensembles"])), {*line["writable"], *line["readOnly"]}, set(line["readOnly"]))
                for line in lines]

    def sampled(self, what: str, change: Callable[[], object]) -> list[Sample]:
        """Makes the change while a client writes, and returns the samples of that time."""
        wait_until("the sampler runs", 120, lambda: "" if self.samples() else self.stack.log("sampler")[-2000:] or "no output")
        start = len(self.samples()) - 1
        with timed(what):
            self.stack.survives(change)
        samples = self.samples()[start:]
        gap = max(after.seconds - sample.seconds for sample, after in itertools.pairwise(samples))
        print(f"      {len(samples)} samples, at most {gap:.1f} s apart; a replica was missing for "
              f"{duration(samples, Sample.lacks_replicas):.1f} s; {self.stack.written} events read back", flush=True)
        require(not samples[-1].lacks_replicas(), f"a replica is still missing: {samples[-1]}")
        return samples

    def apply(self, flags: str = "") -> str:
        output = self.typist.types(f"{self.command(f'apply --yes --timeout=8m {flags}')} 2>&1\n")
        require("cannot be queried" not in output, f"the plan has checked only the readiness of pods:\n{output}")
        return output

    def kill_apply(self, line: str, flags: str = "") -> None:
        """Kills `apply` when it has printed the line."""
        self.typist.types(f"rm -f log; {self.command(f'apply --yes --timeout=8m {flags}')} >/dev/null 2>log &\n"
                          f"until grep -qsF {shlex.quote(line)} log; do kill -0 $! || {{ cat log; exit 1; }}; sleep 0.05; done\n"
                          "kill -KILL $!\n")

    def claims(self, part: str = "") -> dict[str, str]:
        found = (claim["metadata"] for claim in self.cluster.get("pvc")["items"])
        return {meta["name"]: meta["uid"] for meta in found if part in meta["name"] and "deletionTimestamp" not in meta}

    def zookeeper(self, pod: str, command: str) -> str:
        """On a busy machine, the client can send its request before it is connected."""
        return self.stack.kubectl("exec", pod, "--", "bash", "-c", " || ".join([f"zkCli.sh {command}"] * 3))

    def cookies(self, pod: str) -> list[str]:
        said = self.zookeeper("zookeeper-0", f"ls {LEDGERS}/cookies")
        (line,) = [line for line in said.splitlines() if line.startswith(f"[{BOOKIE}")]
        return [cookie for cookie in line.strip("[]").split(", ") if cookie.startswith(f"{pod}-")]

    def status_shows(self, *texts: str) -> None:
        def missing() -> str:
            said = self.typist.types("pravegagen status || true\n")
            return "" if all(text in said for text in texts) else said

        wait_until(f"status shows {texts}", 150, missing)

    def delete_volumes(self, volume: str, *pods: str) -> None:
        self.stack.kubectl("delete", "pvc", *(f"{volume}-{pod}" for pod in pods), "--wait=false")
        self.stack.kubectl("delete", "pod", *pods)

    def busy_bookie(self) -> str:
        return min(self.samples()[-1].ensembles[0]).rsplit("-", 1)[0]

    def give_ledger(self, pod: str) -> None:
        """The first ledgers are on the bookies that started first. A test of an empty bookie would prove nothing."""
        for _ in range(5):
            if self.samples()[-1].lists(pod):
                return
            self.stack.recovers()  # Each segment container creates a ledger when it starts.

    def scale_down(self, pod: str, replicas: int, before: Callable[[], object] = lambda: None) -> list[Sample]:
        self.give_ledger(pod)
        self.settings[f"{BK}.replicas"] = replicas
        samples = self.sampled(f"scaled down to {replicas} bookies", lambda: (before(), self.apply()))
        require(samples[0].lists(pod), f"{pod} stored no ledger")
        require(not self.cookies(pod), f"the cookie of {pod} is left")
        self.has_none("pvc,pod,job", pod)
        self.typist.types(f"{self.command('diff --from-cluster')}\n")
        return samples

    def replace_bookie(self, what: str, pod: str, damage: Callable[[], object], kills: tuple[str, ...] = ()) -> None:
        self.give_ledger(pod)
        old_cookies, old_claims = self.cookies(pod), self.claims(pod)

        def repair() -> None:
            damage()
            self.status_shows(f"pravegagen apply --replace={pod}")
            for line in kills:
                self.kill_apply(line, f"--replace={pod}")
            self.apply(f"--replace={pod}")

        samples = self.sampled(what, repair)
        require(any(sample.lacks_replicas() for sample in samples), "the sampler did not detect the lost replica")
        cookies, claims = self.cookies(pod), self.claims(pod)
        require(len(cookies) == 1 and cookies != old_cookies, f"the cookies were {old_cookies} and are {cookies}")
        require(len(claims) == len(VOLUMES) and not set(claims.values()) & set(old_claims.values()), f"not all PVCs are new: {claims}")


def decommission(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """BookKeeper 4.17: a scale-down keeps every replica although `apply` is killed, and a lost ledger volume is repaired."""
    site = Repairs(cluster, pravegagen, {})
    site.install()
    pod = f"{BOOKIE}-4"

    def kills() -> None:
        site.kill_apply(f"Job/{pod}-drain to complete")
        site.status_shows("read-only bookies: 1,", f"ReadOnly: bookie {pod}-")
        for line in (f"Scale StatefulSet/{BOOKIE}", f"Job/{pod}-decommission to complete",
                     f"Job/{pod}-retire to complete", f"Delete PersistentVolumeClaim/journal-{pod}"):
            site.kill_apply(line)

    samples = site.scale_down(pod, 4, kills)
    require(not any(sample.lacks_replicas() for sample in samples), "a ledger lost a replica during the scale-down")
    margin = duration(samples, lambda sample: sample.runs(pod) and not sample.lists(pod) and bool(sample.read_only))
    print(f"      the bookie ran without ledgers for {margin:.1f} s before it stopped", flush=True)
    replace_ledger_volume(site)


def replace_ledger_volume(site: Repairs) -> None:
    """This also shows that the sampler detects a missing replica."""
    pod = site.busy_bookie()
    site.replace_bookie("replaced a bookie with a deleted ledger volume", pod, lambda: site.delete_volumes("ledger", pod),
                        (f"Wait for Pod/{pod} to be ready",))
    before = site.claims(), site.cookies(pod)
    site.apply(f"--replace={pod}")
    require((site.claims(), site.cookies(pod)) == before, "a second --replace changed the volumes or the bookie ID")


def replace(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """BookKeeper 4.17 in three zones: a node never returns, a ZooKeeper member loses its volume, and then two bookies lose theirs."""
    cluster.kubectl("label", "node", cluster.nodes[-1], "topology.kubernetes.io/zone=zone-a", "--overwrite")
    site = Repairs(cluster, pravegagen, {f"{ZK}.replicas": 3, f"{BK}.replicas": 3, f"{BK}.rackAwareness.zones": ["zone-a", "zone-b", "zone-c"]})
    pod = f"{BOOKIE}-zone-a-0"
    site.install(pinned=pod)

    def lose_node() -> None:
        cluster.misses(cluster.nodes[-1])
        site.stack.kubectl("delete", "pod", pod, "--wait=false")  # Kubernetes does the same after five minutes.

    site.replace_bookie("replaced a bookie on a lost node", pod, lose_node)
    replace_member(site, "zookeeper-1")
    refuse_data_loss(site)


def replace_member(site: Repairs, pod: str) -> None:
    """The PersistentVolume disappears, so the pod stays Pending."""
    def repair() -> None:
        volume = site.cluster.get("pvc", f"data-{pod}")["spec"]["volumeName"]
        site.cluster.kubectl("delete", "pv", volume, "--wait=false")
        site.cluster.kubectl("patch", "pv", volume, "--type=merge", "-p", '{"metadata": {"finalizers": null}}')
        site.stack.kubectl("delete", "pod", pod)
        site.status_shows(f"pravegagen apply --replace={pod}")
        site.apply(f"--replace={pod}")

    old = site.claims(pod)
    with timed("replaced a ZooKeeper member with a lost volume"):
        site.stack.survives(repair)
    new = site.claims(pod)
    said = site.zookeeper(pod, "config") + site.zookeeper(pod, f"ls {LEDGERS}/cookies")
    require(new != old and said.count(":participant") == 3 and f"[{BOOKIE}-" in said, f"the member has no vote or no data:\n{said[-1500:]}")
    site.apply(f"--replace={pod}")
    require(site.claims(pod) == new, "a second --replace deleted the new volume")


def refuse_data_loss(site: Repairs) -> None:
    pods = sorted(bookie.rsplit("-", 1)[0] for bookie in site.samples()[-1].ensembles[0])
    with timed("two bookies lost their data, and nothing was deleted"):
        site.delete_volumes("ledger", *pods)
        site.status_shows(*(f"--replace={pod}" for pod in pods))
        before = site.claims()
        said = site.typist.types(f"{site.command(f'apply --yes --replace={pods[0]}')} 2>&1 && exit 1 || true\n")
        require("PVG1915" in said and "no surviving replica" in said and site.claims() == before, said)
    with timed("both were replaced after --accept"):
        # The segment store stays unready if its containers have lost their logs, so the plan must not wait for it.
        site.apply(" ".join(f"--replace={pod} --accept=PVG1915=Pod/{pod}" for pod in pods) + " --accept=missing-pods")
        site.stack.kubectl("wait", "--for=condition=Ready", *(f"pod/{pod}" for pod in pods))
    restarted = [pod for pod in site.stack.restarted() if pod.startswith(BOOKIE)]
    require(not restarted, f"these bookies crashed: {restarted}")
    site.status_shows("UnderReplicated")


def decommission_old(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Pravega's images, with BookKeeper 4.14 and TLS for ZooKeeper: a running bookie and a dead one are removed, and one is replaced."""
    site = Repairs(cluster, pravegagen, {f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"},
                                         f"{BK}.image.imageSpec.repository": "pravega/bookkeeper", f"{BK}.version": "0.13.0"})
    site.enable_zookeeper_tls()
    dead = f"{BOOKIE}-3"
    site.install(pinned=dead)
    site.status_shows("writes          continue")
    report = site.typist.types("pravegagen status\n")
    require("DataHealthUnknown" not in report and "OutsideQuorum" not in report, report)
    site.scale_down(f"{BOOKIE}-4", 4)

    def lose_node() -> None:
        cluster.power(cluster.nodes[-1], on=False)
        site.stack.kubectl("delete", "pod", dead, "--force", "--grace-period=0")
        site.stack.kubectl("delete", "pvc", f"journal-{dead}", "--wait=false")  # kubectl can otherwise wait for the recreated PVC.
        site.status_shows(f"Pod/{dead}: Unschedulable", f"--replace={dead}")

    site.scale_down(dead, 3, lose_node)
    pod = site.busy_bookie()
    site.replace_bookie("replaced a bookie with a deleted journal", pod, lambda: site.delete_volumes("journal", pod))


CASES = {"decommission": (decommission, 2), "replace": (replace, 4), "decommission-4.14": (decommission_old, 2)}

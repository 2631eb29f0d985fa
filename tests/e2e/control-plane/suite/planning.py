"""Runs the scripts that `plan` and `teardown` make on a live stack, from state to state.

After each script the objects are those of the new state by our own comparison and by kubectl's, and at no time fewer
pods of a component were ready than its budget allows. What a change means is decided by the library; here it is done.
"""
import copy
import json
import os
import pathlib
import re
import subprocess

import yaml

from .cases import label, load_all
from .live import PATIENCE, NotYet, Watch, ready, wait_until
from .report import Timer

COMPONENTS = {"zookeeper": "zookeeper", "bookie": "bookie", "segment-store": "segment store", "controller": "controller",
              "pravega-segmentstore": "segment store", "pravega-controller": "controller", "autorecovery": "AutoRecovery"}
KINDS = "sts,deploy,svc,cm,pdb,sa,pvc,job,role,rolebinding,networkpolicy,secret"
PLANS = pathlib.Path(__file__).resolve().parent.parent / "plans"


class FewestReady(Watch):
    """The lowest number of ready pods of each component while something is going on."""

    def __init__(self, cluster):
        super().__init__(cluster.plane, cluster.namespace)
        self.lowest = {}

    def changed(self):
        counts = dict.fromkeys(COMPONENTS.values(), 0)
        for pod in filter(ready, self.pods.values()):
            labels = pod["metadata"].get("labels", {})
            one = COMPONENTS.get(labels.get("app.kubernetes.io/component", labels.get("component")))
            if labels.get("kind") == "ZookeeperMember":
                one = "zookeeper"
            if one:
                counts[one] += 1
        self.lowest = {one: min(number, self.lowest.get(one, number)) for one, number in counts.items()}

    def shortfalls(self, before, after):
        """One pod of a component may be missing from the smaller of its two numbers."""
        promised = {one: min(number, before.get(one, 0)) - 1 for one, number in after.items()}
        return ["the watch of the pods broke off"] * self.broken + [
            f"{one}: {self.lowest[one]} ready pods at one time, {least} promised" for one, least in promised.items() if self.lowest[one] < least]


def replicas(objects):
    """{component: pods} of rendered objects."""
    found = {}
    for obj in objects:
        if obj["kind"] not in ("StatefulSet", "Deployment"):
            continue
        labels = obj["spec"]["template"]["metadata"]["labels"]
        one = COMPONENTS[labels.get("app.kubernetes.io/component", labels.get("component", "zookeeper"))]
        found[one] = found.get(one, 0) + obj["spec"]["replicas"]
    return found


class Cluster:
    def __init__(self, plane, pravegagen, namespace, folder):
        self.plane, self.pravegagen, self.namespace = plane, pravegagen, namespace
        self.folder = pathlib.Path(folder) / namespace
        self.folder.mkdir()
        self.api = plane.api()
        answer = self.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": namespace}})
        if not answer.ok:
            raise RuntimeError(answer.message)

    def file(self, name, resources):
        path = self.folder / f"{name}.yaml"
        path.write_text(yaml.safe_dump_all(resources))
        return path

    def tool(self, *arguments, expect=(0,)):
        done = subprocess.run([self.pravegagen, *map(str, arguments)], stdout=subprocess.PIPE, stderr=subprocess.PIPE, text=True)
        if done.returncode not in expect:
            raise RuntimeError(f"pravegagen {arguments[0]} exits {done.returncode}: {done.stderr[-2000:]}{done.stdout[-500:]}")
        return done.stdout

    def bash(self, script, *arguments):
        """Runs it as somebody who knows whose data goes."""
        path = self.folder / "script.sh"
        if found := re.search("^clusters=(.+)$", script, re.M):
            arguments = ("--yes", found[1].strip("'"), *arguments)
        path.write_text(script)
        env = {**os.environ, "PATH": f"{self.plane.bin}:{os.environ['PATH']}", "HOME": str(self.plane.folder),
               "KUBECONFIG": str(self.plane.state / "kubeconfig")}
        log = self.folder / "script.log"
        with log.open("w") as out:
            done = subprocess.run(["bash", path, *arguments], stdout=out, stderr=out, env=env, timeout=PATIENCE * 5)
        done.stderr = log.read_text()
        return done

    def snapshot(self):
        done = self.plane.kubectl("get", KINDS, "-n", self.namespace, "-o", "json")
        path = self.folder / "live.json"
        path.write_text(done.stdout)
        return path

    def go(self, old, new, *options):
        """Runs the script from one state to the next; what is wrong with it, and the objects of the new state."""
        where = ["--old", old] if old else []
        script = self.tool("plan", *where, *options, "-o", "script", new)
        before = replicas(load_all(self.tool("render", *old_options(options), old))) if old else {}
        after = load_all(self.tool("render", *new_options(options), new))
        with FewestReady(self) as watch:
            done = self.bash(script)
        if done.returncode != 0:
            return [f"the script exits {done.returncode}: {line}" for line in done.stderr.splitlines()[-8:]]
        return self.compare(new, after, new_options(options)) + watch.shortfalls(before, replicas(after))

    def compare(self, new, objects, options):
        done = subprocess.run([self.pravegagen, "diff", *options, "--live", str(self.snapshot()), str(new)], stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE, text=True)
        failures = [f"diff: {line}" for line in done.stdout.splitlines()] + ([f"diff exits {done.returncode}: {done.stderr}"]
                                                                            if done.returncode > 1 else [])
        path = self.folder / "objects.json"
        lasting = [o for o in objects if o["kind"] != "Job"]
        path.write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": lasting}))
        done = self.plane.kubectl("diff", "-f", path)
        return failures + [f"kubectl diff: {line}" for line in (done.stdout + done.stderr).splitlines() if line[:1] in "+-" or done.returncode > 1]

    def claims(self):
        return {c["metadata"]["name"]: c for c in self.api.items("v1", "PersistentVolumeClaim", self.namespace)}


def old_options(options):
    mode = options[options.index("--old-mode") + 1] if "--old-mode" in options else None
    return ["--mode", mode] if mode else new_options(options)


def new_options(options):
    settings = [option for option in options if option.startswith("--set=")]
    return settings + (["--mode", options[options.index("--mode") + 1]] if "--mode" in options else [])


def edited(resources, changes):
    """A copy with {(kind, path): value} set; None takes away."""
    made = copy.deepcopy(resources)
    for (kind, path), value in changes.items():
        if kind == "RenderConfig" and all(r["kind"] != kind for r in made):
            made.append({"apiVersion": "pravegagen.io/v1alpha1", "kind": kind})
        spec = next(r for r in made if r["kind"] == kind)
        *way, last = path.split("/")
        for part in way:
            spec = spec.setdefault(part, {})
        if value is None:
            spec.pop(last, None)
        else:
            spec[last] = value
    return made


ZK, BK, PV = "ZookeeperCluster", "BookkeeperCluster", "PravegaCluster"
SIZE = "spec/storage/ledgerVolumeClaimTemplate"
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}}}
LARGER = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "20Gi"}}}
MOVED = {(BK, "metadata/name"): "moved", (BK, SIZE): {**LARGER, "storageClassName": "other"}}
EXPOSED = {(PV, "spec/externalAccess"): {"enabled": True, "type": "LoadBalancer"}, (PV, "spec/trustedNetwork"): True,
           ("RenderConfig", "spec/networkPolicy/clients"): [{"podSelector": {}}, {"ipBlock": {"cidr": "10.0.0.0/8"}}]}
LIST_CLIENTS = "--set=RenderConfig.spec.networkPolicy.clients=[]"

# What is shown, and the change to the state before.
STEPS = (
    ("scale up", {(ZK, "spec/replicas"): 5, (BK, "spec/replicas"): 6, (PV, "spec/pravega/segmentStoreReplicas"): 4,
                  (PV, "spec/pravega/controllerReplicas"): 3}),
    ("scale down", {(ZK, "spec/replicas"): 3, (BK, "spec/replicas"): 4, (PV, "spec/pravega/segmentStoreReplicas"): 3,
                    (PV, "spec/pravega/controllerReplicas"): 2}),
    ("upgrade", {(BK, "spec/version"): "0.13.1", (PV, "spec/version"): "0.13.1", (ZK, "spec/image"): {"repository": "zookeeper", "tag": "3.9.7"}}),
    ("option change", {(BK, "spec/options"): {"gcWaitTime": "900001"}, (PV, "spec/pravega/options"): {"controller.transaction.lease.count.max": "600001"}}),
    ("volume resize", {(BK, SIZE): LARGER}),
    ("ledger directory", {(BK, "spec/options"): {"gcWaitTime": "900001", "ledgerDirectories": "/bk/ledgers,/bk/ledgers-1"}}),
    ("external access on", EXPOSED),
    ("external access off", {(PV, "spec/externalAccess"): None, (PV, "spec/trustedNetwork"): None}),
    ("rack awareness", {(BK, "spec/rackAwareness"): {"zones": ["zone-a", "zone-b", "zone-c"]}, (BK, "spec/replicas"): 6}),
    ("another storage class", {**MOVED, (BK, "spec/rackAwareness"): None}),
)


def steps(plane, report, pravegagen, folder, thorough):
    base = load_all((PLANS / "base.yaml").read_text())
    cluster = Cluster(plane, pravegagen, "plans", folder)
    state, path = base, cluster.file("state-0", base)
    checked(report, "plan: first installation", lambda: cluster.go(None, path))
    for number, (name, changes) in enumerate(STEPS, 1):
        if name == "rack awareness" and not thorough:  # it replaces all bookies, as the next one does
            report.leave_out(f"plan: {name}", "only with --thorough")
            continue
        state = edited(state, changes)
        old, path = path, cluster.file(f"state-{number}", state)
        if not checked(report, f"plan: {name}", lambda o=old, p=path: cluster.go(o, p) + aftermath(cluster, name)):
            return
    checked(report, "plan: nothing to do is nothing done", lambda: nothing(cluster, path))
    checked(report, "teardown: the claims stay", lambda: torn_down(cluster, path, keep=True))
    checked(report, "teardown: comes back with its claims", lambda: cluster.go(None, path))
    checked(report, "teardown --delete-data: nothing is left", lambda: torn_down(cluster, path, keep=False))


def checked(report, name, function):
    with Timer() as timer:
        try:
            failures = function()
        except Exception as fault:  # told as this check's failure
            failures = [f"{type(fault).__name__}: {fault}"]
    report.check(name, {"script": failures}, seconds=timer.seconds)
    return not failures


def aftermath(cluster, name):
    """What a change must have done to the claims."""
    claims = cluster.claims()
    if name == "scale down":
        return [f"PersistentVolumeClaim/{c}: of a bookie that left" for c in claims if c.endswith(("-bk-bookie-4", "-bk-bookie-5"))]
    if name == "volume resize":
        sizes = {c: v["spec"]["resources"]["requests"]["storage"] for c, v in claims.items() if c.startswith("ledger-bk-bookie-")}
        return [f"PersistentVolumeClaim/{c}: {s}" for c, s in sizes.items() if s != "20Gi"] or ([] if len(sizes) == 4 else [f"claims: {sizes}"])
    if name == "ledger directory":
        missing = {f"ledger-1-bk-bookie-{i}" for i in range(4)} - claims.keys()
        return [f"PersistentVolumeClaim/{c}: is missing" for c in sorted(missing)]
    if name == "rack awareness":
        return [f"PersistentVolumeClaim/{c}: of a bookie that left" for c in claims if "-bk-bookie-" in c and c.rsplit("-", 1)[0].endswith("bk-bookie")]
    if name == "another storage class":
        classes = {c: v["spec"].get("storageClassName") for c, v in claims.items() if c.startswith("ledger-")}
        return [f"PersistentVolumeClaim/{c}: of a bookie that left" for c in claims if "-bk-bookie-" in c] + \
            ([] if set(classes.values()) == {"other"} else [f"claims: {classes}"])
    return []


def nothing(cluster, path):
    text = cluster.tool("plan", "--old", path, path)
    return [] if text == "No changes are needed.\n" else text.splitlines()


def torn_down(cluster, path, keep):
    before = cluster.claims()
    done = cluster.bash(cluster.tool("teardown", *([] if keep else ["--delete-data"]), "-o", "script", path))
    if done.returncode != 0:
        return [f"the script exits {done.returncode}: {line}" for line in done.stderr.splitlines()[-8:]]
    left = json.loads(cluster.snapshot().read_text())["items"]
    names = {label(o) for o in left} - {"ServiceAccount/default", "ConfigMap/kube-root-ca.crt"}
    kept = {f"PersistentVolumeClaim/{c}" for c in before} if keep else set()
    members = {n for n in kept if "/data-zk-" in n}
    return [f"{n}: is left" for n in sorted(names - kept)] + [f"{n}: is gone" for n in sorted(kept - names - members)] + \
        [f"{n}: is gone with the ensemble" for n in sorted(members - names)]


def as_operators(cluster):
    """What the operators make of a stack, with all pods ready: the file of its resources."""
    resources = load_all((PLANS / "migration.yaml").read_text().replace("namespace: migration", f"namespace: {cluster.namespace}"))
    path = cluster.file("state", resources)
    tier2 = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "tier2", "namespace": cluster.namespace},
             "spec": {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "10Gi"}}}}
    for obj in [tier2, *load_all(cluster.tool("render", "--mode", "operator", path))]:
        answer = cluster.api.create(obj, manager="operator")
        if not answer.ok:
            raise RuntimeError(f"{label(obj)}: {answer.message}")
    wait_until("the operators' pods", PATIENCE, lambda: None if len(
        [p for p in cluster.api.items("v1", "Pod", cluster.namespace) if ready(p)]) >= 12 else "not all are ready")
    return path


def migration(plane, report, pravegagen, folder):
    """From what the operators make to hardened mode: the same pods and claims, one pod at a time."""
    cluster = Cluster(plane, pravegagen, "migration", folder)

    def whole():
        path = as_operators(cluster)
        claims = {n: c["metadata"]["uid"] for n, c in cluster.claims().items()}
        failures = cluster.go(path, path, "--old-mode", "operator", "--mode", "hardened", LIST_CLIENTS)
        now = {n: c["metadata"]["uid"] for n, c in cluster.claims().items()}
        return failures + [f"PersistentVolumeClaim/{n}: is gone or another one" for n, uid in claims.items() if now.get(n) != uid]

    checked(report, "plan: from operator mode to hardened mode", whole)


def run(plane, report, pravegagen, folder, thorough):
    try:
        steps(plane, report, pravegagen, folder, thorough)
        migration(plane, report, pravegagen, folder)
    except NotYet as wait:
        report.check("plans", {"stack": [str(wait)]})

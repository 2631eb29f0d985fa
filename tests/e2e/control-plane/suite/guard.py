"""Checks the admission policy of `pravegagen guard` with kubectl and Helm. The groups that run plans install it too."""
import functools
import json
import os
import subprocess

from released_build import RELEASES

from .cases import ROOT, load_all
from .live import PATIENCE, wait_until
from .planning import BK, PLANS, PV, ZK, Cluster, checked, edited

DENIED = "ValidatingAdmissionPolicy 'pravegagen-guard"
PERMIT = "pravegagen.io/permit-replicas"
PERMIT_FROM = "pravegagen.io/permit-from-replicas"
BOOKIES = "removes bookies without decommissioning them, which can lose data. Set `replicas` in the custom resource and run `pravegagen apply"
QUORUM = "leaves ZooKeeper without a quorum"
STOP = "To stop all pods deliberately"
DELETION = "To uninstall, use `pravegagen teardown"


def stateful_set(name, labels, replicas=5, **metadata):
    """Returns a StatefulSet whose pods are never scheduled."""
    pod = {"nodeSelector": {"no-such": "node"}, "containers": [{"name": "main", "image": "main"}]}
    return {"apiVersion": "apps/v1", "kind": "StatefulSet", "metadata": {"name": name, "labels": labels, **metadata},
            "spec": {"replicas": replicas, "selector": {"matchLabels": labels}, "template": {"metadata": {"labels": labels}, "spec": pod}}}


def await_policy(plane, is_active):
    """Waits until the API server enforces the policy, or no longer does. It reloads its policies once per second."""
    api = plane.api()
    probe = stateful_set("guard-probe", {"bookkeeper_cluster": "probe", "component": "bookie"}, 1, namespace="default")
    api.apply(probe)

    def pending():
        answer = api.merge("apps/v1", "StatefulSet", "default", "guard-probe", {"spec": {"replicas": 0}}, dryRun="All")
        return None if answer.ok != is_active else f"the answer is {answer.status}"

    wait_until("the admission policy", PATIENCE, pending)
    # The probe must not show up in the status of a cluster.
    api.merge("apps/v1", "StatefulSet", "default", "guard-probe", {"metadata": {"annotations": {"pravegagen.io/permit-deletion": "true"}}})
    plane.kubectl("-n", "default", "delete", "statefulset/guard-probe", "--cascade=foreground").check_returncode()


def install(plane, pravegagen):
    path = plane.folder / "guard.yaml"
    path.write_bytes(subprocess.run([pravegagen, "guard"], stdout=subprocess.PIPE, check=True).stdout)
    done = plane.kubectl("apply", "--validate=strict", "-f", path)
    if done.returncode != 0 or done.stderr:
        raise RuntimeError(f"the guard was not accepted: {done.stderr}")
    await_policy(plane, True)


def verdict(done, reason):
    """Returns the failures of a command. With a reason, the policy must have rejected it; without one, it must have succeeded."""
    is_right = done.returncode != 0 and DENIED in done.stderr and reason in done.stderr if reason else done.returncode == 0
    return [] if is_right else [f"{' '.join(map(str, done.args[-6:]))}: exit code {done.returncode}: {done.stderr.strip()[-600:]}"]


class Guarded(Cluster):
    """A namespace with five bookies and five ZooKeeper members."""

    def resources(self, changes=None):
        base = load_all((PLANS / "base.yaml").read_text().replace("namespace: plans", f"namespace: {self.namespace}"))
        return self.file("input", edited(base[:2], {(BK, "spec/replicas"): 5, (ZK, "spec/replicas"): 5, **(changes or {})}))

    def manifests(self, changes=None, *options):
        path = self.folder / "manifests.yaml"
        path.write_text(self.tool("render", *options, self.resources(changes)))
        return path

    def expect(self, reason, *arguments):
        return verdict(self.plane.kubectl("-n", self.namespace, *arguments), reason)

    def scale(self, reason, name, replicas, *options):
        return self.expect(reason, "scale", f"sts/{name}", f"--replicas={replicas}", *options)

    def patch(self, reason, name, replicas, **metadata):
        return self.expect(reason, "patch", f"sts/{name}", "-p", json.dumps({"metadata": metadata, "spec": {"replicas": replicas}}))

    def helm(self, program, reason, *arguments):
        env = {**os.environ, "HOME": str(self.folder), "KUBECONFIG": str(self.plane.state / "kubeconfig")}
        return verdict(subprocess.run([program, "-n", self.namespace, *arguments], capture_output=True, text=True, env=env, check=False), reason)

    def has_replicas(self, name, replicas):
        found = self.api.get("apps/v1", "StatefulSet", self.namespace, name).body.get("spec", {}).get("replicas")
        return [] if found == replicas else [f"StatefulSet/{name} has {found} replicas instead of {replicas}"]


def with_kubectl(cluster, mode):
    failures = cluster.expect(None, "apply", "-f", cluster.manifests(None, mode))
    for apply in (["apply"], ["apply", "--server-side", "--force-conflicts"]):
        failures += cluster.expect(BOOKIES, *apply, "-f", cluster.manifests({(BK, "spec/replicas"): 4}, mode))
    failures += cluster.scale(BOOKIES, "bk-bookie", 4) + cluster.scale(BOOKIES, "bk-bookie", 4, "--current-replicas=5")
    failures += cluster.scale(STOP, "bk-bookie", 0) + cluster.patch(BOOKIES, "bk-bookie", None) + cluster.has_replicas("bk-bookie", 5)
    failures += cluster.scale(None, "bk-bookie", 6)
    failures += cluster.scale(QUORUM, "zk", 2) + cluster.patch(QUORUM, "zk", 2) + cluster.scale(STOP, "zk", 0)
    failures += cluster.scale(None, "zk", 7) + cluster.scale(QUORUM, "zk", 3) + cluster.patch(None, "zk", 4) + cluster.scale(None, "zk", 3)
    return failures + cluster.scale(QUORUM, "zk", 2)


def with_permits(cluster):
    used = {"annotations": {PERMIT: None}}
    failures = cluster.expect(None, "annotate", "sts/bk-bookie", f"{PERMIT}=4")
    # A permit that was left behind allows neither an ordinary command nor another count.
    failures += cluster.scale(BOOKIES, "bk-bookie", 4) + cluster.patch(BOOKIES, "bk-bookie", 4)
    failures += cluster.expect(BOOKIES, "apply", "-f", cluster.manifests({(BK, "spec/replicas"): 4}))
    failures += cluster.patch(BOOKIES, "bk-bookie", 3, **used) + cluster.patch(None, "bk-bookie", 4, **used)
    failures += cluster.scale(None, "bk-bookie", 5) + cluster.patch(BOOKIES, "bk-bookie", 4, **used)
    # A permit that names the previous count does not apply after someone has added bookies.
    failures += cluster.expect(None, "annotate", "sts/bk-bookie", f"{PERMIT}=5", f"{PERMIT_FROM}=6") + cluster.scale(None, "bk-bookie", 7)
    failures += cluster.patch(BOOKIES, "bk-bookie", 5, **used) + cluster.expect(None, "annotate", "--overwrite", "sts/bk-bookie", f"{PERMIT_FROM}=7")
    failures += cluster.patch(None, "bk-bookie", 5, annotations={PERMIT: None, PERMIT_FROM: None})
    for name, replicas in (("bk-bookie", 5), ("zk", 3)):
        failures += cluster.expect(None, "annotate", f"sts/{name}", f"{PERMIT}=0") + cluster.patch(None, name, 0, **used)
        failures += cluster.scale(None, name, replicas) + cluster.scale(STOP, name, 0)
    return failures


def with_settings(cluster, mode):
    base = edited(load_all((PLANS / "base.yaml").read_text().replace("namespace: plans", f"namespace: {cluster.namespace}")), {
        (PV, "spec/pravega/segmentStoreResources/limits"): {"cpu": "1", "memory": "4Gi"},
        (PV, "spec/pravega/segmentStoreJVMOptions"): ["-Xmx1g", "-XX:MaxDirectMemorySize=2g"],
        (PV, "spec/pravega/options/pravegaservice.cache.size.max"): "1073741824"})
    storage = (PV, "spec/pravega/longtermStorage/filesystem/persistentVolumeClaim/claimName")
    counts = {(PV, f"spec/pravega/options/{server}.containerCount"): "4" for server in ("controller", "pravegaservice")}

    def apply(reason, changes, *flags):
        path = cluster.folder / "manifests.yaml"
        path.write_text(cluster.tool("render", mode, cluster.file("input", edited(base, {storage: "first", **changes}))))
        return cluster.expect(reason, "apply", "--server-side", "-f", path, *flags)

    def image(reason, version):
        return cluster.expect(reason, "set", "image", "sts/bk-bookie", f"bookie=registry:5000/bookkeeper:{version}")

    def rename(reason, name, permit):
        patch = {"metadata": {"annotations": {"pravegagen.io/permit-change": permit}}, "data": {"PRAVEGA_CLUSTER_NAME": name}}
        return cluster.expect(reason, "patch", "configmap/bk-bookie", "-p", json.dumps(patch))

    failures = apply(None, {(BK, "spec/replicas"): 4})
    for reason, changes in ((None, counts), ("container.count cannot", dict.fromkeys(counts, "8")), ("long-term storage", {storage: "second"}),
                            ("BK_journalDirectories cannot", {(BK, "spec/options/journalDirectories"): "/bk/other"})):
        failures += apply(reason, {(BK, "spec/replicas"): 4, **changes}, "--dry-run=server")
    zk = "zookeeper" if "operator" in mode else "zk"  # The upstream operators' default address ignores the ZookeeperCluster.
    for reason, address in ((None, f"{zk}-headless:2181"), (None, f"{zk}-1.{zk}-headless:2181,{zk}-2.{zk}-headless:2181"), (None, f"{zk}-client:2181"),
                            ("ZK_URL cannot", "other-0.other-headless:2181"), ("ZK_URL cannot", "other-client:2181"),
                            ("ZK_URL cannot", f"{zk}-client.staging.svc:2181"), ("ZK_URL cannot", f"{zk}-client:2181/chroot")):
        failures += cluster.expect(reason, "patch", "configmap/bk-bookie", "--dry-run=server", "-p", json.dumps({"data": {"ZK_URL": address}}))
    failures += rename("PRAVEGA_CLUSTER_NAME", "a", None) + rename(None, "a", "once") + rename("PRAVEGA_CLUSTER_NAME", "b", "once")
    failures += cluster.expect(None, "wait", "sts/bk-bookie", "--for=jsonpath={.status.readyReplicas}=4", f"--timeout={PATIENCE}s") + image("downgrade", "0.9.0")
    failures += cluster.expect(None, "patch", "sts/bk-bookie", "-p", '{"spec":{"template":{"metadata":{"annotations":{"plane/ready":"false"}}}}}')
    return failures + image(None, "0.14.0") + image(None, "0.13.0")


def with_releases(cluster):
    """The objects of each released commit can be updated to those of the next. guard_clients.py has the updates to 0.3.0 and from it."""
    failures = cluster.expect(None, "create", "namespace", "streams")
    path = cluster.folder / "manifests.yaml"
    for commit in RELEASES[:RELEASES.index("23aefe45")]:
        path.write_bytes(subprocess.check_output(["git", "-C", ROOT, "show", f"{commit}:golden/hardened/minimal/expected.yaml"]))
        failures += verdict(cluster.plane.kubectl("apply", "--server-side", "-f", path), None)
    return failures


def with_deletions(cluster):
    failures = cluster.expect(DELETION, "delete", "sts/bk-bookie") + cluster.expect(DELETION, "delete", "sts/zk", "--cascade=foreground")
    failures += cluster.expect(None, "delete", "sts/zk", "--cascade=orphan")
    failures += cluster.expect(None, "annotate", "sts/bk-bookie", "pravegagen.io/permit-deletion=true")
    failures += cluster.expect(None, "delete", "sts/bk-bookie", "--cascade=foreground")
    failures += cluster.expect(None, "apply", "-f", cluster.manifests({(BK, "spec/replicas"): 6, (BK, "spec/rackAwareness"): {"zones": ["a", "b", "c"]}}))
    failures += cluster.scale(BOOKIES, "bk-bookie-b", 1) + cluster.expect(DELETION, "delete", "sts/bk-bookie-c")
    return failures + cluster.expect(None, "delete", "namespace", cluster.namespace, f"--timeout={PATIENCE}s")


def with_others(cluster):
    """Other StatefulSets, including other distributions of the same servers and those that an operator owns."""
    owner = cluster.api.create({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "owner", "namespace": cluster.namespace}}).body
    owned = {"ownerReferences": [{"apiVersion": "v1", "kind": "ConfigMap", "name": "owner", "uid": owner["metadata"]["uid"]}]}
    unlabeled = stateful_set("unlabeled", {"app": "unlabeled"})
    unlabeled["metadata"].pop("labels")
    unlabeled["spec"]["selector"] = {"matchExpressions": [{"key": "app", "operator": "Exists"}]}
    failures = []
    for other in (unlabeled, stateful_set("pulsar-bookie", {"app": "pulsar", "component": "bookie"}),
                  stateful_set("zookeeper", {"app.kubernetes.io/component": "zookeeper"}),
                  stateful_set("owned", {"app": "owned", "kind": "ZookeeperMember"}, **owned)):
        name = other["metadata"]["name"]
        other["metadata"]["namespace"] = cluster.namespace
        cluster.api.create(other)
        failures += cluster.patch(None, name, 2) + cluster.scale(None, name, 1) + cluster.expect(None, "delete", f"sts/{name}")
    return failures


def with_helm(cluster, program):
    """The chart has no check of its own, like a user's chart that contains rendered manifests."""
    chart = cluster.folder / "chart"
    (chart / "templates").mkdir(parents=True)
    (chart / "Chart.yaml").write_text("{apiVersion: v2, name: streams, version: 1.0.0}\n")
    (chart / "templates/all.yaml").write_text('{{ .Files.Get "manifests.yaml" }}\n')

    def upgrade(reason, bookies):
        cluster.manifests({(BK, "spec/replicas"): bookies}, "--for=helm").rename(chart / "manifests.yaml")
        return cluster.helm(program, reason, "upgrade", "--install", "streams", chart)

    failures = upgrade(None, 4) + upgrade(None, 5) + cluster.helm(program, BOOKIES, "rollback", "streams", "1") + upgrade(BOOKIES, 4)
    return failures + cluster.has_replicas("bk-bookie", 5) + upgrade(None, 5)


def with_generated_chart(cluster, program):
    """The chart's own check, before the policy is installed. An upgrade that omits the value would return to five bookies."""
    chart = cluster.folder / "chart"
    cluster.tool("render", "-o", f"chart={chart}", cluster.resources())
    failures = cluster.helm(program, None, "install", "streams", chart, "--set=bookkeeper.replicas=6")
    rejected = cluster.helm(program, None, "upgrade", "streams", chart, "--set=zookeeper.replicas=7")
    if not any("from 6 to 5 removes bookies" in line for line in rejected):
        failures.append(f"the upgrade was not rejected by the chart: {rejected}")
    return failures + cluster.has_replicas("bk-bookie", 6) + cluster.helm(program, None, "upgrade", "streams", chart, "--set=bookkeeper.replicas=7")


def after_reinstallation(cluster):
    failures = cluster.expect(None, "delete", "-f", cluster.plane.folder / "guard.yaml")
    await_policy(cluster.plane, False)
    install(cluster.plane, cluster.pravegagen)
    failures += cluster.expect(None, "apply", "-f", cluster.manifests())
    return failures + cluster.scale(QUORUM, "zk", 2) + cluster.scale(BOOKIES, "bk-bookie", 4)


def type_warnings(plane):
    api = plane.api()

    def results():
        return [one.get("status", {}).get("typeChecking") for one in api.items("admissionregistration.k8s.io/v1", "ValidatingAdmissionPolicy")]

    wait_until("the type check", PATIENCE, lambda: "no result" if None in results() else None)
    return [warning["warning"] for result in results() for warning in result.get("expressionWarnings", [])]


def run(plane, report, pravegagen, folder):
    def namespace(name):
        return Guarded(plane, pravegagen, f"guard-{name}", folder)

    helms = {name: subprocess.run([ROOT / "scripts/tools", name], stdout=subprocess.PIPE, text=True, check=True).stdout.strip()
             for name in ("helm3", "helm4")}
    for name, helm in helms.items():
        checked(report, f"chart: {name} upgrade to fewer bookies", functools.partial(with_generated_chart, namespace(f"chart-{name}"), helm))
    install(plane, pravegagen)
    cluster = namespace("hardened")
    checked(report, "guard: the expressions have no type warnings", lambda: type_warnings(plane))
    checked(report, "guard: kubectl scale, apply and patch", lambda: with_kubectl(cluster, "--mode=hardened"))
    checked(report, "guard: the same in operator mode", lambda: with_kubectl(namespace("operator"), "--mode=operator"))
    checked(report, "guard: a permit allows one count, once", lambda: with_permits(cluster))
    for mode in ("hardened", "operator"):
        checked(report, f"guard: versions and settings in {mode} mode", functools.partial(with_settings, namespace(f"settings-{mode}"), f"--mode={mode}"))
    checked(report, "guard: objects of earlier releases", lambda: with_releases(namespace("releases")))
    checked(report, "guard: other StatefulSets are not affected", lambda: with_others(cluster))
    checked(report, "guard: deletion of StatefulSets and of the namespace", lambda: with_deletions(cluster))
    for name, helm in helms.items():
        checked(report, f"guard: {name} upgrade and rollback", functools.partial(with_helm, namespace(name), helm))
    checked(report, "guard: works after it is deleted and installed again", lambda: after_reinstallation(namespace("again")))

"""Takes a stack from its operators by the script that `adopt` makes.

The recorded objects of the operators are made as a cluster with operators has them: owned by custom resources with
finalizers, the claims too; Deployments with the operators' images run, and their webhook refuses every change of a
resource, as it does when nobody is behind it. Then the script runs, is cut off in its worst moment, and runs again. In the
end the resources are gone and every claim and pod is the one that it was.
"""
import json
import os
import pathlib
import signal
import subprocess

from .batch import stable
from .cases import ROOT, label, load_all
from .guard import PERMIT
from .live import PATIENCE, ready, wait_until
from .planning import Cluster, checked

CASE = ROOT / "tests/parity/cases/stack-zk-bk-pravega"
RESOURCES = "pravegaclusters,bookkeeperclusters,zookeeperclusters"
KINDS = f"{RESOURCES},sts,deploy,svc,cm,pdb,sa"
FINALIZERS = {"PravegaCluster": "cleanUpZookeeper", "BookkeeperCluster": "cleanUpZookeeper_pravega", "ZookeeperCluster": "cleanUpZookeeper"}
CUT = "  Create StatefulSet/"  # the set is gone at this moment, its pods have no owner


class Operated(Cluster):
    """The namespace of the recordings, with what the operators had made there."""

    def __init__(self, plane, pravegagen, folder):
        self.plane, self.pravegagen, self.namespace = plane, pravegagen, "default"
        self.folder = pathlib.Path(folder) / "adoption"
        self.folder.mkdir()
        self.api = plane.api()

    def must(self, answer):
        if not answer.ok:
            raise RuntimeError(answer.message)
        return answer.body

    def kubectl(self, *arguments):
        done = self.plane.kubectl(*arguments)
        if done.returncode != 0:
            raise RuntimeError(f"kubectl {arguments[0]}: {done.stderr}")
        return done.stdout

    def snapshot(self):
        path = self.folder / "live.json"
        path.write_text(self.kubectl("get", KINDS, "-n", self.namespace, "-o", "json"))
        return path

    def state(self):
        """What `status` reads."""
        path = self.folder / "state.json"
        path.write_text(self.kubectl("get", "sts,deploy,pods,pvc,svc,pdb,job", "-n", self.namespace, "-o", "json"))
        return path

    def start(self, script):
        """Runs a script with kubectl in a session of its own."""
        env = {**os.environ, "PATH": f"{self.plane.bin}:{os.environ['PATH']}", "HOME": str(self.plane.folder),
               "KUBECONFIG": str(self.plane.state / "kubeconfig")}
        return subprocess.Popen(["bash", "-c", script], stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, env=env, start_new_session=True)

    def pods(self):
        return {p["metadata"]["name"]: p["metadata"]["uid"] for p in self.api.items("v1", "Pod", self.namespace)}

    def uids_of_claims(self):
        return {n: c["metadata"]["uid"] for n, c in self.claims().items()}


def define(cluster):
    path = cluster.folder / "definitions.yaml"
    path.write_text(cluster.tool("crd", "--slim"))
    cluster.kubectl("apply", "-f", path)
    cluster.kubectl("wait", "--for=condition=Established", "crd", "--all")


def reference(resource, blocks=True):
    return {"apiVersion": resource["apiVersion"], "kind": resource["kind"], "name": resource["metadata"]["name"],
            "uid": resource["metadata"]["uid"], "controller": True, "blockOwnerDeletion": blocks}


def owner_of(obj, resources):
    name = obj["metadata"]["name"]
    return next(r for r in resources if name.startswith(r["metadata"]["name"]))


def operated(cluster):
    """Everything as the operators leave it."""
    resources = []
    for resource in load_all((CASE / "input.yaml").read_text()):
        resource["metadata"]["finalizers"] = [FINALIZERS[resource["kind"]]]
        resources.append(cluster.must(cluster.api.create(resource, manager="kubectl-create")))
    cluster.must(cluster.api.create({"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "pravega-tier2", "namespace": "default"},
                                     "spec": {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Gi"}}}}))
    for obj in json.loads((CASE / "expected.json").read_text())["items"]:
        owner = owner_of(obj, resources)
        obj["metadata"]["ownerReferences"] = [reference(owner)]
        for claim in obj.get("spec", {}).get("volumeClaimTemplates") or []:
            if owner["kind"] == "ZookeeperCluster":
                claim["metadata"]["labels"]["uid"] = owner["metadata"]["uid"]
            else:
                claim["metadata"]["ownerReferences"] = [reference(owner)]
        if owner["kind"] == "ZookeeperCluster" and obj["kind"] == "StatefulSet":
            obj["metadata"]["labels"]["owner-rv"] = owner["metadata"]["resourceVersion"]
        cluster.must(cluster.api.create(obj, manager="operator"))
    operators(cluster)
    wait_until("the operators' pods", PATIENCE, lambda: None if sum(
        ready(p) for p in cluster.api.items("v1", "Pod", "default")) == 10 else "not all are ready")
    return resources


# Its image has the name of one of ours; it has nothing to do with our resources.
OF_OTHERS = "operator-of-others"


def operators(cluster):
    cluster.must(cluster.api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "operators"}}))
    groups = {"pravega-operator": "pravega.pravega.io", "bookkeeper-operator": "bookkeeper.pravega.io", "zookeeper-operator": "zookeeper.pravega.io",
              OF_OTHERS: "zookeeper.others.example"}
    for name, group in groups.items():
        labels = {"name": name}
        account = {"kind": "ServiceAccount", "name": name, "namespace": "operators"}
        cluster.must(cluster.api.create({"apiVersion": "v1", "kind": "ServiceAccount", "metadata": {"name": name, "namespace": "operators"}}))
        cluster.must(cluster.api.create({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRole", "metadata": {"name": name},
                                         "rules": [{"apiGroups": [group], "resources": ["*"], "verbs": ["*"]}]}))
        cluster.must(cluster.api.create({"apiVersion": "rbac.authorization.k8s.io/v1", "kind": "ClusterRoleBinding", "metadata": {"name": name},
                                         "roleRef": {"apiGroup": "rbac.authorization.k8s.io", "kind": "ClusterRole", "name": name},
                                         "subjects": [account]}))
        image = "others/zookeeper-operator:1" if name == OF_OTHERS else f"pravega/{name}:1"
        pods = {"metadata": {"labels": labels}, "spec": {"serviceAccountName": name, "containers": [{"name": name, "image": image}]}}
        cluster.must(cluster.api.create({"apiVersion": "apps/v1", "kind": "Deployment", "metadata": {"name": name, "namespace": "operators"},
                                         "spec": {"selector": {"matchLabels": labels}, "template": pods}}))
    wait_until("the operators", PATIENCE, lambda: None if sum(
        ready(p) for p in cluster.api.items("v1", "Pod", "operators")) == 4 else "not all are ready")
    rule = {"apiGroups": ["pravega.pravega.io"], "apiVersions": ["v1beta1"], "operations": ["CREATE", "UPDATE"], "resources": ["pravegaclusters"]}
    service = {"name": "pravega-webhook-svc", "namespace": "operators", "path": "/validate"}
    cluster.must(cluster.api.create({"apiVersion": "admissionregistration.k8s.io/v1", "kind": "ValidatingWebhookConfiguration",
                                     "metadata": {"name": "pravega-webhook-config"},
                                     "webhooks": [{"name": "pravegawebhook.pravega.io", "clientConfig": {"service": service}, "failurePolicy": "Fail",
                                                   "rules": [rule], "sideEffects": "None", "admissionReviewVersions": ["v1"], "timeoutSeconds": 5}]}))


def of_others_runs(cluster):
    replicas = {d["metadata"]["name"]: d["spec"]["replicas"] for d in cluster.api.items("apps/v1", "Deployment", "operators")}
    return [f"Deployment/{n}: has {c} pods" for n, c in replicas.items() if c != (n == OF_OTHERS)]


def empty_difference(cluster):
    """The resources of the cluster, rendered with their uids, are what it has; the server agrees."""
    live = cluster.snapshot()
    failures = [line for line in cluster.tool("adopt", "--live", live, expect=(0, 1)).splitlines() if line[:1] in "+-~"]
    (cluster.folder / "cluster.yaml").write_text(cluster.tool("adopt", "--live", live, "-o", "yaml"))
    settings = json.loads(cluster.tool("adopt", "--live", live, "-o", "json"))["settings"]
    return failures + applied(cluster, [f"--set={s}" for s in settings])


def applied(cluster, options):
    """Applying the render changes nothing that counts."""
    rendered = cluster.folder / "objects.yaml"
    rendered.write_text(cluster.tool("render", "--mode=operator", *options, cluster.folder / "cluster.yaml"))
    objects = load_all(rendered.read_text())
    before = {label(o): cluster.must(cluster.api.request("GET", cluster.api.path_of(o))) for o in objects}
    cluster.kubectl("apply", "--server-side", "--force-conflicts", "-f", rendered)
    failures = []
    for obj in objects:
        after = cluster.must(cluster.api.request("GET", cluster.api.path_of(obj)))
        if stable(after) != stable(before[label(obj)]):
            failures.append(f"{label(obj)}: apply changes it")
    return failures


def cut_off(cluster, script):
    """Runs the script until the moment when a set is gone and not yet there again, and kills it."""
    path = cluster.folder / "cut.sh"
    path.write_text(script)
    run = cluster.start(f"exec bash {path}")
    said = []
    for line in run.stdout:
        said.append(line.rstrip())
        if CUT in line:
            os.killpg(run.pid, signal.SIGKILL)
            break
    run.wait()
    run.stdout.close()
    return [] if any(CUT in line for line in said) else [f"the script ends before it: {line}" for line in said[-8:]]


def taken_over(cluster, pods, claims):
    failures = []
    done = cluster.bash(cluster.script)
    if done.returncode != 0:
        return [f"the script exits {done.returncode}: {line}" for line in done.stderr.splitlines()[-12:]]
    left = cluster.kubectl("get", RESOURCES, "--all-namespaces", "-o", "name").split()
    failures += [f"{name}: is left" for name in left]
    collected(cluster)
    failures += same(cluster, pods, claims)
    for name, claim in cluster.claims().items():
        if claim["metadata"].get("ownerReferences"):
            failures.append(f"PersistentVolumeClaim/{name}: still has an owner")
    return failures


def collected(cluster, owner=None):
    """The garbage collector has been at work: an object whose owner never was is gone."""
    gone = {"apiVersion": "v1", "kind": "ConfigMap", "name": "never", "uid": "00000000-0000-4000-8000-000000000000"}
    cluster.must(cluster.api.create({"apiVersion": "v1", "kind": "ConfigMap",
                                     "metadata": {"name": "canary", "namespace": "default", "ownerReferences": [owner or gone]}}))
    wait_until("the garbage collector", PATIENCE, lambda: "it has not come by" if cluster.api.get("v1", "ConfigMap", "default", "canary").ok else None)


def same(cluster, pods, claims):
    now_pods, now_claims = cluster.pods(), cluster.uids_of_claims()
    return [f"Pod/{n}: is gone or another one" for n, uid in pods.items() if now_pods.get(n) != uid] + \
        [f"PersistentVolumeClaim/{n}: is gone or another one" for n, uid in claims.items() if now_claims.get(n) != uid]


def definitions_go(cluster, pods, claims):
    cluster.kubectl("delete", "crd", "--all")
    collected(cluster)
    return same(cluster, pods, claims)


def old_pods(cluster):
    """What `status` tells of pods that nobody replaces."""
    def told():
        return cluster.tool("status", "--live", cluster.state(), expect=(0, 1))

    failures = [f"status of the whole stack: {line}" for line in told().splitlines() if line.startswith(("  Blocked ", "  Progressing "))]
    for value in ("now", None):
        note = json.dumps({"spec": {"template": {"metadata": {"annotations": {"changed": value}}}}})
        cluster.kubectl("patch", "statefulset/bookkeeper-bookie", "--type=merge", "-p", note)
        if value:
            wait_until("status to tell of old pods", PATIENCE, lambda: None if "OnDelete: 3 of 3 pods" in told() else told())
    wait_until("status to be as it was", PATIENCE, lambda: None if "OnDelete" not in told() else told())
    return failures


def check_job(cluster):
    """The server takes the Job of `status --check-job`, and it can be run again."""
    job = cluster.folder / "job.yaml"
    job.write_text(cluster.tool("status", "--check-job", "--mode=operator", cluster.folder / "cluster.yaml"))
    runs = set()
    for _ in range(2):
        cluster.kubectl("replace", "--force", "--validate=strict", "-f", job)
        cluster.kubectl("wait", "--for=condition=complete", "job/pravega-stream-check", f"--timeout={PATIENCE}s")
        runs.add(cluster.kubectl("get", "job/pravega-stream-check", "-o", "jsonpath={.metadata.uid}"))
    cluster.kubectl("delete", "-f", job)
    return [] if len(runs) == 2 else ["the second one is the first"]


def grows(cluster, resource):
    """A claim that is made after the take-over stays, although its set once marked claims as the resource's; `status --watch` sees it."""
    wanted = cluster.folder / "four.yaml"
    wanted.write_text((cluster.folder / "cluster.yaml").read_text())
    watches = " ".join(f"--live <(kubectl get {kind} -w --output-watch-events -o json)" for kind in ("sts", "deploy"))
    watch = cluster.start(f"{cluster.pravegagen} status --watch {watches} --mode=operator --set=BookkeeperCluster.spec.replicas=4 {wanted}")
    try:
        cluster.kubectl("scale", "statefulset/bookkeeper-bookie", "--replicas=4")
        watch.wait(timeout=PATIENCE)
    except subprocess.TimeoutExpired:
        told = cluster.tool("status", "--live", cluster.state(), expect=(0, 1))
        return [f"status --watch does not end: {line}" for line in told.splitlines()]
    finally:
        os.killpg(watch.pid, signal.SIGKILL)
    if watch.returncode != 0:
        return [f"status --watch exits {watch.returncode}: {line}" for line in watch.stdout]
    collected(cluster, reference(resource))
    claims = {n: c for n, c in cluster.claims().items() if n.endswith("-bookkeeper-bookie-3")}
    return [f"PersistentVolumeClaim/{n}: is being deleted" for n, c in claims.items() if c["metadata"].get("deletionTimestamp")] or \
        ([] if len(claims) == 3 else [f"claims: {sorted(claims)}"])


def run(plane, report, pravegagen, folder):
    cluster = Operated(plane, pravegagen, folder)
    state = {}

    def begin():
        define(cluster)
        state["resources"] = operated(cluster)
        state["pods"], state["claims"] = cluster.pods(), cluster.uids_of_claims()
        return []

    if not checked(report, "adopt: a stack with its operators", begin):
        return
    pods, claims = state["pods"], state["claims"]
    checked(report, "adopt: render --mode operator is what there is", lambda: empty_difference(cluster))
    cluster.script = cluster.tool("adopt", "--live", cluster.snapshot(), "-o", "script")
    checked(report, "adopt: the script can be cut off", lambda: cut_off(cluster, cluster.script))
    if not checked(report, "adopt: claims and pods stay, the resources go", lambda: taken_over(cluster, pods, claims)):
        return
    checked(report, "adopt: operators of others run on", lambda: of_others_runs(cluster))
    bookkeeper = next(r for r in state["resources"] if r["kind"] == "BookkeeperCluster")
    checked(report, "status: pods that nobody replaces", lambda: old_pods(cluster))
    checked(report, "status: the Job that makes a stream", lambda: check_job(cluster))
    checked(report, "adopt: claims of later bookies stay", lambda: grows(cluster, bookkeeper))
    for permit, spec in (("3", {}), (None, {"replicas": 3})):
        patch = {"metadata": {"annotations": {PERMIT: permit}}, "spec": spec}
        cluster.kubectl("patch", "statefulset/bookkeeper-bookie", "-p", json.dumps(patch))
    checked(report, "adopt: the definitions go, claims and pods stay", lambda: definitions_go(cluster, pods, claims))
    checked(report, "adopt: render --mode operator is what there is, without uids", lambda: applied(cluster, []))

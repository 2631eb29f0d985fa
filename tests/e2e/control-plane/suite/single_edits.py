"""Every field of the resources is edited, one at a time, on a stack that a server has: what the server refuses, `plan` knows first.

A refused object must be one that the plan deletes before it applies it, or the plan must say that there is no way. Values
come from the schema that `pravegagen crd` prints; those that render nothing else, or nothing at all, show nothing.
"""
import copy
import json
import re
import subprocess

import yaml

from .cases import DUMPER, label, load_all
from .definitions import abreast, fields, put
from .planning import LIST_CLIENTS

TEXTS = ("edited", "8", "20Gi", "/edited", "edited:1", "edited:2181", "0.13.1", "UTC", "edited.example.com", "zone-b")
CLAIM = {"accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "10Gi"}}}
BASE = """
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: edits}
spec: {}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: edits}
spec:
  version: 0.13.0
  replicas: 4
  storage: {ledgerVolumeClaimTemplate: &claim {accessModes: [ReadWriteOnce], resources: {requests: {storage: 10Gi}}}, journalVolumeClaimTemplate: *claim,
    indexVolumeClaimTemplate: *claim}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: edits}
spec:
  version: 0.13.0
  externalAccess: {enabled: true, type: LoadBalancer}
  trustedNetwork: true
  pravega:
    longtermStorage: {filesystem: {persistentVolumeClaimTemplate: {accessModes: [ReadWriteMany], resources: {requests: {storage: 10Gi}}}}}
"""
NEVER = re.compile(r"immutable|[Ff]orbidden|may not change|cannot be changed")
# What operator mode has no field for, or cannot do without.
OPERATORS = """
apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: zk, namespace: edits, uid: 11111111-1111-1111-1111-111111111111}
spec: {}
---
apiVersion: bookkeeper.pravega.io/v1alpha1
kind: BookkeeperCluster
metadata: {name: bk, namespace: edits, uid: 22222222-2222-2222-2222-222222222222}
spec: {version: 0.13.0, replicas: 4}
---
apiVersion: pravega.pravega.io/v1beta1
kind: PravegaCluster
metadata: {name: pv, namespace: edits, uid: 33333333-3333-3333-3333-333333333333}
spec:
  version: 0.13.0
  externalAccess: {enabled: true, type: LoadBalancer}
  pravega:
    segmentStoreResources: {requests: {cpu: "1", memory: 4Gi}, limits: {cpu: "2", memory: 4Gi}}
    segmentStoreJVMOptions: ["-Xmx1g", "-XX:MaxDirectMemorySize=2g"]
    options: {pravegaservice.cache.size.max: "1073741824"}
"""


def inside_claims():
    """Kubernetes' own types have no rows here; of claims the fields that people change."""
    templates = (("BookkeeperCluster", "storage/ledgerVolumeClaimTemplate"), ("BookkeeperCluster", "storage/journalVolumeClaimTemplate"),
                 ("BookkeeperCluster", "storage/indexVolumeClaimTemplate"), ("ZookeeperCluster", "persistence/spec"))
    for kind, path in templates:
        for what, change in (("size", {"resources": {"requests": {"storage": "30Gi"}}}), ("class", {"storageClassName": "other"}),
                             ("access", {"accessModes": ["ReadWriteOncePod"]}), ("a selector", {"selector": {"matchLabels": {"a": "b"}}})):
            yield f"{kind} {path}: {what}", kind, path.split("/"), [{**CLAIM, **change}]
    claim = ["pravega", "longtermStorage", "filesystem", "persistentVolumeClaimTemplate"]
    for what, change in (("larger", {"resources": {"requests": {"storage": "30Gi"}}}), ("class", {"storageClassName": "other"})):
        yield f"PravegaCluster long-term storage: {what}", "PravegaCluster", claim, [{**CLAIM, "accessModes": ["ReadWriteMany"], **change}]


def values(schema):
    """Valid values to try, of which the first that changes anything is taken."""
    if "enum" in schema:
        return schema["enum"]
    kind = schema.get("type")
    if kind == "integer":
        least = max(schema.get("minimum", 1), 1)
        return [n for n in (5, 6, 7, least, least + 1, 2048, 12346) if least <= n <= schema.get("maximum", n)]
    if kind == "boolean":
        return [True, False]
    if kind == "string":
        return TEXTS
    if kind == "object" and "additionalProperties" in schema:
        return [{"edited": "edited"}]
    if kind == "array":
        return [[text] for text in TEXTS]
    return []


def edits(definitions):
    """(name, kind, path, values) for every field."""
    for definition in definitions:
        version = next(v for v in definition["spec"]["versions"] if v["served"])
        schema = version["schema"]["openAPIV3Schema"]["properties"]["spec"]
        kind = definition["spec"]["names"]["kind"]
        for path, one in fields(schema, [], thorough=False):
            if not any(isinstance(part, int) for part in path):
                yield f"{kind} {'.'.join(path)}", kind, path, values(one)
    yield from inside_claims()


def schemas(definitions):
    return {d["spec"]["names"]["kind"]: next(v for v in d["spec"]["versions"] if v["served"])["schema"]["openAPIV3Schema"]["properties"]["spec"]
            for d in definitions}


class Bench:
    def __init__(self, program, mode, folder, definitions):
        self.program, self.mode = program, mode
        self.base = list(yaml.safe_load_all(OPERATORS if mode == "operator" else BASE))
        self.file = folder / f"edits-{mode}.yaml"
        self.file.write_text(yaml.safe_dump_all(self.base))
        self.schemas = schemas(definitions)
        self.objects = {label(o): o for o in self.render(self.base)}
        self.counts = {"edits": 0, "that change objects": 0, "refused by the server": 0}

    def run(self, command, documents, *options):
        text = yaml.dump_all(documents, Dumper=DUMPER, default_flow_style=None)
        clients = [LIST_CLIENTS] if self.mode == "hardened" else []
        return subprocess.run([self.program, command, "--mode", self.mode, *clients, *options, "-"], input=text, stdout=subprocess.PIPE,
                              stderr=subprocess.PIPE, text=True)

    def render(self, documents):
        done = self.run("render", documents)
        return load_all(done.stdout) if done.returncode == 0 else None

    def edited(self, kind, path, value):
        documents = copy.deepcopy(self.base)
        document = next(d for d in documents if d["kind"] == kind)
        try:
            put(document["spec"], self.schemas[kind], path, copy.deepcopy(value))
        except (KeyError, TypeError, AttributeError):
            return None  # beside a value that stands for the whole
        return documents

    def changed(self, documents):
        """The objects that are not as they were; None where nothing renders."""
        rendered = self.render(documents) if documents else None
        return rendered and [o for o in rendered if self.objects.get(label(o)) not in (None, o)]

    def check(self, api, kind, path, candidates):
        self.counts["edits"] += 1
        for value in candidates:
            documents = self.edited(kind, path, value)
            objects = self.changed(documents)
            if objects:
                self.counts["that change objects"] += 1
                return self.judge(api, documents, objects, value)
        return []

    def judge(self, api, documents, objects, value):
        refused = {}
        for obj in objects:
            answer = api.apply(obj, force=True, dry_run=True)
            # Values that no server takes at all are for validate.
            if not answer.ok and NEVER.search(answer.message) and "must support resize" not in answer.message:
                refused[label(obj)] = answer.message
        if not refused:
            return []
        self.counts["refused by the server"] += 1
        done = self.run("plan", documents, "--old", str(self.file), "-o", "json")
        if done.returncode == 3:
            return []  # told as an error
        plan = json.loads(done.stdout)
        if plan["blockers"]:
            return []
        deleted = {f"{a['object']['kind']}/{a['object'].get('name')}" for stage in plan["stages"] for a in stage["actions"]
                   if a["operation"] in ("delete", "orphan")}
        return [f"{value!r}: the server refuses {name}, and the plan applies it as it is: {why[:300]}" for name, why in refused.items()
                if name not in deleted]


def run(plane, report, program, folder, definitions):
    api = plane.api()
    api.create({"apiVersion": "v1", "kind": "Namespace", "metadata": {"name": "edits"}})
    for mode in ("hardened", "operator"):
        bench = Bench(program, mode, folder, definitions)
        made = {name: [] for name in bench.objects}
        for name, obj in bench.objects.items():
            answer = api.apply(obj, force=True)
            made[name] = [] if answer.ok else [answer.message]
            if obj["kind"] == "PersistentVolumeClaim":  # as a controller does; only then it may grow
                api.request("PATCH", api.path_of(obj) + "/status", {"status": {"phase": "Bound"}}, "application/merge-patch+json")
        report.check(f"edits: the stack to edit is there, {mode} mode", made)
        cases = {name: rest for name, *rest in edits(definitions)}
        results = abreast(plane, lambda a, name: bench.check(a, *cases[name]), cases)
        if bench.counts["refused by the server"] < 5:
            results["all"] = [f"too little was refused to show anything: {bench.counts}"]
        report.check(f"edits: what the server never changes is known to plan, {mode} mode", results,
                     ", ".join(f"{count} {what}" for what, count in bench.counts.items()))
        for obj in reversed(bench.objects.values()):
            api.delete(obj["apiVersion"], obj["kind"], obj["metadata"].get("namespace"), obj["metadata"]["name"], propagationPolicy="Background")

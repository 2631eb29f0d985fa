"""Calls the library through the driver that the first argument names, and performs its reads and writes on a cluster in memory."""

import json
import pathlib
import subprocess
import sys
import unittest

import jsonschema
import yaml
from memory_cluster import MemoryCluster

ROOT = pathlib.Path(__file__).resolve().parents[3]
DRIVER = subprocess.Popen([sys.argv.pop(1)], stdin=subprocess.PIPE, stdout=subprocess.PIPE)
ZK, BK, PV = ("ZookeeperCluster", "zk"), ("BookkeeperCluster", "bk"), ("PravegaCluster", "pravega")
API_VERSIONS = {ZK[0]: "zookeeper.pravega.io/v1beta1", BK[0]: "bookkeeper.pravega.io/v1alpha1", PV[0]: "pravega.pravega.io/v1beta1"}
RECORDING = ROOT / "tests/parity/cases/stack-zk-bk-pravega"
SCHEMAS = {f"file:///{name}": json.loads((ROOT / "docs" / name).read_text()) for name in ("results.schema.json", "plan.schema.json")}


class InvalidError(Exception):
    pass


def call(action, inputs, live, **options):
    texts = {"inputs": {f"input-{i}": text.encode() for i, text in enumerate(inputs)}, "live": {name: text.encode() for name, text in live.items()}}
    head = {field: [{"name": name, "size": len(text)} for name, text in named.items()] for field, named in texts.items() if named}
    request = b"".join([json.dumps({"action": action, "options": options, **head}).encode(), b"\n", *texts["inputs"].values(), *texts["live"].values()])
    DRIVER.stdin.write(b"%d\n%s" % (len(request), request))
    DRIVER.stdin.flush()
    line, _, output = DRIVER.stdout.read(int(DRIVER.stdout.readline())).partition(b"\n")
    if json.loads(line)["status"]:
        raise InvalidError([one["message"] for one in json.loads(line)["diagnostics"]])
    return json.loads(output)


def check_schema(action, output):
    resolver = jsonschema.RefResolver("", {}, store=SCHEMAS)
    jsonschema.Draft202012Validator({"$ref": f"file:///results.schema.json#/properties/{action}"}, resolver=resolver).validate(output)


def resource(key, **spec):
    return {"apiVersion": API_VERSIONS[key[0]], "kind": key[0], "metadata": {"name": key[1], "namespace": "default"}, "spec": spec}


class LoopTest(unittest.TestCase):
    def setUp(self):
        self.cluster = MemoryCluster()
        self.progress = {}
        self.writes = []

    def answered(self, action, inputs, **options):
        live = dict(self.progress)
        while "reads" in (output := call(action, inputs, live, **options)):
            live |= {read["id"]: json.dumps(self.cluster.read(read)) for read in output["reads"]}
        return output

    def perform(self, step, key):
        for write in step.get("writes", []):
            self.cluster.write(write)
            self.writes.append(write)
        self.progress[key] = step.get("progress", "")

    def add_upstream_cluster(self):
        """Creates the objects that the upstream operators were recorded to create, and returns their resources."""
        resources = list(yaml.safe_load_all((RECORDING / "input.yaml").read_text()))
        for one in resources:
            self.cluster.store({**one, "metadata": {**one["metadata"], "finalizers": ["cleanUpZookeeper"]}})
        for obj in json.loads((RECORDING / "expected.json").read_text())["items"]:
            owner = next(one for one in resources if obj["metadata"]["name"].startswith(one["metadata"]["name"]))
            uid = self.cluster.get(owner["kind"], owner["metadata"]["name"])["metadata"]["uid"]
            reference = {"apiVersion": owner["apiVersion"], "kind": owner["kind"], "name": owner["metadata"]["name"], "uid": uid, "controller": True,
                         "blockOwnerDeletion": True}
            obj["metadata"]["ownerReferences"] = [reference]
            for claim in obj.get("spec", {}).get("volumeClaimTemplates") or []:
                if owner["kind"] == ZK[0]:
                    claim["metadata"]["labels"]["uid"] = uid
                    obj["metadata"]["labels"]["owner-rv"] = "7"
                else:
                    claim["metadata"]["ownerReferences"] = [reference]
            self.cluster.store(obj)
        for _ in range(3):
            self.cluster.tick()
        return resources

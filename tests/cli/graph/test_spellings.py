"""Another spelling of the same deployment changes no verdict about data or availability."""
import dataclasses
import random

import pytest
from features import PRAVEGA, S3, as_text, options, resources

# This warning is about the spelling itself: it asks for a list instead of one ZooKeeper address.
ABOUT_SPELLING = {"PVG1716"}
QUORUMS = ("bookkeeper.ensemble.size", "bookkeeper.write.quorum.size", "bookkeeper.ack.quorum.size")
OLD_NAMES = dict(zip(QUORUMS, ("bookkeeper.bkEnsembleSize", "bookkeeper.bkWriteQuorumSize", "bookkeeper.bkAckQuorumSize"), strict=True))
BOOKIES = 5


@dataclasses.dataclass(frozen=True)
class Deployment:
    quorums: tuple
    zookeeper: str  # It is in the "input", elsewhere in the Kubernetes "cluster", or "outside".
    namespaces: tuple = ("streams",) * 3

    def addresses(self, client):
        """Returns the spellings of ZooKeeper's address. Any two of the lists overlap."""
        if self.zookeeper == "outside":
            return [",".join(f"{host}.example.com:2181" for host in hosts) for hosts in ("abc", "bc", "ca", "BA")]
        home = self.namespaces[0]
        suffixes = [f".{home}", f".{home}.svc", f".{home}.svc.cluster.local", *([""] if client == home else [])]
        hosts = (["zk-client"], ["zk-headless"], [f"zk-{i}.zk-headless" for i in range(3)], [f"zk-{i}.zk-headless" for i in (2, 1)])
        lists = [",".join(f"{host}{suffix}:2181" for host in names) for names in hosts for suffix in suffixes]
        return [*lists, *([None] if self.zookeeper == "input" else [])]

    def spell(self, choose):
        settings = {f"{key} metadata namespace": name for key, name in zip(("zk", "bk", "pv"), self.namespaces, strict=True)}
        settings |= {"bk spec replicas": BOOKIES, "bk spec zookeeperUri": choose(self.addresses(self.namespaces[1])),
                     "pv spec zookeeperUri": choose(self.addresses(self.namespaces[2])),
                     "pv spec bookkeeperUri": f"{choose(['', 'bk-bookie-0.'])}bk-bookie-headless.{self.namespaces[1]}{choose(['', '.svc'])}:3181",
                     f"{PRAVEGA} longtermStorage s3": {**S3, "endpoint": choose(["http://minio.s3:9000", "http://minio.s3.svc:9000/"])}}
        # A generated option follows the JVM list, and overrides an item with the same name. PVG1607 reports that, so it is no spelling.
        uses_jvm_list = choose([False, False, False, True])
        values = {OLD_NAMES[key] if uses_jvm_list else choose([key, OLD_NAMES[key]]): str(size) for key, size in zip(QUORUMS, self.quorums, strict=True)}
        prefix = choose(["data/", "data"])
        if uses_jvm_list or choose([True, False]):
            settings[f"{PRAVEGA} longtermStorage s3 prefix"] = prefix
        else:
            values["s3.prefix"] = prefix
        flags = [f"-D{key}={value}" for key, value in values.items()]
        variables = [{"name": "PRAVEGA_SEGMENTSTORE_OPTS", "value": " ".join(flags)}]
        routes = [options(values), {f"{PRAVEGA} segmentStoreContainerEnv": variables},
                  {f"{PRAVEGA} segmentStorePodTemplate spec containers": [{"name": "pravega-segmentstore", "env": variables}]}]
        settings |= {f"{PRAVEGA} segmentStoreJVMOptions": flags} if uses_jvm_list else choose(routes)
        found = resources(settings)
        return [found["bk"], found["pv"], *([found["zk"]] if self.zookeeper == "input" else [])]


def running(manifests):
    """Yields the live objects of a cluster whose pods are all ready."""
    for one in manifests:
        if one["kind"] in ("StatefulSet", "Deployment"):
            one["status"] = dict.fromkeys(("replicas", "readyReplicas", "updatedReplicas"), one["spec"]["replicas"])
        if one["kind"] != "Job":
            yield one


class Verdicts:
    def __init__(self, workspace):
        self.workspace = workspace

    def run(self, *words, **files):
        for name, documents in files.items():
            self.workspace.write(f"{name}.yaml", as_text(documents))
        return self.workspace.json(*words, "new.yaml")

    def validate(self, *words, **files):
        return sorted((one["code"], one["severity"]) for one in self.run("validate", *words, **files)["diagnostics"] if one["code"] not in ABOUT_SPELLING)

    def restart(self, *words, **files):
        stage = self.run("plan", "--restart=bookie", *words, **files)["stages"][0]
        return stage["risk"], {action.get("preconditions", {}).get("ensembleSize") for action in stage["actions"] + stage["gates"]} - {None}

    def blocked(self, live, bookkeeper, writable):
        health = {"apiVersion": "pravegagen.io/v1alpha1", "kind": "BookieHealth", "metadata": bookkeeper["metadata"], "writableBookies": writable,
                  "readOnlyBookies": [f"bk-bookie-{i}" for i in range(writable, BOOKIES)], "underReplicatedLedgers": 0}
        clusters = self.run("status", "--live=live.yaml", live=[*live, health])["clusters"]
        return [one["kind"] for one in clusters if "TooFewWritableBookies" in [finding["reason"] for finding in one["findings"]]]

    def of(self, deployment, choose):
        documents = deployment.spell(choose)
        live = list(running(self.run("render", new=documents)))
        twin = dataclasses.replace(deployment, namespaces=(deployment.namespaces[0], "twin", "twin")).spell(choose)[:2]
        larger = {**documents[0], "spec": {**documents[0]["spec"], "replicas": BOOKIES + 1}}
        return {
            "validate": self.validate(),
            "one bookie fewer": self.validate("--old=old.yaml", old=[larger, *documents[1:]]),
            "restart": self.restart("--old=new.yaml"),
            "live restart": self.restart("--live=live.yaml", live=live),
            "enough bookies": self.blocked(live, documents[0], deployment.quorums[0]),
            "too few bookies": self.blocked(live, documents[0], deployment.quorums[0] - 1),
            "respelled": self.run("plan", "--old=old.yaml", old=deployment.spell(choose))["findings"],
            "moved": [one["code"] for one in self.run("plan", "--old=old.yaml", "--set=PravegaCluster.spec.pravega.longtermStorage.s3.bucket=other")["blockers"]],
            "twin": self.validate(new=documents + twin).count(("PVG1714", "error")),
        }


@pytest.mark.sampled
@pytest.mark.parametrize("number", range(100))
def test_spelling_changes_no_verdict(workspace, pytestconfig, number):
    choose = random.Random(f"{pytestconfig.getoption('seed')} {number}").choice
    plain = Deployment(choose([(1, 1, 1), (2, 2, 2), (4, 3, 3), (5, 3, 3)]), choose(["input", "cluster", "outside"]))
    verdicts = Verdicts(workspace)
    expected = verdicts.of(plain, lambda spellings: spellings[0])
    ensemble, _, ack = plain.quorums
    assert ("PVG1908", "error" if ack == 1 else "warning") in expected["one bookie fewer"]
    assert expected["restart"] == expected["live restart"] == ("disruptive" if ensemble == BOOKIES else "rolling", {ensemble})
    assert (expected["enough bookies"], expected["too few bookies"]) == ([], ["BookkeeperCluster", "PravegaCluster"])
    assert (expected["respelled"], expected["moved"], expected["twin"]) == ([], ["PVG1907"], 2)
    spread = dataclasses.replace(plain, namespaces=tuple(choose(["streams", "storage", "shared"]) for _ in range(3)))
    assert verdicts.of(spread, choose) == expected

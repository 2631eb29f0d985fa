"""The record of a deployment that no longer renders still reserves its places, whichever release wrote it.

released/claims.json has the claims that the commands of released commits wrote for each case. To add a release or a case, run this file
with Node.js on the PATH: `PYTHONPATH=tests/support python3 tests/cli/fleet/test_released_records.py`.
"""
import hashlib
import json
import pathlib
import re
import subprocess
import tempfile

import pytest
from released_build import ROOT, releases_since

RECORDED = pathlib.Path(__file__).with_name("released") / "claims.json"
RELEASES = releases_since("06c057b4")  # The first commit that contains the command as a WebAssembly module.
STORAGE, METADATA, ADDRESS = "long-term storage location", "metadata path", "external address"


def storage(**given):
    return {"pravega": {"longtermStorage": given}}


def s3(prefix, endpoint=None):
    return storage(s3={"bucket": "b", "prefix": prefix, "region": "r", "credentialsSecret": "c"} | ({"endpoint": endpoint} if endpoint else {}))


def ecs(uri, prefix):
    return storage(ecs={"configUri": uri, "bucket": "b", "prefix": prefix, "credentials": "c"})


def hdfs(uri, root):
    return storage(hdfs={"uri": uri, "root": root, "replicationFactor": 3})


def nfs(server, path):
    return storage(filesystem={"nfs": {"server": server, "path": path, "size": "1Gi"}})


def zookeeper(uri):
    return {"zookeeperUri": uri}


def domain(name):
    return {"externalAccess": {"enabled": True, "type": "LoadBalancer", "domainName": name}}


# Each case has the subject of the conflict, the recorded spec, another spelling of its place, and whether each Kubernetes cluster has its own.
CASES = {
    "bucket": (STORAGE, s3("x"), s3("x/", "https://s3.eu-west-1.amazonaws.com"), False),
    "endpoint": (STORAGE, s3("x/", "https://Objects.example.com:443/"), s3("x/", "http://objects.example.com"), False),
    "two-labels": (STORAGE, s3("x/", "https://objects.com"), s3("x", "https://objects.com"), False),
    "service": (STORAGE, s3("x/", "http://minio.db.svc:9000"), s3("x/", "http://minio.db.svc.cluster.local:9000"), True),
    "relative-host": (STORAGE, s3("x/", "http://minio:9000"), s3("x/", "http://minio.old.svc:9000"), True),
    "ecs": (STORAGE, ecs("http://ecs.example.com:9020?namespace=n", "x"), ecs("http://ECS.example.com:9020/?namespace=n", "x/"), False),
    "ecs-as-s3": (STORAGE, ecs("http://ecs.example.com:9020", "x"), s3("x/", "http://ecs.example.com:9020"), False),
    "hdfs": (STORAGE, hdfs("hdfs://nn.example.com:8020/", "/r/"), hdfs("hdfs://nn.example.com", "/r"), False),
    "nfs": (STORAGE, nfs("NFS.example.com", "/e//f/"), nfs("nfs.example.com", "/e/f"), False),
    "ensemble-list": (METADATA, zookeeper("b.example.com:2182,a.example.com:2182"), zookeeper("b.example.com:2182,c.example.com:2182"), False),
    "ensemble-member": (METADATA, zookeeper("zk-0.zk-headless.old:2181"), zookeeper("zk-client.old.svc:2181"), True),
    "ensemble-service": (METADATA, zookeeper("zk-client:2181"), zookeeper("zk-headless.old:2181"), True),
    "hostname": (ADDRESS, domain("Example.com"), domain("example.com"), False),
}


def deployment(namespace, cluster, spec):
    """Apart from `spec`, the deployment shares no place with one in another namespace."""
    own = zookeeper("other-client:2181") | {"bookkeeperUri": "bk:3181"} | storage(filesystem={"persistentVolumeClaim": {"claimName": "c"}})
    resource = {"apiVersion": "pravega.pravega.io/v1beta1", "kind": "PravegaCluster", "metadata": {"name": "p", "namespace": namespace}, "spec": own | spec}
    config = {"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderConfig", "spec": {"kubernetesCluster": cluster} if cluster else {}}
    if "trustedNetwork" in spec:
        config["spec"]["networkPolicy"] = {"enabled": False}
    return json.dumps(resource) + "\n---\n" + json.dumps(config) + "\n"


def render(command, directory, **files):
    (directory / "specs").mkdir(exist_ok=True)
    for name, text in files.items():
        (directory / f"specs/{name}.yaml").write_text(text)
    return subprocess.run([*command, "render", "--fleet=specs", "--out=out"], cwd=directory, capture_output=True, text=True, check=False).stderr


def recorded_deployment(case, release):
    needs_trust = CASES[case][0] == ADDRESS and release in releases_since("23aefe45")
    return deployment("old", "eu", CASES[case][1] | ({"trustedNetwork": True} if needs_trust else {}))


@pytest.mark.parametrize("case", CASES)
@pytest.mark.parametrize("release", [*RELEASES, "current"])
def test_record_reserves_its_place(pravegagen, tmp_path, release, case):
    subject, _, spelling, is_local = CASES[case]
    trusted = {"trustedNetwork": True} if subject == ADDRESS else {}
    if release == "current":
        assert "1 written" in render([pravegagen], tmp_path, old=deployment("old", "eu", CASES[case][1] | trusted))
    else:
        (tmp_path / "out/old").mkdir(parents=True)
        (tmp_path / "out/old/manifests.yaml").touch()
        lines = ["# pravegagen made manifests.yaml and replaces it. It was made of this:", "input\t0", f"output\tsha256:{hashlib.sha256().hexdigest()}",
                 *next(claims for releases, claims in json.loads(RECORDED.read_text())[case].items() if release in releases.split())]
        (tmp_path / "out/old/.pravegagen").write_text("\n".join(lines) + "\n")

    def conflicts(cluster, spec):
        messages = render([pravegagen], tmp_path, old=deployment("old", "eu", {"unknown": 1}), new=deployment("new", cluster, spec))
        found = set(re.findall(r'error\[PVG1714\]: the (.*?) "', messages))
        assert ("failed: new" in messages) == bool(found), messages
        return found

    assert conflicts("eu", {}) == set()
    assert conflicts("eu", spelling | trusted) == {subject}
    assert conflicts("us", spelling | trusted) == (set() if is_local else {subject})
    if case == "service":
        assert conflicts(None, spelling) == {subject}


def record():
    """Releases that wrote the same claims share an entry."""
    found = {case: {} for case in CASES}
    for release in RELEASES:
        with tempfile.TemporaryDirectory() as name:
            directory = pathlib.Path(name)
            subprocess.run(["tar", "-xC", name], input=subprocess.check_output(["git", "-C", ROOT, "archive", release, "package.json", "bindings"]), check=True)
            for case in CASES:
                messages = render(["node", "bindings/js/cli.js"], directory, old=recorded_deployment(case, release))
                assert "1 written" in messages, messages
                claims = tuple((directory / "out/old/.pravegagen").read_text().splitlines()[3:])
                found[case].setdefault(claims, []).append(release)
    entries = {case: {" ".join(releases): claims for claims, releases in versions.items()} for case, versions in found.items()}
    RECORDED.write_text(json.dumps(entries, indent=1) + "\n")


if __name__ == "__main__":
    record()

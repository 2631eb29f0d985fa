"""One file, a matrix and a fleet give the same verdict about two clusters that share a place."""
import json
import re

import pytest
from features import FEATURES, PRAVEGA, S3, as_text, external, options, resources

STORAGE = f"{PRAVEGA} longtermStorage"
IMAGE = {"zk spec image": {"repository": "zookeeper", "tag": "3.9.6"}}  # Without it, a previous input causes a warning.
# External access requires the list. Every deployment has it, because the environments of a matrix share one RenderConfig.
CLIENTS = {"config spec networkPolicy clients": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]}
MOVE = "{segmentStore+: {configMap+: {data+: {JAVA_OPTS: std.strReplace(super.JAVA_OPTS, 'bucket=events', 'bucket=other')}}}}"


def s3(**fields):
    return {STORAGE: {"s3": S3 | fields}}


def nfs(path):
    return {STORAGE: {"filesystem": {"nfs": {"server": "nfs.example.com", "path": path}}}}


def hdfs(uri, root):
    return {STORAGE: {"hdfs": {"uri": uri, "root": root, "replicationFactor": 3}}}


def zookeeper(address):
    return {"bk spec zookeeperUri": address, "pv spec zookeeperUri": address}


def in_namespace(name):
    return {f"{key} metadata namespace": name for key in ("zk", "bk", "pv")}


CUSTOM = {STORAGE: {"custom": {"env": {"TIER2_STORAGE": "S3"}, "options": {"s3.bucket": "events", "s3.prefix": "pv"}}}}
SHARED = {
    "default prefix": (s3(), s3()),
    "trailing slash": (s3(prefix="data"), s3(prefix="data/")),
    "custom storage": (s3(), CUSTOM),
    "option": (s3(), s3(prefix="own") | options({"s3.prefix": "pv"})),
    "endpoint": (s3(endpoint="http://minio:9000"), s3(endpoint="http://minio.dev.svc.cluster.local:9000/")),
    "vpc endpoint": (s3(), s3(endpoint="https://bucket.vpce-1a2b.s3.eu-west-1.vpce.amazonaws.com")),
    "export": (nfs("/streams"), nfs("/other/../streams/")),
    "domain": tuple(external(type="LoadBalancer", domainName=name) for name in ("streams.example.com", "Streams.example.com")),
    "hdfs root": (hdfs("hdfs://nn.example.com:8020", "/pv"), hdfs("hdfs://nn.example.com:8020/", "/pv/")),
    "members": (zookeeper("common-client.shared:2181"), zookeeper("common-0.common-headless.shared:2181,common-1.common-headless.shared:2181")),
    "overlapping lists": (zookeeper("a.example.com:2181,b.example.com:2181"), zookeeper("b.example.com:2181,c.example.com:2181")),
}
SEPARATE = {
    "generated volumes": ({}, {}),
    "prefixes": (s3(prefix="dev"), s3(prefix="prod")),
    "option overrides": (s3(), s3() | options({"s3.prefix": "prod"})),
    "load balancer at Amazon": (s3(), s3(endpoint="https://s3-proxy-1.eu-west-1.elb.amazonaws.com")),
    "server in each namespace": (s3(endpoint="http://minio:9000"),) * 2,
    "members in each namespace": (zookeeper("zk-0.zk-headless:2181,zk-1.zk-headless:2181"),) * 2,
}


def conflicts(result):
    return result.returncode, re.findall(r"(\w+)\[PVG1714\]", result.stderr)


def write_matrix(workspace, environments):
    """Returns a RenderConfig and the custom resources of all environments. The directory fleet/base has them as a base and a matrix."""
    found = {name: list(resources(in_namespace(name) | settings).values())[1:] for name, settings in environments.items()}
    listed = [{"name": name, "settings": [f"{one['kind']}.{path}={json.dumps(value)}" for one in documents
                                          for path, value in (("spec", one["spec"]), ("metadata.namespace", one["metadata"]["namespace"]))]}
              for name, documents in found.items()]
    workspace.deployment("fleet/base/cluster.yaml", CLIENTS)
    workspace.write("fleet/base/matrix.yaml", as_text([{"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderMatrix", "spec": {"environments": listed}}]))
    return [resources(CLIENTS)["config"], *(one for documents in found.values() for one in documents)]


@pytest.mark.parametrize("command", ["validate", "render", "diff", "plan"])
@pytest.mark.parametrize("name", SHARED | SEPARATE)
def test_every_route(workspace, name, command):
    workspace.write("both.yaml", as_text(write_matrix(workspace, dict(zip(("dev", "prod"), (SHARED | SEPARATE)[name], strict=True)))))

    def verdict(path, *flags):
        more = [f"--old={path}"] if command != "render" else ["--out=out"] if "--fleet" in flags else []
        return conflicts(workspace.run(command, *more, *flags, path))

    assert verdict("both.yaml") == verdict("fleet", "--fleet") == ((3, ["error"]) if name in SHARED else (0, []))
    expected = (0, []) if name in SEPARATE else (0, ["warning"]) if name == "domain" else (3, ["error"])  # An address loses no data.
    for environment in ("dev", "prod"):
        assert verdict("fleet/base", f"--environment={environment}") == expected


def test_node_ports_can_be_in_different_kubernetes_clusters(workspace):
    workspace.write("both.yaml", as_text(write_matrix(workspace, dict.fromkeys(("dev", "prod"), FEATURES["fixed-node-ports"]))))
    assert conflicts(workspace.run("validate", "both.yaml")) == (3, ["error"])
    assert conflicts(workspace.run("render", "--fleet=fleet", "--out=out")) == (0, ["warning"])
    assert conflicts(workspace.run("validate", "--environment=dev", "fleet/base")) == (0, ["warning"])
    assert conflicts(workspace.run("validate", "--environment=dev", "--set=RenderConfig.spec.kubernetesCluster=lab", "fleet/base")) == (0, [])


def test_environments_with_one_namespace_share_only_the_bucket(workspace):
    write_matrix(workspace, dict.fromkeys(("dev", "prod"), s3() | FEATURES["fixed-node-ports"] | in_namespace("streams")))
    assert [one["path"] for one in workspace.diagnostics("--environment=dev", "fleet/base")] == ["spec.pravega.longtermStorage"]
    waiver = "--set=RenderConfig.spec.lint.waivers=[{check: PVG1714, reason: standby}]"
    assert not workspace.diagnostics("--environment=dev", waiver, "fleet/base")


def test_overlay_decides_the_place(workspace):
    workspace.write("fleet/a/move.jsonnet", MOVE)
    workspace.deployment("fleet/a/cluster.yaml", in_namespace("a") | s3() | {"config spec overlays": ["move.jsonnet"]})
    for bucket, expected in (("events", (0, [])), ("other", (3, ["error"]))):
        workspace.deployment("fleet/b.yaml", in_namespace("b") | s3(bucket=bucket))
        assert conflicts(workspace.run("validate", "--fleet=fleet")) == expected


def test_conflict_does_not_prevent_the_way_out(workspace):
    workspace.write("both.yaml", as_text(write_matrix(workspace, {"dev": s3(prefix="data"), "prod": s3(prefix="data/")})))
    workspace.write("fixed.yaml", as_text(write_matrix(workspace, {"dev": s3(prefix="dev"), "prod": s3(prefix="data/")})))
    assert workspace.json("teardown", "both.yaml")["stages"]
    assert workspace.json("plan", "--old=both.yaml", "--accept=PVG1907=PravegaCluster/dev/pv", "fixed.yaml")["stages"]


@pytest.mark.parametrize(("command", "exit_code"), [("validate", 3), ("diff", 1), ("plan", 1)])
def test_change_in_an_imported_overlay_is_compared(workspace, command, exit_code):
    for side, overlay in (("before", "{}"), ("after", MOVE)):
        workspace.deployment(f"{side}/a/cluster.yaml", s3() | IMAGE | {"config spec overlays": ["team.jsonnet"]})
        workspace.write(f"{side}/a/team.jsonnet", "import 'storage.libsonnet'")
        workspace.write(f"{side}/a/storage.libsonnet", overlay)
    for words in (("--fleet=after", "--old=before"), ("--old=before/a", "after/a")):
        result = workspace.run(command, *words)
        assert (result.returncode, re.findall(r"\[(PVG\d+)\]", result.stdout + result.stderr)) == (exit_code, ["PVG1907"])
    workspace.write("after/a/old.yaml", (workspace.directory / "before/a/cluster.yaml").read_text())
    words = ("--old=after/a/old.yaml", "after/a/cluster.yaml")
    assert f"{'error' if command == 'validate' else 'warning'}[PVG1909]" in workspace.run(command, *words).stderr
    assert workspace.run("validate", "--accept=PVG1909", *words).returncode == 0


@pytest.mark.parametrize(("command", "exit_code"), [("validate", 3), ("diff", 1), ("plan", 1)])
def test_renamed_deployment_is_compared(workspace, command, exit_code):
    workspace.deployment("before/a.yaml", s3() | IMAGE)
    workspace.deployment("after/b.yaml", s3(bucket="other"))
    workspace.deployment("after/c.yaml", in_namespace("c") | s3(bucket="third"))
    result = workspace.run(command, "--fleet=after", "--old=before")
    assert (result.returncode, re.findall(r"\[(PVG\d+)\]", result.stdout + result.stderr)) == (exit_code, ["PVG1907"])
    assert "removed: a (a new deployment has the same clusters" in result.stderr

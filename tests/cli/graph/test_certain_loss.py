"""A setting that certainly loses data is an error in hardened mode, and no hint leads to such a loss."""
import json

import pytest
from features import PRAVEGA, S3, as_text, options, resources
from test_conflicts import hdfs, s3, zookeeper

STORAGE = f"{PRAVEGA} longtermStorage"
MEMORY_LOG = "pravegaservice.dataLog.impl.name"
AZURE = {STORAGE: {"azure": {"container": "streams", "endpoint": "https://acme.blob.core.windows.net", "credentialsSecret": "my-azure"}}}
LOSSES = {
    "option": options({MEMORY_LOG: "INMEMORY"}),
    "older name": options({"pravegaservice.dataLogImplementation": "INMEMORY"}),
    "jvm option": {f"{PRAVEGA} segmentStoreJVMOptions": [f"-D{MEMORY_LOG}=INMEMORY"]},
    "variable": {f"{PRAVEGA} segmentStoreContainerEnv": [{"name": "PRAVEGA_SEGMENTSTORE_OPTS", "value": f"-D{MEMORY_LOG}=INMEMORY"}]},
    "storage in memory": {STORAGE: {"custom": {"env": {"TIER2_STORAGE": "INMEMORY"}}}},
    "mock": {STORAGE: {"gcp": {"bucket": "events", "credentialsSecret": "my-gcp"}}} | options({"gcp.useMock": "true"}),
    "azure without appends": AZURE | options({"storage.appends.enable": "false"}),
    "one ephemeral member": {"zk spec replicas": 1, "zk spec storageType": "Ephemeral"},
}


def waiver(code, **fields):
    return f"--set=RenderConfig.spec.lint.waivers={json.dumps([{'check': code, 'reason': 'test', **fields}])}"


def errors(workspace, *words):
    return {code for severity, code in workspace.codes(*words) if severity == "error"}


def with_matrix(workspace, settings, **environments):
    workspace.deployment("base/cluster.yaml", settings)
    listed = [{"name": name, "settings": [f"*.metadata.namespace={name}", *own]} for name, own in environments.items()]
    workspace.write("base/matrix.yaml", as_text([{"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderMatrix", "spec": {"environments": listed}}]))


@pytest.mark.parametrize("name", LOSSES)
def test_only_its_own_waiver_accepts_a_loss(workspace, name):
    file = workspace.deployment("cluster.yaml", LOSSES[name])
    result = workspace.run("render", file)
    assert (result.returncode, result.stdout) == (3, "")
    for other in (waiver("PVG1609"), waiver("PVG1512"), waiver("PVG1527"), waiver("PVG1528", object="PravegaCluster/other")):
        assert errors(workspace, other, file) == {"PVG1528"}
    for command in (("render",), ("render", "--argocd")):
        assert "kind: StatefulSet" in workspace.run(*command, waiver("PVG1528"), file).stdout


@pytest.mark.parametrize("name", LOSSES)
def test_existing_cluster_can_be_examined_and_removed(workspace, name):
    file = workspace.deployment("cluster.yaml", LOSSES[name])
    assert "PVG1528" not in workspace.run("teardown", file).stderr
    assert workspace.json("teardown", "--delete-data", file)["stages"]
    assert workspace.run("status", "--check-job", file).returncode == 0
    assert not {"PVG1528", "PVG1909"} & {code for _, code in workspace.codes(f"--old={file}", workspace.deployment("new.yaml", {}))}


def test_lesser_risks_are_not_errors(workspace):
    for settings in ({"zk spec storageType": "ephemeral"}, options({"gcp.useMock": "true"}), {"bk spec options journalSyncData": "false"}):
        assert not errors(workspace, workspace.deployment("cluster.yaml", settings))
    standalone = workspace.write("zk.yaml", as_text([resources(LOSSES["one ephemeral member"])["zk"]]))
    assert not errors(workspace, standalone)


def test_operator_mode_only_warns(workspace):
    file = workspace.write("pv.yaml", as_text([resources(LOSSES["option"])["pv"]]))
    assert {one["severity"] for one in workspace.diagnostics("--mode=operator", file) if one["code"] in ("PVG1528", "PVG1609")} == {"warning"}


@pytest.mark.parametrize("storage", ["nfs", "s3", "azure", "gcp", "hdfs"])
def test_placeholder(workspace, storage):
    starter = workspace.run("init", f"--storage={storage}")
    assert "CPUs" in starter.stderr
    file = workspace.write("cluster.yaml", starter.stdout)
    assert errors(workspace, file) == {"PVG1326"}
    assert workspace.run("render", "--strict", waiver("PVG1326"), file).returncode == 0
    assert workspace.json("teardown", file)["stages"]


@pytest.mark.parametrize("storage", ["s3", "azure", "gcp"])
def test_starter_files_of_two_namespaces_do_not_conflict(workspace, storage):
    for name in ("dev", "prod"):
        text = workspace.run("init", f"--storage={storage}", f"--namespace={name}").stdout
        workspace.write(f"fleet/{name}.yaml", text.replace("example-", "acme-").replace("example.", "acme."))
    assert workspace.run("validate", "--strict", "--fleet=fleet").returncode == 0


@pytest.mark.parametrize("command", [("apply",), ("apply", "--dry-run"), ("render", "--argocd")])
def test_matrix_requires_an_environment(workspace, command):
    with_matrix(workspace, {}, dev=[])
    result = workspace.run(*command, waiver("PVG1922"), "base")
    assert (result.returncode, result.stdout) == (3, "")
    assert "error[PVG1922]" in result.stderr


def test_environment_removes_fields_and_other_manifests_pass(workspace):
    base = {"bk spec options journalSyncData": "false", "config spec assert": {"survives": {"bookies": 1}}, "bk spec labels team": "data"}
    with_matrix(workspace, base, dev=["RenderConfig.spec.assert=null", "BookkeeperCluster.spec.options.journalSyncData=null",
                                      "BookkeeperCluster.spec.labels.team=null", waiver("PVG1515").removeprefix("--set=")])
    assert not workspace.diagnostics("--environment=dev", "base")
    assert "journalSyncData" not in workspace.run("render", "--environment=dev", "base").stdout
    workspace.write("base/secret.yaml", as_text([{"apiVersion": "external-secrets.io/v1", "kind": "ExternalSecret", "metadata": {"name": "users"}}]))
    for command in (("validate",), ("validate", "--for=argocd"), ("render", "--argocd")):
        assert workspace.run(*command, "--strict", "--environment=dev", "base").returncode == 0
    assert workspace.run("validate", "--strict", "base").returncode == 3
    workspace.write("base/typo.yaml", as_text([{"apiVersion": "v1", "kind": "ZookeeperCluster", "metadata": {"name": "other"}}]))
    assert workspace.run("validate", "--strict", "--environment=dev", "base").returncode == 3


def test_hint_keeps_a_field_that_another_environment_uses(workspace):
    base = {"pv spec externalAccess": {"enabled": True, "domainName": "streams.example.com"}, "pv spec trustedNetwork": True,
            "config spec networkPolicy enabled": False, f"{PRAVEGA} rollbacktimeout": 20}
    with_matrix(workspace, base, dev=["PravegaCluster.spec.externalAccess.enabled=false"], prod=[])
    hints = {one["path"]: one["hint"] for one in workspace.diagnostics("--environment=dev", "base")}
    assert hints["spec.externalAccess.domainName"].startswith("keep the base")
    assert hints["spec.pravega.rollbacktimeout"] == "remove this field"


@pytest.mark.parametrize(("settings", "expected"), [
    (options({"pravegaservice.clusterName": "events"}), {("warning", "PVG1607")}),
    (options({"pravegaservice.clusterName": "streams"}), {("error", "PVG1712")}),
    ({f"{PRAVEGA} segmentStoreJVMOptions": ["-Dpravegaservice.clusterName=streams"]}, {("error", "PVG1712")}),
    (options({"pravegaservice.clusterName": "streams", "bookkeeper.ledger.path": "/pravega/streams/bookkeeper/ledgers"}), set()),
])
def test_cluster_name_is_judged_by_its_effect(workspace, settings, expected):
    assert workspace.codes(workspace.deployment("cluster.yaml", settings)) == expected


def test_hint_keeps_the_location_in_use(workspace):
    file = workspace.deployment("cluster.yaml", {STORAGE: {"s3": S3}} | options({"s3.bucket": "other"}))
    assert [one["hint"].split(",")[0] for one in workspace.diagnostics(file)] == ["give this field the value of that option"]


IN_EACH_CLUSTER = {
    "service": s3(endpoint="http://minio.minio.svc:9000"),
    "short name": s3(endpoint="http://minio.minio:9000"),
    "other domain": s3(endpoint="http://minio.minio.svc.corp.test:9000"),
    "hdfs": hdfs("hdfs://nn-0.nn.hadoop.svc.cluster.local:8020", "/pv"),
    "ecs": {STORAGE: {"ecs": {"configUri": "http://ecs.storage.svc:9020?namespace=n", "bucket": "b", "prefix": "p", "credentials": "my-ecs"}}},
    "nfs": {STORAGE: {"filesystem": {"nfs": {"server": "nfs.storage.svc.cluster.local", "path": "/streams"}}}},
}
# Several Kubernetes clusters can reach one server at these addresses.
IN_EACH_NETWORK = {"bucket": s3(), "domain": s3(endpoint="https://objects.com"), "storage": s3(endpoint="http://10.0.0.5:9000"),
                   "ensemble": zookeeper("10.0.0.5:2181")}


@pytest.mark.parametrize("name", IN_EACH_CLUSTER | IN_EACH_NETWORK)
def test_places_of_different_kubernetes_clusters(workspace, name):
    settings = (IN_EACH_CLUSTER | IN_EACH_NETWORK)[name]

    def verdicts(first, second, waivers=()):
        workspace.deployment("base/cluster.yaml", settings | {"config spec lint waivers": list(waivers)})
        listed = [{"name": one, "settings": [f"*.metadata.namespace={one}", *([f"RenderConfig.spec.kubernetesCluster={cluster}"] if cluster else [])]}
                  for one, cluster in (("a", first), ("b", second))]
        workspace.write("base/matrix.yaml", as_text([{"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderMatrix", "spec": {"environments": listed}}]))
        return [workspace.run("validate", *words).returncode for words in (("--fleet=base",), ("--environment=a", "base"))]

    waivers = [{"check": "PVG1714", "reason": "separate sites"}]
    assert verdicts("eu", "us") == ([0, 0] if name in IN_EACH_CLUSTER else [3, 3])
    assert verdicts("eu", "eu") == verdicts("eu", None) == [3, 3]
    assert verdicts("eu", "us", waivers) == [0, 0]
    assert verdicts("eu", "eu", waivers)[0] == verdicts(None, None, waivers)[0] == 3

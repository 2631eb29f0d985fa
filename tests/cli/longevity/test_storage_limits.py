"""The settings and warnings that keep long-term storage within its limits, and those about images."""
import json

import pytest
from deployment import BK, BOOKIES, CONFIG, CONTROLLERS, INPUT, PV, STORES, ZK, findings, pod, render, run

STORAGE = f"{PV}.longtermStorage"
TYPE = "pravegaservice.storage.impl.name"
NEEDED = {"S3": {"-Dstorage.defrag.inline.enable=false"},
          "AZURE": {"-Dwriter.rollover.size.bytes.max=4194304", "-Dstorage.metadata.rollover.size.bytes.max=4194304",
                    "-Dattributeindex.attributeSegment.rolling.size.bytes=2097152"},
          "GCP": {"-Dpravegaservice.threadPool.storage.size=16"}, "HDFS": set()}
FIELDS = {"S3": {"s3": {"bucket": "streams", "region": "eu-central-1", "credentialsSecret": "keys"}},
          "AZURE": {"azure": {"container": "streams", "endpoint": "https://account.blob.core.windows.net", "credentialsSecret": "keys"}},
          "GCP": {"gcp": {"bucket": "streams", "credentialsSecret": "keys"}}, "HDFS": {"hdfs": {"uri": "hdfs://hdfs:8020/", "root": "/pravega"}}}
SIZES = ["-Xmx1g", "-XX:MaxDirectMemorySize=2g"]
REQUIRED_BY_OPERATOR = {f"{PV}.segmentStoreResources": {"requests": {"cpu": "1", "memory": "4Gi"}, "limits": {"cpu": "1", "memory": "4Gi"}},
                        f"{PV}.segmentStoreJVMOptions": SIZES, f"{PV}.options": {"pravegaservice.cache.size.max": "1073741824"}}
ROUTES = {
    "field": lambda name: {STORAGE: FIELDS[name]},
    "custom variable": lambda name: {STORAGE: {"custom": {"env": {"TIER2_STORAGE": name}}}},
    "custom option": lambda name: {STORAGE: {"custom": {"env": {"A": "b"}, "options": {TYPE: name}}}},
    "JVM option": lambda name: {STORAGE: {"custom": {"env": {"A": "b"}}}, f"{PV}.segmentStoreJVMOptions": [*SIZES, f"-D{TYPE}={name}"]},
    "container": lambda name: {f"{PV}.segmentStoreContainerEnv": [{"name": "TIER2_STORAGE", "value": name}]},
    "template": lambda name: {f"{PV}.segmentStorePodTemplate.spec.containers":
                              [{"name": "pravega-segmentstore", "env": [{"name": "TIER2_STORAGE", "value": name}]}]},
}
APACHE = {f"{BK}.image.imageSpec.repository": "apache/bookkeeper"}


def storage_options(objects):
    return set(objects["ConfigMap/pv-pravega-segmentstore"]["data"]["JAVA_OPTS"].split()) & set.union(*NEEDED.values())


def warnings(settings):
    return [path for code, path in findings(settings) if code in ("PVG1527", "PVG1528")]


@pytest.mark.parametrize("route", ROUTES)
@pytest.mark.parametrize("name", NEEDED)
def test_every_route_gets_the_settings(name, route):
    assert storage_options(render(ROUTES[route](name))) == NEEDED[name]
    assert not warnings(ROUTES[route](name))


def test_config_map_selects_the_storage(tmp_path):
    variables = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "more", "namespace": "streams"}, "data": {"TIER2_STORAGE": "S3"}}
    (tmp_path / "more.json").write_text(json.dumps(variables))
    assert "-Dstorage.defrag.inline.enable=false" in run({f"{PV}.segmentStoreEnvVars": "more"}, "render", tmp_path / "more.json").stdout


@pytest.mark.parametrize("route", ["custom variable", "custom option", "JVM option", "container"])
@pytest.mark.parametrize("name", NEEDED)
def test_operator_mode_only_warns(name, route):
    done = run({**REQUIRED_BY_OPERATOR, **ROUTES[route](name)}, "render", "--mode=operator")
    assert done.stderr.count("warning[PVG1527]") == len(NEEDED[name])
    assert done.returncode == 0
    assert not any(option in done.stdout for option in NEEDED[name])


@pytest.mark.parametrize(("name", "options", "count"), [
    ("S3", {"storage.defrag.inline.enable": "true"}, 1),
    ("S3", {"storage.defrag.inline.enable": "true", "storage.concat.size.bytes.min": "5242880"}, 0),
    ("S3", {"storage.defrag.inline.enable": "true", "storage.concat.size.bytes.min": "5242880", "storage.appends.enable": "false"}, 1),
    ("GCP", {"pravegaservice.threadPool.storage.size": "32"}, 0),
    ("GCP", {"pravegaservice.threadPool.storage.size": "33"}, 1),
    ("AZURE", {"storage.appends.enable": "true"}, 0),
    ("AZURE", {"storage.appends.enable": "false"}, 1),
    ("AZURE", {"writer.maxRolloverSizeBytes": "4194305", "writer.maxFlushSizeBytes": "4194305"}, 0)])
def test_option_takes_precedence_and_is_checked(name, options, count):
    assert warnings({STORAGE: FIELDS[name], f"{PV}.options": options}) == [f'spec.pravega.options["{next(iter(options))}"]'] * count


@pytest.mark.parametrize(("option", "count"), [("writer.flush.size.bytes.max=4194304", 0), ("writer.maxFlushSizeBytes=4194305", 1)])
def test_large_blocks_need_the_agent(option, count):
    options = dict(one.removeprefix("-D").split("=") for one in (*NEEDED["AZURE"], option))
    done = run({**REQUIRED_BY_OPERATOR, **ROUTES["custom variable"]("AZURE"), f"{PV}.options": options}, "render", "--mode=operator")
    assert done.stderr.count("warning[PVG1527]") == count


@pytest.mark.parametrize("appends", ["true", "false"])
def test_ecs_joins_chunks_only_by_appending(appends):
    ecs = {"configUri": "http://ecs:9020", "bucket": "streams", "credentials": "keys"}
    options = storage_options(render({STORAGE: {"ecs": ecs}, f"{PV}.options": {"storage.appends.enable": appends}}))
    assert (NEEDED["S3"] <= options) == (appends == "false")


@pytest.mark.parametrize(("settings", "code", "exit_code"), [
    ({**APACHE, f"{BK}.version": "4.17.1"}, "PVG1513", 3),
    ({**APACHE, f"{BK}.version": "4.17.1", f"{BK}.options.ledgerStorageClass": "org.apache.bookkeeper.bookie.storage.ldb.DbLedgerStorage"}, "PVG1513", 0),
    ({**APACHE, f"{BK}.version": "4.17.2"}, None, 0),
    ({**APACHE, f"{BK}.version": "4.18.0"}, "PVG1321", 0),
    ({f"{BK}.version": "0.9.1"}, "PVG1321", 0),
    ({f"{ZK}.image.tag": "0.2.14"}, "PVG1321", 0),
    ({f"{ZK}.image": {"repository": "zookeeper", "tag": "3.8.0"}}, None, 0),
    ({f"{ZK}.image": {"repository": "zookeeper", "tag": "3.10"}}, "PVG1321", 0)])
def test_untested_versions_get_a_warning(settings, code, exit_code):
    assert [found for found, _ in findings(settings) if found in ("PVG1321", "PVG1513")] == ([code] if code else [])
    assert run(settings, "validate").returncode == exit_code


def test_plan_leaves_a_rejected_version(tmp_path):
    old = INPUT.read_text().replace("bk, namespace: streams}\nspec: {}", "bk, namespace: streams}\nspec: {version: 4.17.1, image: {imageSpec: {repository: apache/bookkeeper}}}")
    (tmp_path / "old.yaml").write_text(old)
    assert "4.17.1 -> 4.17.3" in run({**APACHE, f"{BK}.version": "4.17.3"}, "plan", "--old", tmp_path / "old.yaml").stdout


def preferred_labels(objects, workload):
    terms = pod(objects, workload).get("affinity", {}).get("nodeAffinity", {}).get("preferredDuringSchedulingIgnoredDuringExecution", [])
    return [(one["key"], *one["values"]) for term in terms for one in term["preference"]["matchExpressions"]]


def test_images_of_the_pravega_project_prefer_amd64():
    amd64 = ("kubernetes.io/arch", "amd64")
    zookeeper = {f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"}}
    for settings, expected in ((zookeeper, [amd64]), (zookeeper | {f"{CONFIG}.images.registry": "mirror.example.com:5000"}, [amd64]),
                               ({**APACHE, f"{BK}.version": "4.17.3", f"{ZK}.image": {"repository": "zookeeper", "tag": "3.9.6"},
                                 f"{PV}.image.repository": "example.com/pravega/pravega-java17"}, [])):
        objects = render(settings)
        assert [preferred_labels(objects, name) for name in ("StatefulSet/zk", BOOKIES, STORES, CONTROLLERS)] == [expected] * 4
    for own, expected in ((("pool", "a"), [("pool", "a"), amd64]), (("kubernetes.io/arch", "arm64"), [("kubernetes.io/arch", "arm64")])):
        term = {"weight": 1, "preference": {"matchExpressions": [{"key": own[0], "operator": "In", "values": [own[1]]}]}}
        affinity = {"nodeAffinity": {"preferredDuringSchedulingIgnoredDuringExecution": [term]}}
        assert preferred_labels(render({f"{BK}.podTemplate.spec.affinity": affinity}), BOOKIES) == expected

"""A setting has the same consequences by every route of the custom resource, and a sidecar's settings have none for its server."""
import copy
import csv
import json
import pathlib
import subprocess

import pytest
import yaml

CATALOG = pathlib.Path(__file__).parents[3] / "libpravegagen/src/catalog/pravega.tsv"
with CATALOG.open(encoding="utf-8") as catalog:
    ROWS = {row["key"]: row for row in csv.DictReader(catalog, delimiter="\t", quoting=csv.QUOTE_NONE)}
TRUST_STORE = "autoScale.controller.connect.security.tls.truststore.location"
CHANNEL = "controller.segmentstore.connect.channel.tls"
# The fields of a server: its JVM options, its variables, its pod template, its container, and the variable with its last JVM options.
STORE = ("segmentStoreJVMOptions", "segmentStoreContainerEnv", "segmentStorePodTemplate", "pravega-segmentstore", "PRAVEGA_SEGMENTSTORE_OPTS")
CONTROLLER = ("controllerjvmOptions", "controllerEnvVars", "controllerPodTemplate", "pravega-controller", "PRAVEGA_CONTROLLER_OPTS")
READERS = {"segment-store": STORE, "controller": CONTROLLER}
ROUTES = ("options", "older name", "jvm", "env", "appended", "indirect", "podTemplate", "configMap")


class Input:
    """One of the files of `init`."""

    def __init__(self, pravegagen, text):
        self.pravegagen, self.documents = pravegagen, {one["kind"]: one for one in yaml.load_all(text, yaml.CSafeLoader)}

    def spec(self, kind="PravegaCluster"):
        return self.documents[kind]["spec"]

    def container(self, server):
        pod = self.spec()["pravega"].setdefault(server[2], {}).setdefault("spec", {})
        return pod.setdefault("containers", [{"name": server[3]}])[0]

    def mount(self, source, path, **mount):
        self.container(STORE)["volumeMounts"] = [{"name": "trust", "mountPath": path, **mount}]
        self.spec()["pravega"][STORE[2]]["spec"]["volumes"] = [{"name": "trust", **source}]

    def with_property(self, server, route, key, value):
        """Returns None if the server lacks the route."""
        changed = copy.deepcopy(self)
        pravega, option = changed.spec()["pravega"], f"-D{key}={value}"
        pravega.setdefault("options", {}).pop(key, None)
        older = next(iter(ROWS.get(key, {}).get("aliases", "").replace("@", " ").replace("|", " ").split()), None)
        match route:
            case "options":
                pravega["options"][key] = value
            case "older name" if older:
                pravega["options"][older] = value
            case "jvm":
                pravega[server[0]] = [option]
            case "env":
                pravega[server[1]] = [{"name": server[4], "value": option}]
            case "appended":
                pravega[server[1]] = [{"name": "JAVA_OPTS", "value": f"$(JAVA_OPTS) {option}"}]
            case "indirect":
                pravega[server[1]] = [{"name": "OWN", "value": value}, {"name": server[4], "value": f"-D{key}=$(OWN)"}]
            case "podTemplate":
                changed.container(server)["env"] = [{"name": server[4], "value": option}]
            case "configMap" if server == STORE:
                pravega["segmentStoreEnvVars"] = "own"
                changed.documents["ConfigMap"] = {"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "own"}, "data": {server[4]: option}}
            case _:
                return None
        return changed

    def by_each_route(self, server, key, value):
        return {route: changed for route in ROUTES if (changed := self.with_property(server, route, key, value))}

    def run(self, *words):
        text = "\n---\n".join(map(json.dumps, self.documents.values()))
        return subprocess.run([self.pravegagen, *words, "-n", "default", "-o", "json", "-"], input=text, capture_output=True, text=True, check=False)

    def objects(self):
        result = self.run("render")
        assert result.returncode == 0, result.stderr
        return {(one["kind"], one["metadata"]["name"]): one for one in json.loads(result.stdout)}

    def codes(self):
        return {one["code"] for one in json.loads(self.run("validate").stdout)["diagnostics"]}

    def jobs(self):
        return {name: one for (kind, name), one in self.objects().items() if kind == "Job"}

    def streams_pod(self):
        return next(job for name, job in self.jobs().items() if "streams" in name)["spec"]["template"]["spec"]

    def store_options(self):
        words = self.objects()["ConfigMap", "pravega-pravega-segmentstore"]["data"]["JAVA_OPTS"].split()
        return dict(word.removeprefix("-D").partition("=")[::2] for word in words)


@pytest.fixture(scope="module")
def init(pravegagen):
    texts = {size: subprocess.run([pravegagen, "init", f"--size={size}"], capture_output=True, text=True, check=True).stdout
             for size in ("small", "production")}
    return lambda size: Input(pravegagen, texts[size])


def assert_same_by_each_route(inputs, outcome, least_routes=6):
    outcomes = {route: outcome(one) for route, one in inputs.items()}
    assert len(outcomes) >= least_routes
    assert [route for route, one in outcomes.items() if one != outcomes["options"]] == [], outcomes
    return outcomes["options"]


@pytest.mark.parametrize("size", ["small", "production"])
@pytest.mark.parametrize("privileged", [False, True])
@pytest.mark.parametrize("name", ["sidecar", "bookie"])
def test_sidecar_changes_no_server(init, size, privileged, name):
    """A sidecar can have the name of another server's container."""
    plain = init(size)
    if privileged:
        plain.spec("RenderConfig")["podSecurity"] = "privileged"
        plain.spec("BookkeeperCluster")["version"] = "4.18.0"
    resources = {"limits": {"cpu": "4", "memory": "8Gi"}}
    plain.spec()["pravega"] |= {"controllerResources": resources, "segmentStoreResources": resources}
    plain.spec("BookkeeperCluster")["resources"] = plain.spec("ZookeeperCluster")["pod"]["resources"] = resources
    plain.spec("ZookeeperCluster")["tls"] = {"secretName": "zookeeper-tls"}
    plain.spec("RenderConfig").pop("certManager", None)
    options = [f"-D{key}=1" for key in (*plain.store_options(), "controller.health.frequency.seconds", "zookeeper.ssl.keyStore.password")
               if not key.startswith("-")]
    probe = {"tcpSocket": {"port": 81}}
    sidecar = {"name": name, "image": "example.com/sidecar:1", "readinessProbe": probe, "livenessProbe": probe, "args": ["/etc/secret-volume"],
               "resources": {"limits": {"cpu": "7", "memory": "64Mi"}}, "securityContext": {"runAsNonRoot": True, "runAsUser": 65534},
               "env": [{"name": "JAVA_TOOL_OPTIONS", "value": " ".join(["-XX:ActiveProcessorCount=1", *options])},
                       {"name": "TIER2_STORAGE", "value": "GCP"}, {"name": "BK_autoRecoveryDaemonEnabled", "value": "true"},
                       {"name": "pravega_client_auth_method", "value": "Other"}, {"name": "JAVA_OPTS", "value": "-Xmx1m"}]}
    changed = copy.deepcopy(plain)
    pravega = changed.spec()["pravega"]
    for owner, field in ((pravega, STORE[2]), (pravega, CONTROLLER[2]), (changed.spec("BookkeeperCluster"), "podTemplate"),
                         (changed.spec("ZookeeperCluster"), "podTemplate")):
        owner.setdefault(field, {}).setdefault("spec", {})["containers"] = [sidecar]
    changed.spec("BookkeeperCluster")["podTemplate"]["spec"]["containers"] = [sidecar | {"name": "sidecar"}]
    objects, removed = changed.objects(), 0
    for one in objects.values():
        containers = one.get("spec", {}).get("template", {}).get("spec", {}).get("containers", [])
        removed += sum(container["image"] == sidecar["image"] for container in containers)
        containers[:] = [container for container in containers if container["image"] != sidecar["image"]]
    assert removed == 4
    assert objects == plain.objects()


def other_value(row):
    """Returns a valid value that comes late in the alphabet, so that it usually overrides a generated one."""
    choices = [choice for choice in row["allowed"].split("|") if choice and not choice.startswith("<")]
    numbers = dict.fromkeys(("int", "long", "double", "bytes", "duration-ms"), row["max"] or "99")
    return max(choices) if choices else (numbers | {"bool": "true", "path": "/z"}).get(row["type"], "z")


@pytest.mark.sampled
@pytest.mark.parametrize("key", [key for key, row in ROWS.items() if row["reader"] in READERS and not row["effect"] and not row["secret"] and "*" not in key])
def test_each_route_renders_the_same_jobs_and_diagnostics(init, key):
    def outcome(one):
        result = one.run("render")
        return [one for one in json.loads(result.stdout) if one["kind"] == "Job"] if result.returncode == 0 else None

    base = init("production")
    server = READERS[ROWS[key]["reader"]]
    least_routes = 5 if server == CONTROLLER else 6  # A controller has no ConfigMap of variables.
    inputs = base.by_each_route(server, key, other_value(ROWS[key]))
    if "PVG1607" in inputs["jvm"].codes():  # The generated value comes later in the sorted JAVA_OPTS, so this one counts as unset.
        assert outcome(inputs.pop("jvm")) == outcome(base)
    assert_same_by_each_route(inputs, outcome, least_routes)
    assert_same_by_each_route(inputs, Input.codes, least_routes)


def test_job_trusts_the_file_that_the_stores_trust(init):
    base = init("production")
    del base.spec("RenderConfig")["certManager"]

    def outcome(one):
        volumes = one.objects()["StatefulSet", "pravega-pravega-segment-store"]["spec"]["template"]["spec"]["volumes"]
        assert "items" not in next(volume for volume in volumes if volume["name"] == "tls-secret")["secret"], "the stores lack the key"
        return one.streams_pod(), one.codes()

    pod, _ = assert_same_by_each_route(base.by_each_route(STORE, TRUST_STORE, "/etc/secret-volume/ca.crt"), outcome)
    assert {"name": "ca", "secret": {"secretName": "pravega-segment-store-tls", "items": [{"key": "ca.crt", "path": "ca.crt"}]}} in pod["volumes"]
    # JAVA_OPTS is sorted, so the generated path overrides this one.
    assert base.with_property(STORE, "jvm", TRUST_STORE, "/etc/a").jobs() == base.jobs()


def one_key(key):
    return [{"key": key, "path": "ca.crt"}]


CSI = {"csi": {"driver": "trust.example.com", "readOnly": True}}


@pytest.mark.parametrize(("source", "expected", "sub_path"), [
    ({"configMap": {"name": "bundle"}}, {"configMap": {"name": "bundle", "items": one_key("root.pem")}}, None),
    ({"secret": {"secretName": "own", "items": [{"key": "ca", "path": "root.pem"}]}}, {"secret": {"secretName": "own", "items": one_key("ca")}}, None),
    ({"projected": {"sources": [{"secret": {"name": "keys"}}, {"configMap": {"name": "bundle", "items": [{"key": "a", "path": "root.pem"}]}}]}},
     {"configMap": {"name": "bundle", "items": one_key("a")}}, None),
    (CSI, CSI, "root.pem")])
def test_job_gets_a_ca_from_the_pod_template(init, source, expected, sub_path):
    base = init("production")
    base.mount(source, "/etc/trust")
    pod = assert_same_by_each_route(base.by_each_route(STORE, TRUST_STORE, "/etc/trust/root.pem"), Input.streams_pod)
    container = pod["containers"][0]
    assert {"name": "ca", **expected} in pod["volumes"]
    assert next(mount for mount in container["volumeMounts"] if mount["name"] == "ca").get("subPath") == sub_path
    assert {"name": "TRUST_STORE", "value": "/etc/pravega-ca/ca.crt"} in container["env"]


def test_ca_that_the_job_cannot_read_is_an_error(init):
    base = init("production")
    base.mount({"emptyDir": {}}, "/etc/trust")
    assert assert_same_by_each_route(base.by_each_route(STORE, TRUST_STORE, "/etc/trust/root.pem"), Input.codes) == {"PVG1507"}


def test_job_gets_the_credentials_of_the_stores(init):
    inputs = init("production").by_each_route(STORE, "pravega.client.auth.method", "Bearer")
    assert "Bearer" in json.dumps(assert_same_by_each_route(inputs, Input.streams_pod))
    base = init("production")
    base.spec()["pravega"][STORE[1]] = [{"name": "TOKEN", "valueFrom": {"secretKeyRef": {"name": "own", "key": "token"}}},
                                        {"name": STORE[4], "value": "-Dpravega.client.auth.token=$(TOKEN)"}]
    assert '{"key": "token", "name": "own"}' in json.dumps(base.streams_pod(), sort_keys=True)


@pytest.mark.parametrize(("value", "is_rejected"), [("true", True), ("", True), ("false", False), ("No", False)])
def test_only_the_controllers_have_a_certificate(init, tmp_path, value, is_rejected):
    base = init("small")
    base.spec()["tls"] = {"static": {"controllerSecret": "controller-tls"}}
    inputs = base.by_each_route(CONTROLLER, CHANNEL, value)
    assert ("PVG1507" in assert_same_by_each_route(inputs, Input.codes)) == is_rejected
    (tmp_path / "old.yaml").write_text(yaml.safe_dump_all(inputs["options"].documents.values()))
    assert base.with_property(CONTROLLER, "options", CHANNEL, "false").run("plan", "--old", tmp_path / "old.yaml").returncode == 0


def test_services_follow_the_listener_port_of_each_route(init):
    inputs = init("small").by_each_route(STORE, "pravegaservice.service.listener.port", "23456")
    ports = assert_same_by_each_route(inputs, lambda one: one.objects()["Service", "pravega-pravega-segmentstore-headless"]["spec"]["ports"])
    assert ports[0]["port"] == 23456


@pytest.mark.parametrize(("has_gateway", "key", "port", "is_rejected"), [
    (False, "service.listener", "6061", True), (False, "service.listener", "9999", False), (True, "service.listener", "9999", True),
    (True, "admin.gateway", "12345", True), (True, "admin.gateway", "6061", True), (False, "admin.gateway", "6061", False)])
def test_segment_store_ports_must_differ(init, has_gateway, key, port, is_rejected):
    base = init("small").with_property(STORE, "options", "pravegaservice.admin.gateway.enable", str(has_gateway).lower())
    inputs = base.by_each_route(STORE, f"pravegaservice.{key}.port", port)
    assert ("PVG1308" in assert_same_by_each_route(inputs, Input.codes)) == is_rejected


def test_cache_size_that_loses_keeps_the_thresholds(init):
    base, size, most = init("small"), "pravegaservice.cache.size.max", "pravegaservice.cache.utilization.percent.max"
    assert most in base.store_options()
    assert base.with_property(STORE, "jvm", size, "1073741824").store_options() == base.store_options()
    assert not assert_same_by_each_route(base.by_each_route(STORE, size, "999999999"), lambda one: most in one.store_options())


def test_ledger_size_follows_the_container_count_of_each_route(init):
    base, ledger = init("small"), "bookkeeper.ledger.size.max"
    base.spec()["pravega"]["options"]["controller.container.count"] = "64"
    inputs = base.by_each_route(STORE, "pravegaservice.container.count", "64")
    assert assert_same_by_each_route(inputs, lambda one: one.store_options()[ledger]) != init("small").store_options()[ledger]


def test_bookies_follow_the_ledger_path_of_each_route(init):
    inputs = init("small").by_each_route(STORE, "bookkeeper.ledger.path", "/pravega/other/bookkeeper/ledgers")
    variables = assert_same_by_each_route(inputs, lambda one: one.objects()["ConfigMap", "bookkeeper-bookie"]["data"])
    assert variables["PRAVEGA_CLUSTER_NAME"] == "other"

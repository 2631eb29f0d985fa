"""Applications get the controller's URI, and certificates that the Rust client accepts."""
import pytest
from features import FEATURES, PRAVEGA, TLS, as_text, options

OPERATOR = {"config spec mode": "operator", "pv spec zookeeperUri": "zk-client:2181", "pv spec bookkeeperUri": "bk-bookie-headless:3181",
            "bk spec zookeeperUri": "zk-client:2181", f"{PRAVEGA} longtermStorage filesystem persistentVolumeClaim claimName": "my-claim",
            f"{PRAVEGA} segmentStoreResources": {key: {"cpu": "1", "memory": "4Gi"} for key in ("requests", "limits")},
            f"{PRAVEGA} segmentStoreJVMOptions": ["-Xmx1g", "-XX:MaxDirectMemorySize=2g"], **options({"pravegaservice.cache.size.max": "1073741824"})}
LOAD_BALANCERS = FEATURES["load-balancers"] | {"config spec networkPolicy clients": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]}
PLAIN, SECURE = (f"{scheme}://pv-pravega-controller.streams.svc:9090" for scheme in ("tcp", "tls"))


@pytest.mark.parametrize(("settings", "from_live_objects", "with_input"), [
    ({}, PLAIN, PLAIN),
    (TLS, SECURE, SECURE),
    (LOAD_BALANCERS, PLAIN, PLAIN),
    (FEATURES["suffixes"] | TLS, *["tls://pv-c.streams.svc:9090"] * 2),
    (OPERATOR, PLAIN, PLAIN),
    (OPERATOR | TLS, None, PLAIN),
    (OPERATOR | TLS | options({"controller.security.tls.enable": "true"}), None, SECURE),
])
def test_status_shows_the_uri(workspace, settings, from_live_objects, with_input):
    file = workspace.deployment("a.yaml", settings)
    live = workspace.write("live.yaml", as_text(workspace.json("render", file)))
    for inputs, expected in (((), from_live_objects), ((file,), with_input)):
        clusters = workspace.json("status", "--live", live, *inputs)["clusters"]
        assert [one.get("controllerUri") for one in clusters if one["kind"] == "PravegaCluster" or "controllerUri" in one] == [expected]
        assert (f"  controller URI  {expected}\n" in workspace.run("status", "--live", live, *inputs).stdout) == bool(expected)


@pytest.mark.parametrize("settings", [
    {}, LOAD_BALANCERS, FEATURES["suffixes"],
    {"pv spec tls dnsNames": {"segmentStore": ["*.internal", "*.streams.example.com"], "controller": ["*.internal", "streams.example.com"]}}])
def test_short_wildcards_hide_no_other_name(workspace, settings):
    """The client stops at the first wildcard that has only one more label."""
    objects = workspace.json("render", workspace.deployment("a.yaml", FEATURES["cert-manager"] | settings))
    lists = [one["spec"]["dnsNames"] for one in objects if one["kind"] == "Certificate" and "zookeeper" not in one["metadata"]["name"]]
    assert len(lists) == 2
    for names in lists:
        is_short = [name.startswith("*") and name.count(".") == 1 for name in names]
        assert is_short == sorted(is_short), names


NO_NAMESPACE = FEATURES["cert-manager"] | {f"{key} metadata namespace": None for key in ("config", "zk", "bk", "pv")}
PLAIN_ZOOKEEPER = {"zk spec tls": None}
GATEWAY_NAMES = {"pv spec tls dnsNames segmentStore": ["*.streams.example.com"]}
GATEWAY_ADDRESS = {f"{PRAVEGA} segmentStorePodTemplate spec containers": [
    {"name": "pravega-segmentstore", "env": [{"name": "PUBLISHED_ADDRESS", "value": "$(POD_NAME).streams.example.com"}]}]}


@pytest.mark.parametrize(("settings", "servers"), [
    ({}, ["members", "segment stores"]),
    (PLAIN_ZOOKEEPER, ["segment stores"]),
    (PLAIN_ZOOKEEPER | GATEWAY_NAMES, ["segment stores"]),
    (PLAIN_ZOOKEEPER | GATEWAY_NAMES | GATEWAY_ADDRESS, []),
    (PLAIN_ZOOKEEPER | {"pv spec tls dnsNames segmentStore": ["*.pv-pravega-segmentstore-headless.streams.svc"]}, []),
    ({"config spec certManager": None}, []),
])
def test_certificates_without_a_namespace(workspace, settings, servers):
    file = workspace.deployment("a.yaml", NO_NAMESPACE | settings)
    errors = [one for one in workspace.diagnostics(file) if one["severity"] == "error"]
    assert len(errors) == len(servers), errors
    for error, name in zip(errors, servers, strict=True):
        assert (error["code"], name in error["message"]) == ("PVG1108", True)
    rendered = workspace.run("render", file)
    assert (rendered.returncode, bool(rendered.stdout)) == ((3, False) if servers else (0, True))
    assert workspace.run("render", "-n", "streams", file).returncode == 0


def test_an_old_input_needs_no_namespace_for_its_certificates(workspace):
    old = workspace.deployment("old.yaml", NO_NAMESPACE)
    new = workspace.deployment("new.yaml", NO_NAMESPACE | {"config spec certManager": None})
    assert workspace.run("teardown", "-o", "json", old).returncode == 0
    plan = workspace.run("plan", "-o", "json", "--old", old, new)
    assert plan.returncode in (0, 1), plan.stderr
    assert '"stages"' in plan.stdout
    assert "PVG1909" not in plan.stdout + plan.stderr

"""The defaults that shorten write pauses, and the user's settings that replace them."""
import pytest
from deployment import BK, BOOKIES, CONFIG, CONTROLLERS, PV, STORES, ZK, apart, findings, pod, render, run

HOST = "kubernetes.io/hostname"
STORE_CONFIG = "ConfigMap/pv-pravega-segmentstore"
HANDLERS = {"exec", "httpGet", "tcpSocket", "grpc", "sleep"}


def container(settings, workload):
    return pod(render(settings), workload)["containers"][0]


def store_patch(**fields):
    return {f"{PV}.segmentStorePodTemplate.spec.containers": [{"name": "pravega-segmentstore", **fields}]}


def bookie_patch(**fields):
    return {f"{BK}.podTemplate.spec.containers": [{"name": "bookie", **fields}]}


@pytest.mark.parametrize("enabled", [True, False])
def test_handover_can_be_turned_off(enabled):
    objects = render({f"{PV}.segmentStoreHandover": enabled})
    hook = pod(objects, STORES)["containers"][0]["lifecycle"]["preStop"]["exec"]["command"][-1]
    assert ("pravegagen.Handover" in hook) == enabled


@pytest.mark.parametrize("own", [None, {"value": "$(JAVA_OPTS) -Dx=1"}, {"valueFrom": {"configMapKeyRef": {"name": "own", "key": "options"}}}])
@pytest.mark.parametrize("route", [lambda env: {f"{PV}.segmentStoreContainerEnv": env}, lambda env: store_patch(env=env)])
def test_identity_check_survives_own_java_options(own, route):
    env = container(route([{"name": "JAVA_OPTS", **own}] if own else []), STORES)["env"]
    (options,) = (one for one in env if one["name"] == "JAVA_OPTS")
    assert options["value"].count("-javaagent:") == 1
    if own and "valueFrom" in own:
        assert env.index({"name": "GIVEN_JAVA_OPTS", **own}) < env.index(options)


@pytest.mark.parametrize("hook", [{"exec": {"command": ["true"]}}, {"httpGet": {"port": 6061}}, {"sleep": {"seconds": 5}}])
def test_own_hook_replaces_the_handover(hook):
    assert container(store_patch(lifecycle={"preStop": hook}), STORES)["lifecycle"]["preStop"] == hook


@pytest.mark.parametrize("handler", [{"tcpSocket": {"port": 3181}}, {"exec": {"command": ["true"]}}])
def test_own_liveness_handler_is_the_only_one(handler):
    assert HANDLERS & container(bookie_patch(livenessProbe=handler), BOOKIES)["livenessProbe"].keys() == handler.keys()


def test_bookie_with_own_readiness_handler_is_not_probed_by_http():
    bookie = container(bookie_patch(readinessProbe={"tcpSocket": {"port": 3181}}), BOOKIES)
    assert "tcpSocket" in bookie["livenessProbe"]
    assert "tcpSocket" in bookie["startupProbe"]


@pytest.mark.parametrize("settings", [{f"{PV}.segmentStoreProbes.readinessProbe.periodSeconds": 30}, store_patch(readinessProbe={"periodSeconds": 30})])
def test_rollout_still_waits_with_own_readiness_timing(settings):
    objects = render(settings)
    assert pod(objects, STORES)["containers"][0]["readinessProbe"].get("successThreshold", 1) == 1
    assert objects[STORES]["spec"]["minReadySeconds"] == 20


@pytest.mark.parametrize("settings", [{f"{PV}.options": {"bookkeeper.write.timeout.milliseconds": "45000"}},
                                      {f"{PV}.options": {"bookkeeper.bkWriteTimeoutMillis": "45000"}},
                                      {f"{PV}.segmentStoreJVMOptions": ["-Dbookkeeper.write.timeout.milliseconds=45000"]}])
def test_own_write_timeout_is_the_only_one(settings):
    words = render(settings)[STORE_CONFIG]["data"]["JAVA_OPTS"].split()
    assert [word.split("=")[1] for word in words if "write.timeout" in word or "WriteTimeout" in word] == ["45000"]


@pytest.mark.parametrize(("own", "size"), [([], "131072"), (["-Djdk.nio.maxCachedBufferSize=0"], "0")])
def test_thread_buffers_have_one_limit(own, size):
    words = render({f"{PV}.segmentStoreJVMOptions": own})[STORE_CONFIG]["data"]["JAVA_OPTS"].split()
    assert [word.split("=")[1] for word in words if "maxCachedBufferSize" in word] == [size]


@pytest.mark.parametrize(("own", "seconds"), [([], [20, 20]), ([{"operator": "Exists"}], [None]),
                                              ([{"key": "node.kubernetes.io/unreachable", "operator": "Exists", "effect": "NoExecute",
                                                 "tolerationSeconds": 600}], [600, 20])])
def test_own_tolerations_decide_when_a_controller_leaves_its_node(own, seconds):
    tolerations = pod(render({f"{PV}.controllerPodTolerations": own}), CONTROLLERS)["tolerations"]
    assert [one.get("tolerationSeconds") for one in tolerations] == seconds


@pytest.mark.parametrize("members", [1, 5, 7])
def test_scaling_zookeeper_restarts_no_other_pod(members):
    before, after = render({}), render({f"{ZK}.replicas": members})
    assert before["StatefulSet/zk"] != after["StatefulSet/zk"]
    for workload in (BOOKIES, STORES, CONTROLLERS):
        assert before[workload] == after[workload]


def test_components_that_avoid_each_other_need_their_own_nodes():
    settings = {f"{PV}.segmentStorePodAffinity": apart("bookie", HOST)}
    assert "7 or more" in run(settings, "validate", "--summary").stderr
    assert findings({**settings, f"{CONFIG}.nodes": 6}) == [("PVG1715", "spec.nodes")]
    assert findings({**settings, f"{CONFIG}.nodes": 7}) == []

"""The objects follow the final pods, and a diagnostic names what cannot follow."""
import json

import pytest
import yaml
from features import BASE, FEATURES, PRAVEGA, as_text, documents, resources
from graph_checker import Checker

EXPOSED = BASE | FEATURES["load-balancers"]
CLIENTS = {"config spec networkPolicy clients": [{"ipBlock": {"cidr": "10.0.0.0/8"}}]}  # External access requires this list.
SMALL = {"memory": "64Mi"}
DNS = "{ports: [{port: 53, protocol: 'UDP'}]}"


def patch(path, fields):
    return "".join(f"{{{key}+: " for key in path.split(".")) + f"{{{fields}}}" + "}" * len(path.split("."))


def overlaid(workspace, settings, overlay):
    return "--overlay", workspace.write("overlay.jsonnet", overlay), workspace.deployment("a.yaml", settings)


def warnings(*codes):
    return {("warning", code) for code in codes if code}


@pytest.mark.parametrize(("component", "budget", "code"), [
    ("zookeeper", "minAvailable: 1", "PVG1509"), ("zookeeper", "minAvailable: 2", None), ("zookeeper", "minAvailable: '51%'", None),
    ("zookeeper", "minAvailable: '80%'", "PVG1506"), ("zookeeper", "maxUnavailable: '34%'", "PVG1509"), ("zookeeper", "", "PVG1506"),
    ("bookie", "maxUnavailable: 3", "PVG1509"), ("bookie", "maxUnavailable: '0%'", "PVG1506"), ("bookie", "maxUnavailable: 0", "PVG1506"),
    ("bookie", "minAvailable: 5", None), ("bookie", "minAvailable: 4", "PVG1509"),
    ("segmentStore", "minAvailable: 1", None), ("segmentStore", "minAvailable: 3", "PVG1506"), ("controller", "minAvailable: 0", "PVG1509")])
def test_budget_from_an_overlay(workspace, component, budget, code):
    """The six bookies are in three StatefulSets, and Pravega's counts come from autoscalers."""
    overlay = " + ".join(patch(f"{component}.disruptionBudget.spec", fields) for fields in ("maxUnavailable: null", budget))
    words = overlaid(workspace, FEATURES["racks"] | FEATURES["autoscalers"], overlay)
    assert workspace.codes(*words) - workspace.codes("a.yaml") == warnings(code)
    assert ("L07" in workspace.run("lint", *words).stdout) == (code == "PVG1506")


@pytest.mark.parametrize("mode", ["hardened", "operator"])
@pytest.mark.parametrize(("evictions", "paths"), [(2, []), (3, ["spec.maxUnavailableReplicas"])])
def test_budget_from_a_field(workspace, mode, evictions, paths):
    file = workspace.write("a.yaml", as_text([resources({"zk spec": {"replicas": 5, "maxUnavailableReplicas": evictions}})["zk"]]))
    assert [one["path"] for one in workspace.diagnostics(f"--mode={mode}", file) if one["code"] == "PVG1509"] == paths


@pytest.mark.parametrize(("overlay", "code"), [
    (patch("bookie", "second: self.disruptionBudget {metadata+: {name: 'second'}}"), "PVG1506"),
    (patch("segmentStore.statefulSet.spec", "replicas: 4"), "PVG1814"),
    (patch("segmentStore.statefulSet.spec", "replicas: 2"), None),
    (patch("segmentStore.statefulSet.spec.template.spec", "automountServiceAccountToken: false"), "PVG1505"),
    (patch("segmentStore.roleBinding", "subjects: [super.subjects[0] {name: 'other'}]"), "PVG1505"),
    (patch("segmentStore.roleBinding.metadata", "namespace: 'other'"), "PVG1505"),
    (patch("segmentStore.role", "rules: [rule {verbs: ['list']} for rule in super.rules]"), "PVG1505"),
    (patch("segmentStore.role", "rules: [{apiGroups: [''], resources: ['*'], verbs: ['get']}]"), None),
    (patch("zookeeper.statefulSet.spec", "replicas: 5"), "PVG1814"),
    (patch("controller.service.spec", "ports: [port {targetPort: 1234} for port in super.ports]"), "PVG1814"),
    (patch("segmentStore.networkPolicy.spec", "egress: super.egress[:std.length(super.egress) - 1]"), "PVG1815"),
    (patch("autoRecovery.deployment.metadata", "namespace: 'other'"), "PVG1814"),
    (patch("controller.service.spec", "ports: [port {port+: 1} for port in super.ports]"), "PVG1814"),
    (patch("segmentStore.networkPolicy.spec", f"egress: [{DNS}]"), "PVG1815"),
    (patch("bookie.networkPolicy.spec", "egress: super.egress[1:]"), "PVG1815"),
    (patch("zookeeper.networkPolicy.spec", "ingress: super.ingress[:1]"), "PVG1815"),
    (patch("segmentStore.networkPolicy.spec", f"egress: [{DNS}, {{to: [{{podSelector: {{}}}}]}}, {{ports: [{{port: 6443}}]}}]"), None),
    (patch("segmentStore.networkPolicy.metadata.labels", "team: 'data'"), None),
    (patch("bookie", "networkPolicy: null"), None),
    (patch("autoRecovery.deployment.spec.template.spec", "containers: [super.containers[0] {resources: {limits: {memory: '64Mi'}}}]"), "PVG1501")])
def test_overlay_that_breaks_a_relation(workspace, overlay, code):
    assert workspace.codes(*overlaid(workspace, EXPOSED, overlay)) - workspace.codes("a.yaml") == warnings(code)


def test_controller_in_another_namespace_lacks_the_agent(workspace):
    words = overlaid(workspace, EXPOSED, patch("controller.deployment.metadata", "namespace: 'other'"))
    assert ("error", "PVG1816") in workspace.codes(*words)


@pytest.mark.parametrize(("most", "code"), [(3, None), (5, "PVG1814")])
def test_autoscaler_from_an_overlay_needs_services(workspace, most, code):
    words = overlaid(workspace, EXPOSED | FEATURES["autoscalers"], patch("segmentStore.autoscaler.spec", f"maxReplicas: {most}"))
    assert workspace.codes(*words) - workspace.codes("a.yaml") == warnings(code)


@pytest.mark.parametrize(("rule", "code"), [("{to: [{ipBlock: {cidr: '192.0.2.0/24'}}], ports: [{port: 8000, endPort: 9000}]}", None),
                                            ("{to: [{ipBlock: {cidr: '192.0.2.0/24'}}], ports: [{port: 443}]}", "PVG1815")])
def test_narrower_rule_of_the_user_stays(workspace, rule, code):
    overlay = patch("segmentStore.networkPolicy.spec", f"egress: super.egress[:std.length(super.egress) - 1] + [{rule}]")
    words = overlaid(workspace, BASE | FEATURES["s3-endpoint"], overlay)
    assert workspace.codes(*words) == warnings(code)
    assert "port: 8443" not in workspace.run("render", *words).stdout


@pytest.mark.parametrize("overlay", [
    patch("segmentStore.statefulSet.spec.template.spec", "serviceAccountName: 'my-account'"),
    patch("segmentStore.configMap.data", "JAVA_OPTS: std.strReplace(super.JAVA_OPTS, ':8443', ':9443')")])
def test_generated_objects_follow_an_overlay(workspace, overlay):
    words = overlaid(workspace, EXPOSED | FEATURES["s3-endpoint"], overlay)
    assert workspace.codes(*words) == workspace.codes("a.yaml")
    assert not Checker(workspace.json("render", *words), "streams").problems()


def test_policies_keep_two_deployments_apart(workspace):
    checker = Checker(workspace.json("render", workspace.write("a.yaml", as_text(documents(["second-deployment", "second-bookies"])))), "streams")
    store = checker.by_id["StatefulSet", "streams", "pv-pravega-segment-store"]
    assert [one["metadata"]["name"] for one in checker.running("bookie") if checker.passes(one, "ingress", store, 3181)] == ["bk-bookie", "yk-bookie"]


def test_each_workload_has_edges_to_its_servers(workspace):
    edges = workspace.json("graph", workspace.deployment("a.yaml", FEATURES["racks"] | FEATURES["three-namespaces"]))["edges"]

    def targets(source):
        return {one["to"].removeprefix("Service/") for one in edges if one["type"] == "connectsTo" and one["from"] == source}

    storage = {"coordination/zk-headless", "storage/bk-bookie-headless"}
    assert targets("StatefulSet/storage/bk-bookie-eu-1c") == storage
    assert targets("StatefulSet/streams/pv-pravega-segment-store") == storage | {"streams/pv-pravega-controller", "streams/pv-pravega-segmentstore-headless"}
    assert "streams/pv-pravega-segmentstore-headless" in targets("Deployment/streams/pv-pravega-controller")


def test_new_zone_changes_no_rack_script(workspace):
    """A running server would see the new script only after the new bookies have registered, and would never write to them."""
    settings = {"bk spec replicas": 6, "bk spec rackAwareness zones": ["a", "b"], **FEATURES["three-namespaces"]}
    result = workspace.run("diff", "--old", workspace.deployment("old.yaml", settings),
                           workspace.deployment("a.yaml", settings | {"bk spec replicas": 9, "bk spec rackAwareness zones": ["a", "b", "c"]}))
    assert result.stdout == "+ StatefulSet/bk-bookie-c in storage\n"


@pytest.mark.parametrize(("feature", "left"), [
    (FEATURES["load-balancers"], "Service/pv-pravega-controller-external"), (FEATURES["node-ports"], "ClusterRoleBinding/"),
    (FEATURES["autoscalers"], "HorizontalPodAutoscaler/pv-pravega-controller"), (BASE, "NetworkPolicy/pv-segmentstore")])
@pytest.mark.parametrize("more", [{}, {"bk spec replicas": 5}], ids=["alone", "with a scale-down"])
def test_plain_apply_leaves_objects(workspace, feature, left, more):
    without_policies = {"config spec networkPolicy enabled": False}
    words = "--old", workspace.deployment("old.yaml", feature | more), workspace.deployment("a.yaml", without_policies)
    assert [one["code"] for one in workspace.diagnostics(*words) if left in one["message"]] == ["PVG1919"]
    assert not [one for one in workspace.diagnostics("--for=helm", *words) if left in one["message"]]


def jobs_in(value):
    if isinstance(value, dict) and value.get("kind") == "Job" and "spec" in value:
        yield value
    for inner in value.values() if isinstance(value, dict) else value if isinstance(value, list) else ():
        yield from jobs_in(inner)


@pytest.mark.parametrize("command", ["plan --old=old.yaml", "teardown --delete-data", "status --check-job"])
@pytest.mark.parametrize("settings", [{"config spec commonLabels owner": "data", "config spec commonAnnotations owner": "data"},
                                      {"config spec overlays": ["all.jsonnet"]}], ids=["fields", "overlay"])
def test_every_job_has_the_common_metadata(workspace, command, settings):
    workspace.write("all.jsonnet", """function(objects) std.mapWithKey(function(_, component) std.mapWithKey(
        function(_, one) one {metadata+: {labels+: {owner: 'data'}, annotations+: {owner: 'data'}}}, component), objects)""")
    workspace.deployment("old.yaml", {"bk spec replicas": 5})
    jobs = list(jobs_in(workspace.json(*command.split(), workspace.deployment("a.yaml", settings))))
    assert {(job["metadata"]["labels"].get("owner"), job["metadata"]["annotations"].get("owner")) for job in jobs} == {("data", "data")}


def test_workflow_and_helm_test_have_the_shared_settings(workspace):
    file = workspace.deployment("a.yaml", {"config spec commonLabels owner": "data", "config spec commonAnnotations owner": "data",
                                           "config spec images pullSecrets": ["key"]})
    workflow = yaml.safe_load(workspace.run("plan", "-o", "workflow", file).stdout)
    workspace.run("render", "-o", "chart=chart", file)
    for one in (workflow, yaml.safe_load((workspace.directory / "chart/templates/tests/stream.yaml").read_text())):
        assert one["metadata"]["labels"]["owner"] == one["metadata"]["annotations"]["owner"] == "data"
        assert one["spec"]["imagePullSecrets"] == [{"name": "key"}]
    assert workflow["spec"]["podMetadata"]["labels"] == {"owner": "data"}


def test_plugins_render_alike(workspace):
    objects = json.loads(workspace.run("render", "-o", "map", workspace.deployment("a.yaml", FEATURES["plugins"])).stdout)
    for workload in (objects["controller"]["deployment"], objects["segmentStore"]["statefulSet"]):
        pod = workload["spec"]["template"]
        assert "plugins" in pod["metadata"]["annotations"]["cluster-autoscaler.kubernetes.io/safe-to-evict-local-volumes"].split(",")
        assert [one["resources"] for one in pod["spec"]["initContainers"] if one["name"] == "plugin-0"] == [pod["spec"]["containers"][0]["resources"]]


@pytest.mark.parametrize(("settings", "expected"), [
    (CLIENTS | FEATURES["shared-address"], set()),
    (CLIENTS | FEATURES["shared-address"] | {f"{PRAVEGA} segmentStoreExternalTrafficPolicy": "Local"}, warnings("PVG1314")),
    (dict.fromkeys(("bk spec zookeeperUri", "pv spec zookeeperUri"), "zk-1.corp.example.com:2181"), set()),
    ({f"{PRAVEGA} segmentStoreContainerEnv": [{"name": "BK_ZK_URL", "value": "other.example.com:2181"}]}, warnings("PVG1711")),
    ({"bk spec autoRecoveryPodTemplate spec containers": [{"name": "autorecovery", "resources": {"limits": SMALL, "requests": SMALL}}]},
     warnings("PVG1501")),
    (FEATURES["load-balancers"] | {f"{PRAVEGA} segmentStoreReplicas": 10_000, f"{PRAVEGA} segmentStoreSvcAnnotations note": "x" * 60_000},
     {("error", "PVG1004")})])
def test_input(workspace, settings, expected):
    assert workspace.codes(workspace.deployment("a.yaml", settings)) == expected


def test_long_plan_is_complete(workspace):
    """The command writes such a plan in several parts."""
    result = workspace.run("plan", "-o", "json", "--old", workspace.deployment("old.yaml", {"bk spec replicas": 104}), workspace.deployment("a.yaml", {}))
    numbers = [stage["number"] for stage in json.loads(result.stdout)["stages"]]
    assert len(result.stdout) > 9 << 20
    assert numbers == list(range(1, len(numbers) + 1))

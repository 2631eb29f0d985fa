"""The default NetworkPolicies close the internal ports, and block no user that the input cannot show."""
from __future__ import annotations

import json
from typing import Any

import pytest
import yaml
from features import PRAVEGA, TLS, USERS, as_text, documents, options, resources
from graph_checker import Checker, labels, server

POLICY = "config spec networkPolicy"
SERVERS = {"pv-segmentstore", "pv-pravega-controller"}
ALL = SERVERS | {"zk", "bk-bookie", "bk-autorecovery"}
PEERS = [{"podSelector": {"matchLabels": {"app": "solr"}}}]
PROMETHEUS = {"app.kubernetes.io/name": "prometheus"}
TUNNELS = (4143, 15008)
PORTS = (2020, 2181, 2888, 3181, 3888, 6061, 7000, 8080, 9090, 9404, 10080, 12345, *TUNNELS)


def policy_names(objects: list[Any]) -> set[str]:
    return {one["metadata"]["name"] for one in objects if one["kind"] == "NetworkPolicy"}


def client(namespace: str, pod_labels: dict[str, str]) -> dict[str, Any]:
    return {"metadata": {"namespace": namespace}, "spec": {"template": {"metadata": {"labels": pod_labels}}}}


def reached(objects: list[Any], container: str, source: dict[str, Any]) -> set[int]:
    checker = Checker(objects, "streams")
    return {port for port in PORTS if checker.passes(checker.running(container)[0], "ingress", source, port)}


def test_minimal_input_is_closed_to_other_pods(workspace: Any) -> None:
    objects = workspace.json("render", workspace.deployment("a.yaml", {}))
    assert policy_names(objects) == ALL
    assert all(one["spec"]["policyTypes"] == ["Ingress"] for one in objects if one["kind"] == "NetworkPolicy")
    bookie_labels = labels(Checker(objects, "streams").running("bookie")[0])
    for source in (client("streams", PROMETHEUS), client("monitoring", PROMETHEUS), client("other", bookie_labels)):
        assert [reached(objects, name, source) for name in ("zookeeper", "bookie", "autorecovery")] == [{7000}, set(), set()]
    assert workspace.codes("a.yaml") == set()


@pytest.mark.parametrize("settings", [
    {}, {f"{POLICY} enabled": True}, {POLICY: {"enabled": True, "clients": None}}, {f"{PRAVEGA} metrics": {}}, TLS,
    USERS | options({"autoScale.controller.connect.security.auth.enable": "false"})])
def test_pravega_without_authentication_admits_only_its_namespace(workspace: Any, settings: dict[str, Any]) -> None:
    objects = workspace.json("render", workspace.deployment("a.yaml", settings))
    for name, ports in (("pravega-controller", {9090, 10080}), ("pravega-segmentstore", {12345})):
        assert reached(objects, name, client("streams", {})) - set(TUNNELS) == ports
        assert not reached(objects, name, client("other", PROMETHEUS))


@pytest.mark.parametrize("settings", [{}, {f"{POLICY} enabled": True}])
def test_pravega_with_authentication_admits_every_namespace(workspace: Any, settings: dict[str, Any]) -> None:
    objects = workspace.json("render", workspace.deployment("a.yaml", USERS | settings))
    assert 9090 in reached(objects, "pravega-controller", client("other", {}))
    assert "default-clients" not in json.dumps(objects)


EVERYONE = [{"namespaceSelector": {}}]


@pytest.mark.parametrize(("before", "after", "is_blocked"), [
    ({f"{POLICY} enabled": False}, {}, True),
    (USERS, {}, True),
    (USERS | {f"{POLICY} enabled": True}, {f"{POLICY} enabled": True}, True),
    ({f"{POLICY} clients": EVERYONE}, {}, True),
    ({f"{POLICY} clients": [{"ipBlock": {"cidr": "0.0.0.0/0"}}]}, {}, True),
    ({f"{POLICY} enabled": False}, {f"{POLICY} clients": []}, False),
    ({f"{POLICY} clients": PEERS}, {}, False),
    ({}, {f"{POLICY} enabled": True}, False)])
def test_running_cluster_needs_a_list_before_it_is_closed(workspace: Any, before: dict[str, Any], after: dict[str, Any], is_blocked: bool) -> None:
    old, new = workspace.deployment("old.yaml", before), workspace.deployment("a.yaml", after)
    for previous in (old, workspace.write("manifests.yaml", workspace.run("render", old).stdout)):
        assert (("error", "PVG1933") in workspace.codes("--old", previous, "--accept=PVG1933=PravegaCluster/pv", new)) == is_blocked
        assert [one["code"] for one in workspace.json("plan", "--old", previous, new)["blockers"]] == ["PVG1933"] * is_blocked


def test_missing_list_does_not_hide_the_objects_that_remain(workspace: Any) -> None:
    old = workspace.deployment("old.yaml", {f"{POLICY} enabled": False, "config spec monitoring": {"dashboard": True}})
    found = workspace.diagnostics("--old", old, workspace.deployment("a.yaml", {}))
    assert "PVG1933" in {one["code"] for one in found}
    assert any("does not delete ConfigMap/" in one["message"] for one in found), found


@pytest.mark.parametrize(("settings", "needs_plan"), [
    ({}, True), ({f"{PRAVEGA} segmentStoreReplicas": 1}, False),
    (options({"pravegaservice.storage.layout": "ROLLING_STORAGE"}) | {"pv spec version": "0.12.0"}, False)])
def test_update_of_stores_without_the_agent_needs_a_plan(workspace: Any, settings: dict[str, Any], needs_plan: bool) -> None:
    file = workspace.deployment("a.yaml", settings)
    old = workspace.write("old.json", json.dumps(workspace.json("render", file)).replace('"pravega-agent"', '"other"'))
    found = {(one["severity"], one["code"]) for one in workspace.diagnostics("--old", old, file)}
    assert found >= {("warning", "PVG1919")} and (("error", "PVG1932") in found) == needs_plan
    assert ("restart together" in workspace.run("plan", "--old", old, file).stdout) == needs_plan


def test_policies_change_no_other_object(workspace: Any) -> None:
    others = [one for one in workspace.json("render", workspace.deployment("a.yaml", {})) if one["kind"] != "NetworkPolicy"]
    labeled = [one["kind"] for one in others if one["metadata"]["labels"].pop("pravegagen.io/default-clients", None)]
    assert labeled == ["Service", "Service"]
    assert others == workspace.json("render", workspace.deployment("a.yaml", {f"{POLICY} enabled": False}))


@pytest.mark.parametrize(("keys", "settings", "expected"), [
    ("zk", {}, set()),
    ("zk", {"zk spec networkPolicyPeers": PEERS}, {"zk"}),
    ("zk bk", {}, set()),
    ("zk bk", {"zk spec networkPolicyPeers": PEERS}, {"zk"}),
    ("zk pv", {"pv spec bookkeeperUri": "other-bookie-headless:3181"}, SERVERS),
    ("bk pv", {"pv spec zookeeperUri": "other:2181", "bk spec zookeeperUri": "other:2181"}, ALL - {"zk"}),
    ("zk bk pv", {"zk spec externalAccess": "NodePort"}, ALL - {"zk"}),
    ("zk bk pv", {"zk spec clientService type": "LoadBalancer"}, ALL - {"zk"}),
    ("zk bk pv", {"zk spec externalAccess": "NodePort", "zk spec networkPolicyPeers": PEERS}, ALL),
    ("zk bk pv", {"zk spec adminServerService external": True}, ALL),
    ("zk bk pv", {"zk metadata namespace": "coordination", "bk metadata namespace": "storage"}, ALL),
    ("zk bk pv", {f"{key} metadata namespace": None for key in ("zk", "bk", "pv")}, ALL),
    ("zk bk pv", {"pv metadata namespace": None}, SERVERS),
    ("config zk bk pv", {f"{POLICY} clients": PEERS}, ALL)])
def test_servers_with_unknown_users_get_no_policy(workspace: Any, keys: str, settings: dict[str, Any], expected: set[str]) -> None:
    found = resources({**settings, "zk spec trustedNetwork": True})
    objects = workspace.json("render", workspace.write("a.yaml", as_text(found[key] for key in keys.split())))
    assert policy_names(objects) == expected
    for rule in (rule for one in objects if one["kind"] == "NetworkPolicy" for rule in one["spec"].get("ingress", ())):
        if "from" not in rule or {"namespaceSelector": {}} in rule["from"]:
            assert [port["port"] for port in rule["ports"]] in ([7000], [8080] if "zk spec adminServerService external" in settings else [])


def test_plan_opens_the_ensemble_before_it_adds_bookies_with_unknown_users(workspace: Any) -> None:
    found = resources({"pv spec bookkeeperUri": "bk-bookie-headless:3181"})
    other = resources({"bk metadata name": "other", "bk spec options zkLedgersRootPath": "/other/ledgers"})["bk"]
    result = workspace.run("plan", "--old", workspace.write("old.yaml", as_text(found.values())), workspace.write("a.yaml", as_text([*found.values(), other])))
    assert result.stdout.index("Delete NetworkPolicy/zk") < result.stdout.index("StatefulSet/other-bookie")
    assert result.stdout.count("Delete NetworkPolicy/") == 1


def test_second_pool_of_bookies_is_closed(workspace: Any) -> None:
    objects = workspace.json("render", workspace.write("a.yaml", as_text(documents(["default-policies", "second-bookies"]))))
    assert policy_names(objects) >= ALL | {"yk-bookie"}


@pytest.mark.parametrize("overlay", [
    "{zookeeper+: {service+: {spec+: {type: 'NodePort'}}}}",
    """{zookeeper+: {outside: {apiVersion: 'v1', kind: 'Service', metadata: {name: 'outside', namespace: 'streams'},
                               spec: {type: 'LoadBalancer', selector: {app: 'zk'}, ports: [{port: 80, targetPort: 'client'}]}}}}"""])
def test_overlay_exposes_the_ensemble(workspace: Any, overlay: str) -> None:
    objects = workspace.json("render", "--overlay", workspace.write("a.jsonnet", overlay), workspace.deployment("a.yaml", {"zk spec trustedNetwork": True}))
    assert policy_names(objects) == ALL - {"zk"}


@pytest.mark.parametrize("settings", [{}, {"config spec for": "flux", f"{POLICY} enabled": False}])
def test_own_policy_in_an_overlay_replaces_the_default_one_of_its_name(workspace: Any, settings: dict[str, Any]) -> None:
    own = {"apiVersion": "networking.k8s.io/v1", "kind": "NetworkPolicy", "metadata": {"name": "zk", "namespace": "streams"},
           "spec": {"podSelector": {"matchLabels": {"app": "zk"}}, "ingress": [{"from": [{"podSelector": {}}]}]}}
    overlay = workspace.write("a.jsonnet", f"{{zookeeper+: {{mine: {json.dumps(own)}}}}}")
    objects = workspace.json("render", "--overlay", overlay, workspace.deployment("a.yaml", settings))
    assert [one["spec"] for one in objects if (one["kind"], one["metadata"]["name"]) == ("NetworkPolicy", "zk")] == [own["spec"]]


@pytest.mark.parametrize("settings", [
    {"bk spec metrics": {}},
    {"bk spec metrics": {}, f"{POLICY} enabled": True},
    {"bk spec options enableStatistics": "true",
     "bk spec options statsProviderClass": "org.apache.bookkeeper.stats.prometheus.PrometheusMetricsProvider"}])
def test_a_label_does_not_open_the_admin_port_to_other_namespaces(workspace: Any, settings: dict[str, Any]) -> None:
    objects = workspace.json("render", workspace.deployment("a.yaml", settings))
    sources = client("monitoring", {}), client("streams", PROMETHEUS), client("streams", {}), client("other", PROMETHEUS)
    for name in ("bookie", "autorecovery"):
        assert [reached(objects, name, source) for source in sources] == [{8080}, {8080}, set(), set()]
    listed = [{"namespaceSelector": {"matchLabels": {"kubernetes.io/metadata.name": "other"}}}]
    objects = workspace.json("render", workspace.deployment("a.yaml", settings | {f"{POLICY} metrics": listed}))
    assert [reached(objects, "bookie", source) for source in sources] == [set(), set(), set(), {8080}]


def test_metrics_of_pravega_stay_reachable_with_listed_clients(workspace: Any) -> None:
    objects = workspace.json("render", workspace.deployment("a.yaml", {f"{POLICY} clients": PEERS, f"{PRAVEGA} metrics": {}}))
    sources = client("monitoring", {}), client("other", PROMETHEUS), client("streams", {"app": "solr"})
    assert [reached(objects, "pravega-controller", source) for source in sources] == [{10080}, set(), {9090, 10080, *TUNNELS}]
    assert [reached(objects, "pravega-segmentstore", source) for source in sources] == [{6061}, set(), {12345, *TUNNELS}]


def test_ports_of_sidecars_stay_reachable(workspace: Any) -> None:
    ports = [{"name": "metrics", "containerPort": 9404}, {"name": "web", "containerPort": 2020}, {"name": "prom", "containerPort": 8080}]
    objects = workspace.json("render", workspace.deployment("a.yaml", {"bk spec podTemplate spec containers": [
        {"name": "sidecar", "image": "example/sidecar:1", "ports": ports}]}))
    assert [reached(objects, "bookie", client(namespace, {})) for namespace in ("monitoring", "other")] == [{2020, 8080, 9404}, {9404}]


@pytest.mark.parametrize(("settings", "tunnels", "control_ports"), [
    ({}, set(TUNNELS), set()),
    ({f"{POLICY} enabled": True}, set(), set()),
    ({f"{POLICY} enabled": True, f"{POLICY} mesh": "istio"}, {15008}, {15012}),
    ({f"{POLICY} enabled": True, f"{POLICY} mesh": "linkerd"}, {4143}, {8080, 8086, 8090})])
def test_only_peers_reach_the_ports_of_a_mesh(workspace: Any, settings: dict[str, Any], tunnels: set[int], control_ports: set[int]) -> None:
    objects = workspace.json("render", workspace.deployment("a.yaml", settings | {
        "bk spec metrics": {}, f"{POLICY} clients": [], "bk metadata namespace": "storage"}))
    checker = Checker(objects, "streams")
    control_plane = client("mesh", {"linkerd.io/control-plane-component": "destination"})
    for workload in checker.of_kind("StatefulSet", "Deployment"):
        name = server(workload)["name"]
        assert not reached(objects, name, client("monitoring", PROMETHEUS)).intersection(TUNNELS)
        assert all(checker.passes(workload, "egress", control_plane, port) for port in control_ports)
        for peer in [*(one for one, _ in checker.peers(workload)), *checker.running("zookeeper")]:
            assert {port for port in TUNNELS if checker.passes(workload, "egress", peer, port) and checker.passes(peer, "ingress", workload, port)} == tunnels
    probes = {"from": [{"ipBlock": {"cidr": "169.254.7.127/32"}}]}
    assert {probes in one["spec"].get("ingress", ()) for one in checker.of_kind("NetworkPolicy")} == {15008 in tunnels}


@pytest.mark.parametrize(("annotation", "mesh"), [({"sidecar.istio.io/nativeSidecar": "true"}, "istio"), ({"linkerd.io/inject": "enabled"}, "linkerd")])
def test_sidecar_needs_the_mesh_setting_only_with_egress_rules(workspace: Any, annotation: dict[str, str], mesh: str) -> None:
    def hints(policy: dict[str, Any]) -> list[str]:
        found = workspace.diagnostics(workspace.deployment("a.yaml", {POLICY: policy, f"{PRAVEGA} segmentStorePodAnnotations": annotation}))
        return [one["hint"].split(" in the ")[0] for one in found]

    assert hints({"enabled": True}) == [f"set spec.networkPolicy.mesh to {mesh}"]
    assert hints({"enabled": True, "mesh": mesh}) == hints({}) == []


HOST = {"spec": {"hostNetwork": True, "dnsPolicy": "ClusterFirstWithHostNet"}}
ON_HOST = "{%s+: {%s+: {spec+: {template+: {spec+: {hostNetwork: true, dnsPolicy: 'ClusterFirstWithHostNet'}}}}}}"


@pytest.mark.parametrize("enabled", [None, True])
@pytest.mark.parametrize(("settings", "overlay", "targets"), [
    ({"bk spec podTemplate": HOST}, "{}", {"zk": 2181, "bk-bookie": 3181}),
    ({f"{PRAVEGA} segmentStorePodTemplate": HOST}, "{}", {"zk": 2181, "bk-bookie": 3181, "pv-pravega-controller": 9090}),
    ({f"{PRAVEGA} controllerPodTemplate": HOST}, "{}", {"zk": 2181, "pv-segmentstore": 12345}),
    ({}, ON_HOST % ("controller", "deployment"), {"zk": 2181, "pv-segmentstore": 12345})])
def test_host_network_needs_the_addresses_of_the_nodes(
        workspace: Any, enabled: bool | None, settings: dict[str, Any], overlay: str, targets: dict[str, int]) -> None:
    settings = settings | {"config spec podSecurity": "privileged", f"{POLICY} enabled": enabled, "pv spec scopes": [{"name": "orders"}]}
    flag = f"--overlay={workspace.write('a.jsonnet', overlay)}"
    assert workspace.codes(flag, workspace.deployment("a.yaml", settings)) == {("error", "PVG1534")}
    assert not workspace.codes(flag, workspace.deployment("a.yaml", settings | {f"{POLICY} nodes": []}))
    objects = workspace.json("render", "--strict", flag, workspace.deployment("a.yaml", settings | {f"{POLICY} nodes": ["10.1.0.0/16"]}))
    opened = {(one["metadata"]["name"], port["port"]) for one in objects if one["kind"] == "NetworkPolicy" for rule in one["spec"].get("ingress", ())
              if {"ipBlock": {"cidr": "10.1.0.0/16"}} in rule["from"] for port in rule["ports"]}
    assert opened >= set(targets.items()) and not {port for _, port in opened} & {2888, 3888, 8080}
    assert not any(one["spec"]["template"]["spec"].get("hostNetwork") for one in objects if one["kind"] == "Job")


def synced(before: list[Any], after: list[Any]) -> list[Any]:
    """Returns the objects that are live after Argo CD or Flux has applied and pruned."""
    def is_protected(one: Any) -> bool:
        annotations = one["metadata"].get("annotations", {})
        return "Prune=false" in annotations.get("argocd.argoproj.io/sync-options", "") or "kustomize.toolkit.fluxcd.io/prune" in annotations

    return list({(one["kind"], one["metadata"]["name"]): one for one in [*filter(is_protected, before), *after]}.values())


@pytest.mark.parametrize("tool", ["argocd", "flux"])
@pytest.mark.parametrize("enabled", [None, True])
def test_renamed_bookies_stay_connected_and_closed(workspace: Any, tool: str, enabled: bool | None) -> None:
    before, after = (workspace.json("render", f"--for={tool}", workspace.deployment("a.yaml", {f"{POLICY} enabled": enabled, "bk metadata name": name}))
                     for name in ("old", "new"))
    checker = Checker(synced(before, after), "streams")
    bookies = checker.running("bookie")
    assert len(bookies) == 2
    connections = [(one, checker.running("zookeeper")[0], 2181) for one in bookies] + [
        (one, bookie, 3181) for name in ("bookie", "autorecovery", "pravega-segmentstore") for one in checker.running(name) for bookie in bookies]
    for source, target, port in connections:
        assert checker.passes(source, "egress", target, port) and checker.passes(target, "ingress", source, port)
    assert not any(checker.passes(bookie, "ingress", client("streams", {}), 3181) for bookie in bookies)
    assert not reached(synced(before, []), "zookeeper", client("streams", {})) - {7000}


@pytest.mark.parametrize("tool", ["argocd", "flux"])
@pytest.mark.parametrize(("settings", "opened"), [
    ({f"{POLICY} enabled": False}, {"zookeeper", "bookie"}),
    ({"zk spec clientService type": "NodePort", "zk spec trustedNetwork": True}, {"zookeeper"})])
def test_protected_policy_does_not_outlast_its_input(workspace: Any, tool: str, settings: dict[str, Any], opened: set[str]) -> None:
    before, after = (workspace.json("render", "--strict", f"--for={tool}", workspace.deployment("a.yaml", one)) for one in ({}, settings))
    live = synced(before, after)
    assert {name for name in ("zookeeper", "bookie") if reached(live, name, client("other", {})) == set(PORTS)} == opened
    plan = workspace.json("plan", f"--for={tool}", "--old", workspace.deployment("old.yaml", {}), "a.yaml")
    assert "accepts connections from every pod" in json.dumps(plan["stages"][0]["notes"])


def test_kustomization_overwrites_its_protected_policies(workspace: Any) -> None:
    def base(settings: dict[str, Any]) -> list[Any]:
        assert workspace.run("render", "-o", "kustomize=out", workspace.deployment("a.yaml", settings)).returncode == 0
        files = (path for path in workspace.directory.glob("out/base/*.yaml") if path.name != "kustomization.yaml")
        return [one for path in files for one in yaml.safe_load_all(path.read_text())]

    before = base({})
    assert reached(synced(before, []), "bookie", client("other", {})) == set()
    assert reached(synced(before, base({f"{POLICY} enabled": False})), "bookie", client("other", {})) == set(PORTS)

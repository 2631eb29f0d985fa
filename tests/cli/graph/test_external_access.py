"""An external Service needs authentication and TLS, or a stated trusted network. It serves nothing once external access is off."""
from __future__ import annotations

import json
import re
from typing import Any

import pytest
from features import PRAVEGA, TLS, USERS, options

Settings = dict[str, Any]

LABEL = "pravegagen.io/external-access"
CLIENTS = "config spec networkPolicy clients"
LISTED: Settings = {CLIENTS: [{"ipBlock": {"cidr": "10.0.0.0/16"}}]}
BALANCERS: Settings = LISTED | {"pv spec externalAccess": {"enabled": True}}
NODE_PORTS: Settings = LISTED | {"pv spec externalAccess": {"enabled": True, "type": "NodePort"}}
POLICIES: Settings = {"config spec networkPolicy enabled": True, "config spec networkPolicy apiServer": ["192.0.2.9/32"]}
SECURE: Settings = TLS | USERS | POLICIES
RANGES = "pv spec externalAccess loadBalancerSourceRanges"
REST: Settings = {"pv spec externalAccess nodePorts rest": 30008}
CERT_MANAGER: Settings = TLS | USERS | {"config spec certManager": {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "my-pw"}}}
NO_LOOKUP = {"name": "K8_EXTERNAL_ACCESS", "value": ""}
NODE_NAMES = [NO_LOOKUP, {"name": "NODE", "valueFrom": {"fieldRef": {"fieldPath": "spec.nodeName"}}},
              {"name": "PUBLISHED_ADDRESS", "value": "$(NODE).nodes.example.com"}]


def blocks(*ranges: str) -> list[Any]:
    return [{"ipBlock": {"cidr": cidr}} for cidr in ranges]


def patched(component: str, service: str, spec: str) -> str:
    return f"{{{component}+: {{{service}+: {{spec+: {spec}}}}}}}"


def added(selector: str, port: str) -> str:
    return ("{extra: {apiVersion: 'v1', kind: 'Service', metadata: {name: 'extra', namespace: 'streams'}, "
            f"spec: {{type: 'LoadBalancer', selector: {selector}, ports: [{port}]}}}}}}")


# Each case has its settings, an overlay, and the resource that the error names.
OPEN: dict[str, tuple[Settings, str, str]] = {
    "load balancers": (BALANCERS, "", "pv"),
    "node ports": (NODE_PORTS, "", "pv"),
    "only passwords": (BALANCERS | USERS, "", "pv"),
    "only TLS": (BALANCERS | TLS, "", "pv"),
    "internal controllers": (BALANCERS | {f"{PRAVEGA} controllerExtServiceType": "ClusterIP"}, "", "pv"),
    "an option turns authentication off": (BALANCERS | SECURE | options({"controller.security.auth.enable": "false"}), "", "pv"),
    "a variable turns authentication off": (BALANCERS | SECURE | {f"{PRAVEGA} segmentStoreContainerEnv": [
        {"name": "PRAVEGA_SEGMENTSTORE_OPTS", "value": "-DautoScale.controller.connect.security.auth.enable=false"}]}, "", "pv"),
    "all addresses": (BALANCERS | {RANGES: ["10.0.0.0/8", "0.0.0.0/0"]}, "", "pv"),
    "two halves": (BALANCERS | {RANGES: ["0.0.0.0/1", "128.0.0.0/1"]}, "", "pv"),
    "all IPv6 addresses": (BALANCERS | {RANGES: ["::/0"]}, "", "pv"),
    "ranges do not apply to node ports": (BALANCERS | {RANGES: ["10.0.0.0/8"], f"{PRAVEGA} controllerExtServiceType": "NodePort"}, "", "pv"),
    "a policy lists the clients": (BALANCERS | POLICIES, "", "pv"),
    "a policy lists the peers": (POLICIES | {"zk spec clientService type": "LoadBalancer", "zk spec networkPolicyPeers": blocks("10.0.0.0/16")}, "", "zk"),
    "metrics on the REST port": (BALANCERS | SECURE | REST | {f"{PRAVEGA} metrics": {}}, "", "pv"),
    "an overlay adds the REST port": (SECURE | {f"{PRAVEGA} metrics": {}}, added("{component: 'pravega-controller'}", "{port: 10080}"), "pv"),
    "client Service": ({"zk spec clientService type": "LoadBalancer"}, "", "zk"),
    "admin Service": ({"zk spec adminServerService external": True}, "", "zk"),
    "members": ({"zk spec externalAccess": "NodePort", "zk spec tls secretName": "my-tls"}, "", "zk"),
    "another resource is trusted": ({"zk spec externalAccess": "NodePort", "pv spec trustedNetwork": True}, "", "zk"),
    "type": (LISTED, patched("controller", "service", "{type: 'NodePort'}"), "pv"),
    "external IPs": (LISTED, patched("controller", "service", "{externalIPs: ['192.0.2.1']}"), "pv"),
    "external IPs beside ranges": (BALANCERS | {RANGES: ["10.0.0.0/8"]}, patched("controller", "externalService", "{externalIPs: ['192.0.2.1']}"), "pv"),
    "bookies": (SECURE, added("{component: 'bookie'}", "{port: 3181}"), "bk"),
    "one pod": (LISTED, added("{component: 'pravega-segmentstore', 'apps.kubernetes.io/pod-index': '0'}", "{port: 12345}"), "pv"),
    "metrics port": (SECURE, added("{component: 'pravega-segmentstore'}", "{port: 12345, targetPort: 6061}"), "pv"),
}
PROTECTED: dict[str, tuple[Settings, str]] = {
    "secure load balancers": (BALANCERS | SECURE, ""),
    "secure node ports": (NODE_PORTS | SECURE, ""),
    "secure overlay": (SECURE, added("{component: 'pravega-segmentstore'}", "{port: 443, targetPort: 'server'}")),
    "source ranges": (BALANCERS | {RANGES: ["10.0.0.0/8", "fc00::/7"]}, ""),
    "annotation": ({"zk spec clientService": {"type": "LoadBalancer", "annotations": {
        "service.beta.kubernetes.io/load-balancer-source-ranges": "10.0.0.0/16, 10.2.0.0/16"}}}, ""),
    "metrics without the REST port": (BALANCERS | SECURE | {f"{PRAVEGA} metrics": {}}, ""),
    "the REST port without metrics": (BALANCERS | SECURE | REST, ""),
    "authentication needs no list of clients": (BALANCERS | SECURE | {CLIENTS: None}, ""),
    "the waivers of 0.2.0": (NODE_PORTS | {"config spec lint waivers": [{"check": one, "reason": "firewall"} for one in ("L18", "PVG1515")]}, ""),
    "an unneeded waiver": (BALANCERS | {RANGES: ["10.0.0.0/8"], "config spec lint waivers": [{"check": "L18", "reason": "internal"}]}, ""),
}


def arguments(workspace: Any, settings: Settings, overlay: str = "") -> list[str]:
    return [workspace.deployment("cluster.yaml", settings), *([f"--overlay={workspace.write('overlay.jsonnet', overlay)}"] if overlay else [])]


def errors(workspace: Any, *words: str) -> list[Any]:
    return [one for one in workspace.diagnostics(*words) if one["severity"] == "error"]


def pod_labels(objects: list[Any]) -> list[Settings]:
    return [one["spec"]["template"]["metadata"]["labels"] | {"statefulset.kubernetes.io/pod-name": f"{one['metadata']['name']}-{ordinal}"}
            for one in objects if one["kind"] in ("StatefulSet", "Deployment") for ordinal in range(3)]


@pytest.mark.parametrize("name", OPEN)
def test_open_service_needs_one_line(workspace: Any, name: str) -> None:
    settings, overlay, resource = OPEN[name]
    words = arguments(workspace, settings, overlay)
    result = workspace.run("render", *words)
    assert (result.returncode, result.stdout) == (3, "")
    found = errors(workspace, *words)
    assert {one["code"] for one in found} == {"PVG1531"}
    assert all("set `spec.trustedNetwork: true`" in one["hint"] for one in found)
    assert workspace.run("teardown", *words).returncode == 0
    waived = workspace.json("render", *words, "--set=RenderConfig.spec.lint.waivers=[{check: L18, reason: test}]")
    assert workspace.json("render", *arguments(workspace, settings | {f"{resource} spec trustedNetwork": True}, overlay)) == waived


@pytest.mark.parametrize("name", PROTECTED)
def test_protected_service_causes_no_finding(workspace: Any, name: str) -> None:
    for command in ("validate", "lint"):
        result = workspace.run(command, "--strict", *arguments(workspace, *PROTECTED[name]))
        assert result.returncode == 0, result.stderr + result.stdout


@pytest.mark.parametrize(("settings", "overlay"), [
    (BALANCERS, ""), (NODE_PORTS | POLICIES, ""), (BALANCERS | TLS, ""), ({}, patched("controller", "service", "{type: 'NodePort'}"))])
def test_external_access_without_authentication_needs_clients(workspace: Any, settings: Settings, overlay: str) -> None:
    settings = settings | {"pv spec trustedNetwork": True, CLIENTS: None}
    words = arguments(workspace, settings, overlay)
    assert [one["code"] for one in errors(workspace, *words)] == ["PVG1533"]
    assert workspace.run("teardown", *words).returncode == 0
    for cure in (LISTED, {"config spec networkPolicy enabled": False}):
        assert not errors(workspace, *arguments(workspace, settings | cure, overlay))


@pytest.mark.parametrize(("settings", "ports"), [({}, {9090, 12345, 2181}), (REST, {9090, 10080, 12345, 2181})])
def test_external_services_have_only_client_ports(workspace: Any, settings: Settings, ports: set[int]) -> None:
    exposed = {"zk spec externalAccess": "LoadBalancer", "zk spec clientService type": "LoadBalancer", "zk spec trustedNetwork": True,
               "pv spec trustedNetwork": True, f"{PRAVEGA} metrics": {}}
    objects = workspace.json("render", *arguments(workspace, BALANCERS | exposed | settings))
    assert {port["port"] for one in objects if one.get("spec", {}).get("type") == "LoadBalancer" for port in one["spec"]["ports"]} == ports


def test_unused_statement_causes_a_warning(workspace: Any) -> None:
    assert workspace.codes(*arguments(workspace, {"pv spec trustedNetwork": True})) == {("warning", "PVG1303")}


@pytest.mark.parametrize("settings", [BALANCERS, BALANCERS | {CLIENTS: None}, {"pv spec authentication passwordAuthSecret": "my-users"}])
def test_previous_input_is_not_rejected(workspace: Any, settings: Settings) -> None:
    result = workspace.run("plan", "--old", workspace.deployment("old.yaml", settings), workspace.deployment("new.yaml", {CLIENTS: []}))
    assert result.returncode == 0, result.stderr


@pytest.mark.parametrize("field", ["passwordAuthSecret", "controllerTokenSecret", "segmentStoreTokenSecret"])
def test_secrets_need_the_switch(workspace: Any, field: str) -> None:
    settings = {f"pv spec authentication {field}": "my-secret"}
    assert [(one["code"], one["path"]) for one in errors(workspace, *arguments(workspace, settings))] == [("PVG1503", "spec.authentication.enabled")]
    assert workspace.run("teardown", "cluster.yaml").returncode == 0
    assert workspace.codes(*arguments(workspace, settings | {"pv spec authentication enabled": False})) == {("warning", "PVG1303")}


def test_authentication_without_policies_causes_a_warning(workspace: Any) -> None:
    settings = USERS | {"config spec networkPolicy enabled": False}
    assert workspace.codes(*arguments(workspace, settings)) == {("warning", "PVG1314")}
    assert not workspace.codes(*arguments(workspace, settings | {"config spec lint waivers": [{"check": "L19", "reason": "own policies"}]}))


@pytest.mark.parametrize("route", [{f"{PRAVEGA} segmentStoreContainerEnv": NODE_NAMES},
                                   {f"{PRAVEGA} segmentStorePodTemplate spec containers": [{"name": "pravega-segmentstore", "env": NODE_NAMES}]}])
def test_node_ports_with_cert_manager(workspace: Any, route: Settings) -> None:
    """Without the lookup, the segment stores need neither the API server nor permissions."""
    settings = NODE_PORTS | CERT_MANAGER | route | {"config spec networkPolicy enabled": True}
    (error,) = errors(workspace, *arguments(workspace, settings))
    assert error["hint"] == 'add "*.nodes.example.com" to spec.tls.dnsNames.segmentStore'
    words = arguments(workspace, settings | {"pv spec tls dnsNames segmentStore": ["*.nodes.example.com"]})
    assert workspace.run("lint", "--strict", *words).returncode == 0
    assert not [one["kind"] for one in workspace.json("render", *words) if "Role" in one["kind"]]


@pytest.mark.parametrize("variables", [[], [NO_LOOKUP], [NO_LOOKUP, {"name": "PUBLISHED_ADDRESS", "valueFrom": {"fieldRef": {"fieldPath": "status.hostIP"}}}]])
def test_certificate_has_no_ip_address(workspace: Any, variables: list[Any]) -> None:
    words = arguments(workspace, NODE_PORTS | CERT_MANAGER | {f"{PRAVEGA} segmentStoreContainerEnv": variables})
    assert [(one["code"], one["path"]) for one in errors(workspace, *words)] == [("PVG1314", "spec.externalAccess")]


def test_remaining_services_select_no_pod(workspace: Any) -> None:
    exposed = BALANCERS | {"zk spec externalAccess": "LoadBalancer", "pv spec trustedNetwork": True, "zk spec trustedNetwork": True}
    before, after = (workspace.json("render", *arguments(workspace, settings)) for settings in (exposed, {}))
    selectors = [one["spec"]["selector"] for one in before if one["kind"] == "Service" and one["spec"].get("type") == "LoadBalancer"]
    assert len(selectors) == 7
    for selector in selectors:
        assert any(selector.items() <= labels.items() for labels in pod_labels(before))
        assert not any(selector.items() <= labels.items() for labels in pod_labels(after))


def test_pods_get_the_label_before_the_services_select_it(workspace: Any) -> None:
    """The previous manifests lack the label, like those of 0.2.0."""
    file = workspace.deployment("cluster.yaml", BALANCERS | {"pv spec trustedNetwork": True})
    old = workspace.write("old.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": json.loads(
        json.dumps(workspace.json("render", file)).replace(f', "{LABEL}": "enabled"', "").replace(f'"{LABEL}": "enabled", ', ""))}))
    steps = re.findall(r"(?m)^  (Update Service/\S+|Wait for .*(?:StatefulSet|Deployment)/\S+)", workspace.run("plan", "--old", old, file).stdout)
    assert [step.split()[0] for step in steps] == ["Wait", "Update", "Update", "Update", "Wait", "Update"], steps
    hints = " ".join(one["hint"] for one in errors(workspace, "--old", old, file))
    for component in ("pravega-segmentstore", "pravega-controller"):
        assert f"`kubectl -n streams label pods -l app=pravega-cluster,component={component},pravega_cluster=pv {LABEL}=enabled`" in hints


def test_stop_deletes_only_workloads(workspace: Any) -> None:
    file = workspace.deployment("cluster.yaml", BALANCERS | SECURE | {"config spec monitoring rules": True})
    assert set(re.findall(r"(?m)^  Delete (\w+)/", workspace.run("teardown", "--workloads-only", file).stdout)) == {"StatefulSet", "Deployment"}
    assert {"Service", "PrometheusRule"} <= set(re.findall(r"(?m)^  Delete (\w+)/", workspace.run("teardown", file).stdout))
    assert workspace.run("teardown", "--workloads-only", "--delete-data", file).returncode == 2

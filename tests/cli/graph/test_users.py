"""The input rules for users and for references to objects, and the pods that users result in."""
from __future__ import annotations

import json
from typing import Any

import pytest
from features import PRAVEGA, S3, TLS

SERVERS = {"name": "servers", "passwordSecret": "servers", "admin": True}
SCOPES = {"pv spec scopes": [{"name": "fraud"}, {"name": "orders", "streams": [{"name": "events"}]}]}
CLIENT_SIDE_APPLY_BYTES, ARGUMENT_BYTES = 256 << 10, 128 << 10


def with_users(*users: Any) -> dict[str, Any]:
    return {"pv spec authentication": {"enabled": True, "controllerTokenSecret": "servers", "segmentStoreTokenSecret": "servers",
                                       "serverUser": "servers", "users": [SERVERS, *users]}}


def team(**fields: Any) -> dict[str, Any]:
    return {"name": "team", "passwordSecret": "team", **fields}


def findings(workspace: Any, settings: dict[str, Any], *codes: str) -> list[tuple[str, str]]:
    return [(one["code"], one["path"]) for one in workspace.diagnostics(workspace.deployment("a.yaml", settings)) if one["code"] in codes]


def pod_templates(workspace: Any, settings: dict[str, Any]) -> dict[str, Any]:
    objects = workspace.json("render", workspace.deployment("a.yaml", settings))
    return {one["metadata"]["name"]: one["spec"]["template"] for one in objects if one["kind"] in ("Deployment", "StatefulSet")}


@pytest.mark.parametrize(("grant", "code"), [
    ("orders", None), ("orders/events", None), ("orders/a-table", None), ("prices/events", None),
    ("fruad", "PVG1331"), ("Orders/events", "PVG1331"), ("orders/evnets", "PVG1331"),
    ("orders/", "PVG1107"), ("/events", "PVG1107"), ("a/b/c", "PVG1107"), ("orders/*", "PVG1107"), ("a,admin", "PVG1107"), ("", "PVG1107")])
def test_grants(workspace: Any, grant: str, code: str | None) -> None:
    found = findings(workspace, with_users(team(read=[grant], write=[grant])) | SCOPES, "PVG1107", "PVG1331")
    assert found == [(code, f"spec.authentication.users[1].{field}[0]") for field in ("read", "write") if code]


@pytest.mark.parametrize(("key", "is_shared"), [(None, True), ("password", True), ("password.previous", True), ("team", False)])
def test_shared_password(workspace: Any, key: str | None, is_shared: bool) -> None:
    found = findings(workspace, with_users(team(passwordSecret="servers", passwordKey=key)), "PVG1330")
    assert found == [("PVG1330", "spec.authentication.users[1].passwordSecret")] * is_shared


def references(name: str) -> dict[str, dict[str, Any]]:
    return {"spec.authentication.users[1].passwordSecret": with_users(team(passwordSecret=name)),
            "spec.certManager.issuerRef.name": TLS | {"config spec certManager": {"issuerRef": {"name": name}, "keyStorePassword": {"secretName": "a"}}},
            "spec.certManager.keyStorePassword.secretName": TLS | {"config spec certManager": {"issuerRef": {"name": "a"}, "keyStorePassword": {"secretName": name}}},
            "spec.tls.secretName": {"zk spec tls secretName": name},
            "spec.pravega.longtermStorage.gcp.credentialsSecret": {f"{PRAVEGA} longtermStorage gcp": {"bucket": "events", "credentialsSecret": name}}}


@pytest.mark.parametrize("name", ["", " ", "team "])
@pytest.mark.parametrize("path", references(""))
def test_unusable_reference(workspace: Any, path: str, name: str) -> None:
    assert findings(workspace, references(name)[path], "PVG1107") == [("PVG1107", path)]


def test_optional_reference_can_be_empty_but_has_no_whitespace(workspace: Any) -> None:
    for name, count in (("", 0), ("s3\n", 1)):
        assert len(findings(workspace, {f"{PRAVEGA} longtermStorage s3": S3 | {"credentialsSecret": name}}, "PVG1107")) == count


def test_empty_reference_is_valid_as_the_old_input(workspace: Any) -> None:
    old, new = (workspace.deployment(f"{name}.yaml", with_users(team(passwordSecret=secret))) for name, secret in (("old", ""), ("new", "team")))
    assert workspace.json("plan", "--old", old, new)["stages"]


def test_only_another_grant_restarts_the_controllers(workspace: Any) -> None:
    first, reordered, changed = (pod_templates(workspace, with_users(team(read=scopes))) for scopes in (["a", "b"], ["b", "a"], ["a"]))
    assert first == reordered
    assert [name for name in first if first[name] != changed[name]] == ["pv-pravega-controller"]


def test_large_inputs_fit_the_limits(workspace: Any) -> None:
    teams = [{"name": name, "passwordSecret": f"{name}-password", "write": [name]} for name in map("application-team-{:05}".format, range(1000))]
    auditor = team(read=[f"a-scope-with-a-rather-long-name-eu-west-{number:04}" for number in range(1100)])
    for one in workspace.json("render", workspace.deployment("a.yaml", with_users(*teams, auditor))):
        assert len(json.dumps(one, separators=(",", ":"))) < CLIENT_SIDE_APPLY_BYTES, one["metadata"]["name"]
        pod = one.get("spec", {}).get("template", {}).get("spec", {})
        for container in pod.get("initContainers", []) + pod.get("containers", []):
            assert len(json.dumps(container)) < ARGUMENT_BYTES


def test_controllers_keep_the_guaranteed_qos_class(workspace: Any) -> None:
    resources = {bound: {"cpu": "1", "memory": "2Gi"} for bound in ("requests", "limits")}
    pod = pod_templates(workspace, with_users(team()) | {f"{PRAVEGA} controllerResources": resources})["pv-pravega-controller"]["spec"]
    assert [container["resources"] for container in pod["initContainers"] + pod["containers"]] == [resources] * 2

"""Without an issuer, each custom resource gets a CA that outlasts renewals, pruning and a teardown."""
from __future__ import annotations

import json
from typing import Any

import pytest
from features import TLS, ZOOKEEPER_TLS

ISSUER = "config spec certManager issuerRef"
GENERATED = TLS | ZOOKEEPER_TLS | {"config spec certManager": {"keyStorePassword": {"secretName": "my-pw"}}}
OWN_ISSUER = GENERATED | {ISSUER: {"name": "pravega-ca"}}
CA = "pv-pravega-generated-ca"


def cert_manager_objects(workspace: Any, settings: dict[str, Any], *flags: str) -> dict[tuple[str, str], Any]:
    found = workspace.json("render", *flags, workspace.deployment("new.yaml", settings))
    return {(one["kind"], one["metadata"]["name"]): one for one in found if one["apiVersion"] == "cert-manager.io/v1"}


def live(workspace: Any, settings: dict[str, Any], without: str = "") -> str:
    items = [one for one in workspace.json("render", workspace.deployment("old.yaml", settings)) if one["kind"] != without]
    return str(workspace.write("live.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": items})))


def steps(plan: Any) -> str:
    return "\n".join(action["what"] for stage in plan["stages"] for action in stage["actions"])


def test_every_chain_ends_in_its_own_namespace(workspace: Any) -> None:
    objects = cert_manager_objects(workspace, GENERATED | {"zk metadata namespace": "coordination"})
    for leaf in ("my-controller-tls", "my-store-tls", "my-zookeeper-tls"):
        issuer = objects["Issuer", objects["Certificate", leaf]["spec"]["issuerRef"]["name"]]
        ca = objects["Certificate", issuer["spec"]["ca"]["secretName"]]
        signer = objects["Issuer", ca["spec"]["issuerRef"]["name"]]
        assert signer["spec"] == {"selfSigned": {}}
        assert (ca["spec"]["isCA"], ca["spec"]["privateKey"]["rotationPolicy"], ca["spec"]["secretName"]) == (True, "Never", ca["metadata"]["name"])
        assert len({one["metadata"]["namespace"] for one in (objects["Certificate", leaf], issuer, ca, signer)}) == 1
    assert objects["Certificate", "my-controller-tls"]["spec"]["issuerRef"] == objects["Certificate", "my-store-tls"]["spec"]["issuerRef"]
    assert set(cert_manager_objects(workspace, OWN_ISSUER)) == {("Certificate", f"my-{name}-tls") for name in ("controller", "store", "zookeeper")}


def test_argocd_waits_for_the_ca_and_never_prunes_it(workspace: Any) -> None:
    annotations = {key: one["metadata"]["annotations"] for key, one in cert_manager_objects(workspace, GENERATED, "--for=argocd").items()}
    order = ("Issuer", f"{CA}-self-signed"), ("Certificate", CA), ("Issuer", CA), ("Certificate", "my-store-tls")
    assert [annotations[key]["argocd.argoproj.io/sync-wave"] for key in order] == ["0", "0", "1", "1"]
    for key in order[:3]:
        assert annotations[key]["argocd.argoproj.io/sync-options"] == "Prune=false,Delete=false,SkipDryRunOnMissingResource=true"
        assert (annotations[key]["kustomize.toolkit.fluxcd.io/prune"], annotations[key]["helm.sh/resource-policy"]) == ("disabled", "keep")


def test_only_the_ca_has_no_owner(workspace: Any) -> None:
    owner = {"apiVersion": "example.com/v1", "kind": "App", "name": "app", "uid": "0b0e8c3e-6f0b-4a52-9d5e-111111111111"}
    objects = cert_manager_objects(workspace, GENERATED | {"config spec owner": owner})
    assert {key for key, one in objects.items() if "ownerReferences" not in one["metadata"]} == {
        ("Certificate", CA), ("Certificate", "zk-zookeeper-generated-ca")}


def test_teardown_keeps_the_ca(workspace: Any) -> None:
    file = workspace.deployment("new.yaml", GENERATED)
    kept, deleted = steps(workspace.json("teardown", file)), steps(workspace.json("teardown", "--delete-data", file))
    assert (f"Issuer/{CA}" in kept, f"Certificate/{CA}" in kept) == (True, False)
    assert (f"Certificate/{CA}" in deleted, f"Secret/{CA}" in deleted) == (True, False)


RENAMED = {"pv spec tls static": {"controllerSecret": "my-a", "segmentStoreSecret": "my-b"}, "zk spec tls secretName": "my-c"}


@pytest.mark.parametrize(("old", "new"), [(OWN_ISSUER, GENERATED), (GENERATED, OWN_ISSUER), (OWN_ISSUER, GENERATED | RENAMED),
                                          (TLS | ZOOKEEPER_TLS, GENERATED)], ids=["removed", "added", "new Secrets", "own certificates"])
def test_another_ca_needs_an_acceptance(workspace: Any, old: dict[str, Any], new: dict[str, Any]) -> None:
    state, file = live(workspace, old), workspace.deployment("new.yaml", new)
    flags = ["--accept=PVG1939=PravegaCluster/pv", "--accept=PVG1939=ZookeeperCluster/zk"]
    assert ("error", "PVG1939") in workspace.codes("--old=old.yaml", file)
    for side in ("--old=old.yaml", f"--live={state}"):
        assert sorted(f"--accept={one['code']}={one['object']}" for one in workspace.json("plan", side, file)["blockers"]) == flags
        plan = workspace.json("plan", side, *flags, file)
        assert (plan["blockers"], bool(plan["stages"])) == ([], True)


def test_changes_that_keep_the_ca_need_none(workspace: Any) -> None:
    for old, without, new in (({}, "", GENERATED), (GENERATED, "Certificate", GENERATED), (OWN_ISSUER, "", GENERATED | {ISSUER: {"name": "other"}})):
        plan = workspace.json("plan", f"--live={live(workspace, old, without)}", workspace.deployment("new.yaml", new))
        assert "PVG1939" not in [one["code"] for one in plan["blockers"]]


def test_plan_deletes_only_an_unused_issuer(workspace: Any) -> None:
    state = live(workspace, GENERATED | {"zk spec tls": None})

    def steps_for(issuer: str, *flags: str) -> str:
        return steps(workspace.json("plan", f"--live={state}", *flags, workspace.deployment("new.yaml", GENERATED | {"zk spec tls": None, ISSUER: {"name": issuer}})))

    assert f"Delete Issuer/{CA}\n" in steps_for("other", "--accept=PVG1939=PravegaCluster/pv") + "\n"
    assert f"Delete Issuer/{CA}\n" not in steps_for(CA) + "\n"

"""Each pod reads only the keys of a Secret that it needs. Here, one Secret serves every purpose."""
from __future__ import annotations

from typing import Any

import pytest
from features import PRAVEGA, S3
from test_copied_pods import find_all, pods_of

SHARED = {"bk spec replicas": 5, "zk spec tls secretName": "all", f"{PRAVEGA} influxDBSecret secret": "all",
          "pv spec tls static": {"controllerSecret": "all", "segmentStoreSecret": "all"}, f"{PRAVEGA} longtermStorage s3": S3 | {"credentialsSecret": "all"},
          "pv spec authentication": {"enabled": True, "passwordAuthSecret": "all", "controllerTokenSecret": "all", "segmentStoreTokenSecret": "all"}}
CERT_MANAGER = {"config spec certManager": {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "all", "key": "password"}},
                "zk spec tls secretName": "zk-tls", "pv spec tls static": {"controllerSecret": "controller-tls", "segmentStoreSecret": "store-tls"}}
TRUST = {"truststore.jks", "password"}
LOGIN = {"pravega.client.auth.method", "pravega.client.auth.token", "segmentstoreauthdata.txt"}
STORAGE = {"ACCESS_KEY_ID", "SECRET_KEY"}
SERVER = TRUST | LOGIN | {"delegationToken.signingKey.basis", "username"}
EVERY_KEY = "every key"


def keys_of(pod: Any) -> set[str]:
    sources = [one["secret"] for one in find_all(pod["spec"].get("volumes"), "secret")]
    keys = {item["key"] for source in sources for item in source.get("items") or [{"key": EVERY_KEY}]}
    return keys | {one["secretKeyRef"]["key"] for one in find_all(pod, "secretKeyRef")} | {EVERY_KEY for _ in find_all(pod, "secretRef")}


@pytest.mark.parametrize("has_issuer", [False, True])
def test_keys_of_every_pod(workspace: Any, has_issuer: bool) -> None:
    authority = {"ca.crt" if has_issuer else "ca-cert"}

    def certificate(server: str) -> set[str]:
        return authority | ({"tls.crt", "tls.key", "keystore.jks"} if has_issuer else {f"{server}.{ending}" for ending in ("pem", "key.pem", "jks")})

    expected = {"zookeeper": TRUST | {"keystore.jks"}, "size": set(), "metadata": set(), "check": LOGIN, "admin": TRUST | LOGIN | STORAGE | authority,
                "pravega-controller": SERVER | certificate("controller01") | {"userdata.txt", "userdata.txt.previous", "controllerauthdata.txt"},
                "pravega-segmentstore": SERVER | certificate("segmentstore01") | STORAGE}
    pods = pods_of(workspace, workspace.deployment("a.yaml", SHARED | (CERT_MANAGER if has_issuer else {})), 5)
    # The other pods are the bookies, AutoRecovery and the Jobs that run BookKeeper's shell.
    assert {name: keys_of(pod) for name, pod in pods.items()} == {name: expected.get(name, TRUST) for name in pods}


def test_job_that_checks_the_quorum_has_no_keys(workspace: Any) -> None:
    file = workspace.deployment("a.yaml", SHARED)
    (job,) = (one for one in find_all(workspace.json("plan", "--old", file, "--replace=zk-1", file), "kind") if one["kind"] == "Job" and "spec" in one)
    assert keys_of(job["spec"]["template"]) == set()


def test_copies_lack_the_secret_of_a_sidecar(workspace: Any) -> None:
    sidecar = {"name": "logs", "image": "example/logs:1", "volumeMounts": [{"name": "logs-token", "mountPath": "/token"}]}
    template = {"spec": {"containers": [sidecar], "volumes": [{"name": "logs-token", "secret": {"secretName": "logs"}}]}}
    settings = {"bk spec replicas": 5, "bk spec podTemplate": template, f"{PRAVEGA} segmentStorePodTemplate": template}
    pods = pods_of(workspace, workspace.deployment("a.yaml", settings), 5)
    assert [keys_of(pods[name]) for name in ("admin", "drain", "decommission")] == [set()] * 3


def test_input_that_names_its_own_files_gets_every_key(workspace: Any) -> None:
    settings = SHARED | {f"{PRAVEGA} controllerjvmOptions": ["-Dcontroller.auth.userPasswordFile=/etc/auth-passwd-volume/password-file"]}
    volumes = pods_of(workspace, workspace.deployment("a.yaml", settings), 5)["pravega-controller"]["spec"]["volumes"]
    assert [one["name"] for one in volumes if "secret" in one and "items" not in one["secret"]] == ["auth-passwd-secret", "auth-passwd-required"]

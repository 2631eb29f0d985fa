"""The check for plain secrets sees qualified keys, and its hints never move a secret into a log."""
from __future__ import annotations

import json
import pathlib
import subprocess
from typing import Any

import pytest

INPUT = pathlib.Path(__file__).parents[3] / "golden/hardened/minimal/input.yaml"
SECRET = "Xk29-not-a-real-one"


def hints(pravegagen: pathlib.Path, path: str, value: Any) -> list[str]:
    done = subprocess.run([pravegagen, "validate", "-o", "json", f"--set={path}={json.dumps(value)}", INPUT], capture_output=True, text=True, check=False)
    return [one["hint"] for one in json.loads(done.stdout)["diagnostics"] if one["code"] == "PVG1532"]


@pytest.mark.parametrize(("key", "value", "count"), [
    ("example.com/password", SECRET, 1), ("example.com/api-key", SECRET, 1), ("example.com/token", SECRET, 1),
    ("checksum/password", "0123456789abcdef" * 4, 0), ("vault.hashicorp.com/agent-inject-secret-password", "db/creds", 0),
    ("nginx.ingress.kubernetes.io/auth-secret", "basic-auth", 0), ("example.com/password-file", "users", 0)])
def test_qualified_annotation(pravegagen: pathlib.Path, key: str, value: str, count: int) -> None:
    assert len(hints(pravegagen, "PravegaCluster.spec.pravega.controllerPodAnnotations", {key: value})) == count


@pytest.mark.parametrize(("path", "value"), [
    ("BookkeeperCluster.spec.options", {"httpServerKeyStorePassword": SECRET}),
    ("BookkeeperCluster.spec.podTemplate.spec.containers", [{"name": "bookie", "env": [{"name": "BK_httpServerKeyStorePassword", "value": SECRET}]}]),
    ("PravegaCluster.spec.pravega.segmentStoreContainerEnv", [{"name": "EXTENDEDS3_CONFIGURI", "value": f"http://ecs?secretKey={SECRET}"}])])
def test_no_hint_names_a_logged_variable(pravegagen: pathlib.Path, path: str, value: Any) -> None:
    (hint,) = hints(pravegagen, path, value)
    assert "secretKeyRef" not in hint

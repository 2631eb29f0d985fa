"""The output holds up against the behavior of Kubernetes, curl and the AWS SDK. Servers and proxies are stand-ins on the loopback interface."""
from __future__ import annotations

import contextlib
import http.server
import os
import re
import subprocess
import threading
from collections.abc import Iterator
from typing import Any

import pytest
from features import BASE, FEATURES, PRAVEGA, S3, USERS, options
from test_copied_pods import find_all

ROLE = {"bucket": "events", "region": "eu-west-1", "role": "arn:aws:iam::111122223333:role/bucket"}
EXPOSED = BASE | FEATURES["load-balancers"]


@pytest.mark.parametrize(("pravega", "bookkeeper"), [(2, 2), (27, 33), (28, 34), (29, 43), (30, 44), (30, 45)])
def test_alerts_select_the_pods_of_deployments(workspace: Any, pravega: int, bookkeeper: int) -> None:
    objects = workspace.json("render", workspace.deployment("a.yaml", {
        "pv metadata name": "p" * pravega, "bk metadata name": "b" * bookkeeper, "bk spec metrics": {}, f"{PRAVEGA} metrics": {},
        "config spec monitoring": {"podMonitor": True, "rules": True}}))
    patterns = {pattern for rule in find_all(objects, "expr") for pattern in re.findall(r'pod=~"([^"]+)"', rule["expr"])}
    stateful = [one["metadata"]["name"] + "-10" for one in objects if one["kind"] == "StatefulSet"]
    first, second = (one["metadata"]["name"] for one in objects if one["kind"] == "Deployment")
    for name in (first, second):
        pods = [f"{name}-{'6d4b75cb6d'[:length]}-"[:58] + "x7k2p" for length in (1, 8, 9, 10)]  # See names.SimpleNameGenerator in Kubernetes.
        (pattern,) = (one for one in patterns if any(re.fullmatch(one, pod) for pod in pods))
        assert [pod for pod in pods + stateful if re.fullmatch(pattern, pod)] == pods


@pytest.mark.parametrize(("written", "rendered"), [
    ("10.20.30.40/16", "10.20.0.0/16"), ("10.0.0.0/08", "10.0.0.0/8"), ("::ffff:10.0.0.0/104", "10.0.0.0/8"), ("::ffff:a01:203/112", "10.1.0.0/16"),
    ("2001:db8::1/64", "2001:db8::/64"), ("1.2.3.4/0", "0.0.0.0/0"), ("2001:DB8::/64", "2001:DB8::/64"), ("10.1.2.3/32", "10.1.2.3/32")])
@pytest.mark.parametrize("field", ["config spec networkPolicy clients", "config spec networkPolicy metrics", "zk spec networkPolicyPeers",
                                   "config spec networkPolicy apiServer", "pv spec externalAccess loadBalancerSourceRanges"])
def test_ranges_are_rendered_as_networks(workspace: Any, field: str, written: str, rendered: str) -> None:
    def deployment(cidr: str) -> Any:
        item = cidr if field.endswith(("apiServer", "Ranges")) else {"ipBlock": {"cidr": cidr}}
        return workspace.deployment("a.yaml", EXPOSED | {field: [item]})

    hints = [one["hint"] for one in workspace.diagnostics(deployment(written)) if one["code"] == "PVG1319"]
    assert hints == ([] if written == rendered else [f"use {rendered} if you mean that range"])
    objects = workspace.json("render", "a.yaml")
    assert f"'{rendered}'" in str(objects)
    assert objects == workspace.json("render", deployment(rendered))


def test_excluded_range_is_rendered_as_a_network(workspace: Any) -> None:
    block = {"cidr": "10.0.0.0/8", "except": ["::ffff:10.1.2.3/112"]}
    objects = workspace.json("render", workspace.deployment("a.yaml", BASE | {"config spec networkPolicy clients": [{"ipBlock": block}]}))
    assert {tuple(one["except"]) for one in find_all(objects, "except")} == {("10.1.0.0/16",)}


@pytest.mark.parametrize(("settings", "overlay", "hint"), [
    ({}, "{bookie+: {networkPolicy+: {spec+: {ingress+: [{from: [{ipBlock: {cidr: '10.1.2.3/16'}}]}]}}}}", "use 10.1.0.0/16"),
    ({}, "{controller+: {service+: {spec+: {externalIPs: ['::ffff:10.1.2.3']}}}}", "use 10.1.2.3"),
    ({f"{PRAVEGA} controllerSvcAnnotations": {"service.beta.kubernetes.io/load-balancer-source-ranges": "10.0.0.0/8, 192.0.2.1/24"}}, "{}", "use 192.0.2.0/24"),
    ({"bk spec podTemplate spec hostAliases": [{"ip": "010.1.2.3", "hostnames": ["a"]}, {"ip": "::1", "hostnames": ["b"]}]}, "{}", "without leading zeros"),
    ({"zk spec podTemplate spec dnsConfig nameservers": ["10.0.0.10", "::ffff:10.1.2.3"]}, "{}", "use 10.1.2.3")])
def test_addresses_that_pass_through_are_reported(workspace: Any, settings: dict[str, Any], overlay: str, hint: str) -> None:
    found = workspace.diagnostics("--overlay", workspace.write("a.jsonnet", overlay), workspace.deployment("a.yaml", EXPOSED | settings))
    assert [one["hint"].endswith(hint) for one in found if one["code"] == "PVG1319"] == [True]


@pytest.mark.parametrize(("settings", "is_blocked"), [
    ({}, True),
    ({f"{PRAVEGA} longtermStorage s3 role": None, f"{PRAVEGA} longtermStorage s3": S3,
      **options({"s3.connect.config.assumeRole.enable": "true", "s3.connect.config.role": ROLE["role"]})}, False),
    ({f"{PRAVEGA} longtermStorage s3 endpoint": "https://objects.example.com"}, True),
    ({f"{PRAVEGA} segmentStoreServiceAccountAnnotations": {"team": "data"}}, True),
    ({f"{PRAVEGA} segmentStoreServiceAccountAnnotations": {"eks.amazonaws.com/role-arn": ROLE["role"]}}, False),
    ({f"{PRAVEGA} segmentStoreServiceAccountName": "my-account"}, False),
    ({f"{PRAVEGA} segmentStoreContainerEnv": [{"name": "AWS_WEB_IDENTITY_TOKEN_FILE", "value": "/token"}]}, False),
    ({f"{PRAVEGA} longtermStorage s3 credentialsSecret": "my-s3"}, False),
    ({"config spec networkPolicy": {"enabled": False}}, False)])
def test_policy_that_blocks_the_credentials_of_the_node(workspace: Any, settings: dict[str, Any], is_blocked: bool) -> None:
    file = workspace.deployment("a.yaml", BASE | {f"{PRAVEGA} longtermStorage s3": ROLE} | settings)
    assert workspace.codes(file) == ({("warning", "PVG1815")} if is_blocked else set())
    assert not any(one["cidr"].startswith("169.254.") for one in find_all(workspace.json("render", file), "cidr"))


@contextlib.contextmanager
def stand_in(requests: list[str]) -> Iterator[int]:
    """Answers like a healthy Pravega server, and yields its port."""
    class Handler(http.server.BaseHTTPRequestHandler):
        def answer(self) -> None:
            requests.append(self.path)
            self.rfile.read(int(self.headers.get("Content-Length", 0)))
            self.send_response({"POST": 201, "DELETE": 204}.get(self.command, 200))
            self.end_headers()
            self.wfile.write(b"true")

        do_GET = do_POST = do_PUT = do_DELETE = answer

    with http.server.HTTPServer(("127.0.0.1", 0), Handler) as server:
        threading.Thread(target=server.serve_forever, daemon=True).start()
        try:
            yield server.server_port
        finally:
            server.shutdown()


@pytest.mark.parametrize("settings", [{}, USERS | FEATURES["plugins"]], ids=["plain", "plugin"])
@pytest.mark.parametrize("variable", ["http_proxy", "ALL_PROXY"])
def test_probes_and_the_stream_check_bypass_the_proxy(workspace: Any, settings: dict[str, Any], variable: str) -> None:
    file = workspace.deployment("a.yaml", settings)
    probes = [one["exec"]["command"] for one in find_all(workspace.json("render", file), "exec") if "curl" in str(one["exec"])]
    (check,) = find_all(workspace.json("status", "--check-job", file), "command")
    assert len(probes) >= 3
    direct: list[str] = []
    proxied: list[str] = []
    with stand_in(direct) as port, stand_in(proxied) as proxy:
        env = {"PATH": os.environ["PATH"], variable: f"http://127.0.0.1:{proxy}", "CONTROLLER": f"http://127.0.0.1:{port}", "HAS_PLUGIN": "true"}
        for command in [*probes, check["command"]]:
            direct.clear()
            subprocess.run([re.sub(r"localhost:\d+", f"127.0.0.1:{port}", word) for word in command], env=env, check=True, timeout=60)
            assert (bool(direct), proxied) == (True, []), command

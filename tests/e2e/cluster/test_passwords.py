"""Changes the Secrets of a real controller and a real segment store, which run as plain processes."""
from __future__ import annotations

import base64
import contextlib
import hashlib
import os
import pathlib
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest
from harness.plain_pravega import WORKLOADS, Pravega, render
from released_build import released_build

RELEASE_WITH_INIT_CONTAINER = "23aefe45"
SIGNING_KEY = {"delegationToken.signingKey.basis": "a-signing-key"}
TOKEN = "pravega.client.auth.token"
OPTIONS = {"autoScale.cooldown.time.seconds": "1", "autoScale.mute.time.seconds": "1", "controller.watermarking.frequency.seconds": "1",
           "log.level": "INFO"}
FILE_ONLY = {"enabled": True, "controllerTokenSecret": "servers", "segmentStoreTokenSecret": "servers", "passwordAuthSecret": "file"}
WITH_USERS = FILE_ONLY | {"serverUser": "servers", "users": [{"name": "servers", "passwordSecret": "servers", "admin": True},
                                                            {"name": "team", "passwordSecret": "team", "admin": True},
                                                            {"name": "limited", "passwordSecret": "limited", "read": ["other"]}]}


def basic(user: str, password: str) -> str:
    return base64.b64encode(f"{user}:{password}".encode()).decode()


def password_line(user: str, password: str) -> str:
    salt = os.urandom(32)
    hashed = f"5000:{salt.hex()}:{hashlib.pbkdf2_hmac('sha256', password.encode(), salt, 5000, 64).hex()}"
    return f"{user}:{hashed.encode().hex()}:prn::*,READ_UPDATE\n"


class Site:
    """Every password starts with `pw-`, so a search for that text finds one in a log."""

    def __init__(self, servers: Pravega, version: str) -> None:
        self.servers, self.version = servers, version
        self.pods: dict[str, Any] = {}

    def start(self, objects: list[Any]) -> None:
        for server, kind in WORKLOADS.items():
            (self.pods[server],) = (one["spec"]["template"]["spec"] for one in objects if one["kind"] == kind)
            self.servers.replace(server, objects, [])
        self.servers.await_ready()

    def store(self, name: str, keys: dict[str, str]) -> None:
        """Replaces a Secret, and updates its files in the servers' volumes."""
        self.servers.secrets[name] = keys
        for server, pod in self.pods.items():
            volumes = {volume["name"]: volume.get("projected", {}).get("sources", [volume]) for volume in pod["volumes"]}
            for mount in pod["containers"][0]["volumeMounts"]:
                sources = (source["secret"] for source in volumes[mount["name"]] if "secret" in source)
                for item in (item for source in sources if source.get("secretName", source.get("name")) == name for item in source["items"]):
                    file = self.servers.directory / f"{server}{mount['mountPath']}" / item["path"]
                    file.parent.mkdir(exist_ok=True)
                    if item["key"] in keys:
                        (file.parent / "..new").write_bytes(keys[item["key"]].encode(errors="surrogateescape"))
                        (file.parent / "..new").replace(file)
                    else:
                        file.unlink(missing_ok=True)

    def http_status(self, token: str) -> int:
        command = ["curl", "-s", "--noproxy", "*", "-m", "30", "-o", "/dev/null", "-w", "%{http_code}", "-H", f"Authorization: Basic {token}",
                   "http://localhost:10080/v1/scopes/_system"]
        return int(subprocess.check_output([*self.servers.inside, *command]))

    def accepted(self, user: str) -> set[str]:
        statuses = {password: self.http_status(basic(user, password)) for password in ("pw-1", "pw-2", "pw-3 :ü🔑", "", "\ufffd")}
        assert set(statuses.values()) <= {200, 401}, statuses
        return {password for password, status in statuses.items() if status == 200}

    def client(self, user: str, password: str, *steps: str) -> None:
        """For the step `watermark`, the controller logs in as the servers' user. For `scale`, the segment store does."""
        store = self.servers.store
        variables = {"CONTROLLER_URI": "tcp://localhost:9090", "CLIENT_USER": user, "CLIENT_PASSWORD": password}
        java = [*self.servers.java(), "-Dorg.slf4j.simpleLogger.defaultLogLevel=error", "-cp", f"{store.classes}/client:{store.classpath('client')}"]
        subprocess.run([*self.servers.inside, *java, "Client", "400", *steps], env=os.environ | variables, cwd=self.servers.directory, check=True)

    def logs(self) -> str:
        return "".join((self.servers.directory / f"{server}.log").read_text() for server in WORKLOADS)


@pytest.fixture
def plain(request: pytest.FixtureRequest, tmp_path: pathlib.Path, pravegagen: pathlib.Path) -> Iterator[Site]:
    version = getattr(request, "param", "0.13.0")
    secrets = {"servers": SIGNING_KEY | {"password": "pw-1", "pravega.client.auth.method": "Basic", TOKEN: basic("filed", "pw-1")}, "team": {},
               "limited": {"password": "pw-1"}, "file": {"userdata.txt": password_line("filed", "pw-1") + password_line("team", "pw-1")}}
    with contextlib.ExitStack() as cleanup:
        site = Site(Pravega(tmp_path, pravegagen, cleanup, "pravega" if version == "0.13.0" else f"pravega-{version[:4]}", secrets), version)
        yield site
        assert [line for line in site.logs().splitlines() if "pw-" in line or basic("servers", "pw-")[:12] in line] == []
        assert "auth handler" not in site.logs()


@pytest.mark.parametrize("plain", ["0.13.0", "0.10.0"], indirect=True)
def test_servers_follow_the_passwords(plain: Site, pravegagen: pathlib.Path) -> None:
    """The password file also has the user `team`, which never takes effect."""
    plain.start(render(pravegagen, plain.version, WITH_USERS, OPTIONS))
    steps: list[tuple[dict[str, str], set[str]]] = [
        ({}, set()), ({"password": "pw-1\r\n"}, {"pw-1"}), ({"password": "pw-2", "password.previous": "pw-1"}, {"pw-1", "pw-2"}),
        ({"password": "pw-3 :ü🔑", "password.previous": "\n"}, {"pw-3 :ü🔑"}), ({"password.previous": "pw-1"}, set()),
        ({"password": "\n"}, set()), ({"password": "\udcff"}, set()), ({"password": "pw-2"}, {"pw-2"})]
    for keys, expected in steps:
        plain.store("team", keys)
        assert plain.accepted("team") == expected, keys
    assert plain.http_status(basic("limited", "pw-1")) == 403
    assert {plain.http_status(token) for token in ("pw-!", base64.b64encode(b"pw-1").decode(), basic("pw-1", "pw-1"), basic(".old/team", "pw-1"))} == {401}
    plain.store("servers", SIGNING_KEY | {"password": "pw-3 :ü🔑\n"})
    assert plain.accepted("servers") == {"pw-3 :ü🔑"}
    plain.client("team", "pw-2", "create", "watermark", "scale")


def test_servers_follow_the_password_file(plain: Site, pravegagen: pathlib.Path) -> None:
    plain.start(render(pravegagen, plain.version, FILE_ONLY, OPTIONS))
    assert plain.accepted("filed") == {"pw-1"}
    first, second = password_line("filed", "pw-1"), password_line("filed", "pw-2")
    steps: list[tuple[dict[str, str], set[str]]] = [
        ({"userdata.txt": second, "userdata.txt.previous": first}, {"pw-1", "pw-2"}), ({"userdata.txt": "", "userdata.txt.previous": first}, set()),
        ({"userdata.txt": first}, {"pw-1"}), ({}, set()), ({"userdata.txt": second}, {"pw-2"})]
    for keys, expected in steps:
        plain.store("file", keys)
        assert plain.accepted("filed") == expected, keys
    plain.store("servers", SIGNING_KEY | {TOKEN: basic("filed", "pw-2") + "\n"})
    plain.client("filed", "pw-2", "create", "watermark")


def test_pods_of_an_earlier_template_start_with_the_new_config_maps(plain: Site, pravegagen: pathlib.Path) -> None:
    """An update is in this state until it reaches the controllers."""
    released = released_build(RELEASE_WITH_INIT_CONTAINER) / "cmd/pravegagen/pravegagen"
    old, new = (render(program, plain.version, WITH_USERS, OPTIONS) for program in (released, pravegagen))
    plain.start([one for one in old if one["kind"] != "ConfigMap"] + [one for one in new if one["kind"] == "ConfigMap"])
    assert {user: plain.accepted(user) for user in ("servers", "filed", "team")} == {"servers": {"pw-1"}, "filed": {"pw-1"}, "team": set()}
    plain.client("servers", "pw-1", "create", "watermark")

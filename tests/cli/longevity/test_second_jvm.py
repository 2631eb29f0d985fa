"""ZooKeeper's probe and stop hook start a client beside the server. That JVM must not load the server's agents or open its ports."""
from __future__ import annotations

import os
import pathlib
import re
import shutil
import socket
import subprocess

import pytest
from deployment import ZK, render

PRAVEGA_IMAGE = {f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"}}
VARIABLES = ["JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS", "JVMFLAGS"]


def properties_of_client(root: pathlib.Path, settings: dict[str, object], script: str, variables: dict[str, str]) -> subprocess.CompletedProcess[str]:
    """Runs a real JVM from a script that reads env.sh first, as the rendered scripts and those of pravega/zookeeper do."""
    data = render(settings)["ConfigMap/zk-configmap"]["data"]
    assert ". /conf/env.sh" in data.get(script, ". /conf/env.sh")
    (root / "env.sh").write_text(re.sub(r"(?<![\w$])/(?=(data|conf)\b)", f"{root}/", data["env.sh"]))
    (root / script).write_text("set -e\n. ./env.sh\njava $JVMFLAGS -XshowSettings:properties -version\n")
    return subprocess.run(["bash", root / script], cwd=root, env=os.environ | variables, capture_output=True, text=True, check=False)


@pytest.mark.skipif(not shutil.which("java"), reason="needs a Java runtime")
@pytest.mark.parametrize(("settings", "script", "variable"), [
    *(({}, "ready.sh", variable) for variable in VARIABLES), ({}, "pre-stop.sh", "JAVA_TOOL_OPTIONS"),
    (PRAVEGA_IMAGE, "pre-stop.sh", "JAVA_TOOL_OPTIONS"), (PRAVEGA_IMAGE, "zookeeperReady.sh", "JAVA_TOOL_OPTIONS")])
def test_client_starts_although_the_port_is_in_use(tmp_path: pathlib.Path, settings: dict[str, object], script: str, variable: str) -> None:
    with socket.create_server(("127.0.0.1", 0)) as listener:
        port = listener.getsockname()[1]
        options = (f"-Dzookeeper.client.secure=true -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:{port} "
                   f"-Dcom.sun.management.jmxremote.port={port}" + ("" if variable == "JVMFLAGS" else ' -Dnote="a -b"'))
        done = properties_of_client(tmp_path, settings, script, {variable: options})
        assert done.returncode == 0, done.stderr
        assert "zookeeper.client.secure = true" in done.stderr
        assert variable == "JVMFLAGS" or "note = a -b" in done.stderr


@pytest.mark.skipif(not shutil.which("java"), reason="needs a Java runtime")
def test_server_keeps_its_options(tmp_path: pathlib.Path) -> None:
    done = properties_of_client(tmp_path, {}, "zookeeperStart.sh", {"JAVA_TOOL_OPTIONS": "-javaagent:/missing.jar"})
    assert "/missing.jar" in done.stderr

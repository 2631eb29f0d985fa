"""One value of --accept acknowledges one cluster."""
from __future__ import annotations

import json
import re
from typing import Any

import pytest
from features import PRAVEGA, as_text, resources

MOVED = {f"{PRAVEGA} longtermStorage hdfs": {"uri": "hdfs://namenode:8020", "replicationFactor": 3}}
EPHEMERAL = {"zk spec": {"replicas": 1, "storageType": "ephemeral"}}


def twins(workspace: Any, name: str, settings: dict[str, Any], root: str = "") -> str:
    """Writes the same deployment for the namespaces blue and green."""
    documents = []
    for namespace in ("blue", "green"):
        own = {f"{key} metadata namespace": namespace for key in ("zk", "bk", "pv")}
        found = resources(settings | own | ({f"{PRAVEGA} longtermStorage hdfs root": f"/{root}-{namespace}"} if root else {}))
        documents += [found[key] for key in ("zk", "bk", "pv")]
    return str(workspace.write(name, as_text(documents)))


def printed_values(result: Any) -> list[str]:
    return sorted(set(re.findall(r"--accept (PVG\d+=\S+)", result.stdout + result.stderr)))


def check_each_needs_its_value(workspace: Any, words: list[str], short: str) -> None:
    blue, green = (short.replace("/", f"/{namespace}/") for namespace in ("blue", "green"))
    assert printed_values(workspace.run(*words)) == [blue, green]
    assert printed_values(workspace.run(*words, f"--accept={blue}")) == [green]
    assert workspace.run(*words, f"--accept={blue}", f"--accept={green}").returncode == 0
    ambiguous = workspace.run(*words, f"--accept={short}")
    assert (ambiguous.returncode, ambiguous.stdout) == (3, "")
    assert f"{blue} or {green}" in ambiguous.stderr


@pytest.mark.parametrize("command", ["plan", "validate"])
def test_change_rule(workspace: Any, command: str) -> None:
    words = [command, "--old", twins(workspace, "old.yaml", MOVED, "old"), twins(workspace, "new.yaml", MOVED, "new")]
    check_each_needs_its_value(workspace, words, "PVG1907=PravegaCluster/pv")


@pytest.mark.parametrize("words", [["plan", "--old=all.yaml", "--restart=zookeeper"], ["teardown"]])
def test_stopped_pods(workspace: Any, words: list[str]) -> None:
    waiver = "--set=RenderConfig.spec.lint.waivers=[{check: PVG1528, reason: a test}]"
    check_each_needs_its_value(workspace, [*words, waiver, twins(workspace, "all.yaml", EPHEMERAL)], "PVG1915=StatefulSet/zk")


@pytest.mark.parametrize("value", ["old-name", "new-name", "streams/old-name"])
def test_rename_of_bookies_by_either_name(workspace: Any, value: str) -> None:
    old, new = (workspace.deployment(f"{name}.yaml", {"bk metadata name": name}) for name in ("old-name", "new-name"))
    workspace.write("live.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": workspace.json("render", old)}))
    for side in (f"--old={old}", "--live=live.json"):
        result = workspace.run("plan", side, f"--accept=PVG1906=BookkeeperCluster/{value}", new)
        assert (result.returncode, "does not match" in result.stderr) == (0, False), result.stdout + result.stderr

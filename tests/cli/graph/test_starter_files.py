"""The files of `init` are safe, say what they do, and work with the settings that the manual adds to them."""
from __future__ import annotations

import json
import pathlib
import re
from typing import Any

import pytest
import yaml

DOCS = pathlib.Path(__file__).parents[3] / "docs"


@pytest.mark.parametrize(("flags", "namespace"), [(["--size=production"], "default"), (["--size=production", "--namespace=streams"], "streams"),
                                                  (["--namespace=streams"], "streams"), ([], "")])
def test_commands_use_the_namespace_of_the_manifests(workspace: Any, flags: list[str], namespace: str) -> None:
    text = workspace.run("init", "--storage=s3", *flags).stdout
    objects = workspace.json("render", workspace.write("cluster.yaml", text.replace("example-streams", "mine")))
    assert {one["metadata"].get("namespace", "") for one in objects} == {namespace}
    assert set(re.findall(r"kubectl create secret generic \S+ (?:-n (\S+))?", text)) == {namespace}


@pytest.mark.parametrize(("zones", "copies"), [([], "3"), (["--zones=a,b,c"], "2"), (["--zones=a,b,c,d"], "3"), (["--zones=a,b,c,d,e"], "3")])
def test_production_has_three_copies_or_says_why_not(workspace: Any, zones: list[str], copies: str) -> None:
    text = workspace.run("init", "--size=production", *zones).stdout
    assert (f'ack.quorum.size: "{copies}"' in text, "two copies instead of three" in text) == (True, copies == "2")
    assert workspace.run("validate", "--strict", workspace.write("cluster.yaml", text)).returncode == 0
    if copies == "2":
        assert ("error", "PVG1707") in workspace.codes(workspace.write("three.yaml", text.replace('.size: "2"', '.size: "3"')))


def test_no_page_adds_a_second_render_config() -> None:
    assert [page.name for page in DOCS.glob("*.md") if re.search(r"pravegagen .*--config .* cluster\.yaml", page.read_text())] == []


@pytest.mark.parametrize(("page", "field"), [("concepts", "kubernetesVersion"), ("scaling", "autoscaling"), ("platforms", "jobs"), ("tls", "certManager")])
def test_settings_of_the_manual_fit_the_small_file(workspace: Any, page: str, field: str) -> None:
    blocks = re.findall(r"(?ms)^```yaml\n(.*?)^```$", (DOCS / f"{page}.md").read_text())
    block = next(one for one in blocks if "kind: RenderConfig" in one and f"  {field}:" in one)
    flags = [f"--set={one['kind']}.spec.{key}={json.dumps(value)}" for one in yaml.safe_load_all(block) for key, value in one["spec"].items()]
    result = workspace.run("validate", "-n", "streams", *flags, workspace.write("cluster.yaml", workspace.run("init", "--size=small").stdout))
    assert result.returncode == 0, result.stderr


@pytest.mark.parametrize(("image", "missing"), [
    ({}, ["repository", "tag"]), ({"pullPolicy": "Always"}, ["repository", "tag"]), ({"version": "3.9.6"}, ["repository", "tag"]),
    ({"tag": "3.9.6"}, ["repository"]), ({"repository": "zookeeper"}, ["tag"]), ({"repository": "example.com/zk", "tag": ""}, ["tag"]),
    ({"tag": "0.2.15"}, []), ({"repository": "pravega/zookeeper"}, [])])
def test_no_field_selects_the_old_zookeeper_by_accident(workspace: Any, image: dict[str, str], missing: list[str]) -> None:
    file = workspace.deployment("cluster.yaml", {"zk spec image": image})
    assert sorted(one["path"] for one in workspace.diagnostics(file) if one["code"] == "PVG1202") == [f"spec.image.{field}" for field in missing]
    assert workspace.run("teardown", file).returncode == 0
    assert not [one for one in workspace.diagnostics("--mode=operator", file) if one["code"] == "PVG1202"]


def test_running_cluster_keeps_its_implicit_image(workspace: Any) -> None:
    old = workspace.deployment("old.yaml", {"zk spec image": {"pullPolicy": "Always"}})
    new = workspace.deployment("new.yaml", {"zk spec image": {"pullPolicy": "Always", "repository": "pravega/zookeeper", "tag": "0.2.15"}})
    assert workspace.json("plan", "--old", old, new)["stages"] == []

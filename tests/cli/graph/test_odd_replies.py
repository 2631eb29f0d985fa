"""Replies of kubectl, live states and files that are damaged or unusual give a correct result or a correct error."""
from __future__ import annotations

import json
import os
import re
import subprocess
from typing import Any

import pytest
from features import USERS

EMPTY = '{"apiVersion": "v1", "kind": "List", "items": []}'
KUBECTL = """#!/bin/sh
case " $* " in
*' config view '*) echo '{"contexts": [{"name": "c", "context": {}}], "clusters": [{"cluster": {"server": "https://cluster.invalid"}}]}' ;;
*' version '*|*' current-context '*) ;;
*"$(cat pattern)"*) cat reply ;;
*' get sts,'*) cat live.json ;;
*' get '*) cat empty.json ;;
*) echo "$*" >>writes; exit 1 ;;
esac
"""


def live_text(workspace: Any) -> str:
    return json.dumps({"apiVersion": "v1", "kind": "List", "items": workspace.json("render", workspace.deployment("cluster.yaml", USERS))})


@pytest.fixture
def reply_with(workspace: Any, monkeypatch: pytest.MonkeyPatch) -> Any:
    """Returns a function that makes kubectl succeed with a text, for the calls that contain a pattern."""
    for name, text in (("kubectl", KUBECTL), ("live.json", live_text(workspace)), ("empty.json", EMPTY)):
        workspace.write(name, text)
    (workspace.directory / "kubectl").chmod(0o755)
    monkeypatch.setenv("PATH", f"{workspace.directory}:{os.environ['PATH']}")
    return lambda pattern, text: (workspace.write("pattern", pattern), workspace.write("reply", text))


@pytest.mark.parametrize("text", ["", "\n", EMPTY[:-1], '{"items": [{"a": "}]}', "Please log in"], ids=["empty", "blank", "cut", "cut string", "text"])
@pytest.mark.parametrize(("words", "pattern"), [("apply --yes", " get sts,"), ("teardown --apply --yes", " get sts,"), ("status", " get sts,"),
                                                ("diff --from-cluster", " get --raw "), ("plan --from-cluster", " get sts,")])
def test_lost_reply_is_a_failure_of_kubectl(workspace: Any, reply_with: Any, words: str, pattern: str, text: str) -> None:
    reply_with(pattern, text)
    result = workspace.run(*words.split(), "cluster.yaml")
    assert (result.returncode, result.stdout, "kubectl succeeded, but" in result.stderr) == (4, "", True), result.stderr
    assert not (workspace.directory / "writes").exists()


def test_lost_list_of_pods(workspace: Any, reply_with: Any) -> None:
    reply_with(" get pods -l ", "")
    assert workspace.run("plan", "--from-cluster", "cluster.yaml").returncode == 4


@pytest.mark.parametrize("exists", [True, False])
def test_empty_reply_for_named_objects_means_absent_only_if_kubectl_confirms_it(workspace: Any, reply_with: Any, exists: bool) -> None:
    reply_with(" --ignore-not-found ", "")
    if not exists:
        workspace.write("kubectl", KUBECTL.replace(" in\n", " in\n*' -o name '*) exit 1 ;;\n"))
    assert ("Secret my-key" in workspace.run("status", "cluster.yaml").stdout) != exists
    result = workspace.run("apply", "--yes", "--set=BookkeeperCluster.spec.replicas=5", "cluster.yaml")
    assert ("kubectl succeeded, but printed nothing" if exists else "bk-bookie was deleted") in result.stderr


def test_adopt_script_stops_at_a_lost_list(workspace: Any, reply_with: Any) -> None:
    resource = {"apiVersion": "bookkeeper.pravega.io/v1alpha1", "kind": "BookkeeperCluster",
                "metadata": {"name": "bk", "namespace": "streams", "uid": "5f0c"}, "spec": {"zookeeperUri": "zk:2181", "replicas": 3}}
    objects = workspace.json("render", "--mode=operator", workspace.write("resource.json", json.dumps(resource)))
    live = workspace.write("adopted.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": [resource, *objects]}))
    script = workspace.write("adopt.sh", workspace.run("adopt", "--live", live, "-o", "script").stdout)
    reply_with(" jsonpath=", "")
    result = subprocess.run(["bash", script], cwd=workspace.directory, capture_output=True, text=True, check=False)
    assert result.returncode != 0 and "printed no list" in result.stderr, result.stderr
    assert not (workspace.directory / "writes").exists()


@pytest.mark.parametrize("item", ['{"kind": "Secret"}', "5", '{"apiVersion": "v1", "kind": "Secret", "metadata": {"name": "my-key"}, "data": 5}'])
def test_odd_secret(workspace: Any, reply_with: Any, item: str) -> None:
    reply_with(" Secret/", EMPTY.replace("[]", f"[{item}]"))
    assert workspace.run("status", "cluster.yaml").returncode in (1, 5)


@pytest.mark.parametrize("value", [5, True, None, ["a"], {"a": 1}])
def test_setting_that_is_no_string(workspace: Any, value: Any) -> None:
    live = json.loads(live_text(workspace))
    for one in live["items"]:
        if one["kind"] == "ConfigMap":
            one["data"] = dict.fromkeys([*one.get("data", ()), "BK_ledgerDirectories"], value)
    workspace.write("live.json", json.dumps(live))
    for command in ("plan", "diff", "status"):
        assert workspace.run(command, "--live=live.json", "cluster.yaml").returncode in (0, 1)


def test_integers_with_a_decimal_point(workspace: Any) -> None:
    plain = workspace.write("plain.json", live_text(workspace))
    floats = workspace.write("floats.json", re.sub(r'(": \d+)(?=[,}])', r"\1.0", live_text(workspace)))
    for command in ("plan", "diff", "status"):
        expected, actual = (workspace.run(command, f"--live={file}", "cluster.yaml") for file in (plain, floats))
        assert (actual.returncode, actual.stdout) == (expected.returncode, expected.stdout)


@pytest.mark.parametrize(("kinds", "advice"), [(("PersistentVolumeClaim",), "kubectl patch pv volume-1"),
                                               (("PersistentVolumeClaim", "StatefulSet"), "to recover it, run `pravegagen apply")])
def test_status_recommends_only_a_recovery_that_can_work(workspace: Any, kinds: tuple[str, ...], advice: str) -> None:
    live = json.loads(live_text(workspace))
    live["items"] = [one for one in live["items"] if one["kind"] in kinds]
    live["items"][0]["metadata"]["deletionTimestamp"] = "2026-01-01T00:00:00Z"
    live["items"][0]["spec"]["volumeName"] = "volume-1"
    assert advice in workspace.run("status", "--live", workspace.write("live.json", json.dumps(live)), "cluster.yaml").stdout


def test_record_after_an_editor(workspace: Any) -> None:
    file = workspace.deployment("cluster.yaml", {})
    workspace.run("verify", "--write", "--record=record", file)
    workspace.write("record", "\ufeff" + (workspace.directory / "record").read_text().replace("\n", " \t\r\n") + "\n\n")
    assert workspace.run("verify", "--record=record", file).returncode == 0
    assert workspace.run("verify", "--record=record", "--set=BookkeeperCluster.spec.replicas=5", file).returncode == 1


def test_abort_of_jsonnet_is_no_lack_of_memory(workspace: Any) -> None:
    result = workspace.run("jsonnet", workspace.write("yaml.jsonnet", r"std.parseYaml('a: 1\n---\nb: 2\n')"))
    assert result.returncode == 0 or ("std.parseYaml" in result.stderr and "memory" not in result.stderr), result.stderr

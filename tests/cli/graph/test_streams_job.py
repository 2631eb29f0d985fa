"""The streams Job gets only a client's secrets, changes no server, and reports its failures through `status`."""
from __future__ import annotations

import json
import pathlib
import subprocess
from typing import Any

import pytest

SCOPES = [{"name": "orders", "streams": [{"name": "events", "retention": {"size": "3Gi"}}, {"name": "clicks", "retention": {"size": "1G"}}]}]
OTHER_SCOPES = [{"name": "billing"}]
SECURE = {"authentication": {"enabled": True, "passwordAuthSecret": "users", "controllerTokenSecret": "servers", "segmentStoreTokenSecret": "servers"},
          "tls": {"static": {"controllerSecret": "controller-tls", "segmentStoreSecret": "store-tls"}}}
CERT_MANAGER = {"certManager": {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "stores"}}}
TOKEN_VOLUME = {"name": "token", "projected": {"sources": [{"serviceAccountToken": {"audience": "pravega", "path": "token"}}]}}
PLUGIN = {"authentication": {"enabled": True, "controllerTokenSecret": "servers", "segmentStoreTokenSecret": "servers"}, "pravega": {
    "plugins": {"images": ["example/plugin:1"], "segmentStores": True},
    "options": {"pravega.client.auth.method": "Bearer", "pravega.client.auth.loadDynamic": "true"},
    "segmentStorePodTemplate": {"spec": {"volumes": [TOKEN_VOLUME], "containers": [
        {"name": "pravega-segmentstore", "env": [{"name": "TOKEN_FILE", "value": "/token/token"}], "volumeMounts": [{"name": "token", "mountPath": "/token"}]}]}}}}


def run(pravegagen: pathlib.Path, words: list[str], spec: dict[str, Any], config: dict[str, Any]) -> str:
    addresses = {"zookeeperUri": "zk-client:2181", "bookkeeperUri": "bk-bookie-headless:3181"}
    documents = [{"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderConfig", "spec": {"namespace": "streams", **config}},
                 {"apiVersion": "pravega.pravega.io/v1beta1", "kind": "PravegaCluster", "metadata": {"name": "pv"}, "spec": addresses | spec}]
    done = subprocess.run([pravegagen, *words, "-"], input="\n---\n".join(map(json.dumps, documents)), capture_output=True, text=True, check=False)
    assert done.returncode == 0, done.stderr
    return done.stdout + (done.stderr if "--summary" in words else "")


def render(pravegagen: pathlib.Path, spec: dict[str, Any], config: dict[str, Any] | None = None) -> list[Any]:
    return list(json.loads(run(pravegagen, ["render", "-o", "json"], spec, config or {})))


def job_of(objects: list[Any]) -> Any:
    (job,) = (one for one in objects if one["kind"] == "Job")
    return job


@pytest.mark.parametrize(("config", "ca_key"), [({}, "ca-cert"), (CERT_MANAGER, "ca.crt")])
def test_job_gets_only_the_ca_and_the_client_credentials(pravegagen: pathlib.Path, config: dict[str, Any], ca_key: str) -> None:
    pod = job_of(render(pravegagen, SECURE | {"scopes": SCOPES}, config))["spec"]["template"]["spec"]
    sources = [volume.get("secret") or volume.get("projected") for volume in pod["volumes"] if "emptyDir" not in volume and volume["name"] != "pravega-streams"]
    assert sources == [{"secretName": "store-tls", "items": [{"key": ca_key, "path": "ca.crt"}]}]
    variables = [variable for container in pod["initContainers"] + pod["containers"] for variable in container.get("env", [])]
    keys = {reference["key"] for variable in variables if (reference := variable.get("valueFrom", {}).get("secretKeyRef"))}
    assert keys - {"segmentstoreauthdata.txt"} == {"pravega.client.auth.method", "pravega.client.auth.token"}


def test_job_loads_the_plugin_of_the_segment_stores(pravegagen: pathlib.Path) -> None:
    pod = job_of(render(pravegagen, PLUGIN | {"scopes": SCOPES}))["spec"]["template"]["spec"]
    (main,) = pod["containers"]
    assert pod["serviceAccountName"] == "pv-pravega-segment-store"
    assert TOKEN_VOLUME in pod["volumes"]
    assert {"name": "TOKEN_FILE", "value": "/token/token"} in main["env"]
    assert "/opt/pravega/pluginlib/*" in main["command"][-1]
    assert "example/plugin:1" in [container["image"] for container in pod["initContainers"]]
    assert "javaagent" not in json.dumps(pod)


@pytest.mark.parametrize("config", [{}, {"networkPolicy": {"enabled": True, "clients": [{"podSelector": {"matchLabels": {"app": "shop"}}}]}}])
def test_scopes_add_two_objects_and_change_no_other(pravegagen: pathlib.Path, config: dict[str, Any]) -> None:
    without, declared = render(pravegagen, SECURE, config), render(pravegagen, SECURE | {"scopes": SCOPES}, config)
    assert [one["kind"] for one in declared if one not in without] == ["ConfigMap", "Job"]
    assert len(declared) == len(without) + 2
    assert render(pravegagen, SECURE | {"scopes": []}, config) == without


@pytest.mark.parametrize(("tool", "keeps_name"), [("kubectl", False), ("helm", False), ("kpt", False), ("argocd", True), ("flux", True),
                                                  ("terraform", False), ("pulumi", False)])
def test_each_tool_can_run_a_changed_job(pravegagen: pathlib.Path, tool: str, keeps_name: bool) -> None:
    first, second = (job_of(render(pravegagen, {"scopes": scopes}, {"for": tool})) for scopes in (SCOPES, OTHER_SCOPES))
    assert (first["metadata"]["name"] == second["metadata"]["name"]) == keeps_name
    annotations = first["metadata"].get("annotations", {})
    assert ("argocd.argoproj.io/hook-delete-policy" in annotations or "kustomize.toolkit.fluxcd.io/force" in annotations) == keeps_name
    assert first["spec"].get("ttlSecondsAfterFinished") == (0 if tool == "kubectl" else None)
    assert ("post-upgrade" in annotations.get("helm.sh/hook", "")) == (tool == "helm")


def test_summary_adds_the_sizes(pravegagen: pathlib.Path) -> None:
    assert "at least 3.93 GiB for size-based retention\n" in run(pravegagen, ["validate", "--summary"], {"scopes": SCOPES}, {})


@pytest.mark.parametrize(("state", "is_reported"), [({"waiting": {"reason": "CrashLoopBackOff"}}, True), ({"running": {}}, True),
                                                    ({"terminated": {"exitCode": 0}}, False)])
def test_status_shows_the_reason_until_the_job_succeeds(pravegagen: pathlib.Path, state: dict[str, Any], is_reported: bool) -> None:
    objects = render(pravegagen, {"scopes": SCOPES})
    job = job_of(objects)
    owner = {"kind": "Job", "name": job["metadata"]["name"], "controller": True}
    container = {"name": "streams", "state": state, "lastState": {"terminated": {"exitCode": 1, "message": "a/b: first reason\na/c: second reason"}}}
    pod = {"apiVersion": "v1", "kind": "Pod", "spec": job["spec"]["template"]["spec"], "status": {"phase": "Running", "containerStatuses": [container]},
           "metadata": {**job["spec"]["template"]["metadata"], "name": "pv-streams-x", "namespace": "streams", "ownerReferences": [owner]}}
    live = json.dumps({"apiVersion": "v1", "kind": "List", "items": [*objects, pod]})
    report = subprocess.run([pravegagen, "status", "--live", "-"], input=live, capture_output=True, text=True, check=False).stdout
    assert f"Job/{owner['name']}" in report
    assert ("a/b: first reason; a/c: second reason" in report) == is_reported


def test_script_applies_only_its_own_entries(pravegagen: pathlib.Path, tmp_path: pathlib.Path) -> None:
    objects = render(pravegagen, {"scopes": [{"name": "orders", "streams": [{"name": f"s{number}"} for number in range(1500)]}]})
    pod = job_of(objects)["spec"]["template"]["spec"]
    (volume,) = (one for one in pod["volumes"] if one["name"] == "pravega-streams")
    for source in volume["projected"]["sources"]:
        (config,) = (one for one in objects if one["kind"] == "ConfigMap" and one["metadata"]["name"] == source["configMap"]["name"])
        for item in source["configMap"]["items"]:
            (tmp_path / item["path"]).parent.mkdir(exist_ok=True)
            (tmp_path / item["path"]).write_text(config["data"][item["key"]])
    (main,) = pod["containers"]
    script = main["command"][-1].replace("/tmp/", f"{tmp_path}/").replace("/etc/pravega-streams", str(tmp_path)).replace("+ 120", "- 1")
    script = script.replace("/dev/termination-log", "/dev/null").replace("exec java", "exec true")
    variables = {one["name"]: one["value"] for one in main["env"] if "value" in one}
    assert subprocess.run(["sh", "-c", script], env=variables, check=False).returncode == 0
    assert len((tmp_path / "entries").read_text().splitlines()) == 1501
    (tmp_path / "2/checksum").write_text("outdated")
    assert subprocess.run(["sh", "-c", script], env=variables, check=False).returncode == 1


@pytest.mark.parametrize(("key", "value", "is_inherited"), [
    ("agent.datadoghq.com/sidecar", "fargate", False), ("admission.datadoghq.com/enabled", "true", False), ("admission.datadoghq.com/enabled", "false", True),
    ("appmesh.k8s.aws/sidecarInjectorWebhook", "enabled", False), ("telegraf.influxdata.com/class", "app", False), ("tags.datadoghq.com/env", "prod", True)])
def test_job_requests_no_sidecar(pravegagen: pathlib.Path, key: str, value: str, is_inherited: bool) -> None:
    spec = {"scopes": SCOPES, "pravega": {"controllerPodLabels": {key: value}, "controllerPodAnnotations": {key: value}}}
    metadata = job_of(render(pravegagen, spec))["spec"]["template"]["metadata"]
    assert (key in metadata["labels"], key in metadata["annotations"]) == (is_inherited, is_inherited)


def test_bundles_suit_their_tools(pravegagen: pathlib.Path, tmp_path: pathlib.Path) -> None:
    text = subprocess.check_output([pravegagen, "init", "--size=laptop"], text=True)
    for output in ("chart", "kustomize"):
        subprocess.run([pravegagen, "render", f"--set=PravegaCluster.spec.scopes={json.dumps(SCOPES)}", "-o", f"{output}={tmp_path / output}", "-"],
                       input=text, text=True, check=True)
    assert all("fluxcd.io/prune: disabled" in (tmp_path / f"kustomize/base/{name}.yaml").read_text() for name in ("zookeeper", "bookie"))
    (hook,) = (one for one in (tmp_path / "chart/templates/pravega.yaml").read_text().split("\n---\n") if "post-upgrade" in one)
    assert '\n  name: pravega-streams\n' in hook

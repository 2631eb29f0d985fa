"""Each object and argument fits Kubernetes' limits, or an error names the field that is too large."""
import json
import os
import subprocess

import pytest
import yaml

KIB = 1024


def write_input(workspace, spec, config=None, name="input.yaml"):
    addresses = {"zookeeperUri": "zk-client:2181", "bookkeeperUri": "bk-bookie-headless:3181"}
    documents = [{"apiVersion": "pravegagen.io/v1alpha1", "kind": "RenderConfig", "spec": {"namespace": "streams", **(config or {})}},
                 {"apiVersion": "pravega.pravega.io/v1beta1", "kind": "PravegaCluster", "metadata": {"name": "pv"}, "spec": addresses | spec}]
    return workspace.write(name, "\n---\n".join(map(json.dumps, documents)))


def scopes(count):
    policies = {"scaling": {"segments": 2, "eventsPerSecond": 1000}, "retention": {"time": "7d"}}
    return {"scopes": [{"name": "orders", "streams": [{"name": f"customer-events-{number:05}", **policies} for number in range(count)]}]}


def with_variables(count, size):
    variables = [{"name": f"V{number}", "value": "x" * size} for number in range(count)]
    return {"pravega": {"controllerPodTemplate": {"spec": {"containers": [{"name": "pravega-controller", "env": variables}]}}}}


def errors(workspace, *words):
    return [one for one in workspace.diagnostics(*words) if one["severity"] == "error"]


def test_many_streams_fit_a_client_side_apply(workspace):
    objects = workspace.json("render", write_input(workspace, scopes(12_000)))
    assert max(len(json.dumps(one)) for one in objects) < 256 * KIB
    assert sum(one.get("data", {}).get("entries", "").count("\n") for one in objects) == 12_001


@pytest.mark.parametrize(("spec", "config", "limit", "field"), [
    (with_variables(1, 128 * KIB), {}, "128 KiB", "spec.pravega.controllerPodTemplate.spec.containers[0].env[0].value"),
    ({"pravega": {"controllerjvmOptions": [f"-Dp{number}={'x' * 100}" for number in range(1400)]}}, {}, "128 KiB", "spec.pravega.controllerjvmOptions"),
    (with_variables(3, 100 * KIB) | scopes(9000), {}, "256 KiB", "spec.pravega.controllerPodTemplate.spec.containers[0].env"),
    (with_variables(3, 100 * KIB), {"for": "argocd"}, "256 KiB", "spec.pravega.controllerPodTemplate.spec.containers[0].env"),
    (with_variables(16, 100 * KIB), {"for": "flux"}, "1.5 MiB", "spec.pravega.controllerPodTemplate.spec.containers[0].env"),
    ({}, {"commonAnnotations": {"note": "x" * 150 * KIB}}, "256 KiB", "spec.commonAnnotations.note"),
], ids=["variable", "jvm-options", "client-side", "argocd", "etcd", "render-config"])
def test_error_names_the_cause(workspace, spec, config, limit, field):
    found = errors(workspace, write_input(workspace, spec, config))
    assert found
    assert all((one["code"], one["path"]) == ("PVG1813", field) and limit in one["message"] for one in found), found


def test_cures_work(workspace):
    write_input(workspace, with_variables(3, 100 * KIB))
    assert not errors(workspace, "--for=server-side", "input.yaml")
    assert not errors(workspace, "--old=input.yaml", write_input(workspace, {}, name="small.yaml"))


def test_overlay_is_checked(workspace):
    workspace.write("large.jsonnet", """function(objects) objects + {controller+: {deployment+: {metadata+: {annotations+: {
      note: std.repeat('xxxxxxxxxx', 15000)}}}}}""")
    (error,) = errors(workspace, "--overlay=large.jsonnet", write_input(workspace, {}))
    assert "overlays add to metadata.annotations.note" in error["hint"]


def test_secret_of_the_hook(workspace):
    def render(streams):
        write_input(workspace, scopes(streams), name="app/pravegagen.yaml")
        variables = {"ARGOCD_APP_NAME": "app", "ARGOCD_APP_NAMESPACE": "streams", "ARGOCD_APP_PARAMETERS": '[{"name":"hookImage","string":"example.com/p:1"}]'}
        return subprocess.run([workspace.command, "render", "--argocd", "app"], cwd=workspace.directory, env=os.environ | variables,
                              capture_output=True, text=True, check=False)

    (secret,) = (yaml.safe_load(text) for text in render(2500).stdout.split("\n---\n") if "\nkind: Secret\n" in text)
    assert secret["metadata"]["annotations"]["argocd.argoproj.io/sync-options"] == "ServerSideApply=true"
    result = render(10_000)
    assert (result.returncode, result.stdout) == (3, "")
    assert "spec.scopes[0].streams at app/pravegagen.yaml:3" in result.stderr

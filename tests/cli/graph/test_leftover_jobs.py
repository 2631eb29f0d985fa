"""A Job of an earlier input or of an abandoned teardown neither blocks a cluster nor harms it."""
import json
import subprocess

import pytest

SCOPES = "--set=PravegaCluster.spec.scopes=[{name: orders}]"
WRONG_PRAVEGA = "--set=PravegaCluster.spec.pravega.image.repository=pravega/pravgea"
WRONG_ZOOKEEPER = "--set=RenderConfig.spec.images.pullSecrets=[wrong]"
FAILED = {"conditions": [{"type": "Failed", "status": "True", "reason": "BackoffLimitExceeded"}]}


@pytest.fixture(autouse=True)
def input_file(workspace):
    workspace.write("input.yaml", workspace.run("init", "--size=laptop").stdout)


def rendered(workspace, *settings):
    return workspace.json("render", "-n", "streams", *settings, "input.yaml")


def write_live(workspace, *others):
    """The cluster is healthy, and the Jobs of its input have deleted themselves."""
    items = [one for one in rendered(workspace, SCOPES) if one["kind"] != "Job"]
    for one in items:
        if one["kind"] in ("StatefulSet", "Deployment"):
            one["status"] = dict.fromkeys(("replicas", "readyReplicas", "updatedReplicas", "availableReplicas"), one["spec"]["replicas"])
        elif one["kind"] == "PersistentVolumeClaim":
            one["status"] = {"phase": "Bound"}
    workspace.write("live.json", json.dumps({"apiVersion": "v1", "kind": "List", "items": [*items, *others]}))


def stuck(workspace, infix, *settings):
    (job,) = (one for one in rendered(workspace, SCOPES, *settings) if one["kind"] == "Job" and infix in one["metadata"]["name"])
    name, template = job["metadata"]["name"], job["spec"]["template"]
    metadata = {**template["metadata"], "name": f"{name}-abcde", "namespace": "streams", "ownerReferences": [{"kind": "Job", "name": name, "controller": True}]}
    status = {"phase": "Pending", "containerStatuses": [{"name": "main", "state": {"waiting": {"reason": "ImagePullBackOff"}}}]}
    return job | {"status": {"active": 1}}, {"apiVersion": "v1", "kind": "Pod", "metadata": metadata, "spec": template["spec"], "status": status}


def teardown_job(workspace):
    stages = workspace.json("teardown", "--delete-data", "-n", "streams", "input.yaml")["stages"]
    (job,) = (one for stage in stages for action in stage["actions"] for one in action.get("manifests", []) if one["metadata"]["name"].endswith("-removal"))
    return job


@pytest.mark.parametrize("files", [(), (SCOPES, "input.yaml")])
@pytest.mark.parametrize(("infix", "mistake"), [("-streams-", WRONG_PRAVEGA), ("-size-", WRONG_ZOOKEEPER)])
def test_only_the_job_of_the_latest_input_counts(workspace, infix, mistake, files):
    for settings, is_ready in (((mistake,), True), ((), False)):
        write_live(workspace, *stuck(workspace, infix, *settings))
        result = workspace.run("status", "--live=live.json", "-n", "streams", *files)
        assert (result.returncode == 0, "LeftoverJob" in result.stdout) == (is_ready, is_ready), result.stdout


def test_job_of_an_abandoned_teardown_is_reported_and_deleted(workspace):
    job = teardown_job(workspace) | {"status": FAILED}
    copy = job | {"metadata": job["metadata"] | {"name": "copy-of-metadata-removal"}}
    write_live(workspace, job, copy)
    assert f"Job/{job['metadata']['name']}" in workspace.run("status", "--live=live.json").stdout
    first = workspace.json("plan", "--live=live.json", "-n", "streams", SCOPES, "input.yaml")["stages"][0]
    assert [action["what"] for action in first["actions"]] == [f"Delete Job/{job['metadata']['name']} and its pods"]


def test_metadata_removal_refuses_after_an_apply(workspace):
    job = teardown_job(workspace)
    assert all(one["metadata"]["labels"]["velero.io/exclude-from-backup"] == "true" for one in (job, job["spec"]["template"]))
    pod = job["spec"]["template"]["spec"]
    (witness,) = (volume["configMap"]["name"] for volume in pod["volumes"] if "configMap" in volume)
    assert ("ConfigMap", witness) in {(one["kind"], one["metadata"]["name"]) for one in rendered(workspace)}
    workspace.write("zkCli.sh", '#!/bin/sh\necho "$3" >>requests\necho "Node does not exist: ${5:-$4}"\n')
    (workspace.directory / "zkCli.sh").chmod(0o755)
    script = "PATH=.:$PATH\n" + pod["containers"][0]["command"][-1].replace("/etc/pravega-witness", "witness")
    workspace.write("witness/CLUSTER_NAME", "pravega")
    assert subprocess.run(["bash", "-c", script], cwd=workspace.directory, check=False).returncode == 1
    assert not (workspace.directory / "requests").exists()
    (workspace.directory / "witness/CLUSTER_NAME").unlink()
    assert subprocess.run(["bash", "-c", script], cwd=workspace.directory, check=False).returncode == 0
    assert "deleteall" in (workspace.directory / "requests").read_text()

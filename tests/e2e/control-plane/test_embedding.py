"""Runs the example operator and the example loop in C on a control plane with simulated pods."""
import contextlib
import json
import os
import re
import shlex
import subprocess
import time

from suite import plane as planes

ROOT = planes.HERE.parents[2]
KINDS = "statefulsets,deployments,services,configmaps,serviceaccounts,poddisruptionbudgets,jobs"
PLATFORM = {"apiVersion": "example.com/v1", "kind": "StreamingPlatform", "metadata": {"name": "streams", "namespace": "default"},
            "spec": {"team": "payments"}}


def kubectl(plane, *words):
    done = plane.kubectl(*words)
    assert done.returncode == 0, done.stderr
    return done.stdout


def objects(plane, kinds=KINDS):
    return json.loads(kubectl(plane, "get", kinds, "-o", "json", "-l", "app.kubernetes.io/managed-by=pravegagen"))["items"]


def versions(plane):
    """The controllers can still update a status, which changes the resourceVersion."""
    return {one["metadata"]["uid"]: one["metadata"].get("generation") or one["metadata"]["resourceVersion"] for one in objects(plane)}


def wait_until(condition, describe):
    deadline = time.monotonic() + 300
    while not condition():
        assert time.monotonic() < deadline, describe()
        time.sleep(1)


@contextlib.contextmanager
def running(command, **arguments):
    with subprocess.Popen(command, **arguments) as process:
        try:
            yield process
        finally:
            process.kill()


def test_example_operator(start_plane, tmp_path):
    subprocess.run(["go", "-C", ROOT / "operator", "build", "-o", tmp_path / "example", "./example"], check=True,
                   env={**os.environ, "CGO_ENABLED": "0"})
    plane = start_plane()
    kubectl(plane, "apply", "-f", ROOT / "operator/example/crd.yaml")
    kubectl(plane, "wait", "--for=condition=Established", "crd", "--all")
    (tmp_path / "platform.json").write_text(json.dumps(PLATFORM))
    uid = kubectl(plane, "apply", "-f", tmp_path / "platform.json", "-o", "jsonpath={.metadata.uid}")

    def run_until_done():
        log = tmp_path / "log"
        with log.open("w") as file, running([tmp_path / "example", f"--kubeconfig={plane.state / 'kubeconfig'}"], stderr=file):
            wait_until(lambda: ": done, " in log.read_text(), log.read_text)
        return sum(map(int, re.findall(r"(\d+) writes", log.read_text())))

    assert run_until_done() > 20
    installed = objects(plane)
    assert sum(one["kind"] in ("StatefulSet", "Deployment") for one in installed) == 5
    assert {one["metadata"]["ownerReferences"][0]["uid"] for one in installed} == {uid}
    assert [one["metadata"]["name"] for one in installed if one["metadata"].get("annotations", {}).get("example.com/team") == "payments"] == [
        "streams-pravega-controller"]

    before = versions(plane)
    assert run_until_done() == 0
    assert versions(plane) == before

    claims = kubectl(plane, "get", "pvc", "-o", "name").split()
    assert len(claims) == 3 + 4 * 3 + 1
    kubectl(plane, "delete", "-f", tmp_path / "platform.json")
    wait_until(lambda: not objects(plane, f"{KINDS},pods"), lambda: kubectl(plane, "get", f"{KINDS},pods"))
    kept = json.loads(kubectl(plane, "get", "pvc", "-o", "json"))["items"]
    assert [f"persistentvolumeclaim/{one['metadata']['name']}" for one in kept if "deletionTimestamp" not in one["metadata"]] == claims


def test_loop_in_c(start_plane, tmp_path):
    flags = subprocess.check_output(["pkg-config", "--cflags", "--libs", "pravegagen", "libcjson", "libcurl"], text=True)
    subprocess.run(["cc", "-Wall", "-Wextra", "-Werror", ROOT / "examples/c-loop/loop.c", "-o", tmp_path / "loop", *shlex.split(flags)], check=True)
    plane = start_plane()
    proxy = [plane.bin / "kubectl", f"--kubeconfig={plane.state / 'kubeconfig'}", "proxy", "--port=0"]
    with running(proxy, stdout=subprocess.PIPE, text=True) as server:
        url = "http://" + server.stdout.readline().split()[-1]

        def loop(replicas):
            (tmp_path / "zk.yaml").write_text(json.dumps({"apiVersion": "zookeeper.pravega.io/v1beta1", "kind": "ZookeeperCluster",
                                                          "metadata": {"name": "zk"}, "spec": {"replicas": replicas}}))
            return subprocess.check_output([tmp_path / "loop", url, "default", tmp_path / "zk.yaml"], text=True, timeout=300)

        assert "apply StatefulSet/zk\n" in loop(5)
        assert loop(5) == ""
        assert "delete PersistentVolumeClaim/data-zk-4\n" in loop(3)
    assert kubectl(plane, "get", "statefulset/zk", "-o", "jsonpath={.status.readyReplicas}") == "3"

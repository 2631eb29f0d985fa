"""Installs and changes two environments of the manual's matrix on a control plane with simulated pods."""
import json
import os
import re
import subprocess

from suite import plane as planes

PAGE = planes.HERE.parents[2] / "docs/environments.md"


def test_two_environments(start_plane, pravegagen, tmp_path):
    plane = start_plane()
    environment = {**os.environ, "KUBECONFIG": str(plane.state / "kubeconfig"), "PATH": f"{plane.bin}:{os.environ['PATH']}"}

    def run(code, *words):
        done = subprocess.run([pravegagen, *words], cwd=tmp_path, env=environment, stdin=subprocess.DEVNULL, capture_output=True, text=True, check=False)
        assert done.returncode == code, done.stdout + done.stderr
        return done.stderr if code == 3 else done.stdout

    def ready(namespace):
        found = json.loads(plane.kubectl("get", "statefulsets,deployments", "-n", namespace, "-o", "json").stdout)["items"]
        return {one["metadata"]["name"].rsplit("-", 1)[-1]: one["status"]["readyReplicas"] for one in found}

    base, matrix = tmp_path / "cluster.yaml", tmp_path / "matrix.yaml"
    base.write_text(run(0, "init", "--size=small"))
    matrix.write_text(re.search(r"(?s)```yaml\n(.*?)```", PAGE.read_text())[1])
    for name in ("dev", "prod"):
        assert plane.kubectl("create", "namespace", name).returncode == 0
        run(0, "apply", f"--environment={name}", ".")
    assert ready("dev") == {"zookeeper": 3, "bookie": 3, "autorecovery": 1, "store": 2, "controller": 2}
    assert ready("prod") == {"zookeeper": 3, "bookie": 6, "autorecovery": 1, "store": 4, "controller": 2}

    assert "PVG1922" in run(3, "apply", "--yes", "-n", "prod", ".")
    base.write_text(base.read_text().replace("controllerReplicas: 2", "controllerReplicas: 3"))
    matrix.write_text(matrix.read_text().replace("segmentStoreReplicas=4", "segmentStoreReplicas=5"))
    for name in ("dev", "prod"):
        run(0, "apply", f"--environment={name}", ".")
        run(0, "diff", "--from-cluster", f"--environment={name}", ".")
    assert ready("dev") == {"zookeeper": 3, "bookie": 3, "autorecovery": 1, "store": 2, "controller": 3}
    assert ready("prod") == {"zookeeper": 3, "bookie": 6, "autorecovery": 1, "store": 5, "controller": 3}

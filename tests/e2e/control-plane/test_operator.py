"""Runs the Go tests of operator/ on a control plane with simulated pods. The operator has the permissions of its Helm chart.

The environment variable SCENARIOS, a regular expression, selects Go tests by name.
"""
import itertools
import json
import os
import pathlib
import subprocess

import pytest
from released_build import LATEST
from suite import plane as planes

OPERATOR = planes.HERE.parents[2] / "operator"
NAME = "pravegagen-operator"
# The files of the gallery require these kinds, StorageClasses and zones.
FOREIGN_KINDS = ("PodMonitor.monitoring.coreos.com", "PrometheusRule.monitoring.coreos.com", "Certificate.cert-manager.io",
                 "Issuer.cert-manager.io")
STORAGE_CLASSES = ("gp3", "shared", "fast", "large", "premium-rwo", "local-disks")
ZONES = ("eu-1a", "eu-1b", "eu-1c", "europe-west3-a", "europe-west3-b", "europe-west3-c")


@pytest.fixture(scope="module")
def programs(tmp_path_factory) -> pathlib.Path:
    directory = tmp_path_factory.mktemp("operator")
    for command in (["build", "-o", directory / NAME], ["test", "-c", "-vet=off", "-o", directory / "tests"]):
        subprocess.run(["go", "-C", OPERATOR, *command, "-trimpath", "."], check=True, env={**os.environ, "CGO_ENABLED": "0"})
    return directory


def build_release(directory: pathlib.Path) -> pathlib.Path:
    archive = subprocess.check_output(["git", "-C", OPERATOR.parent, "archive", LATEST, "operator", "go"])
    subprocess.run(["tar", "-xC", directory], input=archive, check=True)
    subprocess.run(["go", "-C", directory / "operator", "build", "-o", directory / LATEST, "-trimpath", "."], check=True,
                   env={**os.environ, "CGO_ENABLED": "0"})
    return directory / LATEST


def prepare(plane: planes.Plane) -> None:
    def kubectl(*arguments: object) -> str:
        done = plane.kubectl(*arguments)
        if done.returncode or "Warning" in done.stderr:
            pytest.fail(f"kubectl {arguments[0]}: {done.stderr}")
        return str(done.stdout)

    for path in (OPERATOR / "chart/crds", *planes.definition_files(FOREIGN_KINDS)):
        kubectl("apply", "--server-side", "-f", path)
    kubectl("create", "namespace", NAME)
    kubectl("label", "namespace", NAME, "pod-security.kubernetes.io/warn=restricted")
    kubectl("apply", "-f", OPERATOR / "manifests/all-namespaces.yaml")
    objects = [{"apiVersion": "storage.k8s.io/v1", "kind": "StorageClass", "metadata": {"name": name}, "provisioner": "kubernetes.io/host-path"}
               for name in STORAGE_CLASSES]
    (plane.folder / "classes.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": objects}))
    kubectl("apply", "-f", plane.folder / "classes.json")
    api = plane.api()
    for node, zone in zip(api.items("v1", "Node"), itertools.cycle(ZONES)):
        api.merge("v1", "Node", None, node["metadata"]["name"], {"metadata": {"labels": {"topology.kubernetes.io/zone": zone, "pool": "bookies"}}})
    kubectl("wait", "--for=condition=Established", "crd", "--all")


def run_go_tests(start_plane, programs: pathlib.Path, *flags: str) -> None:
    plane = start_plane(planes.large_plane())
    prepare(plane)
    env = {**os.environ, "PLANE_KUBECONFIG": str(plane.state / "kubeconfig"), "PATH": f"{plane.bin}:{os.environ['PATH']}"}
    assert subprocess.call([programs / "tests", "-test.v", f"-operator={programs / NAME}", *flags], cwd=OPERATOR, env=env) == 0


def test_scenarios(start_plane, programs, pytestconfig):
    """With --thorough, every scenario runs, both with and without killing the operator."""
    flags = ["-test.parallel=12", f"-test.run={os.environ.get('SCENARIOS', '')}"]
    if pytestconfig.getoption("thorough"):  # A teardown runs its Job again after every kill.
        flags += ["-all", "-patience=10m", f"-released-operator={build_release(programs)}"]
    run_go_tests(start_plane, programs, *flags)


@pytest.mark.parametrize("name", ["SettledClusters", "UnrelatedPods", "UnrelatedJobs"])
def test_benchmark(start_plane, programs, pravegagen, monkeypatch, name):
    """Measures the operator with 100 ZookeeperClusters, with 5,000 unrelated pods, and with 20,000 unrelated Jobs."""
    monkeypatch.setenv("PLANE_OWN_KUBELET", "1" if name == "SettledClusters" else "0")
    run_go_tests(start_plane, programs, "-measure", f"-pravegagen={pravegagen}", f"-test.run={name}")

#!/usr/bin/env python3
"""Runs the Go tests of operator/ on a control plane with simulated pods. The operator has the permissions of its Helm chart."""
import argparse
import itertools
import json
import os
import pathlib
import subprocess
import sys
import tempfile

from suite import plane as planes

OPERATOR = planes.HERE.parents[2] / "operator"
NAME = "pravegagen-operator"
RELEASE = "06c057b4"
# The files of the gallery require these kinds, StorageClasses and zones.
FOREIGN_KINDS = ("PodMonitor.monitoring.coreos.com", "PrometheusRule.monitoring.coreos.com", "Certificate.cert-manager.io")
STORAGE_CLASSES = ("gp3", "shared", "fast", "large", "premium-rwo", "local-disks")
ZONES = ("eu-1a", "eu-1b", "eu-1c", "europe-west3-a", "europe-west3-b", "europe-west3-c")


def build(directory: pathlib.Path) -> None:
    for command in (["build", "-o", directory / NAME], ["test", "-c", "-vet=off", "-o", directory / "tests"]):
        subprocess.run(["go", "-C", OPERATOR, *command, "-trimpath", "."], check=True, env={**os.environ, "CGO_ENABLED": "0"})


def build_release(directory: pathlib.Path) -> pathlib.Path:
    archive = subprocess.check_output(["git", "-C", OPERATOR.parent, "archive", RELEASE, "operator", "go"])
    subprocess.run(["tar", "-xC", directory], input=archive, check=True)
    subprocess.run(["go", "-C", directory / "operator", "build", "-o", directory / RELEASE, "-trimpath", "."], check=True,
                   env={**os.environ, "CGO_ENABLED": "0"})
    return directory / RELEASE


def large_plane() -> planes.Plane:
    """The tests run side by side, so the nodes are large and the controllers are not throttled."""
    plane = planes.Plane(planes.binaries(), lease=600, nodes=12)
    plane.env.update(PLANE_NODE_CPU="1000", PLANE_NODE_MEMORY="4Ti", PLANE_NODE_PODS="250",
                     PLANE_KCM_ARGS="--kube-api-qps=500 --kube-api-burst=500 --pvclaimbinder-sync-period=60s")
    return plane


def prepare(plane: planes.Plane) -> None:
    def kubectl(*arguments: object) -> str:
        done = plane.kubectl(*arguments)
        if done.returncode or "Warning" in done.stderr:
            raise SystemExit(f"kubectl {arguments[0]}: {done.stderr}")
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


def run_tests(directory: pathlib.Path, flags: list[str]) -> int:
    plane = large_plane()
    try:
        plane.start()
        prepare(plane)
        return subprocess.call([directory / "tests", "-test.v", f"-operator={directory / NAME}", *flags], cwd=OPERATOR,
                               env={**os.environ, "PLANE_KUBECONFIG": str(plane.state / "kubeconfig"), "PATH": f"{planes.binaries()}:{os.environ['PATH']}"})
    finally:
        plane.stop()


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--all", action="store_true", help="run every scenario, both with and without killing the operator")
    parser.add_argument("--measure", action="store_true", help="instead, measure the operator with 100 ZookeeperClusters, and with 5,000 unrelated pods")
    parser.add_argument("--pravegagen", type=pathlib.Path, default=OPERATOR.parent / "build/release/cmd/pravegagen/pravegagen",
                        help="the command whose `apply` is measured (default: the release build)")
    parser.add_argument("--run", metavar="REGEX", default="", help="run only the tests that match")
    parser.add_argument("--parallel", metavar="COUNT", type=int, default=12, help="the number of tests that run at a time (default: 12)")
    options = parser.parse_args()
    with tempfile.TemporaryDirectory() as name:
        directory = pathlib.Path(name)
        build(directory)
        if options.measure:  # Each measurement needs its own control plane.
            return max(abs(run_tests(directory, ["-measure", f"-pravegagen={options.pravegagen.resolve()}", f"-test.run={test}"]))
                       for test in ([options.run] if options.run else ["SettledClusters", "UnrelatedPods"]))
        flags = [f"-test.parallel={options.parallel}", f"-test.run={options.run}"]
        if options.all:  # A teardown runs its Job again after every kill.
            flags += ["-all", "-patience=10m", f"-released-operator={build_release(directory)}"]
        return run_tests(directory, flags)


if __name__ == "__main__":
    sys.exit(main())

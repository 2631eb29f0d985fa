"""Syncs commits with the real controllers of Argo CD and Flux, on a control plane with simulated pods and the guard. It needs root."""
from __future__ import annotations

import ctypes
import functools
import os
import pathlib
import subprocess
import threading
from typing import Any

import hook_pods
import pytest
import scenarios
from controllers import ROOT, Application, Kustomization, start_argocd, start_flux, tool
from suite.plane import large_plane

# The words of a name are the tool, the route and the scenario. With "ssa", Argo CD applies on the server side.
CASES = ("argocd-hook-commits", "argocd-operator-commits", "flux-operator-commits", "argocd-plain-guarded", "flux-plain-guarded",
         "argocd-hook-requests-ssa", "argocd-plain-shared", "argocd-plain-shared-ssa", "flux-plain-shared", "argocd-hook-short",
         "argocd-hook-image", "argocd-hook-environment", "argocd-operator-jsonnet")
CLONE_NEWNET = 0x40000000
NAME = "pravegagen-operator"


def isolate_network() -> None:
    """Argo CD's controller listens on all addresses, so everything runs in a network namespace that has only loopback."""
    if ctypes.CDLL(None).unshare(CLONE_NEWNET) != 0:
        pytest.fail("cannot create a network namespace; run this test as root")
    subprocess.run(["ip", "link", "set", "lo", "up"], check=True)


def kubectl(*words: object, text: str | None = None) -> str:
    return subprocess.check_output(["kubectl", *map(str, words)], input=text, text=True)


def start(plane: Any, name: str, *command: object) -> None:
    with (plane.state / f"logs/{name}.log").open("w") as log:
        subprocess.Popen(["setpriv", "--pdeathsig", "KILL", *map(str, command)], stdout=log, stderr=log)


def start_operator(plane: Any) -> None:
    kubectl("create", "namespace", NAME)
    kubectl("create", "-f", ROOT / "operator/chart/crds", "-f", ROOT / "operator/manifests/all-namespaces.yaml")
    kubectl("wait", "--for=condition=Established", "crd", "--all", "--timeout=2m")
    start(plane, "operator", plane.folder / NAME, f"--kubeconfig={hook_pods.kubeconfig_of(plane, NAME, NAME)}")


def run_case(plane: Any, pravegagen: pathlib.Path, name: str) -> None:
    controller, route, scenario, *is_server_side = name.split("-")
    kubectl("create", "namespace", name)
    kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted")
    finished = threading.Event()
    if route == "hook":
        threading.Thread(target=hook_pods.serve, args=(plane, pravegagen, name, finished), daemon=True).start()
    repository = (Application if controller == "argocd" else Kustomization)(kubectl, plane.folder / name, route)
    try:
        getattr(scenarios, scenario)(scenarios.Deployment(plane.api(), pravegagen, repository, ("ServerSideApply=true",) if is_server_side else ()))
    finally:
        finished.set()


class TestGitOps:
    @pytest.fixture(scope="class")
    def results(self, start_plane, concurrently, pravegagen):
        plane = large_plane()
        words = {word for name in concurrently.names for word in name.split("-")}
        for name in ("argocd", "redis-server", *(("flux", "kustomize-controller") if "flux" in words else ())):
            tool(name)
        if "operator" in words:
            subprocess.run(["go", "-C", ROOT / "operator", "build", "-o", plane.folder / NAME, "-trimpath", "."], check=True,
                           env={**os.environ, "CGO_ENABLED": "0"})
        isolate_network()
        os.environ.update(KUBECONFIG=str(plane.state / "kubeconfig"), HOME=str(plane.folder), PATH=f"{plane.bin}:{os.environ['PATH']}")
        start_plane(plane, with_guard=True)
        if "operator" in words:
            start_operator(plane)
        if "flux" in words:
            start_flux(kubectl, functools.partial(start, plane), plane.folder)
        start_argocd(kubectl, functools.partial(start, plane), plane.folder / "argocd", pravegagen)
        return concurrently(functools.partial(run_case, plane, pravegagen), 5)

    @pytest.mark.parametrize("name", CASES)
    def test_case(self, name, results):
        results[name].result()

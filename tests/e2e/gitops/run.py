#!/usr/bin/env python3
"""Syncs commits with the real controllers of Argo CD and Flux, on a control plane with simulated pods and the guard. It needs root."""
from __future__ import annotations

import argparse
import concurrent.futures
import ctypes
import functools
import os
import pathlib
import subprocess
import sys
import threading
import traceback
from typing import Any

sys.path.insert(0, str(pathlib.Path(__file__).resolve().parents[1] / "control-plane"))
import hook_pods
import scenarios
from controllers import ROOT, Application, Kustomization, start_argocd, start_flux, tool
from operator_tests import NAME, large_plane
from suite import guard

# The words of a name are the tool, the route and the scenario. With "ssa", Argo CD applies on the server side.
CASES = ("argocd-hook-commits", "argocd-operator-commits", "flux-operator-commits", "argocd-plain-guarded", "flux-plain-guarded",
         "argocd-hook-requests-ssa", "argocd-plain-shared", "argocd-plain-shared-ssa", "flux-plain-shared", "argocd-hook-short")
CLONE_NEWNET = 0x40000000


def isolate_network() -> None:
    """Argo CD's controller listens on all addresses, so everything runs in a network namespace that has only loopback."""
    if ctypes.CDLL(None).unshare(CLONE_NEWNET) != 0:
        raise SystemExit("cannot create a network namespace; run this test as root")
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


def passes(plane: Any, pravegagen: pathlib.Path, name: str) -> bool:
    controller, route, scenario, *is_server_side = name.split("-")
    kubectl("create", "namespace", name)
    kubectl("label", "namespace", name, "pod-security.kubernetes.io/enforce=restricted")
    finished = threading.Event()
    if route == "hook":
        threading.Thread(target=hook_pods.serve, args=(plane, pravegagen, name, finished), daemon=True).start()
    repository = (Application if controller == "argocd" else Kustomization)(kubectl, plane.folder / name, route)
    try:
        getattr(scenarios, scenario)(scenarios.Deployment(plane.api(), pravegagen, repository, ("ServerSideApply=true",) if is_server_side else ()))
    except Exception:  # noqa: BLE001 - a failure must not stop the other cases.
        print(f"FAIL  {name}: {traceback.format_exc()}", flush=True)
        return False
    finally:
        finished.set()
    return True


def main() -> int:
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--pravegagen", type=pathlib.Path, required=True, help="the command to test")
    parser.add_argument("--logs", metavar="DIRECTORY", help="keep the logs of the controllers and the hooks there")
    parser.add_argument("cases", nargs="*", metavar="CASE", default=CASES, help=f"default: {' '.join(CASES)}")
    options = parser.parse_args()
    if unknown := set(options.cases) - set(CASES):
        parser.error(f"unknown: {', '.join(sorted(unknown))}")
    pravegagen, plane = options.pravegagen.resolve(), large_plane()
    words = {word for name in options.cases for word in name.split("-")}
    for name in ("argocd", "redis-server", *(("flux", "kustomize-controller") if "flux" in words else ())):
        tool(name)
    if "operator" in words:
        subprocess.run(["go", "-C", ROOT / "operator", "build", "-o", plane.folder / NAME, "-trimpath", "."], check=True, env={**os.environ, "CGO_ENABLED": "0"})
    isolate_network()
    os.environ.update(KUBECONFIG=str(plane.state / "kubeconfig"), HOME=str(plane.folder), PATH=f"{plane.bin}:{os.environ['PATH']}")
    try:
        plane.start()
        guard.install(plane, pravegagen)
        if "operator" in words:
            start_operator(plane)
        if "flux" in words:
            start_flux(kubectl, functools.partial(start, plane), plane.folder)
        start_argocd(kubectl, functools.partial(start, plane), plane.folder / "argocd", pravegagen)
        with concurrent.futures.ThreadPoolExecutor(5) as pool:
            results = list(pool.map(functools.partial(passes, plane, pravegagen), options.cases))
    finally:
        plane.stop(options.logs)
    print(f"{results.count(True)} passed, {results.count(False)} failed")
    return 0 if all(results) else 1


if __name__ == "__main__":
    sys.exit(main())

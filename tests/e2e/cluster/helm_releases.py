"""The life of a release of the generated chart, with Helm 3 and Helm 4 side by side."""
from __future__ import annotations

import concurrent.futures
import pathlib

from cluster import Cluster, Failed, Stack, path_of, timed
from pages import Typist

# The second input has the value that an upgrade has set, and one more bookie.
CHANGES = "--set PravegaCluster.spec.pravega.controllerResources.requests.cpu=150m --set BookkeeperCluster.spec.replicas=2"


def release(cluster: Cluster, typist: Typist, helm: str) -> None:
    """Uses the name of the program as the name of the namespace and of the directory."""
    stack = Stack(cluster, helm, "pravega-pravega-controller")

    def step(what: str, commands: str) -> str:
        with timed(f"{helm}: {what}"):
            return typist.types(f"mkdir -p {helm}; cd {helm}\n{commands}\n")

    def test() -> None:
        output = step("test --logs", f"{helm} test streams -n {helm} --logs --timeout 8m")
        log = stack.kubectl("logs", "pravega-stream-check").strip()
        if not log or log not in output:
            raise Failed(f"{helm} test --logs does not print the log of the test pod:\n{output}")

    def expect(kind: str, name: str, path: str, value: str) -> None:
        found = stack.kubectl("get", kind, name, "-o", f"jsonpath={{{path}}}")
        if found != value:
            raise Failed(f"{helm}: {path} of {name} is {found}, not {value}")

    step("install", f"pravegagen init >cluster.yaml; pravegagen render -o chart=first cluster.yaml\n"
                    f"{helm} install streams first -n {helm} --create-namespace --wait --timeout 8m")
    test()
    stack.serves(100)
    step("upgrade", f"{helm} upgrade streams first -n {helm} --set controller.cpu.request=150m --wait --timeout 5m")
    expect("deployment", "pravega-pravega-controller", ".spec.template.spec.containers[0].resources.requests.cpu", "150m")
    step("a plan, then an upgrade", f"pravegagen apply --for=helm -n {helm} --yes {CHANGES} cluster.yaml\n"
                                    f"pravegagen render -o chart=second {CHANGES} cluster.yaml\n"
                                    f"{helm} upgrade streams second -n {helm} --reset-values --wait --timeout 5m\n"
                                    f"pravegagen diff --from-cluster --for=helm -n {helm} {CHANGES} cluster.yaml")
    output = step("a scale-down is rejected", f"if {helm} upgrade streams first -n {helm}; then exit 1; fi")
    if "from 2 to 1 removes bookies without decommissioning" not in output:
        raise Failed(f"{helm}: the scale-down failed for another reason:\n{output}")
    expect("statefulset", "bookkeeper-bookie", ".spec.replicas", "2")
    test()
    stack.serves(100)


def helm_releases(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    programs = {name: path_of(name) for name in ("helm3", "helm4")}
    typist = Typist(cluster, pravegagen, **programs)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        runs = [pool.submit(release, cluster, typist, helm) for helm in programs]
    if failures := [str(failure) for run in runs if (failure := run.exception())]:
        raise Failed("\n".join(failures))


CASES = {"helm-releases": (helm_releases, 3)}

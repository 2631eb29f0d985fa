"""A namespace in a service mesh, where every container also has a read-only root file system."""
from __future__ import annotations

import functools
import json
import pathlib
import subprocess
from typing import Any

from cluster import Cluster, Failed, K, Stack, wait_until
from moves import BK, CONFIG, TWO_COPIES, ZK, Owner

SIDECAR = "istio-proxy"
# Like Envoy, the sidecar ends only when its pod is deleted.
INJECTION = """[JSONPatch{op: "add", path: "/spec/containers/-", value: Object.spec.containers{
    name: "istio-proxy", image: "test/pause:1", command: ["bash", "-c", "trap exit TERM; sleep infinity & wait"],
    securityContext: Object.spec.containers.securityContext{readOnlyRootFilesystem: true, runAsUser: 1337}}}]"""
PRAVEGA_IMAGES = {f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"}, f"{BK}.image.imageSpec.repository": "pravega/bookkeeper",
                  f"{BK}.version": "0.13.0"}


def inject_sidecars(stack: Stack) -> None:
    """Adds a sidecar to every new pod unless the pod has Istio's opt-out label. The test's clients are exempt."""
    def resource(kind: str, spec: dict[str, Any]) -> dict[str, Any]:
        return {"apiVersion": "admissionregistration.k8s.io/v1beta1", "kind": kind, "metadata": {"name": "mesh"}, "spec": spec}

    def not_injected() -> str:
        return "" if SIDECAR in stack.kubectl("run", "probe", "--image=test/pause:1", "--dry-run=server", "-o", "json") else "no sidecar"

    selector = [{"key": key, "operator": "NotIn", "values": [value]} for key, value in (("sidecar.istio.io/inject", "false"), ("app", "test-client"))]
    pods = {"resourceRules": [{"apiGroups": [""], "apiVersions": ["v1"], "operations": ["CREATE"], "resources": ["pods"]}],
            "objectSelector": {"matchExpressions": selector}}
    stack.apply(resource("MutatingAdmissionPolicy", {"matchConstraints": pods, "reinvocationPolicy": "Never",
                                                     "mutations": [{"patchType": "JSONPatch", "jsonPatch": {"expression": INJECTION}}]}),
                resource("MutatingAdmissionPolicyBinding", {"policyName": "mesh"}))
    wait_until("the admission policy is active", 60, not_injected)


def check_pods(specs: list[tuple[str, dict[str, Any]]]) -> None:
    """Checks pairs of a Job name (empty for a server) and a pod spec: only servers have the sidecar, and every root is read-only."""
    for job, spec in specs:
        containers = spec["containers"] + spec.get("initContainers", [])
        names = [container["name"] for container in containers]
        if (SIDECAR in names) == bool(job):
            raise Failed(f"a pod of {job or 'a server'} has the containers {names}")
        if writable := [one["name"] for one in containers if not one.get("securityContext", {}).get("readOnlyRootFilesystem")]:
            raise Failed(f"these containers have a writable root file system: {writable}")
    jobs = sorted({job for job, _ in specs if job})
    print(f"      Jobs that ran without a sidecar: {' '.join(jobs)}", flush=True)
    if not all(any(job.startswith(owner) for job in jobs) for owner in ("zookeeper", "bookkeeper")):
        raise Failed("the installation and the scale-down must each run a Job")


def check_mounts(stack: Stack) -> None:
    for pod in stack.pods():
        if pod["status"]["phase"] == "Running":
            name = pod["metadata"]["name"]
            root = stack.kubectl("exec", name, "-c", pod["spec"]["containers"][0]["name"], "--", "grep", " / ", "/proc/mounts")
            if not root.split()[3].startswith("ro,"):
                raise Failed(f"the root file system of {name} is mounted for writing")


def mesh(cluster: Cluster, pravegagen: pathlib.Path, images: dict[str, Any]) -> None:
    owner = Owner(cluster, pravegagen, {**images, **TWO_COPIES, f"{CONFIG}.readOnlyRootFilesystem": True, f"{BK}.replicas": 3})
    stack = owner.stack
    inject_sidecars(stack)
    seen = cluster.state / "pods"
    with seen.open("w") as file:  # A plan deletes its Jobs, so their pods are recorded as they appear. The watch ends with the cluster.
        subprocess.Popen([K, "get", "pods", "-l", "app!=test-client", "--watch", "-o", r'jsonpath={.metadata.labels.job-name}|{.spec}{"\n"}'],
                         stdout=file, stderr=subprocess.DEVNULL)
    owner.installs()
    stack.kubectl("wait", "--for=condition=Complete", "job", "--all", "--timeout=2m")
    check_mounts(stack)
    owner.changes("a bookie is decommissioned", {f"{BK}.replicas": 2})
    owner.has_none("pods,pvc", "bookie-2")
    check_pods([(job, json.loads(spec)) for job, spec in (line.split("|", 1) for line in seen.read_text().splitlines())])
    print(f"      {stack.written} acknowledged events were read back", flush=True)


CASES = {"mesh": (functools.partial(mesh, images=PRAVEGA_IMAGES), 1), "mesh-apache": (functools.partial(mesh, images={}), 1)}

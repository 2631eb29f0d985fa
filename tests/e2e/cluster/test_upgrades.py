"""Clusters go through every supported release of Pravega, and move away from the upstream operators."""
from __future__ import annotations

import json
import shutil
from collections.abc import Callable

from harness.cluster import INPUTS
from harness.deployment import Deployment
from harness.handover import check_owners, handovers
from harness.outcomes import require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import BK, FIRST_STORE, OWN_CLIENTS, PRAVEGA_IMAGES, PV, SHARED_STORAGE, STORE, STORES, TWO_COPIES, ZK, Settings, containers
from harness.shipped_images import PUBLISHED_PRAVEGA, SHIPPED_PRAVEGA, expect_java, import_shipped_pravega
from harness.with_operator import KINDS, PV_KIND, apply_resources, install_crds, install_operator, stored_resources, wait_ready

# Each run is killed when it prints a line that matches the next pattern.
INSTALLATION_POINTS = ("Apply StatefulSet/zookeeper", "Pods ready: 0 of 3", "Wait for .* StatefulSet/bookkeeper-bookie",
                       "Apply StatefulSet/pravega-pravega-segment-store", "Wait for .* Deployment/pravega-pravega-controller")
UPGRADE_POINTS = ("Replace the outdated pods", "Pod/bookkeeper-bookie-2 is not ready", "Pod/bookkeeper-bookie-0 is not ready",
                  "Pod/pravega-pravega-segment-store-1 is not ready", "Update Deployment/pravega-pravega-controller")
# The segment stores advertise their names, so a restarted one returns with the same address.
STABLE_ADDRESS = {"name": "PUBLISHED_ADDRESS", "value": "$(POD_NAME).pravega-pravega-segmentstore-headless.$(POD_NAMESPACE).svc"}


def version(number: str) -> Settings:
    return {f"{BK}.version": number, f"{PV}.version": number}


def apply_with_kills(site: Deployment, points: tuple[str, ...]) -> None:
    """Fails if a run ends before its point, or if the cluster differs from the input after the last run."""
    for point in points:
        site.kill_apply(point)
    site.run("apply --yes")
    site.matches_input()
    require(not (unready := site.unready()), f"apply succeeded, but pods are not ready:\n{unready}")
    require("No changes are needed" in (output := site.run("apply --yes")), f"another run still has work to do:\n{output}")


def serves_in_operator_mode(site: Deployment) -> None:
    """The upstream probes accept every HTTP status, so the pods are ready before the segment containers are online."""
    def readiness() -> str:
        return site.kubectl("exec", f"deployment/{site.controller}", "--", "curl", "-sS", "http://localhost:10080/v1/health/readiness")

    site.wait(600)
    wait_until("the controller reports that it is ready", 180, lambda: "" if (answer := readiness()) == "true" else answer or "no answer")
    site.serves()


def prepare(site: Deployment) -> None:
    import_shipped_pravega(site)
    install_crds(site)


SIDE_BY_SIDE = Setup(2, at_once=2, prepare=prepare, memory_gib=16)


@on(SIDE_BY_SIDE)
def test_upgrades(site: Deployment) -> None:
    """A client writes during each step, and the segment stores of each release hand over their containers."""
    def step(what: str, settings: Settings, change: Callable[[], None] = site.run_plan) -> None:
        site.settings |= settings
        with timed(what), handovers(site):
            site.survives(change)
        check_owners(site, 2, 4)

    site.settings = {**PRAVEGA_IMAGES, **TWO_COPIES, **containers(4), **version("0.10.0"), **SHARED_STORAGE, f"{ZK}.replicas": 3,
                     f"{BK}.replicas": 3, STORES: 2, f"{PV}.pravega.segmentStoreContainerEnv": [STABLE_ADDRESS]}
    with timed("an installation that is killed five times serves a client"):
        apply_with_kills(site, INSTALLATION_POINTS)
        site.serves()
    step("to 0.11.0", version("0.11.0"))
    step("to 0.12.0", version("0.12.0"))
    step("to 0.13.0, with an apply that is killed five times", version("0.13.0"), lambda: apply_with_kills(site, UPGRADE_POINTS))
    for path in PRAVEGA_IMAGES:
        del site.settings[path]
    step("to Apache's images and the shipped image of Pravega", SHIPPED_PRAVEGA)
    expect_java(site, 17)
    step("back to the published image of Pravega", PUBLISHED_PRAVEGA)
    expect_java(site, 11)
    site.recovers()


@on(SIDE_BY_SIDE, namespace="default")
def test_from_operators(site: Deployment) -> None:
    """As docs/migration.md describes, root owns the files. Kubernetes sets the group of the servers' volumes, but not of long-term storage."""
    for name in ("cluster.yaml", "claim.yaml"):
        shutil.copy(INPUTS / "operators" / name, site.folder)
    with timed("the upstream operators' objects serve a client"):
        site.types("kubectl apply -f claim.yaml\npravegagen render --mode operator cluster.yaml | kubectl create -f -\n")
        serves_in_operator_mode(site)
    site.expect_failure("plan --from-cluster", 1, "PVG1913")
    user = f"{PV}.pravega.segmentStoreSecurityContext.runAsUser"
    site.changes("hardened mode, with segment stores of root", {user: 0, **OWN_CLIENTS})
    with timed("user 1000 everywhere"):
        site.kubectl("scale", f"statefulset/{STORE}", "--replicas=0")
        site.kubectl("wait", "--for=delete", f"pod/{FIRST_STORE}", "--timeout=5m")
        site.cluster.inside("chown", "-R", "1000:1000", site.volume_directory("tier2"))
        site.settings[user] = 1000
        site.run_plan()
        site.serves()


@on(SIDE_BY_SIDE)
def test_operator_adoption(site: Deployment) -> None:
    """The operator adopts the objects of the upstream operators without a restart, and then moves them to hardened mode."""
    def changes() -> None:
        install_operator(site)
        with timed("adopted"):
            wait_ready(site)
        require(site.uids("pods") == pods, "the adoption restarted a pod")
        with timed("moved to hardened mode"):
            site.kubectl("patch", "renderconfig/config", "--type=merge", "-p", '{"spec":{"podSecurity":"privileged","networkPolicy":{"clients":[{"podSelector":{}}]}}}')
            site.kubectl("annotate", f"{PV_KIND}/pravega", "pravegagen.io/mode=hardened")
            wait_until("the change starts", 600,
                       lambda: json.dumps([one["status"] for one in stored_resources(site)]) if pods <= site.uids("pods") else "")
            wait_ready(site)
        require(not pods & site.uids("pods") and site.uids("pvc") == claims, "a pod is not new, or the PVCs have changed")

    with timed("the upstream operators' objects serve a client"):
        site.kubectl("apply", "-f", INPUTS / "operators/claim.yaml")
        apply_resources(site, (INPUTS / "operators/cluster.yaml").read_text().replace("namespace: default", f"namespace: {site.namespace}"))
        for resource in stored_resources(site):
            site.kubectl("patch", resource["kind"], resource["metadata"]["name"], "--type=merge", "-p", '{"metadata":{"finalizers":["cleanUpZookeeper"]}}')
        site.types(f"kubectl get {KINDS} -o yaml | pravegagen render --mode operator - | kubectl create -f -\n")
        serves_in_operator_mode(site)
    pods, claims = site.uids("pods"), site.uids("pvc")
    site.survives(changes)

"""Faults that cases of several lanes cause."""
from __future__ import annotations

import contextlib
import json
import time
from collections.abc import Iterator

from harness.deployment import Deployment
from harness.outcomes import wait_until
from harness.stack import Stack


def delete_one_pod_of_each_server(site: Deployment) -> None:
    by_server = {pod["spec"]["containers"][0]["name"]: pod["metadata"]["name"] for pod in site.pods() if pod["status"]["phase"] == "Running"}
    site.kubectl("delete", "pod", *by_server.values())


def busiest_node(site: Deployment) -> str:
    """The first node is excluded, because it runs the clients."""
    return max(site.nodes[1:], key=[pod["spec"]["nodeName"] for pod in site.pods()].count)


def restart_all_nodes(site: Deployment) -> None:
    """All nodes lose their power. Their pods count as ready until the kubelets report otherwise."""
    def running() -> set[str]:
        return {one["containerID"] for pod in site.pods() for one in pod["status"].get("containerStatuses", []) if "running" in one["state"]}

    before = running()
    for on in (False, True):
        for node in site.nodes:
            site.cluster.power(node, on)
        time.sleep(5)
    wait_until("the kubelets miss their containers", 180, lambda: "\n".join(before & running()))
    site.wait(600)
    site.serves()


@contextlib.contextmanager
def frozen(site: Deployment, pod: str) -> Iterator[None]:
    server = site.processes(pod)[0]
    site.signal("STOP", server)
    yield
    site.signal("CONT", server)


@contextlib.contextmanager
def pending(site: Deployment, pod: str, taint: str = "dedicated") -> Iterator[None]:
    """Only a pod with a toleration can be scheduled meanwhile."""
    site.kubectl("taint", "nodes", *site.nodes, f"{taint}=x:NoSchedule")
    site.kubectl("delete", "pod", pod)
    wait_until(f"{pod} is unschedulable", 60, lambda: "" if "Unschedulable" in site.kubectl("get", "pods", "-o", "json") else "not yet")
    yield
    site.kubectl("taint", "nodes", *site.nodes, f"{taint}-")


def lose_volume(site: Deployment, claim: str) -> None:
    """A new pod of this PVC stays Pending."""
    volume = site.get("pvc", claim)["spec"]["volumeName"]
    site.kubectl("delete", "pv", volume, "--wait=false")
    site.kubectl("patch", "pv", volume, "--type=merge", "-p", '{"metadata": {"finalizers": null}}')


def delete_claims(site: Deployment, volume: str, *pods: str) -> None:
    site.kubectl("delete", "pvc", *(f"{volume}-{pod}" for pod in pods), "--wait=false")
    site.kubectl("delete", "pod", *pods)


def set_read_only(stack: Stack, is_read_only: bool, *pods: str) -> None:
    request = r"""exec 3<>/dev/tcp/localhost/8080
        printf 'PUT /api/v1/bookie/state/readonly HTTP/1.0\r\nContent-Length: %d\r\n\r\n%s' "${#0}" "$0" >&3
        head -n 1 <&3 | grep 200"""
    for pod in pods:
        stack.kubectl("exec", pod, "--", "bash", "-c", request, json.dumps({"readOnly": is_read_only}))

"""The scheduler's reaction to a zone that has no node yet."""
from __future__ import annotations

import pathlib

from cluster import Cluster, wait_until
from moves import CONFIG, ZK, Owner

ZONE = "topology.kubernetes.io/zone"


def empty_zone(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """Three nodes are in two zones. Without minDomains, the scheduler would place two members in one of them."""
    third = cluster.kubectl("get", "nodes", "-l", f"{ZONE}=zone-c", "-o", "name").strip()
    cluster.kubectl("label", "--overwrite", third, f"{ZONE}=zone-a")
    owner = Owner(cluster, pravegagen, {f"{ZK}.replicas": 3, f"{CONFIG}.nodes": 3, f"{CONFIG}.minDomains": 3,
                                        f"{CONFIG}.zones": ["zone-a", "zone-b", "zone-c"]})
    owner.typist.types(f"pravegagen init --only=zookeeper >cluster.yaml\n{owner.command('render')} | kubectl apply --server-side -f -\n")

    def pending_member() -> str:
        messages = cluster.kubectl("get", "pods", "-o", 'jsonpath={.items[*].status.conditions[?(@.reason=="Unschedulable")].message}')
        return "" if "topology spread constraints" in messages else cluster.kubectl("get", "pods", "-o", "wide")

    wait_until("a member waits for the third zone", 240, pending_member)
    cluster.kubectl("label", "--overwrite", third, f"{ZONE}=zone-c")
    owner.typist.types("kubectl rollout status statefulset/zookeeper --timeout=5m\n")


CASES = {"empty-zone": (empty_zone, 3)}

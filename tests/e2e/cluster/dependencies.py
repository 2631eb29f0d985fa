"""Plans whose order depends on who connects to whom, and rolling restarts. A client writes during each of them."""
from __future__ import annotations

import json
import pathlib

from certificates import PASSWORD, Authority, secret
from cluster import Cluster, Failed, timed
from moves import BK, TWO_COPIES, ZK, Owner

COMPONENTS = ("zookeeper", "bookie", "segment-store", "controller")


def running_pods(owner: Owner) -> dict[str, str]:
    """Maps the UID of each server pod to its name."""
    pods = [pod["metadata"] for pod in owner.stack.pods() if pod["status"]["phase"] == "Running"]
    return {pod["uid"]: pod["name"] for pod in pods if "deletionTimestamp" not in pod and "job-name" not in pod["labels"]}


def restart_everything(owner: Owner) -> None:
    before = running_pods(owner)
    with timed("every component is restarted"):
        owner.stack.survives(lambda: owner.runs(" ".join(["plan --from-cluster", *(f"--restart={name}" for name in COMPONENTS)])))
    after = running_pods(owner)
    if kept := [name for uid, name in before.items() if uid in after]:
        raise Failed(f"these pods were not restarted: {' '.join(kept)}")
    owner.typist.types(f"{owner.command('diff --from-cluster')}\n{owner.command('render')} | kubectl apply --server-side -f -\n")
    owner.stack.wait()
    if running_pods(owner) != after:
        raise Failed("kubectl apply restarted pods after --restart")


def dependencies(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """ZooKeeper's TLS is turned off, the bookies' headless Service is renamed, and every component is restarted."""
    tls = {"secretName": "zookeeper-tls", "quorum": "accept"}
    owner = Owner(cluster, pravegagen, {**TWO_COPIES, f"{ZK}.replicas": 3, f"{BK}.replicas": 3, f"{ZK}.tls": tls})
    stores = Authority(cluster.state / "authority").issue("zookeeper", ["zookeeper-client"])
    owner.stack.kubectl("apply", "-f", "-", text=json.dumps(secret("zookeeper-tls", {**stores, "password": PASSWORD})))
    owner.installs()
    del owner.settings[f"{ZK}.tls"]
    owner.changes("ZooKeeper's TLS is turned off", {})
    owner.changes("the bookies' headless Service is renamed", {f"{BK}.headlessSvcNameSuffix": "hl"})
    owner.has_none("services", "bookie-headless")
    print(f"      {owner.stack.written} acknowledged events were read back", flush=True)
    restart_everything(owner)
    owner.stack.serves()


CASES = {"dependencies": (dependencies, 1)}

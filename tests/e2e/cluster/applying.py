"""`pravegagen apply` on real nodes. Each change is killed at five points, and then run to its end."""
from __future__ import annotations

import pathlib
import shlex

from cluster import Cluster, Failed, timed
from moves import BK, PV, TWO_COPIES, Owner

# Each run is killed when it prints a line that matches the next pattern.
INSTALLATION_POINTS = ("Apply StatefulSet/zookeeper", "Pods ready: 0 of 1", "Wait for .* StatefulSet/bookkeeper-bookie",
                       "Apply StatefulSet/pravega-pravega-segment-store", "Wait for .* Deployment/pravega-pravega-controller")
UPGRADE_POINTS = ("Replace the outdated pods", "Pod/bookkeeper-bookie-2 is not ready", "Pod/bookkeeper-bookie-0 is not ready",
                  "Pod/pravega-pravega-segment-store-0 is not ready", "Update Deployment/pravega-pravega-controller")


def apply_with_kills(owner: Owner, points: tuple[str, ...]) -> None:
    """Fails if a run ends before its point, or if the cluster differs from the input after the last run."""
    command = owner.command("apply --yes")
    for point in points:
        owner.typist.types(f": >apply.log\n{command} >/dev/null 2>apply.log &\n"
                           f"until grep -Eq {shlex.quote(point)} apply.log; do kill -0 $! || {{ cat apply.log; exit 1; }}; sleep 0.05; done\n"
                           "kill -KILL $!\n")
    owner.typist.types(f"{command}\n{owner.command('diff --from-cluster')}\n")
    if unready := owner.stack.unready():
        raise Failed(f"apply succeeded, but pods are not ready:\n{unready}")
    if "No changes are needed" not in (output := owner.typist.types(f"{command}\n")):
        raise Failed(f"another run still has work to do:\n{output}")


def install_and_upgrade(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    owner = Owner(cluster, pravegagen, {})
    with timed("the laptop file is installed and serves a client"):
        apply_with_kills(owner, INSTALLATION_POINTS)
        owner.stack.serves()
    with timed("teardown deletes the cluster and its data"):
        owner.typist.types(f"{owner.command('teardown --delete-data --apply --yes')}\n")
        owner.has_none("pvc,sts,deploy,job,pdb")
    owner.stack.written = 0
    owner.settings = {**TWO_COPIES, f"{BK}.image.imageSpec.repository": "pravega/bookkeeper", f"{BK}.replicas": 3,
                      f"{BK}.version": "0.12.0", f"{PV}.version": "0.12.0"}
    with timed("version 0.12.0 is installed and serves a client"):
        owner.typist.types(f"{owner.command('apply')}\n")
        owner.stack.serves()
    owner.settings.update({f"{BK}.version": "0.13.0", f"{PV}.version": "0.13.0"})
    with timed("the cluster is upgraded while a client writes"):
        owner.stack.survives(lambda: apply_with_kills(owner, UPGRADE_POINTS))
    print(f"      acknowledged events that were read back: {owner.stack.written}")


CASES = {"apply": (install_and_upgrade, 1)}

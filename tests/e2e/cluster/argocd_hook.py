"""The real Argo CD runs the hook as a pod from the shipped image."""
from __future__ import annotations

import functools
import pathlib
import sys

from cluster import HERE, Cluster, timed, wait_until
from moves import BK, TWO_COPIES, Owner
from prometheus import Daemon
from shipped_images import archive_of, images

sys.path.insert(0, str(HERE.parent / "gitops"))
from controllers import Application, start_argocd


def removes_bookie(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    images(cluster, "node-1", "import", archive_of("pravegagen"))
    owner = Owner(cluster, pravegagen, dict(TWO_COPIES))
    owner.typist.types("pravegagen guard | kubectl apply -f -\n")
    start_argocd(cluster.kubectl, functools.partial(Daemon, cluster), cluster.state / "argocd", pravegagen)
    application = Application(cluster.kubectl, cluster.state / "default", "hook")
    application.create()

    def syncs(bookies: int) -> None:
        owner.settings[f"{BK}.replicas"] = bookies
        application.commit(owner.typist.types(f"{owner.command('convert')} 2>/dev/null\n"))
        with timed(f"a commit with {bookies} bookies is synced and healthy"):
            wait_until("the sync", 900, application.problems)

    syncs(3)
    owner.stack.serves()
    owner.stack.survives(lambda: syncs(2))
    owner.has_none("pods,pvc", "bookkeeper-bookie-2")
    print(f"      acknowledged events that were read back: {owner.stack.written}", flush=True)


CASES = {"argocd-hook": (removes_bookie, 1)}

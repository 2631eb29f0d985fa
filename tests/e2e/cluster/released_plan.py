"""The command of the latest released commit installs and changes a cluster, and today's command takes over."""
from __future__ import annotations

import os
import pathlib
import statistics
import time

from cluster import Cluster, timed
from moves import BK, TWO_COPIES, Owner
from released_build import LATEST, released_build

BOOKIES = 3
RUNS = int(os.environ.get("RUNS", "3"))


def change_pods(owner: Owner, program: pathlib.Path) -> str:
    """Returns the command that rolls out a new annotation to the bookies."""
    owner.settings[f"{BK}.annotations"] = {"example.com/revision": str(time.monotonic_ns())}
    return owner.command("apply --yes").replace("pravegagen", str(program), 1)


def rollout_seconds(owner: Owner, program: pathlib.Path) -> float:
    times = []
    for _ in range(RUNS):
        began = time.monotonic()
        owner.typist.types(f"{change_pods(owner, program)}\n")
        times.append(round(time.monotonic() - began))
    print(f"      rolling updates of {BOOKIES} bookies: {times} s", flush=True)
    return statistics.median(times)


def take_over(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    released = released_build() / "cmd/pravegagen/pravegagen"
    owner = Owner(cluster, pravegagen, {**TWO_COPIES, f"{BK}.replicas": BOOKIES})
    with timed(f"{LATEST} installs the cluster"):
        owner.typist.types(f"{change_pods(owner, released)}\n")
        owner.stack.serves()
    before = rollout_seconds(owner, released)

    def finish_plan() -> None:
        owner.typist.types(f"{change_pods(owner, released)} >log 2>&1 &\n"
                           "until grep -qs 'Pods up-to-date: 1 of' log; do kill -0 $! || { cat log; exit 1; }; sleep 0.2; done\nkill -KILL $!\n")
        owner.typist.types(f"{owner.command('apply --yes')}\n{owner.command('diff --from-cluster')}\n")

    with timed("the half-finished plan is finished"):
        owner.stack.survives(finish_plan)
    print(f"      a rolling update takes {rollout_seconds(owner, pravegagen) / before:.2f} times as long as with {LATEST}", flush=True)
    owner.stack.serves()


CASES = {"released-plan": (take_over, 1)}

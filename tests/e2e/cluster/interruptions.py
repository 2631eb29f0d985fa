"""A bookie scale-down is reverted, or disturbed by `kubectl scale`, while a client writes."""
from __future__ import annotations

import concurrent.futures
import os
import pathlib
import time
from collections.abc import Callable

from cluster import Cluster, wait_until
from moves import BK, TWO_COPIES
from repairs import BOOKIE, VOLUMES, Repairs, require

BOOKIES = 3
POD = f"{BOOKIE}-{BOOKIES - 1}"


def job_exists(site: Repairs, purpose: str) -> bool:
    return bool(site.stack.kubectl("get", "job", f"{POD}-{purpose}", "--ignore-not-found", "-o", "name"))


def stop_during_drain(site: Repairs) -> None:
    site.kill_apply(f"Job/{POD}-drain to complete")
    wait_until("the drain makes the bookie read-only", 240, lambda: "" if site.samples()[-1].read_only else "it is writable")


def scale_up_when(site: Repairs, is_due: Callable[[], bool]) -> None:
    """Restores the pod while `apply` runs. `apply` must fail and keep the PVCs."""
    claims = site.claims(POD)
    with concurrent.futures.ThreadPoolExecutor() as pool:
        run = pool.submit(site.typist.types, f"{site.command('apply --yes --timeout=8m')} 2>&1 || echo \"exit code $?\"\n")
        while not run.done() and not is_due():
            time.sleep(1)
        was_running = not run.done()
        site.stack.kubectl("scale", f"statefulset/{BOOKIE}", f"--replicas={BOOKIES}")
        output = run.result()
    require(was_running and output.rstrip().endswith("exit code 1") and f"was scaled to {BOOKIES}" in output,
            f"apply did not report the change:\n{output}")
    require(site.claims(POD) == claims, f"apply deleted a PVC of the restored pod:\n{output}")


def abandon(site: Repairs, what: str, interrupt: Callable[[], None], keeps_data: bool = True) -> None:
    """Starts a scale-down, which `interrupt` runs, and then applies the previous input."""
    def change() -> None:
        site.settings[f"{BK}.replicas"] = BOOKIES - 1
        interrupt()
        site.settings[f"{BK}.replicas"] = BOOKIES
        site.apply()

    site.give_ledger(POD)
    before = {*site.claims(POD).values(), *site.cookies(POD)}
    samples = site.sampled(what, change)
    after = {*site.claims(POD).values(), *site.cookies(POD)}
    require(samples[0].lists(POD), f"{POD} stored no ledger")
    require(len(samples[-1].running) == BOOKIES and not samples[-1].read_only, f"not all bookies are writable: {samples[-1]}")
    require(len(after) == len(VOLUMES) + 1 and after & before == (before if keeps_data else set()),
            f"the PVCs and the cookie were {before} and are {after}")
    site.has_none("job", POD)
    require("No changes are needed" in (output := site.apply()), f"another run still has work to do:\n{output}")


def interrupted_scale_down(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    selected = os.environ.get("SCENARIOS", "last-bookie,drain,decommission,cookie").split(",")
    replicated = {**TWO_COPIES, f"{BK}.replicas": BOOKIES}
    site = Repairs(cluster, pravegagen, {**dict.fromkeys(TWO_COPIES, "1"), f"{BK}.replicas": 2} if "last-bookie" in selected else replicated)
    site.install()
    if "last-bookie" in selected:
        # A single bookie gets required anti-affinity, which two bookies on one node cannot satisfy.
        site.scale_down(f"{BOOKIE}-1", 1)
        site.settings.update(replicated)
        site.apply()
    if "drain" in selected:
        abandon(site, "reverted during the drain", lambda: stop_during_drain(site))
    if "decommission" in selected:
        abandon(site, "restored during the decommission", lambda: scale_up_when(site, lambda: job_exists(site, "decommission")))
    if "cookie" in selected:
        abandon(site, "restored after the cookie was deleted",
                lambda: scale_up_when(site, lambda: job_exists(site, "retire") and not site.cookies(POD)), keeps_data=False)
    site.stack.recovers()


CASES = {"interrupted-scale-down": (interrupted_scale_down, 1)}

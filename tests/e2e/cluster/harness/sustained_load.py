"""Writes to a deployment whose volumes enforce their size."""
from __future__ import annotations

import collections
import itertools
from collections.abc import Callable
from typing import Any

from harness.cluster import Object
from harness.deployment import Deployment
from harness.load import Client, summary
from harness.outcomes import Failed, report, require
from harness.settings import containers, options, volume_sizes
from harness.volumes import volumes_of

MOST_USED_PERCENT = 80
# The stream has four segments, so at least four of the containers are idle and keep entry logs in use.
SMALL_VOLUMES = {**volume_sizes(journal="768Mi", ledger="2Gi"), **containers(8), **options({"writer.flush.threshold.milliseconds": 5000})}


def run_load(site: Deployment, during: Callable[[], object] = lambda: None, **properties: Any) -> dict[str, int]:
    """Every event must be verified, and no container may restart. Returns the peak usage of each kind of volume, in percent."""
    samples, peaks = itertools.count(1), collections.Counter[str]()

    def check_direct_memory() -> None:
        """A segment store that lacks direct memory keeps running, and closes its connections."""
        for pod in site.history.of("segment-store"):
            require("java.lang.OutOfMemoryError" not in pod.log(), f"{pod.name} has run out of memory")

    def observe(progress: Object) -> None:
        for claim, used in volumes_of(site).usage().items():
            kind = claim.split("-")[0]
            peaks[kind] = max(peaks[kind], used)
        during()
        if next(samples) % 25 == 0:
            report(f"{summary(progress)}; peak usage in percent: {dict(peaks)}")
            check_direct_memory()

    try:
        result = Client(site, **properties).finish(observe)
    finally:
        if site.restarted():
            exits = [one["lastState"] for pod in site.pods() for one in pod["status"].get("containerStatuses", [])]
            raise Failed(f"containers restarted: {site.restarted()} {exits}; peak usage in percent: {dict(peaks)}")
    report(f"{summary(result)}; peak usage in percent: {dict(peaks)}")
    check_direct_memory()
    return peaks


def sustains(site: Deployment, mebibytes: int, rate: int, during: Callable[[], object] = lambda: None, **properties: int) -> None:
    peaks = run_load(site, during, mebibytes=mebibytes, rate=rate, **properties)
    require(max(peaks.values()) <= MOST_USED_PERCENT, f"a volume was more than {MOST_USED_PERCENT}% full")
    for pod in site.history.of("bookie"):
        require("Transitioning Bookie to ReadOnly" not in pod.log(), f"{pod.name} became read-only")

"""Reads the identity of a deployment, and checks that a wrong input stops at its first pod."""
from __future__ import annotations

import re
import time

from harness.deployment import Deployment
from harness.outcomes import check_equal, report, require
from harness.settings import STORE, Settings
from harness.writers import starts


def recorded_identity(site: Deployment) -> dict[str, str]:
    """Returns the content of the znode, which is empty if the znode does not exist."""
    script = f'zkCli.sh -waitforconnection get /pravega/{site.name}/identity 2>&1 || true'
    output = site.kubectl("exec", "zookeeper-0", "--", "sh", "-c", script)
    values = dict(re.findall(r"(?m)^([\w.]+)=(.*)$", output))
    require("id" in values or "Node does not exist" in output, f"ZooKeeper does not answer: {output}")
    return values if "id" in values else {}


def check_seconds(site: Deployment) -> dict[str, float]:
    """Returns how long the last identity check of each running server has taken."""
    logs = {pod.name: site.log(pod.name) for pod in site.history.of("segment-store", "controller") if not pod.gone}
    return {name: int(found[1]) / 1000 for name, log in logs.items() if (found := re.search(r"identity check: passed in (\d+) ms", log))}


def stops_at_first_store(site: Deployment, mistake: Settings, *texts: str) -> None:
    """Applies the mistake with kubectl, and restores the settings afterwards. The caller applies those or another mistake."""
    last = max(name for name in starts(site) if name.startswith(STORE))
    others = {name: start for name, start in starts(site).items() if name.startswith(STORE) and name != last}
    identity, correct, began = recorded_identity(site), dict(site.settings), time.monotonic()
    site.settings.update(mistake)
    site.apply_manifests()
    site.settings = correct
    site.status_shows(f"{last}: ", "exit code 5", *texts, limit=120)
    report(f"status names the cause after {time.monotonic() - began:.0f} s")
    check_equal("the other segment stores keep running", {name: starts(site)[name] for name in others}, others)
    check_equal("the identity is unchanged", recorded_identity(site), identity)

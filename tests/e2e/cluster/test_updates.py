"""Clusters that a released commit created are updated while a client writes."""
from __future__ import annotations

import contextlib
import json
import re
import shlex
from collections.abc import Iterator

from harness.cluster import ROOT
from harness.deployment import Deployment
from harness.identity import recorded_identity
from harness.load import slow_writer, summary
from harness.outcomes import check_equal, report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import BK, BOOKIE, OWN_CLIENTS, POLICIES, PRAVEGA_BOOKIES, SHARED_STORAGE, STORE, STORES, TWO_COPIES, Settings, containers
from harness.with_operator import KINDS, apply_resources, install_crds, install_operator, stored_resources, wait_ready
from released_build import LATEST, OLDEST

REPLICATED: Settings = {**TWO_COPIES, **SHARED_STORAGE, **containers(3), f"{BK}.replicas": 4, STORES: 3}


def prepare_guarded(site: Deployment) -> None:
    install_crds(site)
    site.types("pravegagen guard | kubectl apply -f -\n")


GUARDED = Setup(at_once=2, prepare=prepare_guarded, policies=True, memory_gib=18)


@on(Setup(4, namespace="streams", within=GUARDED))
def test_update_oldest(site: Deployment) -> None:
    """Under the guard, a plan updates the README's example as the first released commit rendered it. ZooKeeper keeps its quorum."""
    site.use("streams", "pv")
    recorded = f"git -C {shlex.quote(str(ROOT))} show {OLDEST}:golden/hardened/minimal"
    with timed(f"the manifests of {OLDEST} serve a client"):
        site.types(f"{recorded}/input.yaml >cluster.yaml\n{recorded}/expected.yaml | kubectl apply --server-side -f -\n")
        site.wait(600)
        site.serves()
    site.settings = dict(OWN_CLIENTS)
    site.run("validate --old cluster.yaml")
    start = len(site.history.ready_members)
    site.changes("updated", {})
    check_equal("the ZooKeeper members restart one at a time", set(site.history.ready_members[start:]), {2, 3})


def install_latest(site: Deployment, settings: Settings) -> str:
    """Returns the released command."""
    released = site.released_command(LATEST)
    site.settings = REPLICATED | settings
    with timed(f"{LATEST} installs the cluster"):
        site.apply_manifests(released)
        site.wait(600)
    return released


@contextlib.contextmanager
def updated(site: Deployment) -> Iterator[None]:
    """The block must replace every segment store, and keep the cluster's identity."""
    writer = slow_writer(site)
    old_stores = site.uids("pods", STORE)
    identity = recorded_identity(site)
    require("pravegaservice.container.count" in identity, "the release has recorded no identity")
    with timed("updated"):
        yield
        site.wait(900)
    require(not old_stores & site.uids("pods"), "a segment store was not replaced")
    require(identity.items() <= recorded_identity(site).items(), "the update has changed the identity")
    report(summary(writer.stop()))


@on(Setup(within=GUARDED))
def test_update_by_apply(site: Deployment) -> None:
    """The released command is killed during a rolling update of the bookies. Today's command finishes it."""
    released = install_latest(site, PRAVEGA_BOOKIES | POLICIES)
    with updated(site):
        site.settings[f"{BK}.annotations"] = {"example.com/revision": "2"}
        site.kill_apply(f"Pod/{BOOKIE}-1 is not ready", program=released)
        site.run("apply --yes")
        site.matches_input()


def approve_update(site: Deployment) -> None:
    """The operator restarts no pod for a new release until the user approves its plan."""
    def digests() -> list[str]:
        return re.findall(r"pravegagen\.io/approve=\w+", json.dumps([one.get("status") for one in stored_resources(site)]))

    wait_until("the operator asks for approval", 180, lambda: "" if digests() else "not yet")
    site.kubectl("annotate", "pravegacluster", "--all", digests()[0])
    wait_until("the operator starts the plan", 180, lambda: " ".join(digests()))


@on(Setup(within=GUARDED))
def test_update_by_operator(site: Deployment) -> None:
    """The manifests have owner references, because they are rendered from the stored resources."""
    released = site.released_command(LATEST)
    site.settings = REPLICATED | OWN_CLIENTS
    with timed(f"{LATEST} installs the cluster"):
        apply_resources(site, site.output("convert", released))
        site.types(f"kubectl get {KINDS},renderconfig -o yaml >stored.yaml\n{released} render stored.yaml | kubectl apply --server-side -f -\n")
        site.wait(600)
    with updated(site):
        install_operator(site)
        approve_update(site)
        wait_ready(site)


@on(Setup(within=GUARDED))
def test_update_by_kubectl(site: Deployment) -> None:
    install_latest(site, {})
    with updated(site):
        site.apply_manifests()

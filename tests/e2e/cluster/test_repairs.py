"""Servers lose their nodes and volumes, and `apply --replace` repairs them or refuses to lose data."""
from __future__ import annotations

import time

from harness import faults
from harness.bookies import install_replicated, live_claims, remove_last_bookie, replace_bookie
from harness.credentials import create_key_stores
from harness.deployment import Deployment
from harness.outcomes import check, report, require, timed
from harness.replicas import sampler_of
from harness.runner import Setup, on
from harness.settings import BK, BOOKIE, LEDGERS, PRAVEGA_IMAGES, ZK, ZOOKEEPER

ZONED_BOOKIE, DEAD_BOOKIE = f"{BOOKIE}-zone-a-0", f"{BOOKIE}-3"


def install_in_zones(site: Deployment) -> None:
    site.kubectl("label", "node", site.nodes[-1], "topology.kubernetes.io/zone=zone-a", "--overwrite")
    install_replicated(site, {f"{ZK}.replicas": 3, f"{BK}.replicas": 3, f"{BK}.rackAwareness.zones": ["zone-a", "zone-b", "zone-c"]}, ZONED_BOOKIE)


def install_pravega_images(site: Deployment) -> None:
    """The bookies run BookKeeper 4.14, and connect to ZooKeeper with TLS."""
    create_key_stores(site, "zookeeper-tls", "zookeeper-client", "zookeeper-headless")
    install_replicated(site, {**PRAVEGA_IMAGES, f"{ZK}.replicas": 3, f"{ZK}.tls.secretName": "zookeeper-tls", f"{BK}.replicas": 5}, DEAD_BOOKIE)


SIDE_BY_SIDE = Setup(0, at_once=2, policies=True, memory_gib=16)
ZONES = Setup(4, install_in_zones, within=SIDE_BY_SIDE)
OLD_IMAGES = Setup(2, install_pravega_images, within=SIDE_BY_SIDE)


@on(ZONES)
def test_replace(site: Deployment) -> None:
    """The node of a bookie never returns."""
    def lose_node() -> None:
        site.cluster.lose_node(site.nodes[-1])
        site.kubectl("delete", "pod", ZONED_BOOKIE, "--wait=false")  # Kubernetes does the same after five minutes.

    replace_bookie(site, "replaced a bookie on a lost node", ZONED_BOOKIE, lose_node)


@on(ZONES)
def test_replace_member(site: Deployment) -> None:
    """The PersistentVolume of a ZooKeeper member disappears, so the pod stays Pending."""
    def repair() -> None:
        faults.lose_volume(site, f"data-{pod}")
        site.kubectl("delete", "pod", pod)
        site.status_shows(f"pravegagen apply --replace={pod}")
        site.run_apply(f"--replace={pod}")

    pod = f"{ZOOKEEPER}-1"
    old = live_claims(site, pod)
    with timed("replaced a ZooKeeper member with a lost volume"):
        site.survives(repair)
    new = live_claims(site, pod)
    output = site.zookeeper_cli(pod, "config") + site.zookeeper_cli(pod, "ls", f"{LEDGERS}/cookies")
    require(new != old and output.count(":participant") == 3 and f"[{BOOKIE}-" in output, f"the member has no vote or no data:\n{output[-1500:]}")
    site.run_apply(f"--replace={pod}")
    require(live_claims(site, pod) == new, "a second --replace deleted the new volume")


@on(ZONES, consumes=True)
def test_data_loss(site: Deployment) -> None:
    """Two bookies lose their data. Nothing is deleted until the loss is accepted, and no new bookie crashes."""
    pods = sorted(bookie.rsplit("-", 1)[0] for bookie in sampler_of(site).latest().ensembles[0])
    with timed("two bookies lost their data, and nothing was deleted"):
        faults.delete_claims(site, "ledger", *pods)
        site.status_shows(*(f"--replace={pod}" for pod in pods))
        before = live_claims(site)
        output = site.types(f"{site.command(f'apply --yes --replace={pods[0]}')} && exit 1 || true\n")
        require("PVG1915" in output and "no surviving replica" in output and live_claims(site) == before, output)
    with timed("both were replaced after --accept"):
        # The segment store stays unready if its containers have lost their logs, so the plan must not wait for it.
        site.run_apply(" ".join(f"--replace={pod} --accept=PVG1915=Pod/{pod}" for pod in pods) + " --accept=missing-pods")
        site.kubectl("wait", "--for=condition=Ready", *(f"pod/{pod}" for pod in pods))
    check("no bookie has crashed", [pod.name for pod in site.history.of("bookie") if site.restarts_of(pod)])
    site.status_shows("UnderReplicated")


@on(OLD_IMAGES)
def test_lost_quorum(site: Deployment) -> None:
    """The HTTP server of Pravega's bookie handles one request at a time. The queries of `status` must not block the liveness probe."""
    site.kubectl("cordon", site.nodes[0])
    site.kubectl("delete", "pod", f"{ZOOKEEPER}-1", f"{ZOOKEEPER}-2", "--wait=false")
    lost, durations = time.monotonic(), []
    with timed("status runs every ten seconds without a quorum"):
        while time.monotonic() - lost < 150:
            started = time.monotonic()
            output = site.status()
            durations.append(time.monotonic() - started)
            time.sleep(max(0, 10 - durations[-1]))
    report(f"{output}{len(durations)} calls; the slowest took {max(durations):.1f} s")
    require(max(durations) <= 30 and "NoQuorum" in output and output.endswith("exit code 5\n"), "status is too slow, or does not report the quorum")
    time.sleep(45)  # A blocked liveness probe needs several periods to restart a container.
    events = site.kubectl("get", "events", "-o", "custom-columns=POD:involvedObject.name,TEXT:message").splitlines()
    check("no liveness probe of a bookie fails", [line for line in events if line.startswith(BOOKIE) and "iveness probe" in line])
    report(f"restarts: {site.restarted()}")
    site.kubectl("uncordon", site.nodes[0])
    with timed("the cluster recovers"):
        site.wait(480)
        site.serves()


@on(OLD_IMAGES, consumes=True)
def test_decommission_old_images(site: Deployment) -> None:
    """A running bookie and a dead one are removed, and one with a deleted journal is replaced."""
    def lose_node() -> None:
        site.cluster.power(site.nodes[-1], on=False)
        site.kubectl("delete", "pod", DEAD_BOOKIE, "--force", "--grace-period=0")
        site.kubectl("delete", "pvc", f"journal-{DEAD_BOOKIE}", "--wait=false")  # kubectl can otherwise wait for the recreated PVC.
        site.status_shows(f"Pod/{DEAD_BOOKIE}: Unschedulable", f"--replace={DEAD_BOOKIE}")

    site.status_shows("writes          continue", never="\nexit code")
    require("DataHealthUnknown" not in (output := site.status()) and "OutsideQuorum" not in output, output)
    remove_last_bookie(site)
    remove_last_bookie(site, lose_node)
    pod = sampler_of(site).busy_bookie()
    replace_bookie(site, "replaced a bookie with a deleted journal", pod, lambda: faults.delete_claims(site, "journal", pod))

"""AutoRecovery in its own pod: it restores the replicas of a lost bookie, and a damaged ledger stops only that pod."""
from __future__ import annotations

import json
import pathlib

from cluster import Cluster, Stack, timed, wait_until
from health import options
from load import Client, summary
from manual_client import block
from moves import BK, CONFIG, PV, TWO_COPIES, Owner
from prometheus import Prometheus
from recovery import released_command
from repairs import BOOKIE, LEDGERS, Repairs, require

ZONES = ["zone-a", "zone-b", "zone-c"]
DAMAGED_LEDGERS = range(99990000, 99990006)
# Each ledger is closed, its only bookie does not exist, and its last fragment is empty. A worker visits the fragments in hash order, and
# sometimes repairs the empty one before it can crash, so there are several ledgers.
DAMAGED_METADATA = ('BookieMetadataFormatVersion\t2\nquorumSize: 1 ensembleSize: 1 ackQuorumSize: 1 length: 60 lastEntryId: 59 state: CLOSED '
                    'digestType: CRC32 password: ""\n' + "".join(f'segment {{ ensembleMember: "lost" firstEntryId: {entry} }}\n' for entry in range(61)))


def restarts(stack: Stack, component: str) -> dict[str, int]:
    pods = stack.cluster.get("-n", stack.namespace, "pods", "-l", f"component={component}")["items"]
    return {pod["metadata"]["uid"]: sum(one["restartCount"] for one in pod["status"].get("containerStatuses", [])) for pod in pods}


def lost_bookie(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The ledgers stay open, so Pravega deletes none of them."""
    site = Repairs(cluster, pravegagen, {f"{BK}.replicas": 3, f"{BK}.rackAwareness.zones": ZONES, f"{BK}.options.lostBookieRecoveryDelay": "10",
                                         **options({"bookkeeper.ledger.size.max": 2_100_000_000})})
    stack = site.stack
    site.install()
    print(f"      {summary(Client(stack, mebibytes=1800, rate=30, segments=16).finish())}", flush=True)
    sizes = {zone: int(stack.kubectl("exec", f"{BOOKIE}-{zone}-0", "--", "du", "-sm", "/bk/ledgers").split()[0]) for zone in ZONES}
    zone = max(sizes, key=sizes.__getitem__)
    require(sizes[zone] >= 1024, f"no bookie has 1 GiB of ledgers: {sizes}")
    writer = Client(stack, only="verify", mebibytes=1 << 20, rate=2, segments=16)
    with timed(f"{sizes[zone]} MiB of a lost bookie are re-replicated under load"), stack.peak_memory():
        stack.kubectl("scale", f"statefulset/{BOOKIE}-{zone}", "--replicas=0")
        wait_until("the bookie has stopped", 150, lambda: "it runs" if site.samples()[-1].runs(f"{BOOKIE}-{zone}-0") else "")
        wait_until("no ledger lists the lost bookie", 900, lambda: str(sample) if (sample := site.samples()[-1]).lacks_replicas() else "")
    print(f"      {summary(writer.stop())}", flush=True)
    require(not stack.restarted(), f"these pods restarted: {stack.restarted()}")
    stack.recovers()


def damage_ledger(stack: Stack) -> None:
    def zookeeper(*words: str) -> None:
        stack.kubectl("exec", "zookeeper-0", "--", "sh", "-c", 'zkCli.sh "$@" </dev/null || true', "sh", *words)

    for path in ("00", "00/9999"):
        zookeeper("create", f"{LEDGERS}/{path}")
    for ledger in DAMAGED_LEDGERS:
        zookeeper("create", f"{LEDGERS}/00/9999/L{ledger % 10000:04}", DAMAGED_METADATA)
    zookeeper("set", f"{LEDGERS}/underreplication/lostBookieRecoveryDelay", "600")  # Storing the same delay again starts an audit.


def damaged_ledger(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The ledger crashes the bookies of commit 7c1c3eb2. After the update, it crashes only AutoRecovery."""
    owner = Owner(cluster, pravegagen, {**TWO_COPIES, f"{BK}.replicas": 3, f"{BK}.metrics": {}, f"{PV}.pravega.metrics": {}})
    stack = owner.stack
    with timed("7c1c3eb2 installs the cluster"):
        owner.typist.types(f"{owner.command('render').replace('pravegagen', released_command(owner, '7c1c3eb2'), 1)} | kubectl apply --server-side -f -\n")
        stack.wait()
    writer = Client(stack, only="verify", mebibytes=1 << 20, event_bytes=1024, bytes_per_second=20 << 10, stall=600)
    wait_until("the client writes", 120, lambda: "" if writer.progress().get("sample", {}).get("written") else "not yet")
    with timed("the ledger crashes bookies"):
        damage_ledger(stack)
        wait_until("two bookies have crashed", 300, lambda: "" if sum(map(bool, restarts(stack, "bookie").values())) >= 2 else "they run")
    with timed("updated with missing-pods"):
        owner.typist.types(f"{owner.command('apply --yes --accept=missing-pods')}\n{owner.command('diff --from-cluster')}\n")
    bookies = restarts(stack, "bookie")

    monitoring = f"render -n default -o json --set={CONFIG}.monitoring.rules=true --set={CONFIG}.monitoring.podMonitor=true"
    owner.typist.types(f"{owner.command(monitoring)} >objects.json\n")
    prometheus = Prometheus(cluster, json.loads((owner.typist.folder / "objects.json").read_text()), ())

    def status() -> str:
        text = owner.typist.types('pravegagen status || echo "exit code $?"\n')
        return "" if all(phrase in text for phrase in ("AutoRecoveryDown", "UnderReplicated", "exit code 5")) and "--replace" not in text else text

    with timed("status and an alert name the problem"):
        wait_until("status reports AutoRecovery", 400, status)
        wait_until("the alert fires", 900, lambda: "" if "AutoRecoveryRestarting" in dict(prometheus.fired("rendered", prometheus.started)) else "no")
    attempts = prometheus.history('replication_worker_rereplicate_count{pod=~".*-autorecovery-.*"}', prometheus.started)
    require(attempts, "Prometheus has not scraped the metric that BookieUnderReplicated reads")
    require(restarts(stack, "bookie") == bookies and not any(bookies.values()), f"a bookie has restarted: {restarts(stack, 'bookie')}")

    with timed("the manual's commands find and delete the ledgers"):
        found = owner.typist.types(block("troubleshooting.md", "sh", "listunderreplicated"))
        for ledger in DAMAGED_LEDGERS:
            require(str(ledger) in found, found)
            owner.typist.types(block("troubleshooting.md", "sh", "deleteledger").replace("LEDGER", str(ledger)))
        wait_until("no ledger is under-replicated", 300, lambda: "" if "under-replicated ledgers: 0" in owner.typist.types("pravegagen status --wait=4m\n") else "no")
    print(f"      {summary(writer.stop())}", flush=True)


CASES = {"lost-bookie": (lost_bookie, 3), "damaged-ledger": (damaged_ledger, 1)}

"""AutoRecovery in its own pod: it restores the replicas of a lost bookie, and a damaged ledger stops only that pod."""
from __future__ import annotations

from harness.bookies import install_replicated
from harness.deployment import Deployment
from harness.load import Client, slow_writer, summary
from harness.manual import block
from harness.memory import peak_memory
from harness.outcomes import report, require, timed, wait_until
from harness.prometheus import Prometheus
from harness.replicas import sampler_of
from harness.runner import Setup, on
from harness.settings import AUTO_RECOVERY, BK, BOOKIE, CONFIG, LEDGERS, PV, TWO_COPIES, ZK, options
from harness.storage_servers import OUTSIDE

ZONES = ["zone-a", "zone-b", "zone-c"]
DAMAGED_LEDGERS = range(99990000, 99990006)
# Each ledger is closed, its only bookie does not exist, and its last fragment is empty. A worker visits the fragments in hash order, and
# sometimes repairs the empty one before it can crash, so there are several ledgers.
DAMAGED_METADATA = ('BookieMetadataFormatVersion\t2\nquorumSize: 1 ensembleSize: 1 ackQuorumSize: 1 length: 60 lastEntryId: 59 state: CLOSED '
                    'digestType: CRC32 password: ""\n' + "".join(f'segment {{ ensembleMember: "lost" firstEntryId: {entry} }}\n' for entry in range(61)))
SIDE_BY_SIDE = Setup(3, at_once=2, policies=True)


@on(SIDE_BY_SIDE)
def test_lost_bookie(site: Deployment) -> None:
    """The ledgers stay open, so Pravega deletes none of them."""
    install_replicated(site, {f"{BK}.replicas": 3, f"{BK}.rackAwareness.zones": ZONES, f"{BK}.options.lostBookieRecoveryDelay": "10",
                              **options({"bookkeeper.ledger.size.max": 2_100_000_000})})
    sampler = sampler_of(site)
    report(f"{summary(Client(site, mebibytes=1800, rate=30, segments=16).finish())}")
    sizes = {zone: int(site.kubectl("exec", f"{BOOKIE}-{zone}-0", "--", "du", "-sm", "/bk/ledgers").split()[0]) for zone in ZONES}
    zone = max(sizes, key=sizes.__getitem__)
    require(sizes[zone] >= 1024, f"no bookie has 1 GiB of ledgers: {sizes}")
    writer = Client(site, only="verify", mebibytes=1 << 20, rate=2, segments=16)
    with timed(f"{sizes[zone]} MiB of a lost bookie are re-replicated under load"), peak_memory(site):
        site.kubectl("scale", f"statefulset/{BOOKIE}-{zone}", "--replicas=0")
        wait_until("the bookie has stopped", 150, lambda: "it runs" if sampler.latest().runs(f"{BOOKIE}-{zone}-0") else "")
        wait_until("no ledger lists the lost bookie", 900, lambda: str(sample) if (sample := sampler.latest()).lacks_replicas() else "")
    report(f"{summary(writer.stop())}")
    site.nothing_restarted()
    site.recovers()


@on(SIDE_BY_SIDE)
def test_copied_pods(site: Deployment) -> None:
    """AutoRecovery and the Jobs start although the bookies' pod refers to its containers. `status` names a program that a node cannot execute."""
    reference = {"containerName": "bookie", "resource": "limits.memory", "divisor": "1Mi"}
    bookie = {"name": "bookie", "env": [{"name": "LIMIT", "valueFrom": {"resourceFieldRef": reference}}],
              "volumeMounts": [{"name": "limits", "mountPath": "/limits"}]}
    files = {"name": "limits", "downwardAPI": {"items": [{"path": "memory", "resourceFieldRef": reference}]}}
    site.install({f"{BK}.replicas": 2, f"{BK}.podTemplate.spec": {"containers": [bookie], "volumes": [files]}})
    limits = site.kubectl("exec", f"deployment/{AUTO_RECOVERY}", "--", "sh", "-c", 'echo "$LIMIT" "$(cat /limits/memory)"').split()
    require(limits == ["384", "384"], f"AutoRecovery has the memory limits {limits}")
    site.settings[f"{BK}.replicas"] = 1
    with timed("the Jobs remove a bookie"):
        site.run_apply()
    site.serves()

    site.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "foreign"}, "binaryData": {"program": "f0VMRgIBAQA="}})
    site.settings[f"{PV}.pravega.controllerPodTemplate.spec"] = {
        "volumes": [{"name": "foreign", "configMap": {"name": "foreign", "defaultMode": 0o555}}],
        "initContainers": [{"name": "foreign", "image": "pravega/pravega:0.13.0", "command": ["/foreign/program"],
                            "volumeMounts": [{"name": "foreign", "mountPath": "/foreign"}],
                            "securityContext": {"allowPrivilegeEscalation": False, "capabilities": {"drop": ["ALL"]}}}]}
    site.apply_manifests()
    site.status_shows("WrongArchitecture", "exit code 5", never="--replace", limit=120)


def damage_ledger(site: Deployment) -> None:
    def zookeeper(*words: str) -> None:
        site.kubectl("exec", "zookeeper-0", "--", "sh", "-c", 'zkCli.sh "$@" </dev/null || true', "sh", *words)

    for path in ("00", "00/9999"):
        zookeeper("create", f"{LEDGERS}/{path}")
    for ledger in DAMAGED_LEDGERS:
        zookeeper("create", f"{LEDGERS}/00/9999/L{ledger % 10000:04}", DAMAGED_METADATA)
    zookeeper("set", f"{LEDGERS}/underreplication/lostBookieRecoveryDelay", "600")  # Storing the same delay again starts an audit.


@on(SIDE_BY_SIDE)
def test_damaged_ledger(site: Deployment) -> None:
    """The ledger crashes the bookies of commit 7c1c3eb2. After the update, it crashes only AutoRecovery."""
    def crashed_bookies() -> list[str]:
        return [pod.name for pod in site.history.of("bookie") if site.restarts_of(pod)]

    # The update restarts ZooKeeper. With one member, that would end the session of the only controller, and the client could give up.
    site.settings = {**TWO_COPIES, f"{ZK}.replicas": 3, f"{BK}.replicas": 3, f"{BK}.metrics": {}, f"{PV}.pravega.metrics": {}}
    with timed("7c1c3eb2 installs the cluster"):
        site.apply_manifests(site.released_command("7c1c3eb2"))
        site.await_installation()
    writer = slow_writer(site, stall=600)
    with timed("the ledger crashes bookies"):
        damage_ledger(site)
        wait_until("two bookies have crashed", 300, lambda: "" if len(crashed_bookies()) >= 2 else "they run")
    site.settings[f"{CONFIG}.networkPolicy.metrics"] = [{"ipBlock": {"cidr": f"{OUTSIDE}/32"}}]  # This Prometheus is not a pod.
    with timed("updated with missing-pods"):
        site.run("apply --yes --accept=missing-pods")
        site.matches_input()
    bookies = site.uids("pods", BOOKIE)
    monitoring = f"--set={CONFIG}.monitoring.rules=true --set={CONFIG}.monitoring.podMonitor=true"
    prometheus = Prometheus(site.cluster, site.render(f"-n {site.namespace} {monitoring}"))
    site.status_shows("AutoRecoveryDown", "UnderReplicated", "exit code 5", never="--replace", limit=400)
    with timed("an alert names the problem"):
        wait_until("the alert fires", 900, lambda: "" if "AutoRecoveryRestarting" in dict(prometheus.fired("rendered", prometheus.started)) else "no")
    attempts = prometheus.history('replication_worker_rereplicate_count{pod=~".*-autorecovery-.*"}', prometheus.started)
    require(attempts, "Prometheus has not scraped the metric that BookieUnderReplicated reads")
    require(site.uids("pods", BOOKIE) == bookies and not crashed_bookies(), f"a bookie has restarted: {crashed_bookies()}")
    with timed("the manual's commands find and delete the ledgers"):
        found = site.types(block("troubleshooting.md", "sh", "listunderreplicated"))
        for ledger in DAMAGED_LEDGERS:
            require(str(ledger) in found, found)
            site.types(block("troubleshooting.md", "sh", "deleteledger").replace("LEDGER", str(ledger)))
        site.status_shows("under-replicated ledgers: 0", never="\nexit code", limit=540)
    report(summary(writer.stop()))

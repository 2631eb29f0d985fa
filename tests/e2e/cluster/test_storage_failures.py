"""Clusters with a full volume, lost metadata or the wrong long-term storage: the diagnosis, and the repair."""
from __future__ import annotations

import contextlib
from collections.abc import Iterator
from concurrent.futures import ThreadPoolExecutor

import pytest
from harness.cluster import INPUTS
from harness.deployment import Deployment
from harness.load import Client, summary
from harness.outcomes import Failed, report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import (
    BK,
    CONFIG,
    FIRST_BOOKIE,
    FIRST_STORE,
    PRAVEGA_BOOKIES,
    PRAVEGA_ZOOKEEPER,
    SHARED_STORAGE,
    STORAGE,
    STORE,
    STORES,
    ZK,
    Settings,
    containers,
    copies,
    options,
    volume_sizes,
)
from harness.sustained_load import SMALL_VOLUMES
from harness.volumes import install_on_ext4, volumes_of

# The manifests of this commit keep BookKeeper's default file sizes.
FILLING_RELEASE = "06c057b4"
THREE_REPLICAS = {**PRAVEGA_BOOKIES, **copies(3), f"{BK}.replicas": 3, **volume_sizes(journal="2560Mi", ledger="6Gi")}
SIDE_BY_SIDE = Setup(at_once=2, memory_gib=16)


def is_blocked(site: Deployment, *phrases: str) -> None:
    site.status_shows(*phrases, "exit code 5", never="--replace")


def checksums(site: Deployment, *claims: str) -> str:
    return site.cluster.inside("sh", "-c", 'find "$@" -type f -exec sha256sum {} + | sort | grep .', "sh", *map(site.volume_directory, claims))


def restarts_after_failed_start(site: Deployment) -> None:
    """BookKeeper's process does not exit if it cannot replay the journal. Only the liveness probe can restart it after the cause is gone."""
    unreadable = "/bk/journal/current/7fffffffffffffff.txn"
    site.kubectl("exec", FIRST_BOOKIE, "--", "mkdir", unreadable)
    site.kubectl("delete", "pod", FIRST_BOOKIE)
    wait_until("the start fails", 120, lambda: "" if "Exception while replaying journals" in site.log(FIRST_BOOKIE) else "no error in the log")
    site.kubectl("exec", FIRST_BOOKIE, "--", "rmdir", unreadable)
    with timed("the liveness probe restarts a bookie whose start failed"):
        site.wait(180)
    if "failed liveness probe" not in site.kubectl("get", "events", f"--field-selector=involvedObject.name={FIRST_BOOKIE},reason=Killing"):
        raise Failed("the bookie restarted without its liveness probe, so this check no longer reproduces the fault")


def repair_full_journals(site: Deployment, settings: Settings) -> None:
    released = site.released_command(FILLING_RELEASE)
    site.types(f"{released} init >cluster.yaml\n")
    install_on_ext4(site, settings, released)
    # With a larger window, the cache of these manifests can overflow before the journal does.
    written = Client(site, stream="filled", only="write", mebibytes=4096, rate=20, window=8, stall=40).finish(expected="stalled")
    report(f"the manifests of {FILLING_RELEASE}: {summary(written)}")
    is_blocked(site, *(f"{pod.name}: VolumeFull: the journal" for pod in site.history.of("bookie")))
    with timed("one apply repairs the cluster"):
        site.run("apply --yes")
        site.matches_input()
        site.types("pravegagen status --wait=5m\n")
    restarts_after_failed_start(site)
    report(summary(Client(site, written["acknowledged"], stream="filled", only="read").finish()))
    site.serves()


@on(Setup(within=SIDE_BY_SIDE))
def test_full_journal(site: Deployment) -> None:
    """This is the input of the case `load`, so it also shows that the case can fail."""
    repair_full_journals(site, SMALL_VOLUMES)


@on(Setup(within=SIDE_BY_SIDE))
def test_full_journals(site: Deployment) -> None:
    repair_full_journals(site, THREE_REPLICAS)


@on(Setup(within=SIDE_BY_SIDE))
def test_full_ledgers(site: Deployment) -> None:
    """A single ledger fills the volume, so garbage collection cannot free it. The test does the work of a CSI driver when the PVC grows."""
    site.kubectl("patch", "storageclass", "standard", "-p", '{"allowVolumeExpansion": true}')
    install_on_ext4(site, {**volume_sizes(ledger="2Gi"), **options({"bookkeeper.ledger.size.max": 2_100_000_000})},
                    expandable=f"ledger-{FIRST_BOOKIE}")
    written = Client(site, stream="filled", only="write", mebibytes=4096, rate=30, stall=30).finish(expected="stalled")
    is_blocked(site, "TooFewWritableBookies", "spec.storage.ledgerVolumeClaimTemplate", "SegmentContainerFailing")
    before = {pod["metadata"]["uid"] for pod in site.pods()}
    site.settings.update(volume_sizes(ledger="4Gi"))
    with ThreadPoolExecutor() as pool:
        # The plan waits for the segment store, which becomes ready only after the file system has grown.
        applying = pool.submit(site.run, "apply --yes --timeout=4m")
        site.kubectl("wait", f"pvc/ledger-{FIRST_BOOKIE}", "--for=jsonpath={.spec.resources.requests.storage}=4Gi", "--timeout=2m")
        volumes_of(site).expand(f"ledger-{FIRST_BOOKIE}")
        applying.result()
    if not before >= {pod["metadata"]["uid"] for pod in site.pods()}:
        raise Failed("apply must expand the PVC without replacing a pod")
    site.types("pravegagen status --wait=5m\n")
    report(f"{summary(Client(site, written['acknowledged'], stream='filled', only='read').finish())}")
    site.serves()


def lose_zookeeper(site: Deployment) -> None:
    """The segment store reports nothing here, because its image waits for a bookie before it starts the JVM with the identity check."""
    data = site.volume_directory("data-zookeeper-0")
    claims = [f"{kind}-{FIRST_BOOKIE}" for kind in ("journal", "ledger", "index")] + ["tier2"]

    @contextlib.contextmanager
    def stopped() -> Iterator[None]:
        site.kubectl("scale", "statefulsets,deployments", "--all", "--replicas=0")
        site.kubectl("delete", "pods", "--all", "--grace-period=5")
        yield
        site.kubectl("scale", "statefulsets,deployments", "--all", "--replicas=1")

    with stopped():
        site.cluster.inside("sh", "-ec", 'mv "$0" "$0.backup"; mkdir "$0"', data)
        before = checksums(site, *claims)
    is_blocked(site, f"{FIRST_BOOKIE}: MetadataMissing", f"{FIRST_STORE}: NotReady", "restore ZooKeeper's volumes")
    if "PVG1915" not in (output := site.types(f"{site.command(f'apply --yes --replace={FIRST_BOOKIE}')} || true\n")):
        raise Failed(f"--replace was not blocked:\n{output}")
    if checksums(site, *claims) != before:
        raise Failed("the files of the bookie or of long-term storage changed")
    with stopped():
        site.cluster.inside("sh", "-ec", 'rm -r "$0"; mv "$0.backup" "$0"', data)
    with timed("the restored ZooKeeper volume brings all events back"):
        site.wait()
        site.serves()


def reuse_storage(site: Deployment) -> None:
    site.run("teardown --delete-data --apply --yes")
    before = checksums(site, "tier2")
    site.apply_manifests()
    is_blocked(site, f"{FIRST_STORE}: MetadataMissing: Long-term storage", "CrashLoopBackOff")
    if checksums(site, "tier2") != before:
        raise Failed("the new cluster changed the files in long-term storage")


@pytest.mark.parametrize("bookies", ["apache", "pravega"])
@on(SIDE_BY_SIDE)
def test_unknown_data(site: Deployment, bookies: str) -> None:
    """With an empty ZooKeeper, the servers keep their data. A new cluster does not start on long-term storage that another one has used."""
    site.kubectl("apply", "-f", INPUTS / "operators/claim.yaml")
    site.install({**(PRAVEGA_BOOKIES if bookies == "pravega" else {}), f"{STORAGE}.filesystem": {"persistentVolumeClaim": {"claimName": "tier2"}}})
    lose_zookeeper(site)
    reuse_storage(site)


@on(Setup(2))
def test_node_local_storage(site: Deployment) -> None:
    """As on minikube, long-term storage is a directory of root on the second node. Pravega's ZooKeeper image must not trace a secret flag."""
    def has_printed_fix() -> bool:
        return any("chown -R" in site.log(f"{STORE}-{ordinal}", "-c", "long-term-storage") for ordinal in range(2))

    claim, password = "pravega-tier2", "not-for-the-log"
    site.settings = {f"{CONFIG}.nodes": 2, STORES: 2, **containers(2), **SHARED_STORAGE, **PRAVEGA_ZOOKEEPER,
                     f"{STORAGE}.filesystem.persistentVolumeClaimTemplate.storageClassName": "local-path",
                     f"{ZK}.pod.env": [{"name": "SERVER_JVMFLAGS", "value": f"-Dkey={password}"}]}
    site.apply(*(one for one in site.render() if one["kind"] == "PersistentVolumeClaim"))
    site.kubectl("wait", "pvc", claim, "--for=jsonpath={.status.phase}=Bound")
    site.kubectl("annotate", "--overwrite", "pvc", claim, "volume.kubernetes.io/storage-provisioner=k8s.io/minikube-hostpath")
    kubelet = site.cluster.inside("pgrep", "-f", "^[^ ]*kubelet .*node-2").split()[0]
    site.cluster.inside("nsenter", "--target", kubelet, "--mount", "mount", "-t", "tmpfs", "-o", "mode=755", "tmpfs", site.volume_directory(claim))
    site.apply_manifests()
    wait_until("a segment store reports that it may not write", 240, lambda: "" if has_printed_fix() else "it does not")
    site.status_shows(f"{claim}: NotShared", "exit code 5")
    site.kubectl("wait", "pod/zookeeper-0", "--for=condition=Ready", "--timeout=3m")
    traced = [line for line in site.log("zookeeper-0").splitlines() if line.startswith("+")]
    require(traced and password not in "".join(traced), f"the start script has traced {traced}")

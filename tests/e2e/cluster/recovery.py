"""Clusters with a full volume, lost metadata or another cluster's long-term storage: the diagnosis, and the repair."""
from __future__ import annotations

import contextlib
import functools
import pathlib
import shlex
from concurrent.futures import ThreadPoolExecutor

from certificates import PASSWORD, Authority, secret
from cluster import HERE, Cluster, Failed, timed, wait_until
from health import options
from load import PRAVEGA_BOOKIES, SMALL_VOLUMES, Client, Sized, summary, volume_sizes
from moves import BK, PV, TWO_COPIES, ZK, Owner
from pages import ROOT

BOOKIE, STORE = "bookkeeper-bookie-0", "pravega-pravega-segment-store-0"


def released_command(owner: Owner, commit: str = "06c057b4") -> str:
    """Returns the command of a released commit. The manifests of 06c057b4 keep BookKeeper's default file sizes and start on any storage."""
    owner.typist.types(f"git -C {shlex.quote(str(ROOT))} archive --prefix=released/ {commit} package.json bindings go | tar -x\n")
    return "node released/bindings/js/cli.js"


def is_blocked(owner: Owner, *phrases: str) -> None:
    """Waits until `status` exits with code 5, prints every phrase, and does not offer --replace."""
    def report() -> str:
        text = owner.typist.types('pravegagen status || echo "exit code $?"\n')
        return "" if all(phrase in text for phrase in (*phrases, "exit code 5")) and "--replace" not in text else text

    with timed(f"status reports {', '.join(phrases)}"):
        wait_until("status explains the problem", 240, report)


def checksums(cluster: Cluster, *claims: str) -> str:
    directories = [cluster.state / "volumes" / cluster.get("pvc", claim)["metadata"]["uid"] for claim in claims]
    return cluster.inside("sh", "-c", 'find "$@" -type f -exec sha256sum {} + | sort | grep .', "sh", *directories)


def restarts_after_failed_start(owner: Owner) -> None:
    """BookKeeper's process does not exit if it cannot replay the journal. Only the liveness probe can restart it after the cause is gone."""
    stack, unreadable = owner.stack, "/bk/journal/current/7fffffffffffffff.txn"
    stack.kubectl("exec", BOOKIE, "--", "mkdir", unreadable)
    stack.kubectl("delete", "pod", BOOKIE)
    wait_until("the start fails", 120, lambda: "" if "Exception while replaying journals" in stack.log(BOOKIE) else "no error in the log")
    stack.kubectl("exec", BOOKIE, "--", "rmdir", unreadable)
    with timed("the liveness probe restarts a bookie whose start failed"):
        stack.wait(180)
    if "failed liveness probe" not in stack.kubectl("get", "events", f"--field-selector=involvedObject.name={BOOKIE},reason=Killing"):
        raise Failed("the bookie restarted without its liveness probe, so this check no longer reproduces the fault")


def full_journal(cluster: Cluster, pravegagen: pathlib.Path, settings: dict[str, object]) -> None:
    owner = Sized(cluster, pravegagen, dict(settings))
    released = released_command(owner)
    owner.typist.types(f"{released} init >cluster.yaml\n")
    owner.install(released)
    # With a larger window, the cache of these manifests can overflow before the journal does.
    written = Client(owner.stack, stream="filled", only="write", mebibytes=4096, rate=20, window=8, stall=40).finish(expected="stalled")
    print(f"      the manifests of 06c057b4: {summary(written)}", flush=True)
    bookies = owner.stack.kubectl("get", "pods", "-l", "component=bookie", "-o", "jsonpath={.items[*].metadata.name}").split()
    is_blocked(owner, *(f"{pod}: VolumeFull: the journal" for pod in bookies))
    with timed("one apply repairs the cluster"):
        owner.typist.types(f"{owner.command('apply --yes')}\n{owner.command('diff --from-cluster')}\npravegagen status --wait=5m\n")
    restarts_after_failed_start(owner)
    print(f"      {summary(Client(owner.stack, written['acknowledged'], stream='filled', only='read').finish())}", flush=True)
    owner.stack.serves()


def full_ledgers(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """A single ledger fills the volume, so garbage collection cannot free it. The test does the work of a CSI driver when the PVC grows."""
    cluster.kubectl("patch", "storageclass", "standard", "-p", '{"allowVolumeExpansion": true}')
    owner = Sized(cluster, pravegagen, {**volume_sizes(ledger="2Gi"), **options({"bookkeeper.ledger.size.max": 2_100_000_000})})
    owner.install(expandable=f"ledger-{BOOKIE}")
    written = Client(owner.stack, stream="filled", only="write", mebibytes=4096, rate=30, stall=30).finish(expected="stalled")
    is_blocked(owner, "TooFewWritableBookies", "spec.storage.ledgerVolumeClaimTemplate", "SegmentContainerFailing")
    before = {pod["metadata"]["uid"] for pod in owner.stack.pods()}
    owner.settings.update(volume_sizes(ledger="4Gi"))
    with ThreadPoolExecutor() as pool:
        # The plan waits for the segment store, which becomes ready only after the file system has grown.
        applying = pool.submit(owner.typist.types, f"{owner.command('apply --yes --timeout=4m')}\n")
        owner.stack.kubectl("wait", f"pvc/ledger-{BOOKIE}", "--for=jsonpath={.spec.resources.requests.storage}=4Gi", "--timeout=2m")
        owner.expand(f"ledger-{BOOKIE}")
        applying.result()
    if not before >= {pod["metadata"]["uid"] for pod in owner.stack.pods()}:
        raise Failed("apply must expand the PVC without replacing a pod")
    owner.typist.types("pravegagen status --wait=5m\n")
    print(f"      {summary(Client(owner.stack, written['acknowledged'], stream='filled', only='read').finish())}", flush=True)
    owner.stack.serves()


def reuse_storage(cluster: Cluster, owner: Owner) -> None:
    owner.typist.types(f"{owner.command('teardown --delete-data --apply --yes')}\n")
    before = checksums(cluster, "tier2")
    owner.typist.types(f"{owner.command('render')} | kubectl apply --server-side -f -\n")
    is_blocked(owner, f"{STORE}: MetadataMissing: Long-term storage", "CrashLoopBackOff")
    if checksums(cluster, "tier2") != before:
        raise Failed("the new cluster changed the files in long-term storage")


def lose_zookeeper(cluster: Cluster, owner: Owner) -> None:
    data = cluster.state / "volumes" / cluster.get("pvc", "data-zookeeper-0")["metadata"]["uid"]
    claims = [f"{kind}-{BOOKIE}" for kind in ("journal", "ledger", "index")]

    @contextlib.contextmanager
    def stopped():
        owner.stack.kubectl("scale", "statefulsets,deployments", "--all", "--replicas=0")
        owner.stack.kubectl("delete", "pods", "--all", "--grace-period=5")
        yield
        owner.stack.kubectl("scale", "statefulsets,deployments", "--all", "--replicas=1")

    with stopped():
        cluster.inside("sh", "-ec", 'mv "$0" "$0.backup"; mkdir "$0"', data)
        before = checksums(cluster, *claims)
    is_blocked(owner, f"{BOOKIE}: MetadataMissing", f"{STORE}: MetadataMissing", "restore ZooKeeper's volumes")
    if "PVG1915" not in (output := owner.typist.types(f"{owner.command(f'apply --yes --replace={BOOKIE}')} || true\n")):
        raise Failed(f"--replace was not blocked:\n{output}")
    if checksums(cluster, *claims) != before:
        raise Failed("the bookie's files changed")
    with stopped():
        cluster.inside("sh", "-ec", 'rm -r "$0"; mv "$0.backup" "$0"', data)
    with timed("the restored ZooKeeper volume brings all events back"):
        owner.stack.wait()
        owner.stack.serves()


def unknown_data(cluster: Cluster, pravegagen: pathlib.Path, settings: dict[str, object]) -> None:
    owner = Owner(cluster, pravegagen, {**settings, f"{PV}.pravega.longtermStorage.filesystem": {"persistentVolumeClaim": {"claimName": "tier2"}}})
    cluster.kubectl("apply", "-f", "-", text=(HERE / "operators/claim.yaml").read_text())
    owner.installs()
    lose_zookeeper(cluster, owner)
    reuse_storage(cluster, owner)


def known_data_with_tls(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    """The start scripts query ZooKeeper only if they find data, so the servers must restart to use its TLS."""
    owner = Owner(cluster, pravegagen, {f"{ZK}.tls.secretName": "zookeeper-tls"})
    stores = Authority(cluster.state / "authority").issue("zookeeper", ["zookeeper-client"])
    owner.stack.apply(secret("zookeeper-tls", {**stores, "password": PASSWORD}))
    owner.installs()
    with timed("the bookie and the segment store restart on their data"):
        owner.stack.kubectl("delete", "pod", BOOKIE)
        owner.stack.recovers()


THREE_REPLICAS = {**PRAVEGA_BOOKIES, **dict.fromkeys(TWO_COPIES, "3"), f"{BK}.replicas": 3, **volume_sizes(journal="2560Mi", ledger="6Gi")}
CASES = {
    # This is the input of the case `load`, so it also shows that the case fails with the manifests of 06c057b4.
    "full-journal": (functools.partial(full_journal, settings=SMALL_VOLUMES), 1),
    "full-journals": (functools.partial(full_journal, settings=THREE_REPLICAS), 1),
    "full-ledgers": (full_ledgers, 1),
    "known-data-tls": (known_data_with_tls, 1),
    "unknown-data": (functools.partial(unknown_data, settings={}), 1),
    "unknown-data-4.14": (functools.partial(unknown_data, settings=PRAVEGA_BOOKIES), 1),
}

"""The servers check the cluster's identity. The cases use only `render` and kubectl, and no guard is installed."""
from __future__ import annotations

import contextlib
import re
import statistics
from collections.abc import Iterator
from datetime import datetime

import pytest
from harness import storage_servers
from harness.deployment import Deployment
from harness.identity import check_seconds, recorded_identity, stops_at_first_store
from harness.load import Client, slow_writer, summary
from harness.manual import block, only_block
from harness.outcomes import check, check_equal, report, require, wait_until
from harness.runner import Setup, on
from harness.settings import BK, BOOKIE, CONFIG, FIRST_STORE, LEDGERS, PV, STORAGE, STORE, STORES, ZK, Settings, containers, options
from harness.writers import install_available

LAST_WITHOUT_IDENTITY, LAST_WITHOUT_ENDPOINT = "a4d1476d", "23aefe45"
COUNT = "pravegaservice.container.count"
REGISTRATION = "ZKSegmentContainerManager"  # This class logs when a segment store joins its cluster.
PREFIX = f"{STORAGE}.s3.prefix"
EMPTY_CLAIM = {"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "empty"},
               "spec": {"accessModes": ["ReadWriteMany"], "resources": {"requests": {"storage": "1Gi"}}}}
OTHER_ENSEMBLE = """apiVersion: zookeeper.pravega.io/v1beta1
kind: ZookeeperCluster
metadata: {name: other}
spec: {replicas: 1, image: {repository: zookeeper, tag: 3.9.6}, pod: {resources: {requests: {cpu: 50m, memory: 512Mi}, limits: {memory: 512Mi}}}}
"""
MISTAKES = {
    "count": (containers(12), f"IdentityMismatch: {COUNT} is 12, but the cluster's data was written with 6", "controller.container.count is 12"),
    "volume": ({f"{STORAGE}.filesystem": {"persistentVolumeClaim": {"claimName": "empty"}}}, "claimName=empty", "whose data is in claimName=pravega-tier2"),
    "name": (options({"pravegaservice.clusterName": "streams", "bookkeeper.ledger.path": LEDGERS}), "MetadataMissing", "clusterName=pravega", "clusterName=streams"),
    "ensemble": ({f"{CONFIG}.assert": None, **{f"{kind}.zookeeperUri": "other-client:2181" for kind in (BK, PV)}},
                 "MetadataMissing", "ZooKeeper at zookeeper-0", "ZooKeeper at other-client"),
}


def keeps_writing(writer: Client) -> None:
    writer.await_writes(writer.written() + 100)


@contextlib.contextmanager
def reverted(site: Deployment) -> Iterator[None]:
    """A client writes during the block. A plain apply of the deployment's settings must then repair the cluster."""
    writer = slow_writer(site)
    yield
    keeps_writing(writer)
    site.apply_manifests()
    site.wait()
    report(summary(writer.stop()))


def install_on_volume(site: Deployment) -> None:
    install_available(site)
    site.apply(EMPTY_CLAIM)
    site.serves()


SIDE_BY_SIDE = Setup(at_once=2, memory_gib=18)
ON_VOLUME = Setup(5, install_on_volume, namespace="streams", within=SIDE_BY_SIDE)


@pytest.mark.parametrize("mistake", MISTAKES)
@on(ON_VOLUME)
def test_wrong_setting(site: Deployment, mistake: str) -> None:
    """The first segment store refuses the setting, and the others keep serving."""
    if mistake == "ensemble":
        site.types(f"pravegagen render - <<'END' | kubectl apply -f -\n{OTHER_ENSEMBLE}END\nkubectl rollout status statefulset/other\n")
    with reverted(site):
        stops_at_first_store(site, *MISTAKES[mistake])
    report(f"seconds of the identity checks: {check_seconds(site)}")
    check_equal("a refusal writes nothing", list(site.volume_directory("empty").iterdir()), [])


@on(ON_VOLUME)
def test_removed_bookies(site: Deployment) -> None:
    """`status` prints the command that brings back the bookies which `kubectl scale` has removed."""
    writer = slow_writer(site)
    site.kubectl("scale", f"statefulset/{BOOKIE}", "--replicas=2")
    cure = f"kubectl scale statefulset {BOOKIE} --replicas=4 -n streams"
    site.status_shows("BookiesRemoved", cure, "exit code 5", limit=120)
    site.types(f"{cure}\n")
    site.wait()
    keeps_writing(writer)
    report(summary(writer.stop()))
    site.serves()


@on(ON_VOLUME, consumes=True)
def test_renamed_cluster(site: Deployment) -> None:
    """A PravegaCluster with a new name is refused on the previous volume, and the first bookie refuses its new ledger path."""
    writer = slow_writer(site)
    identity = recorded_identity(site)
    site.settings = {"PravegaCluster.metadata.name": "renamed", f"{STORAGE}.filesystem": {"persistentVolumeClaim": {"claimName": "pravega-tier2"}},
                     f"{PV}.pravega.controllerReplicas": 1}
    site.apply_manifests()
    site.status_shows("renamed-pravega-segment-store-0: MetadataMissing", f"{BOOKIE}-3: MetadataMissing")
    keeps_writing(writer)
    site.kubectl("delete", "statefulsets,deployments", "-l", "pravega_cluster=renamed", "--cascade=foreground")
    site.settings = {}
    site.apply_manifests()
    site.wait()
    report(summary(writer.stop()))
    site.serves()
    check_equal("the identity is unchanged", recorded_identity(site), identity)


def in_bucket(site: Deployment, path: str, *words: str) -> str:
    endpoint = site.settings[STORAGE]["s3"]["endpoint"]
    return site.cluster.inside("curl", "-fsS", "-H", storage_servers.S3_SIGNATURE, *words, f"{endpoint}/my-streams{path}")


def keys_below(site: Deployment, prefix: str) -> list[str]:
    return re.findall("<Key>(.*?)</Key>", in_bucket(site, f"?prefix={prefix}"))


@pytest.mark.parametrize("storage", ["volume", "s3"])
@on(SIDE_BY_SIDE)
def test_second_cluster(site: Deployment, storage: str) -> None:
    """A second cluster on a used location never starts a segment store. The first one is stopped, so that any change would show."""
    def content() -> object:
        if storage == "s3":
            return re.findall("<Contents>.*?</Contents>", in_bucket(site, ""), re.DOTALL)
        return {path: path.is_file() and path.read_bytes() for path in site.volume_directory("pravega-tier2").rglob("*")}

    site.install(storage_servers.s3(site) if storage == "s3" else {})
    site.kubectl("scale", f"statefulset/{STORE}", "--replicas=0")
    site.kubectl("wait", "--for=delete", f"pod/{FIRST_STORE}", "--timeout=3m")
    first, before = dict(site.settings), content()
    location = {PREFIX: "pravega/"} if storage == "s3" else {f"{STORAGE}.filesystem": {"persistentVolumeClaim": {"claimName": "pravega-tier2"}}}
    site.settings |= {**location, **{f"{kind.removesuffix('.spec')}.metadata.name": name for kind, name in ((ZK, "zk2"), (BK, "bk2"), (PV, "second"))}}
    site.apply_manifests()
    site.status_shows("second-pravega-segment-store-0: MetadataMissing", "belongs to the cluster", "exit code 5")
    require(REGISTRATION not in site.log("second-pravega-segment-store-0"), "the second cluster has started")
    require(before and content() == before, "the second cluster has changed long-term storage")
    site.kubectl("delete", "statefulsets,deployments", "-l", "app.kubernetes.io/instance in (zk2,bk2,second)", "--cascade=foreground")
    site.settings = first
    site.kubectl("scale", f"statefulset/{STORE}", "--replicas=1")
    site.wait()
    site.serves()


@on(SIDE_BY_SIDE)
def test_reverted_count(site: Deployment) -> None:
    """A cluster without an identity has run with 12 containers for a while. It gets its original count, and a lost marker needs the override."""
    def missing_log() -> str:
        output = site.kubectl("exec", "zookeeper-0", "--", "sh", "-c", "zkCli.sh -waitforconnection ls -R /pravega/pravega/segmentstore || true")
        return "" if "/containers/1/1/11" in output else "the last container has no log"

    released = site.released_command(LAST_WITHOUT_IDENTITY)
    site.install(containers(8), released)
    site.settings |= containers(12)
    site.apply_manifests(released)
    site.kubectl("delete", "replicasets", "-l", "component=pravega-controller")  # The previous controller would keep the previous map.
    wait_until("12 containers have run", 300, missing_log)
    site.apply_manifests()
    site.status_shows(f"{COUNT} is 12, but the cluster was created with 8 segment containers. Another 4 were added", "exit code 5")
    check_equal("no identity is recorded", recorded_identity(site), {})
    site.settings |= containers(8)
    site.apply_manifests()
    site.wait()
    site.serves()
    check_equal("the original count is recorded", recorded_identity(site)[COUNT], "8")

    (site.volume_directory("pravega-tier2") / "_system/cluster.identity").unlink()
    site.kubectl("delete", "pod", FIRST_STORE)
    site.status_shows("lacks the marker", "(token ")
    token = re.search(r"\(token (\w+)\)", site.status())[1]
    option = re.search(r"-Dpravegagen\S*=", block("identity.md", "yaml", "acceptIdentity"))[0] + token
    site.settings[f"{PV}.pravega.segmentStoreJVMOptions"] = ["-Xmx512m", "-XX:MaxDirectMemorySize=640m", option]
    site.apply_manifests()
    site.wait()
    site.serves()


@on(Setup(5, namespace="streams", memory_gib=16))
def test_update_with_wrong_settings(site: Deployment) -> None:
    """A cluster without an identity gets none with another bucket or count. With an identity, it refuses an empty bucket and a copy."""
    install_available(site, storage_servers.s3(site), site.released_command(LAST_WITHOUT_IDENTITY))
    in_bucket(site, "/foreign/_system/containers/_sysjournal.epoch1.container0.file1", "-X", "PUT", "-d", "journal")
    with reverted(site):
        stops_at_first_store(site, containers(12), f"{COUNT} is 12, but the cluster was created with 6", "controller.container.count is 12")
        stops_at_first_store(site, {PREFIX: "empty/"}, "s3.prefix=empty) lacks the chunks")
        stops_at_first_store(site, {PREFIX: "foreign/"}, "s3.prefix=foreign) lacks the chunks")
        check_equal("no identity is recorded", recorded_identity(site), {})
        check_equal("no marker is written", (keys_below(site, "empty/"), len(keys_below(site, "foreign/"))), ([], 1))
    check_equal("the update records the count", recorded_identity(site)[COUNT], "6")
    report(f"seconds of the identity checks: {check_seconds(site)}")
    marker = "_system/cluster.identity"
    in_bucket(site, f"/copy/{marker}", "-X", "PUT", "-H", f"x-amz-copy-source: /my-streams/pravega/{marker}")
    with reverted(site):
        stops_at_first_store(site, {PREFIX: "empty/"}, "s3.prefix=empty) lacks the marker", "s3.prefix=pravega.")
        stops_at_first_store(site, {PREFIX: "copy/"}, "to which other segment stores still write")


def install_without_endpoint(site: Deployment) -> None:
    small = {f"{PV}.pravega.segmentStoreJVMOptions": ["-Xmx512m", "-XX:MaxDirectMemorySize=640m"],
             f"{PV}.pravega.segmentStoreResources": {"requests": {"cpu": "200m", "memory": "1408Mi"}, "limits": {"memory": "1408Mi"}}}
    site.install({**storage_servers.s3(site), STORES: 2, **containers(4), **small}, site.released_command(LAST_WITHOUT_ENDPOINT))


ON_S3 = Setup(1, install_without_endpoint)


@on(ON_S3)
def test_copy_at_another_endpoint(site: Deployment) -> None:
    """A fresh copy of the bucket stops at the first pod, both together with the update that records the endpoint and after it."""
    def fresh_copy() -> Settings:
        site.cluster.inside(*storage_servers.COPY_BUCKET, f"{original}/my-streams", f"{other}/my-streams", "pravega/")
        return {STORAGE: {"s3": {**site.settings[STORAGE]["s3"], "endpoint": other}}}

    original, other = site.settings[STORAGE]["s3"]["endpoint"], storage_servers.start_s3(site)
    require("endpoint" not in recorded_identity(site), "the release has recorded an endpoint")
    with reverted(site):
        stops_at_first_store(site, fresh_copy(), "IdentityMismatch", "lacks the chunks that the cluster has written last")
    report(f"seconds of the identity checks: {check_seconds(site)}")
    check_equal("the update records the endpoint", recorded_identity(site)["endpoint"].replace("\\", ""), original.removeprefix("http://"))
    with reverted(site):
        stops_at_first_store(site, fresh_copy(), "IdentityMismatch", "to which other segment stores still write")
    site.recovers()


@on(ON_S3, consumes=True)
def test_failed_patch(site: Deployment) -> None:
    """The servers have the rendered JAR. A damaged patch ends the start of a release, and `status` reports it for another build."""
    def with_boot_files(*paths: str) -> None:
        volume = {"name": "boot", "configMap": {"name": "boot", "items": [{"key": "text", "path": path} for path in paths]}}
        container = {"name": "pravega-controller", "volumeMounts": [{"name": "boot", "mountPath": "/boot-files"}],
                     "env": [{"name": "JAVA_TOOL_OPTIONS", "value": "-Xbootclasspath/a:/boot-files"}]}
        site.settings[f"{PV}.pravega.controllerPodTemplate"] = {"spec": {"containers": [container], "volumes": [volume]}}
        site.apply_manifests()

    site.apply_manifests()
    site.wait()
    digests = re.findall("[0-9a-f]{64}", site.types(only_block("SECURITY.md", site.folder, "kubectl exec")))
    require(len(digests) == 3 and len(set(digests)) == 1, f"the JARs differ: {digests}")
    site.kubectl("create", "configmap", "boot", "--from-literal=text=not a class")
    with_boot_files("pravegagen/ReaderCompactionPatch.class")
    site.status_shows("PatchFailed: The agent cannot apply the patches reader-compaction", "The server is Pravega 0.13.0", "exit code 5")
    with_boot_files("pravegagen/ReaderCompactionPatch.class", "io/pravega/Fork.class")
    site.wait()
    site.status_shows("PatchesMissing: the agent cannot apply the patches reader-compaction ")
    site.serves()


def start_seconds(site: Deployment) -> float:
    """Restarts the segment store, and returns the time from the start of its JVM to its registration."""
    site.kubectl("delete", "pod", FIRST_STORE)
    wait_until("the segment store registers", 120, lambda: "" if REGISTRATION in site.log(FIRST_STORE) else "it has not")
    lines = site.log(FIRST_STORE, "--timestamps").splitlines()
    began, ended = (datetime.fromisoformat(next(line for line in lines if text in line).split()[0]) for text in ("JAVA_OPTS=", REGISTRATION))
    return (ended - began).total_seconds()


def storage_metrics(site: Deployment) -> dict[str, float]:
    text = site.kubectl("exec", FIRST_STORE, "--", "curl", "-fsS", "localhost:6061/prometheus")
    return {name: float(value) for name, value in re.findall(r"(?m)^(pravega_segmentstore_storage\w+)\S* (\S+)$", text)}


def metrics_after_flush(site: Deployment) -> set[str]:
    """The gauges of a container's metadata appear when it is flushed, which a new stream causes within 30 seconds."""
    def problem() -> str:
        metrics = storage_metrics(site)
        has_written = any(value > 0 for name, value in metrics.items() if "slts_write_bytes" in name)
        return "" if has_written and "pravega_segmentstore_storage_size_metadata_0_attributes_index" in metrics else str(metrics)

    site.wait()
    writer = slow_writer(site)
    wait_until("the metrics show a flush", 120, problem)
    writer.stop()
    return set(storage_metrics(site))


@on(Setup())
def test_cost_of_the_check(site: Deployment) -> None:
    """The check shares the server's JVM. With S3, whose client is the slowest to load, it delays a start by at most 3 s and hides no metric."""
    site.install({**storage_servers.s3(site), f"{PV}.pravega.metrics": {}}, site.released_command(LAST_WITHOUT_IDENTITY))
    before, metrics = [start_seconds(site) for _ in range(5)], metrics_after_flush(site)
    site.apply_manifests()
    site.wait()
    after = [start_seconds(site) for _ in range(5)]
    report(f"seconds until the registration: {before} without the check, {after} with it; the checks took {check_seconds(site)}")
    require(statistics.median(after) - statistics.median(before) <= 3, "the check delays the start by more than 3 s")
    check("the storage metrics remain", sorted(metrics - metrics_after_flush(site)))

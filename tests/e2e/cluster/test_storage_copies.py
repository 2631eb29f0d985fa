"""Runs the identity check without Kubernetes on copies of long-term storage, beside real segment containers and a bookie."""
from __future__ import annotations

import contextlib
import json
import re
import shutil
import subprocess
import time

import pytest
from harness.agent_servers import MARKER, Cluster, await_line, finish
from harness.cluster import ROOT
from harness.outcomes import wait_until
from released_build import released_build

MISMATCH = 65
LAST_WITHOUT_ENDPOINT = "23aefe45"
S3_URI = "s3.connect.config.uri"
OUTDATED = "lacks the chunks that the cluster has written last"
AWAITS_WRITE = "the next write of the other segment stores must appear"
ON_BOOKIE = {"pravegaservice.container.count": 2, "pravegaservice.cache.size.max": 64 << 20,
             "writer.read.timeout.milliseconds.min": 10, "pravegaservice.service.listener.host.nameOrIp": "localhost",
             "storage.defrag.inline.enable": "false", "storage.garbage.collection.delay.seconds": 3600,
             **{f"bookkeeper.{name}.size": 1 for name in ("ensemble", "write.quorum", "ack.quorum")}}


def on_bookie(servers, storage, profile="pravega"):
    cluster = Cluster(servers, storage, profile)
    cluster.properties |= ON_BOOKIE | servers.bookie
    return cluster


@contextlib.contextmanager
def running_store(cluster):
    """Yields a function that lets the segment store write. The agent leaves this store alone. It stops at the end of the block."""
    def write(kind="new chunks"):
        print(kind, file=store.stdin, flush=True)
        await_line(store, "flushed")

    with cluster.program("BusyStore", main="BusyStore") as store:
        write()
        yield write
    assert store.returncode == 0


def copy_directory(cluster):
    directory = cluster.servers.directory
    shutil.copytree(directory / cluster.name, directory / f"{cluster.name}-copy", dirs_exist_ok=True)
    return cluster.at(f"{cluster.name}-copy")


def start_release(cluster):
    return cluster.start(jar=cluster.servers.jar_of(released_build(LAST_WITHOUT_ENDPOINT) / "cmd/pravegagen/pravegagen"))


def recorded_endpoint(cluster):
    found = re.search(r"(?m)^endpoint=(.*)", cluster.servers.zookeeper("get", f"/pravega/{cluster.name}/identity"))
    return found and found[1].replace("\\", "")


@pytest.mark.parametrize(("storage", "setting", "ports"), [("S3", S3_URI, ("9001", "9101")), ("EXTENDEDS3", "extendeds3.connect.config.uri", ("9001", "9101")),
                                                           ("AZURE", "azure.endpoint", ("9002", "9102")), ("HDFS", "hdfs.connect.uri", ("8021", "8020"))])
def test_other_endpoint_of_a_running_cluster_needs_the_token(servers, storage, setting, ports):
    """Both ports lead to the same server."""
    cluster = Cluster(servers, storage)
    cluster.start()
    original = recorded_endpoint(cluster)
    assert re.fullmatch(rf"127.0.0.1:{ports[0]}(/devstoreaccount1)?", original)
    cluster.add_znodes("cluster/hosts/other")
    renamed = {setting: cluster.properties[setting].replace(*ports)}
    refusal = cluster.start(renamed, MISMATCH)
    assert f"is a copy of endpoint={original}, " in refusal and "secretKey" not in refusal
    cluster.start({**renamed, "pravegagen.acceptIdentity": re.search(r"\(token (\w+)\)", refusal)[1]})
    cluster.start(code=MISMATCH)


@pytest.mark.parametrize("first_start", [start_release, lambda _: None], ids=["without an endpoint", "without an identity"])
def test_update_records_only_the_endpoint_in_use(servers, first_start):
    """The other segment store is registered throughout, but it writes only after the check has found every logged chunk."""
    def start_before_a_write(changes, code):
        waiting = cluster.launch(changes)
        await_line(waiting, AWAITS_WRITE)
        with running_store(cluster):
            return finish(waiting, code)

    cluster = on_bookie(servers, "S3")
    first_start(cluster)
    cluster.add_znodes("cluster/hosts/other")
    with running_store(cluster):
        pass
    assert OUTDATED in start_before_a_write({S3_URI: servers.copy_bucket(cluster.name)}, MISMATCH)
    assert recorded_endpoint(cluster) is None
    start_before_a_write({}, 0)
    assert recorded_endpoint(cluster) == "127.0.0.1:9001"
    start_release(cluster)
    assert recorded_endpoint(cluster) == "127.0.0.1:9001"


@pytest.mark.parametrize(("storage", "profile"), [("S3", "pravega"), ("FILESYSTEM", "pravega"), ("FILESYSTEM", "pravega-0.10")])
def test_stopped_cluster_moves_only_to_a_complete_copy(servers, storage, profile):
    """On the file system, the segment store has deleted some of the chunks in its log."""
    def copy():
        return {S3_URI: servers.copy_bucket(cluster.name)} if storage == "S3" else copy_directory(cluster)

    cluster = on_bookie(servers, storage, profile)
    if storage == "FILESYSTEM":
        cluster.properties["storage.garbage.collection.delay.seconds"] = 1
    cluster.start()
    with running_store(cluster) as write:
        moved = copy()
        write()
        if storage == "FILESYSTEM":
            wait_until("the chunks are deleted", 60, lambda: " ".join(map(str, (servers.directory / cluster.name).rglob("*-deleted.E-*"))))
    assert OUTDATED in cluster.start(moved, MISMATCH)
    cluster.start(copy())


def test_copy_that_lacks_only_an_append_is_outdated(servers):
    """A file system, HDFS, Azure and ECS extend their chunks. The copy is complete when the first check begins."""
    def start_before_an_append(changes, code):
        waiting = cluster.launch(changes)
        await_line(waiting, AWAITS_WRITE)
        write("append")
        return finish(waiting, code)

    def recent_chunks():
        """The store never stops writing its own metadata, whose chunks are not in the log."""
        chunks = (file for file in (servers.directory / cluster.name).rglob("*.E-*") if "metadata" not in file.name)
        return " ".join(chunk.name for chunk in chunks if "-deleted" in chunk.name or chunk.stat().st_mtime > time.time() - 5)

    cluster = on_bookie(servers, "FILESYSTEM")
    cluster.properties["storage.garbage.collection.delay.seconds"] = 1
    with running_store(cluster) as write:
        wait_until("the segment store is idle", 90, recent_chunks)
        moved = copy_directory(cluster)
        assert re.search(f"{OUTDATED}, such as .*-kept", start_before_an_append(moved, MISMATCH))
        assert OUTDATED in cluster.start(moved, MISMATCH)
        assert "recorded the identity" in start_before_an_append({}, 0)


def test_full_volume_does_not_block_an_existing_cluster(servers):
    cluster = on_bookie(servers, "FILESYSTEM")
    with running_store(cluster):
        pass
    # The process sees a full copy of the directory.
    fill = 'mkdir -p "$0.full"; mount -t tmpfs -o size=4m full "$0.full"; cp -a "$0/." "$0.full"; cat /dev/zero >"$0.full/rest"; mount --bind "$0.full" "$0"; exec "$@"'
    cluster.prefix = ("unshare", "--mount", "sh", "-c", fill, servers.directory / cluster.name)
    assert re.search("continues without the marker: .*No space left", cluster.start())
    assert "count is 12, but" in cluster.start({"pravegaservice.container.count": 12}, MISMATCH)
    cluster.prefix = ()
    assert "recorded the identity" in cluster.start()
    assert cluster.identity() in cluster.chunk("read", MARKER)


# The addresses in one list name the same server.
SPELLINGS = {
    "S3": [["http://minio:9000", "https://MinIO.streams:9000/", "http://minio.streams.svc:9000", "http://minio.streams.svc.cluster.local:9000"],
           ["http://minio:9001"], ["http://minio.other:9000"], ["http://minio:9000/tenant"], ["https://objects.example.com", "http://objects.example.com:80//"],
           ["http://minio-0.minio-headless:9000", "http://minio-0.minio-headless.streams.svc:9000"], ["http://[::1]:9000"], ["http://[::2]:9000"],
           ["https://s3.amazonaws.com", "https://s3-fips.us-east-1.amazonaws.com", "https://bucket.vpce-1a.s3.eu-west-1.vpce.amazonaws.com"],
           ["https://s3-proxy.eu-west-1.elb.amazonaws.com"]],
    "AZURE": [["https://one.blob.core.windows.net", "https://one.blob.core.windows.net:443/"], ["https://two.blob.core.windows.net"]],
    "HDFS": [["hdfs://namenode", "hdfs://namenode.streams:8020/"], ["hdfs://namenode:9000"]],
    "EXTENDEDS3": [["http://ecs.example.com:9020?namespace=one", "https://ecs.example.com:9020/?smartClient=false%26namespace=one"],
                   ["http://ecs.example.com:9020?namespace=two"]],
}
FIELDS = {"S3": ("s3", "endpoint", S3_URI, {"bucket": "streams", "region": "eu-west-1", "credentialsSecret": "keys"}),
          "AZURE": ("azure", "endpoint", "azure.endpoint", {"container": "streams", "credentialsSecret": "keys"}),
          "HDFS": ("hdfs", "uri", "hdfs.connect.uri", {"root": "/pravega"}),
          "EXTENDEDS3": ("ecs", "configUri", "extendeds3.connect.config.uri", {"bucket": "streams", "credentials": "keys"})}


@pytest.mark.parametrize("storage", SPELLINGS)
def test_agent_and_change_checks_agree_on_moves(servers, pravegagen, storage):
    field, key, setting, others = FIELDS[storage]

    def is_move(old, new):
        file = ROOT / "golden/hardened/minimal/input.yaml"
        values = [f"PravegaCluster.spec.pravega.longtermStorage={json.dumps({field: {key: uri, **others}})}" for uri in (old, new)]
        common = "*.metadata.namespace=streams"
        result = subprocess.run([pravegagen, "validate", f"--old={file}", f"--old-set={common}", f"--old-set={values[0]}", f"--set={common}", f"--set={values[1]}", file],
                                capture_output=True, text=True, check=False)
        assert result.returncode == 0 or "error[PVG1907]" in result.stderr, result.stderr
        return result.returncode != 0

    addresses = [(group[0], uri) for group in SPELLINGS[storage] for uri in group]
    texts = [f"type={storage}\n{setting}={uri}\n{S3_URI}.override=true" for _, uri in addresses]
    endpoints = re.findall(r"(?m)^endpoint: (.*)", finish(Cluster(servers).program("Endpoints", *texts, main="Endpoints")))
    results = dict(zip(addresses, endpoints, strict=True))
    for (old_group, old), old_endpoint in results.items():
        for (group, new), endpoint in results.items():
            assert (old_endpoint != endpoint) == (old_group != group), (old_endpoint, endpoint)
            assert old != old_group or is_move(old, new) == (old_group != group), (old, new)

"""Runs the rendered identity check without Kubernetes, against ZooKeeper and each type of long-term storage in a private network."""
from __future__ import annotations

import base64
import contextlib
import functools
import itertools
import json
import os
import re
import signal
import subprocess

import pytest
from harness.certificates import Authority
from harness.cluster import JAVA, NODES, ROOT
from harness.storage_servers import AZURITE_KEY, S3_SIGNATURE
from image_store import Store

MISMATCH, UNKNOWN_DATA = 65, 78
MARKER = "_system/cluster.identity"
STORE, CONTROLLER = "io.pravega.segmentstore.server.host.ServiceStarter", "io.pravega.controller.server.Main"
JVM = ("java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UseContainerSupport")
NAMES = (f"cluster{number}" for number in itertools.count())


class Servers:
    """Each storage method starts its server once, and returns a function from a prefix to the segment store's properties."""

    def __init__(self, directory, pravegagen, cleanup):
        self.directory, self._cleanup, self.store = directory, cleanup, Store(print)
        holder = self._spawn("unshare", "--net", "sh", "-c", "ip link set lo up; echo; exec sleep infinity", stdout=subprocess.PIPE)
        holder.stdout.readline()
        self.inside = ("nsenter", f"--target={holder.pid}", "--net")
        objects = json.loads(subprocess.check_output([pravegagen, "render", "-o", "json", ROOT / "golden/hardened/minimal/input.yaml"]))
        (files,) = (one["binaryData"] for one in objects if "binaryData" in one)
        (directory / "agent.jar").write_bytes(base64.b64decode(files["pravegagen.jar"]))
        (directory / "logback.xml").write_text("<configuration/>")
        (directory / "hosts").write_text(f"127.0.0.1 localhost {os.uname().nodename} storage.googleapis.com\n127.0.0.2 oauth2.googleapis.com\n")
        self.start_zookeeper(2181)

    def _spawn(self, *command, **streams):
        process = self._cleanup.enter_context(subprocess.Popen(list(map(str, command)), start_new_session=True, cwd=self.directory, **streams))
        self._cleanup.callback(os.killpg, process.pid, signal.SIGKILL)
        return process

    def _serve(self, address, *command):
        with (self.directory / "servers.log").open("a") as log:
            self._spawn(*self.inside, *command, stdout=log, stderr=log)
        subprocess.run([*self.inside, "socat", "-u", "/dev/null", f"tcp:{address},retry=600,interval=0.2"], check=True)

    def _serve_storage(self, address, program, *arguments):
        self._serve(address, subprocess.check_output([NODES / "stores.sh", program], text=True).strip(), *arguments)

    def start_zookeeper(self, port):
        self._serve(f"127.0.0.1:{port}", *JVM, "-Dzookeeper.admin.enableServer=false", "-cp", self.store.classpath("zookeeper-3.9"),
                    "org.apache.zookeeper.server.ZooKeeperServerMain", port, self.directory / f"zookeeper-{port}")

    def zookeeper(self, *words):
        return subprocess.run([*self.inside, *JVM, "-cp", self.store.classpath("zookeeper-3.9"), "org.apache.zookeeper.ZooKeeperMain", *words],
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False).stdout

    @property
    def FILESYSTEM(self):
        return lambda prefix: {"filesystem.root": self.directory / prefix}

    @functools.cached_property
    def S3(self):
        self._serve_storage("127.0.0.1:9001", "moto_server", "-p", 9001)
        subprocess.run([*self.inside, "curl", "-fsS", "--noproxy", "*", "-X", "PUT", "-H", S3_SIGNATURE, "http://127.0.0.1:9001/streams"], check=True)
        return lambda prefix: {"s3.bucket": "streams", "s3.prefix": f"{prefix}/", "s3.connect.config.uri": "http://127.0.0.1:9001",
                               "s3.connect.config.uri.override": "true", "s3.connect.config.access.key": "a", "s3.connect.config.secret.key": "b"}

    @functools.cached_property
    def EXTENDEDS3(self):
        bucket = self.S3("")["s3.bucket"]
        return lambda prefix: {"extendeds3.bucket": bucket, "extendeds3.prefix": f"{prefix}/",
                               "extendeds3.connect.config.uri": "http://127.0.0.1:9001?identity=a%26secretKey=b%26smartClient=false"}

    @functools.cached_property
    def AZURE(self):
        self._serve_storage("127.0.0.1:9002", "azurite-blob", "--blobPort", 9002, "--inMemoryPersistence", "--skipApiVersionCheck", "--disableTelemetry")
        return lambda prefix: {"azure.container": "streams", "azure.container.create": "true", "azure.prefix": f"{prefix}/",
                               "azure.endpoint": "http://127.0.0.1:9002/devstoreaccount1",
                               "azure.connection.string": f"AccountName=devstoreaccount1;AccountKey={AZURITE_KEY}"}

    @functools.cached_property
    def GCP(self):
        authority = Authority(self.directory / "authority")
        key = authority.issue("google", ["*.googleapis.com"])["tls.key"].decode()
        files = authority.folder / "tls.crt", authority.folder / "tls.key"
        (self.directory / "buckets/streams").mkdir(parents=True)
        self._serve_storage("127.0.0.1:443", "fake-gcs-server", "-host", "127.0.0.1", "-port", 443, "-backend", "memory", "-data", "buckets",
                            "-external-url", "https://storage.googleapis.com", "-cert-location", files[0], "-private-key-location", files[1])
        self._serve("127.0.0.2:443", NODES / "tokens.py", "127.0.0.2", *files)
        return lambda prefix: {"gcp.bucket": "streams", "gcp.prefix": f"{prefix}/", "gcp.account.type": "service_account", "gcp.project.id": "streams",
                               "gcp.private.key.id": 1, "gcp.private.key": key, "gcp.client.email": "pravega@example.com", "gcp.client.id": 2,
                               "javax.net.ssl.trustStore": authority.folder / "truststore.jks"}

    @functools.cached_property
    def HDFS(self):
        self._serve_storage("127.0.0.1:9000", "hdfs", "127.0.0.1", self.directory / "hdfs")
        return lambda prefix: {"hdfs.connect.uri": "hdfs://127.0.0.1:8020/", "hdfs.root": f"/{prefix}", "hdfs.replication.factor": 1}


class Cluster:
    """A Pravega cluster with a new name. Its long-term storage is named after it."""

    def __init__(self, servers, storage="FILESYSTEM", profile="pravega"):
        self.servers, self.profile, self.name, self.at = servers, profile, next(NAMES), getattr(servers, storage)
        self.marker = servers.directory / self.name / MARKER
        self.properties = {"pravegaservice.clusterName": self.name, "controller.cluster.name": self.name, "pravegaservice.zk.connect.uri": "localhost:2181",
                           "pravegaservice.storage.impl.name": storage, **self.at(self.name)}

    def _java(self, changes, *words, namespace="streams"):
        directory = self.servers.directory
        properties = {"logback.configurationFile": directory / "logback.xml", "jdk.net.hosts.file": directory / "hosts",
                      "pravega.configurationFile": ROOT / "packaging/images/pravega/conf/config.properties", **self.properties, **(changes or {})}
        return subprocess.Popen([*self.servers.inside, *JVM, *(f"-D{key}={value}" for key, value in properties.items()), *words], cwd=directory,
                                env={**os.environ, "POD_NAMESPACE": namespace}, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def launch(self, changes=None, main=STORE, namespace="streams"):
        """The JVM runs the agent, and then prints its version instead of starting the server."""
        return self._java(changes, f"-Dsun.java.command={main}", "-javaagent:agent.jar", "-cp", self.servers.store.classpath(self.profile), "-version",
                          namespace=namespace)

    def start(self, changes=None, code=0, **options):
        return finish(self.launch(changes, **options), code)

    def chunk(self, action, name, changes=None):
        store = self.servers.store
        return finish(self._java(changes, "-cp", f"{store.compiled(JAVA / 'Chunks.java', 'pravega')}:{store.classpath('pravega')}", "Chunks", action, name))

    def identity(self):
        return re.findall(r"(?m)^(?:id=.*|Node does not exist)", self.servers.zookeeper("get", f"/pravega/{self.name}/identity"))[0]

    def add_container(self):
        for path in ("segmentstore", "segmentstore/containers", "segmentstore/containers/0"):
            assert "Created" in self.servers.zookeeper("create", f"/pravega/{self.name}/{path}")


def finish(process, code=0):
    try:
        output = process.communicate(timeout=120)[0]
    except subprocess.TimeoutExpired:
        process.kill()
        output = process.communicate()[0]
    assert process.returncode == code, output
    return output


def await_line(process, text):
    assert any(text in line for line in process.stdout), f"the process has ended without printing {text}"


@pytest.fixture(scope="module")
def servers(tmp_path_factory, pravegagen):
    with contextlib.ExitStack() as cleanup:
        yield Servers(tmp_path_factory.mktemp("identity"), pravegagen, cleanup)


@pytest.mark.parametrize(("storage", "profile"), [
    *((storage, "pravega") for storage in ("FILESYSTEM", "S3", "EXTENDEDS3", "AZURE", "GCP", "HDFS")),
    ("FILESYSTEM", "pravega-0.10"), ("S3", "pravega-0.11"), ("EXTENDEDS3", "pravega-0.12")])
def test_storage_belongs_to_one_cluster(servers, storage, profile):
    first, second = Cluster(servers, storage, profile), Cluster(servers, storage, profile)
    assert "recorded the identity" in first.start()
    marker = first.chunk("read", MARKER)
    assert first.identity() in marker
    print(re.search("passed in .*", first.start())[0])

    assert f"pravegaservice.clusterName={first.name} " in second.start(first.at(first.name), UNKNOWN_DATA)
    assert first.chunk("read", MARKER) == marker
    assert "lacks the marker" in first.start(second.at(second.name), MISMATCH)
    second.chunk("create", "_system/containers/_sysjournal.epoch7.container2.snapshot3")
    assert "contains Pravega data" in second.start(code=UNKNOWN_DATA)
    assert "id=" not in second.chunk("read", MARKER)
    assert "Node does not exist" in servers.zookeeper("ls", f"/pravega/{second.name}")


def test_settings_are_fixed_by_the_first_container(servers):
    cluster = Cluster(servers)
    cluster.start(main=CONTROLLER)
    cluster.start({"pravegaservice.container.count": 2})
    cluster.start()
    cluster.add_container()
    for name, value in {"pravegaservice.container.count": 12, "bookkeeper.ledger.path": "/other", "bookkeeper.zk.metadata.path": "/other",
                        "bookkeeper.zk.metadata.hierarchy.depth": 1, "pravegaservice.storage.layout": "ROLLING_STORAGE",
                        "pravegaservice.dataLog.impl.name": "INMEMORY"}.items():
        assert f"{name} is {value}, but" in cluster.start({name: value}, MISMATCH)
    assert "count is 12" in cluster.start({"pravegaservice.containerCount": 12}, MISMATCH)
    assert "a type without a marker" in cluster.start({"storageextra.noOp.mode.enable": "true"}, MISMATCH)
    assert "controller.container.count is 12, but" in cluster.start({"controller.container.count": 12}, MISMATCH, main=CONTROLLER)
    for main in (STORE, CONTROLLER):
        assert "belongs to the namespace streams" in cluster.start(code=MISMATCH, main=main, namespace="twin")
        cluster.start(main=main)
    assert "identity check" not in cluster.start({"pravegaservice.container.count": 12}, main="io.pravega.cli.admin.AdminCLIRunner")


def test_stores_that_start_together_record_one_identity(servers):
    cluster = Cluster(servers)
    outputs = [finish(process) for process in [cluster.launch() for _ in range(4)]]
    assert sum("recorded the identity" in output for output in outputs) == 1
    assert cluster.identity() in cluster.marker.read_text()


def test_clusters_that_start_together_do_not_share_a_bucket(servers):
    first, second = Cluster(servers, "S3"), Cluster(servers, "S3")
    processes = [first.launch(), second.launch(first.at(first.name))]
    outputs = [process.communicate(timeout=120)[0] for process in processes]
    assert sorted(process.returncode for process in processes) == [0, UNKNOWN_DATA], outputs


def test_killed_store_leaves_one_identity(servers):
    """The marker that a killed store leaves is complete, empty or missing."""
    clusters = [Cluster(servers) for _ in range(3)]
    for cluster in clusters:
        with cluster.launch() as process:
            while not (cluster.marker.exists() and cluster.marker.read_text()):
                assert process.poll() is None
            process.kill()
    reserved = [cluster.identity() for cluster in clusters]
    clusters[1].marker.write_text("")
    clusters[2].marker.unlink()
    for cluster, identity, process in [(*pair, pair[0].launch()) for pair in zip(clusters, reserved, strict=True)]:
        assert f"recorded the identity {identity.removeprefix('id=')}" in finish(process)
        assert identity in cluster.marker.read_text()


def test_failed_lookups_make_a_store_wait(servers):
    cluster = Cluster(servers)
    cluster.marker.parent.parent.write_text("A file in place of the directory causes an I/O error.")
    process = cluster.launch({"pravegaservice.zk.connect.uri": "localhost:2182"})
    await_line(process, " s: ZooKeeper at localhost:2182 does not answer")
    servers.start_zookeeper(2182)
    await_line(process, " s: cannot access long-term storage")
    assert "Node does not exist" in servers.zookeeper("-server", "localhost:2182", "ls", "/pravega")
    cluster.marker.parent.parent.unlink()
    finish(process)


def test_override_is_valid_once_and_never_for_a_foreign_marker(servers):
    cluster, other = Cluster(servers), Cluster(servers)
    cluster.start()
    other.start()
    cluster.marker.unlink()
    override = {"pravegagen.acceptIdentity": re.search(r"\(token (\w+)\)", cluster.start(code=MISMATCH))[1]}
    assert "token" not in cluster.start({**override, **other.at(other.name)}, MISMATCH)
    cluster.start(override)
    assert cluster.identity() in cluster.marker.read_text()
    cluster.marker.unlink()
    cluster.start(override, MISMATCH)


def test_stopped_cluster_moves_to_a_copy(servers):
    cluster = Cluster(servers)
    cluster.start()
    cluster.add_container()
    cluster.marker.parent.parent.rename(servers.directory / "moved")
    cluster.start(cluster.at("moved"))
    assert f"whose data is in filesystem.root={servers.directory}/moved" in cluster.start(code=MISMATCH)

"""Runs the rendered agent without Kubernetes, against ZooKeeper and each type of long-term storage in a private network."""
from __future__ import annotations

import base64
import functools
import itertools
import json
import os
import re
import signal
import subprocess

from image_store import Store

from harness.certificates import Authority
from harness.cluster import JAVA, NODES, ROOT
from harness.storage_servers import AZURITE_KEY, COPY_BUCKET, S3_SIGNATURE, limited_azurite

MARKER = "_system/cluster.identity"
STORE, CONTROLLER = "io.pravega.segmentstore.server.host.ServiceStarter", "io.pravega.controller.server.Main"
JVM = ("java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-XX:-UseContainerSupport", "-XX:MaxDirectMemorySize=256m")
STORAGE_TYPES = [*((storage, "pravega") for storage in ("FILESYSTEM", "S3", "EXTENDEDS3", "AZURE", "GCP", "HDFS")),
                 ("FILESYSTEM", "pravega-0.10"), ("S3", "pravega-0.11"), ("EXTENDEDS3", "pravega-0.12")]
AZURE_BLOCKS = 20
NAMES = (f"cluster{number}" for number in itertools.count())


class Servers:
    """Each storage method starts its server once, and returns a function from a prefix to the segment store's properties.

    Each request to a server takes at least 10 ms.
    """

    def __init__(self, directory, pravegagen, cleanup):
        self.directory, self._cleanup, self.store = directory, cleanup, Store(print)
        holder = self._spawn("unshare", "--net", "sh", "-c", "ip link set lo up; echo; exec sleep infinity", stdout=subprocess.PIPE)
        holder.stdout.readline()
        self.inside = ("nsenter", f"--target={holder.pid}", "--net")
        self.jar_of(pravegagen, "agent.jar")
        (directory / "logback.xml").write_text("<configuration/>")
        (directory / "hosts").write_text(f"127.0.0.1 localhost {os.uname().nodename} storage.googleapis.com\n127.0.0.2 oauth2.googleapis.com\n")
        self.start_zookeeper(2181)

    def jar_of(self, pravegagen, name="other.jar"):
        objects = json.loads(subprocess.check_output([pravegagen, "render", "-o", "json", ROOT / "golden/hardened/minimal/input.yaml"]))
        (files,) = (one["binaryData"] for one in objects if "binaryData" in one)
        (self.directory / name).write_bytes(base64.b64decode(files["pravegagen.jar"]))
        return name

    def _spawn(self, *command, **streams):
        process = self._cleanup.enter_context(subprocess.Popen(list(map(str, command)), start_new_session=True, cwd=self.directory, **streams))
        self._cleanup.callback(os.killpg, process.pid, signal.SIGKILL)
        return process

    def _serve(self, address, *command):
        with (self.directory / "servers.log").open("a") as log:
            self._spawn(*self.inside, *command, stdout=log, stderr=log)
        subprocess.run([*self.inside, "socat", "-u", "/dev/null", f"tcp:{address},retry=600,interval=0.2"], check=True)

    def _serve_storage(self, address, program, *arguments, prefix=()):
        self._serve(address, *prefix, subprocess.check_output([NODES / "stores.sh", program], text=True).strip(), *arguments)

    def _delay(self, port, target):
        self._serve(f"127.0.0.1:{port}", NODES / "delay.py", "127.0.0.1", port, target)

    def start_zookeeper(self, port):
        self._serve(f"127.0.0.1:{port}", *JVM, "-Dzookeeper.admin.enableServer=false", "-cp", self.store.classpath("zookeeper-3.9"),
                    "org.apache.zookeeper.server.ZooKeeperServerMain", port, self.directory / f"zookeeper-{port}")

    def zookeeper(self, *words, script=""):
        return subprocess.run([*self.inside, *JVM, "-cp", self.store.classpath("zookeeper-3.9"), "org.apache.zookeeper.ZooKeeperMain", *words],
                              input=script, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True, check=False).stdout

    @functools.cached_property
    def bookie(self):
        """Returns the properties of a segment store that uses this bookie."""
        settings = {"basePort": 3181, "bookieCount": 1, "zkPort": 2181, "zkLedgersPath": "/bookies/ledgers", "java.io.tmpdir": self.directory,
                    "logback.configurationFile": "logback.xml", "jdk.net.hosts.file": "hosts"}
        self._serve("127.0.0.1:3181", *JVM, *(f"-D{key}={value}" for key, value in settings.items()), "-cp", self.store.classpath("pravega"),
                    "io.pravega.segmentstore.storage.impl.bookkeeper.BookKeeperServiceRunner")
        return {"bookkeeper.zk.connect.uri": "localhost:2181", "bookkeeper.ledger.path": settings["zkLedgersPath"]}

    def _serve_s3(self, port):
        self._serve_storage(f"127.0.0.1:{port}", "moto_server", "-p", port)
        subprocess.run([*self.inside, "curl", "-fsS", "--noproxy", "*", "-X", "PUT", "-H", S3_SIGNATURE, f"http://127.0.0.1:{port}/streams"], check=True)
        return f"http://127.0.0.1:{port}"

    @functools.cached_property
    def _second_s3(self):
        return self._serve_s3(9103)

    def copy_bucket(self, prefix):
        """Copies the objects of a cluster to a second S3 server, and returns its endpoint."""
        subprocess.run([*self.inside, *COPY_BUCKET, "http://127.0.0.1:9101/streams", f"{self._second_s3}/streams", f"{prefix}/"], check=True)
        return self._second_s3

    @property
    def FILESYSTEM(self):
        return lambda prefix: {"filesystem.root": self.directory / prefix}

    @functools.cached_property
    def S3(self):
        self._serve_s3(9101)
        self._delay(9001, 9101)
        return lambda prefix: {"s3.bucket": "streams", "s3.prefix": f"{prefix}/", "s3.connect.config.uri": "http://127.0.0.1:9001",
                               "s3.connect.config.uri.override": "true", "s3.connect.config.access.key": "a", "s3.connect.config.secret.key": "b"}

    @functools.cached_property
    def EXTENDEDS3(self):
        bucket = self.S3("")["s3.bucket"]
        return lambda prefix: {"extendeds3.bucket": bucket, "extendeds3.prefix": f"{prefix}/",
                               "extendeds3.connect.config.uri": "http://127.0.0.1:9001?identity=a%26secretKey=b%26smartClient=false"}

    @functools.cached_property
    def AZURE(self):
        self._serve_storage("127.0.0.1:9102", "azurite-blob", "--blobPort", 9102, "--inMemoryPersistence", "--skipApiVersionCheck", "--disableTelemetry",
                            prefix=limited_azurite(AZURE_BLOCKS))
        self._delay(9002, 9102)
        return lambda prefix: {"azure.container": "streams", "azure.container.create": "true", "azure.prefix": f"{prefix}/",
                               "azure.endpoint": "http://127.0.0.1:9002/devstoreaccount1",
                               "azure.connection.string": f"AccountName=devstoreaccount1;AccountKey={AZURITE_KEY}"}

    @functools.cached_property
    def GCP(self):
        authority = Authority(self.directory / "authority")
        key = authority.issue("google", ["*.googleapis.com"])["tls.key"].decode()
        files = authority.folder / "tls.crt", authority.folder / "tls.key"
        (self.directory / "buckets/streams").mkdir(parents=True)
        self._serve_storage("127.0.0.1:9443", "fake-gcs-server", "-host", "127.0.0.1", "-port", 9443, "-backend", "memory", "-data", "buckets",
                            "-external-url", "https://storage.googleapis.com", "-cert-location", files[0], "-private-key-location", files[1])
        self._delay(443, 9443)
        self._serve("127.0.0.2:443", NODES / "tokens.py", "127.0.0.2", *files)
        return lambda prefix: {"gcp.bucket": "streams", "gcp.prefix": f"{prefix}/", "gcp.account.type": "service_account", "gcp.project.id": "streams",
                               "gcp.private.key.id": 1, "gcp.private.key": key, "gcp.client.email": "pravega@example.com", "gcp.client.id": 2,
                               "javax.net.ssl.trustStore": authority.folder / "truststore.jks",
                               # With this emulator, Google's client closes reused connections during uploads, also without the agent.
                               "http.keepAlive": "false"}

    @functools.cached_property
    def HDFS(self):
        self._serve_storage("127.0.0.1:9000", "hdfs", "127.0.0.1", self.directory / "hdfs")
        self._delay(8021, 8020)
        return lambda prefix: {"hdfs.connect.uri": "hdfs://127.0.0.1:8021/", "hdfs.root": f"/{prefix}", "hdfs.replication.factor": 1}


class Cluster:
    """A Pravega cluster with a new name. Its long-term storage is named after it."""

    def __init__(self, servers, storage="FILESYSTEM", profile="pravega"):
        self.servers, self.profile, self.name, self.at = servers, profile, next(NAMES), getattr(servers, storage)
        self.classpath = servers.store.classpath(profile).split(":")
        self.prefix = ()  # This is a command that starts Java.
        self.marker = servers.directory / self.name / MARKER
        self.properties = {"pravegaservice.clusterName": self.name, "controller.cluster.name": self.name, "pravegaservice.zk.connect.uri": "localhost:2181",
                           "pravegaservice.storage.impl.name": storage, **self.at(self.name)}

    def _java(self, changes, *words, namespace="streams", main=STORE):
        """The agent reads the main class from a property. Only _JAVA_OPTIONS overrides the value that the launcher gives it."""
        directory = self.servers.directory
        properties = {"logback.configurationFile": directory / "logback.xml", "jdk.net.hosts.file": directory / "hosts",
                      "pravega.configurationFile": ROOT / "packaging/images/pravega/conf/config.properties", **self.properties, **(changes or {})}
        return subprocess.Popen([*self.servers.inside, *self.prefix, *JVM, *(f"-D{key}={value}" for key, value in properties.items()), *words], cwd=directory,
                                env={**os.environ, "POD_NAMESPACE": namespace, "_JAVA_OPTIONS": f"-Dsun.java.command={main}"},
                                stdin=subprocess.PIPE, stdout=subprocess.PIPE, stderr=subprocess.STDOUT, text=True)

    def launch(self, changes=None, main=STORE, namespace="streams", jar="agent.jar"):
        """The JVM runs the agent, and then prints its version instead of starting the server."""
        return self._java(changes, f"-javaagent:{jar}", "-cp", ":".join(self.classpath), "-version", namespace=namespace, main=main)

    def start(self, changes=None, code=0, **options):
        return finish(self.launch(changes, **options), code)

    def program(self, name, *words, changes=None, has_agent=True, main=STORE):
        """Starts a program of harness/java. The agent treats it as the server with that main class."""
        store = self.servers.store
        classes = store.compiled(JAVA / f"{name.split('.')[-1]}.java", self.profile if has_agent else "pravega")
        agent = ("-javaagent:agent.jar",) if has_agent else ()
        classpath = ":".join(self.classpath) if has_agent else store.classpath("pravega")
        return self._java(changes, *agent, "-cp", f"{classes}:{classpath}", name, *map(str, words), main=main)

    def chunk(self, action, *names, changes=None):
        return finish(self.program("Chunks", action, *names, changes=changes, has_agent=False)).partition("\n")[2]

    def identity(self):
        return re.findall(r"(?m)^(?:id=.*|Node does not exist)", self.servers.zookeeper("get", f"/pravega/{self.name}/identity"))[0]

    def add_znodes(self, path):
        parts = ["/pravega", self.name, *path.split("/")]
        script = "".join(f"create {znode}\n" for znode in itertools.accumulate(parts, lambda parent, name: f"{parent}/{name}"))
        assert f"Created {'/'.join(parts)}\n" in self.servers.zookeeper(script=script)

    def add_container(self):
        self.add_znodes("segmentstore/containers/0")


def await_line(process, text):
    lines = []
    for line in process.stdout:
        if text in line:
            return
        lines.append(line)
    raise AssertionError(f"the process has ended without printing {text}:\n{''.join(lines)}")


def finish(process, code=0, seconds=120):
    try:
        output = process.communicate(timeout=seconds)[0]
    except subprocess.TimeoutExpired:
        process.kill()
        output = process.communicate()[0]
    assert process.returncode == code, output
    return output

"""Runs the program of the streams Job against a controller and a segment store, without Kubernetes."""
from __future__ import annotations

import base64
import json
import os
import pathlib
import subprocess
from collections.abc import Iterator
from typing import Any

import pytest
from harness.agent_servers import CONTROLLER, JVM, STORE, Cluster
from harness.outcomes import wait_until

SETTINGS = {"pravegaservice.container.count": 1, "controller.container.count": 1, "pravegaservice.dataLog.impl.name": "INMEMORY",
            "pravegaservice.cache.size.max": 64 << 20, "pravegaservice.service.listener.host.nameOrIp": "localhost",
            "controller.zk.connect.uri": "localhost:2181", "controller.service.rest.listener.port": 10080, "logback.configurationFile": "warnings.xml"}
LOG_WARNINGS = """<configuration><appender name="FILE" class="ch.qos.logback.core.FileAppender"><file>pravega.log</file>
<encoder><pattern>%d %logger{0} %msg%n%ex{3}</pattern></encoder></appender><root level="WARN"><appender-ref ref="FILE"/></root></configuration>"""
REST = "http://localhost:10080/v1"


class Streams:
    def __init__(self, servers: Any, pravegagen: pathlib.Path, profile: str) -> None:
        self.servers, self.pravegagen, self.cluster = servers, pravegagen, Cluster(servers, profile=profile)
        self.classpath = servers.store.classpath(profile)
        self.running: dict[str, subprocess.Popen[str]] = {}
        (servers.directory / "warnings.xml").write_text(LOG_WARNINGS)

    def start(self, main: str, has_agent: bool = True) -> None:
        if previous := self.running.get(main):
            previous.terminate()
            previous.communicate()
        agent = ("-javaagent:agent.jar",) if has_agent else ()
        self.running[main] = self.cluster._java(SETTINGS, *agent, "-cp", self.classpath, main, main=main)

    def start_controller(self, has_agent: bool) -> None:
        def problem() -> str:
            for process in self.running.values():
                assert process.poll() is None, process.communicate()[0]
            reply = self.rest("health/readiness")
            return "" if reply == "true" else reply or "no reply"

        self.start(CONTROLLER, has_agent)
        wait_until("the controller is ready", 240, problem)

    def rest(self, path: str, *flags: str) -> str:
        command = [*self.servers.inside, "curl", "-s", "--noproxy", "*", "-m", "30", "-H", "Content-Type: application/json", *flags, f"{REST}/{path}"]
        return subprocess.run(command, capture_output=True, text=True, check=False).stdout

    def segments(self, stream: str) -> int:
        epochs = json.loads(self.rest(f"scopes/orders/streams/{stream}/scaling-events?from=0&to={2**62}"))
        return len(max(epochs, key=lambda epoch: epoch["timestamp"])["segments"])

    def run_job(self, code: int = 0, **counts: int) -> str:
        """Declares streams with these numbers of segments, and returns the log."""
        scopes = [{"name": "orders", "streams": [{"name": name, "scaling": {"segments": count}} for name, count in counts.items()]}]
        resource = {"apiVersion": "pravega.pravega.io/v1beta1", "kind": "PravegaCluster", "metadata": {"name": "pravega"},
                    "spec": {"zookeeperUri": "zk:2181", "bookkeeperUri": "bk:3181", "scopes": scopes}}
        objects = json.loads(subprocess.check_output([self.pravegagen, "render", "-o", "json", "-"], input=json.dumps(resource), text=True))
        (container,) = (one["spec"]["template"]["spec"]["containers"][0] for one in objects if one["kind"] == "Job")
        (jar,) = (variable["value"] for variable in container["env"] if variable["name"] == "JAR")
        directory = self.servers.directory
        (directory / "streams.jar").write_bytes(base64.b64decode(jar))
        (directory / "entries").write_text("".join(one.get("data", {}).get("entries", "") for one in objects))
        # The program writes its failures to /dev/termination-log, so it gets a /dev of its own.
        private_dev = ("unshare", "--mount", "sh", "-c", 'mount --rbind /dev /mnt && mount -t tmpfs none /dev && ln -s /mnt/* /dev && exec "$@"', "sh")
        done = subprocess.run([*self.servers.inside, *private_dev, *JVM, "-Dlogback.configurationFile=logback.xml", "-cp", f"streams.jar:{self.classpath}",
                               "pravegagen.streams.Streams", "entries"], cwd=directory, env=os.environ | {"CONTROLLER_URL": "tcp://localhost:9090"},
                              capture_output=True, text=True, check=False, timeout=300)
        print(done.stderr)
        assert done.returncode == code, done.stderr
        return done.stderr


@pytest.fixture(params=["pravega", "pravega-0.10"])
def streams(servers: Any, pravegagen: pathlib.Path, request: pytest.FixtureRequest) -> Iterator[Streams]:
    started = Streams(servers, pravegagen, request.param)
    try:
        started.cluster.start(SETTINGS)
        started.start(STORE)
        yield started
    finally:
        for process in started.running.values():
            process.kill()
            process.communicate()


def test_every_segment_count_works(streams: Streams) -> None:
    """Without the agent, the controller damages two streams, and the Job must report both. With it, the Job repairs them."""
    streams.start_controller(has_agent=False)
    streams.run_job(grown=2, sealed=2)
    log = streams.run_job(code=1, grown=49, created=49)
    assert "orders/grown: the controller has rejected" in log and "orders/created: Last segment missing" in log
    assert "unchanged" not in log.replace("orders: unchanged", "")

    streams.start_controller(has_agent=True)
    for counts in ({"grown": 49, "created": 49, "fresh": 49}, {"grown": 5, "created": 5, "fresh": 98}):
        streams.run_job(**counts)
        assert {name: streams.segments(name) for name in counts} == counts
    assert streams.run_job(**counts).count("unchanged") == 4

    streams.rest("scopes/orders/streams/sealed/state", "-X", "PUT", "-d", '{"streamState": "SEALED"}')
    assert "orders/sealed: sealed" in streams.run_job(sealed=2)
    assert "the stream is sealed" in streams.run_job(code=1, sealed=3)

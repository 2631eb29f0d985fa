"""The Java, Python and Flink programs of docs/clients.md, with cert-manager's certificates and a password, while the servers restart."""
from __future__ import annotations

import collections
import contextlib
import functools
import pathlib
import re
import subprocess
import time
from collections.abc import Callable

import yaml

from harness import cert_manager
from harness.deployment import Deployment
from harness.handover import handovers
from harness.manual import block
from harness.manual_client import build_hello, change_pravega, expect_events
from harness.outcomes import check, report, require, timed, wait_until
from harness.settings import BK, CERT_MANAGER, CONFIG, FIRST_STORE, PV, SHARED_STORAGE, STORE, STORES, TWO_COPIES, ZK, containers

COMPONENTS = ("zookeeper", "bookie", "controller", "segment-store")
SETTINGS = {**TWO_COPIES, **containers(4), **CERT_MANAGER, **SHARED_STORAGE, f"{CONFIG}.nodes": 2, f"{ZK}.replicas": 3, f"{BK}.replicas": 3,
            f"{PV}.pravega.controllerReplicas": 2, STORES: 2}
NUMBERS = "until [ -e /tmp/enough ]; do echo $((number += 1)); sleep 0.1; done"
FLINK_OPTIONS = ("-XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Xmx512m -Dorg.slf4j.simpleLogger.defaultLogLevel=warn "
                 "-Dorg.slf4j.simpleLogger.showDateTime=true -Dorg.slf4j.simpleLogger.dateTimeFormat=HH:mm:ss "
                 "-Dorg.slf4j.simpleLogger.log.org.apache.flink.runtime.executiongraph=info "
                 "-Dorg.slf4j.simpleLogger.log.org.apache.flink.runtime.checkpoint.CheckpointCoordinator=info")


class Programs:
    """Runs the manual's programs in pods that have only the manual's Secret."""

    def __init__(self, site: Deployment) -> None:
        self.site, self.folder = site, site.folder

    def build_programs(self, build_flink: Callable[[pathlib.Path], None]) -> None:
        build_hello(self.site)
        (self.folder / "hello.py").write_text(block("clients.md", "python"))
        subprocess.run(["sh", "-ec", block("clients.md", "sh", "pip install")], cwd=self.folder, check=True)
        flink = self.folder / "flink"
        flink.mkdir()
        (flink / "Copy.java").write_text(block("clients.md", "java", "class Copy"))
        build_flink(flink)
        subprocess.run(["sh", "-c", block("clients.md", "sh", "javac").splitlines()[0]], cwd=flink, check=True)

    def install(self) -> None:
        """The user `application` has write access to the scope `demo`."""
        cert_manager.start(self.site.cluster)
        cert_manager.create_issuer(self.site)
        self.site.types(block("secrets.md", "sh", "generic servers"))
        authentication = yaml.safe_load(block("secrets.md", "yaml", "serverUser"))["authentication"]
        authentication.update(serverUser="admin", users=[{"name": "admin", "passwordSecret": "servers", "admin": True},
                                                         {"name": "application", "passwordSecret": "orders", "write": ["demo"]}])
        self.site.settings = dict(SETTINGS)
        change_pravega(self.site, {"authentication": authentication, **yaml.safe_load(block("tls.md", "yaml", "\ntls:"))})
        command = block("clients.md", "sh", "create secret").replace("pravega-controller-tls", "controller-tls")
        for user, secret in (("application", "orders"), ("admin", "servers")):
            self.site.types(command.replace("application", user).replace("pravega-orders", secret).replace("orders:", f"{user}:"))

    def start(self, name: str, script: str, user: str = "application", image: str = "test/client:1") -> None:
        """The test images have only a part of Python's standard library."""
        pod = yaml.safe_load(block("clients.md", "yaml", "envFrom").replace("application", user))["spec"]
        (container,) = pod["containers"]
        container.update(image=image, command=["sh", "-c", f"exec 2>&1; cd /work\n{script}"], resources={"requests": {"cpu": "100m"}})
        container["env"].append({"name": "PYTHONPATH", "value": "/work/venv/lib/python3.11/site-packages"})
        for volume, (source, target) in {"work": (self.folder, "/work"), "python": ("/usr/lib/python3.11",) * 2}.items():
            pod["volumes"].append({"name": volume, "hostPath": {"path": str(source)}})
            container["volumeMounts"].append({"name": volume, "mountPath": target})
        self.site.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": "test-client"}},
                          "spec": {**pod, "restartPolicy": "Never"}})

    def say_hello(self, stream: str, user: str = "application") -> str:
        """Runs Hello.java on a stream, and returns its output."""
        (self.folder / "Hello.java").write_text(block("clients.md", "java").replace("greetings", stream))
        self.start("hello", "java -XX:TieredStopAtLevel=1 -cp 'lib/*' Hello.java $PRAVEGA_CONTROLLER_URI", user)
        self.site.finish_client("hello")
        output = self.site.log("hello")
        self.site.kubectl("delete", "pod", "hello")
        return output

    def start_programs(self) -> None:
        write, read = block("clients.md", "sh", "hello.py").splitlines()
        self.start("writer", f"{NUMBERS} | {write.partition('| ')[2]}")
        self.start("reader", read)
        job = block("clients.md", "sh", "javac").splitlines()[1]
        self.start("flink", f"cd flink; JDK_JAVA_OPTIONS='{FLINK_OPTIONS}' {job}", image="pravega/pravega:0.13.0")  # That image has Java 11.

    def numbers(self, pod: str) -> collections.Counter[str]:
        return numbers_in(self.site.log(pod))

    def count(self, pod: str, phrase: str) -> int:
        return self.site.log(pod).count(phrase)

    def job_restarts(self) -> int:
        return self.count("flink", "from state RUNNING to RESTARTING")

    def await_progress(self) -> None:
        """The writer gets new acknowledgements, the reader has all earlier events, and the job completes checkpoints."""
        written, checkpoints = self.numbers("writer"), self.count("flink", "Completed checkpoint")
        wait_until("the writer continues", 180, lambda: "" if len(self.numbers("writer")) > len(written) else self.site.log("writer", "--tail=20"))
        wait_until("the reader continues", 180, lambda: " ".join(written - self.numbers("reader"))[:300])
        wait_until("the job continues", 300,
                   lambda: "" if self.count("flink", "Completed checkpoint") > checkpoints + 1 else self.site.log("flink", "--tail=40") or "no log")

    def endure(self, what: str, fault: Callable[[], object]) -> None:
        with timed(what):
            fault()
            self.site.wait()
            self.await_progress()
        reconnects = ", ".join(f"{pod} {self.count(pod, 'Reconnecting')}" for pod in ("writer", "reader"))
        report(f"so far: reconnects of the {reconnects}; restarts of the job {self.job_restarts()}")

    def kill_store(self) -> None:
        before = self.site.restarted()
        self.site.signal("KILL", self.site.processes(f"{STORE}-1")[0])
        wait_until("the segment store restarts", 120, lambda: "not yet" if self.site.restarted() == before else "")

    def verify(self) -> None:
        self.site.kubectl("exec", "writer", "--", "touch", "/tmp/enough")
        self.site.finish_client("writer")
        written, checkpoints = self.numbers("writer"), self.count("flink", "Completed checkpoint")
        wait_until("the reader has every acknowledged event", 120, lambda: " ".join(written - self.numbers("reader"))[:300])
        wait_until("the job commits the last events", 120, lambda: "" if self.count("flink", "Completed checkpoint") > checkpoints + 2 else "not yet")
        time.sleep(5)
        stored, copied, read = numbers_in(self.say_hello("greetings")), numbers_in(self.say_hello("copies")), self.numbers("reader")
        report(f"acknowledged {len(written)}, stored {stored.total()}, read by Python {read.total()}, copied by Flink {copied.total()}")
        require(set(stored) == set(written), f"the stream lacks or must not have {sorted(set(stored) ^ set(written))[:50]}")
        require(copied == stored, f"the job has lost {list(stored - copied)[:50]}, and repeated {list(copied - stored)[:50]}")

    def restart_reader(self) -> None:
        """The last event of the stream is the one that verify() has written."""
        wait_until("the reader has the last event", 60, lambda: "" if self.count("reader", "Read: Hello") >= 3 else "not yet")
        self.site.kubectl("delete", "pod", "reader")
        self.say_hello("greetings")
        self.start("reader", block("clients.md", "sh", "hello.py").splitlines()[1])
        wait_until("the new reader has the new event", 90, lambda: "" if self.count("reader", "Read: Hello") else self.site.log("reader") or "no log")
        require(not self.numbers("reader"), "the new reader has not continued at the position of the previous one")


def numbers_in(log: str) -> collections.Counter[str]:
    return collections.Counter(re.findall(r"(?m)^(?:Wrote|Read): (\d+)$", log))


def restart_component(site: Deployment, component: str) -> None:
    before = site.history.of(component)
    with handovers(site) if component == "segment-store" else contextlib.nullcontext():
        site.run(f"apply --yes --restart={component}")
    check(f"every {component} pod is replaced", [pod.name for pod in before if not pod.deleted_at])


def run_through_faults(site: Deployment, build_flink: Callable[[pathlib.Path], None]) -> None:
    programs = Programs(site)
    with timed("the programs are built, and the cluster is installed"):
        programs.build_programs(build_flink)
        programs.install()
    with timed("Hello.java creates the scope, and another user runs it in that scope"):
        expect_events(programs.say_hello("greetings", "admin"), 1)
        expect_events(programs.say_hello("greetings"), 2)
    programs.endure("the programs start", programs.start_programs)
    for component in COMPONENTS:
        programs.endure(f"a rolling restart: {component}", functools.partial(restart_component, site, component))
    require(programs.job_restarts() == 0, "a planned restart has restarted the Flink job")
    programs.endure("a segment store is killed", programs.kill_store)
    site.settings[STORES] = 1
    programs.endure("one segment store remains", lambda: change_pravega(site, {}))
    programs.endure("its pod is deleted", lambda: site.kubectl("delete", "pod", FIRST_STORE))
    programs.verify()
    programs.restart_reader()

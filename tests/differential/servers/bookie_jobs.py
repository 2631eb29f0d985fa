#!/usr/bin/env python3
"""Runs the scripts of the bookie Jobs against real bookies and the real shell of each BookKeeper version, on the loopback interface."""
import argparse
import contextlib
import os
import pathlib
import re
import socket
import subprocess
import sys
import tempfile
import time

TESTS = pathlib.Path(__file__).resolve().parents[2]
sys.path[:0] = [str(TESTS / "cli/jobs"), str(TESTS / "e2e/images")]
import planned
from image_store import Store, java_11

VERSIONS = ("4.14.1", "4.17.3", "4.18.0")
UNSUPPORTED = "4.9.2"
DEPARTING = f"{planned.POD}-7"
JAVA = ("java", "-XX:TieredStopAtLevel=1", "-XX:+UseSerialGC", "-Xmx256m", "-XX:+UnlockDiagnosticVMOptions", "-XX:-BytecodeVerificationRemote",
        *(f"--add-opens=java.base/{package}=ALL-UNNAMED" for package in ("java.io", "java.nio", "java.util.zip", "jdk.internal.misc")))
# Like the images' script, this one selects the image's log configuration before it adds BOOKIE_EXTRA_OPTS.
SHELL = f"""#!/bin/bash
exec {" ".join(JAVA)} -Dlog4j.configuration=log4j.shell.properties -Dlog4j.configurationFile=log4j2.shell.xml $BOOKIE_EXTRA_OPTS \\
    org.apache.bookkeeper.bookie.BookieShell -conf "$BOOKIE_CONF" "${{@:2}}"
"""


def free_port():
    with socket.create_server(("127.0.0.1", 0)) as server:
        return server.getsockname()[1]


def classpath(version, directory):
    file = directory / "classpath"
    subprocess.run(["mvn", "-B", "-q", "-ntp", "-f", TESTS / "e2e/images/pom.xml", "-Pbookkeeper", f"-Dbookkeeper.version={version}",
                    "-Dbookkeeper.metrics.provider=prometheus-metrics-provider", "dependency:build-classpath", f"-Dmdep.outputFile={file}"], check=True)
    return file.read_text().strip()


class Installation:
    def __init__(self, version, scripts, cleanup):
        self.version, self.scripts, self.cleanup = version, scripts, cleanup
        self.directory = pathlib.Path(cleanup.enter_context(tempfile.TemporaryDirectory()))
        self.recorded = {}
        (self.directory / "bookkeeper").write_text(SHELL)
        (self.directory / "bookkeeper").chmod(0o755)
        port = free_port()
        self.environment = {"PATH": os.environ["PATH"], "CLASSPATH": classpath(version, self.directory), "ZK_URL": f"127.0.0.1:{port}",
                            "BK_httpServerPort": str(free_port())}
        if version == UNSUPPORTED:  # Its ZooKeeper client cannot connect with Java 17.
            self.environment["PATH"] = f"{java_11()}/bin:{os.environ['PATH']}"
        (self.directory / "zoo.cfg").write_text(f"dataDir=zk\nclientPort={port}\nclientPortAddress=127.0.0.1\nadmin.enableServer=false\n")
        zookeeper = ("-cp", Store(print).classpath("zookeeper"))
        self.start("zookeeper", *zookeeper, "org.apache.zookeeper.server.ZooKeeperServerMain", "zoo.cfg")
        subprocess.run([*JAVA, *zookeeper, "org.apache.zookeeper.ZooKeeperMain", "-waitforconnection", "-server", f"127.0.0.1:{port}"], check=True,
                       input=b"create /pravega\ncreate /pravega/pravega-cluster\ncreate /pravega/pravega-cluster/bookkeeper\n", capture_output=True)
        self.shell("initnewcluster")

    def start(self, name, *arguments):
        with (self.directory / f"{name}.log").open("w") as log:
            process = subprocess.Popen([*JAVA, *arguments], cwd=self.directory, env=self.environment, stdout=log, stderr=log)
        self.cleanup.enter_context(process)
        self.cleanup.callback(process.kill)
        return process

    def start_bookie(self, name):
        settings = {"bookieId": name, "bookiePort": free_port(), "advertisedAddress": "127.0.0.1", "listeningInterface": "lo", "allowLoopback": "true",
                    "journalDirectories": f"{name}/journal", "ledgerDirectories": f"{name}/ledgers", "diskUsageThreshold": 0.999,
                    "autoRecoveryDaemonEnabled": name != DEPARTING, "lockReleaseOfFailedLedgerGracePeriod": 2000,
                    # The HTTP server of 4.14.1 cannot be restricted to the loopback interface, and has no endpoint that the Jobs use.
                    "httpServerEnabled": name == DEPARTING and self.version != "4.14.1", "httpServerHost": "127.0.0.1",
                    "httpServerClass": "org.apache.bookkeeper.http.vertx.VertxHttpServer"}
        text = (self.directory / "job-shell.conf").read_text() + "".join(f"{key}={value}\n" for key, value in settings.items())
        (self.directory / f"{name}.conf").write_text(text)
        process = self.start(name, "org.apache.bookkeeper.server.Main", "--conf", f"{name}.conf")
        self.wait_for("listbookies -rw", name)
        return process

    def bash(self, script):
        return subprocess.run(["bash", "-c", planned.localized(script, self.directory)], cwd=self.directory, env=self.environment, text=True,
                              stdout=subprocess.PIPE, stderr=subprocess.STDOUT, check=False, timeout=900)

    def shell(self, command):
        """Runs a command with the settings and the log configuration of the Jobs."""
        return self.bash(self.scripts["recovery-delay"].rpartition(" shell ")[0] + f" shell {command}").stdout

    def wait_for(self, command, pattern):
        for _ in range(20):
            if re.search(pattern, text := self.shell(command)):
                return text
            time.sleep(2)
        logs = "".join(log.read_text()[-2000:] for log in self.directory.glob("bk-*.log"))
        sys.exit(f"{self.version}: '{command}' does not print {pattern}:\n{text}{logs}")

    def write_ledger(self, ensemble, quorum):
        classes = Store(print).compiled(pathlib.Path(__file__).parent / "java/WriteLedger.java", "bookkeeper")
        uri = f"zk://{self.environment['ZK_URL']}/pravega/pravega-cluster/bookkeeper/ledgers"
        subprocess.run([*JAVA, "-cp", f"{classes}:{self.environment['CLASSPATH']}", "WriteLedger", uri, str(ensemble), str(quorum)],
                       stdout=subprocess.DEVNULL, check=True, timeout=120)

    def job(self, name, code, text):
        """A Job that is expected to fail does not wait for its time limit."""
        done = self.bash(self.scripts[name].replace("SECONDS + ", "0 * ") if code else self.scripts[name])
        if done.returncode != code or text not in done.stdout:
            sys.exit(f"{self.version} {name}: expected exit code {code} and '{text}', but got {done.returncode}:\n{done.stdout}")
        print(f"{self.version} {name}: {text}", flush=True)

    def save(self):
        text = "".join(f"=== {name}\n{output}" for name, output in self.recorded.items())
        text = re.sub(r"(?m)(^\tat .*\n)(\tat .*\n)+", r"\1", text.replace(self.environment["ZK_URL"], "zk:2181"))
        (TESTS / f"cli/jobs/recorded/{self.version}.txt").write_text(re.sub(r"Port:[1-9]\d*", "Port:3181", text))


def remove_bookie(site):
    site.start_bookie("bk-bookie-0-7")
    departing = site.start_bookie(DEPARTING)
    site.recorded["no-ledgers"] = site.shell("listledgers -m")
    site.write_ledger(2, 2)
    site.start_bookie("bk-bookie-1-7")
    for name, command in (("ledgers", "listledgers -m"), ("bookies", "listbookies -rw"), ("no-bookies", "listbookies -ro")):
        site.recorded[name] = site.shell(command)
    site.job("drain", 0, "Copying 1 ledger(s)")
    if site.version != "4.14.1":
        site.wait_for("listbookies -ro", DEPARTING)
    site.job("retire", 1, "Expected 0 running")
    site.job("restore", 0, "is writable")
    # No spare bookie exists for this ledger, so it remains under-replicated.
    site.write_ledger(3, 1)
    departing.terminate()
    site.wait_for("listunderreplicated -printmissingreplica", DEPARTING)
    site.recorded["cookies"] = site.shell("listbookies -a")
    site.job("check", 1, "PVG1915: 1 ledger(s)")
    site.shell("deleteledger -f -l 1")
    site.job("decommission", 0, "No ledger lists")
    site.job("retire", 0, f"Deleted the cookie of {DEPARTING}")
    site.job("retire", 0, "No ledger lists")
    site.job("restore", 1, "has no cookie")
    site.job("recovery-delay", 0, "")


def reject_old_version(site):
    site.recorded = {"cookies": site.shell("listbookies -a")}
    site.job("drain", 1, "Upgrade the bookies")


def main():
    parser = argparse.ArgumentParser(description=__doc__)
    parser.add_argument("--record", action="store_true", help="rewrite tests/cli/jobs/recorded")
    parser.add_argument("pravegagen")
    parser.add_argument("versions", nargs="*", default=[*VERSIONS, UNSUPPORTED])
    options = parser.parse_args()
    scripts = planned.job_scripts(options.pravegagen)
    for version in options.versions:
        with contextlib.ExitStack() as cleanup:
            site = Installation(version, scripts, cleanup)
            (reject_old_version if version == UNSUPPORTED else remove_bookie)(site)
            if options.record:
                site.save()
    print(f"{len(options.versions)} passed, 0 failed")


if __name__ == "__main__":
    main()

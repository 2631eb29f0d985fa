"""The faults of the alert cases. Each is a context manager, and the fault lasts until the context is left."""
from __future__ import annotations

import contextlib
import copy
import json
import re
import subprocess
import time
from collections.abc import Iterator

from image_store import Store

from harness import cert_manager
from harness.cluster import JAVA, Daemon
from harness.deployment import Deployment
from harness.monitored import prometheus_of
from harness.outcomes import Failed, wait_until
from harness.volumes import volumes_of

ZOOKEEPER_ADDRESS = "zk-client:2181"
LONG_TERM_STORAGE = "pv-tier2"
# The name of each component in its alerts, and the name of its container.
ALERT_PREFIXES = {"Zookeeper": "zookeeper", "Bookie": "bookie", "SegmentStore": "pravega-segmentstore", "Controller": "pravega-controller"}
CONTAINERS = {**ALERT_PREFIXES, "AutoRecovery": "autorecovery"}


def running(site: Deployment, component: str) -> dict[str, str]:
    """Returns the name and IP address of each running pod of a component, ordered by name."""
    return {pod["metadata"]["name"]: pod["status"]["podIP"] for pod in site.pods()
            if pod["spec"]["containers"][0]["name"] == CONTAINERS[component] and pod["status"]["phase"] == "Running"
            and "deletionTimestamp" not in pod["metadata"] and "job-name" not in pod["metadata"]["labels"]}


def start_tool(site: Deployment, *arguments: object) -> str:
    """Runs Fault.java in a pod, and returns the name of the pod."""
    name = f"fault-{arguments[0]}"
    site.kubectl("create", "configmap", name, f"--from-file={Store(print).compiled(JAVA / 'Fault.java', 'pravega')}")
    script = 'exec java -XX:TieredStopAtLevel=1 -Xmx128m -cp "/classes:$(cat /opt/classpath)" Fault "$@"'
    container = {"name": "fault", "image": "pravega/pravega:0.13.0", "command": ["sh", "-c", script, "fault", *map(str, arguments)],
                 "volumeMounts": [{"name": "classes", "mountPath": "/classes"}]}
    site.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": "test-client"}},
                "spec": {"restartPolicy": "OnFailure", "nodeName": site.nodes[0], "containers": [container],
                         "volumes": [{"name": "classes", "configMap": {"name": name}}]}})
    return name


def kill_pods(site: Deployment, *names: str) -> None:
    site.kubectl("delete", "pod", "--grace-period=1", "--wait=false", *names)


@contextlib.contextmanager
def crashes(site: Deployment) -> Iterator[None]:
    """One container of each component is killed three times. The restart counts lag, so the kills are counted by process ID."""
    kill = r"""for file in $(grep -lszxF "HOSTNAME=$0" /proc/[0-9]*/environ); do
        pid=$(echo $file | cut -d/ -f3)
        if grep -qs "pod$1" /proc/$pid/cgroup && grep -qsE '^NSpid:.*\s1$' /proc/$pid/status && kill -KILL $pid; then echo $pid; fi
    done"""
    killed: dict[str, set[str]] = {next(iter(running(site, component))): set() for component in CONTAINERS}
    uids = {pod: site.get("pod", pod)["metadata"]["uid"] for pod in killed}

    def remaining() -> str:
        for pod, pids in killed.items():
            if len(pids) < 3:
                pids.update(site.cluster.inside("sh", "-c", kill, pod, uids[pod]).split())
        return " ".join(pod for pod, pids in killed.items() if len(pids) < 3)

    wait_until("each container has been killed three times", 150, remaining)
    yield


@contextlib.contextmanager
def no_state_metrics(site: Deployment) -> Iterator[None]:
    prometheus_of(site).state_metrics.stop()
    yield
    prometheus_of(site).start_state_metrics()


@contextlib.contextmanager
def no_pod_monitors(site: Deployment) -> Iterator[None]:
    prometheus_of(site).select_pod_monitors(False)
    yield
    prometheus_of(site).select_pod_monitors(True)


@contextlib.contextmanager
def lost_pods(site: Deployment, **remaining: int) -> Iterator[None]:
    """Leaves this many pods of each component. The node is cordoned, so the replacements stay pending."""
    site.kubectl("cordon", site.nodes[0])
    kill_pods(site, *(pod for component, count in remaining.items() for pod in list(running(site, component))[count:]))
    yield
    site.kubectl("uncordon", site.nodes[0])


@contextlib.contextmanager
def filled(site: Deployment, percent: int, claims: str) -> Iterator[None]:
    for claim in claims.split():
        volumes_of(site).fill(claim, percent)
    yield
    for claim in claims.split():
        volumes_of(site).fill(claim, 0)


@contextlib.contextmanager
def full_storage(site: Deployment) -> Iterator[None]:
    """A client writes 6 MB per second, and long-term storage has no space for the data."""
    with filled(site, 99, LONG_TERM_STORAGE):
        # The segment stores use all available CPU time when the volume is full, and would starve a client without a request.
        writer = site.start_client("write:0:4000:60:100000", cpu="300m")
        yield
        kill_pods(site, writer)
    # A segment store with a full cache does not recover without a restart.
    kill_pods(site, *running(site, "SegmentStore"))


@contextlib.contextmanager
def partition(site: Deployment) -> Iterator[None]:
    """The ZooKeeper members cannot reach each other. Clients can reach all of them."""
    members = running(site, "Zookeeper")

    def routes(action: str, pod: str) -> None:
        for address in set(members.values()) - {members[pod]}:
            site.cluster.inside("nsenter", "--target", site.processes(pod)[0], "--net", "ip", "route", action, "blackhole", address)

    for pod in members:
        routes("add", pod)
    yield
    for pod, _ in members.items() & running(site, "Zookeeper").items():
        routes("del", pod)


@contextlib.contextmanager
def elections(site: Deployment) -> Iterator[None]:
    """Seven times, the leader's JVM pauses until the other members have elected a new leader."""
    members = running(site, "Zookeeper")

    def modes(*excluded: str) -> dict[str, str]:
        ask = 'echo srvr | timeout 2 socat -t 2 - "tcp:$0:2181" | sed -n "s/^Mode: //p"'
        return {pod: site.cluster.inside("sh", "-c", ask, address).strip() for pod, address in members.items() if pod not in excluded}

    def wait_for_leader(*excluded: str) -> str:
        deadline = time.monotonic() + 60
        while not (all((found := modes(*excluded)).values()) and list(found.values()).count("leader") == 1):
            if time.monotonic() > deadline:
                raise Failed(f"ZooKeeper has not elected a leader: {found}")
            time.sleep(0.5)
        return next(pod for pod, mode in found.items() if mode == "leader")

    for _ in range(7):
        leader = wait_for_leader()
        pid = site.processes(leader)[0]
        site.cluster.inside("kill", "-STOP", pid)
        try:
            wait_for_leader(leader)
        finally:
            site.cluster.inside("kill", "-CONT", pid)
        time.sleep(1)
    yield


@contextlib.contextmanager
def slow_disks(site: Deployment) -> Iterator[None]:
    """Each fsync of ZooKeeper's transaction log takes 0.3 seconds longer, and a client keeps 400 requests outstanding."""
    tracers = []
    for pod in running(site, "Zookeeper"):
        threads = site.cluster.inside("ps", "-L", "-o", "tid=,comm=", "-p", site.processes(pod)[0])
        for thread in re.findall(r"(\d+) SyncThread", threads):
            tracers.append(Daemon(site.cluster, "strace", "strace", "-q", "-o", "/dev/null", "-e", "trace=fsync,fdatasync",
                                  "-e", "inject=fsync,fdatasync:delay_exit=300000", "-p", thread))
    client = start_tool(site, "flood", ZOOKEEPER_ADDRESS, 400)
    yield
    site.kubectl("delete", "pod", "--grace-period=1", client)
    for tracer in tracers:
        tracer.stop()


@contextlib.contextmanager
def disabled_log(site: Deployment) -> Iterator[None]:
    site.finish_client(start_tool(site, "disable", ZOOKEEPER_ADDRESS, "pravega/pv", 0), 120)
    yield
    site.finish_client(start_tool(site, "enable", ZOOKEEPER_ADDRESS, "pravega/pv", 0), 300)


@contextlib.contextmanager
def failed_size_job(site: Deployment) -> Iterator[None]:
    """A new size Job cannot resolve the names of Services. Afterward, it is deleted and applied again, as the runbook says."""
    (job,) = [copy.deepcopy(one) for one in site.objects if one["kind"] == "Job" and one["metadata"]["name"].startswith("zk-size-")]
    name = job["metadata"]["name"] = job["metadata"]["name"][:-8] + "0" * 8
    broken = copy.deepcopy(job)
    broken["spec"]["backoffLimit"] = 0
    broken["spec"]["template"]["spec"]["dnsPolicy"] = "Default"
    site.apply(broken)
    yield
    site.kubectl("delete", "job", name, "--cascade=foreground")
    site.apply(job)
    wait_until("the size Job succeeds", 180, lambda: "" if site.get("job", name)["status"].get("succeeded") else name)


@contextlib.contextmanager
def failed_streams_job(site: Deployment) -> Iterator[None]:
    """The input declares no streams, so a failing copy of the size Job stands in for that Job."""
    (job,) = [copy.deepcopy(one) for one in site.objects if one["kind"] == "Job" and one["metadata"]["name"].startswith("zk-size-")]
    (controllers,) = [one["metadata"]["name"] for one in site.objects if one["kind"] == "Deployment" and one["metadata"]["name"].endswith("-controller")]
    name = job["metadata"]["name"] = controllers.removesuffix("-pravega-controller") + "-streams"
    job["spec"]["backoffLimit"] = 0
    job["spec"]["template"]["spec"]["containers"][0]["command"] = ["false"]
    site.apply(job)
    yield
    site.kubectl("delete", "job", name, "--cascade=foreground")


@contextlib.contextmanager
def held_memory(site: Deployment) -> Iterator[None]:
    """One server of each component uses 2% more heap and resident memory than the thresholds of its alerts."""
    jar, manifest = site.cluster.state / "hold.jar", site.cluster.state / "hold.mf"
    manifest.write_text("Agent-Class: Hold\n")
    subprocess.run(["jar", "cfm", jar, manifest, "-C", Store(print).compiled(JAVA / "Hold.java", "client"), "."], check=True)
    pids = {component: site.processes(next(iter(running(site, component))))[0] for component in ALERT_PREFIXES}

    def hold(pid: str, heap: int, resident: int) -> None:
        output = site.cluster.inside("jcmd", pid, "JVMTI.agent_load", "/tmp/hold.jar", f"{heap},{resident}")
        if "return code: 0" not in output:
            raise Failed(f"the agent was not loaded: {output}")

    for component, pid in pids.items():
        site.cluster.inside("cp", jar, f"/proc/{pid}/root/tmp")
        thresholds = (int(prometheus_of(site).rules[component + alert]["expr"].split()[-1]) for alert in ("HeapNearlyFull", "MemoryNearLimit"))
        hold(pid, *(threshold * 102 // 100 for threshold in thresholds))
    yield
    for pid in pids.values():
        hold(pid, 0, 0)


def certificate_names(site: Deployment) -> list[str]:
    return [one["metadata"]["name"] for one in site.objects if one["kind"] == "Certificate"]


@contextlib.contextmanager
def blocked_restarts(site: Deployment) -> Iterator[None]:
    """No server may restart after the renewal: a ZooKeeper member is lost, and without segment stores no controller is ready."""
    with lost_pods(site, Zookeeper=2):
        for name in certificate_names(site):
            cert_manager.renew(site, name)
        yield


@contextlib.contextmanager
def missing_issuer(site: Deployment) -> Iterator[None]:
    """The certificates are due for renewal one second into their 90 days, and their Issuer is gone."""
    site.kubectl("delete", "issuer", "ca")
    for name in certificate_names(site):
        site.kubectl("patch", "certificate", name, "--type=merge", "-p", json.dumps({"spec": {"renewBefore": "2159h59m59s"}}))
    yield

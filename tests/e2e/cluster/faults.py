"""The faults that alerts.py causes. Each is a context manager, and the fault lasts until the context is left."""
from __future__ import annotations

import contextlib
import copy
import re
import subprocess
import time
from collections.abc import Iterator

from cluster import HERE, Failed, Store, wait_until
from health import Monitored
from prometheus import Daemon

ZOOKEEPER = "zk-client:2181"
LONG_TERM_STORAGE = "pv-tier2"
# The name of each component in its alerts, and the name of its container.
SERVERS = {"Zookeeper": "zookeeper", "Bookie": "bookie", "SegmentStore": "pravega-segmentstore", "Controller": "pravega-controller"}
CONTAINERS = {**SERVERS, "AutoRecovery": "autorecovery"}


def running(stack: Monitored, component: str) -> dict[str, str]:
    """Returns the name and IP address of each running pod of a component, ordered by name."""
    return {pod["metadata"]["name"]: pod["status"]["podIP"] for pod in stack.pods()
            if pod["spec"]["containers"][0]["name"] == CONTAINERS[component] and pod["status"]["phase"] == "Running"
            and "deletionTimestamp" not in pod["metadata"] and "job-name" not in pod["metadata"]["labels"]}


def server_pid(stack: Monitored, pod: str) -> int:
    """Returns the oldest JVM of a pod. Younger ones belong to probes."""
    find = """for pid in $(ps -C java -o pid= --sort=start_time); do
        if grep -qzxF "HOSTNAME=$0" /proc/$pid/environ; then echo $pid; exit; fi
    done
    exit 1"""
    return int(stack.cluster.inside("sh", "-c", find, pod))


def start_tool(stack: Monitored, *arguments: object) -> str:
    """Runs Fault.java in a pod, and returns the name of the pod."""
    name = f"fault-{arguments[0]}"
    stack.kubectl("create", "configmap", name, f"--from-file={Store(print).compiled(HERE / 'Fault.java', 'pravega')}")
    script = 'exec java -XX:TieredStopAtLevel=1 -Xmx128m -cp "/classes:$(cat /opt/classpath)" Fault "$@"'
    container = {"name": "fault", "image": "pravega/pravega:0.13.0", "command": ["sh", "-c", script, "fault", *map(str, arguments)],
                 "volumeMounts": [{"name": "classes", "mountPath": "/classes"}]}
    stack.apply({"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "labels": {"app": "test-client"}},
                 "spec": {"restartPolicy": "OnFailure", "nodeName": "node-1", "containers": [container],
                          "volumes": [{"name": "classes", "configMap": {"name": name}}]}})
    return name


def kill_pods(stack: Monitored, *names: str) -> None:
    stack.kubectl("delete", "pod", "--grace-period=1", "--wait=false", *names)


@contextlib.contextmanager
def crashes(stack: Monitored) -> Iterator[None]:
    """One container of each component is killed three times. The restart counts lag, so the kills are counted by process ID."""
    kill = r"""for file in $(grep -lszxF "HOSTNAME=$0" /proc/[0-9]*/environ); do
        pid=$(echo $file | cut -d/ -f3)
        if grep -qsE '^NSpid:.*\s1$' /proc/$pid/status && kill -KILL $pid; then echo $pid; fi
    done"""
    killed: dict[str, set[str]] = {next(iter(running(stack, component))): set() for component in CONTAINERS}

    def remaining() -> str:
        for pod, pids in killed.items():
            if len(pids) < 3:
                pids.update(stack.cluster.inside("sh", "-c", kill, pod).split())
        return " ".join(pod for pod, pids in killed.items() if len(pids) < 3)

    wait_until("each container has been killed three times", 150, remaining)
    yield


@contextlib.contextmanager
def no_state_metrics(stack: Monitored) -> Iterator[None]:
    stack.prometheus.state_metrics.stop()
    yield
    stack.prometheus.start_state_metrics()


@contextlib.contextmanager
def no_pod_monitors(stack: Monitored) -> Iterator[None]:
    stack.prometheus.select_pod_monitors(False)
    yield
    stack.prometheus.select_pod_monitors(True)


@contextlib.contextmanager
def lost_pods(stack: Monitored, **remaining: int) -> Iterator[None]:
    """Leaves this many pods of each component. The node is cordoned, so the replacements stay pending."""
    stack.kubectl("cordon", "node-1")
    kill_pods(stack, *(pod for component, count in remaining.items() for pod in list(running(stack, component))[count:]))
    yield
    stack.kubectl("uncordon", "node-1")


@contextlib.contextmanager
def filled(stack: Monitored, percent: int, claims: str) -> Iterator[None]:
    for claim in claims.split():
        stack.fill(claim, percent)
    yield
    for claim in claims.split():
        stack.fill(claim, 0)


@contextlib.contextmanager
def full_storage(stack: Monitored) -> Iterator[None]:
    """A client writes 6 MB per second, and long-term storage has no space for the data."""
    with filled(stack, 99, LONG_TERM_STORAGE):
        # The segment stores use all available CPU time when the volume is full, and would starve a client without a request.
        writer = stack.start_client("write:0:4000:60:100000", cpu="300m")
        yield
        kill_pods(stack, writer)
    # A segment store with a full cache does not recover without a restart.
    kill_pods(stack, *running(stack, "SegmentStore"))


@contextlib.contextmanager
def partition(stack: Monitored) -> Iterator[None]:
    """The ZooKeeper members cannot reach each other. Clients can reach all of them."""
    members = running(stack, "Zookeeper")

    def routes(action: str, pod: str) -> None:
        for address in set(members.values()) - {members[pod]}:
            stack.cluster.inside("nsenter", "--target", server_pid(stack, pod), "--net", "ip", "route", action, "blackhole", address)

    for pod in members:
        routes("add", pod)
    yield
    for pod, _ in members.items() & running(stack, "Zookeeper").items():
        routes("del", pod)


@contextlib.contextmanager
def elections(stack: Monitored) -> Iterator[None]:
    """Seven times, the leader's JVM pauses until the other members have elected a new leader."""
    members = running(stack, "Zookeeper")

    def modes(*excluded: str) -> dict[str, str]:
        ask = 'echo srvr | timeout 2 socat -t 2 - "tcp:$0:2181" | sed -n "s/^Mode: //p"'
        return {pod: stack.cluster.inside("sh", "-c", ask, address).strip() for pod, address in members.items() if pod not in excluded}

    def wait_for_leader(*excluded: str) -> str:
        deadline = time.monotonic() + 60
        while not (all((found := modes(*excluded)).values()) and list(found.values()).count("leader") == 1):
            if time.monotonic() > deadline:
                raise Failed(f"ZooKeeper has not elected a leader: {found}")
            time.sleep(0.5)
        return next(pod for pod, mode in found.items() if mode == "leader")

    for _ in range(7):
        leader = wait_for_leader()
        pid = server_pid(stack, leader)
        stack.cluster.inside("kill", "-STOP", pid)
        try:
            wait_for_leader(leader)
        finally:
            stack.cluster.inside("kill", "-CONT", pid)
        time.sleep(1)
    yield


@contextlib.contextmanager
def slow_disks(stack: Monitored) -> Iterator[None]:
    """Each fsync of ZooKeeper's transaction log takes 0.3 seconds longer, and a client keeps 400 requests outstanding."""
    tracers = []
    for pod in running(stack, "Zookeeper"):
        threads = stack.cluster.inside("ps", "-L", "-o", "tid=,comm=", "-p", server_pid(stack, pod))
        for thread in re.findall(r"(\d+) SyncThread", threads):
            tracers.append(Daemon(stack.cluster, "strace", "strace", "-q", "-o", "/dev/null", "-e", "trace=fsync,fdatasync",
                                  "-e", "inject=fsync,fdatasync:delay_exit=300000", "-p", thread))
    client = start_tool(stack, "flood", ZOOKEEPER, 400)
    yield
    stack.kubectl("delete", "pod", "--grace-period=1", client)
    for tracer in tracers:
        tracer.stop()


@contextlib.contextmanager
def disabled_log(stack: Monitored) -> Iterator[None]:
    stack.finish_client(start_tool(stack, "disable", ZOOKEEPER, "pravega/pv", 0), 120)
    yield
    stack.finish_client(start_tool(stack, "enable", ZOOKEEPER, "pravega/pv", 0), 300)


@contextlib.contextmanager
def failed_size_job(stack: Monitored) -> Iterator[None]:
    """A new size Job cannot resolve the names of Services. Afterward, it is deleted and applied again, as the runbook says."""
    (job,) = [copy.deepcopy(one) for one in stack.objects if one["kind"] == "Job" and one["metadata"]["name"].startswith("zk-size-")]
    name = job["metadata"]["name"] = job["metadata"]["name"][:-8] + "0" * 8
    broken = copy.deepcopy(job)
    broken["spec"]["backoffLimit"] = 0
    broken["spec"]["template"]["spec"]["dnsPolicy"] = "Default"
    stack.apply(broken)
    yield
    stack.kubectl("delete", "job", name, "--cascade=foreground")
    stack.apply(job)
    wait_until("the size Job succeeds", 180, lambda: "" if stack.cluster.get("-n", stack.namespace, "job", name)["status"].get("succeeded") else name)


@contextlib.contextmanager
def held_memory(stack: Monitored) -> Iterator[None]:
    """One server of each component uses 2% more heap and resident memory than the thresholds of its alerts."""
    jar, manifest = stack.cluster.state / "hold.jar", stack.cluster.state / "hold.mf"
    manifest.write_text("Agent-Class: Hold\n")
    subprocess.run(["jar", "cfm", jar, manifest, "-C", Store(print).compiled(HERE / "Hold.java", "client"), "."], check=True)
    pids = {component: server_pid(stack, next(iter(running(stack, component)))) for component in SERVERS}

    def hold(pid: int, heap: int, resident: int) -> None:
        output = stack.cluster.inside("jcmd", pid, "JVMTI.agent_load", "/tmp/hold.jar", f"{heap},{resident}")
        if "return code: 0" not in output:
            raise Failed(f"the agent was not loaded: {output}")

    for component, pid in pids.items():
        stack.cluster.inside("cp", jar, f"/proc/{pid}/root/tmp")
        thresholds = (int(stack.prometheus.rules[component + alert]["expr"].split()[-1]) for alert in ("HeapNearlyFull", "MemoryNearLimit"))
        hold(pid, *(threshold * 102 // 100 for threshold in thresholds))
    yield
    for pid in pids.values():
        hold(pid, 0, 0)

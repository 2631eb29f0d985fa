"""Clients keep writing while a handover is interrupted, a bookie is slow, or ZooKeeper has no quorum."""
from __future__ import annotations

import subprocess
import time
from collections.abc import Callable
from concurrent.futures import ThreadPoolExecutor
from functools import partial

import pytest
from harness.cluster import K
from harness.deployment import Deployment
from harness.handover import check_owners, handovers
from harness.load import Client, summary
from harness.outcomes import Failed, check_equal, report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import BOOKIE, CONTROLLER, FIRST_BOOKIE, STORE, ZOOKEEPER, Settings, copies, options
from harness.writers import ON_FIRST_NODE, install_available, starts, writing

SLOW_SECONDS = 180
OUTAGE_SECONDS = 180
RECOVERY_SECONDS = 60
# A running client needs a controller again, and gRPC waits up to 120 seconds plus 20% between two attempts to connect.
RECONNECT_SECONDS = 144
# The handover waits for six seconds of an unbroken connection. Without that wait, it moves the containers after one.
AFTER_ELECTION_SECONDS = 5
SMALL_LEDGERS = options({"bookkeeper.ledger.size.max": 4 << 20})
AVAILABLE = Setup(5, install_available, namespace="streams")


def reconfigure(site: Deployment, settings: Settings) -> None:
    """Replaces the settings of earlier cases. That restarts the segment stores."""
    if settings != site.settings:
        site.settings = settings
        with timed("the segment stores restart"), handovers(site):
            site.run_apply()


def stop_stores(site: Deployment, *ordinals: int, observe: Callable[[str], object] = lambda _: None) -> list[str]:
    """Deletes the segment stores together, and returns the messages of their handovers. `observe` gets those of the first one at once."""
    pods = [f"{STORE}-{ordinal}" for ordinal in ordinals]
    logs = [subprocess.Popen([K, "-n", site.namespace, "logs", "--follow", "--tail=1", pod], stdout=subprocess.PIPE, text=True) for pod in pods]
    for log in logs:
        assert log.stdout
        log.stdout.readline()
    messages = []
    with timed(f"{', '.join(pods)} stopped"):
        site.kubectl("delete", "pod", *pods, "--wait=false")
        observe("deleted")
        for log in logs:
            with log:
                for line in log.stdout or ():
                    if "handover: " in line:
                        messages.append(line.split("handover: ")[1].strip())
                        observe(messages[-1])
    report(f"{messages}")
    return messages


def expect_messages(messages: list[str], word: str, count: int) -> None:
    if sum(message.startswith(word) for message in messages) != count:
        raise Failed(f'expected "{word}" {count} times: {messages}')


def kill_after(site: Deployment, step: str) -> list[str]:
    pod = f"{STORE}-0"

    def observe(message: str) -> None:
        if message.startswith(step):
            while len(processes := site.processes(pod)) == 1:
                pass
            site.signal("KILL", processes[1])

    expect_messages(stop_stores(site, 0, observe=observe), "finished", 0)
    return [pod]


def stop_together(site: Deployment, ordinals: tuple[int, ...], word: str) -> list[str]:
    expect_messages(stop_stores(site, *ordinals), word, len(ordinals))
    return [f"{STORE}-{ordinal}" for ordinal in ordinals]


def server_status(site: Deployment, member: str) -> str:
    address = site.get("pod", member)["status"]["podIP"]
    return site.cluster.inside("sh", "-c", 'echo srvr | timeout 2 socat -t 2 - "tcp:$0:2181" || true', address)


def stop_during_election(site: Deployment) -> list[str]:
    """A drain can stop ZooKeeper's leader together with a segment store. A container that moves during the election fails to start."""
    members = [f"{ZOOKEEPER}-{ordinal}" for ordinal in range(3)]
    (leader,) = [member for member in members if "Mode: leader" in server_status(site, member)]
    server = site.processes(leader)[0]
    times: dict[str, float] = {}

    def observe(message: str) -> None:
        times.setdefault(message.split()[0], time.monotonic())
        if message.startswith("announced"):
            site.signal("KILL", server)

    messages = stop_stores(site, 0, observe=observe)
    expect_messages(messages, "moved", 1)
    expect_messages(messages, "finished", 1)
    delay = times["moved"] - times["announced"]
    require(delay >= AFTER_ELECTION_SECONDS, f"the containers moved {delay:.1f} s after ZooKeeper's leader was killed")
    return [f"{STORE}-0", leader]


@on(AVAILABLE)
def test_handover_interrupted(site: Deployment) -> None:
    """The handover is killed after each step and meets an election. Two and then all stores stop together. Every container ends with one owner."""
    trials = {f'the handover is killed after "{step}"': partial(kill_after, site, step) for step in ("deleted", "announced", "moved")}
    trials["ZooKeeper's leader is killed"] = partial(stop_during_election, site)
    trials["two stores stop"] = partial(stop_together, site, (0, 1), "finished")
    with writing(site) as writers:
        for name, fault in trials.items():
            writers.trial(name, fault)
            check_owners(site, 3, 6)
    stop_together(site, (0, 1, 2), "skipped")
    check_owners(site, 3, 6)


@pytest.mark.parametrize("replicas", [3, 2])
@on(AVAILABLE)
def test_slow_bookie(site: Deployment, replicas: int) -> None:
    """One bookie runs at a tenth of its speed. The default and the production file store three replicas, and the small file stores two."""
    reconfigure(site, {} if replicas == 3 else copies(replicas))
    before = starts(site)
    # Servers that have just started delay writes as much as a slow bookie does, so another client warms them up.
    Client(site, pod=ON_FIRST_NODE, mebibytes=320, rate=8, segments=16).finish()
    client = Client(site, pod=ON_FIRST_NODE, mebibytes=1 << 20, rate=8, segments=16)
    time.sleep(20)  # The client's JVM warms up.
    report(f"before the fault: {summary(client.progress())}")
    script = 'while ((SECONDS < $1)) && kill -STOP "$0"; do sleep 0.9; kill -CONT "$0"; sleep 0.1; done'
    site.cluster.inside("bash", "-c", script, site.processes(FIRST_BOOKIE)[0], SLOW_SECONDS)
    result = client.stop()
    site.wait(600)
    check_equal("no pod has restarted", starts(site), before)
    peaks = [int(site.cluster.inside("awk", "/^VmHWM/ { print $2 }", f"/proc/{site.processes(f'{STORE}-{ordinal}')[0]}/status")) >> 10
             for ordinal in range(3)]
    report(f"{summary(result)}; peak memory of the segment stores in MiB: {peaks}")


def missing_quorum(site: Deployment) -> str:
    answer = server_status(site, f"{ZOOKEEPER}-0")
    return "" if "Mode: " in answer else f"{ZOOKEEPER}-0 answers: {answer}"


def lose_quorum(site: Deployment) -> float:
    """Returns the time at which the quorum was last seen missing."""
    nodes = site.cluster.nodes[1:]
    site.cluster.kubectl("cordon", *nodes)
    site.kubectl("delete", "pod", f"{ZOOKEEPER}-1", f"{ZOOKEEPER}-2", "--grace-period=1")
    time.sleep(OUTAGE_SECONDS)
    if not missing_quorum(site):
        raise Failed("ZooKeeper still has a quorum")
    site.cluster.kubectl("uncordon", *nodes)
    wait_until("the quorum returns", 180, lambda: missing_quorum(site))
    return time.time() - 3


@on(AVAILABLE, consumes=True)
def test_quorum_return(site: Deployment) -> None:
    """ZooKeeper has no quorum for three minutes, while ledgers roll over. The cluster must then recover by itself."""
    reconfigure(site, SMALL_LEDGERS)
    writer = Client(site, pod=ON_FIRST_NODE, only="verify", mebibytes=1 << 20, rate=1, window=8, segments=16, stall=600)
    writer.await_writes(3000)  # Ledgers have rolled over by then.
    before = starts(site)
    returned = lose_quorum(site)
    stalled_at = writer.written()

    def resume() -> float:
        wait_until("the client writes again", 400, lambda: "" if writer.written() > stalled_at + 100 else "it waits")
        return time.time() - returned

    def create_stream() -> float:
        # A client that started earlier would measure its own pauses between retries, which grow to 20 seconds.
        site.kubectl("wait", "--for=jsonpath={.status.readyReplicas}", f"deployment/{CONTROLLER}", "--timeout=5m")
        report(f"a controller was ready after {time.time() - returned:.0f} s")
        site.client("create")
        created = time.time() - returned
        site.client("write:0:16", "read:16")
        return created

    with ThreadPoolExecutor() as pool:
        delays = [task.result() for task in (pool.submit(resume), pool.submit(create_stream))]
    site.wait(600)
    result = writer.stop()
    restarted = [pod for pod, start in starts(site).items() if before.get(pod) != start]
    longest = max(sample["wait"] for sample in (line["sample"] for line in writer.history(2000)))
    report(f"after the quorum returned, the client wrote again within {delays[0]:.0f} s, and a new client had created a stream within "
           f"{delays[1]:.0f} s; longest wait: {longest} s; verified events: {result['sample']['verified']}; restarted: {restarted}")
    if longest < OUTAGE_SECONDS / 2:
        raise Failed("the writer did not wait for the quorum, so no ledger was rolled over")
    if delays[0] > RECOVERY_SECONDS + RECONNECT_SECONDS or delays[1] > RECOVERY_SECONDS:
        raise Failed(f"the cluster must serve within {RECOVERY_SECONDS} s")
    if any(pod.startswith((BOOKIE, STORE)) for pod in restarted):
        raise Failed("a bookie or a segment store has restarted")

"""The handover of segment containers when it is interrupted or impossible, and with each release of Pravega."""
from __future__ import annotations

import pathlib
import re
import subprocess
from collections.abc import Callable

from availability import STORES, plain
from cluster import Cluster, Failed, K, Stack, timed, wait_until
from fault_bench import STORE, Bench
from load import containers
from moves import PV, Owner


def stop(stack: Stack, *ordinals: int, observe: Callable[[str], object] = lambda _: None) -> list[str]:
    """Deletes the segment stores together, and returns the messages of their handovers. `observe` gets those of the first one at once."""
    pods = [f"{STORE}-{ordinal}" for ordinal in ordinals]
    logs = [subprocess.Popen([K, "-n", stack.namespace, "logs", "--follow", "--tail=1", pod], stdout=subprocess.PIPE, text=True) for pod in pods]
    for log in logs:
        log.stdout.readline()
    messages = []
    with timed(f"{', '.join(pods)} stopped"):
        stack.kubectl("delete", "pod", *pods, "--wait=false")
        observe("deleted")
        for log in logs:
            with log:
                for line in log.stdout:
                    if "handover: " in line:
                        messages.append(line.split("handover: ")[1].strip())
                        observe(messages[-1])
    print(f"      {messages}", flush=True)
    return messages


def expect(messages: list[str], word: str, count: int) -> None:
    if sum(message.startswith(word) for message in messages) != count:
        raise Failed(f'expected "{word}" {count} times: {messages}')


def check_owners(stack: Stack, stores: int, count: int) -> None:
    """By their own logs, the segment stores run each container once, and none of them is idle."""
    def problem() -> str:
        owned = []
        for ordinal in range(stores):
            states = dict(re.findall(r"Container (\d+) has been (registered|unregistered)", stack.log(f"{STORE}-{ordinal}")))
            owned.append([int(number) for number, state in states.items() if state == "registered"])
        return "" if all(owned) and sorted(number for one in owned for number in one) == list(range(count)) else str(owned)

    stack.wait()
    wait_until("every container has one owner", 120, problem)


def kill_after(bench: Bench, step: str) -> list[str]:
    pod = f"{STORE}-0"

    def observe(message: str) -> None:
        if message.startswith(step):
            while len(processes := bench.processes(pod)) == 1:
                pass
            bench.signal("KILL", processes[1])

    expect(stop(bench.stack, 0, observe=observe), "finished", 0)
    return [pod]


def stop_together(bench: Bench, ordinals: tuple[int, ...], word: str) -> list[str]:
    expect(stop(bench.stack, *ordinals), word, len(ordinals))
    return [f"{STORE}-{ordinal}" for ordinal in ordinals]


def interrupt(bench: Bench) -> None:
    faults = {f'the handover is killed after "{step}"': lambda step=step: kill_after(bench, step) for step in ("deleted", "announced", "moved")}
    faults["two stores stop"] = lambda: stop_together(bench, (0, 1), "finished")
    for name, fault in faults.items():
        bench.trial(name, fault)
        check_owners(bench.stack, 3, 6)


def interrupted(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    bench = plain(cluster, pravegagen)
    with bench.serving():
        interrupt(bench)
    expect(stop(bench.stack, 0, 1, 2), "skipped", 3)
    check_owners(bench.stack, 3, 6)


def releases(cluster: Cluster, pravegagen: pathlib.Path, versions: tuple[str, ...] = ("0.10.0", "0.11.0", "0.12.0")) -> None:
    """The stores advertise their names, so a restarted one returns with the same address."""
    address = "$(POD_NAME).pravega-pravega-segmentstore-headless.$(POD_NAMESPACE).svc"
    owner = Owner(cluster, pravegagen, {STORES: 2, **containers(4), f"{PV}.pravega.segmentStoreContainerEnv": [{"name": "PUBLISHED_ADDRESS", "value": address}]})
    for version in versions:
        owner.settings[f"{PV}.version"] = version
        owner.installs(f"{version} serves")
        check_owners(owner.stack, 2, 4)
        owner.stack.survives(lambda: expect(stop(owner.stack, 0), "moved", 1))
        check_owners(owner.stack, 2, 4)


CASES = {"handover-interrupted": (interrupted, 5), "handover-releases": (releases, 1)}

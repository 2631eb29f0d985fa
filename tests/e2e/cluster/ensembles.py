"""Scenarios for ZooKeeper without other servers."""
from __future__ import annotations

import base64
import contextlib
import re
import time
from collections.abc import Iterator

import pod_checks as checks
from cluster import HERE, Failed, Store, wait_until
from pod_history import Pod
from scenario import Scenario, official_zookeeper, side_by_side

LONGEST_PAUSE_SECONDS = 15  # A leader election can take this long on a busy machine.
RENEWAL_SECONDS = 180  # The kubelet needs up to 90 s to update a mounted Secret.


def check_members(scenario: Scenario, size: int) -> None:
    def wrong() -> str:
        output = scenario.zookeeper("config")
        members = dict(re.findall(r"(?m)^server\.(\d+)=.*:(participant|observer)", output))
        return "" if members == {str(member + 1): "participant" for member in range(size)} else str(members or output[-500:])

    with scenario.step(f"the ensemble has exactly the members 1 to {size}, and all of them vote"):
        wait_until("the expected members", 20, wrong)


def check_value(scenario: Scenario) -> None:
    output = scenario.zookeeper("get", "/kept")
    scenario.check("the znode from the start is still there", [] if "\nvalue" in output else [output[-500:]])


def check_stops(scenario: Scenario, pods: list[Pod]) -> None:
    scenario.wait_for_deletion(pods)
    scenario.check(f"{len(pods)} members stop after their preStop hook", [problem for pod in pods for problem in checks.unclean_stop(pod)])


def resize(scenario: Scenario, size: int) -> None:
    """Runs the size Job before it updates the StatefulSet, as a plan does."""
    removed = scenario.history.of("zookeeper")[size:]
    scenario.render(zookeeper={"replicas": size})
    scenario.apply(*(one for one in scenario.objects if one["kind"] not in ("Job", "StatefulSet")))
    (job,) = [one for one in scenario.objects if one["kind"] == "Job"]
    scenario.wait_for_job(scenario.start_job(job))
    scenario.apply(*scenario.objects)
    scenario.wait(600)
    if removed:
        check_stops(scenario, removed)
    check_members(scenario, size)


def pause(scenario: Scenario, size: int) -> None:
    """Scales the StatefulSet to zero and back, as a nightly shutdown does."""
    pods = scenario.history.of("zookeeper")
    scenario.kubectl("scale", "statefulset/zk", "--replicas=0")
    check_stops(scenario, pods)
    scenario.kubectl("scale", "statefulset/zk", f"--replicas={size}")
    scenario.wait(600)
    check_members(scenario, size)
    check_value(scenario)


def restart_member(scenario: Scenario, name: str, size: int) -> None:
    scenario.kubectl("delete", "pod", name)
    scenario.wait()
    check_members(scenario, size)


@contextlib.contextmanager
def writing(scenario: Scenario) -> Iterator[None]:
    """A client creates znodes during the block. None that was acknowledged may be lost, and two members must always be ready."""
    classes = Store(print).compiled(HERE / "ZnodeWriter.java", "zookeeper")
    script = 'exec java -XX:TieredStopAtLevel=1 -Xmx128m -cp "/writer:$(cat /opt/classpath)" ZnodeWriter zk-client:2181 /written /tmp/enough'
    container = {"name": "writer", "image": "pravega/zookeeper:0.2.15", "command": ["sh", "-c", script],
                 "volumeMounts": [{"name": "writer", "mountPath": "/writer"}]}
    spec = {"restartPolicy": "Never", "containers": [container], "volumes": [{"name": "writer", "configMap": {"name": "writer"}}]}
    scenario.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "writer"},
                    "binaryData": {file.name: base64.b64encode(file.read_bytes()).decode() for file in classes.iterdir()}},
                   {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "writer", "labels": {"app": "test-client"}}, "spec": spec})
    wait_until("the client writes", 120, lambda: "" if "connected" in scenario.log("writer") else "not yet")
    start = len(scenario.history.ready_members)
    yield
    with contextlib.suppress(Failed):  # The pod can end before kubectl does.
        scenario.kubectl("exec", "writer", "--", "touch", "/tmp/enough")
    scenario.finish_client("writer")
    (result,) = re.findall(r"written=(\d+) lost=(\d+) pause=(\d+)ms", scenario.log("writer"))
    written, lost, milliseconds = map(int, result)
    good = written > 100 and not lost and milliseconds < LONGEST_PAUSE_SECONDS * 1000
    scenario.check(f"{written} writes were acknowledged and {lost} were lost; the longest pause was {milliseconds} ms",
                   [] if good else [f"expected more than 100 writes, no loss, and no pause of {LONGEST_PAUSE_SECONDS} s"])
    scenario.expect("the members restarted one at a time", min(scenario.history.ready_members[start:], default=3), 2)


def resizing(scenario: Scenario) -> None:
    scenario.roll_out(zookeeper={"replicas": 5})
    check_members(scenario, 5)
    with scenario.capture(2888, "/kept") as traffic:
        scenario.zookeeper("create", "/kept", "value")
    scenario.check("without TLS, the capture finds a znode name between the members", traffic.unless_readable())
    resize(scenario, 3)
    resize(scenario, 5)
    check_value(scenario)
    restart_member(scenario, "zk-4", 5)
    pause(scenario, 5)


def official_image(scenario: Scenario) -> None:
    scenario.roll_out(zookeeper={**official_zookeeper("3.8.6"), "replicas": 3})
    check_members(scenario, 3)
    scenario.zookeeper("create", "/kept", "value")
    resize(scenario, 5)
    resize(scenario, 3)
    with writing(scenario):
        scenario.roll_out("the members move from 3.8 to 3.9", zookeeper=official_zookeeper())
    check_members(scenario, 3)
    pause(scenario, 3)
    checks.liveness_probes_succeed(scenario)


def check_one_ensemble(scenario: Scenario) -> None:
    state = "exec 3<>/dev/tcp/localhost/2181; echo srvr >&3; cat <&3"
    script = f"{state}; zkCli.sh -waitforconnection get /kept 2>&1 || true"
    # The pod of pravega/zookeeper is ready before its server has joined, and the DNS server caches a failed lookup for 30 seconds.
    wait_until("zk-0 serves", 60, lambda: "" if "Mode: " in (answer := scenario.kubectl("exec", "zk-0", "--", "bash", "-c", state)) else answer)
    answers = [scenario.kubectl("exec", f"zk-{ordinal}", "--", "bash", "-c", script) for ordinal in range(3)]
    scenario.expect("the ensemble has one leader", sum("Mode: leader" in answer for answer in answers), 1)
    scenario.check("every member has the znode from the start", [answer[-500:] for answer in answers if "\nvalue" not in answer])


def lose_first_volume(scenario: Scenario, image: dict[str, object]) -> None:
    """The first member must not start a new, empty ensemble. Without the Services, its lookups fail as in a DNS outage."""
    scenario.roll_out(zookeeper={**image, "replicas": 3})
    scenario.zookeeper("create", "/kept", "value")
    for others in ("run", "cannot be resolved", "are stopped"):
        volume = scenario.cluster.get("-n", scenario.namespace, "pvc", "data-zk-0")["metadata"]["uid"]
        scenario.kubectl("delete", "pvc", "data-zk-0", "--wait=false")
        if others == "cannot be resolved":
            scenario.kubectl("delete", "service", "zk-client", "zk-headless")
        if others == "are stopped":
            scenario.stop("zookeeper")
        else:
            scenario.kubectl("delete", "pod", "zk-0")
        if others == "cannot be resolved":
            time.sleep(60)  # The script of pravega/zookeeper gives up after 45 seconds.
        scenario.roll_out(f"zk-0 starts with an empty volume while the others {others}")
        if scenario.cluster.get("-n", scenario.namespace, "pvc", "data-zk-0")["metadata"]["uid"] == volume:
            raise Failed("zk-0 still has its previous volume")
        check_members(scenario, 3)
        check_one_ensemble(scenario)
    checks.liveness_probes_succeed(scenario)


def empty_volume(scenario: Scenario) -> None:
    lose_first_volume(scenario, official_zookeeper())


def empty_volume_pravega(scenario: Scenario) -> None:
    lose_first_volume(scenario, {})


def image_change(scenario: Scenario) -> None:
    """The ensemble moves from the operator's image to the official one while a client writes, and back while it is stopped."""
    def count_znodes() -> int:
        (count,) = re.findall(r"numChildren = (\d+)", scenario.zookeeper("stat", "/written"))
        return int(count)

    scenario.roll_out(zookeeper={"replicas": 3})
    scenario.zookeeper("create", "/kept", "value")
    with writing(scenario):
        scenario.roll_out("the members move to the official image", zookeeper=official_zookeeper())
    check_members(scenario, 3)
    check_value(scenario)
    written = count_znodes()
    scenario.stop("zookeeper")
    scenario.roll_out("the members start with the operator's image again", zookeeper={"image": None})
    check_members(scenario, 3)
    check_value(scenario)
    scenario.expect("the client's znodes are still there", count_znodes(), written)


def certificate_reload(scenario: Scenario) -> None:
    """The official image loads a certificate from another CA without a restart."""
    def serial(pod: Pod, port: int) -> str:
        show = f"timeout 10 openssl s_client -tls1_2 -connect {pod.address}:{port} </dev/null | openssl x509 -noout -serial || true"
        return scenario.cluster.inside("bash", "-c", show).strip().removeprefix("serial=")

    def outdated(expected: str) -> str:
        """Only the leader listens on the quorum port."""
        members = scenario.history.of("zookeeper")
        serials = [serial(pod, 2181) for pod in members] + [found for pod in members if (found := serial(pod, 2888))]
        return "" if serials == [expected] * 4 else f"expected {expected} on three client ports and one quorum port, found {serials}"

    first = scenario.issue_certificate("zk-tls", "zk-client", "zk-headless")
    scenario.roll_out(zookeeper={**official_zookeeper(), "replicas": 3, "tls": {"secretName": "zk-tls"}})
    check_members(scenario, 3)
    wait_until("the first certificate is in use", 30, lambda: outdated(first))
    second = scenario.issue_certificate("zk-tls", "zk-client", "zk-headless")
    with scenario.step("every port presents the new certificate"):
        wait_until("the new certificate is in use", RENEWAL_SECONDS, lambda: outdated(second))
    checks.nothing_restarted(scenario)
    restart_member(scenario, "zk-2", 3)  # The new pod trusts only the new CA.


SCENARIOS = {function.__name__.replace("_", "-"): function
             for function in (resizing, official_image, image_change, empty_volume, empty_volume_pravega, certificate_reload)}
CASES = {"ensembles": (side_by_side(SCENARIOS, at_once=5), 1)}

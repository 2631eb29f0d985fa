"""ZooKeeper as docs/zookeeper.md describes it, members that cannot be scheduled, and the loss of two volumes."""
from __future__ import annotations

import json
from collections.abc import Mapping
from datetime import datetime

import pytest
from harness.deployment import Deployment
from harness.disaster_recovery import await_finding, follow
from harness.faults import lose_volume
from harness.manual import blocks, only_block
from harness.outcomes import Failed, report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import CONFIG, LEDGERS, PRAVEGA_IMAGES, ZK, ZOOKEEPER_IMAGES, Settings

ZONE = "topology.kubernetes.io/zone"
FIRST_LOOKUP_SECONDS = 35
SMALL: Settings = {f"{ZK}.pod.resources": {"requests": {"cpu": "50m", "memory": "512Mi"}, "limits": {"memory": "512Mi"}}}
SIDE_BY_SIDE = Setup(3, at_once=6, policies=True)
both_images = pytest.mark.parametrize("image", ZOOKEEPER_IMAGES)


def rebuild_ensemble(site: Deployment, intact: int) -> None:
    lost = [member for member in range(3) if member != intact]
    for member in lost:
        lose_volume(site, f"data-zookeeper-{member}")
    site.kubectl("delete", "pod", *(f"zookeeper-{member}" for member in lost))
    await_finding(site, "NoQuorum")
    with timed(f"the ensemble is rebuilt from member {intact}"):
        follow(site, "--replicas=0", "for member in", INTACT=intact)
    for member in range(3):
        ledgers = site.zookeeper_cli(f"zookeeper-{member}", "ls", LEDGERS)
        require("INSTANCEID" in ledgers, f"member {member} lacks the metadata:\n{ledgers}")
    site.recovers()
    site.types("pravegagen diff --from-cluster cluster.yaml\n")


@both_images
@on(SIDE_BY_SIDE)
def test_lost_zookeeper_volumes(site: Deployment, image: str) -> None:
    """Kubernetes starts the members in order, so the last and the first member are different cases."""
    site.install({**(PRAVEGA_IMAGES if image == "pravega" else {}), f"{ZK}.replicas": 3})
    for intact in (2, 0):
        rebuild_ensemble(site, intact)


def use_input(site: Deployment, fields: Mapping[str, object], file: str = "cluster.yaml") -> None:
    site.input = f"-n {site.namespace} {file}"
    site.settings = SMALL | {f"{ZK}.{name}": value for name, value in fields.items()}


def install_standalone(site: Deployment, fields: Mapping[str, object], size: str = "laptop") -> None:
    site.types(f"pravegagen init --only=zookeeper --size={size} >cluster.yaml")
    use_input(site, fields)
    site.run("apply --yes")


def run_in(site: Deployment, script: str, pod: str = "zookeeper-0") -> str:
    return site.kubectl("exec", pod, "--", "bash", "-c", script)


def expect_output(site: Deployment, text: str, script: str, pod: str = "zookeeper-0") -> None:
    output = run_in(site, script, pod)
    require(text in output, f"the output of `{script}` in {pod} does not contain {text!r}:\n{output[-1000:]}")


def four_letters(word: str) -> str:
    return f"timeout 5 bash -c 'exec 3<>/dev/tcp/zookeeper-client/2181; echo {word} >&3; cat <&3' || echo blocked"


@on(SIDE_BY_SIDE)
def test_production_ensemble(site: Deployment) -> None:
    """The production file of `init`, with TLS, an additional command and a NetworkPolicy, keeps its data when all pods restart."""
    fields: dict[str, object] = {"config.fourLetterWords": ["wchs"], "networkPolicyPeers": [{"podSelector": {"matchLabels": {"run": "listed"}}}],
                                 "tls.secretName": "zookeeper-tls"}
    site.types(only_block("docs/zookeeper.md", site.folder, "keytool"))
    site.types("pravegagen init --only=zookeeper --size=production >cluster.yaml")
    use_input(site, fields)
    site.run(f"apply --yes --set {CONFIG}.networkPolicy.enabled=true")
    for client in ("listed", "unlisted"):
        site.kubectl("run", client, "--image=zookeeper:3.9.6", f"--labels=app=test-client,run={client}", "--command", "--", "sleep", "3600")
    site.kubectl("wait", "--for=condition=Ready", "pod/listed", "pod/unlisted", "--timeout=2m")
    expect_output(site, "Total watches", four_letters("wchs"), "listed")
    expect_output(site, "not in the whitelist", four_letters("dump"), "listed")
    expect_output(site, "blocked", four_letters("wchs"), "unlisted")
    run_in(site, "zkCli.sh -server zookeeper-0.zookeeper-headless:2181 create /kept value", "listed")
    run_in(site, "ls /datalog/version-2/log.* && ! ls /data/version-2/log.*")
    site.kubectl("delete", "pod", "-l", "app=zookeeper")
    site.wait()
    expect_output(site, "\nvalue", "zkCli.sh -server zookeeper-client:2181 get /kept", "listed")


@both_images
@on(SIDE_BY_SIDE)
def test_added_log_volume(site: Deployment, image: str) -> None:
    """The ensemble has one member, so a transaction that it loses cannot come back from a leader."""
    def select(has_volume: bool) -> None:
        removed = {} if has_volume else {"initContainers": None, "persistence.dataLogVolumeClaimTemplate": None}
        use_input(site, {"replicas": 1, "image": ZOOKEEPER_IMAGES[image], **removed}, "with-log-volume.yaml")

    blocks("docs/zookeeper.md", site.folder)
    select(has_volume=False)
    site.run("apply --yes")
    run_in(site, "zkCli.sh create /before value")
    select(has_volume=True)
    site.expect_failure("apply --yes", 1, "PVG1903")
    site.run("apply --yes --accept PVG1903=ZookeeperCluster/zookeeper")
    run_in(site, "zkCli.sh create /after value && ls /datalog/version-2/log.* && ! ls /data/version-2/log.*")
    select(has_volume=False)
    # A plain apply updates the ConfigMap, although the API server rejects the change of the volumeClaimTemplates.
    site.types(f"if {site.command('render')} | kubectl apply --server-side --force-conflicts -f -; then exit 1; fi")
    site.kubectl("delete", "pod", "zookeeper-0")
    wait_until("the member refuses to start", 180, lambda: "" if "contains no transaction log" in site.log("zookeeper-0") else "it does not")
    select(has_volume=True)
    site.apply(*site.render(), force=True)
    site.kubectl("delete", "pod", "zookeeper-0")
    site.wait()
    for znode in ("/before", "/after"):
        expect_output(site, "\nvalue", f"zkCli.sh get {znode}")


@on(SIDE_BY_SIDE)
def test_interrupted_promotion(site: Deployment) -> None:
    """The readiness probe of pravega/zookeeper removes a new member before it adds it as a voter. A restart in between must be harmless."""
    def has_voters(count: int) -> bool:
        return run_in(site, four_letters("conf")).count(":participant") == count

    install_standalone(site, {"replicas": 2, "image": ZOOKEEPER_IMAGES["pravega"]})
    run_in(site, "zkCli.sh reconfig -remove 2 || true")  # The removal of the leader can close the connection before the reply.
    wait_until("the member is removed", 60, lambda: "" if has_voters(1) else "it is not")
    run_in(site, '''sed -i /^server.2=/d "$(sed -n 's/^dynamicConfigFile=//p' /data/conf/zoo.cfg)"''', "zookeeper-1")
    site.kubectl("delete", "pod", "zookeeper-1")
    wait_until("the member is a voter again", 300, lambda: "" if has_voters(2) else site.log("zookeeper-1")[-1000:] or "no log")


@on(SIDE_BY_SIDE)
def test_out_of_memory(site: Deployment) -> None:
    """The server is PID 1, so it ignores the signal with which zkServer.sh tries to end it."""
    fields: dict[str, object] = {"pod.env": [{"name": "ZK_SERVER_HEAP", "value": "32"}],
                                 "containers": [{"name": "shell", "image": "zookeeper:3.9.6", "command": ["sleep", "3600"],
                                                 "volumeMounts": [{"name": "data", "mountPath": "/data"}]}]}
    install_standalone(site, fields)
    (member,) = site.history.of("zookeeper")
    site.kubectl("exec", "zookeeper-0", "-c", "shell", "--", "bash", "-c",
                 'yes "create -s /n $(printf %020000d 0)" | head -n 2500 | timeout 200 zkCli.sh >/dev/null 2>&1 &')
    wait_until("the server exits", 240, lambda: "" if member.exit_code == 3 else f"its last exit code is {member.exit_code}")
    site.kubectl("exec", "zookeeper-0", "-c", "shell", "--", "bash", "-c", "! ls /data/*.hprof")


@both_images
@on(SIDE_BY_SIDE)
def test_blocked_member(site: Deployment, image: str) -> None:
    """A pod that cannot be scheduled keeps Kubernetes from recreating a later one. The command that `status` prints starts it."""
    def write() -> str:
        try:
            site.kubectl("exec", "zookeeper-1", "--", "timeout", "30", "zkCli.sh", "set", "/before", "after")
        except Failed as failure:
            return str(failure)
        return ""

    install_standalone(site, {"image": ZOOKEEPER_IMAGES[image]}, "small")
    site.zookeeper_cli("zookeeper-0", "create", "/before")
    volume = site.get("pvc/data-zookeeper-0")["spec"]["volumeName"]
    site.kubectl("label", "pv", volume, f"{ZONE}=lost")
    site.kubectl("delete", "pod", "zookeeper-0")
    site.kubectl("delete", "pod", "zookeeper-1")
    (status,) = json.loads(site.types(f"{site.command('status -o json')} 2>/dev/null || true"))["clusters"]
    (command,) = [finding["repair"]["command"] for finding in status["findings"] if finding["reason"] == "HeldUp"]
    with timed("the ensemble accepts writes without its first member"):
        site.types(command)
        wait_until("the ensemble has a quorum", 180, write)
    site.kubectl("label", "pv", volume, f"{ZONE}-")
    site.wait()
    site.matches_input()


@both_images
@on(SIDE_BY_SIDE)
def test_quick_restarts(site: Deployment, image: str) -> None:
    """As in two drains, a member is deleted as soon as the previous one is ready. It must serve until the clients have learned the new address."""
    def restart(pod: str) -> datetime:
        site.kubectl("delete", "pod", pod)
        site.wait()
        return datetime.fromisoformat(site.get("pod", pod)["status"]["containerStatuses"][0]["state"]["running"]["startedAt"])

    install_standalone(site, {"image": ZOOKEEPER_IMAGES[image]}, "small")
    first, second = restart("zookeeper-2"), restart("zookeeper-1")
    seconds = (second - first).total_seconds()
    report(f"the members started {seconds:.0f} s apart")
    require(seconds > FIRST_LOOKUP_SECONDS, "the second member has not waited")


@on(Setup(3))
def test_empty_zone(site: Deployment) -> None:
    """Three nodes are in two zones. Without minDomains, the scheduler would place two members in one of them."""
    third = site.kubectl("get", "nodes", "-l", f"{ZONE}=zone-c", "-o", "name").strip()
    site.kubectl("label", "--overwrite", third, f"{ZONE}=zone-a")
    site.settings = {f"{ZK}.replicas": 3, f"{CONFIG}.nodes": 3, f"{CONFIG}.minDomains": 3, f"{CONFIG}.zones": ["zone-a", "zone-b", "zone-c"]}
    site.types("pravegagen init --only=zookeeper >cluster.yaml")
    site.apply_manifests()

    def pending_member() -> str:
        messages = site.kubectl("get", "pods", "-o", 'jsonpath={.items[*].status.conditions[?(@.reason=="Unschedulable")].message}')
        return "" if "topology spread constraints" in messages else site.kubectl("get", "pods", "-o", "wide")

    wait_until("a member waits for the third zone", 240, pending_member)
    site.kubectl("label", "--overwrite", third, f"{ZONE}=zone-c")
    site.types("kubectl rollout status statefulset/zookeeper --timeout=5m\n")

"""ZooKeeper without other servers: other sizes, other images, lost volumes and new certificates."""
from __future__ import annotations

import base64
import contextlib
import re
import time
from collections.abc import Iterator

import pytest
from harness import pod_checks
from harness.certificates import PASSWORD, Authority, secret
from harness.cluster import JAVA, path_of
from harness.credentials import create_key_stores, presented_serial
from harness.deployment import Deployment
from harness.outcomes import Failed, check, check_equal, require, timed, wait_until
from harness.pod_history import Pod
from harness.runner import Setup, on
from harness.settings import ZOOKEEPER_IMAGES
from harness.small_cluster import (
    ask_zookeeper,
    captured,
    configure,
    install_small,
    official_zookeeper,
    roll_out,
    run_job,
    start_with,
    stop_servers,
    wait_for_deletion,
)
from image_store import Store

LONGEST_PAUSE_SECONDS = 15  # A leader election can take this long on a busy machine.
RENEWAL_SECONDS = 180  # The kubelet needs up to 90 s to update a mounted Secret.
LIFETIME_SECONDS = 360  # It covers the installation.
WITH_PREVIOUS_DEFAULT = "a4d1476d"  # The last release whose default image is pravega/zookeeper.
ENSEMBLES = Setup(at_once=5)
both_images = pytest.mark.parametrize("image", ZOOKEEPER_IMAGES)


def check_members(site: Deployment, size: int, limit: int = 20) -> None:
    def wrong() -> str:
        output = ask_zookeeper(site, "config")
        members = dict(re.findall(r"(?m)^server\.(\d+)=.*:(participant|observer)", output))
        return "" if members == {str(member + 1): "participant" for member in range(size)} else str(members or output[-500:])

    wait_until(f"the ensemble has exactly the members 1 to {size}, and all of them vote", limit, wrong)


def check_value(site: Deployment) -> None:
    output = ask_zookeeper(site, "get", "/kept")
    check("the znode from the start is still there", [] if "\nvalue" in output else [output[-500:]])


def check_stops(site: Deployment, pods: list[Pod]) -> None:
    wait_for_deletion(pods)
    check(f"{len(pods)} members stop after their preStop hook", [problem for pod in pods for problem in pod_checks.unclean_stop(pod)])


def resize(site: Deployment, size: int) -> None:
    """Runs the size Job before it updates the StatefulSet, as a plan does."""
    removed = site.history.of("zookeeper")[size:]
    configure(site, zookeeper={"replicas": size})
    site.apply(*(one for one in site.objects if one["kind"] not in ("Job", "StatefulSet")))
    (job,) = [one for one in site.objects if one["kind"] == "Job"]
    run_job(site, job)
    site.apply(*site.objects, force=True)
    site.wait(600)
    if removed:
        check_stops(site, removed)
    check_members(site, size)


def pause(site: Deployment, size: int) -> None:
    """Scales the StatefulSet to zero and back, as a nightly shutdown does."""
    pods = site.history.of("zookeeper")
    site.kubectl("scale", "statefulset/zk", "--replicas=0")
    check_stops(site, pods)
    site.kubectl("scale", "statefulset/zk", f"--replicas={size}")
    site.wait(600)
    check_members(site, size)
    check_value(site)


def restart_member(site: Deployment, name: str, size: int) -> None:
    site.kubectl("delete", "pod", name)
    site.wait()
    check_members(site, size)


@contextlib.contextmanager
def writing_znodes(site: Deployment) -> Iterator[None]:
    """A client creates znodes during the block. None that was acknowledged may be lost, and two members must always be ready."""
    classes = Store(print).compiled(JAVA / "ZnodeWriter.java", "zookeeper")
    script = 'exec java -XX:TieredStopAtLevel=1 -Xmx128m -cp "/writer:$(cat /opt/classpath)" ZnodeWriter zk-client:2181 /written /tmp/enough'
    container = {"name": "writer", "image": "pravega/zookeeper:0.2.15", "command": ["sh", "-c", script],
                 "volumeMounts": [{"name": "writer", "mountPath": "/writer"}]}
    spec = {"restartPolicy": "Never", "containers": [container], "volumes": [{"name": "writer", "configMap": {"name": "writer"}}]}
    site.apply({"apiVersion": "v1", "kind": "ConfigMap", "metadata": {"name": "writer"},
                "binaryData": {file.name: base64.b64encode(file.read_bytes()).decode() for file in classes.iterdir()}},
               {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": "writer", "labels": {"app": "test-client"}}, "spec": spec})
    wait_until("the client writes", 120, lambda: "" if "connected" in site.log("writer") else "not yet")
    start = len(site.history.ready_members)
    yield
    with contextlib.suppress(Failed):  # The pod can end before kubectl does.
        site.kubectl("exec", "writer", "--", "touch", "/tmp/enough")
    site.finish_client("writer")
    (result,) = re.findall(r"written=(\d+) lost=(\d+) pause=(\d+)ms", site.log("writer"))
    written, lost, milliseconds = map(int, result)
    good = written > 100 and not lost and milliseconds < LONGEST_PAUSE_SECONDS * 1000
    check(f"{written} writes were acknowledged and {lost} were lost; the longest pause was {milliseconds} ms",
          [] if good else [f"expected more than 100 writes, no loss, and no pause of {LONGEST_PAUSE_SECONDS} s"])
    check_equal("the members restarted one at a time", min(site.history.ready_members[start:], default=3), 2)


def check_one_ensemble(site: Deployment) -> None:
    state = "exec 3<>/dev/tcp/localhost/2181; echo srvr >&3; cat <&3"
    script = f"{state}; zkCli.sh -waitforconnection get /kept 2>&1 || true"
    # The pod of pravega/zookeeper is ready before its server has joined, and the DNS server caches a failed lookup for 30 seconds.
    wait_until("zk-0 serves", 60, lambda: "" if "Mode: " in (answer := site.kubectl("exec", "zk-0", "--", "bash", "-c", state)) else answer)
    answers = [site.kubectl("exec", f"zk-{ordinal}", "--", "bash", "-c", script) for ordinal in range(3)]
    check_equal("the ensemble has one leader", sum("Mode: leader" in answer for answer in answers), 1)
    check("every member has the znode from the start", [answer[-500:] for answer in answers if "\nvalue" not in answer])


@on(ENSEMBLES)
def test_resizing(site: Deployment) -> None:
    """Pravega's image goes from five members to three and back, and is then scaled to zero and back."""
    install_small(site, zookeeper={"replicas": 5})
    check_members(site, 5)
    with captured(site, 2888, "/kept") as traffic:
        ask_zookeeper(site, "create", "/kept", "value")
    check("without TLS, the capture finds a znode name between the members", traffic.unless_readable())
    resize(site, 3)
    resize(site, 5)
    check_value(site)
    restart_member(site, "zk-4", 5)
    pause(site, 5)


@on(ENSEMBLES)
def test_official_image(site: Deployment) -> None:
    """ZooKeeper 3.8 goes from three members to five and back, and is upgraded to 3.9 while a client writes."""
    install_small(site, zookeeper={**official_zookeeper("3.8.6"), "replicas": 3})
    check_members(site, 3)
    ask_zookeeper(site, "create", "/kept", "value")
    resize(site, 5)
    resize(site, 3)
    with writing_znodes(site):
        roll_out(site, "the members move from 3.8 to 3.9", zookeeper=official_zookeeper())
    check_members(site, 3)
    pause(site, 3)
    pod_checks.liveness_probes_succeed(site)


@both_images
@on(ENSEMBLES)
def test_without_size_job(site: Deployment, image: str) -> None:
    """After a plain apply, the Job that stores the size can be arbitrarily slow."""
    def scale(size: int) -> None:
        configure(site, zookeeper={"replicas": size})
        site.apply(*(one for one in site.objects if one["kind"] != "Job"))
        site.wait(600)
        check_members(site, size, 60)

    start_with(site, zookeeper={"image": ZOOKEEPER_IMAGES[image]})
    scale(5)
    ask_zookeeper(site, "create", "/kept", "value")
    restart_member(site, "zk-4", 5)
    scale(3)
    scale(5)
    require("\nvalue" in site.zookeeper_cli("zk-4", "get", "/kept"), "the znode is lost")


@both_images
@on(ENSEMBLES)
def test_empty_volume(site: Deployment, image: str) -> None:
    """The first member must not start a new, empty ensemble. Without the Services, its lookups fail as in a DNS outage."""
    install_small(site, zookeeper={"image": ZOOKEEPER_IMAGES[image], "replicas": 3})
    ask_zookeeper(site, "create", "/kept", "value")
    for others in ("run", "cannot be resolved", "are stopped"):
        volume = site.get("pvc", "data-zk-0")["metadata"]["uid"]
        site.kubectl("delete", "pvc", "data-zk-0", "--wait=false")
        if others == "cannot be resolved":
            site.kubectl("delete", "service", "zk-client", "zk-headless")
        if others == "are stopped":
            stop_servers(site, "zookeeper")
        else:
            site.kubectl("delete", "pod", "zk-0")
        if others == "cannot be resolved":
            time.sleep(60)  # The script of pravega/zookeeper gives up after 45 seconds.
        roll_out(site, f"zk-0 starts with an empty volume while the others {others}")
        if site.get("pvc", "data-zk-0")["metadata"]["uid"] == volume:
            raise Failed("zk-0 still has its previous volume")
        check_members(site, 3)
        check_one_ensemble(site)
    pod_checks.liveness_probes_succeed(site)


@on(ENSEMBLES)
def test_image_change(site: Deployment) -> None:
    """The ensemble moves from Pravega's image to the official one while a client writes, and back while it is stopped."""
    def count_znodes() -> int:
        (count,) = re.findall(r"numChildren = (\d+)", ask_zookeeper(site, "stat", "/written"))
        return int(count)

    install_small(site, zookeeper={"replicas": 3})
    ask_zookeeper(site, "create", "/kept", "value")
    with writing_znodes(site):
        roll_out(site, "the members move to the official image", zookeeper=official_zookeeper())
    check_members(site, 3)
    check_value(site)
    written = count_znodes()
    stop_servers(site, "zookeeper")
    roll_out(site, "the members start with Pravega's image again", zookeeper={"image": ZOOKEEPER_IMAGES["pravega"]})
    check_members(site, 3)
    check_value(site)
    check_equal("the client's znodes are still there", count_znodes(), written)


@pytest.mark.parametrize("protocol", ["plain", "tls"])
@on(ENSEMBLES)
def test_new_default_image(site: Deployment, protocol: str) -> None:
    """A plain apply of the same input moves the ensemble of a release to the official image while a client writes."""
    def images() -> set[str]:
        return {pod.container["image"] for pod in site.history.of("zookeeper")}

    if protocol == "tls":
        create_key_stores(site, "zk-tls", "zk-client", "zk-headless")
    start_with(site, zookeeper={"image": None, "replicas": 3, "tls": {"secretName": "zk-tls"} if protocol == "tls" else None})
    with timed(f"{WITH_PREVIOUS_DEFAULT} installs the ensemble"):
        site.apply_manifests(site.released_command(WITH_PREVIOUS_DEFAULT))
        site.wait(600)
    check_equal("the release runs Pravega's image", images(), {"pravega/zookeeper:0.2.15"})
    check_members(site, 3, 60)
    ask_zookeeper(site, "create", "/kept", "value")
    with writing_znodes(site), timed("the members move to the new default image"):
        site.apply_manifests()
        site.wait(600)
    check_equal("the members run the official image", images(), {"zookeeper:3.9.6"})
    check_members(site, 3)
    check_one_ensemble(site)
    counts = {re.findall(r"numChildren = (\d+)", site.zookeeper_cli(f"zk-{ordinal}", "stat", "/written"))[0] for ordinal in range(3)}
    check_equal("every member has all the client's znodes", counts, set(re.findall(r"written=(\d+)", site.log("writer"))))


@pytest.mark.parametrize("image", ["pravega", "default"])
@on(ENSEMBLES)
def test_expired_certificate(site: Deployment, image: str) -> None:
    """The connections between the members outlive the certificate, but a restarted member cannot join. The renewal alone repairs that."""
    authority = Authority(site.folder / "ca")

    def issue(expiry: float | None = None) -> str:
        files = authority.issue("zk-tls", ["zk-client", f"*.zk-headless.{site.namespace}.svc.cluster.local"], expiry)
        site.apply(secret("zk-tls", {"keystore.jks": files["keystore.jks"], "truststore.jks": files["truststore.jks"], "password": PASSWORD}))
        return authority.last_serial()

    def mode_of(pod: Pod) -> str:
        return site.cluster.inside("sh", "-c", 'echo srvr | timeout 3 socat -t 2 - "tcp:$0:2181" | grep ^Mode: || true', pod.address)

    def unrepaired(serial: str) -> str:
        return " ".join(pod.name for pod in site.history.of("zookeeper") if not mode_of(pod) or presented_serial(site, pod.address, 2181) != serial)

    expiry = time.time() + LIFETIME_SECONDS
    issue(expiry)
    install_small(site, zookeeper={"image": ZOOKEEPER_IMAGES.get(image), "replicas": 3, "tls": {"secretName": "zk-tls"}})
    check_members(site, 3, 60)
    ask_zookeeper(site, "create", "/kept", "value")
    site.status_shows("CertificateExpiring", time.strftime("%Y-%m-%d %H:%M UTC", time.gmtime(expiry)), limit=30)
    site.status_shows("CertificateExpired", "exit code 5", limit=LIFETIME_SECONDS)
    if image == "default":  # Pravega's image restarts a member for the renewal anyway.
        site.kubectl("delete", "pod", follower := next(pod.name for pod in site.history.of("zookeeper") if "follower" in mode_of(pod)))
        wait_until("it is rejected", 120, lambda: "" if "SSLHandshakeException" in (log := site.log(follower)) else log[-1000:] or "no log")
        check_equal("only that member does not serve", [pod.name for pod in site.history.of("zookeeper") if not mode_of(pod)], [follower])
    serial = issue()
    with timed("every member serves with the renewed certificate"):
        wait_until("the ensemble recovers", 600, lambda: unrepaired(serial))
    site.wait()
    check_equal("restarts", [pod.restarts for pod in site.history.of("zookeeper")], [1 if image == "pravega" else 0] * 3)
    check_one_ensemble(site)
    site.status_shows("ready", never="Certificate", limit=30)


@on(ENSEMBLES)
def test_certificate_reload(site: Deployment) -> None:
    """The official image loads a certificate from another CA without a restart."""
    def outdated(expected: str) -> str:
        """Only the leader listens on the quorum port."""
        members = site.history.of("zookeeper")
        serials = [presented_serial(site, pod.address, 2181) for pod in members]
        serials += [found for pod in members if (found := presented_serial(site, pod.address, 2888))]
        return "" if serials == [expected] * 4 else f"expected {expected} on three client ports and one quorum port, found {serials}"

    first = create_key_stores(site, "zk-tls", "zk-client", "zk-headless")
    install_small(site, zookeeper={**official_zookeeper(), "replicas": 3, "tls": {"secretName": "zk-tls"}})
    check_members(site, 3)
    wait_until("the first certificate is in use", 30, lambda: outdated(first))
    second = create_key_stores(site, "zk-tls", "zk-client", "zk-headless")
    with timed("every port presents the new certificate"):
        wait_until("the new certificate is in use", RENEWAL_SECONDS, lambda: outdated(second))
    site.nothing_restarted()
    restart_member(site, "zk-2", 3)  # The new pod trusts only the new CA.


@on(ENSEMBLES)
def test_smaller_by_helm(site: Deployment) -> None:
    """Helm does not wait for the size Job when it scales five members to three."""
    site.add_program("helm", path_of("helm4"))
    start_with(site, zookeeper={"replicas": 5})
    site.run("render -o chart=chart")
    for size, command in ((5, "helm install zk chart"), (3, "helm upgrade zk chart --set zookeeper.replicas=3")):
        site.types(command)
        site.wait(600)
        check_members(site, size, 240)


@on(ENSEMBLES)
def test_impatient(site: Deployment) -> None:
    """New members get their votes although the kubelet stops the readiness probe that promotes them, as it does on a busy node."""
    install_small(site, zookeeper={"replicas": 3, "probes": {"readinessProbe": {"timeoutSeconds": 1}}})
    check_members(site, 3)

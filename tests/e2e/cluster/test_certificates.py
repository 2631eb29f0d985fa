"""Certificates are renewed, and their CA is replaced."""
from __future__ import annotations

import base64
import contextlib
import pathlib
import re
import threading
import time
from collections.abc import Iterator
from typing import Any

import pytest
from harness import cert_manager
from harness.certificates import Authority, secret
from harness.credentials import presented_serial
from harness.deployment import Deployment
from harness.load import slow_writer, summary
from harness.manual import block
from harness.outcomes import Failed, report, require, timed, wait_until
from harness.runner import Setup, on
from harness.settings import BK, CERT_MANAGER, CONFIG, PRAVEGA_ZOOKEEPER, PV, TLS, ZK, ZOOKEEPER_IMAGES, Settings
from test_teams import SMALLEST

SECURED: Settings = {**TLS, f"{ZK}.replicas": 3, f"{BK}.replicas": 2}
SESSION_SECONDS = 10
LIFETIME = 600  # seconds; it covers the installation and the restarts. Only cert-manager's webhook, which does not run, requires an hour.
# For each container: its Secret, its TLS port, and the number of pods that must stay ready.
TLS_SERVERS = {"zookeeper": ("zookeeper-tls", 2181, 2), "pravega-controller": ("controller-tls", 9090, 1),
               "pravega-segmentstore": ("segment-store-tls", 12345, 1)}
SIDE_BY_SIDE = Setup(at_once=2, prepare=lambda site: cert_manager.start(site.cluster))


def shell_function(page: str, name: str) -> str:
    (text,) = re.findall(rf"(?ms)^{name}\(\) {{.*?^}}\n", block(page, "sh", f"{name}() {{"))
    return str(text)


def write_certificates(directory: pathlib.Path, namespace: str) -> None:
    """Creates a CA, and the certificates with the names that the manual lists."""
    names = {"zookeeper-tls": ["zookeeper-client", *(f"*.zookeeper-{service}.{namespace}.svc.cluster.local" for service in ("headless", "client", "admin-server"))],
             "controller-tls": ["pravega-pravega-controller", f"pravega-pravega-controller.{namespace}.svc", "localhost"],
             "segment-store-tls": [f"*.pravega-pravega-segmentstore-headless.{namespace}.svc"]}
    authority = Authority(directory)
    for server, hosts in names.items():
        files = authority.issue(server, hosts)
        (directory / server).mkdir()
        for name in ("tls.crt", "tls.key", "ca.crt"):
            (directory / server / name).write_bytes(files[name])


@contextlib.contextmanager
def holds_quorum(site: Deployment) -> Iterator[None]:
    """Asks the members about once a second. An election may interrupt the quorum, but for less time than a session lasts."""
    script = 'for address; do echo srvr | timeout 2 socat -t 2 - "tcp:$address:2181" & done; wait'
    serving_times, finished = [time.monotonic()], threading.Event()

    def sample() -> None:
        while not finished.wait(1):
            addresses = site.kubectl("get", "pods", "-l", "kind=ZookeeperMember", "-o", "jsonpath={.items[*].status.podIP}").split()
            if "Mode: leader" in site.cluster.inside("sh", "-c", script, "sh", *addresses):
                serving_times.append(time.monotonic())

    threading.Thread(target=sample, daemon=True).start()
    try:
        yield
    finally:
        finished.set()
    longest = max(later - earlier for earlier, later in zip(serving_times, [*serving_times[1:], time.monotonic()], strict=True))
    report(f"{len(serving_times)} samples showed a leader, at most {longest:.1f} s apart")
    require(longest < SESSION_SECONDS, f"ZooKeeper had no leader for {longest:.0f} s")


def keeps_sessions(site: Deployment) -> None:
    """After its first reconnection, Curator knows the members only by their IP addresses."""
    with timed("the sessions survive a restart of ZooKeeper"):
        began = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        site.run("apply --yes --restart=zookeeper")
        logs = site.kubectl("logs", "-l", "app=pravega-cluster", "--tail=-1", f"--since-time={began}")
    require("State change: RECONNECTED" in logs, "no server has reconnected")
    require("State change: LOST" not in logs and "doesn't match" not in logs, "a server has lost its session, or rejected a member's certificate")


@pytest.mark.parametrize("image", ZOOKEEPER_IMAGES)
@on(SIDE_BY_SIDE)
def test_new_ca(site: Deployment, image: str) -> None:
    """The commands of docs/tls.md replace the CA. No write fails, and the quorum holds."""
    folder = site.folder
    for name in ("old", "new"):
        write_certificates(folder / name, site.namespace)
    site.settings = {**SECURED, f"{ZK}.image": ZOOKEEPER_IMAGES[image], f"{CONFIG}.namespace": site.namespace}
    functions = shell_function("tls.md", "make_secret") + shell_function("zookeeper.md", "make_zookeeper_secret")
    with timed("installed"):
        site.types(f"{functions}(cd old; make_zookeeper_secret zookeeper-tls; make_secret controller-tls controller01\n"
                   f"make_secret segment-store-tls segmentstore01)\n{site.command('convert')} >full.yaml\n"
                   "mv full.yaml cluster.yaml\npravegagen apply --yes cluster.yaml\n")
    site.settings = {}
    old, new = ((folder / name / "ca.crt").read_bytes() for name in ("old", "new"))
    site.apply(secret("both", {"ca.crt": old + new}), secret("new", {"ca.crt": new}))
    site.trusts = "both"
    writer = slow_writer(site)
    with holds_quorum(site):
        keeps_sessions(site)
        with timed("the CA is replaced"):
            # A page may take 16 minutes, so each step runs on its own.
            procedure = block("tls.md", "sh", "roll_out() {")
            for step in re.findall(r"roll_out \d[^&#]*", procedure):
                site.types(f"{functions}{shell_function('tls.md', 'roll_out')}{step}\n")
    report(summary(writer.stop()))
    site.trusts = "new"
    site.serves(100)


def pods_of(container: str, pods: list[Any]) -> list[Any]:
    return [pod for pod in pods if pod["spec"]["containers"][0]["name"] == container]


def outdated(site: Deployment, serials: dict[str, str]) -> str:
    """Returns the pods that do not present the renewed certificate. Fails if too many replicas of a component are down."""
    pods, left = site.pods(), []
    for container, (name, port, least) in TLS_SERVERS.items():
        replicas = pods_of(container, pods)
        ready = [pod["metadata"]["name"] for pod in replicas if pod["status"]["containerStatuses"][0]["ready"]]
        if len(ready) < least:
            raise Failed(f"of the {container} pods, only {ready} are ready")
        for pod in replicas:
            if presented_serial(site, pod["status"]["podIP"], port) != serials[name]:
                left.append(pod["metadata"]["name"])
    return " ".join(left)


@on(SIDE_BY_SIDE)
def test_renewal(site: Deployment) -> None:
    """The old certificates expire while a client writes, and nothing is restarted manually. This ZooKeeper image does not reload its certificate."""
    site.settings = {**CERT_MANAGER, **TLS, **PRAVEGA_ZOOKEEPER, f"{ZK}.replicas": 3, f"{PV}.pravega.controllerReplicas": 2}
    objects = site.render(f"-n {site.namespace}")
    certificates = [one for one in objects if one["kind"] == "Certificate"]
    cert_manager.create_issuer(site)
    site.apply(*({**one, "spec": {**one["spec"], "duration": f"{LIFETIME}s"}} for one in certificates))
    site.kubectl("wait", "--for=condition=Ready", "certificate", "--all", "--timeout=2m")
    expiry = time.monotonic() + LIFETIME
    with timed("installed"):
        site.apply(*objects)  # This restores the default lifetime for the next certificates.
        site.wait()
        site.serves(100)

    def renew() -> None:
        serials = {one["spec"]["secretName"]: cert_manager.renew(site, one["metadata"]["name"]) for one in certificates}
        with timed("every server presents the renewed certificate"):
            wait_until("the renewed certificates are in use", expiry - time.monotonic(), lambda: outdated(site, serials))
        site.wait()
        time.sleep(max(0.0, expiry - time.monotonic()))

    site.survives(renew)
    pods = site.pods()
    restarts = {container: [pod["status"]["containerStatuses"][0]["restartCount"] for pod in pods_of(container, pods)] for container in TLS_SERVERS}
    if restarts != {"zookeeper": [1, 1, 1], "pravega-controller": [1, 1], "pravega-segmentstore": [0]}:
        raise Failed(f"unexpected restarts: {restarts}")
    with timed(f"after the expiry, a new segment store connects and serves all {site.written} acknowledged events"):
        site.recovers()


@on(SIDE_BY_SIDE)
def test_new_issuer(site: Deployment) -> None:
    """One `apply` switches the issuer, without missing-pods."""
    cert_manager.create_issuer(site)
    site.settings = SECURED | CERT_MANAGER
    site.input = f"-n {site.namespace} cluster.yaml"
    with timed("installed"):
        site.run("apply --yes")
        site.serves(100)
    keeps_sessions(site)
    cert_manager.create_issuer(site, "second")
    site.settings[f"{CONFIG}.certManager.issuerRef.name"] = "second"
    with timed("the issuer is switched in one step"):
        output = site.types(f"{site.command('apply --yes --timeout=12m')} 2>&1\npravegagen status --wait=5m\n")
    require("[disruptive" in output, f"the plan does not announce the outage:\n{output}")
    site.serves(100)


def secret_value(site: Deployment, name: str, key: str) -> bytes:
    return base64.b64decode(site.get("secret", name)["data"][key])


def renew_everything(site: Deployment, ca: str) -> None:
    """Renews the CA, and then the servers' certificates. OpenSSL checks them against the clients' copy of the CA, as Java does not check dates."""
    cert_manager.renew(site, ca)
    servers = {"pravega-controller": "pravega-controller-tls", "pravega-segmentstore": "pravega-segment-store-tls"}
    serials = {container: cert_manager.renew(site, name) for container, name in servers.items()}

    def outdated_pods() -> str:
        return " ".join(pod["metadata"]["name"] for container, serial in serials.items() for pod in pods_of(container, site.pods())
                        if presented_serial(site, pod["status"]["podIP"], TLS_SERVERS[container][1]) != serial)

    wait_until("the renewed certificates are in use", 600, outdated_pods)
    site.forget_restarts()  # The controller restarts to load its certificate.
    site.wait()
    for name in servers.values():
        require(secret_value(site, name, "ca.crt") != (site.folder / "ca.crt").read_bytes(), f"{name} still has the first certificate of the CA")
        (site.folder / "server.crt").write_bytes(secret_value(site, name, "tls.crt"))
        site.types("openssl verify -x509_strict -CAfile ca.crt server.crt\n")


@on(SIDE_BY_SIDE)
def test_generated_ca(site: Deployment) -> None:
    """The production file needs only cert-manager and the Secrets of its comments. A client's CA outlasts two renewals and a teardown."""
    ca = "pravega-pravega-generated-ca"
    site.settings = {**SMALLEST, f"{PV}.pravega.controllerReplicas": 1}
    site.types(f"pravegagen init --size=production --namespace={site.namespace} >cluster.yaml\n")
    commands = "\n".join(re.findall(r"(?m)^  #   (kubectl create secret .*|  --from.*)$", (site.folder / "cluster.yaml").read_text()))
    site.types(f"kubectl config set-context --current --namespace=kube-public\n{commands}\n"
               f"kubectl config set-context --current --namespace={site.namespace}\n")
    with timed("the production file serves a client"):
        site.apply_manifests()
        site.await_installation()
        (site.folder / "ca.crt").write_bytes(secret_value(site, "pravega-controller-tls", "ca.crt"))
        site.apply(secret("clients", {"ca.crt": (site.folder / "ca.crt").read_bytes()}))
        site.trusts = "clients"
        site.variables = {"CLIENT_USER": "servers", "CLIENT_PASSWORD": secret_value(site, "pravega-servers", "password").decode()}
        site.serves(100)
    for count in ("once", "twice"):
        with timed(f"every Certificate is renewed {count}, and the client connects with its first copy of the CA"):
            renew_everything(site, ca)
            site.serves(100)
    output = site.run("status --wait=2m")
    require("CAKeyRotation" not in output and "CAExpiring" not in output, f"status warns about the generated CA:\n{output}")
    site.expect_failure(f"apply --yes --set={CONFIG}.certManager.issuerRef.name=other", 1, "--accept PVG1939=PravegaCluster/pravega")
    site.kubectl("patch", "certificate", ca, "--type=merge", "-p", '{"spec": {"privateKey": {"rotationPolicy": "Always"}}}')
    site.status_shows("CAKeyRotation", f"Certificate {site.namespace}/{ca}")
    with timed("a new installation, in which ZooKeeper has its own CA, keeps the CA of the client"):
        site.run_script("teardown")
        site.has_none("issuers")
        site.kubectl("delete", "secret", "pravega-controller-tls", "pravega-segment-store-tls")
        site.settings[f"{ZK}.tls.secretName"] = "zookeeper-tls"
        site.run("apply --yes --timeout=12m")
        site.serves(100)
    site.matches_input()

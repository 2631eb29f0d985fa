"""A cluster with TLS gets another CA, with both ZooKeeper images side by side. SCENARIOS selects an image: pravega or official."""
from __future__ import annotations

import concurrent.futures
import contextlib
import functools
import os
import pathlib
import re
import threading
import time
from collections.abc import Callable, Iterator

import cert_manager
from certificates import Authority, secret
from cluster import Cluster, Failed, Stack, timed
from load import Client, summary
from manual_client import block
from moves import BK, CONFIG, PV, ZK, Owner
from repairs import require

IMAGES = {"pravega": {"repository": "pravega/zookeeper", "tag": "0.2.15"}, "official": {"repository": "zookeeper", "tag": "3.9.6"}}
TLS: dict[str, object] = {f"{ZK}.replicas": 3, f"{BK}.replicas": 2, f"{ZK}.tls.secretName": "zookeeper-tls",
                          f"{PV}.tls.static": {"controllerSecret": "controller-tls", "segmentStoreSecret": "segment-store-tls"}}
SESSION_SECONDS = 10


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
def holds_quorum(stack: Stack) -> Iterator[None]:
    """Asks the members about once a second. An election may interrupt the quorum, but for less time than a session lasts."""
    script = 'for address; do echo srvr | timeout 2 socat -t 2 - "tcp:$address:2181" & done; wait'
    serving_times, finished = [time.monotonic()], threading.Event()

    def sample() -> None:
        while not finished.wait(1):
            addresses = stack.kubectl("get", "pods", "-l", "kind=ZookeeperMember", "-o", "jsonpath={.items[*].status.podIP}").split()
            if "Mode: leader" in stack.cluster.inside("sh", "-c", script, "sh", *addresses):
                serving_times.append(time.monotonic())

    threading.Thread(target=sample, daemon=True).start()
    try:
        yield
    finally:
        finished.set()
    longest = max(later - earlier for earlier, later in zip(serving_times, [*serving_times[1:], time.monotonic()], strict=True))
    print(f"      {stack.namespace}: {len(serving_times)} samples showed a leader, at most {longest:.1f} s apart", flush=True)
    require(longest < SESSION_SECONDS, f"{stack.namespace}: ZooKeeper had no leader for {longest:.0f} s")


def keeps_sessions(owner: Owner) -> None:
    """After its first reconnection, Curator knows the members only by their IP addresses."""
    with timed(f"{owner.stack.namespace}: the sessions survive a restart of ZooKeeper"):
        began = time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())
        owner.typist.types(f"{owner.command('apply --yes --restart=zookeeper')}\n")
        logs = owner.stack.kubectl("logs", "-l", "app=pravega-cluster", "--tail=-1", f"--since-time={began}")
    require("State change: RECONNECTED" in logs, "no server has reconnected")
    require("State change: LOST" not in logs and "doesn't match" not in logs, "a server has lost its session, or rejected a member's certificate")


def follows_manual(owner: Owner) -> None:
    stack, folder = owner.stack, owner.typist.folder
    for name in ("old", "new"):
        write_certificates(folder / name, stack.namespace)
    owner.settings[f"{CONFIG}.namespace"] = stack.namespace
    functions = shell_function("secrets.md", "make_secret") + shell_function("zookeeper.md", "make_zookeeper_secret")
    with timed(f"{stack.namespace}: installed"):
        owner.typist.types(f"{functions}(cd old; make_zookeeper_secret zookeeper-tls; make_secret controller-tls controller01\n"
                           f"make_secret segment-store-tls segmentstore01)\n{owner.command('convert')} >full.yaml\n"
                           "mv full.yaml cluster.yaml\npravegagen apply --yes cluster.yaml\n")
    owner.settings = {}
    old, new = ((folder / name / "ca.crt").read_bytes() for name in ("old", "new"))
    stack.apply(secret("both", {"ca.crt": old + new}), secret("new", {"ca.crt": new}))
    stack.trusts = "both"
    writer = Client(stack, only="verify", mebibytes=1 << 20, event_bytes=1024, bytes_per_second=20 << 10, stall=400)
    with holds_quorum(stack):
        keeps_sessions(owner)
        with timed(f"{stack.namespace}: the CA is replaced"):
            # A page may take 16 minutes, so each step runs on its own.
            procedure = block("secrets.md", "sh", "roll_out() {")
            for step in re.findall(r"roll_out \d[^&#]*", procedure):
                owner.typist.types(f"{functions}{shell_function('secrets.md', 'roll_out')}{step}\n")
    print(f"      {stack.namespace}: {summary(writer.stop())}", flush=True)
    stack.trusts = "new"
    stack.serves(100)


def switches_issuer(owner: Owner) -> None:
    stack = owner.stack
    cert_manager.create_issuer(stack)
    owner.settings[f"{CONFIG}.certManager"] = {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "key-stores", "key": "password"}}
    owner.input = f"-n {stack.namespace} cluster.yaml"
    with timed(f"{stack.namespace}: installed"):
        owner.typist.types(f"{owner.command('apply --yes')}\n")
        stack.serves(100)
    keeps_sessions(owner)
    cert_manager.create_issuer(stack, "second")
    owner.settings[f"{CONFIG}.certManager.issuerRef.name"] = "second"
    with timed(f"{stack.namespace}: the issuer is switched in one step"):
        said = owner.typist.types(f"{owner.command('apply --yes --timeout=12m')} 2>&1\npravegagen status --wait=5m\n")
    require("[disruptive" in said, f"the plan does not announce the outage:\n{said}")
    stack.serves(100)


def with_both_images(scenario: Callable[[Owner], None], cluster: Cluster, pravegagen: pathlib.Path) -> None:
    if scenario is switches_issuer:
        cert_manager.start(cluster)
    names = os.environ.get("SCENARIOS", ",".join(IMAGES)).split(",")
    with concurrent.futures.ThreadPoolExecutor() as pool:
        tasks = {name: pool.submit(scenario, Owner(cluster, pravegagen, {**TLS, f"{ZK}.image": IMAGES[name]}, name)) for name in names}
    if failures := [f"{name}: {task.exception()}" for name, task in tasks.items() if task.exception()]:
        raise Failed("\n".join(failures))


CASES = {"new-ca": (functools.partial(with_both_images, follows_manual), 1), "new-issuer": (functools.partial(with_both_images, switches_issuer), 1)}

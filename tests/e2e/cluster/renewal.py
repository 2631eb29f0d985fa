"""cert-manager renews the certificates, and the old ones expire, while a client writes. Nothing is restarted manually."""
from __future__ import annotations

import json
import pathlib
import time
from typing import Any

import cert_manager
from cluster import Cluster, Failed, Stack, timed, wait_until
from moves import CONFIG, PV, ZK, Owner

LIFETIME = 600  # seconds; it covers the installation and the restarts. Only cert-manager's webhook, which does not run, requires an hour.
SETTINGS: dict[str, object] = {
    f"{CONFIG}.certManager": {"issuerRef": {"name": "ca"}, "keyStorePassword": {"secretName": "key-stores", "key": "password"}},
    f"{ZK}.image": {"repository": "pravega/zookeeper", "tag": "0.2.15"},  # This version does not reload its certificate.
    f"{ZK}.replicas": 3,
    f"{ZK}.tls": {"secretName": "zookeeper-tls"},
    f"{PV}.tls": {"static": {"controllerSecret": "controller-tls", "segmentStoreSecret": "segment-store-tls"}},
    f"{PV}.pravega.controllerReplicas": 2,
}
# For each container: its Secret, its TLS port, and the number of pods that must stay ready.
SERVERS = {"zookeeper": ("zookeeper-tls", 2181, 2), "pravega-controller": ("controller-tls", 9090, 1),
           "pravega-segmentstore": ("segment-store-tls", 12345, 1)}


def servers(container: str, pods: list[Any]) -> list[Any]:
    return [pod for pod in pods if pod["spec"]["containers"][0]["name"] == container]


def outdated(stack: Stack, serials: dict[str, str]) -> str:
    """Returns the pods that do not present the renewed certificate. Fails if too many replicas of a component are down."""
    pods, left = stack.pods(), []
    for container, (name, port, least) in SERVERS.items():
        replicas = servers(container, pods)
        ready = [pod["metadata"]["name"] for pod in replicas if pod["status"]["containerStatuses"][0]["ready"]]
        if len(ready) < least:
            raise Failed(f"of the {container} pods, only {ready} are ready")
        for pod in replicas:
            show = f"timeout 5 openssl s_client -tls1_2 -connect {pod['status']['podIP']}:{port} </dev/null | openssl x509 -noout -serial || true"
            if serials[name] not in stack.cluster.inside("bash", "-c", show):
                left.append(pod["metadata"]["name"])
    return " ".join(left)


def renewal(cluster: Cluster, pravegagen: pathlib.Path) -> None:
    owner = Owner(cluster, pravegagen, dict(SETTINGS))
    stack = owner.stack
    owner.typist.types(f"{owner.command('render -n default -o json')} > objects.json\n")
    objects = json.loads((owner.typist.folder / "objects.json").read_text())
    certificates = [one for one in objects if one["kind"] == "Certificate"]
    cert_manager.start(cluster)
    cert_manager.create_issuer(stack)
    stack.apply(*({**one, "spec": {**one["spec"], "duration": f"{LIFETIME}s"}} for one in certificates))
    stack.kubectl("wait", "--for=condition=Ready", "certificate", "--all", "--timeout=2m")
    expiry = time.monotonic() + LIFETIME
    with timed("installed"):
        stack.apply(*objects)  # This restores the default lifetime for the next certificates.
        stack.wait()
        stack.serves(100)

    def renew() -> None:
        serials = {one["spec"]["secretName"]: cert_manager.renew(stack, one["metadata"]["name"]) for one in certificates}
        with timed("every server presents the renewed certificate"):
            wait_until("the renewed certificates are in use", expiry - time.monotonic(), lambda: outdated(stack, serials))
        stack.wait()
        time.sleep(max(0.0, expiry - time.monotonic()))

    stack.survives(renew)
    pods = stack.pods()
    restarts = {container: [pod["status"]["containerStatuses"][0]["restartCount"] for pod in servers(container, pods)] for container in SERVERS}
    if restarts != {"zookeeper": [1, 1, 1], "pravega-controller": [1, 1], "pravega-segmentstore": [0]}:
        raise Failed(f"unexpected restarts: {restarts}")
    with timed(f"after the expiry, a new segment store connects and serves all {stack.written} acknowledged events"):
        stack.recovers()


CASES = {"renewal": (renewal, 1)}

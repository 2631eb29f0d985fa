"""Runs the scripts that restart servers for a renewed certificate, and `status`, with real certificates and stand-ins for the servers."""
from __future__ import annotations

import contextlib
import json
import os
import pathlib
import shutil
import socket
import ssl
import subprocess
import threading
import time
from collections.abc import Iterator

import pytest

SHELL = pathlib.Path(__file__).parents[3] / "libpravegagen/shell"
HOUR, DAY = 3600, 86400


def create_certificate(directory: pathlib.Path, age: int, remaining: int) -> pathlib.Path:
    """Returns a PEM file with the key and the certificate."""
    (directory / "index").touch()
    (directory / "ca.cnf").write_text("[ca]\ndefault_ca=own\n[own]\ndatabase=index\nserial=serial\nnew_certs_dir=.\npolicy=any\n[any]\ncommonName=supplied\n")
    start, end = (time.strftime("%Y%m%d%H%M%SZ", time.gmtime(time.time() + offset)) for offset in (-age, remaining))
    script = f"""openssl req -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout key -out request -subj /CN=server
        openssl ca -batch -notext -selfsign -config ca.cnf -rand_serial -md sha256 -in request -keyfile key -startdate {start} -enddate {end} -out crt
        cat key crt >server.pem"""
    subprocess.run(["sh", "-ec", script], cwd=directory, check=True, capture_output=True)
    return directory / "server.pem"


@contextlib.contextmanager
def tls_server(certificate: pathlib.Path) -> Iterator[int]:
    context = ssl.SSLContext(ssl.PROTOCOL_TLS_SERVER)
    context.load_cert_chain(certificate)

    def shake_hands() -> None:
        with contextlib.suppress(OSError):
            context.wrap_socket(listener.accept()[0], server_side=True).close()

    with socket.create_server(("127.0.0.1", 0)) as listener:
        threading.Thread(target=shake_hands, daemon=True).start()
        yield listener.getsockname()[1]


@pytest.mark.skipif(not shutil.which("keytool"), reason="needs a Java runtime")
@pytest.mark.parametrize(("remaining", "turn", "stopped", "restarts"),
                         [(DAY, 0, "none", True), (DAY, 0, "zk-2", False), (-HOUR, 0, "zk-2", True), (-HOUR, 1, "zk-2", False)])
def test_member_turn(tmp_path: pathlib.Path, remaining: int, turn: int, stopped: str, restarts: bool) -> None:
    script = f"""{(SHELL / "zookeeper-certificate-turn.sh").read_text()}
        serves() {{ [[ $1 != {stopped}.* ]]; }}
        cat() {{ echo 1; }}
        CLUSTER_NAME=zk CLUSTER_SIZE=3 DOMAIN=zk-headless CLIENT_PORT=$1
        may_restart {turn}"""
    with tls_server(create_certificate(tmp_path, DAY, remaining)) as port:
        assert subprocess.run(["bash", "-c", script, "probe", str(port)], check=False).returncode == (0 if restarts else 1)


@pytest.mark.parametrize(("ready", "restarts"), [("localhost peer", True), ("peer", True), ("localhost", False), ("", True)])
def test_controller_turn(ready: str, restarts: bool) -> None:
    script = f"""{(SHELL / "certificate-controller-turn.sh").read_text()}
        addresses() {{ echo own; [ "$1" != __PEER_SERVICE__ ] || echo peer; }}
        curl() {{ for host in {ready}; do case $* in *"//$host:"*) echo true ;; esac; done; }}
        may_restart 0"""
    assert subprocess.run(["sh", "-c", script], check=False).returncode == (0 if restarts else 1)


def status_reasons(pravegagen: pathlib.Path, tmp_path: pathlib.Path, component: str, options: str) -> list[str]:
    """kubectl runs only the query for certificates, in the container of one component."""
    name = "pv-pravega-controller-1" if component == "controller" else "pv-pravega-segment-store-0"
    labels = {"pravega_cluster": "pv", "app": "pravega-cluster", "component": f"pravega-{component}"}
    pod = {"apiVersion": "v1", "kind": "Pod", "metadata": {"name": name, "namespace": "streams", "labels": labels},
           "status": {"conditions": [{"type": "Ready", "status": "True"}]}}
    volume = {"name": "tls", "secret": {"secretName": "tls", "items": [{"key": "tls.crt", "path": "server.pem"}]}}
    template = {"metadata": {"labels": labels}, "spec": {"volumes": [volume], "containers": [{"volumeMounts": [{"name": "tls"}]}]}}
    workload = {"apiVersion": "apps/v1", "kind": "Deployment" if component == "controller" else "StatefulSet",
                "metadata": {"name": name[:-2], "namespace": "streams"}, "spec": {"replicas": 1, "template": template}}
    (tmp_path / "objects.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [workload, pod]}))
    (tmp_path / "kubectl").write_text(f"""#!/bin/bash
        case " $* " in
        *" -c pravega-{component} "*validity*) sh -c "${{@: -1}}" ;;
        *" get sts,"*) cat objects.json ;;
        *"issuers.cert-manager.io "*) cat issuers.json ;;
        esac""")
    (tmp_path / "kubectl").chmod(0o755)
    done = subprocess.run([pravegagen, "status", "-o", "json"], cwd=tmp_path, capture_output=True, text=True, check=False,
                          env={"PATH": f"{tmp_path}:{os.environ['PATH']}", "JAVA_OPTS": options})
    (cluster,) = json.loads(done.stdout)["clusters"]
    return [one["reason"] for one in cluster["findings"] if one["reason"].startswith(("Certificate", "CA"))]


@pytest.mark.parametrize(("age", "remaining", "expected"), [
    (300 * DAY, 65 * DAY, []),
    (336 * DAY, 29 * DAY, ["CertificateExpiring"]),
    (61 * DAY, 29 * DAY, []),  # cert-manager is about to renew it.
    (20 * HOUR, 4 * HOUR, ["CertificateExpiring"]),
    (365 * DAY, -60, ["CertificateExpired"]),
    (DAY, 40 * 365 * DAY, []),
])
@pytest.mark.parametrize("component", ["controller", "segmentstore"])
def test_status(pravegagen: pathlib.Path, tmp_path: pathlib.Path, component: str, age: int, remaining: int, expected: list[str]) -> None:
    prefix = "controller" if component == "controller" else "pravegaservice"
    options = f"-Xmx1g -D{prefix}.security.tls.server.certificate.location={create_certificate(tmp_path, age, remaining)}"
    assert status_reasons(pravegagen, tmp_path, component, options) == expected


@pytest.mark.parametrize(("days", "expected"), [([(365, 3000)], []), ([(3400, 200)], ["CAExpiring"]), ([(365, -1)], ["CAExpiring"]),
                                                ([(365, -1), (1, 3000)], [])])
def test_status_of_trusted_cas(pravegagen: pathlib.Path, tmp_path: pathlib.Path, days: list[tuple[int, int]], expected: list[str]) -> None:
    bundle = ""
    for age, remaining in days:
        (tmp_path / str(remaining)).mkdir()
        bundle += create_certificate(tmp_path / str(remaining), age * DAY, remaining * DAY).with_name("crt").read_text()
    (tmp_path / "ca-cert").write_text(bundle)
    assert status_reasons(pravegagen, tmp_path, "controller", "-Dcontroller.security.tls.trustStore.location=ca-cert") == expected


def certificate(name: str, issuer: str, namespace: str = "streams", kind: str = "Issuer", policy: str = "", year: int = 2040) -> dict[str, object]:
    spec = {"secretName": name, "isCA": name != "tls", "issuerRef": {"name": issuer, "kind": kind}, "privateKey": {"rotationPolicy": policy or None}}
    return {"apiVersion": "cert-manager.io/v1", "kind": "Certificate", "metadata": {"name": name, "namespace": namespace}, "spec": spec,
            "status": {"notBefore": "2030-01-01T00:00:00Z", "notAfter": f"{year}-04-01T00:00:00Z"}}


def issuer(name: str, namespace: str = "streams") -> dict[str, object]:
    return {"apiVersion": "cert-manager.io/v1", "kind": "Issuer" if namespace else "ClusterIssuer", "metadata": {"name": name, "namespace": namespace},
            "spec": {"selfSigned": {}} if name == "self" else {"ca": {"secretName": name}}}


CHAINS = {
    "default policy": ([certificate("tls", "ca"), certificate("ca", "self")], ["CAKeyRotation"]),
    "kept key": ([certificate("tls", "ca"), certificate("ca", "self", policy="Never")], []),
    "default duration": ([certificate("tls", "ca"), certificate("ca", "self", policy="Never", year=2030)], ["CAExpiring"]),
    "self-signed servers": ([certificate("tls", "self")], ["CAKeyRotation"]),
    "intermediate CA": ([certificate("tls", "ca"), certificate("ca", "root"), certificate("root", "self", policy="Never")], []),
    "ClusterIssuer": ([certificate("tls", "ca", kind="ClusterIssuer"), issuer("ca", ""), issuer("self", "cert-manager"),
                       certificate("ca", "self", "cert-manager", policy="Always")], ["CAKeyRotation"]),
    "CA in a plain Secret": ([certificate("tls", "ca"), certificate("root", "self")], []),
    "cycle": ([certificate("tls", "ca"), certificate("ca", "ca")], []),
}


@pytest.mark.parametrize("chain", CHAINS)
def test_status_of_own_issuer(pravegagen: pathlib.Path, tmp_path: pathlib.Path, chain: str) -> None:
    objects, expected = CHAINS[chain]
    (tmp_path / "issuers.json").write_text(json.dumps({"apiVersion": "v1", "kind": "List", "items": [*objects, *map(issuer, ("self", "ca", "root"))]}))
    assert status_reasons(pravegagen, tmp_path, "controller", "") == expected

"""The real cert-manager (see tests/e2e/control-plane/cert-manager/main.go) with a private CA."""
from __future__ import annotations

import base64
import json
import subprocess
import time
from typing import Any

from harness.certificates import PASSWORD, secret, serial_of
from harness.cluster import ROOT, Cluster, K
from harness.deployment import Deployment
from harness.outcomes import wait_until

METRICS = "10.0.0.1:9402"


def start(cluster: Cluster) -> None:
    """Installs the CRDs and starts the controller, which ends with the cluster."""
    built = subprocess.check_output([ROOT / "tests/e2e/control-plane/build.sh", "cert-manager"], text=True).strip()
    cluster.kubectl("apply", "--server-side", "-f", f"{built}/cert-manager-crds")
    cluster.kubectl("wait", "--for=condition=established", "-f", f"{built}/cert-manager-crds")
    with (cluster.state / "logs/cert-manager.log").open("w") as log:
        subprocess.Popen([K, "--sh", f"{built}/cert-manager"], stdout=log, stderr=log)


def create_issuer(site: Deployment, issuer: str = "ca") -> None:
    """Creates a CA Issuer and the Secret `key-stores` in the namespace. The test clients then trust only this CA."""
    def resource(kind: str, name: str, spec: dict[str, Any]) -> dict[str, Any]:
        return {"apiVersion": "cert-manager.io/v1", "kind": kind, "metadata": {"name": name}, "spec": spec}

    site.apply(resource("Issuer", "root", {"selfSigned": {}}),
                resource("Certificate", issuer, {"isCA": True, "commonName": issuer, "secretName": issuer, "duration": "87600h", "issuerRef": {"name": "root"},
                                                 "privateKey": {"rotationPolicy": "Never"}}))
    site.kubectl("wait", "--for=condition=Ready", f"certificate/{issuer}", "--timeout=2m")
    site.apply(resource("Issuer", issuer, {"ca": {"secretName": issuer}}), secret("key-stores", {"password": PASSWORD}),
                secret("clients", {"ca.crt": certificate_in(site, issuer)}))
    site.trusts = "clients"


def certificate_in(site: Deployment, secret_name: str) -> bytes:
    return base64.b64decode(site.get("secret", secret_name)["data"]["tls.crt"])


def renew(site: Deployment, name: str) -> str:
    """Triggers the renewal of a Certificate as `cmctl renew` does, waits for it, and returns the new serial number."""
    secret_name = site.get("certificate", name)["spec"]["secretName"]
    old = certificate_in(site, secret_name)
    issuing = {"type": "Issuing", "status": "True", "reason": "ManuallyTriggered", "message": "The test triggered a renewal",
               "lastTransitionTime": time.strftime("%Y-%m-%dT%H:%M:%SZ", time.gmtime())}
    patch = [{"op": "add", "path": "/status/conditions/-", "value": issuing}]
    site.kubectl("patch", "certificate", name, "--subresource=status", "--type=json", "-p", json.dumps(patch))
    wait_until(f"cert-manager renews {name}", 120, lambda: "the Secret is unchanged" if certificate_in(site, secret_name) == old else "")
    return serial_of(certificate_in(site, secret_name))
